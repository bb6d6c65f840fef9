// The buttons at the bottom of the lesson panel, and where Next leads after a scenario's last step.

import { button } from "../../page/buttons.js";
import { at } from "../../page/base.js";
import { classes, html, icon } from "../../page/html.js";
import { maySaveWork } from "../../state/view_model.js";
import { t, tc } from "../../words/translate.js";
import { goalPips } from "./goals.js";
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
 * @property {() => void} back
 * @property {() => void} forward
 * @property {() => void} resume
 * @property {() => void} readOn
 * @property {() => void} saveWork
 * @property {(showsReason: boolean) => void} explain
 */

/** @param {StepStatus} status */
const challengeUrl = ({ lesson, scenario }) => at(`/challenge/${lesson.id}/${scenario.id}`);

/**
 * Return where Next leads from the last step: to the challenge, the next scenario or the recap.
 * @param {StepStatus} status
 * @returns {{label: string, title?: string, follow?: (() => void)|null}}
 */
export function afterLastStep(status) {
  const { vm: { inClass }, lesson, scenario: { challenge, next } } = status;
  // In a class, only the presenter moves to the next scenario, and takes all students along.
  if (inClass) {
    const { goOn: follow, goOnSays } = inClass;
    return goOnSays ? { label: goOnSays, follow } : { label: t("Next scenario"), title: next?.title, follow };
  }
  const to = (/** @type {string} */ url) => () => location.assign(url);
  // A preview in the editor has no pages after it.
  if (document.body.dataset.inEditor) return { label: t("Start over"), follow: to(location.pathname) };
  if (challenge) return { label: t("Solve the problem"), follow: to(challengeUrl(status)) };
  if (!next || next.lesson) return { label: t("Lesson recap"), follow: to(at(`/recap/${lesson.id}`)) };
  const query = new URLSearchParams({ lesson: lesson.id, scenario: next.id });
  return { label: t("Next scenario"), title: next.title, follow: to(at(`/lab?${query}`)) };
}

/**
 * Link to the challenge in a class or homework. It opens a new tab, so that the student stays in the class.
 * @param {StepStatus} status
 */
function optionalChallenge(status) {
  const { vm: { inClass }, scenario, isLast } = status;
  if (!isLast || !scenario.challenge || !inClass || inClass.gradesChallenge) return null;
  const href = `${challengeUrl(status)}?aside`;
  return html`
    <a class="optional-challenge" href="${href}" target="_blank" rel="noopener">
      ${t("Optional problem (no points)")}
    </a>
  `;
}

/** @param {() => void} save */
const saveLink = (save) =>
  html`<p class="save-work"><button class="evlink" type="button" @click="${save}">${t("Save my work…")}</button></p>`;

/**
 * @param {number} step
 * @param {boolean} isNext
 */
const describeWaitingQuestion = (step, isNext) =>
  isNext ? t("The next step begins with a question.") : t("A question waits at step {step}.", { step });

/**
 * @param {StepStatus} status
 * @param {LessonActs} acts
 * @param {Controls} controls
 */
export function lessonNavigation(
  status,
  acts,
  { showsReason, hasMore, hint, back, forward, resume, readOn, explain, saveWork },
) {
  const { vm, isLast, waiting } = status;
  const reason = blockingReason(status, acts);
  const onward = isLast ? afterLastStep(status) : { label: t("Next"), follow: forward };
  // While an action is paused, "Go on" replaces the disabled Next, because the action's own button may be out of view.
  const resumes = awaitsPlay(status, acts);
  const hidesNext = resumes || !onward.follow || (isLast && vm.recorded);
  const waits = waiting > status.at + (status.step.figure ? 1 : 0) &&
    describeWaitingQuestion(waiting + 1, waiting === status.at + 1);
  // Ignore events caused by the page changing under a stationary pointer.
  const hover = (/** @type {PointerEvent} */ { movementX, movementY }) => (movementX || movementY) && explain(true);
  const leave = () => explain(false);
  return html`
    <div class="${classes("lesson-nav", hasMore && "has-more")}">
      ${!reason && optionalChallenge(status)}
      ${!reason && isLast && !vm.inClass && maySaveWork(vm) && saveLink(saveWork)}
      ${button(tc("lesson back", "Back"), back, { look: "ghost", icon: "chevl", disabled: status.at === 0 })}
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
      <p class="nextwhy" role="status">${(showsReason && reason) || waits}</p>
    </div>
  `;
}
