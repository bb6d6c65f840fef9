// One student's grades (#students/ID), with extensions, corrections, excuses and the student's access.

/** @import { Grade, StudentPage } from "../../../generated/grades.js" */
/** @import { Student } from "../../../generated/people.js" */
/** @import { Context } from "./view.js" */

import { ApiError } from "../../../api/client.js";
import { button, linkButton } from "../../../page/buttons.js";
import { confirmAction, openDialog } from "../../shared/dialog.js";
import { checkbox, field, fieldId, numberIn } from "../../shared/fields.js";
import { changedValues, FieldError } from "../../shared/form.js";
import { dateIn, inAWeek, shownDate, typedDate } from "../../../words/dates.js";
import { html, repeat } from "../../../page/html.js";
import { shownPoints } from "../../../words/numbers.js";
import { list } from "../../../words/punctuation.js";
import { t, tc } from "../../../words/translate.js";
import { hint, muted, warning } from "../../shared/templates.js";
import { gradeCard } from "../grade_card.js";
import { api, reporting, say, showPath } from "../page.js";
import { backLink, factLine } from "../templates.js";
import { dateField } from "./date_fields.js";
import { sendWithPreview } from "./effects.js";
import { openErase } from "./erase.js";
import { openMerge } from "./merge.js";
import { standingOf, studentFields, studentState } from "./roster.js";
import { viewHead } from "./view.js";
import { workOf } from "./work.js";

/** @typedef {{put: (part: string, body: object) => Promise<unknown>, onDone: () => void}} Saving */

const RELEASE_DIALOG = {
  title: t("Free this name?"),
  text: t(
    "All devices are signed out, and the name becomes available again. The work is kept, so anyone who chooses the name will see that work.",
  ),
  submit: t("Free the name"),
};

const DELETE_WORK_DIALOG = {
  title: t("Delete this student's work?"),
  text: t(
    "All their answers will be permanently deleted. They stay on the roster, and the record of changes keeps the scores.",
  ),
  submit: t("Delete their work"),
};

/** @param {{reason: string}} state */
const reasonField = (state) =>
  field(t("Reason"), state, "reason", { maxlength: 400, hint: t("The student sees this.") });

/**
 * @param {Grade} grade
 * @param {Saving} saving
 */
function extend({ assignment, extension, due }, { put, onDone }) {
  const suggested = extension?.due ?? inAWeek(Math.max(Date.now(), (due ?? 0) * 1000));
  const state = { due: typedDate(suggested), reason: extension?.reason ?? "" };
  openDialog(`${t("Extend")}: ${assignment.title}`, {
    fields: () => [
      dateField(t("New due date"), state, "due", { hint: t("Clear it to remove the extension.") }),
      reasonField(state),
    ],
    submit: t("Save"),
    onSubmit: async () => await put("extension", { due: dateIn(state.due), reason: state.reason }) ?? false,
    onDone,
  });
}

/**
 * @param {Grade} grade
 * @param {Saving} saving
 */
function correct({ assignment, correction, computed, possible }, { put, onDone }) {
  let asksForExtra = (correction?.points ?? 0) > possible;
  const state = { points: correction?.points, comment: correction?.comment ?? "", allow_extra: asksForExtra };
  openDialog(`${t("Correct or comment")}: ${assignment.title}`, {
    fields: () => [
      field(t("Points, out of {possible}", { possible: shownPoints(possible) }), state, "points", {
        type: "number",
        placeholder: computed === null ? "" : shownPoints(computed),
        hint: t("Leave it empty to keep the computed score."),
        // The permission is for one score, so that a later slip is caught too.
        onInput: () => state.allow_extra = false,
      }),
      asksForExtra && checkbox(t("Give more than the maximum"), state, "allow_extra"),
      field(t("Comment"), state, "comment", { rows: 4, maxlength: 4_000, hint: t("The student sees this.") }),
    ],
    submit: t("Save"),
    async onSubmit() {
      try {
        await put("correction", { ...state, points: numberIn(state.points) });
      } catch (error) {
        if (!(error instanceof ApiError) || error.code !== "above_maximum") throw error;
        asksForExtra = true;
        throw new FieldError(
          fieldId(state, "points"),
          `${error.message} ${t("Change the score, or check the box to confirm it.")}`,
        );
      }
    },
    onDone,
  });
}

/**
 * @param {Context} context
 * @param {Student} student
 * @param {Grade[]} grades
 */
function excuse({ course, refresh }, student, grades) {
  const state = { reason: "" };
  openDialog(t("Excuse {name}", { name: student.label }), {
    fields: () => [
      muted(t("This won't count toward their total or in exports: {titles}. Their work is kept.", {
        titles: list(grades.map(({ assignment }) => assignment.title)),
      })),
      reasonField(state),
      course.platform &&
      hint(
        t(
          "No more scores will be sent for it. The lab can't tell {platform} why, so excuse the student there too.",
          {
            platform: course.platform,
          },
        ),
      ),
    ],
    submit: t("Excuse"),
    async onSubmit() {
      for (const { assignment } of grades) {
        await api("PUT", `/assignments/${assignment.id}/students/${student.id}/excuse`, { reason: state.reason });
      }
    },
    onDone: () => refresh().then(() => say(t("Saved."))),
  });
}

/**
 * Return the student's totals, each with the assignments that it covers.
 * @param {StudentPage} page
 */
