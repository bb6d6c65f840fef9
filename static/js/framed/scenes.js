// Draws another page's view models in the unseen frame, with the lab's own views. The frame takes the size that the logs
// need, so a saved picture does not depend on the user's window, theme or open panels.

/** @import { State } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */
/** @import { Drawing } from "./svg_copy/copy.js" */

import { landmark } from "../lab/main.js";
import { html, mount, render } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { setData, showParts } from "../page/shell.js";
import { assignHue } from "../page/term_hues.js";
import { nameAuthorsIn } from "../raft/lamps.js";
import { adoptPaceOf } from "../raft/times.js";
import { stateOfKeyframe } from "../state/store.js";
import { createClientCard } from "../views/client/card.js";
import { createFigure } from "../views/figure/figure.js";
import { labelWidths, MIN_WIDTHS, TEXT_PX } from "../views/logs/cell_size.js";
import { createLogs } from "../views/logs/logs.js";
import { columnsOf, shortText } from "../views/logs/model.js";
import { lastRemoved } from "../views/logs/removed.js";
import { WIDE_TEXT } from "../views/logs/spelling.js";
import { createMarking } from "../views/notes/marking.js";
import { textWidth } from "../views/stage/measure.js";
import { createStage } from "../views/stage/stage.js";
import { createViewpoint } from "../views/viewpoint/viewpoint.js";
import { settle } from "./capture.js";
import { copyAsSvg } from "./svg_copy/copy.js";

/**
 * @typedef {ViewModel & {state: State}} Scene
 * @typedef {{views: "both"|"logs"|"cluster", style: "color"|"print"}} Look
 * @typedef {object} Outer what the other page's modules know beside the states
 * @property {typeof import("../state/store.js").keyframeOf} keyframeOf
 * @property {Map<number, number>} hues
 * @typedef {(scenes: Scene[], look: Look, outer: Outer) => AsyncGenerator<Drawing & {isCut: boolean}>} DrawScenes
 */

/** Logs with more columns show only terms. */
const MAX_COMMANDS = 40;
/** Longer logs get narrower cells. Once those don't fit, a picture has the marked or the newest entries. */
const MAX_COLUMNS = 200;
/** The width of a cell with only a term, and what a cell needs beside its command. */
const [TERM_PX, FRAME_PX] = [42, 24];
/** The logs' `--cell-scale` in save_picture.css. */
const CELL_SCALE = 1.2;
/** The width of the rows' headers, and the free space for notes. Cropping removes what is left. */
const MARGIN_PX = 380;
/** Wider logs are drawn below the cluster. */
const MAX_BESIDE_PX = 1200;

/** @type {Partial<ViewModel>} */
const AT_REST = {
  selection: null,
  hover: null,
  picking: null,
  pickVotes: undefined,
  playing: false,
  rate: 0,
  calm: true,
  full: false,
  projector: false,
  view: "ring",
  connection: { state: "open", retry_at_ms: null, caught_up: null },
};

/**
 * Return what the cells of these states' logs show, and the width that the longest need.
 * @param {State[]} states
 */
function measureLogs(states) {
  const columns = Math.max(...states.map((state) => columnsOf(state).count));
  const entries = states.flatMap(({ servers }) => Object.values(servers).flatMap(({ log }) => log.entries));
  const hasCommands = columns <= MAX_COMMANDS && entries.some((entry) => shortText(entry) !== "");
  const measure = (/** @type {string} */ text) => textWidth(text, TEXT_PX, 600);
  const cells = states.map((state) => {
    const { base, last } = columnsOf(state);
    const { command, detail } = labelWidths(state, [base + 1, last], { least: MIN_WIDTHS, isFull: false, measure });
    return hasCommands ? Math.max(command * WIDE_TEXT, detail) + FRAME_PX : TERM_PX;
  });
  const width = Math.ceil(Math.min(columns, MAX_COLUMNS + 1) * Math.max(...cells) * CELL_SCALE) + MARGIN_PX;
  return { size: hasCommands ? /** @type {const} */ ("command") : /** @type {const} */ ("term"), width };
}

