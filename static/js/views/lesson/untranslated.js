// Marks the lesson texts that appear in English on a page in another language, because their translation is missing or outdated.

import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * @import { Question } from "../../generated/frames.js"
 * @import { LessonStep } from "./scenario.js"
 * @import { StepStatus } from "./status.js"
 */

/** Stands for every text of a scenario. */
const ALL_TEXTS = "*";

/**
 * Return the paths of the scenario's texts that are in English on a page in another language.
 * @param {StepStatus} status
 */
function englishTexts({ lesson, scenario }) {
  // Staff write a course's own lesson in any language.
  return document.documentElement.lang === "en" || lesson.id.startsWith("course-")
    ? []
    : scenario.english ?? [ALL_TEXTS];
}

/** @param {StepStatus} status */
export function untranslatedNotice(status) {
  const { lesson, scenario, step } = status;
  const english = englishTexts(status);
  // A lesson that was opened in English may have a translation, which the lab offers in a notice of its own.
  const hasTranslation = !scenario.language && lesson.languages.includes(document.documentElement.lang);
  const says = english.includes(ALL_TEXTS)
    ? t("This scenario hasn't been translated yet.")
    : english.some((path) => path.startsWith(`${step.id}/`)) &&
      t("Some of this step is in English because its translation is missing or outdated.");
  return html`<p class="elsewhere untranslated" ?hidden="${hasTranslation || !says}">${says}</p>`;
}

/**
 * Set `lang="en"` on the step's English texts, so that screen readers pronounce them correctly.
 * @param {Element} panel
 * @param {StepStatus} status
 */
export function markEnglish(panel, status) {
  const english = englishTexts(status);
  if (english.length === 0) return;
  for (const [selector, path] of placesOf(status.step, status.question)) {
    const language = english.includes(ALL_TEXTS) || english.includes(path) ? "en" : document.documentElement.lang;
    for (const node of panel.querySelectorAll(selector)) {
      if (node.getAttribute("lang") !== language) node.setAttribute("lang", language);
    }
  }
}

/**
 * Return the selector of each text in the panel, with the text's path in the lesson's file.
 * @param {LessonStep} step
 * @param {Question|null|undefined} question
 * @returns {string[][]}
 */
function placesOf(step, question) {
  const rightOption = question?.options.find(({ id }) => id === question.came_true);
  const inStep = [
    [".lesson-head h2", "title"],
    [".narr:not(.reveal)", "text"],
    [".narr .task", "task/text"],
    [".reveal", "reveal/text"],
    ["#question", `${step.question}/text`],
    [".feedback", `${step.question}/${rightOption ? `${rightOption.id}/` : ""}because`],
    ...(question?.options ?? []).map(({ id }) => [`.opt:has([value="${id}"])`, `${step.question}/${id}/text`]),
    ...step.goals.map((id) => [`[data-goal="${id}"] .gt`, `${id}/text`]),
    ...step.hints.map((_, at) => [`.hint:nth-child(${at + 1})`, at === 0 ? "hint/text" : `hint-${at + 1}/text`]),
  ];
  return [["h1", "title"], ...inStep.map(([selector, path]) => [selector, `${step.id}/${path}`])];
}
