// The buttons at the bottom of the lesson panel, and where Next leads after a scenario's last step.

import { button } from "../../page/buttons.js";
import { at } from "../../page/base.js";
import { classes, html, icon } from "../../page/html.js";
import { readingAside } from "../../page/reading.js";
import { maySaveWork } from "../../state/view_model.js";
import { t, tc } from "../../words/translate.js";
import { goalPips } from "./goals.js";
import { drawPinned } from "./main_button.js";
import { awaitsPlay, blockingReason } from "./status.js";

/**
 * @import { LessonActs } from "./acts.js"
 * @import { StepStatus } from "./status.js"
 */

/**
 * @typedef {object} Controls
 * @property {boolean} showsReason whether to say why Next is disabled
 * @property {unknown} hint the button for the next hint, if it replaces the markers of the goals
 * @property {boolean} hasMore whether something that the learner must see is scrolled out of view
 * @property {HTMLButtonElement|null} pinned the main button of a text that scrolls
 * @property {string|null} [prompt] the open question, while it is below the visible part of the text
 * @property {boolean} isUnsent whether a student has chosen a vote without sending it
 * @property {() => void} back
 * @property {() => void} forward
 * @property {() => void} resume
 * @property {() => void} readOn
 * @property {() => void} saveWork
 * @property {(showsReason: boolean) => void} explain
 */

/** @param {import("../../page/reading.js").Reading} reading */
const readingLabel = ({ minutes }) => t("Read why ({minutes} min)", { minutes });

/**
 * Return where Next leads from the last step: to the reading, the challenge, the next scenario or the recap.
 * @param {StepStatus} status
 * @returns {{label: string, title?: string, follow?: (() => void)|null}}
 */
export function afterLastStep(status) {
  const { vm: { inAssignment }, scenario: { next, reading, onward } } = status;
  // In a class, only the presenter moves to the next scenario, and takes all students along.
  if (inAssignment) {
    const { goOn: follow, goOnSays } = inAssignment;
    return goOnSays ? { label: goOnSays, follow } : { label: t("Next scenario"), title: next?.title, follow };
  }
  const to = (/** @type {string} */ url) => () => location.assign(url);
  // A preview in the editor has no pages after it.
  if (document.body.dataset.inEditor) return { label: t("Start over"), follow: to(location.pathname) };
  if (reading) return { label: readingLabel(reading), title: reading.title, follow: to(at(reading.path)) };
  const follow = onward && to(at(onward.path));
  if (onward?.kind === "scenario") return { label: t("Next scenario"), title: next?.title, follow };
  return { label: onward?.kind === "problem" ? t("Solve the problem") : t("Lesson recap"), follow };
}

/**
 * Link to the reading and the challenge in a class or homework. They open a new tab, so that the student stays there.
 * @param {StepStatus} status
 */
function linksInAssignment({ vm: { inAssignment }, scenario: { reading, onward } }) {
  const problem = onward?.kind === "problem" && !inAssignment?.gradesChallenge && `${at(onward.path)}?aside`;
  return html`
    ${reading && readingAside(reading, readingLabel(reading))}
    ${problem && html`<a href="${problem}" target="_blank" rel="noopener">${t("Optional problem (no points)")}</a>`}
  `;
}

/**
 * Offer a student who works alone to save their work, and to go on without the reading.
 * @param {StepStatus} status
 * @param {() => void} save
 */
function linksAlone({ vm, scenario: { reading, onward } }, save) {
  const maySkip = reading && !vm.recorded && !document.body.dataset.inEditor;
  return html`
    ${maySaveWork(vm) && html`<button class="evlink" type="button" @click="${save}">${t("Save my work…")}</button>`}
    ${maySkip && onward && html`<a href="${at(onward.path)}">${t("Skip the reading")}</a>`}
  `;
}

/**
 * @param {number} step
 * @param {boolean} isNext
 */
const describeWaitingQuestion = (step, isNext) =>
  isNext ? t("The next step begins with a question.") : t("There's a question waiting at step {step}.", { step });

/**
 * @param {StepStatus} status
 * @param {LessonActs} acts
 * @param {Controls} controls
 */
export function lessonNavigation(
  status,
  acts,
  { showsReason, hasMore, hint, pinned, prompt, isUnsent, back, forward, resume, readOn, explain, saveWork },
) {
  const { vm, isLast, waiting } = status;
  const reason = blockingReason(status, acts);
  const onward = isLast ? afterLastStep(status) : { label: t("Next"), follow: forward };
  // While an action is paused, "Go on" replaces the disabled Next, because the action's own button may be out of view.
  const resumes = awaitsPlay(status, acts);
  // An optional action gives way to Next.
  const main = pinned?.closest(".predict") || (reason && !resumes) ? pinned : null;
  const hidesNext = resumes || !onward.follow || (isLast && vm.recorded) || Boolean(main && reason);
  const waits = waiting > status.at + (status.step.figure ? 1 : 0) &&
    describeWaitingQuestion(waiting + 1, waiting === status.at + 1);
  // Ignore events caused by the page changing under a stationary pointer.
  const hover = (/** @type {PointerEvent} */ { movementX, movementY }) => (movementX || movementY) && explain(true);
  const leave = () => explain(false);
  return html`
    <div class="${classes("lesson-nav", hasMore && "has-more", main && "has-main")}">
      ${prompt && html`<p class="coming-question" aria-hidden="true" @click="${readOn}">${prompt}</p>`}
      ${!reason && isLast &&
        html`<p class="last-links">${vm.inAssignment ? linksInAssignment(status) : linksAlone(status, saveWork)}</p>`}
      ${button(tc("lesson back", "Back"), back, { look: "ghost back", icon: "chevl", disabled: status.at === 0 })}
      ${hint || goalPips(status)}
      ${button([t("Read on"), icon("chevd")], readOn, { look: "ghost more", hidden: !hasMore })}
      <button
        class="${classes("btn next", !reason && "ready", !acts.ready && "alone")}"
        type="button"
        title="${onward.title}"
        aria-disabled="${reason ? "true" : null}"
        ?hidden="${hidesNext}"
        @click="${forward}"
        @pointermove="${hover}"
        @pointerleave="${leave}"
        @blur="${leave}"
      >
        <span>${onward.label}</span>${icon("chevr")}
      </button>
      ${button(t("Go on"), resume, { look: "primary resume", icon: "play", hidden: !resumes })}
      ${main && drawPinned(main)}
      <p class="nextwhy" role="status">${isUnsent
        ? t("Your vote isn't sent yet.")
        : (showsReason && reason) || waits}</p>
    </div>
  `;
}
