// The stages and failures of a test run. Their texts come from the student's worker, so none is used as HTML.

/** @import { Run } from "./cluster.js" */

import { at } from "../../page/base.js";
import { el, setText } from "../../page/elements.js";
import { t } from "../../words/translate.js";

/**
 * @typedef {object} Failure
 * @property {string} stage
 * @property {string} title
 * @property {string} says
 * @property {string} waits
 * @property {string[]} figure_2
 * @property {string} rule
 * @property {string} script
 * @property {string} recording
 * @property {string} printed
 */

const STATES = {
  waiting: "",
  running: t("Running"),
  passed: t("Passed"),
  failed: t("Failed"),
  not_attempted: t("Not attempted"),
};

const stages = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-stage]")]);

/** @param {string} name @param {keyof typeof STATES} state */
export function setStage(name, state) {
  const stage = stages.find((each) => each.dataset.stage === name);
  if (!stage) return;
  stage.dataset.state = state;
  setText(/** @type {HTMLElement} */ (stage.querySelector(".stage-state")), STATES[state]);
}

/** Reset the stages that have one of the given states. @param {...string} states */
export function resetStages(...states) {
  for (const { dataset } of stages) if (states.includes(dataset.state ?? "")) setStage(dataset.stage ?? "", "waiting");
}

/** @param {string} name */
export const stateOf = (name) => stages.find((each) => each.dataset.stage === name)?.dataset.state;

/** Create a frame with the lab. @param {Run} run @param {string} title */
export const drawCluster = (run, title) =>
  Object.assign(el("iframe", { class: "own-cluster", src: at("/own-raft-cluster"), title }), { run });

/** @param {string[][]} facts pairs of a name and a text, which may be empty */
const drawFacts = (facts) =>
  el("dl", {}, ...facts.flatMap(([name, text]) => text ? [el("dt", {}, name), el("dd", { lang: "en" }, text)] : []));

/** @param {string} name @param {string} text */
const drawListing = (name, text) =>
  text ? el("details", {}, el("summary", {}, name), el("pre", { tabindex: 0 }, text)) : null;

/** Create a failure's entry. It has the lab while it is open. @param {Failure} failure @param {boolean} isOpen */
export function drawFailure({ stage, title, says, waits, figure_2, rule, script, recording, printed }, isOpen) {
  const lab = el("div");
  const entry = el(
    "details",
    { class: "own-failure", name: "failure", open: isOpen, "data-of": stage },
    el("summary", {}, el("b", {}, stage), " ", el("span", { lang: "en" }, title)),
    el("p", { class: "own-says", lang: "en" }, says),
    drawFacts(figure_2.map((line) => [t("Figure 2"), line])),
    drawListing(t("What your code printed"), printed),
    lab,
    drawFacts([[t("Why nothing more happens"), waits], [t("This check tests"), rule]]),
    drawListing(t("The schedule"), script),
  );
  entry.addEventListener("toggle", () => {
    lab.replaceChildren(...entry.open && recording ? [drawCluster({ recording }, t("The failed run"))] : []);
  });
  return entry;
}

/**
 * Create the remarks on a stage, such as what it covered or why it was skipped.
 * @param {{stage: string, state: keyof typeof STATES, notes: string[]}} result
 */
export const drawNotes = ({ stage, state, notes }) =>
  el(
    "p",
    { class: "own-notes" },
    el("b", {}, `${stage}: ${STATES[state]}.`),
    " ",
    el("span", { lang: "en" }, notes.join(" ")),
  );