function totals({ grades, total, possible, shown_total, shown_possible }) {
  const all = grades.reduce((sum, { assignment, excuse }) => sum + (excuse ? 0 : assignment.possible), 0);
  const item = (/** @type {string} */ label, /** @type {number} */ points, /** @type {number} */ maximum) =>
    html`
      <div>
        <dt class="muted">${label}</dt>
        <dd class="num">${`${shownPoints(points)} / ${shownPoints(maximum)}`}</dd>
      </div>
    `;
  return html`
    <dl class="course-totals">
      ${item(t("Work that is graded or missing"), total, possible)}
      ${shown_possible !== possible &&
        item(t("As the student sees it, without hidden scores or work in progress"), shown_total, shown_possible)}
      ${item(t("All assignments, as in the gradebook"), total, all)}
    </dl>
  `;
}

/**
 * @param {Context} context
 * @param {Student} student
 * @param {Grade} grade
 */
function card(context, student, grade) {
  const { refresh, args } = context;
  const { id, kind, title, due, closes } = grade.assignment;
  const path = `/assignments/${id}/students/${student.id}`;
  const onDone = () => refresh().then(() => say(t("Saved.")));
  /** @type {Saving["put"]} */
  const put = (part, body) =>
    (part === "extension" ? sendWithPreview : api)("PUT", `${path}/${part}`, { ...body, version: grade.version }).catch(
      async (error) => {
        if (error.code === "grade_changed") await refresh();
        throw error;
      },
    );
  const action = (/** @type {string} */ label, /** @type {() => unknown} */ click) =>
    button(label, click, { subject: title });
  const actions = grade.excuse
    ? action(
      t("Remove the excuse"),
      reporting(async () => await sendWithPreview("DELETE", `${path}/excuse`) && onDone()),
    )
    : html`
      ${kind === "puzzle" && grade.submitted_at !== null &&
        linkButton(tc("marking", "Mark"), `#marking/${id}/${student.id}`, { subject: title })}
      ${(due ?? closes) !== null && action(t("Extend"), () => extend(grade, { put, onDone }))}
      ${action(t("Correct or comment"), () => correct(grade, { put, onDone }))}
      ${action(t("Excuse"), () => excuse(context, student, [grade]))}
    `;
  return gradeCard(grade, path, actions, { isCurrent: id === args[1], loadMore: workOf });
}

/**
 * @param {Student} student
 * @param {() => Promise<void>} onDone
 */
function edit(student, onDone) {
  const state = { ...studentState(student), dropped: student.dropped };
  const fields = () => [studentFields(state), checkbox(t("Dropped the course"), state, "dropped")];
  const onSubmit = () => api("PATCH", `/students/${student.id}`, changedValues(student, state));
  openDialog(student.label, { fields, submit: t("Save"), onSubmit, onDone });
}

/**
 * Return the buttons for what is rarely needed and cannot be undone.
 * @param {Context} context
 * @param {Student} student
 */
function rareActions({ course, isOwner, refresh }, student) {
  const { id, joined } = student;
  const path = `/students/${id}`;
  const action = (
    /** @type {typeof RELEASE_DIALOG} */ texts,
    /** @type {"POST"|"DELETE"} */ method,
    /** @type {string} */ route,
  ) => button(texts.submit, () => confirmAction(texts, () => api(method, route), refresh), { look: "ghost" });
  return html`
    <div class="course-actions course-foot">
      ${linkButton(t("Changes for this student"), `#changes/${id}`, { look: "ghost" })}
      ${joined && !course.is_implicit && action(RELEASE_DIALOG, "POST", `${path}/release`)}
      ${isOwner && button(t("Merge into another student"), reporting(() => openMerge(student)), { look: "ghost" })}
      ${isOwner && action(DELETE_WORK_DIALOG, "DELETE", `${path}/work`)}
      ${isOwner && button(t("Erase the student"), reporting(() => openErase(student)), { look: "ghost" })}
    </div>
  `;
}

/** @param {Context} context */
export async function studentView(context) {
  const [id, assignment] = context.args;
  const page = /** @type {StudentPage} */ (await api("GET", `/students/${id}`));
  const { student, grades } = page;
  if (grades.some(({ status }) => status === "grading")) context.refreshSoon();
  const showLink = async () =>
    showPath(
      t("{name} can continue with this link", { name: student.label }),
      t("It opens this student's work. Don't give it to anyone else."),
      (await api("POST", `/students/${id}/link`)).path,
    );
  const missing = grades.filter(({ status }) => status === "missing");
  const actions = html`
    ${missing.length > 1 && button(t("Excuse all missing work"), () => excuse(context, student, missing))}
    ${button(t("Personal link"), reporting(showLink))}
    ${button(t("Edit"), () => edit(student, context.refresh))}
  `;
  const deletions = student.deletions.map((time) =>
    warning(
      t("This student's work was deleted on {date}.", { date: shownDate(time) }),
      t("They may have seen the right answers before their current attempt."),
    )
  );
  const cards = repeat(grades, (grade) => grade.assignment.id, (grade) => card(context, student, grade));
  return html`
    ${assignment ? backLink("#gradebook", t("Gradebook")) : backLink("#students", t("Students"))}
    ${viewHead(student.label, actions)}
    <p class="view-lead">${factLine([student.sis_id, student.login, student.email, standingOf(student)])}</p>
    ${grades.length > 0 && totals(page)}
    ${deletions}
    ${grades.length > 0 && html`<ul class="card course-list">${cards}</ul>`}
    ${rareActions(context, student)}
  `;
}
