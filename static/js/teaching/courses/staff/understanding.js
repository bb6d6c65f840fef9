// What the class has not understood: mastery of each outcome, and the most common misconceptions.

/** @import { MisconceptionSummary, NamedStudent, OutcomeSummary, Understanding } from "../../shared/documents.js" */

import { at } from "../../../page/base.js";
import { el } from "../../../page/elements.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { api, reporting } from "../page.js";
import { showAnswer } from "./answer.js";
import { meter, viewHead } from "./view.js";
import { button, emptyList, muted } from "../../shared/parts.js";

/** @param {number} correct @param {number} all */
const shareRight = (correct, all) =>
  t("{percent}% of {all:answer|answers} right", { percent: all > 0 ? Math.round(100 * correct / all) : 0, all });

/**
 * Create a list of links to students. It is folded, because the page may be on the projector.
 * @param {string} summary @param {NamedStudent[]} students
 */
const studentList = (summary, students) =>
  students.length > 0 && el(
    "details",
    {},
    el("summary", {}, summary),
    el(
      "ul",
      { class: "name-list" },
      ...students.map(({ id, label }) => el("li", {}, el("a", { href: `#students/${id}` }, label))),
    ),
  );

/** @param {OutcomeSummary} outcome */
function outcomeRow({ title, students, mastered, attempts, correct, levels, behind }) {
  const lines = levels.map((level) =>
    el(
      "li",
      {},
      el("span", {}, t("{title} (level {level})", { title: level.title, level: level.level })),
      el("span", { class: "muted" }, shareRight(level.correct, level.attempts)),
    )
  );
  return el(
    "li",
    {},
    el("h4", {}, title),
    students > 0 && meter(mastered, students),
    muted(
      students > 0
        ? `${t("{n} of {all} mastered what they tried", { n: count(mastered), all: count(students) })} · ${
          shareRight(correct, attempts)
        }`
        : t("Not practised yet"),
    ),
    lines.length > 0 &&
      el("details", {}, el("summary", {}, t("By type of problem")), el("ul", { class: "level-list" }, ...lines)),
    studentList(t("{n:student|students} who may need help", { n: behind.length }), behind),
  );
}

/** Create an example of the wrong answer, which is drawn when it is opened. @param {NonNullable<MisconceptionSummary["example"]>} example */
function exampleOf({ part, response, verdict }) {
  const place = el("div", { class: "course-example" });
  const node = el("details", {}, el("summary", {}, t("See an example")), place);
  node.addEventListener("toggle", () => showAnswer(place, part, [{ response, verdict }]), { once: true });
  return node;
}

/** @param {MisconceptionSummary} misconception */
function misconceptionRow({ name, title, feedback, students, attempts, example, can_project, shown_by }) {
  const project = reporting(async () => {
    // The example is chosen to provoke a mistake, so it must not cost points.
    const { path } = await api("POST", `/understanding/${encodeURIComponent(name)}/project`, { graded: false });
    location.assign(at(path));
  });
  return el(
    "li",
    {},
    el(
      "div",
      { class: "view-head" },
      el("h4", {}, title),
      can_project &&
        button(t("Put on the projector"), project, { "aria-label": `${t("Put on the projector")}: ${title}` }),
    ),
    el(
      "p",
      {},
      el(
        "span",
        { class: "chip fault" },
        t("{students:student|students}, {answers:answer|answers}", { students, answers: attempts }),
      ),
    ),
    muted(feedback),
    example && exampleOf(example),
    studentList(t("Who answered like this"), shown_by),
  );
}

export async function understandingView() {
  const { students, outcomes, misconceptions } = /** @type {Understanding} */ (await api("GET", "/understanding"));
  if (students === 0) {
    return [
      viewHead(t("What the class has not understood")),
      emptyList(
        t("Nobody has answered a graded problem yet. Lectures, homework, practice sets and quizzes fill this page."),
      ),
    ];
  }
  const section = (/** @type {string} */ title, /** @type {HTMLElement[]} */ rows) =>
    el(
      "section",
      { "aria-label": title },
      el("h3", {}, title),
      rows.length > 0
        ? el("ul", { class: "card course-list" }, ...rows)
        : emptyList(t("No answer so far follows a known misconception.")),
    );
  return [
    viewHead(t("What the class has not understood")),
    el("p", { class: "view-lead" }, t("From the graded problems of {n:student|students}.", { n: students })),
    el(
      "div",
      { class: "understanding" },
      section(t("Most common misconceptions"), misconceptions.map(misconceptionRow)),
      section(t("Mastery of each outcome"), outcomes.map(outcomeRow)),
    ),
  ];
}
