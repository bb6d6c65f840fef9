// The second half of the proof of Leader Completeness: the reader looks for a log that wins without the booking.

import { button } from "../../page/buttons.js";
import { classes, html, live, render } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t, tc } from "../../words/translate.js";

/**
 * One way in which the winner's log can end, as `app/learning/handbook/drawings.py` judges it.
 * @typedef {object} Ending
 * @property {number} last_term
 * @property {number} length
 * @property {"impossible"|"refused"|"has"|"lost"} outcome
 * @property {number[]} example the terms of a log that ends like this
 */

const BOOKING_INDEX = 3;
const COUNTING_TERM = 4;

/** @param {Ending["outcome"]} outcome */
const nameOutcome = (outcome) =>
  ({ impossible: t("cannot exist"), refused: t("is refused"), has: tc("drawing", "has it"), lost: t("wins without") })[
    outcome
  ];

/** @param {number} term */
const whyLeaderHadIt = (term) =>
  term > COUNTING_TERM
    ? t(
      "We assumed that the winner is the first leader after term 4 without the booking, so the leader of term {term} had it.",
      { term },
    )
    : t("The leader of term {term} had the booking, since it copied that entry to a majority.", { term });

/**
 * Return the step of the proof that applies to an ending, and its conclusion.
 * @param {Ending} ending
 * @param {number} booked the booking's term
 * @returns {[string[], string]}
 */
function explain({ last_term: term, outcome }, booked) {
  const values = { term, booked };
  if (outcome === "impossible") {
    return [[whyLeaderHadIt(term), t("So its own entries start after index 3.")], t("No such log exists.")];
  }
  if (outcome === "refused") {
    const reason = term === booked
      ? t("It ends in the same term as the voter's log, but it's shorter.")
      : t("Its last term ({term}) is lower than the voter's ({booked}), so its length doesn't matter.", values);
    return [[reason], t("The voter says no, so this isn't the winner.")];
  }
  if (outcome === "lost") {
    return [
      [t(
        "Its last term ({term}) is higher than the voter's ({booked}) but lower than 4. The leader of term {term} was elected before the booking reached a majority, so that leader might not have had the booking.",
        values,
      )],
      t("The voter says yes, so this server can win and overwrite the booking. This is Figure 8."),
    ];
  }
  const reasons = term === booked
    ? [
      t(
        "Same last term, and at least as long. Term {term} had only one leader, and leaders only append, so both logs are prefixes of that leader's log. The longer one contains the other.",
        values,
      ),
    ]
    : [
      t("Higher last term."),
      whyLeaderHadIt(term),
      t("It appended this last entry after the booking. By Log Matching, every copy of an entry has the same entries before it."),
    ];
  return [
    reasons,
    t("The voter says yes, but this log has the booking, so it isn't the one we're looking for."),
  ];
}

/**
 * @param {string} name
 * @param {string} key the colour of the name
 * @param {(number|null)[]} terms null for an entry that is not known
 * @param {number} booked
 */
function drawLog(name, key, terms, booked) {
  const cells = terms.map((term, at) => {
    if (term === null) return html`<span class="tile down">?</span>`;
    const isBooking = at + 1 === BOOKING_INDEX && term === booked;
    return html`
      <span class="${classes("tile entry", termClass(term), isBooking && "marked")}">
        ${isBooking && html`<b>${t("booking")}</b>`}${t("term {term}", { term })}
      </span>
    `;
  });
  return html`<div class="drawing-log"><b class="key-word" data-key="${key}">${name}</b>${cells}</div>`;
}

/** @param {Ending|undefined} ending */
function listTerms(ending) {
  if (!ending) return [1, null, null];
  return ending.example.length > 0 ? ending.example : [...Array(ending.length - 1).fill(null), ending.last_term];
}

/** @param {Ending[]} endings */
const summarize = (endings) =>
  endings.some(({ outcome }) => outcome === "lost")
    ? t(
      "A log that ends in term 3 can win without the booking, because the voter's last term is only 2. So a leader commits by counting copies only if the entry is from its own term.",
    )
    : t("No log can win without the booking. So there's no first leader that lacks it, and every later leader has it.");

