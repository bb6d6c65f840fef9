// The preview of a change, which names the students whose score, missing work or place it would change.

/** @import { ask } from "../../../api/client.js" */
/** @import { NamedEffect } from "../../../generated/course_changes.js" */

import { ApiError } from "../../../api/client.js";
import { html } from "../../../page/html.js";
import { shownPoints } from "../../../words/numbers.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { openDialog } from "../../shared/dialog.js";
import { muted } from "../../shared/templates.js";
import { GRADE_STATUSES } from "../labels.js";
import { api } from "../page.js";
import { simpleTable } from "./view.js";

/** @type {Record<string, string>} */
const STATUSES = {
  ...GRADE_STATUSES,
  collected: t("Collected"),
  enrolled: t("Enrolled"),
  dropped: t("Dropped"),
};

/**
 * Format a score and a status, such as "Excused", for the table.
 * @param {number[]|null} score
 * @param {string} [status]
 */
const scoreText = (score, status = "") =>
  clauses([score && score.map(shownPoints).join(" / "), STATUSES[status]]) || t("No score");

/** @param {NamedEffect} effect */
function effectRow({ name, before, after, was, becomes }) {
  const values = [scoreText(before, was), scoreText(after, becomes)];
  return html`<tr><th scope="row">${name}</th>${values.map((value) => html`<td>${value}</td>`)}</tr>`;
}

/** @param {NamedEffect[]} effects */
export const effectTable = (effects) =>
  simpleTable(t("Affected students"), [t("Student"), t("Before"), t("After")], effects.map(effectRow));

/**
 * Return a sentence for each kind of effect, the most serious first.
 * @param {NamedEffect[]} effects
 */
function summarize(effects) {
  const kinds = effects.map(({ becomes, is_loss }) => becomes === "dropped" || !is_loss ? becomes : "loss");
  const [dropped, losing, missing, collected] = ["dropped", "loss", "missing", "collected"]
    .map((kind) => kinds.filter((each) => each === kind).length);
  const others = effects.length - dropped - losing - missing - collected;
  return [
    dropped > 0 && t("{n:student|students} would be dropped", { n: dropped }),
    losing > 0 && t("{n:student|students} would lose points", { n: losing }),
    missing > 0 && t("{n:student|students} would have missing work", { n: missing }),
    collected > 0 && t("{n:student|students} would have unfinished work collected", { n: collected }),
    others > 0 && t("{n:student|students} would get a new score", { n: others }),
  ].filter((each) => each !== false);
}

/**
 * Show the effects, and return whether the user accepts them.
 * @param {NamedEffect[]} effects
 * @returns {Promise<boolean>}
 */
function confirmEffects(effects) {
  const [title, ...others] = summarize(effects);
  const isHarmful = effects.some(({ is_loss, becomes }) => is_loss || becomes !== undefined);
  return new Promise((resolve) => {
    const { dialog } = openDialog(title, {
      fields: () => [others.length > 0 && muted(clauses(others)), effectTable(effects)],
      submit: isHarmful ? t("Apply anyway") : t("Apply"),
      destructive: isHarmful,
      onSubmit: () => Promise.resolve(resolve(true)),
    });
    dialog.addEventListener("close", () => resolve(false));
  });
}

/**
 * Send a change to the course. If it affects students, ask first, and again if the list changes meanwhile.
 * @param {"POST"|"PUT"|"PATCH"|"DELETE"} method
 * @param {string} path
 * @param {Record<string, unknown>} [body]
 * @param {typeof ask} [send] by default, `path` is below that of the course
 * @returns {Promise<any>} the response, or null if the user cancels
 */
export async function sendWithPreview(method, path, body, send = api) {
  let accepted = "";
  while (true) {
    try {
      if (method === "DELETE") return await send(method, `${path}?accepted_effects=${accepted}`);
      return await send(method, path, { ...body, accepted_effects: accepted });
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== "effects_not_accepted") throw error;
      if (!await confirmEffects(error.details.effects)) return null;
      accepted = error.details.digest;
    }
  }
}
