// The options and weights of each kind of assignment, as form fields.

/** @import { KindName } from "../../../generated/assignments.js" */
/** @import { ReadyPuzzle } from "../../../generated/puzzle_homework.js" */
/** @import { OfferedLesson, OfferedScenario } from "../../../generated/material.js" */

import { button, iconButton } from "../../../page/buttons.js";
import { html } from "../../../page/html.js";
import { typedDate } from "../../../words/dates.js";
import { checkbox, field, fieldId, fieldRow, fieldset, menuEntries, numberIn } from "../../shared/fields.js";
import { hint } from "../../shared/templates.js";
import { byId, FieldError } from "../../shared/form.js";
import { enumeration, list } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { count } from "../../../words/numbers.js";
import { describeParts, partsOf } from "../../shared/shares.js";
import { SOURCES } from "../grade_card.js";
import { main } from "../page.js";
import { dateField, editedDate } from "./date_fields.js";
import { puzzleOptions } from "./puzzle_fields.js";

/**
 * The lessons, problem types and stages from which an assignment can be made.
 * @typedef {object} Choices
 * @property {OfferedLesson[]} lessons
 * @property {{name: string, title: string, lab_answers: boolean, levels: {summary: string}[]}[]} types
 * @property {ReadyPuzzle[]} puzzles
 * @property {string[]} stages
 * @property {Record<string, Record<string, number>>} weights the defaults of each kind
 */

/**
 * @typedef {{view: (draw: () => void) => unknown, values: () => Record<string, unknown>, title?: () => string,
 *   chosen?: () => OfferedScenario[]}} Fields `title` proposes one, and `chosen` returns a homework's scenarios
 */
/**
 * @typedef {{lesson?: string, scenario?: string, scenarios?: string[], exercises?: Exercise[], stages?: string[],
 *   source?: string, trust_reports?: boolean, unsigned?: number, starts?: number, notes?: string,
 *   next_scenarios?: string[], puzzle?: string}} Options
 */
/** @typedef {{type: string, level: number, count?: number}} Exercise */

/** @type {Record<string, string>} */
const WEIGHT_LABELS = {
  total: t("Points in the gradebook"),
  problems: t("From generated problems, %"),
  questions: t("Weight of each answer"),
  goals: t("Weight of each goal"),
  participation: t("Weight of participation"),
  explanation: t("Weight of the explanation"),
};
/** @type {Record<string, string>} */
const WEIGHT_HINTS = {
  ...SOURCES,
  lecture: t(
    "By default, goals don't count because only the presenter can complete them. Students see the weights.",
  ),
};
const ADD_BUTTON = "add-row";

export const choices = /** @type {Choices} */ (JSON.parse(main.dataset.choices ?? "{}"));

const typeTitle = (/** @type {string} */ type) => choices.types.find(({ name }) => name === type)?.title ?? type;

/**
 * @param {string[][]} options keys and labels
 * @param {Record<string, boolean>} checked
 */
const checklist = (options, checked) =>
  html`<div class="checklist">${options.map(([value, label]) => checkbox(label, checked, value, { value }))}</div>`;

/**
 * Return the state of a checklist.
 * @param {string[]} keys
 * @param {string[]} [chosen]
 */
const checkedOf = (keys, chosen = keys) => Object.fromEntries(keys.map((key) => [key, chosen.includes(key)]));

/**
 * Return the chosen keys of a checklist.
 * @param {Record<string, boolean>} checked
 * @throws {FieldError} if there is none
 */
function chosenIn(checked) {
  const keys = Object.keys(checked);
  if (!keys.some((key) => checked[key])) throw new FieldError(fieldId(checked, keys[0]), t("Choose at least one."));
  return keys.filter((key) => checked[key]);
}

/**
 * Return a list whose rows can be added and removed.
 * @template R
 * @param {R[]} rows
 * @param {{add: string, remove: string, create: () => R, row: (row: R, removeButton: unknown) => unknown}} options
 * @param {() => void} draw
 */
function editableList(rows, { add, remove, create, row }, draw) {
  function addRow() {
    rows.push(create());
    draw();
    byId(ADD_BUTTON).previousElementSibling?.lastElementChild?.querySelector("select")?.focus();
  }
  /** @param {number} index */
  function removeRow(index) {
    rows.splice(index, 1);
    byId(ADD_BUTTON).focus();
  }
  const items = rows.map((each, i) => html`<li>${row(each, iconButton("cross", remove, () => removeRow(i)))}</li>`);
  return html`<ul class="exercises">${items}</ul>${button(add, addRow, { id: ADD_BUTTON })}`;
}