/**
 * Return a view model with this frame's copies of its states.
 * @param {Scene} vm
 * @param {Outer} outer
 * @returns {Scene}
 */
function adopt(vm, { keyframeOf }) {
  const copy = (/** @type {State|null|undefined} */ state) => state ? stateOfKeyframe(...keyframeOf(state)) : null;
  const state = stateOfKeyframe(...keyframeOf(vm.state));
  if (vm.layout?.picture === "lamps") nameAuthorsIn(state);
  const stateAt = (/** @type {number} */ position) => copy(vm.stateAt?.(position));
  return { ...vm, ...AT_REST, state, previous: copy(vm.previous), origin: copy(vm.origin), stateAt };
}

/**
 * Hide the indices after the last entry, and commit indices that given logs don't have.
 * @param {Scene} vm
 * @param {boolean} hasOnlyTerms
 */
function hideEmptyParts(vm, hasOnlyTerms) {
  const last = Math.max(columnsOf(vm.state).last, lastRemoved(vm));
  for (const head of document.querySelectorAll(".mx-h")) {
    head.classList.toggle("spare", Number(head.textContent) > last);
  }
  const hasCommits = Object.values(vm.state.servers).some(({ commit_index }) => commit_index > 0);
  document.body.toggleAttribute("data-no-commits", hasOnlyTerms && !hasCommits);
}

/** @returns {Promise<DrawScenes>} */
export async function openScenes() {
  const { body, documentElement: root } = document;
  await Promise.all([fetchSheet("save_picture"), document.fonts.load("1em Inter")]);
  root.dataset.motion = "reduce";
  body.classList.add("saved");
  // A note whose target is not in the picture goes below it.
  Object.assign(body.dataset, { column: "logs", missingView: "any" });
  for (const name of ["noHarm", "onlyWarning"]) setData(body, name, parent.document.body.dataset[name] ?? null);
  const send = () => {};
  const logs = createLogs(landmark("logs"), send);
  const [marking, figure] = [createMarking(send), createFigure(landmark("notes"))];
  const views = [createClientCard(landmark("client"), send), createStage(landmark("stage"), send), logs];
  const [asked, fromViewpoint] = [mount(html`<div class="saved-question"></div>`, body), createViewpoint()];

  return async function* (scenes, look, outer) {
    for (const [term, hue] of outer.hues) assignHue(term, hue);
    // All scenes get the same layout, so that nothing jumps from one slide to the next.
    const models = scenes.map((vm) => adopt(vm, outer));
    const { size, width } = measureLogs(models.map(({ state }) => state));
    body.style.setProperty("--logs-w", `${width}px`);
    body.toggleAttribute("data-many", models.some(({ state }) => Object.keys(state.servers).length > 5));
    Object.assign(root.dataset, { views: look.views, style: look.style });
    setData(body, "stacked", width > MAX_BESIDE_PX ? "" : null);
    for (const vm of models) {
      const { question, answers = [] } = vm.noteStop?.isQuestion ? vm.noteStop.note : {};
      const items = answers.map((answer, at) => html`<li><b>${"ABCDEF"[at]}</b><span>${answer}</span></li>`);
      render(
        question !== undefined && html`
          <p>${question}</p>
          <ol>${items}</ol>
        `,
        asked,
      );
      adoptPaceOf(vm.state);
      // A lesson may not have introduced the logs yet.
      showParts(vm.shown ? [...vm.shown, ...look.views === "logs" ? ["logs"] : []] : null);
      figure.update({ ...vm, figure: null, decision: null });
      for (const view of views) view.update(fromViewpoint(vm));
      logs.resize(size);
      await settle(() => true, 0);
      hideEmptyParts(vm, size === "term");
      for (const view of [marking, figure]) view.update(vm);
      await settle(() => true, 0);
      const isCut = body.querySelector(".mx-row.cut-off, .mx-h.clipped:not(.spare)") !== null;
      yield { ...copyAsSvg(body), isCut: isCut && look.views !== "cluster" };
    }
  };
}
