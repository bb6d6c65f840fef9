// The student's code: its editor, its copy in the browser's storage, and its files.

import { saveFile } from "../../page/download.js";
import { codeKey } from "../../page/code_owners.js";
import { clearAndReload } from "../../page/signed_out.js";
import { largerThan } from "../../input/file_size.js";
import { textOf } from "../../input/text_of_file.js";
import { hasStorage, readText, writeText } from "../../page/storage.js";
import { t } from "../../words/translate.js";
import { EarlierCode } from "./earlier_code.js";
import { protectCode } from "../storage.js";

const KEY = codeKey();
const MAX_FILE_BYTES = 1_000_000;

/**
 * The element that app/site/build/browser/editor.js defines. It fires `edit` after each change.
 * @typedef {HTMLElement & EditorMembers} CodeEditor
 * @typedef {object} EditorMembers
 * @property {string} value
 * @property {(text: string) => void} load
 * @property {(line: number, says: string) => void} markLine
 * @property {(kept?: string) => void} pin
 * @property {(text: string, marks: import("./trace.js").Mark[]) => void} markRun
 * @property {(text: string, lines: number[]) => void} reveal
 */

export const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

await customElements.whenDefined("code-editor");
export const editor = /** @type {CodeEditor} */ (byId("source"));
const starter = editor.value;
const earlier = new EarlierCode(/** @type {HTMLSelectElement} */ (byId("earlier")), `${KEY}.earlier`, replaceCode);

/**
 * Show one of the two files.
 * @param {string} id
 */
export function showFile(id) {
  for (const button of document.querySelectorAll("[data-file]")) {
    const file = button.getAttribute("data-file") ?? "";
    button.ariaPressed = String(file === id);
    byId(file).hidden = file !== id;
  }
}

/**
 * Return the line of the code that a message names, or 0.
 * @param {string} says
 */
export const lineIn = (says) => Number(/\(my_raft\.py, line (\d+)/.exec(says)?.[1] ?? 0);

/**
 * Mark the line that a message names, if it names one.
 * @param {string} says
 */
export function markLineOf(says) {
  if (!lineIn(says)) return;
  showFile("source");
  editor.markLine(lineIn(says), says);
}

function save() {
  const isStored = writeText(KEY, editor.value);
  byId("saved").textContent = isStored ? t("Saved") : t("Not saved. Download your code before you leave.");
}

/** @param {string} text */
function replaceCode(text) {
  if (editor.value !== starter && editor.value !== text) {
    if (!confirm(t("Replace your code? The current version stays in the “Earlier code” list."))) return;
    const unsaved = t("This browser can't keep your code, so a reload would lose it. Replace it anyway?");
    if (!earlier.keep(editor.value) && !confirm(unsaved)) return;
  }
  showFile("source");
  editor.value = text;
}

editor.load(readText(KEY) ?? starter);
if (!hasStorage()) save();
editor.addEventListener("edit", save);
protectCode(editor);
// Another student may have signed in or out. The results show parts of the code too, so the whole page must go.
for (const type of ["storage", "pageshow"]) addEventListener(type, () => codeKey() !== KEY && clearAndReload());
// Follow another tab, so that the next key here does not overwrite what was typed there.
addEventListener("storage", ({ key, newValue }) => {
  if (key !== KEY || newValue === null) return;
  editor.removeEventListener("edit", save);
  editor.value = newValue;
  editor.addEventListener("edit", save);
});

for (const button of document.querySelectorAll("[data-file]")) {
  button.addEventListener("click", () => showFile(button.getAttribute("data-file") ?? ""));
}
for (const button of document.querySelectorAll("[data-download]")) {
  const file = /** @type {CodeEditor} */ (byId(button.getAttribute("data-download") ?? ""));
  button.addEventListener("click", () => saveFile(file.dataset.name ?? "", new Blob([file.value])));
}
byId("reset").addEventListener("click", () => replaceCode(starter));
const upload = /** @type {HTMLInputElement} */ (byId("upload"));
byId("open").addEventListener("click", () => upload.click());
upload.addEventListener("change", async () => {
  const [file] = upload.files ?? [];
  const text = file?.size <= MAX_FILE_BYTES ? await textOf(file).catch(() => null) : null;
  upload.value = "";
  if (text !== null) replaceCode(text);
  else if (file?.size > MAX_FILE_BYTES) alert(largerThan(MAX_FILE_BYTES));
  else alert(t("This file isn't UTF-8 Python code."));
});
