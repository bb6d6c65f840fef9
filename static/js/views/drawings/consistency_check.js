// The inductive step of Log Matching: the reader sends a follower any entry, and sees what the check prevents.

import { classes, html, live, render } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t, tc } from "../../words/translate.js";

/** The terms of the entries of S1 and S3 in the drawing of histories. */
const LEADER = [1, 1, 2, 2, 4, 4];
const FOLLOWER = [1, 1, 2, 3, 3];

/** @param {number} index */
const isAccepted = (index) => FOLLOWER[index - 2] === LEADER[index - 2];

/**
 * Return the follower's log after the leader has sent the entry at an index.
 * @param {number} index
 */
const logAfter = (index) =>
  isAccepted(index) && FOLLOWER[index - 1] !== LEADER[index - 1] ? LEADER.slice(0, index) : FOLLOWER;

/**
 * Return what the follower compares, and what it does.
 * @param {number} index
 */
function explain(index) {
  const values = { index, previous: index - 1, term: LEADER[index - 2], own: FOLLOWER[index - 2] };
  if (!isAccepted(index)) {
    return [
      t("The message refers to entry {previous} from term {term}, but S3's entry there is from term {own}.", values),
      t("S3 refuses. Otherwise, its copy of entry {index} would have a different history.", values),
    ];
  }
  return [
    index === 1 ? t("No entry comes before this one, so there is nothing to compare.") : t(
      "The message refers to entry {previous} from term {term}. S3 has it, so the histories match.",
      values,
    ),
    logAfter(index) === FOLLOWER
      ? t("S3 accepts. It already has entry {index}, so nothing changes.", values)
      : t("S3 accepts and replaces its conflicting entries. The new copy has the same history as the original."),
  ];
}

/** @param {HTMLElement} root */
export function createConsistencyCheck(root) {
  let sent = LEADER.length;

  /** @param {number} index */
  function send(index) {
    sent = index;
    draw();
  }

  /**
   * @param {number} term
   * @param {number} at
   */
  const drawChoice = (term, at) =>
    html`
      <td>
        <label class="${classes("tile entry", termClass(term), at + 2 === sent && "marked")}">
          <input type="radio" name="consistency-check" aria-label="${t("Send entry {index}", { index: at + 1 })}"
            .checked="${live(at + 1 === sent)}" @change="${() => send(at + 1)}">
          ${term}${at + 1 === sent && html`<small>${tc("drawing", "sent")}</small>`}
        </label>
      </td>
    `;

  /**
   * @param {number[]} log
   * @param {number} [compared] the index of the entry that the check compares
   */
  const drawLog = (log, compared) =>
    log.map((term, at) =>
      html`<td><span class="${
        classes("tile entry", termClass(term), at + 1 === compared && "marked")
      }">${term}</span></td>`
    );

  function draw() {
    const [reason, verdict] = explain(sent);
    const indices = LEADER.map((_, at) => html`<th scope="col">${at + 1}</th>`);
    render(
      html`
        <h3>${t("Choose the entry that S1, the leader, sends to S3")}</h3>
        <div class="drawing-pair">
          <table class="drawing-logs">
            <thead>
              <tr><th scope="col">${tc("problem", "index")}</th>${indices}</tr>
            </thead>
            <tbody>
              <tr><th scope="row">S1</th>${LEADER.map(drawChoice)}</tr>
              <tr><th scope="row">${t("{id} before", { id: "S3" })}</th>${drawLog(FOLLOWER, sent - 1)}</tr>
              <tr><th scope="row">${t("{id} after", { id: "S3" })}</th>${drawLog(logAfter(sent))}</tr>
            </tbody>
          </table>
          <p role="status">${reason}${" "}<b class="${classes(
            "verdict",
            isAccepted(sent) ? "good" : "bad",
          )}">${verdict}</b></p>
        </div>
      `,
      root,
    );
  }

  draw();
}
