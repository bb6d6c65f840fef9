// The course's settings, copying it, moving work into it, and deleting it.

/** @import { Movable } from "../../../generated/assignments.js" */
/** @import { Context } from "./view.js" */

import { hasInstructorKey } from "../../../api/client.js";
import { button, linkButton } from "../../../page/buttons.js";
import { shownDay } from "../../../words/dates.js";
import { confirmAction, openDialog } from "../../shared/dialog.js";
import { checkbox, field } from "../../shared/fields.js";
import { changedValues, createForm } from "../../shared/form.js";
import { courseDeletion } from "../../shared/retention.js";
import { at } from "../../../page/base.js";
import { guard, html } from "../../../page/html.js";
import { KIND_LABELS } from "../labels.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { courseState, courseValues, settingFields, titleField } from "../course_fields.js";
import { api, main, say } from "../page.js";
import { viewHead } from "./view.js";

/** @param {Movable[]} movable */
function moveIn(movable) {
  const labels = movable.map(({ kind, title, created, students }) =>
    `${title} (${clauses([KIND_LABELS[kind], shownDay(created), t("{n:student|students}", { n: students })])})`
  );
  const state = { index: 0 };
  openDialog(t("Move a lecture or homework into this course"), {
    fields: () =>
      field(t("Lecture or homework"), state, "index", {
        choices: Object.entries(labels),
        hint: t(
          "It keeps its grades and links. Its students are matched to the roster, and any without a match are added. Students in the course who didn't take part will be marked missing. This can't be undone.",
        ),
      }),
    submit: t("Move it into the course"),
    onSubmit: () => api("POST", "/moves", { kind: movable[state.index].kind, target: movable[state.index].target }),
    onDone: () => void (location.hash = "assignments"),
  });
}

/** @param {Context} context */
function settingsForm({ course, isOwner, refresh }) {
  const state = { ...courseState(course), self_enrol: course.self_enrol };
  const initial = { ...state };
  function changes() {
    const { ends, ...others } = changedValues(initial, state);
    return { ...others, ...ends !== undefined && { ends: courseValues(state).ends } };
  }
  const zoneHint = t("Changing this only affects how dates are shown. Deadlines don't move.");
  return createForm({
    fields: () => [
      titleField(state),
      settingFields(state, { zoneHint, mayChangeEnd: isOwner }),
      checkbox(t("Let students who aren't on the roster join"), state, "self_enrol"),
    ],
    submit: t("Save"),
    async onSubmit() {
      await api("PATCH", "", { ...changes(), version: course.version });
      await refresh();
      // The form that had the focus has been replaced by one with the saved values.
      main.querySelector("h2")?.focus({ preventScroll: true });
      say(t("Saved."));
    },
  });
}

/**
 * @param {string} id
 * @param {string} title
 * @param {string} text
 * @param {unknown} action
 */
const section = (id, title, text, action) =>
  html`
    <section class="course-foot" aria-labelledby="${id}">
      <h3 id="${id}">${title}</h3>
      <p class="muted">${text}</p>
      ${action}
    </section>
  `;

/** @param {string} title */
const deletionDialog = (title) => ({
  title: t("Delete “{title}”?", { title }),
  text: t("The roster, all assignments, all work and all grades will be permanently deleted."),
  submit: t("Delete the course"),
});

const agreementDialog = () => ({
  title: t("Delete the course once it has expired?"),
  text: t("All work and grades will then be permanently deleted, even if nobody has exported them."),
  submit: t("Agree to the deletion"),
});

/** @param {Context} context */
export async function settingsView(context) {
  const { course, isOwner } = context;
  /** @type {Movable[]} */
  const movable = isOwner && await hasInstructorKey() ? await api("GET", "/movable") : [];
  const deleteCourse = () =>
    confirmAction(deletionDialog(course.title), () => api("DELETE"), () => location.replace(at("/courses")));
  const allowDeletion = () =>
    confirmAction(agreementDialog(), () => api("POST", "/allow-deletion", {}), context.refresh);
  const copying = section(
    "next-term",
    t("Teach it again"),
    t("A copy includes your own lessons and the assignments, with new dates. It doesn't include students, staff or grades."),
    linkButton(t("Copy for a new term"), at(`/courses#copy=${course.id}`)),
  );
  const moving = section(
    "outside",
    t("Single lectures and homework"),
    t("This server has lectures or homework that were created outside a course."),
    button(t("Move a lecture or homework into this course"), () => moveIn(movable)),
  );
  const retention = section(
    "retention",
    courseDeletion(course),
    t("To keep the course for longer, move its last day."),
    isOwner && html`
      <div class="course-actions">
        ${course.waits_for_owner && button(t("Agree to the deletion"), allowDeletion)}
        ${button(t("Delete the course now"), deleteCourse)}
      </div>
    `,
  );
  const form = guard(
    [course.version, isOwner],
    () => settingsForm(context).node,
  );
  return html`${viewHead(t("Settings"))}${form}${isOwner && copying}${movable.length > 0 && moving}${retention}`;
}
