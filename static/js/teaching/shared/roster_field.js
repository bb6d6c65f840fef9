// The field for a roster, wherever one can be given: pasted text or a file, always with the table as it was read.

/** @import { TablePreview } from "../../generated/roster.js" */
/** @import { Choices, TableView } from "./roster_table.js" */
/** @import { TableFile } from "./table_files.js" */

import { ApiError, ask, onRejection } from "../../api/client.js";
import { html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { rosterTable, tick } from "./roster_table.js";
import { field } from "./fields.js";
import { readTableFile, TABLE_TYPES } from "./table_files.js";

const TYPING_PAUSE_MS = 300;

/**
 * Return whether an edit changed at most one line, so that choices by line number still apply.
 * @param {string} before
 * @param {string} after
 */
function isSmallEdit(before, after) {
  const [old, lines] = [before.split("\n"), after.split("\n")];
  return old.length > 1 && old.length === lines.length && lines.filter((line, i) => line !== old[i]).length <= 1;
}

/**
 * Create the field. It needs the style sheet `roster_field`.
 * @template {TablePreview} P
 * @param {object} options
 * @param {string} options.id
 * @param {string} options.label
 * @param {string} [options.hint]
 * @param {(request: Choices & {text: string}) => Promise<P>} [options.fetchPreview]
 * @param {(preview: P, choices: Choices, choose: (changes: Choices) => void) => unknown} [options.effects] shown above
 *   the table
 */
export function createRosterField(
  { id, label, hint, fetchPreview = (request) => ask("POST", "/tables/preview", request), effects },
) {
  const node = mount(html`<div class="roster-field"></div>`);
  const form = { text: "", file: /** @type {File|null} */ (null), encoding: "" };
  /**
   * The file that the text came from, until the text is edited.
   * @type {TableFile|null}
   */
  let source = null;
  /**
   * The request whose preview is wanted. Each change replaces the object.
   * @type {Choices & {text: string}}
   */
  let wanted = { text: "" };
  /** @type {{request: typeof wanted, preview: P|null}} */
  let shown = { request: wanted, preview: null };
  /** @type {TableView} */
  let view = {};
  /**
   * The request for the file that is being read.
   * @type {Promise<TableFile>|null}
   */
  let reading = null;
  let [error, isFetching] = ["", false];
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;

  /** Fetch previews until the wanted one is shown. One request runs at a time, because the server limits them. */
  async function update() {
    draw();
    if (isFetching || shown.request === wanted) return;
    const request = wanted;
    let [preview, failure] = [/** @type {P|null} */ (null), ""];
    isFetching = true;
    await onRejection(async () => {
      if (request.text.trim()) preview = await fetchPreview(request);
    }, ({ fullMessage }) => failure = fullMessage).finally(() => isFetching = false);
    if (request === wanted) [shown, error] = [{ request, preview }, failure];
    await update();
  }

  /** @param {Choices} changes */
  function choose(changes) {
    wanted = { ...wanted, ...changes };
    void update();
  }

  /**
   * @param {string} text
   * @param {TableFile|null} [file]
   * @param {number} [delay]
   */
  function setText(text, file = null, delay = 0) {
    const keepsChoices = !file && shown.preview && isSmallEdit(wanted.text, text);
    if (!keepsChoices) [view, shown.preview] = [{}, null];
    // A confirmed match must not carry over to a row that may now be another student.
    wanted = keepsChoices ? { ...wanted, same_students: undefined, text } : { text };
    [form.text, form.encoding, source, reading, error] = [text, file?.encoding ?? "", file, null, ""];
    clearTimeout(timer);
    timer = setTimeout(update, delay);
    draw();
  }

  /** @param {{encoding?: string, sheets?: string[]}} [options] */
  async function readFile(options) {
    if (!form.file) return;
    if (!options) setText("");
    const own = reading = readTableFile(form.file, options);
    draw();
    await onRejection(async () => {
      const table = await own;
      if (own === reading) setText(table.text, table);
    }, ({ fullMessage, details: { readings } }) => {
      if (own !== reading) return;
      if (readings) [source, form.encoding] = [{ text: "", readings }, ""];
      [form.text, wanted, reading, error] = ["", { text: "" }, null, fullMessage];
      shown = { request: wanted, preview: null };
      draw();
    });
  }

  /** @param {TableFile} file */
  function fileOptions({ encoding, readings = {}, sheets = {}, sheet_notes = [], text }) {
    const titles = Object.keys(sheets);
    const reread = () => readFile({ encoding: form.encoding, sheets: titles.filter((title) => sheets[title]) });
    const spellings = Object.entries(readings).map(([name, names]) => [name, `${names} (${name})`]);
    const isUndecided = spellings.length > 0 && !encoding;
    const choices = isUndecided ? [["", t("Choose…")], ...spellings] : spellings;
    /** @param {string} title */
    const sheet = (title) =>
      tick(title, sheets[title], (isOn) => {
        sheets[title] = isOn;
        if (Object.values(sheets).includes(true)) void reread();
        else setText("", source);
      });
    const notes = text.trim() || isUndecided ? sheet_notes : [...sheet_notes, t("The file doesn't list any students.")];
    return html`
      ${choices.length > 0 && field(t("Which spelling is right?"), form, "encoding", { choices, onInput: reread })}
      ${titles.length > 0 &&
        html`<div class="list-ticks" role="group" aria-label="${t("Sheets to read")}"><b>${t("Sheets to read")}</b>${
          titles.map(sheet)
        }</div>`}
      ${notes.length > 0 && html`<p class="list-note">${notes.join(" ")}</p>`}
    `;
  }

  const isBusy = () => reading !== null || shown.request !== wanted;

  function draw() {
    const { preview } = shown;
    const onInput = () => setText(form.text, null, TYPING_PAUSE_MS);
    const area = { id, hint, onInput, rows: 3, look: "mono", wrap: "off", placeholder: t("Name, ID, Email") };
    const chooser = { type: "file", accept: TABLE_TYPES, onInput: () => readFile() };
    node.ariaBusy = String(isBusy());
    render(
      html`
        <div class="list-source">${field(label, form, "text", area)}${field(
          t("Or choose a CSV or Excel file"),
          form,
          "file",
          chooser,
        )}</div>
        ${source && fileOptions(source)}
        <p class="list-note" aria-live="polite">${error || (reading && t("Reading the file…"))}</p>
        ${preview &&
          rosterTable({ preview, choices: wanted, choose, view, draw }, effects?.(preview, wanted, choose))}
      `,
      node,
    );
  }

  draw();
  return {
    node,
    setText,
    refresh: () => choose({}),
    /**
     * Return the list with the choices that its table shows.
     * @throws {ApiError} unless that table is up to date
     */
    confirmed() {
      if (isBusy()) throw new ApiError("bad_list", t("The list is still being read. Check its table, then try again."));
      if (error) {
        // The request may have failed only because of the network.
        if (wanted.text) choose({});
        throw new ApiError("bad_list", t("The list couldn't be read."));
      }
      const [{ text, ...choices }, { preview }] = [wanted, shown];
      const columns = preview?.columns.map(({ use }) => use);
      return { text, preview, choices: { ...choices, header_line: preview?.header_line, columns } };
    },
  };
}
