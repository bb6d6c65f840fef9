// A step's text, conclusion and hints. The server sends them as HTML, in which names, links and actions are then made interactive.

import { html, icon, mount } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { LessonLinks } from "./links.js";
import { keepCommands, linkServers } from "./names.js";
import { keepEquations, moveRest } from "./reading.js";
import { linkWords } from "./words.js";

/**
 * @import { LessonActs } from "./acts.js"
 * @import { LessonStep } from "./scenario.js"
 */

/**
 * Return the HTML of a step's hints. A solution is the last one.
 * @param {LessonStep} step
 */
const hintsOf = ({ hints, solution }) => solution ? [...hints, solution.html] : hints;

/**
 * @param {number} opened
 * @param {number} all
 */
const hintLabel = (opened, all) =>
  all === 1 ? t("Hint") : t("Hint {next} of {all}", { next: Math.min(opened + 1, all), all });

export class StepText {
  narrative = mount(html`<div class="narr"></div>`);
  /** The actions and text that follow the question. */
  rest = mount(html`<div class="narr rest"></div>`);
  conclusion = mount(html`<div class="narr reveal" hidden></div>`);
  /**
   * The open hints.
   * @type {HTMLElement[]}
   */
  hints = [];
  #acts;
  #links;
  /**
   * The path of the scenario's recordings. It is null on an offline page, which cannot run actions or link to the
   * glossary.
   * @type {string|null}
   */
  #path = null;
  /**
   * The number of open hints, by step ID.
   * @type {Map<string, number>}
   */
  #opened = new Map();

  /** @param {LessonActs} acts */
  constructor(acts) {
    this.#acts = acts;
    this.#links = new LessonLinks(acts.send);
  }

  /**
   * @param {LessonStep} step
   * @param {string|null} path
   */
  show(step, path) {
    this.#path = path;
    this.#fill(this.narrative, step.html);
    this.#fill(this.conclusion, step.reveal ?? "");
    this.rest.replaceChildren();
    if (path !== null) {
      linkWords(this.narrative);
      linkWords(this.conclusion);
      this.#acts.begin(this.narrative, step);
    }
    this.hints = [];
    for (let left = this.#opened.get(step.id) ?? 0; left > 0; left--) this.#addHint(step);
  }

  /** Move the actions that have not been pressed below the question, once. */
  splitAtQuestion() {
    const { left } = this.#acts;
    if (left && !this.rest.firstChild) moveRest(this.narrative, this.rest, left);
  }

  /**
   * Open the next hint, and return its element.
   * @param {LessonStep} step
   */
  openHint(step) {
    this.#opened.set(step.id, this.hints.length + 1);
    return this.#addHint(step);
  }

  /**
   * Return the button that opens the next hint.
   * @param {LessonStep} step
   * @param {() => void} open
   */
  hintButton(step, open) {
    const count = this.hints.length;
    const label = count === step.hints.length ? t("Show a solution") : hintLabel(count, step.hints.length);
    return html`
      <button class="hintb" type="button" ?hidden="${count >= hintsOf(step).length}" @click="${open}">
        ${icon("bulb")}${label}
      </button>
    `;
  }

  /** The last visible part of the text. */
  get end() {
    return [this.conclusion, this.rest].find((part) => part.offsetHeight > 0) ?? this.narrative;
  }

  /** @param {LessonStep} step */
  #addHint(step) {
    const hint = mount(html`<div class="hint"></div>`);
    const isSolution = this.hints.length === step.hints.length;
    this.#fill(hint, hintsOf(step)[this.hints.length]);
    this.hints.push(hint);
    if (isSolution) hint.prepend(mount(html`<p>${t("One solution, from the start of this step:")}</p>`));
    if (this.#path === null) return hint;
    if (isSolution) this.#acts.begin(hint, step);
    else this.#acts.offer(hint, step.id);
    return hint;
  }

  /**
   * @param {HTMLElement} node
   * @param {string} source HTML that the server rendered from Markdown, with raw HTML disabled
   */
  #fill(node, source) {
    node.innerHTML = source;
    this.#links.open(node, this.#path);
    linkServers(node);
    keepCommands(node);
    keepEquations(node);
  }
}
