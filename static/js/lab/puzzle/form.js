// The fields of the dialog that makes a puzzle.

/** @import { MoveKind } from "../../generated/moves.js" */
/** @import { PuzzleOffer } from "../../generated/puzzles.js" */

import { NOTE_LIMITS } from "../../generated/frames.js";
import { GUARDED_KINDS, KIND_LABELS, MAX_POINTS } from "../../generated/moves.js";
import { html, live } from "../../page/html.js";
import { count, seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { drawNames } from "./names.js";

/**
 * The values of the fields. `goal` is the name of a goal, or "" for the author's own `condition`.
 * @typedef {object} PuzzleDraft
 * @property {number} start
 * @property {string} goal
 * @property {string} condition
 * @property {string} title
 * @property {string} task
 * @property {string[]} moves
 * @property {boolean} asks whether students have to explain their run
 * @property {string} explain
 * @property {number} points
 * @property {number} explain_points
 */
/** @typedef {(changes: Partial<PuzzleDraft>) => void} Change */
/** @typedef {{position: number, says: string}} Moment */
/** @typedef {{target: HTMLInputElement}} Edit */

const KINDS = /** @type {MoveKind[]} */ (Object.keys(KIND_LABELS));

/**
 * @param {unknown} label
 * @param {"radio"|"checkbox"} type
 * @param {boolean} isChecked
 * @param {(isChecked: boolean) => void} does
 */
const choice = (label, type, isChecked, does) =>
  html`
    <label class="puzzle-choice">
      <input type="${type}" name="${type}" .checked="${live(isChecked)}"
        @change="${(/** @type {Edit} */ { target }) => does(target.checked)}">
      <span>${label}</span>
    </label>
  `;

/**
 * @param {string} label
 * @param {"title"|"condition"} name
 * @param {PuzzleDraft} draft
 * @param {Change} change
 */
const textField = (label, name, draft, change) =>
  html`
    <label class="named">
      ${label}
      <input class="input" required pattern=".*\\S.*" autocomplete="off" .value="${live(draft[name])}"
        maxlength="${name === "title" ? NOTE_LIMITS.title : NOTE_LIMITS.text}"
        @input="${(/** @type {Edit} */ { target }) => change({ [name]: target.value })}">
    </label>
  `;

/**
 * @param {string} label
 * @param {"task"|"explain"} name
 * @param {PuzzleDraft} draft
 * @param {Change} change
 */
const sentenceField = (label, name, draft, change) =>
  html`
    <label class="named">
      ${label}
      <textarea class="input" required rows="2" maxlength="${NOTE_LIMITS.text}" .value="${live(draft[name])}"
        @input="${(/** @type {Edit} */ { target }) => change({ [name]: target.value })}"></textarea>
    </label>
  `;

/**
 * @param {string} label
 * @param {"points"|"explain_points"} name
 * @param {PuzzleDraft} draft
 * @param {Change} change
 */
const pointsField = (label, name, draft, change) =>
  html`
    <label class="named">
      ${label}
      <input class="input" type="number" required min="0" max="${MAX_POINTS}" value="${draft[name]}"
        @input="${(/** @type {Edit} */ { target }) => change({ [name]: Number(target.value) })}">
    </label>
  `;

/**
 * @param {PuzzleDraft} draft
 * @param {Moment[]} moments
 * @param {Change} change
 */
function drawStart({ start }, moments, change) {
  const options = moments.map(({ position, says }) =>
    html`<option value="${position}" .selected="${live(position === start)}">${says}</option>`
  );
  return html`
    <label class="named">
      ${t("Students start")}
      <select class="input" @change="${(/** @type {Edit} */ { target }) => change({ start: Number(target.value) })}">
        ${options}
      </select>
      <span class="muted">${t(
        "They get the run up to there. The rest is your solution, which they never receive.",
      )}</span>
    </label>
  `;
}

/**
 * Draw the field of a condition, with the conditions that the run makes true and the names for writing others.
 * @param {PuzzleDraft} draft
 * @param {PuzzleOffer} offer
 * @param {Change} change
 */
function drawCondition(draft, { conditions, names }, change) {
  const options = conditions.map(({ name, title, time_us }) => {
    const says = t("At {seconds} s: {condition}", { seconds: seconds(time_us), condition: title });
    return html`<option value="${name}" .selected="${live(name === draft.condition)}">${says}</option>`;
  });
  const isOffered = conditions.some(({ name }) => name === draft.condition);
  return html`
    <label class="named" ?hidden="${options.length === 0}">
      ${t("What your run makes true")}
      <select class="input" @change="${(/** @type {Edit} */ { target }) => change({ condition: target.value })}">
        <option value="" disabled .selected="${live(!isOffered)}">${t("Choose one, or write your own below")}</option>
        ${options}
      </select>
    </label>
    ${textField(t("Condition"), "condition", draft, change)}
    <details>
      <summary>${t("Names that you can use")}</summary>
      <p class="muted">${t(
        "Compare them with =, !=, <, <=, > or >=, and combine comparisons with and, or and not.",
      )}</p>
      ${drawNames(names)}
    </details>
  `;
}

/**
 * @param {PuzzleDraft} draft
 * @param {PuzzleOffer} offer
 * @param {Change} change
 */
function drawGoals(draft, offer, change) {
  const { goals } = offer;
  const named = goals.map(({ name, title, meaning, position, time_us }) => {
    const reached = t("Your run gets there at {seconds} s (event {at}).", {
      seconds: seconds(time_us),
      at: count(position),
    });
    const label = html`<b>${title}</b><span class="muted">${meaning}${" "}${reached}</span>`;
    return choice(label, "radio", draft.goal === name, () => change({ goal: name }));
  });
  const example = html`<span class="muted">${
    t("A condition of Raft script, such as:")
  }${" "}<code>max_term >= 3</code></span>`;
  return html`
    <fieldset>
      <legend>${t("Goal")}</legend>
      ${goals.length === 0 &&
        html`<p>${
          t("After this start, your run doesn't reach any of the named goals. Start earlier, play on, or write a condition.")
        }</p>`}
      ${named}
      ${choice(
        html`<b>${t("A condition of your own")}</b>${example}`,
        "radio",
        !draft.goal,
        () => change({ goal: "" }),
      )}
      ${!draft.goal && drawCondition(draft, offer, change)}
    </fieldset>
  `;
}

/**
 * @param {PuzzleDraft} draft
 * @param {string[]} first the kinds to show without unfolding the list
 * @param {Change} change
 */
function drawMoves({ moves }, first, change) {
  /** @param {MoveKind} kind */
  const box = (kind) => {
    const label = html`${KIND_LABELS[kind]}${
      GUARDED_KINDS.has(kind) && html`<span class="muted">${t("Can break Raft's guarantees")}</span>`
    }`;
    const toggle = (/** @type {boolean} */ isOn) =>
      change({ moves: KINDS.filter((each) => each === kind ? isOn : moves.includes(each)) });
    return choice(label, "checkbox", moves.includes(kind), toggle);
  };
  return html`
    <fieldset>
      <legend>${t("Allowed moves")}</legend>
      <div class="puzzle-columns">${KINDS.filter((kind) => first.includes(kind)).map(box)}</div>
      <details>
        <summary>${t("More moves")}</summary>
        <div class="puzzle-columns">${KINDS.filter((kind) => !first.includes(kind)).map(box)}</div>
      </details>
    </fieldset>
  `;
}

/**
 * @param {PuzzleDraft} draft
 * @param {PuzzleOffer} offer
 * @param {Moment[]} moments
 * @param {Change} change
 */
export const drawFields = (draft, offer, moments, change) =>
  html`
    ${drawStart(draft, moments, change)}
    ${drawGoals(draft, offer, change)}
    ${textField(t("Title"), "title", draft, change)}
    ${sentenceField(t("Task"), "task", draft, change)}
    ${drawMoves(draft, offer.moves, change)}
    ${choice(html`<b>${t("Ask for an explanation, which you mark")}</b>`, "checkbox", draft.asks, (asks) =>
      change({ asks }))}
    ${draft.asks && sentenceField(t("Question"), "explain", draft, change)}
    <div class="puzzle-columns">
      ${pointsField(t("Points for the goal"), "points", draft, change)}
      ${draft.asks && pointsField(t("Points for the explanation"), "explain_points", draft, change)}
    </div>
  `;