/** @param {HTMLElement} root */
export function createWinnerLog(root) {
  /** @type {Record<string, Ending[]>} */
  const endingsByTerm = JSON.parse(root.dataset.facts ?? "");
  const bookingTerms = Object.keys(endingsByTerm).map(Number).sort((one, other) => other - one);
  const title = bookingTerms.length > 1
    ? t("The same search, for a booking from an earlier term")
    : t("Find the first new leader that lacks the booking");
  let booked = Math.min(...bookingTerms);
  /**
   * The chosen cell and the tried ones, as positions in the list of endings. They stay when the booking's term changes.
   * @type {number|null}
   */
  let chosen = null;
  /** @type {Set<number>} */
  const tried = new Set();

  /** @param {() => void} change */
  const onEvent = (change) => () => {
    change();
    draw();
  };

  function drawSwitch() {
    const choices = bookingTerms.map((term) =>
      html`
        <button type="button" aria-pressed="${String(term === booked)}" @click="${onEvent(() => booked = term)}">
          ${term === COUNTING_TERM ? t("its own term 4") : t("the earlier term {term}", { term })}
        </button>
      `
    );
    const text = t("The leader of term 4 copies a booking to a majority. The booking is from:");
    return html`<div class="drawing-switch">${text}<div class="seg" role="group" aria-label="${text}">${choices}</div></div>`;
  }

  /**
   * @param {Ending} ending
   * @param {number} at
   */
  function drawCell(ending, at) {
    const name = t("last term {term}, {n:entry|entries}", { term: ending.last_term, n: ending.length });
    const choose = onEvent(() => tried.add(chosen = at));
    return html`
      <td>
        <label class="${classes("tile", ending.outcome, !tried.has(at) && "untried", at === chosen && "marked")}">
          <input type="radio" name="${root.dataset.drawing}" .checked="${live(at === chosen)}" @change="${choose}">
          <span class="vh">${name}${" "}</span><span class="outcome">${nameOutcome(ending.outcome)}</span>
        </label>
      </td>
    `;
  }

  /** @param {Ending[]} endings */
  function drawGrid(endings) {
    const rows = [...Map.groupBy(endings, (ending) => ending.last_term)];
    return html`
      <table class="drawing-endings">
        <caption>${t("Choose how the winner's log ends")}</caption>
        <thead>
          <tr>
            <th scope="col">${tc("drawing", "last term")}</th>
            ${rows[0][1].map(({ length }) => html`<th scope="col">${t("{n:entry|entries}", { n: length })}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${rows.map(([term, row]) =>
            html`<tr><th scope="row">${term}</th>${row.map((each) => drawCell(each, endings.indexOf(each)))}</tr>`
          )}
        </tbody>
      </table>
    `;
  }

  /** @param {Ending|undefined} ending */
  function drawExplanation(ending) {
    if (!ending) {
      return t(
        "The voter has the booking. It votes only for a candidate whose log ends in a higher term, or ends in the same term and is at least as long. The winner's last term is below 6, the term it's about to win.",
      );
    }
    const [reasons, verdict] = explain(ending, booked);
    const tone = { has: "good", lost: "bad", refused: null, impossible: null }[ending.outcome];
    return html`${reasons.join(" ")}${" "}<b class="${classes("verdict", tone)}">${verdict}</b>`;
  }

  function draw() {
    const endings = endingsByTerm[booked];
    const ending = chosen === null ? undefined : endings[chosen];
    const isFull = tried.size === endings.length;
    const fillOrClear = onEvent(() => {
      chosen = isFull ? null : chosen;
      if (isFull) tried.clear();
      else endings.forEach((_, at) => tried.add(at));
    });
    render(
      html`
        <h3>${title}</h3>
        ${bookingTerms.length > 1 && drawSwitch()}
        <div class="drawing-pair winner-log">
          <div>
            ${drawLog(t("Voter"), "voter", [1, booked, booked], booked)}
            ${drawLog(t("Winner"), "winner", listTerms(ending), booked)}
          </div>
          ${drawGrid(endings)}
          <p role="status">${drawExplanation(ending)}</p>
        </div>
        <div class="drawing-summary">
          ${button(isFull ? tc("drawing", "Start again") : t("Fill in the rest"), fillOrClear)}
          <div role="status"><b class="${classes(!isFull && "print-only")}">${summarize(endings)}</b></div>
        </div>
      `,
      root,
    );
  }

  draw();
}
