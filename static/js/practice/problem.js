// One practice problem, mounted in any element. It knows neither the page around it nor how answers reach the server.
// It needs the style sheets in templates/practice/style_sheets.html, and the page's icons.

import { guard, html, icon, keyed, mount, render } from "../page/html.js";
import { button } from "../page/buttons.js";
import { readFromTab, saveInTab } from "../page/tab_storage.js";
import { t } from "../words/translate.js";
import { canDraw, createForm } from "./form.js";
import { createHints } from "./hints.js";
import { errorLine, Task } from "./task.js";
import { drawVerdict } from "./verdict.js";

/** @import { Answer, Demonstration, Part, Response, Result, Verdict } from "./types.js" */

/**
 * @typedef {object} Options
 * @property {(answers: Answer[]) => Promise<Verdict|null>} [submit] send the answers to all parts so far, and return
 *   the verdict on the last. Null means that the verdict comes later, through `reveal`. If it throws, the error's
 *   message is shown and the student can try again. Without `submit`, the problem is read-only.
 * @property {(answer: Answer) => Promise<any>} [preview] ask the server about an unfinished answer to the first part,
 *   which is not an attempt. Without it, a puzzle cannot say that its goal is reached until it is checked.
 * @property {(digest: string) => Promise<string[]>} [hints] fetch the hints for a part. Without it, none are offered.
 * @property {boolean} [counts] false if the result is not recorded. Hints then cost nothing, and a puzzle offers them
 *   in its lab.
 * @property {string} [submitLabel] the text of the button that submits
 * @property {Response|null} [sent] a response that was sent earlier, and still waits for its verdict
 * @property {string} [draftName] the name under which the browser tab keeps what is filled in but not yet sent
 * @property {Result[]} [results] the parts that were already judged
 * @property {(results: Result[]) => void} [onVerdict] called after each new verdict
 * @property {(demonstration: Demonstration) => void|Promise<void>} [showMe] open a demonstration, as `showInLab` does
 * @property {(proof: Part, showMe: Options["showMe"], redraw: () => void) =>
 *   {button: () => unknown, section: HTMLElement, destroy: () => void}} [offerProof] create the offer of a verdict's
 *   proof, as `offerProof` does. Without it, there is none.
 * @property {() => unknown} [footer] return the template that follows the last verdict, such as a button for the next
 *   problem
 */

/**
 * Replace the content of `element` with a problem. One part is shown at a time.
 * @param {HTMLElement} element
 * @param {Part} problem
 * @param {Options} [options]
 */
