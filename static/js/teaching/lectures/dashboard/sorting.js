// Filtering and sorting of students on the dashboard. Pure functions.

/** @import { Dash, Student } from "./view_types.js" */

/** @typedef {"all"|"unanswered"|"help"|"hands"|"away"} Filter */
/** @typedef {"first"|"last"|"help"|"few"|"many"} Order */

const NAMES = new Intl.Collator(undefined, { numeric: true });
/** Verdicts that mean the student has responded. */
const GIVEN = new Set(["right", "wrong", "locked", "skipped"]);

/** @param {string} name */
const lastFirst = (name) => {
  const words = name.replace(/\s*\(.*\)$/, "").split(" ");
  return [words.at(-1), ...words.slice(0, -1)].join(" ");
};

/** @param {Student} student */
const met = ({ goals }) => Object.values(goals).filter(({ state }) => state === "met").length;

/**
 * Return whether a student has not answered the current question.
 * @param {Student} student
 * @param {Dash} dash
 */
function hasNotAnswered({ answers }, { current }) {
  return current !== undefined && !GIVEN.has(answers[current.id] ?? "");
}

/** @type {Record<Filter, (student: Student, dash: Dash) => boolean>} */
const FILTERS = {
  all: () => true,
  unanswered: hasNotAnswered,
  help: ({ needs }) => needs.length > 0,
  hands: ({ hand }) => hand,
  away: ({ place }) => place === "away",
};

/** @type {Record<Order, (a: Student, b: Student) => number>} */
const ORDERS = {
  first: () => 0,
  last: (a, b) => NAMES.compare(lastFirst(a.name), lastFirst(b.name)),
  help: (a, b) => Number(b.hand) - Number(a.hand) || b.needs.length - a.needs.length,
  few: (a, b) => met(a) - met(b),
  many: (a, b) => met(b) - met(a),
};

/**
 * Count the students that match each filter.
 * @param {Dash} dash
 * @returns {Record<Filter, number>}
 */
export function counts(dash) {
  const entries = Object.entries(FILTERS).map((
    [name, fits],
  ) => [name, dash.students.filter((student) => fits(student, dash)).length]);
  return /** @type {Record<Filter, number>} */ (Object.fromEntries(entries));
}

/**
 * Filter and sort the students. Ties keep their original order, by first name.
 * @param {Dash} dash
 * @param {{text: string, filter: Filter, order: Order}} wanted
 * @returns {Student[]}
 */
export function chosen(dash, { text, filter, order }) {
  const words = text.toLocaleLowerCase().split(/\s+/).filter(Boolean);
  const fits = (/** @type {Student} */ student) =>
    FILTERS[filter](student, dash) && words.every((word) => student.name.toLocaleLowerCase().includes(word));
  return dash.students.filter(fits).sort(ORDERS[order]);
}
