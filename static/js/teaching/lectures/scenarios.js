// The scenarios that a class can move to, in catalogue order. Pure functions.

/**
 * @typedef {{id: string, title: string, summary: string, minutes: number, goals: number, questions: number,
 *   core?: boolean}} Offer
 */
/**
 * @typedef {{id: string, title: string, broken: string[]|null, scenarios: Offer[]}} Offered a lesson of the catalogue
 */
/** @typedef {{lesson: string, scenario: string}} Place */

/** @param {Place} place */
export const valueOf = ({ lesson, scenario }) => `${lesson}/${scenario}`;

/**
 * Convert an option value to a request body. The empty value means the sandbox.
 * @param {string} value
 * @returns {Place|{}}
 */
export function placeOf(value) {
  const [lesson, scenario] = value.split("/");
  return lesson ? { lesson, scenario } : {};
}

/**
 * Return the next scenario on the core path. After the last one or the sandbox, return the first.
 * @param {Offered[]} lessons
 * @param {{lesson: string|null, scenario: string|null}} here
 * @returns {Place|null} null if the catalogue is empty
 */
export function nextOf(lessons, here) {
  const all = lessons.flatMap(({ id: lesson, scenarios }) => scenarios.map(({ id, core }) => ({ lesson, id, core })));
  const at = all.findIndex(({ lesson, id }) => lesson === here.lesson && id === here.scenario);
  const following = [...all.slice(at + 1), ...all];
  const next = following.find(({ core }) => core !== false) ?? following[0];
  return next ? { lesson: next.lesson, scenario: next.id } : null;
}

/**
 * Return the scenario for an option value, with its lesson's title.
 * @param {Offered[]} lessons
 * @param {string} value
 * @returns {Offer & {lesson: string}|null}
 */
export function offerOf(lessons, value) {
  for (const { id, title, scenarios } of lessons) {
    const found = scenarios.find((scenario) => valueOf({ lesson: id, scenario: scenario.id }) === value);
    if (found) return { ...found, lesson: title };
  }
  return null;
}

/**
 * Return the option values of a lecture's planned scenarios.
 * @param {Record<string, unknown>} options of its assignment
 */
export function plannedIn({ lesson, scenario, next_scenarios }) {
  return Array.isArray(next_scenarios)
    ? [...(lesson ? [`${lesson}/${scenario}`] : []), ...next_scenarios.map(String)]
    : [];
}

/**
 * Return the next planned scenario that the class has not seen. Those that were skipped come last.
 * @param {string[]} planned option values
 * @param {string} here the current option value
 * @param {string[]} seen
 * @returns {string} the sandbox's value at the end of the plan
 */
export const nextPlanned = (planned, here, seen) =>
  [...planned.slice(planned.indexOf(here) + 1), ...planned].find((one) => one !== here && !seen.includes(one)) ?? "";
