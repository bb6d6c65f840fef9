// The explorer's live attack on a learner's design: a dot for each schedule, and the verdict.

import { ask, onRejection } from "../api/client.js";
import { at } from "../page/base.js";
import { button } from "../page/buttons.js";
import { html, render } from "../page/html.js";
import { t } from "../words/translate.js";

/** @import { Template } from "../page/html.js" */

const SCHEDULES = 500;
const MAX_DURATION_MS = 60_000;

export class DesignAttack {
  /** The number of schedules that were survived. It is also the number of the next one. */
  #survived = 0;
  /** The number of the schedule that the first dot stands for. */
  #first = 0;
  #isRunning = false;
  #isCancelled = false;
  #error = "";
  /** @type {{says: string, scenario: string|null, clash: string[], script: string|null}|null} */
  #broken = null;

  /**
   * @param {Element} place
   * @param {{lesson: string, rules: string[], isComplete: boolean}} design
   * @param {(scenario: string) => Template} blame draws the link to the round whose rule did the harm
   */
  constructor(place, design, blame) {
    this.place = place;
    this.design = design;
    this.blame = blame;
  }

  /** Run the next schedules, until one breaks the design or a limit is reached. */
  async run() {
    if (this.#isRunning) return;
    [this.#first, this.#isRunning, this.#error] = [this.#survived, true, ""];
    this.#draw();
    await onRejection(() => this.#request(), (error) => this.#error = error.fullMessage);
    this.#isRunning = false;
    this.#draw();
  }

  /** Stop, and leave the element to another attack. */
  cancel() {
    this.#isCancelled = true;
  }

  async #request() {
    const query = new URLSearchParams(this.design.rules.map((rule) => ["rule", rule]));
    // The time counts from the first response, because the static site may have to download Python for it.
    let endsMs = Infinity;
    while (!this.#isCancelled && !this.#broken && this.#survived < this.#first + SCHEDULES && Date.now() < endsMs) {
      query.set("first", String(this.#survived));
      const { survived, broken } = await ask("GET", `/lessons/${this.design.lesson}/attack?${query}`);
      endsMs = Math.min(endsMs, Date.now() + MAX_DURATION_MS);
      this.#survived += survived;
      this.#broken = broken;
      this.#draw();
    }
  }

  /**
   * @param {string} title
   * @param {string} caption
   * @param {string} script
   */
  async #watch(title, caption, script) {
    const { showInLab } = await import("./show_me.js");
    try {
      await showInLab({ title, caption, script, start: 0, tab: null }, at("/"), t("Back to your rules"));
    } catch {
      this.#error = t("The demonstration couldn't be loaded.");
      this.#draw();
    }
  }

  #verdict() {
    if (this.#broken) {
      const { says, scenario, clash, script } = this.#broken;
      const heading = clash.length > 1 ? t("These rules hold individually, but not together.") : t("Broken.");
      const watch = script && button(t("Watch this run"), () => this.#watch(heading, says, script), { icon: "play" });
      const links = [...clash, ...scenario ? [scenario] : []].map((each) => html`<p>${this.blame(each)}</p>`);
      return html`<p><b>${heading}</b>${" "}${says}</p>${watch}${links}${this.#error && html`<p>${this.#error}</p>`}`;
    }
    if (this.#isRunning) return html`<p>${t("Crashing servers, cutting links, delaying messages…")}</p>`;
    const says = this.design.isComplete
      ? t("No property was broken, and the cluster recovered every time.")
      : t("No break yet, but the rule from an unfinished round can still be broken.");
    return html`<p>${this.#error || says}</p>`;
  }

  #draw() {
    if (this.#isCancelled) return;
    const [count, done] = [this.#survived, this.#survived - this.#first];
    const look = (/** @type {number} */ dot) => dot < done ? "survived" : dot === done && this.#broken ? "broken" : "";
    const more = button(t("Attack again"), () => this.run(), {
      look: "sm",
      icon: "bolt",
      hidden: this.#broken !== null,
      "aria-disabled": this.#isRunning && "true",
    });
    const content = html`
      <div class="attack-count">
        <p><b>${count}</b>${" "}${count === 1 ? t("schedule survived") : t("schedules survived")}</p>
        ${more}
      </div>
      <div class="attack-dots" aria-hidden="true">
        ${Array.from({ length: SCHEDULES }, (_, dot) => html`<i class="${look(dot)}"></i>`)}
      </div>
      <div class="attack-verdict" role="status">${this.#verdict()}</div>
    `;
    render(content, this.place);
  }
}
