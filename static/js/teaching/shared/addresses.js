// The addresses of a lecture, and of its scenarios.

import { at } from "../../page/base.js";

/**
 * Return a path in a lecture's API.
 * @param {string} id
 * @param {string} [path]
 */
export const lecturePath = (id, path = "") => `/classes/${encodeURIComponent(id)}${path}`;

/**
 * Return the URL of a lecture's lab.
 * @param {string} id
 * @param {Record<string, string>} [more]
 */
export const labOf = (id, more = {}) => at(`/lab?${new URLSearchParams({ class: id, ...more })}`);

/**
 * Return the URL of a lecture's dashboard.
 * @param {string} id
 */
export const dashboardOf = (id) => at(`/class#${encodeURIComponent(id)}`);

/**
 * Return the URL of a lecture's review.
 * @param {string} id
 */
export const reviewOf = (id) => at(lecturePath(id, "/review"));

/**
 * Return the URL of a scenario's page.
 * @param {{lesson: string, scenario: string}} place
 * @param {{class: string}|{homework: string}} reader the lecture or homework whose revision it shows
 */
export const scenarioPageOf = ({ lesson, scenario }, reader) =>
  at(`/scenario/${lesson}/${scenario}?${new URLSearchParams(reader)}`);