/**
 * Return a lesson's scenarios as pairs of "lesson/scenario" and title.
 * @param {OfferedLesson} lesson
 */
const placesIn = ({ id, scenarios }) => scenarios.map((each) => [`${id}/${each.id}`, each.title]);

/**
 * Return such a pair, or the first of all if the scenario is not offered.
 * @param {string} [place]
 */
function findPlace(place) {
  const all = choices.lessons.flatMap(placesIn);
  return all.find(([each]) => each === place) ?? all[0];
}

/**
 * @param {string} label
 * @param {{place: string}} state
 * @param {string} [hint]
 */
function scenarioField(label, state, hint) {
  const group = (/** @type {OfferedLesson} */ lesson) =>
    html`<optgroup label="${lesson.title}">${menuEntries(placesIn(lesson), state.place)}</optgroup>`;
  return field(label, state, "place", { hint, choices: () => choices.lessons.map(group) });
}

/**
 * @param {Options} options
 * @returns {Fields}
 */
function lectureOptions({ lesson, scenario }) {
  const state = { place: findPlace(`${lesson}/${scenario}`)[0] };
  return {
    view: () => scenarioField(t("First scenario"), state, t("You can move on to others during the lecture.")),
    values: () => ({ lesson: state.place.split("/")[0], scenario: state.place.split("/")[1] }),
    title: () => findPlace(state.place)[1],
  };
}

/**
 * Describe how long homework takes, and list the problems that it sets.
 * @param {OfferedScenario[]} scenarios
 */
function workload(scenarios) {
  const sum = (/** @type {"minutes"|"problem_minutes"} */ name) => scenarios.reduce((all, each) => all + each[name], 0);
  const [lab, solving] = [sum("minutes"), sum("problem_minutes")];
  const reading = scenarios.reduce((all, each) => all + (each.reading?.minutes ?? 0), 0);
  const problems = scenarios.flatMap((each) => each.problems);
  const items = problems.map(({ type, level, needed }) =>
    t("{n} × {title} (level {level})", { title: typeTitle(type), level: count(level), n: count(needed) })
  );
  if (items.length === 0) items.push(t("No generated problems"));
  const minutes = { all: count(lab + reading + solving), lab: count(lab), solving: count(solving) };
  const total = reading > 0
    ? t("About {all} minutes: {lab} in the lab, {reading} for reading and {solving} for these problems", {
      ...minutes,
      reading: count(reading),
    })
    : t("About {all} minutes: {lab} in the lab and {solving} for these problems", minutes);
  return html`
    <div class="workload" role="status">
      <b>${total}</b>
      <ul class="checklist">${items.map((item) => html`<li>${item}</li>`)}</ul>
    </div>
  `;
}

/** @param {OfferedScenario} scenario */
const withMinutes = ({ title, minutes, reading, problem_minutes }) =>
  t("{title} ({minutes} min)", { title, minutes: count(minutes + (reading?.minutes ?? 0) + problem_minutes) });

/**
 * @param {Options} options
 * @returns {Fields}
 */
function homeworkOptions(options) {
  const state = { lesson: options.lesson ?? choices.lessons[0].id };
  const lesson = () => choices.lessons.find(({ id }) => id === state.lesson) ?? choices.lessons[0];
  const offered = () => lesson().scenarios.map(({ id }) => id);
  let checked = checkedOf(offered(), options.scenarios);
  const chosen = () => lesson().scenarios.filter(({ id }) => checked[id]);
  return {
    view: () => [
      field(t("Lesson"), state, "lesson", {
        choices: choices.lessons.map(({ id, title }) => [id, title]),
        onInput: () => checked = checkedOf(offered()),
      }),
      fieldset(
        t("Scenarios"),
        checklist(lesson().scenarios.map((each) => [each.id, withMinutes(each)]), checked),
        workload(chosen()),
      ),
    ],
    values: () => ({ lesson: lesson().id, scenarios: chosenIn(checked) }),
    title: () => (chosen().length === 1 && offered().length > 1 ? chosen()[0] : lesson()).title,
    chosen,
  };
}

function labAnswersHint() {
  const types = choices.types.filter((type) => type.lab_answers).map(({ title }) => title).join(" · ");
  return hint(t("Students can get answers to these problem types from the lab's log editor: {types}", { types }));
}

/**
 * @param {Options} options
 * @param {boolean} hasCount
 * @returns {Fields}
 */
