// What the class has not understood: mastery of each outcome, and the most common misconceptions.

/** @import { MisconceptionSummary, OutcomeSummary, Understanding } from "../../course/documents.js" */

import { el } from "../../page/elements.js";
import { understanding as words } from "../../words/en_courses.js";
import { button } from "../forms.js";
import { api, follow, reporting } from "../page.js";
import { showAnswer } from "./answer.js";
import { meter, viewHead } from "./view.js";

/** @param {OutcomeSummary} outcome */
function outcomeRow({ title, students, mastered, attempts, correct, levels }) {
  const lines = levels.map((level) => el("li", {}, el("span", {}, words.level(level.title, level.level)), el("span", { class: "muted" }, words.correct(level.correct, level.attempts))));
  return el(
    "li",
    {},
    el("h4", {}, title),
    students > 0 && meter(mastered, students),
    el("p", { class: "muted" }, students > 0 ? `${words.mastered(mastered, students)} · ${words.correct(correct, attempts)}` : words.notPractised),
    lines.length > 0 && el("details", {}, el("summary", {}, words.byLevel), el("ul", { class: "level-list" }, ...lines)),
  );
}

/** Create an example of the wrong answer, which is drawn when it is opened. @param {NonNullable<MisconceptionSummary["example"]>} example */
function exampleOf({ part, response, verdict }) {
  const place = el("div", { class: "course-example" });
  const node = el("details", {}, el("summary", {}, words.example), place);
  node.addEventListener("toggle", () => showAnswer(place, part, [{ response, verdict }]), { once: true });
  return node;
}

/** @param {MisconceptionSummary} misconception */
function misconceptionRow({ name, title, feedback, students, attempts, example, can_project }) {
  const project = reporting(() => follow(`/understanding/${encodeURIComponent(name)}/project`));
  return el(
    "li",
    {},
    el("div", { class: "view-head" }, el("h4", {}, title), can_project && button(words.project, project, { "aria-label": `${words.project}: ${title}` })),
    el("p", {}, el("span", { class: "chip fault" }, words.heldBy(students, attempts))),
    el("p", { class: "muted" }, feedback),
    example && exampleOf(example),
  );
}

export async function understandingView() {
  const { students, outcomes, misconceptions } = /** @type {Understanding} */ (await api("GET", "/understanding"));
  if (students === 0) return [viewHead(words.title), el("p", { class: "card course-empty" }, words.empty)];
  const section = (/** @type {string} */ title, /** @type {HTMLElement[]} */ rows) =>
    el("section", { "aria-label": title }, el("h3", {}, title), rows.length > 0 ? el("ul", { class: "card course-list" }, ...rows) : el("p", { class: "card course-empty" }, words.noMisconceptions));
  return [
    viewHead(words.title),
    el("p", { class: "view-lead" }, words.basis(students)),
    el("div", { class: "understanding" }, section(words.misconceptions, misconceptions.map(misconceptionRow)), section(words.outcomes, outcomes.map(outcomeRow))),
  ];
}
