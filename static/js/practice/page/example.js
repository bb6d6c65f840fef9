// "How to solve this": another problem of the same level, solved step by step in its picture.

import { html, icon, mount, render } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { ApiError, ask } from "../../api/client.js";
import { withSemicolons } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { createForm } from "../form.js";
import { drawHint } from "../hints.js";
import { ruleUrl } from "../verdict.js";

/**
 * @import { Mark, Part, Verdict } from "../types.js"
 * @typedef {{part: Part, hints: string[], marks: Mark[], verdict: Verdict}} WorkedPart
 * @typedef {{parts: WorkedPart[], scenario: Verdict["scenario"]}} Example
 */

/**
 * Create the collapsed help for a level. It loads the example when it is opened.
 * @param {string} type
 * @param {number} level
 */
export function createHelp(type, level, topic = "") {
  const help = mount(html`<details class="problem-help" @toggle="${load}"></details>`);
  let isLoaded = false;
  /** @type {ReturnType<typeof createForm>|undefined} */
  let form;

  /** @param {unknown} body */
  function draw(body) {
    const content = html`
      <summary>${t("How to solve this: a worked example")}</summary>
      <div class="worked-example">${body}</div>
      <h2 class="own-problem">${t("Your problem")}</h2>
    `;
    render(content, help);
  }

  async function load() {
    if (!help.hasAttribute("open") || isLoaded) return;
    draw(html`<p class="muted">${t("Loading…")}</p>`);
    try {
      showStep(await ask("GET", `/practice/${type}/example?${new URLSearchParams({ level: `${level}`, topic })}`), 0);
      isLoaded = true;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      draw(html`<p role="alert">${error.fullMessage}</p>`);
    }
  }

  /**
   * @param {Example} example
   * @param {number} position
   */
  function showStep(example, position) {
    const { parts, scenario } = example;
    // Each part has a step for each hint, and a last one for the solution.
    const steps = parts.flatMap((part) => Array.from({ length: part.hints.length + 1 }, (_, at) => ({ ...part, at })));
    const { part, hints, marks, verdict, at } = steps[position];
    const isSolved = at === hints.length;
    form?.destroy();
    form = createForm(part, {
      response: null,
      verdict: isSolved ? verdict : null,
      marks: at === hints.length - 1 ? marks : [],
      disabled: true,
      preview: undefined,
      redraw() {},
      submit() {},
    });

    /** @param {number} next */
    function goTo(next) {
      showStep(example, next % steps.length);
      if (next === 0) /** @type {HTMLElement} */ (help.querySelector("[data-does=next-step]")).focus();
      if (next < steps.length) return;
      help.removeAttribute("open");
      help.querySelector("summary")?.focus();
    }
    const onward = position === steps.length - 1 ? t("Back to my problem") : t("Next step");
    const rule = scenario && t("Learn the rule in “{title}”", { title: scenario.title });
    draw(html`
      <h2>${t("A similar problem, solved: step {step} of {steps}", { step: position + 1, steps: steps.length })}</h2>
      <div class="problem">
        <div class="problem-part">
          <div class="problem-part"><p class="problem-question">${part.question}</p>${form.view()}</div>
          <div class="problem-hints" aria-live="polite">
            ${hints.slice(0, at + 1).map(drawHint)}${isSolved && drawSolution(verdict)}
          </div>
          <div class="problem-actions">
            ${button([onward, icon("chevr")], () => goTo(position + 1), { look: "primary", "data-does": "next-step" })}
            ${button(t("Previous step"), () => goTo(position - 1), { hidden: position === 0 })}
            ${scenario && html`<a class="verdict-review" href="${ruleUrl(scenario)}">${rule}</a>`}
          </div>
        </div>
      </div>
    `);
  }

  draw(null);
  return help;
}

/** @param {Verdict} verdict */
const drawSolution = ({ explanation, solution_text }) =>
  html`
    <p><b>${t("The rest")}</b>${" "}${explanation.join(" ")}</p>
    <p><b>${t("Right answer: {answer}", { answer: withSemicolons(Object.values(solution_text)) })}</b></p>
  `;