export function mountProblem(element, problem, options = {}) {
  const { submit, submitLabel = t("Check my answer"), preview, hints, counts = true, showMe } = options;
  const results = [...options.results ?? []];
  const root = mount(html`<div class="problem"></div>`);
  let sent = options.sent ?? null;
  let position = Math.max(0, results.length - 1);
  /** @type {ReturnType<typeof createPart>|null} */
  let shown = null;
  let isSending = false;
  let destroyed = false;

  /** @param {number} index */
  const partAt = (index) => /** @type {Part} */ (index === 0 ? problem : results[index - 1].verdict.next_part);
  const find = (/** @type {string} */ selector) => /** @type {HTMLElement|null} */ (root.querySelector(selector));

  /**
   * Create the state of the part on show.
   * @param {Part} part
   * @param {Result|undefined} result
   */
  function createPart(part, result) {
    const isOpen = Boolean(submit) && !result && !sent;
    const loadHints = hints && isOpen ? () => hints(part.digest) : undefined;
    const task = new Task(draw);
    const draft = isOpen && options.draftName ? `${options.draftName}.${part.digest}` : null;
    const form = createForm(part, {
      response: draft ? readFromTab(draft) : result?.response ?? sent,
      onChange: (values) => draft && saveInTab(draft, values),
      verdict: result?.verdict ?? null,
      disabled: !isOpen,
      redraw() {
        task.error = "";
        draw();
      },
      preview: preview && ((response) => preview({ digest: part.digest, response })),
      hints: counts ? undefined : loadHints,
      submit: () => void check(),
    });
    const help = loadHints && createHints(loadHints, counts, draw);
    const proof = result?.verdict.proof && options.offerProof?.(result.verdict.proof, showMe, draw);
    return { part, result, isOpen, task, form, help, proof };
  }

  function closePart() {
    shown?.form.destroy();
    shown?.proof?.destroy();
  }

  /** @param {number} index */
  function showPart(index) {
    closePart();
    position = index;
    shown = canDraw(partAt(index)) ? createPart(partAt(index), results.at(index)) : null;
    draw();
  }

  /** @returns {void} */
  function draw() {
    if (!shown) return void render(errorLine(t("This page can't show this problem. Reload it.")), root);
    const { part, result, isOpen, task, form, help, proof } = shown;
    const number = position + 1;
    const counter = problem.parts
      ? t("Part {number} of {parts}", { number, parts: problem.parts })
      : (position > 0 || result?.verdict.next_part) && t("Part {number}", { number });
    const label = isSending ? t("Checking…") : submitLabel;
    const actions = result ? html`${guard([], () => nextStep(result.verdict))}${proof?.button()}` : isOpen && html`
      ${button(label, check, { look: "primary", "data-does": "check", ...task.buttonState })}
      ${help?.button()}
      ${errorLine(task.error || help?.task.error)}
    `;
    const content = html`
      <div class="problem-part">
        <p class="problem-question" tabindex="-1">
          ${counter && html`<span class="chip">${counter}</span>`}${part.question}
        </p>
        ${form.view()}
        ${help?.list()}
        ${result && drawVerdict(result, showMe, task)}
        ${sent && html`<p class="problem-sent" tabindex="-1">${icon("check")}${t("Your answer was sent.")}</p>`}
        <div class="problem-actions">${actions}</div>
        ${proof?.section}
      </div>
    `;
    root.dataset.state = result ? "judged" : isOpen ? "open" : "read-only";
    render(keyed(shown, content), root);
  }

  /** @param {Verdict} verdict */
  function nextStep(verdict) {
    if (!verdict.next_part) return options.footer?.();
    const advance = () => {
      showPart(position + 1);
      focus();
    };
    const label = [t("Continue with the next part"), icon("chevr")];
    return button(label, advance, { look: "primary", "data-does": "next-part" });
  }

  /** @returns {Promise<void>} */
  async function check() {
    if (!shown?.isOpen || !submit) return;
    const { form, task } = shown;
    const missing = form.missing();
    if (missing) {
      task.error = t("Answer this first: {label}", { label: missing.label });
      draw();
      return form.focus(missing);
    }
    await task.run(async () => await form.confirm() && send(submit, form.response()));
  }

  /**
   * @param {NonNullable<Options["submit"]>} submit
   * @param {Response} response
   */
  async function send(submit, response) {
    const responses = [...results.map((result) => result.response ?? result.verdict.solution), response];
    const answers = responses.map((each, index) => ({ digest: partAt(index).digest, response: each }));
    isSending = true;
    draw();
    const verdict = await submit(answers).finally(() => isSending = false);
    if (destroyed || results.length >= responses.length) return;
    sent = response;
    if (verdict) reveal(verdict);
    else showPart(position);
    focus();
  }

  /**
   * Show the verdict on the open part. If no answer was sent, show the solution.
   * @param {Verdict} verdict
   */
  function reveal(verdict) {
    results.push({ response: sent, verdict });
    sent = null;
    options.onVerdict?.([...results]);
    showPart(results.length - 1);
  }

  /** Move the focus to the verdict, or else to the question, so that a screen reader reads it. */
  function focus() {
    const target = find(".problem-verdict, .problem-sent") ?? find(".problem-question");
    target?.focus({ preventScroll: true });
    target?.scrollIntoView({ block: "nearest" });
  }

  showPart(position);
  element.replaceChildren(root);
  return {
    reveal,
    focus,
    destroy() {
      destroyed = true;
      closePart();
      root.remove();
    },
  };
}
