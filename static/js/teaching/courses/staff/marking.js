// The marking of a puzzle's explanations (#marking/ASSIGNMENT, optionally /STUDENT).

/** @import { HandInSheet, MarkingList } from "../../../generated/puzzle_homework.js" */
/** @import { Context } from "./view.js" */

import { guard, html, mount } from "../../../page/html.js";
import { enumeration } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { api } from "../page.js";
import { backLink, emptyList } from "../templates.js";
import { viewHead } from "./view.js";

/** @param {string[][]} groups */
const sameRuns = (groups) =>
  groups.length > 0 &&
  html`
    <details>
      <summary>${t("{n:group|groups} of students handed in the same run, apart from names", {
        n: groups.length,
      })}</summary>
      <ul>${groups.map((names) => html`<li>${enumeration(names)}</li>`)}</ul>
    </details>
  `;

/** @param {Context} context */
export async function markingView({ args: [assignment, first] }) {
  const path = `/assignments/${assignment}`;
  const [{ title, students, same_runs }, { openMarking }] = await Promise.all([
    /** @type {Promise<MarkingList>} */ (api("GET", `${path}/marking`)),
    import("../../marking/marking.js"),
  ]);
  const back = first ? `#students/${first}/${assignment}` : "#assignments";
  if (students.length === 0) {
    const text = t("Nobody has handed in this puzzle yet.");
    return html`${backLink("#assignments", t("Assignments"))}${viewHead(title)}${emptyList(text)}`;
  }
  // A mark is for the hand-in that was on the screen, even if the student has handed in again since.
  const seen = new Map(students.map(({ id, hand_in }) => [id, hand_in]));
  /** @param {string} id */
  async function load(id) {
    const sheet = /** @type {HandInSheet} */ (await api("GET", `${path}/students/${id}/mark`));
    seen.set(id, sheet.hand_in);
    const again = t("The student handed in again after this was marked, so mark it again.");
    return { ...sheet, says: sheet.is_outdated ? `${sheet.says} ${again}` : sheet.says };
  }
  function open() {
    const node = mount(html`<div class="course-marking"></div>`);
    const close = openMarking(node, {
      title,
      name: assignment,
      students,
      first,
      load,
      save: (id, mark) => api("PUT", `${path}/students/${id}/mark`, { ...mark, hand_in: seen.get(id) }),
      // The view is as high as the window, and the course's header is above it.
      onStudent: () => node.scrollIntoView(),
      onDone: () => location.hash = back,
    });
    addEventListener("hashchange", close, { once: true });
    return node;
  }
  return html`${guard([], open)}${sameRuns(same_runs)}`;
}
