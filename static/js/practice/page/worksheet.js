// Draws the problems of a worksheet, or their solutions in an answer key.

import { mountProblem } from "../problem.js";

for (const section of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("section[data-part]"))) {
  const { part = "", verdict } = section.dataset;
  const results = verdict ? [{ response: null, verdict: JSON.parse(verdict) }] : [];
  mountProblem(/** @type {HTMLElement} */ (section.querySelector(".drawing")), JSON.parse(part), { results });
}
