// Reads the file of a class list or gradebook. The server converts workbooks, and text that is not Unicode.

import { ApiError, ask } from "../../api/client.js";
import { base64Of } from "../../input/base64.js";
import { textOf } from "../../input/text_of_file.js";
import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";

/**
 * If the `encoding` was guessed, `readings` has some names in each possible one. `sheet` is set if there are several.
 * @typedef {{text: string, sheet?: string, encoding?: string, readings?: Record<string, string>}} TableFile
 */

/** In base64, this fits into the largest request that the server accepts for a table. */
const MAX_MB = 3;
export const TABLE_TYPES = ".csv,.tsv,.txt,.xlsx,.xls,text/csv";

/** @param {import("../../page/elements.js").Attributes} [attributes] */
export const tableInput = (attributes = {}) => el("input", { type: "file", accept: TABLE_TYPES, ...attributes });

/** @param {Blob} file @param {string} [encoding] @returns {Promise<TableFile>} @throws {ApiError} */
export async function readTableFile(file, encoding = "") {
  const text = await textOf(file, true).catch(() => null);
  if (text !== null && !text.includes("\0")) return { text };
  if (file.size > MAX_MB * 1e6) throw new ApiError("too_large", t("The file is larger than {n} MB.", { n: MAX_MB }));
  return await ask("POST", "/tables", { content: await base64Of(file), encoding });
}

/** @param {Blob} file @throws {ApiError} */
export const readTable = async (file) => (await readTableFile(file)).text;

/**
 * Create a file chooser that fills a text area. It asks which spelling is right if the encoding had to be guessed.
 * @param {HTMLTextAreaElement|HTMLInputElement} area
 * @param {() => unknown} [onFilled]
 */
export function tableChooser(area, onFilled = () => {}) {
  const file = tableInput();
  const spelling = el("select", { class: "input" });
  const question = el("label", { class: "field", hidden: true }, t("Which spelling is right?"), spelling);
  const says = el("p", { class: "field-h", role: "status" });

  async function fill(encoding = "") {
    const chosen = file.files?.[0];
    if (!chosen) return;
    says.textContent = t("Reading the file…");
    try {
      const table = await readTableFile(chosen, encoding);
      if (chosen !== file.files?.[0]) return;
      area.value = table.text;
      for (const type of ["input", "change"]) area.dispatchEvent(new CustomEvent(type, { bubbles: true }));
      spelling.replaceChildren(
        ...Object.entries(table.readings ?? {}).map(([value, names]) =>
          el("option", { value, selected: value === table.encoding }, `${names} (${value})`)
        ),
      );
      question.hidden = !table.encoding;
      says.textContent = table.sheet ? t("Only the sheet “{sheet}” was read.", { sheet: table.sheet }) : "";
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      question.hidden = true;
      return void says.replaceChildren(el("b", {}, error.whole));
    }
    await onFilled();
  }

  file.addEventListener("change", () => fill());
  spelling.addEventListener("change", () => fill(spelling.value));
  // Another spelling would discard what was typed.
  area.addEventListener("input", (event) => void (event instanceof CustomEvent || (question.hidden = true)));
  return el(
    "div",
    { class: "field table-chooser" },
    el("label", { class: "field" }, t("Or choose a CSV or Excel file"), file),
    question,
    says,
  );
}

/** Create a paragraph that points out what is left out of a list that gets no preview. @param {HTMLTextAreaElement|HTMLInputElement} area */
export function listNotes(area) {
  const node = el("p", { class: "field-h", role: "status" });
  area.addEventListener("change", async () => {
    const text = area.value;
    // Saving the list reports its errors.
    const { notes = [] } = await ask("POST", "/tables", { content: await base64Of(new Blob([text])) }).catch(
      () => ({}),
    );
    if (text === area.value) node.replaceChildren(el("b", {}, notes.join(" ")));
  });
  return node;
}
