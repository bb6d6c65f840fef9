// The presenter's notes for the lecture and for the current step. They appear only on the dashboard, never on the projector.

/** @import { DashView } from "./view_types.js" */
/** @import { Course } from "../../../generated/course.js" */

import { ask } from "../../../api/client.js";
import { html, render } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";

/**
 * Show the notes of a course's lecture.
 * @param {HTMLElement} root
 * @param {string} id of the lecture
 * @returns {DashView}
 */
export function createLectureNotes(root, id) {
  let isRequested = false;
  /** @param {Course} course */
  function draw({ assignments }) {
    const notes = String(assignments.find(({ target }) => target === id)?.options.notes ?? "");
    render(
      html`
        <summary>${t("Notes for this lecture")}</summary>
        <p>${notes}</p>
      `,
      root,
    );
    root.hidden = !notes;
  }
  return {
    update({ course }) {
      if (!course || isRequested) return;
      isRequested = true;
      // A student whom the presenter has promoted is refused, and gets no notes.
      ask("GET", `/courses/${course}`).then(draw, () => {});
    },
  };
}

/**
 * @param {HTMLElement} root
 * @returns {DashView}
 */
export function createNotes(root) {
  return {
    update({ notes, reading, over }) {
      root.hidden = over || notes === "";
      // The server renders the notes from the lesson's Markdown with raw HTML disabled.
      const content = html`
        <h2>${t("Notes for you, step {step}", { step: count(reading) })}</h2>
        <div class="notes-t" .innerHTML="${notes}"></div>
      `;
      render(content, root);
    },
  };
}
