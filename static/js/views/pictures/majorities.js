// The picture of two groups that the learner tries to pull apart while each keeps its majority.

/**
 * @import { Quorum } from "../../generated/state.js"
 * @import { View } from "../../types/view.js"
 * @import { Place } from "./majorities_model.js"
 */

import { classes, html, icon, keyed, render } from "../../page/html.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { arrange, judge, PLACES, pullApart, realGroups } from "./majorities_model.js";
import { EXAMPLES } from "../../generated/majority_examples.js";
import { whatIf } from "./what_if.js";

const EXAMPLE_TITLES = {
  live: t("This cluster"),
  three: t("3 voters"),
  four: t("4 voters"),
  five: t("5 voters"),
  single: t("3 to 4"),
  joint: t("3 to 5, joint"),
  direct: t("3 to 5, direct"),
};
const GROUP_TITLES = [t("The upper group"), t("The lower group")];
const PLACE_NAMES = {
  first: t("only in the upper group"),
  both: t("in both groups"),
  second: t("only in the lower group"),
  out: t("in neither group"),
};

/** @type {Record<string, number>} */
const MOVES = { ArrowUp: -1, ArrowRight: -1, ArrowDown: 1, ArrowLeft: 1, Home: 2, End: -2 };

/**
 * Return the row of a place. Servers in neither group rest in the middle.
 * @param {Place|undefined} place
 */
const rowOf = (place) => PLACES.indexOf(!place || place === "out" ? "both" : place);

/**
 * Create the picture with examples of three, four and five voters.
 * @param {HTMLElement} root
 */
export const createMajorities = (root) => createQuorumPicture(root, ["live", "three", "four", "five"]);

/**
 * Create the picture with examples of membership changes.
 * @param {HTMLElement} root
 */
export const createOldAndNew = (root) => createQuorumPicture(root, ["live", "single", "joint", "direct"]);

/**
 * @param {HTMLElement} root
 * @param {(keyof typeof EXAMPLE_TITLES)[]} examples "live" is the cluster at the playhead
 * @returns {View}
 */
export function createQuorumPicture(root, examples) {
  let example = examples[0];
  /** @type {ReturnType<typeof realGroups>} */
  let live = { quorums: [], places: [], sides: [] };
  let hasQuestion = false;
  /**
   * The example that a figure points at.
   * @type {typeof example|undefined}
   */
  let noted;
  /** @type {Quorum[][]} */
  let quorums = [];
  /** @type {Map<string, Place>} */
  let places = new Map();
  root.classList.add("majorities-frame");

  function reset(to = example) {
    example = to;
    quorums = example === "live" ? live.quorums : EXAMPLES[example];
    places = example === "live" ? new Map(live.places) : example === noted ? pullApart(quorums) : arrange(quorums);
    draw();
  }

  /**
   * @param {string} id
   * @param {number} row
   */
  function move(id, row) {
    places.set(id, PLACES[Math.max(0, Math.min(PLACES.length - 1, row))]);
    draw();
  }

  /** @param {typeof example} value */
  const choice = (value) =>
    html`
      <label>
        <input class="vh" type="radio" name="majorities-${examples.join("-")}" value="${value}" .checked="${value ===
          example}" @change="${() => reset(value)}">
        ${EXAMPLE_TITLES[value]}
      </label>
    `;

  function draw() {
    const judged = judge(quorums, places);
    const { groups, outcome } = judged;
    const isReal = example === "live" && live.places.every(([id, place]) => places.get(id) === place);
    // The verdict on the run would give away the answer to the step's question.
    const isSecret = isReal && hasQuestion;
    const titles = isReal && live.sides.length > 0 ? live.sides.map(([id]) => t("{id}'s side", { id })) : GROUP_TITLES;
    const bands = groups.map(({ decides }, i) =>
      html`<div class="${classes("majorities-band", decides && !isSecret && "decides")}" data-group="${i}"></div>`
    );
    const [upper, lower] = groups.map(({ counts }, i) =>
      html`
        <div class="majorities-label" data-group="${i}">
          <b>${titles[i]}</b>${counts.map((count) => quorumLine(count, isSecret))}
        </div>
      `
    );
    const sliders = [...places].map(([id, place]) => serverSlider(id, place, move, place === "both" && example));
    const result = isSecret
      ? withTask(t("Which groups can elect a leader and commit?"), t("Drag servers up or down to try it."))
      : (isReal ? describeRun : describeGroups)(judged, titles);
    const content = html`
      <div class="majorities">
        <div class="majorities-examples" role="radiogroup" aria-label="${t("The voters")}">${examples.map(choice)}</div>
        <div class="majorities-board">
          ${bands}${upper}
          <span class="majorities-shared" aria-hidden="true">${PLACE_NAMES.both}</span>
          <div class="majorities-servers">${keyed(example, sliders)}</div>
          ${lower}
        </div>
        ${whatIf(!isReal, () => reset(examples[0]))}
        <p class="majorities-result" role="status" data-outcome="${!isSecret && outcome}">${result}</p>
      </div>
    `;
    render(content, root);
  }
  if (example !== "live") reset();

  return {
    update({ state, awaitsAnswer, targets }) {
      if (!state) return;
      const wasNoted = noted;
      noted = examples.find((each) => targets?.includes(`${root.dataset.picture}.${each}`));
      const now = realGroups(state);
      const hasChanged = JSON.stringify(now) !== JSON.stringify(live);
      const hadQuestion = hasQuestion;
      [live, hasQuestion] = [now, Boolean(awaitsAnswer)];
      if (noted !== wasNoted) reset(noted ?? examples[0]);
      else if (hasChanged && example === "live") reset();
      else if (hasQuestion !== hadQuestion) draw();
    },
  };
}

