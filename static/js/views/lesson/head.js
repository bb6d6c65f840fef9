// The head of the lesson panel: the titles, and a marker for each step.

import { at as urlOf } from "../../page/base.js";
import { iconButton, linkButton } from "../../page/buttons.js";
import { classes, html } from "../../page/html.js";
import { t } from "../../words/translate.js";

const FIRST_LESSON = "first-steps";

/**
 * @param {import("./status.js").StepStatus["lesson"]} lesson
 * @param {{number?: number, of?: number, is_deeper?: boolean}} scenario
 */
function scenarioLabel({ title, sheet }, { number, of, is_deeper }) {
  if (is_deeper) return t("{title}, going deeper {number} of {of}", { title, number, of });
  if (!number || !of || of === 1) return title;
  return sheet?.length === of
    ? t("{title}, round {number} of {of}", { title, number, of })
    : t("{title}, scenario {number} of {of}", { title, number, of });
}

/**
 * Draw a step's marker. It is a link if the user can open the step.
 * @param {import("./status.js").StepStatus} status
 * @param {number} index
 * @param {(at: number) => void} open
 */
function marker({ vm, lesson, scenario, at, farthest }, index, open) {
  const { id, title } = scenario.steps[index];
  const isSkipped = vm.skipped?.includes(id);
  const look = classes(index === at ? "c" : index <= farthest && "d", isSkipped && "skipped");
  if (vm.role !== "control" && !vm.recorded) return html`<i class="${look}"></i>`;
  const values = { number: index + 1, title };
  const label = isSkipped ? t("Step {number}: {title} (skipped)", values) : t("Step {number}: {title}", values);
  // A class or homework has its own address, and an offline page has none.
  const query = new URLSearchParams(vm.inAssignment ? location.search : { lesson: lesson.id, scenario: scenario.id });
  query.set("step", id);
  const follow = (/** @type {MouseEvent} */ event) => {
    if (!vm.recorded && (event.ctrlKey || event.metaKey || event.shiftKey)) return;
    event.preventDefault();
    if (index !== at) open(index);
  };
  return html`
    <a class="${look}" href="?${query}" title="${label}" aria-label="${label}" aria-current="${index === at && "step"}"
      @click="${follow}"></a>
  `;
}

/**
 * Draw the link to the scenario's page. A class or homework offers that page itself, when its answers may be read.
 * @param {import("./status.js").StepStatus} status
 */
function pageLink({ vm, lesson, scenario, step, at }) {
  // A newcomer's first screen offers only what they need to begin.
  if (lesson.id === FIRST_LESSON && at === 0) return null;
  if (vm.inAssignment || vm.recorded || new URLSearchParams(location.search).get("lesson") !== lesson.id) return null;
  const [href, label] = [urlOf(`/scenario/${lesson.id}/${scenario.id}#step-${step.id}`), t("Read all steps")];
  return linkButton(null, href, { icon: "menu", look: "ghost icon sm all-steps", "aria-label": label, title: label });
}

/**
 * @param {import("./status.js").StepStatus} status
 * @param {import("../../types/view.js").Send} send
 * @param {(at: number) => void} open
 */
export function lessonHead(status, send, open) {
  const { vm, lesson, scenario, step, at } = status;
  // A run opened from a file has no URL to restart from.
  const mayRestart = vm.role !== "watch" && new URLSearchParams(location.search).has("scenario");
  const restart = () => send({ type: "begin_anew" });
  const progress = t("Step {at} of {all}", { at: at + 1, all: scenario.steps.length });
  const markers = scenario.steps.map((_, index) => marker(status, index, open));
  return html`
    <div class="${classes("lesson-head taught", at === 0 && "first-step")}">
      <div class="eyebrow-row">
        <span class="eyebrow">${scenarioLabel(lesson, scenario)}</span>
        ${pageLink(status)}
        ${iconButton("restart", t("Start over"), restart, { look: "sm anew", hidden: !mayRestart })}
      </div>
      <h1 tabindex="-1">${scenario.title}</h1>
      <div class="steps" role="group" aria-label="${progress}">${markers}</div>
      <h2 class="step-title" tabindex="-1" ?hidden="${step.title === scenario.title}">${step.title}</h2>
    </div>
  `;
}
