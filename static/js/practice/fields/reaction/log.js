// The editable log of a server's card: a click on an entry truncates, and a click on an entry of the message appends.

import { html } from "../../../page/html.js";
import { t, tc } from "../../../words/translate.js";
import { drawEntry } from "../../pictures/logs.js";

/**
 * Format the terms of a log.
 * @param {number[]} log
 */
export const formatLog = (log) => `[${log.join(", ")}]`;

/**
 * @param {{initial: number[], entries: number[], length: number, disabled: boolean}} options `length` is the number of
 *   slots
 * @param {number[]} log
 * @param {(log: number[]) => void} change
 */
export function drawLog({ initial, entries, length, disabled }, log, change) {
  const isUnchangedUpTo = (/** @type {number} */ count) => log.slice(0, count).every((term, i) => term === initial[i]);

  /**
   * Return a slot's look and label, and the log that a click on it leaves.
   * @param {number} index
   */
  function slotAt(index) {
    if (index <= log.length) {
      const label = t("Index {index}, term {term}: delete from here on", { index, term: log[index - 1] });
      return { look: isUnchangedUpTo(index) ? "kept" : "new", label, next: log.slice(0, index - 1) };
    }
    return index <= initial.length && isUnchangedUpTo(log.length)
      ? { look: "deleted", label: t("Index {index} is deleted: restore it", { index }), next: initial.slice(0, index) }
      : { look: "empty", label: `${index}: ${tc("server card", "none")}`, next: null };
  }

  const slots = Array.from({ length }, (_, i) => {
    const { look, label, next } = slotAt(i + 1);
    // An empty slot is not disabled, because it may have the focus.
    return html`
      <button type="button" data-index="${i + 1}" data-entry="${look}" tabindex="${next ? 0 : -1}"
        aria-disabled="${String(!next)}" aria-label="${label}" @click="${() => next && change(next)}">
        ${next && drawEntry(log[i] ?? initial[i])}
      </button>
    `;
  });
  const offers = entries.map((term, i) => {
    const label = t("Append the message's entry {number} (term {term})", { number: i + 1, term });
    const append = () => change([...log, term].slice(0, length));
    return html`<button type="button" aria-label="${label}" @click="${append}">${drawEntry(term)}</button>`;
  });
  const tools = html`
    <div class="card-log-tools">
      ${offers.length > 0 && html`<span class="card-offers"><b>${tc("server card", "Append")}</b>${offers}</span>`}
      <span class="problem-hint">${t("Click an entry to delete it and everything after it.")}</span>
    </div>
  `;
  const status = !disabled && log !== initial && t("Your log is now {terms}.", { terms: formatLog(log) });
  return html`
    <div class="card-log">
      ${!disabled && tools}
      <div class="card-slots"><span></span>${slots}</div>
      <span class="vh" role="status">${status}</span>
    </div>
  `;
}
