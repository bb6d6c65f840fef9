// The first part of FLP: however the reader fixes the outcomes of the starts, one crash gives a contradiction.

import { button } from "../../page/buttons.js";
import { classes, html, render } from "../../page/html.js";
import { t } from "../../words/translate.js";

const SERVERS = ["S1", "S2", "S3", "S4", "S5"];

/** @param {string} value "A" or "B" */
const keyOf = (value) => `key-${value.toLowerCase()}`;

/** @param {HTMLElement} root */
export function createFlpStart(root) {
  /** In the start with the number n, the first n servers propose B. So the server n tells the starts n and n + 1 apart. */
  const outcomes = ["A", "A", "A", "B", "B", "B"];
  /** @type {number|null} */
  let crashed = null;

  /** @param {number} server */
  function toggleCrash(server) {
    crashed = crashed === server ? null : server;
    draw();
  }

  /** @param {number} start */
  function toggleOutcome(start) {
    outcomes[start] = outcomes[start] === "A" ? "B" : "A";
    draw();
  }

  /** @param {number|null} server */
  function describe(server) {
    if (server === null) {
      return t(
        "Suppose they can. The decision must be one of the proposals, so the first and last rows are settled. Find two neighboring rows with different outcomes, and crash the one server whose proposal differs.",
      );
    }
    const values = { id: SERVERS[server], value: outcomes[server] };
    if (outcomes[server] === outcomes[server + 1]) {
      return t(
        "Without {id}, the two outlined starting states look the same. Both must end in {value}, so there's no contradiction. Crash a different server.",
        values,
      );
    }
    return html`
      ${t(
        "Without {id}, the two outlined starting states look the same to the other servers, so the same steps lead to the same decision in both. But one must end in A and the other in B.",
        values,
      )}${" "}
      <b class="verdict">${t(
        "The outcome has to change somewhere between the first and last rows, so this always happens. Some starting state must be open.",
      )}</b>
    `;
  }

  /**
   * @param {string} outcome
   * @param {number} start
   */
  function drawStart(outcome, start) {
    const name = t("Start {number}", { number: start + 1 });
    const proposals = SERVERS.map((_, server) => {
      const value = server < start ? "B" : "A";
      return html`<td><span class="${classes("tile", server === crashed ? "down" : keyOf(value))}">${
        server === crashed ? "?" : value
      }</span></td>`;
    });
    const isForced = start === 0 || start === SERVERS.length;
    const fixed = isForced
      ? html`<span class="tile ${keyOf(outcome)}">${t("must be {outcome}", { outcome })}</span>`
      : button(outcome, () => toggleOutcome(start), { look: `tile ${keyOf(outcome)}`, subject: name });
    const isFramed = crashed !== null && (start === crashed || start === crashed + 1);
    return html`<tr class="${
      classes(isFramed && (start === crashed ? "framed upper" : "framed lower"))
    }" aria-label="${name}">${proposals}<td>${fixed}</td></tr>`;
  }

  function draw() {
    const heads = SERVERS.map((id, server) =>
      html`<th scope="col">${
        button(id, () => toggleCrash(server), {
          "aria-pressed": String(server === crashed),
          "aria-label": t("Crash {id}", { id }),
        })
      }</th>`
    );
    const flip = outcomes.findIndex((outcome, start) => outcome !== outcomes[start + 1]);
    render(
      html`
        <h3>${t("Can the proposals alone always determine the decision?")}</h3>
        <div class="drawing-pair">
          <table class="drawing-starts">
            <thead>
              <tr>
                <td colspan="5">${t("Proposals. Press a server to crash it.")}</td>
                <td></td>
              </tr>
              <tr>${heads}<th scope="col">${t("Fixed to")}</th></tr>
            </thead>
            <tbody>${outcomes.map(drawStart)}</tbody>
          </table>
          <div>
            <p class="screen-only" role="status">${describe(crashed)}</p>
            <p class="print-only">${describe(flip)}</p>
          </div>
        </div>
      `,
      root,
    );
  }

  draw();
}