function exerciseOptions({ exercises = [{ type: choices.types[0].name, level: 1 }] }, hasCount) {
  const rows = exercises.map((each) => ({ count: 2, ...each }));
  /**
   * @param {Exercise} exercise
   * @param {unknown} removeButton
   */
  const row = (exercise, removeButton) => [
    field(t("Type of problem"), exercise, "type", { choices: choices.types.map(({ name, title }) => [name, title]) }),
    field(t("Level"), exercise, "level", { choices: { 1: "1", 2: "2", 3: "3" } }),
    hasCount
      ? field(t("How many"), exercise, "count", { type: "number", min: 1, max: 20, step: 1, required: true })
      : null,
    removeButton,
    hint(choices.types.find(({ name }) => name === exercise.type)?.levels[exercise.level - 1].summary),
  ];
  function create() {
    const unused = choices.types.find(({ name }) => !rows.some(({ type }) => type === name));
    return { type: (unused ?? choices.types[0]).name, level: 1, count: 2 };
  }
  const editing = { add: t("Add a type of problem"), remove: t("Remove this type of problem"), create, row };
  return {
    view: (draw) => fieldset(t("Problems"), [editableList(rows, editing, draw), labAnswersHint()]),
    values() {
      if (rows.length === 0) throw new FieldError(ADD_BUTTON, t("Choose at least one."));
      return {
        exercises: rows.map(({ type, level, count }) => ({ type, level: +level, ...(hasCount && { count: +count }) })),
      };
    },
    title() {
      const topics = enumeration([...new Set(rows.map(({ type }) => typeTitle(type)))]);
      return hasCount ? t("Quiz: {topics}", { topics }) : t("Practice: {topics}", { topics });
    },
  };
}

/**
 * @param {Options} options
 * @returns {Fields}
 */
function projectOptions({ stages, source = "report", trust_reports = true }) {
  const [checked, state] = [checkedOf(choices.stages, stages), { source, trust_reports }];
  return {
    view: () => [
      fieldset(t("Test stages"), checklist(choices.stages.map((name) => [name, name]), checked)),
      field(t("Scores come from"), state, "source", {
        choices: { report: t("Reports and source code that students hand in"), gradescope: t("Gradescope") },
        hint: t(
          "This server never runs students' programs. You test the programs on a Linux machine using “Check scores”.",
        ),
      }),
      state.source === "report" &&
      checkbox(t("Count reported scores until you test the code. Students can forge reports."), state, "trust_reports"),
    ],
    values: () => ({ stages: chosenIn(checked), ...state }),
    title: () => t("Write your own Raft"),
  };
}

/** @type {Record<KindName, (options: Options) => Fields>} */
export const OPTION_FIELDS = {
  lecture: lectureOptions,
  homework: homeworkOptions,
  puzzle: (options) => puzzleOptions(options, choices.puzzles),
  practice: (options) => exerciseOptions(options, false),
  quiz: (options) => exerciseOptions(options, true),
  project: projectOptions,
};

/**
 * Create the fields for a lecture's next scenarios, date and notes, which can change after it has begun.
 * @param {Options} options
 * @returns {Fields}
 */
export function lectureFields({ starts, notes = "", next_scenarios = [] }) {
  const state = { starts: typedDate(starts ?? null), notes };
  const create = (place = "") => ({ place: findPlace(place)[0] });
  const next = next_scenarios.map(create);
  /**
   * @param {{place: string}} each
   * @param {unknown} removeButton
   */
  const row = (each, removeButton) => [scenarioField(t("Then"), each), removeButton];
  const editing = { add: t("Add a scenario"), remove: t("Remove this scenario"), create, row };
  return {
    view: (draw) => [
      fieldset(t("Next scenarios"), editableList(next, editing, draw)),
      dateField(t("Date"), state, "starts", {
        hint: t("Students see it. The lecture begins when you start it."),
      }),
      field(t("Notes for the presenter"), state, "notes", {
        rows: 4,
        maxlength: 4_000,
        hint: t("They appear on the dashboard. Students don't see them."),
      }),
    ],
    values: () => ({
      starts: editedDate(state.starts, starts ?? null),
      notes: state.notes,
      next_scenarios: next.map(({ place }) => place),
    }),
  };
}

/**
 * Create the field for the value of unsigned recordings, if the homework gives them one.
 * @param {KindName} kind
 * @param {Options} options
 * @param {boolean} showsAll whether to show it anyway
 * @returns {Fields}
 */
