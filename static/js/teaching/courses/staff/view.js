// The types and templates that the views of the staff's page share.

/** @import { Course } from "../../../generated/course.js" */
/** @import { Template } from "../../../page/html.js" */

import { html } from "../../../page/html.js";

/**
 * @typedef {object} Context
 * @property {Course} course
 * @property {boolean} isOwner
 * @property {string[]} args the parts of the URL's fragment after the view's name
 * @property {() => Promise<void>} refresh fetch the course again, and redraw the view
 * @property {() => void} refreshSoon refresh after a short delay, unless the user goes elsewhere
 */

/** @typedef {(context: Context) => Template|Promise<Template>} View */

/**
 * Return a view's heading, which gets the focus when the view opens.
 * @param {string} title
 * @param {unknown} [actions]
 */
export const viewHead = (title, actions) =>
  html`
    <div class="view-head">
      <h2 tabindex="-1">${title}</h2>
      <div class="course-actions">${actions}</div>
    </div>
  `;

/**
 * Return a bar that is filled to `part` of `whole`. A text next to it must give the numbers.
 * @param {number} part
 * @param {number} whole
 */
export const meter = (part, whole) =>
  html`<span class="course-meter" .style="--done: ${whole > 0 ? part / whole : 0}"></span>`;

/**
 * Put a table in a box that scrolls, also by keyboard.
 * @param {string} label
 * @param {Template} table
 */
export const scrollBox = (label, table) =>
  html`<div class="card table-box" role="region" aria-label="${label}" tabindex="0">${table}</div>`;

/**
 * @param {string} label
 * @param {string[]} headings
 * @param {unknown} rows
 */
export function simpleTable(label, headings, rows) {
  const head = html`<tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}</tr>`;
  return scrollBox(
    label,
    html`
      <table class="course-table">
        <thead>${head}</thead>
        <tbody>${rows}</tbody>
      </table>
    `,
  );
}
