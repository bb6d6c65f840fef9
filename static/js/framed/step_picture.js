// Entry point of the lab as the picture of a lesson's step, still or playing. It plays a recording, so it opens no room.

import { landmark, openLab } from "../lab/main.js";
import { Recording } from "../offline/recording.js";
import { html, mount } from "../page/html.js";
import { setData } from "../page/shell.js";
import { describe } from "../raft/describe.js";
import { rulebook, setRulesLoader } from "../raft/rulebook.js";
import { fetchRules } from "../room/session.js";
import { needsVoters, panelOf, PANELS } from "../state/layout.js";
import { pictureOf } from "../views/figure/step_picture.js";
import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { settle, toCanvas, toSvg } from "./capture.js";
import { fetchSteps, startOf } from "./recorded_steps.js";
import { openScenes } from "./scenes.js";
import { StepPlayer } from "./step_player.js";
import { copyAsSvg } from "./svg_copy/copy.js";

/**
 * @import { Lab } from "../room/lab.js"
 * @import { StepPicture } from "../types/view.js"
 * @import { Capture } from "./page_pictures.js"
 * @import { RecordedStep, RecordedSteps } from "./recorded_steps.js"
 */

const IN_COLUMN = ["logs", "inspector", "picture"];
/** The pixels of a picture for each pixel of the page. */
const SCALE = 2;

/**
 * Return the views that a picture has room for: the cluster, its main view and its evidence, or else one more view.
 * @param {StepPicture} picture
 */
function fittingViews({ views, evidence = [], targets }) {
  const isInColumn = (/** @type {string} */ view) => IN_COLUMN.includes(panelOf(view));
  // This experiment runs on the server, and is not part of a recording.
  const drawn = views.filter((view) => view !== "election-times");
  const beside = [...drawn.slice(0, 1), ...evidence, ...drawn].find(isInColumn);
  const isNeeded = (/** @type {string} */ view) =>
    view === "timeline" ? targets.includes("leadership") : view === beside || !isInColumn(view);
  return drawn.filter((view) => evidence.includes(view) || isNeeded(view));
}

/**
 * Show a step's figure, or the moment of its question.
 * @param {Lab} lab
 * @param {RecordedStep[]} recorded
 * @param {string} id of the step
 * @param {boolean} isAnswered
 */
function show(lab, recorded, id, isAnswered) {
  const index = recorded.findIndex(({ step }) => step.id === id);
  const { step, picks, asked, figure, culprits } = recorded[index];
  const picture = pictureOf(step, isAnswered ? figure : null, picks);
  const { branch, position } = isAnswered ? figure : asked;
  const voters = needsVoters(picture, lab.store.stateAt(branch, position)) ? ["logs"] : [];
  const views = [...new Set([...fittingViews(picture), ...voters])];
  const parts = recorded.slice(0, index + 1).flatMap((each) => each.step.shows ?? []);
  lab.send({ type: "branch", branch });
  lab.send({ type: "seek", position });
  const needs = { ...picture, step: `${id} ${isAnswered}`, views, awaitsAnswer: !isAnswered };
  lab.send({ type: "shows", parts: parts.length > 0 ? parts : null, needs });
  lab.uiState.harm = isAnswered ? { branch, position, culprits } : undefined;
  // A dashboard can begin at an earlier step's figure.
  lab.uiState.figures = recorded.map((each) => each.figure);
  lab.uiState.closed = PANELS.filter((panel) => !views.some((view) => panelOf(view) === panel));
  setData(document.body, "column", views.map(panelOf).filter((panel) => IN_COLUMN.includes(panel)).join(" ") || null);
}

/**
 * Describe what the lab shows, for readers who cannot see it.
 * @param {Lab} lab
 */
function describePicture({ store, playhead, uiState: { needs } }) {
  const state = store.stateAt(playhead.branch, playhead.position);
  const charts = [...document.querySelectorAll(".dash-chart h3")].map(({ textContent }) => textContent ?? "");
  // The state of the cluster would give away a fault that the charts hide.
  const scene = needs?.dashboard ? t("Charts: {titles}.", { titles: list(charts) }) : state && describe(state);
  return [scene, ...needs?.figure?.notes.map(({ says }) => says) ?? []].join(" ");
}

/**
 * Return whether the views that load on demand are there, and the logs have stopped striking out removed entries.
 * @param {Lab} lab
 */
const isReady = ({ uiState }) =>
  !document.querySelector("#picture:not([hidden]) > :empty, .struck") &&
  (uiState.view !== "spacetime" || document.querySelector(".st-pane") !== null);

/** @param {string} lines */
function openRecording(lines) {
  const recording = new Recording(lines);
  return openLab((lab, listeners) => recording.playedTo(lab, listeners), recording.about);
}

/**
 * Open the lab with the views of a step's figure, and return the player of what leads up to that figure.
 * @param {RecordedSteps} steps
 * @param {string} id of the step
 */
function openPlayer({ pictures, recording }, id) {
  const recorded = pictures.find(({ step }) => step.id === id);
  if (!recorded) return null;
  const lab = openRecording(recording);
  document.body.classList.add("playing");
  show(lab, pictures, id, true);
  // The fading and the notes are true only at the end, where the page shows the picture instead.
  lab.uiState.needs &&= { ...lab.uiState.needs, figure: null };
  const start = startOf(recorded);
  // The news and the harm of earlier steps must not stay in the headline.
  Object.assign(lab.uiState, { setUpEnd: start, movedAt: start + 1 });
  return new StepPlayer(lab, start, recorded.figure.position);
}

/**
 * Open the lab, and return the function that draws a picture.
 * @param {RecordedSteps} steps
 * @returns {Capture}
 */
function openStill({ pictures, recording }) {
  document.documentElement.dataset.motion = "reduce";
  const lab = openRecording(recording);
  if (document.body.dataset.step) show(lab, pictures, document.body.dataset.step, true);
  return async (step, moment) => {
    show(lab, pictures, step, moment === "figure");
    await settle(() => isReady(lab));
    const { offsetWidth: width, offsetHeight: height } = document.body;
    const svg = toSvg(copyAsSvg(document.body).content, new DOMRect(0, 0, width, height));
    const canvas = await toCanvas(svg, SCALE * width, SCALE * height);
    return { src: canvas.toDataURL(), width, height, alt: describePicture(lab) };
  };
}

mount(html`<h1 class="vh">${document.body.dataset.title}</h1>`, landmark("bar"));
const run = document.body.dataset.run ?? frameElement?.getAttribute("data-run");
setRulesLoader(fetchRules);
// Without the rulebook, a changed rule is shown by its name.
const rules = rulebook().catch(() => null);
const steps = run ? await fetchSteps(run) : null;
await rules;
const played = frameElement?.getAttribute("data-plays") ?? null;
const opened = run === ""
  ? await openScenes()
  : steps && (played === null ? openStill(steps) : openPlayer(steps, played));
if (!opened) {
  const says = t("The figure couldn't be loaded. Reload the page to try again.");
  mount(html`<div class="empty noroom" role="alert">${says}</div>`, landmark("stage"));
}
frameElement?.dispatchEvent(new CustomEvent("ready", { detail: opened }));