export function gradingOptions(kind, { unsigned = 0 }, showsAll) {
  if (kind !== "homework" || (unsigned === 0 && !showsAll)) return { view: () => null, values: () => ({}) };
  const state = { unsigned };
  return {
    view: () =>
      field(t("Percent credit for a trace that this server didn't sign"), state, "unsigned", {
        type: "number",
        max: 100,
        required: true,
        hint: t("For example, a trace made on a student's own laptop. There's no way to tell who made it."),
      }),
    values: () => ({ unsigned: Number(state.unsigned) }),
  };
}

/**
 * Return the scenarios of a saved homework, as far as they are still offered.
 * @param {Options} options
 */
export const scenariosOf = ({ lesson, scenarios = [] }) =>
  choices.lessons.find(({ id }) => id === lesson)?.scenarios.filter(({ id }) => scenarios.includes(id)) ?? [];

/**
 * Say what really counts in a homework, and what students can copy or look up.
 * @param {OfferedScenario[]} scenarios
 * @param {Record<string, number|null>} weights
 */
function homeworkHints(scenarios, weights) {
  const parts = describeParts(partsOf(scenarios, weights));
  const isBuiltIn = choices.lessons.some((each) =>
    !each.id.startsWith("course-") && each.scenarios.includes(scenarios[0])
  );
  const advice = [
    t("Goals and questions are the same for everyone."),
    isBuiltIn && t("The answers to built-in lessons are public."),
    hasProblems(scenarios)
      ? t("So most points should come from generated problems, which differ for each student.")
      : t("These scenarios have no generated problems, so students can copy all answers."),
    t("Students see the weights."),
  ];
  return [
    html`<p class="shares" role="status"><b>${parts && t("What counts: {parts}.", { parts })}</b></p>`,
    hint(advice.filter(Boolean).join(" ")),
  ];
}

/** @param {OfferedScenario[]} scenarios */
const hasProblems = (scenarios) => scenarios.length === 0 || scenarios.some(({ problems }) => problems.length > 0);

/**
 * Name the lesson and scenarios of a lecture or homework.
 * @param {Options} options
 */
export function describeLesson({ lesson: id, scenario = "", scenarios = [scenario] }) {
  const lesson = choices.lessons.find((each) => each.id === id);
  return lesson &&
    t("{lesson}: {scenarios}", {
      lesson: lesson.title,
      scenarios: list(lesson.scenarios.filter((each) => scenarios.includes(each.id)).map(({ title }) => title)),
    });
}

/**
 * Create the fields for the points. An empty field has the value null.
 * @param {KindName} kind
 * @param {Record<string, number>} weights
 * @param {boolean} showsAll whether to show the rarely used ones too
 * @param {() => OfferedScenario[]} scenarios those of a homework
 */
export function weightFields(kind, weights, showsAll, scenarios) {
  const hasLesson = kind === "lecture" || kind === "homework";
  const minor = ["questions", "goals", "participation"];
  // Homework shows these only if it was given others than the defaults, so that no weight in use is hidden.
  const hasMinor = showsAll || kind === "lecture" ||
    (kind === "homework" && minor.some((name) => weights[name] !== choices.weights[kind][name]));
  const names = [
    "total",
    ...(kind === "homework" ? ["problems"] : []),
    ...(kind === "puzzle" ? ["goals", "explanation"] : hasMinor ? minor : []),
  ];
  /** @type {Record<string, number>} */
  const state = { problems: 0, ...weights };
  /** @param {string} name */
  function weightField(name) {
    const limits = name === "problems"
      ? { max: 100, required: true }
      : name === "total"
      ? { min: 0.01, placeholder: t("sum of the weights"), required: !hasLesson && kind !== "puzzle" }
      : { placeholder: kind === "puzzle" ? t("as in the puzzle") : t("as in the lesson") };
    const label = kind === "puzzle" && name === "goals" ? t("Weight of the goal") : WEIGHT_LABELS[name];
    return field(label, state, name, { type: "number", ...limits });
  }
  const values = () => ({
    ...Object.fromEntries(names.map((name) => [name, numberIn(state[name])])),
    ...(kind === "lecture" && { asked_only: state.asked_only ? 1 : 0 }),
  });
  return {
    totalField: () => weightField("total"),
    view: () => [
      names.length > 1 &&
      fieldRow(names.slice(1).filter((name) => name !== "problems" || hasProblems(scenarios())).map(weightField)),
      kind === "lecture" && checkbox(t("Count only the questions that were asked"), state, "asked_only"),
      kind === "homework" ? hasProblems(scenarios()) && labAnswersHint() : hint(WEIGHT_HINTS[kind]),
    ],
    summary: () => kind === "homework" && homeworkHints(scenarios(), values()),
    values,
  };
}
