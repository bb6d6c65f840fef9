// The form that takes the files, and the progress of their upload and grading.

/** @import { UnusedFile } from "../../generated/uploads.js" */
/** @import { ChosenFile } from "./upload.js" */

import { ask, KEY_HINT } from "../../api/client.js";
import { MIB } from "../../input/file_size.js";
import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { field } from "../shared/fields.js";
import { createForm } from "../shared/form.js";
import { hint } from "../shared/templates.js";
import { unusedFiles } from "./grades.js";
import { chosenFiles } from "./upload.js";

/** @typedef {{hours: number, files: number, file: number, total: number, part: number}} Limits */
/** @typedef {{label: string, share: number|null, refused: UnusedFile[]}} Progress */

/** Create the form that asks for the instructor key. */
export function createKeyForm() {
  const state = { key: "" };
  return createForm({
    fields: () =>
      field(t("Instructor key"), state, "key", {
        look: "mono",
        type: "password",
        required: true,
        autocomplete: "current-password",
        hint: KEY_HINT,
      }),
    submit: t("Continue"),
    async onSubmit() {
      await ask("POST", "/instructor", { key: state.key.trim() });
      // The lists of courses and lectures beside the form depend on the key too.
      location.reload();
    },
  }).node;
}

/**
 * @param {Limits} limits
 * @param {(files: ChosenFile[]) => unknown} onFiles
 */
export function dropZone({ hours, file, total }, onFiles) {
  /** @param {{target: HTMLInputElement}} event */
  function choose({ target }) {
    const files = chosenFiles(target.files ?? []);
    target.value = "";
    onFiles(files);
  }
  /** @param {string} id */
  const open = (id) => () => document.getElementById(id)?.click();
  return html`
    <div class="drop-zone">
      <p><b>${t("Drop files, a folder or a ZIP archive here")}</b></p>
      <p class="muted">${t("Downloads from Canvas, Moodle and Gradescope work as is.")}</p>
      <p class="muted">${t(
        "For a puzzle, drop the students' saved .html files together with your .puzzle.raft file.",
      )}</p>
      <p class="course-actions">
        ${button(t("Choose files"), open("files"), { look: "primary" })}${button(t("Choose a folder"), open("folder"))}
      </p>
      <input type="file" id="files" multiple hidden @change="${choose}">
      <input type="file" id="folder" webkitdirectory hidden @change="${choose}">
    </div>
    ${hint(t("The server deletes the files and their grades after {hours:hour|hours}, or when it stops.", { hours }))}
    ${hint(
      t("The limit is {file} MB per file, even inside an archive, and {total} MB for the whole upload.", {
        file: file / MIB,
        total: total / MIB,
      }),
    )}
  `;
}

/**
 * @param {Progress} progress
 * @param {() => unknown} onCancel
 */
export const progressBar = ({ label, share, refused }, onCancel) =>
  html`
    <div class="drop-zone">
      <p><b id="progress-label">${label}</b></p>
      <progress aria-labelledby="progress-label" value="${share}"></progress>
      ${button(t("Cancel"), onCancel)}
    </div>
    ${unusedFiles(refused)}
  `;
