// The options and weights of each kind of assignment, as form fields.

/** @import { KindName } from "../../shared/documents.js" */
/** @import { OfferedLesson, OfferedScenario } from "../../shared/material_types.js" */
/** @import { Child } from "../../../page/elements.js" */

import { FieldError } from "../../shared/form.js";
import { el } from "../../../page/elements.js";
import { list } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { count } from "../../../words/numbers.js";
import { checkbox, field, fieldRow, fieldset, numberIn, numberInput, select, textArea } from "../forms.js";
import { SOURCES } from "../grade_card.js";
import { main } from "../page.js";
import { dateInput } from "./date_fields.js";
import { button, hint, iconButton } from "../../shared/parts.js";

/**
 * What the server offers for assignments.
 * @typedef {object} Choices
 * @property {OfferedLesson[]} lessons
 * @property {{name: string, title: string, levels: {summary: string}[]}[]} types
 * @property {string[]} stages
 * @property {Record<string, Record<string, number>>} weights the defaults of each kind
 */

/** @typedef {{nodes: Child[], values: () => Record<string, unknown>, title?: () => string}} Fields `title` proposes one */
/** @typedef {{lesson?: string, scenario?: string, scenarios?: string[], exercises?: Exercise[], stages?: string[], source?: string, unsigned?: number, starts?: number, notes?: string, next_scenarios?: string[]}} Options */
/** @typedef {{type: string, level: number, count?: number}} Exercise */

/** @type {Record<string, string>} */
const WEIGHT_LABELS = {
  total: t("Points in the gradebook"),
  problems: t("From generated problems, %"),
  questions: t("Weight of each answer"),
  goals: t("Weight of each goal"),
  participation: t("Weight of participation"),
};
/** @type {Record<string, string>} */
const WEIGHT_HINTS = {
  ...SOURCES,
  lecture: t("Goals count nothing by default, because only the presenter can reach them. Students see the weights."),
  homework: t(
    "Goals and questions are the same for everyone, so most points should come from generated problems. Students see the weights.",
  ),
};

export const choices = /** @type {Choices} */ (JSON.parse(main.dataset.choices ?? "{}"));

const typeTitle = (/** @type {string} */ type) => choices.types.find(({ name }) => name === type)?.title ?? type;

/** Create checkboxes of which at least one must be chosen. @param {string[][]} options @param {(value: string) => boolean} isChecked */
function checklist(options, isChecked) {
  const boxes = options.map(([value, label]) => checkbox(label, isChecked(value), { value }));
  boxes[0].input.id = "first-choice";
  const chosen = () => boxes.filter(({ input }) => input.checked).map(({ input }) => input.value);
  function values() {
    if (chosen().length === 0) throw new FieldError("first-choice", t("Choose at least one."));
    return chosen();
  }
  return { node: el("div", { class: "checklist" }, ...boxes.map(({ node }) => node)), chosen, values };
}

/** Create a list of all scenarios, with values such as "lesson/scenario". @param {string} [selected] */
function scenarioSelect(selected) {
  const groups = choices.lessons.map(({ id, title, scenarios }) =>
    el(
      "optgroup",
      { label: title },
      ...scenarios.map((each) =>
        el("option", { value: `${id}/${each.id}`, selected: `${id}/${each.id}` === selected }, each.title)
      ),
    )
  );
  return el("select", { class: "input" }, ...groups);
}

/** Create the list of the scenarios that follow a lecture's first one. @param {string[]} planned */
function nextScenarios(planned) {
  const rows = el("ul", { class: "exercises" });
  /** @param {string} [value] */
  function addRow(value) {
    const choice = scenarioSelect(value);
    const remove = iconButton("cross", t("Remove this scenario"), () => {
      row.remove();
      add.focus();
    });
    const row = rows.appendChild(el("li", {}, field(t("Then"), choice), remove));
    return choice;
  }
  const add = button(t("Add a scenario"), () => addRow().focus());
  planned.forEach(addRow);
  return {
    node: fieldset(t("Next scenarios"), rows, add),
    values: () => [...rows.querySelectorAll("select")].map(({ value }) => value),
  };
}

/** @param {Options} options @returns {Fields} */
function lectureOptions({ lesson, scenario }) {
  const start = scenarioSelect(`${lesson}/${scenario}`);
  return {
    nodes: [field(t("First scenario"), start, t("You can move on to others during the lecture."))],
    values: () => ({ lesson: start.value.split("/")[0], scenario: start.value.split("/")[1] }),
    title: () => start.selectedOptions[0].text,
  };
}

