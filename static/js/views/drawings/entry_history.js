// Log Matching: the reader points at an entry, and sees its history in every log that has a copy.

import { classes, html, live, render } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { enumeration } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";

/** The terms of each server's entries. S2 led term 2, S3 led term 3, and S1 leads term 4. */
const LOGS = {
  S1: [1, 1, 2, 2, 4, 4],
  S2: [1, 1, 2, 2, 4],
  S3: [1, 1, 2, 3, 3],
  S4: [1, 1, 2, 2],
  S5: [1, 1, 2, 3],
};
const BOOKING = { index: 4, term: 2 };

/** @param {HTMLElement} root */
export function createEntryHistory(root) {
  let chosen = { id: "S1", ...BOOKING };
  const hasCopy = (/** @type {number[]} */ log) => log[chosen.index - 1] === chosen.term;

  /** @param {typeof chosen} entry */
  function choose(entry) {
    chosen = entry;
    draw();
  }

  /** @param {[string, number[]]} server */
  function drawLog([id, log]) {
    const cells = log.map((term, at) => {
      const entry = { id, index: at + 1, term };
      const isBooking = entry.index === BOOKING.index && term === BOOKING.term;
      const isLit = hasCopy(log) && entry.index <= chosen.index;
      const look = classes(
        "tile",
        isLit ? classes("entry", termClass(term)) : "unlit",
        isLit && entry.index === chosen.index && "marked",
      );
      return html`
        <td>
          <label class="${look}" @pointerenter="${() => choose(entry)}">
            <input type="radio" name="entry-history" aria-label="${t("{id}, index {index}, term {term}", entry)}"
              .checked="${live(id === chosen.id && entry.index === chosen.index)}" @change="${() => choose(entry)}">
            ${term}${isBooking && html`<small>${t("booking")}</small>`}
          </label>
        </td>
      `;
    });
    return html`<tr><th scope="row">${id}</th>${cells}</tr>`;
  }

  function describe() {
    const holders = Object.entries(LOGS).filter(([, log]) => hasCopy(log)).map(([id]) => id);
    const values = { ...chosen, servers: enumeration(holders) };
    if (holders.length === 1) {
      return t(
        "So far, only {id} has the entry from term {term} at index {index}. Every future copy will have the same entries before it.",
        values,
      );
    }
    if (chosen.index === 1) return t("All five logs have this entry. Its history is empty.");
    return t(
      "The entry from term {term} at index {index} is on {servers}. Each of these logs has exactly the same entries before it.",
      values,
    );
  }

  function draw() {
    const indices = LOGS.S1.map((_, at) => html`<th scope="col">${at + 1}</th>`);
    render(
      html`
        <h3>${t("Point at any entry to see its history")}</h3>
        <div class="drawing-pair">
          <table class="drawing-logs">
            <thead>
              <tr><th scope="col">${tc("problem", "index")}</th>${indices}</tr>
            </thead>
            <tbody>${Object.entries(LOGS).map(drawLog)}</tbody>
          </table>
          <p role="status">${describe()}</p>
        </div>
      `,
      root,
    );
  }

  draw();
}
