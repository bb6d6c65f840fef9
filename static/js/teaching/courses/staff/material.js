// The list of the lessons that the course's staff have written. The editor is a page of its own.

/** @import { MaterialSummary } from "../../../generated/material.js" */
/** @import { Context } from "./view.js" */

import { ApiError } from "../../../api/client.js";
import { button, linkButton } from "../../../page/buttons.js";
import { shownDate } from "../../../words/dates.js";
import { at } from "../../../page/base.js";
import { base64Of } from "../../../input/base64.js";
import { KIB, largerThan } from "../../../input/file_size.js";
import { html, repeat } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { confirmAction, openDialog } from "../../shared/dialog.js";
import { field } from "../../shared/fields.js";
import { assignLinks, stateChip } from "../material_state.js";
import { api, coursePath, reporting } from "../page.js";
import { emptyList, rowTitle } from "../templates.js";
import { viewHead } from "./view.js";

/** @param {string} id */
const editorUrl = (id) => at(`${coursePath}/material/${id}`);

/**
 * Add material, and open it in the editor.
 * @param {{archive?: string}} body
 */
const add = async (body) => location.assign(editorUrl((await api("POST", "/material", body)).id));

/** The server's limit, from app/common/wire/material.py. */
const MAX_ARCHIVE_BYTES = 512 * KIB;

function upload() {
  const state = { file: new Blob() };
  const options = { type: "file", accept: ".zip,application/zip", required: true };
  openDialog(t("Upload a lesson"), {
    fields: () => field(t("ZIP file of the lesson's folder"), state, "file", options),
    submit: t("Upload a lesson"),
    async onSubmit() {
      if (state.file.size > MAX_ARCHIVE_BYTES) throw new ApiError("too_large", largerThan(MAX_ARCHIVE_BYTES));
      await add({ archive: await base64Of(state.file) });
    },
  });
}

/** @param {string} title */
const deletionDialog = (title) => ({
  title: t("Delete {title}?", { title }),
  text: t("This can't be undone. Download it first if you may need it again."),
  submit: t("Delete"),
});

/**
 * @param {Context} context
 * @param {MaterialSummary} summary
 */
function materialRow({ isOwner, refresh }, summary) {
  const { id, updated, by } = summary;
  const title = summary.title || t("Untitled");
  const remove = () => confirmAction(deletionDialog(title), () => api("DELETE", `/material/${id}`), refresh);
  return html`
    <li class="staff-row">
      ${rowTitle(html`${title}${" "}${stateChip(summary)}`, [t("Edited {date}", { date: shownDate(updated) }), by])}
      <div class="course-actions">
        ${assignLinks(summary)}
        ${linkButton(t("Edit"), editorUrl(id), { subject: title })}
        ${isOwner && button(t("Delete"), remove, { subject: title })}
      </div>
    </li>
  `;
}

/** @param {Context} context */
export async function materialView(context) {
  const all = /** @type {MaterialSummary[]} */ (await api("GET", "/material"));
  const actions = [
    button(t("Upload a lesson"), upload),
    button(t("Write a lesson"), reporting(() => add({})), { look: "primary" }),
  ];
  return html`
    ${viewHead(t("Lessons"), actions)}
    <p class="view-lead">${t("Lessons you write for this course. Students see a lesson only after you assign it.")}</p>
    ${all.length > 0
      ? html`<ul class="card course-list">${repeat(all, ({ id }) => id, (each) => materialRow(context, each))}</ul>`
      : emptyList(t("Play out a situation in the lab, add a few sentences and a question, and assign it."))}
  `;
}
