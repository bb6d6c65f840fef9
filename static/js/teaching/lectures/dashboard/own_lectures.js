// The Teach page's list of the lectures on this server, and of the homework that has no course.

import { at } from "../../../page/base.js";
import { html, render } from "../../../page/html.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { count } from "../../../words/numbers.js";
import { ask } from "../../../api/client.js";
import { dashboardOf } from "../../shared/addresses.js";
import { byId } from "../../shared/form.js";
import { watchInstructor } from "../../shared/instructor.js";
import { deletionLabel } from "../../shared/retention.js";

/**
 * @typedef {{class: string, code: string, title: string, members: number, opened: number, ended: boolean,
 *   expires_at: number}} Listed
 */

/**
 * @typedef {{homework: string, course: string|null, title: string, students: number, handed_in: number,
 *   expires_at: number}} Homework
 */

async function show() {
  const classes = /** @type {Listed[]} */ (await ask("GET", "/classes").catch(() => []));
  const newest = classes.sort((a, b) => b.opened - a.opened);
  const [open, over] = [false, true].map((isOver) => newest.filter(({ ended }) => ended === isOver).map(lectureRow));
  const node = byId("mine");
  const allHomework = /** @type {Homework[]} */ (await ask("GET", "/homework").catch(() => []));
  const homework = allHomework.filter(({ course }) => course === null);
  node.hidden = newest.length + homework.length === 0;
  // Ended lectures are listed because their grades and traces can still be downloaded.
  const summary = t("{n:lecture is|lectures are} over", { n: over.length });
  const content = html`
    ${newest.length > 0 && html`
      <h2>${t("Your lectures")}</h2>
      <ul>${open}</ul>
    `}
    ${over.length > 0 && html`
      <details>
        <summary>${summary}</summary>
        <ul>${over}</ul>
      </details>
    `}
    ${homework.length > 0 && html`
      <h2>${t("Your homework")}</h2>
      <ul>${homework.map(homeworkRow)}</ul>
    `}
  `;
  render(content, node);
}

/**
 * @param {string} href
 * @param {string} title
 * @param {unknown[]} facts
 */
const row = (href, title, facts) =>
  html`<li><a href="${href}">${title}</a><span class="faint">${clauses(facts)}</span></li>`;

/** @param {Listed} one */
const lectureRow = ({ class: id, code, title, members: n, ended, expires_at }) =>
  row(dashboardOf(id), title || code, [!ended && code, t("{n:student|students}", { n }), deletionLabel(expires_at)]);

/** @param {Homework} one */
function homeworkRow({ homework, title, students, handed_in, expires_at }) {
  const progress = t("{n} of {of:student|students} handed in", { n: count(handed_in), of: students });
  return row(at(`/homework/results#${homework}`), title, [progress, deletionLabel(expires_at)]);
}

watchInstructor((isKnown) => void (isKnown && show()));
