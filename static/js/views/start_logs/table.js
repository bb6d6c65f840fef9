// The editor's table: a row for each server, with a field for each entry's term and for the server's own state.

/** @import { Answer } from "./answers.js" */
/** @import { Row } from "./draft.js" */

import { button } from "../../page/buttons.js";
import { html, live } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";
import { marksOf } from "./answers.js";
import { highestTerm, MAX_ENTRIES, nameOf } from "./draft.js";

/**
 * @typedef {object} TableActions
 * @property {(place: number, change: Partial<Row>) => void} change
 * @property {(place: number, log: number[], focus: number) => void} setLog also moves the focus to an index of the log
 * @property {(place: number, text: string) => void} paste
 */

/** @typedef {ReturnType<typeof marksOf>} Marks */

const SAFETY_LABELS = { safe: t("safe"), unsafe: t("can still be lost") };

/** @param {Event} event */
const inputOf = (event) => /** @type {HTMLInputElement} */ (event.target);

/**
 * Return the number in a field, or null if it has no digits.
 * @param {Event} event
 */
function numberIn(event) {
  const digits = inputOf(event).value.replaceAll(/\D/g, "");
  return digits === "" ? null : Number(digits);
}

/**
 * Select a field's text, so that typing replaces it.
 * @param {Event} event
 */
const selectAll = (event) => inputOf(event).select();

/**
 * @param {Row} row
 * @param {number} place
 * @param {TableActions} act
 * @param {Marks} marks
 */
function logFields({ log }, place, act, marks) {
  const id = nameOf(place);
  /**
   * Insert an entry with the term of the one before it.
   * @param {number} at
   */
  const insert = (at) => log.length < MAX_ENTRIES && act.setLog(place, log.toSpliced(at, 0, log[at - 1] ?? 1), at + 1);

  /**
   * @param {Event} event
   * @param {number} at
   */
  function typed(event, at) {
    const term = numberIn(event);
    // A phone's keyboard reports no keys, so a separator is found in the text.
    if (/[\s,，]$/.test(inputOf(event).value)) at + 1 < log.length ? act.setLog(place, log, at + 2) : insert(at + 1);
    else if (inputOf(event).value === "") act.setLog(place, log.toSpliced(at, 1), Math.max(1, at));
    else act.change(place, { log: log.with(at, term || log[at]) });
  }

  /** @param {ClipboardEvent} event */
  function pasted(event) {
    const text = event.clipboardData?.getData("text") ?? "";
    if (event.target instanceof HTMLInputElement && /^\d*$/.test(text.trim())) return;
    event.preventDefault();
    act.paste(place, text);
  }

  const entries = log.map((term, at) => {
    const safety = marks.safe.includes(at + 1) ? "safe" : marks.unsafe.includes(at + 1) && "unsafe";
    return html`
      <input class="start-entry ${termClass(term)}" inputmode="numeric" maxlength="3" data-index=${at + 1}
        aria-label=${t("Term of {id}'s entry {index}", { index: at + 1, id })}
        aria-invalid=${marks.invalid.includes(at + 1) && "true"} data-safety=${safety} title=${safety &&
          SAFETY_LABELS[safety]}
        .value=${live(String(term))} @focus=${selectAll} @click=${selectAll}
        @input=${(/** @type {Event} */ event) => typed(event, at)}>
    `;
  });
  const add = button("+", () => insert(log.length), {
    look: "ghost start-add",
    "aria-label": t("Add an entry to {id}", { id }),
    disabled: log.length >= MAX_ENTRIES,
  });
  return html`<div class="start-log" @paste=${pasted}>${entries}${add}${marks.label}</div>`;
}

/**
 * @param {Row[]} rows
 * @param {number} place
 * @param {TableActions} act
 * @param {Marks} marks
 * @param {number} term the term that an empty field stands for
 */
function serverFields(rows, place, act, marks, term) {
  const invalid = (/** @type {string} */ field) => marks.invalid.includes(field) && "true";
  const [row, id] = [rows[place], nameOf(place)];
  const candidates = rows.map((_, other) => nameOf(other));
  return html`
    <input class="input" inputmode="numeric" maxlength="3" aria-label=${t("{id}'s term", { id })}
      aria-invalid=${invalid("term")} placeholder=${term} .value=${live(
        String(row.term ?? ""),
      )} @focus=${selectAll}
      @input=${(/** @type {Event} */ event) => act.change(place, { term: numberIn(event) })}>
    <select class="input" aria-label=${t("{id}'s vote", { id })} aria-invalid=${invalid("voted_for")}
      @change=${(/** @type {Event} */ event) => act.change(place, { voted_for: inputOf(event).value || null })}>
      ${[null, ...candidates].map((name) =>
        html`<option value=${name ?? ""} .selected=${live(name === row.voted_for)}>${name ?? "–"}</option>`
      )}
    </select>
    <input class="input" inputmode="numeric" maxlength="2" aria-label=${t("{id}'s commitIndex", { id })}
      aria-invalid=${invalid("commit")} placeholder="0" .value=${live(String(row.commit || ""))} @focus=${selectAll}
      @input=${(/** @type {Event} */ event) => act.change(place, { commit: numberIn(event) ?? 0 })}>
    <label class="start-flag">
      <input type="checkbox" aria-label=${t("{id} is the leader", { id })} aria-invalid=${invalid("leads")}
        .checked=${live(Boolean(row.leads))}
        @change=${(/** @type {Event} */ event) => act.change(place, { leads: inputOf(event).checked })}>
    </label>
    <label class="start-flag">
      <input type="checkbox" aria-label=${t("{id} is down", { id })} .checked=${live(!row.up)}
        @change=${(/** @type {Event} */ event) => act.change(place, { up: !inputOf(event).checked })}>
    </label>
  `;
}

/**
 * @param {Row[]} rows
 * @param {number} size of the cluster
 * @param {Answer|null} answer
 * @param {TableActions} act
 */
export function tableTemplate(rows, size, answer, act) {
  const longest = Math.max(1, ...rows.map((row) => row.log.length));
  const lines = rows.map((row, place) => {
    const id = nameOf(place);
    const marks = marksOf(answer, id);
    const term = answer?.terms?.[place] ?? highestTerm(rows);
    return html`
      <div class="start-row" role="group" aria-label=${id} data-place=${place}>
        <b>${id}</b>${serverFields(rows, place, act, marks, term)}${logFields(row, place, act, marks)}
      </div>
    `;
  });
  const others = Array.from(
    { length: size - rows.length },
    (_, more) =>
      html`<div class="start-row start-other"><b>${nameOf(rows.length + more)}</b><span>${
        t("log not given")
      }</span></div>`,
  );
  const key = answer?.safety
    ? Object.entries(SAFETY_LABELS).map(([safety, label]) => html`<span><i data-safety=${safety}></i>${label}</span>`)
    : t("Each box is an entry, with its term. Space adds the next one, and Backspace removes one.");
  return html`
    <div class="start-table">
      <div class="start-row start-head" aria-hidden="true">
        <b></b><span>${t("term")}</span><span>${t("vote")}</span><span>${t("commit")}</span><span>${t(
          "leader",
        )}</span><span>${t("down")}</span>
        <div class="start-log">${Array.from({ length: longest }, (_, at) => html`<span>${at + 1}</span>`)}</div>
      </div>
      ${lines}${others}
    </div>
    <p class="start-key faint">${key}</p>
  `;
}
