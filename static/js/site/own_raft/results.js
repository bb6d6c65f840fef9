// The stages and failures of a test run. Their texts come from the student's worker, so none is used as HTML.

/** @import { Remote, Run } from "./cluster.js" */
/** @import { Debugger } from "./debugger.js" */

import { at } from "../../page/base.js";
import { classes, html, keyed, mount, render } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { t } from "../../words/translate.js";
import { lineIn } from "./source.js";

/**
 * @typedef {object} Failure
 * @property {string} stage
 * @property {string} title the name of the check
 * @property {string} heading what broke
 * @property {string} says
 * @property {string} waits
 * @property {string[]} figure_2
 * @property {string} rule
 * @property {string} script
 * @property {string} recording
 * @property {string} printed
 * @property {string} property
 * @property {string} inputs the servers' inputs, for the debugger
 * @property {number|null} [index] the log index that the failure is about
 * @property {{step: number, server: string, index: number|null, says: string}|null} [cause] the earlier step that
 *   probably caused it
 */

const STATES = {
  waiting: "",
  running: t("Running"),
  passed: t("Passed"),
  failed: t("Failed"),
  incomplete: t("Incomplete"),
  not_attempted: t("Not attempted"),
};

const stages = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-stage]")]);

/**
 * @param {string} name
 * @param {keyof typeof STATES} state
 */
export function setStage(name, state) {
  const stage = stages.find((each) => each.dataset.stage === name);
  if (!stage) return;
  stage.dataset.state = state;
  stage.querySelector(".stage-state")?.replaceChildren(STATES[state]);
}

/**
 * Reset the stages that have one of the given states.
 * @param {...string} states
 */
export function resetStages(...states) {
  for (const { dataset } of stages) if (states.includes(dataset.state ?? "")) setStage(dataset.stage ?? "", "waiting");
}

/** @param {string} name */
export const stateOf = (name) => stages.find((each) => each.dataset.stage === name)?.dataset.state;

/**
 * Return a frame with the lab, which reloads for each run.
 * @param {Run} run
 * @param {string} title
 */
export const drawCluster = (run, title) =>
  keyed(
    run,
    html`<iframe class="own-cluster" src="${at("/own-raft-cluster")}" title="${title}" .run="${run}"></iframe>`,
  );

/**
 * @param {string} name
 * @param {string} text
 */
const drawFact = (name, text) =>
  text && html`
    <dt>${name}</dt>
    <dd lang="en">${text}</dd>
  `;

/**
 * @param {string} name
 * @param {string} text
 */
const drawListing = (name, text) =>
  text && html`
    <details>
      <summary>${name}</summary>
      <pre tabindex="0">${text}</pre>
    </details>
  `;

/**
 * A step that a failure's entry offers. Null is the last position.
 * @typedef {{name: string, says: string, position: number|null, targets: string[]}} Offer
 */

/**
 * Return the lab's targets for a server and a log index.
 * @param {string|undefined} server
 * @param {number|null|undefined} index
 */
const targetsOf = (server, index) => [...server ? [server] : [], ...index ? [`${server ?? "all"}:${index}`] : []];

/** A failure's entry in the results. While it is open, it has the lab, and the debugger looks into its run. */
export class FailureEntry {
  /** @type {Remote|null} */
  #lab = null;
  /** @type {Run|null} */
  #run = null;
  #position = -1;
  /**
   * The likely cause, if there is one, and the failure.
   * @type {Offer[]}
   */
  #steps;

  /**
   * @param {Failure} failure
   * @param {string} source the code that failed
   * @param {Debugger} debug
   * @param {(time_us: number) => void} playOn
   */
  constructor(failure, source, debug, playOn) {
    const { stage, says, index } = this.failure = failure;
    this.source = source;
    this.debug = debug;
    this.playOn = playOn;
    const cause = this.cause = lineIn(says) ? null : failure.cause;
    this.#steps = [{ name: t("Failure"), says, position: null, targets: targetsOf(undefined, index) }];
    if (cause) {
      const targets = targetsOf(cause.server, cause.index);
      this.#steps.unshift({ name: t("Likely cause"), says: cause.says, position: cause.step, targets });
    }
    const entry = html`<details class="own-failure" name="failure" data-of="${stage}"></details>`;
    this.node = /** @type {HTMLDetailsElement} */ (mount(entry));
    this.node.addEventListener("toggle", () => this.node.open ? this.open() : this.#close());
    this.#draw();
  }

  /** Load the lab, which opens at the first step on offer. */
  open() {
    const { recording, inputs } = this.failure;
    const run = { source: this.source, inputs };
    if (!recording) return this.debug.open(run, null);
    this.#run = {
      recording,
      onOpen: (lab) => {
        this.debug.open(run, this.#lab = lab);
        this.#show(this.#steps[0]);
      },
      onMove: (playhead) => {
        this.#position = playhead.position;
        this.#draw();
        this.debug.follow(playhead);
      },
    };
    this.#draw();
  }

  #close() {
    this.#run = null;
    this.#draw();
    // Another entry may have opened already.
    if (!document.querySelector(".own-failure[open]")) this.debug.close();
  }

  /** @param {Offer} step */
  #show({ position, targets }) {
    this.#lab?.show(position ?? this.#lab.last, targets);
  }

  #draw() {
    const { stage, heading, waits, figure_2, rule, script, printed, recording } = this.failure;
    const play = () => this.playOn(this.#lab?.timeOf(this.#steps[0].position ?? this.#lab.last) ?? 0);
    const help = t("Run this schedule with your current code and stop just before it went wrong");
    const steps = this.#steps.map((step) => {
      const options = { look: "sm", "aria-current": this.#position === (step.position ?? this.#lab?.last) && "step" };
      return html`
        ${recording ? button(step.name, () => this.#show(step), options) : html`<b>${step.name}</b>`}
        <p class="${step.position === null && "own-says"}" lang="en">${step.says}</p>
      `;
    });
    const content = html`
      <summary><b>${stage}</b>${" "}<span lang="en">${heading}</span></summary>
      <div class="${classes("own-view", recording && "with-lab")}">
        <div class="own-steps">${steps}</div>
        <div class="own-actions">
        ${button(t("Read the brief"), null, { look: "ghost sm", "data-brief": stage })}
        ${recording && script && button(t("Play from here"), play, { look: "sm", icon: "play", title: help })}
        </div>
        <div class="own-lab">${this.#run && drawCluster(this.#run, t("The failed run"))}</div>
        <dl class="own-rules">
          ${figure_2.filter((line) => line !== this.cause?.says).map((line) => drawFact(t("The paper"), line))}
          ${drawFact(t("This check tests"), rule)}
        </dl>
      </div>
      <dl>
        ${drawFact(t("Why nothing more happens"), waits)}
      </dl>
      ${drawListing(t("What your code printed"), printed)}
      ${drawListing(t("The schedule"), script)}
    `;
    render(content, this.node);
  }
}

/**
 * Create the remarks on a stage, such as what it covered or why it was skipped.
 * @param {{stage: string, state: keyof typeof STATES, notes: string[]}} result
 */
export const drawNotes = ({ stage, state, notes }) =>
  html`<p class="own-notes"><b>${`${stage}: ${STATES[state]}.`}</b>${" "}<span lang="en">${notes.join(" ")}</span></p>`;
