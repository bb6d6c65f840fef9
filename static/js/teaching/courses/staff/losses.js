// The preview of a change to many students, which names those who would lose points or their place.

/** @import { NamedLoss } from "../../shared/documents.js" */

import { ApiError } from "../../../api/client.js";
import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { openDialog } from "../../shared/dialog.js";
import { api } from "../page.js";
import { simpleTable } from "./view.js";

/** @param {number[]|null} score */
const scoreText = (score) => score ? `${score[0]} / ${score[1]}` : t("No score");

/** @param {NamedLoss} loss */
function lossRow({ name, before, after }) {
  const values = before ? [before, after].map(scoreText) : [t("Enrolled"), t("Dropped")];
  return html`<tr><th scope="row">${name}</th>${values.map((value) => html`<td>${value}</td>`)}</tr>`;
}

/** @param {NamedLoss[]} losses */
export const lossTable = (losses) =>
  simpleTable(t("Affected students"), [t("Student"), t("Before"), t("After")], losses.map(lossRow));

/** Show the losses, and return whether the user accepts them. @param {NamedLoss[]} losses @returns {Promise<boolean>} */
function confirmLosses(losses) {
  const n = losses.length;
  const title = losses[0].before
    ? t("{n:student|students} would lose points", { n })
    : t("{n:student|students} would be dropped", { n });
  return new Promise((resolve) => {
    const { dialog } = openDialog(title, {
      fields: () => lossTable(losses),
      submit: t("Apply anyway"),
      destructive: true,
      onSubmit: () => Promise.resolve(resolve(true)),
    });
    dialog.addEventListener("close", () => resolve(false));
  });
}

/**
 * Send a change to the course. If students would lose by it, ask first, and again if the list changes meanwhile.
 * @param {"POST"|"PUT"|"PATCH"} method
 * @param {string} path
 * @param {Record<string, unknown>} body
 * @returns {Promise<any>} the response, or null if the user cancels
 */
export async function sendWithPreview(method, path, body) {
  let accepted = "";
  while (true) {
    try {
      return await api(method, path, { ...body, accepted_losses: accepted });
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== "losses_not_accepted") throw error;
      if (!await confirmLosses(error.details.losses)) return null;
      accepted = error.details.digest;
    }
  }
}