/** Describe how long homework takes, and list the problems that it sets. @param {OfferedScenario[]} scenarios */
function workload(scenarios) {
  const sum = (/** @type {"minutes"|"problem_minutes"} */ name) => scenarios.reduce((all, each) => all + each[name], 0);
  const [lab, solving] = [sum("minutes"), sum("problem_minutes")];
  const problems = scenarios.flatMap((each) => each.problems);
  const items = problems.map(({ type, level, needed }) =>
    el(
      "li",
      {},
      t("{n} × {title} (level {level})", { title: typeTitle(type), level: count(level), n: count(needed) }),
    )
  );
  const minutes = { all: count(lab + solving), lab: count(lab), solving: count(solving) };
  return [
    el("b", {}, t("About {all} minutes: {lab} in the lab and {solving} for these problems", minutes)),
    el("ul", { class: "checklist" }, ...(items.length > 0 ? items : [el("li", {}, t("No generated problems"))])),
  ];
}

/** @param {Options} options @returns {Fields} */
function homeworkOptions(options) {
  const lesson = select(choices.lessons.map(({ id, title }) => [id, title]), options.lesson);
  const offered = () => choices.lessons[lesson.selectedIndex].scenarios;
  const createList = (/** @type {string[]|undefined} */ checked) =>
    checklist(
      offered().map((
        { id, title, minutes, problem_minutes },
      ) => [id, t("{title} ({minutes} min)", { title, minutes: count(minutes + problem_minutes) })]),
      (id) => checked?.includes(id) ?? true,
    );
  let scenarios = createList(options.scenarios);
  const chosen = () => offered().filter(({ id }) => scenarios.chosen().includes(id));
  const summary = el("div", { class: "workload", role: "status" }, ...workload(chosen()));
  const group = fieldset(t("Scenarios"), scenarios.node, summary);
  const describe = () => summary.replaceChildren(...workload(chosen()));
  group.addEventListener("change", describe);
  lesson.addEventListener("change", () => {
    const { node } = scenarios;
    scenarios = createList(undefined);
    node.replaceWith(scenarios.node);
    describe();
  });
  return {
    nodes: [field(t("Lesson"), lesson), group],
    values: () => ({ lesson: lesson.value, scenarios: scenarios.values() }),
    title: () => (chosen().length === 1 && offered().length > 1 ? chosen()[0].title : lesson.selectedOptions[0].text),
  };
}

/** @param {Exercise} exercise @param {boolean} hasCount @param {() => void} remove */
function exerciseRow(exercise, hasCount, remove) {
  const type = select(choices.types.map(({ name, title }) => [name, title]), exercise.type);
  const level = select([1, 2, 3].map((number) => [String(number), String(number)]), String(exercise.level));
  const count = numberInput(exercise.count ?? 2, { min: 1, max: 20, step: 1, required: true });
  const summary = el("p", { class: "field-h" });
  const describe = () =>
    void (summary.textContent = choices.types[type.selectedIndex].levels[level.selectedIndex].summary);
  const removeButton = iconButton("cross", t("Remove this type of problem"), remove);
  describe();
  return {
    node: el(
      "li",
      { on: { change: describe } },
      field(t("Type of problem"), type),
      field(t("Level"), level),
      hasCount && field(t("How many"), count),
      removeButton,
      summary,
    ),
    value: () => ({ type: type.value, level: Number(level.value), ...(hasCount && { count: count.valueAsNumber }) }),
  };
}

/** @param {Options} options @param {boolean} hasCount @returns {Fields} */
function exerciseOptions({ exercises = [{ type: choices.types[0].name, level: 1 }] }, hasCount) {
  const list = el("ul", { class: "exercises" });
  /** @type {Set<ReturnType<typeof exerciseRow>>} */
  const rows = new Set();
  /** @param {Exercise} exercise */
  function addRow(exercise) {
    const row = exerciseRow(exercise, hasCount, () => {
      rows.delete(row);
      row.node.remove();
      add.focus();
    });
    rows.add(row);
    return list.appendChild(row.node);
  }
  const add = button(t("Add a type of problem"), () => {
    const unused = choices.types.find(({ name }) => ![...rows].some((row) => row.value().type === name));
    addRow({ type: (unused ?? choices.types[0]).name, level: 1 }).querySelector("select")?.focus();
  }, { id: "add-exercise" });
  exercises.forEach(addRow);
  function values() {
    if (rows.size === 0) throw new FieldError(add.id, t("Choose at least one."));
    return { exercises: [...rows].map((row) => row.value()) };
  }
  function title() {
    const titles = new Set([...rows].map((row) => typeTitle(row.value().type)));
    const topics = [...titles].join(", ");
    return hasCount ? t("Quiz: {topics}", { topics }) : t("Practice: {topics}", { topics });
  }
  return { nodes: [fieldset(t("Problems"), list, add)], values, title };
}