/**
 * Draw a server that slides between the groups. A press anywhere in its column moves it there.
 * @param {string} id
 * @param {Place} place
 * @param {(id: string, row: number) => void} move
 * @param {string|false} target its name for the notes of a figure
 */
function serverSlider(id, place, move, target) {
  const [row, last] = [rowOf(place), PLACES.length - 1];

  /** @param {PointerEvent & {currentTarget: Element}} event */
  function follow({ type, currentTarget: slider, pointerId, clientY }) {
    if (type === "pointerdown") slider.setPointerCapture(pointerId);
    const { top, height } = slider.getBoundingClientRect();
    if (slider.hasPointerCapture(pointerId)) move(id, Math.floor((clientY - top) / height * PLACES.length));
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    if (!(event.key in MOVES)) return;
    // The lab uses the same keys to move through the run.
    event.preventDefault();
    event.stopPropagation();
    move(id, row + MOVES[event.key]);
  }

  return html`
    <div class="majorities-server" role="slider" tabindex="0" aria-label="${id}" aria-orientation="vertical"
      aria-valuemin="0" aria-valuemax="${last}" aria-valuenow="${last - row}" aria-valuetext="${PLACE_NAMES[place]}"
      data-place="${place}" .style="--row: ${row}" @pointerdown="${follow}" @pointermove="${follow}"
      @keydown="${onKey}"><b data-target="${target}">${id}</b></div>
  `;
}

/**
 * Draw how many of a configuration's voters a group has.
 * @param {{voters: string[], needed: number, count: number}} quorum
 * @param {boolean} isSecret
 */
function quorumLine({ voters, needed, count }, isSecret) {
  if (isSecret) return html`<span>${t("voters: {voters}", { voters: voters.join(" ") })}</span>`;
  const says = t("needs {needed} of {voters}, has {count}", { needed, voters: voters.join(" "), count });
  return html`<span class="${count < needed && "short"}">${icon(count < needed ? "cross" : "check")}${says}</span>`;
}

/**
 * Follow a result with something to try, which a projector leaves out.
 * @param {string} result
 * @param {string} task
 */
const withTask = (result, task) => html`${result}<span class="majorities-task">${" "}${task}</span>`;

/**
 * Say what the servers of the run can do.
 * @param {ReturnType<typeof judge>} judged
 * @param {string[]} titles
 */
function describeRun({ groups, shared, outcome }, titles) {
  if (outcome === "apart") {
    return t("The sides have no server in common, and each can elect its own leader and commit.");
  }
  if (outcome === "overlap") {
    return withTask(
      t("A group with a majority can elect a leader and commit."),
      t("Drag servers up or down: can two separate groups both do that?"),
    );
  }
  const able = titles.find((_, i) => groups[i].decides);
  if (shared.length > 0) return t("Too few voters are running to elect a leader or to commit.");
  return able
    ? t("{side} can elect a leader and commit. The other side can't.", { side: able })
    : t("Neither side can elect a leader or commit.");
}

/**
 * Say what the groups that the learner has formed could do.
 * @param {ReturnType<typeof judge>} judged
 * @param {string[]} titles
 */
function describeGroups({ groups, shared, outcome }, titles) {
  if (outcome === "apart") {
    return t(
      "Pulled apart! The groups have no server in common, so each can elect its own leader and commit different entries.",
    );
  }
  if (outcome === "overlap") {
    return withTask(
      t("Both groups can make decisions, but they share {servers}.", { servers: enumeration(shared) }),
      t("Drag servers up or down to pull them apart."),
    );
  }
  const short = titles.filter((_, i) => !groups[i].decides);
  return short.length > 1
    ? t("Both groups are now too small to elect a leader or to commit.")
    : t("{group} is now too small to elect a leader or to commit.", { group: short[0] });
}