/** @param {Options} options @returns {Fields} */
function projectOptions(options) {
  const stages = checklist(
    choices.stages.map((name) => [name, name]),
    (name) => options.stages?.includes(name) ?? true,
  );
  const source = select(
    { report: t("Reports and source code that students hand in"), gradescope: t("Gradescope") },
    options.source,
  );
  return {
    nodes: [
      fieldset(t("Test stages"), stages.node),
      field(
        t("Scores come from"),
        source,
        t("This server never runs students' programs. Reported scores are unchecked until you use “Check scores”."),
      ),
    ],
    values: () => ({ stages: stages.values(), source: source.value }),
    title: () => t("Write your own Raft"),
  };
}

/** @type {Record<KindName, (options: Options) => Fields>} */
export const OPTION_FIELDS = {
  lecture: lectureOptions,
  homework: homeworkOptions,
  practice: (options) => exerciseOptions(options, false),
  quiz: (options) => exerciseOptions(options, true),
  project: projectOptions,
};

/** Create the fields for a lecture's next scenarios, date and notes, which can change after it has begun. @param {Options} options @returns {Fields} */
export function lectureFields({ starts, notes, next_scenarios = [] }) {
  const next = nextScenarios(next_scenarios);
  const date = dateInput(starts ?? null);
  const text = textArea({ maxlength: 4_000 }, notes);
  return {
    nodes: [
      next.node,
      field(t("Date"), date.input, t("Students see it. The lecture begins when you start it.")),
      field(t("Notes for the presenter"), text, t("They appear on the dashboard. Students do not see them.")),
    ],
    values: () => ({ starts: date.value(), notes: text.value, next_scenarios: next.values() }),
  };
}

/** Create the field for the value of unsigned recordings, if the homework gives them one. @param {KindName} kind @param {Options} options @returns {Fields} */
export function gradingOptions(kind, { unsigned = 0 }) {
  if (kind !== "homework" || unsigned === 0) return { nodes: [], values: () => ({}) };
  const percent = numberInput(unsigned, { max: 100, required: true });
  return {
    nodes: [
      field(
        t("Value of a recording that this server did not sign, in percent"),
        percent,
        t("Such as one that a student made on their own laptop. Nobody can tell whose it is."),
      ),
    ],
    values: () => ({ unsigned: percent.valueAsNumber }),
  };
}

/** Name the lesson and scenarios of a lecture or homework. @param {Options} options */
export function describeLesson({ lesson: id, scenario = "", scenarios = [scenario] }) {
  const lesson = choices.lessons.find((each) => each.id === id);
  return lesson &&
    t("{lesson}: {scenarios}", {
      lesson: lesson.title,
      scenarios: list(lesson.scenarios.filter((each) => scenarios.includes(each.id)).map(({ title }) => title)),
    });
}

/** Create the fields for the points. An empty field has the value null. @param {KindName} kind @param {Record<string, number>} weights */
export function weightFields(kind, weights) {
  const hasLesson = kind === "lecture" || kind === "homework";
  const minor = ["questions", "goals", "participation"];
  // Homework shows these only if it was given others than the defaults, so that no weight in use is hidden.
  const hasMinor = kind === "lecture" ||
    (kind === "homework" && minor.some((name) => weights[name] !== choices.weights[kind][name]));
  const names = [
    "total",
    ...(kind === "homework" ? ["problems"] : []),
    ...(hasMinor ? minor : []),
  ];
  const inputs = names.map((name) => {
    const limits = name === "problems"
      ? { max: 100, required: true }
      : name === "total"
      ? { min: 0.01, placeholder: t("sum of the weights"), required: !hasLesson }
      : { placeholder: t("as in the lesson") };
    return /** @type {const} */ ([name, numberInput(weights[name], limits)]);
  });
  const askedOnly = kind === "lecture"
    ? checkbox(t("Count only the questions that were asked"), weights.asked_only > 0)
    : null;
  return {
    nodes: [
      fieldRow(...inputs.map(([name, input]) => field(WEIGHT_LABELS[name], input))),
      askedOnly?.node,
      hint(WEIGHT_HINTS[kind]),
    ],
    values: () => ({
      ...Object.fromEntries(inputs.map(([name, input]) => [name, numberIn(input)])),
      ...(askedOnly && { asked_only: Number(askedOnly.input.checked) }),
    }),
  };
}
