// The form that creates an assignment (#assignments/new/KIND, optionally /LESSON), duplicates one
// (#assignments/ID/copy) or edits one (#assignments/ID).

/**
 * @import {
 *   AssignmentDocument, AssignmentSettings, AssignmentSummary, KindName
 * } from "../../../generated/assignments.js"
 */
/** @import { MaterialSummary } from "../../../generated/material.js" */
/** @import { Context } from "./view.js" */

import { ASSIGNMENT_DEFAULTS } from "../../../generated/assignments.js";
import { at } from "../../../page/base.js";
import { button, linkButton } from "../../../page/buttons.js";
import { confirmAction } from "../../shared/dialog.js";
import { field, fieldset, foldedFields } from "../../shared/fields.js";
import { hint, muted } from "../../shared/templates.js";
import { ApiError } from "../../../api/client.js";
import { inAWeek } from "../../../words/dates.js";
import { changedValues, createForm } from "../../shared/form.js";
import { guard, html } from "../../../page/html.js";
import { KIND_SUMMARIES } from "../labels.js";
import { t, tc } from "../../../words/translate.js";
import { api, say } from "../page.js";
import { backLink } from "../templates.js";
import { dateFields } from "./date_fields.js";
import {
  choices,
  describeLesson,
  gradingOptions,
  lectureFields,
  OPTION_FIELDS,
  scenariosOf,
  weightFields,
} from "./kind_fields.js";
import { sendWithPreview } from "./effects.js";
import { viewHead } from "./view.js";

/** @typedef {AssignmentSettings & {kind: KindName}} Draft */

/** @type {Record<string, string>} */
const HEADINGS = {
  lecture: t("New lecture"),
  homework: t("New homework"),
  puzzle: t("New puzzle"),
  practice: t("New practice set"),
  quiz: t("New quiz"),
  project: t("New project"),
};
const CLOSING = {
  title: t("Close this assignment now?"),
  text: t(
    "The work done so far is collected and graded. Students with an extension can continue. To reopen the assignment, change its dates.",
  ),
  submit: t("Close now"),
};

const MAX_TITLE = 80;
const publicLessons = choices.lessons;
const showList = () => void (location.hash = "assignments");

/**
 * Return the median points of the course's assignments of a kind, or else of all of them, if it has any.
 * @param {AssignmentSummary[]} assignments
 * @param {KindName} kind
 */
function usualPoints(assignments, kind) {
  const graded = assignments.filter(({ possible }) => possible > 0);
  const alike = graded.filter((each) => each.kind === kind);
  const points = (alike.length > 0 ? alike : graded).map(({ possible }) => possible).sort((a, b) => a - b);
  return points.at((points.length - 1) >> 1);
}

/**
 * @param {AssignmentSummary[]} others
 * @param {KindName} kind
 * @param {string} [lessonId] the material to assign
 * @returns {Draft}
 */
function newDraft(others, kind, lessonId) {
  const lesson = choices.lessons.find(({ id }) => id === lessonId);
  const options = lesson ? { lesson: lesson.id, scenario: lesson.scenarios[0].id } : {};
  const due = kind === "lecture" ? null : inAWeek(Date.now());
  const weights = { ...choices.weights[kind], total: usualPoints(others, kind) ?? choices.weights[kind].total };
  return { ...ASSIGNMENT_DEFAULTS, kind, due, closes: due, weights, options };
}

/**
 * @param {Draft} draft
 * @param {AssignmentSummary} [saved] the assignment to change, unless it is a new one
 * @param {boolean} [showsAll] whether to show the rarely used settings too
 */
function assignmentForm(draft, saved, showsAll = false) {
  const { kind } = draft;
  // These values are sent as the user has entered them.
  const state = { title: draft.title };
  let lastProposed = draft.title ? null : "";
  // The lesson cannot change once students may have worked with it.
  const isFixed = saved && (kind === "homework" || (kind === "lecture" && saved.state !== "scheduled"));
  const options = isFixed ? null : OPTION_FIELDS[kind]({ ...(!saved && { trust_reports: false }), ...draft.options });
  const dates = kind === "lecture" ? null : dateFields(draft, !saved);
  const weights = weightFields(kind, draft.weights, showsAll, options?.chosen ?? (() => scenariosOf(draft.options)));
  const grading = gradingOptions(kind, draft.options, showsAll);
  const lecture = kind === "lecture" ? lectureFields(draft.options) : null;
  const optionValues = () => ({ ...options?.values(), ...lecture?.values(), ...grading.values() });
  const initial = { options: optionValues(), weights: weights.values() };

  function add() {
    const filled = Object.fromEntries(Object.entries(weights.values()).filter(([, value]) => value !== null));
    const body = { kind, ...state, ...dates?.values(), options: optionValues(), weights: filled };
    return sendWithPreview("POST", "/assignments", body);
  }
  const change = (/** @type {AssignmentSummary} */ { id, version }) =>
    sendWithPreview("PATCH", `/assignments/${id}`, {
      version,
      ...changedValues(draft, state),
      ...dates?.changes(),
      options: changedValues(initial.options, optionValues()),
      weights: changedValues(initial.weights, weights.values()),
    });

  /** Return the title's field, which follows the chosen content until the user types another title. */
  function titleField() {
    const proposed = options?.title?.().slice(0, MAX_TITLE) ?? "";
    if (state.title === lastProposed) state.title = lastProposed = proposed;
    const hint = t("Students see this title, and it's the column name in exports.");
    return field(t("Title"), state, "title", { required: true, maxlength: MAX_TITLE, hint });
  }

  return createForm({
    fields: (draw) => [
      options?.view(draw) ?? muted(describeLesson(draft.options)),
      kind === "quiz" &&
      hint(
        t("Unless you supervise it, a quiz is open-book: students can look things up and try a problem in the sandbox. They can also solve puzzles by trial and error, because the lab tells them when they reach the goal."),
      ),
      dates?.dueField(),
      titleField(),
      weights.totalField(),
      lecture?.view(draw),
      foldedFields(
        dates ? t("More dates, late work and points") : tc("assignment", "Points"),
        // Only the form for a new assignment is short. Whoever edits one has come for the details.
        draft.title !== "",
        dates?.more(),
        fieldset(tc("assignment", "Points"), weights.view(), grading.view(draw)),
      ),
      weights.summary(),
      saved && saved.graded > 0 &&
      hint(
        t(
          "{n:student has|students have} a score. If you change the dates, the content or the points, their work is graded again. Corrected scores keep their percentage.",
          { n: saved.graded },
        ),
      ),
    ],
    submit: saved ? t("Save") : t("Add to the course"),
    buttons: linkButton(t("Cancel"), "#assignments"),
    async onSubmit() {
      if (!await (saved ? change(saved) : add())) return;
      say(t("Saved."));
      showList();
    },
  }).node;
}

/**
 * @param {Context} context
 * @param {AssignmentDocument} assignment
 */
function actions({ course, isOwner }, { id, kind, title, state }) {
  const path = `/assignments/${id}`;
  const deletion = {
    title: t("Delete “{title}”?", { title }),
    text: t(
      "All work and grades for this assignment will be permanently deleted. Corrections and changed scores stay in the record of changes.",
    ),
    submit: t("Delete the assignment"),
  };
  const leave = course.is_implicit ? () => location.replace(at("/classroom")) : showList;
  async function close() {
    const { due } = /** @type {AssignmentDocument} */ (await api("GET", path));
    const now = Math.floor(Date.now() / 1000);
    const dates = { closes: now, ...(due !== null && due > now && { due: now }) };
    return await sendWithPreview("PATCH", path, dates) ?? false;
  }
  return html`
    ${linkButton(tc("assignment", "Duplicate"), `#assignments/${id}/copy`)}
    ${state === "open" && kind !== "lecture" && button(CLOSING.submit, () => confirmAction(CLOSING, close, showList))}
    ${isOwner && button(t("Delete"), () => confirmAction(deletion, () => api("DELETE", path), leave))}
  `;
}

/**
 * Return the view. Its form is made once, so that a refresh keeps what was typed.
 * @param {unknown} head
 * @param {Draft} draft
 * @param {AssignmentSummary} [saved]
 * @param {boolean} [showsAll]
 */
const formView = (head, draft, saved, showsAll) =>
  html`${backLink("#assignments", t("Assignments"))}${head}${guard([], () => assignmentForm(draft, saved, showsAll))}`;

/** @param {Context} context */
export async function assignmentView(context) {
  const [id, kind, lessonId] = context.args;
  const material = /** @type {MaterialSummary[]} */ (await api("GET", "/material"));
  choices.lessons = [...publicLessons, ...material.flatMap(({ lesson }) => lesson ?? [])];
  if (id === "new" && Object.hasOwn(OPTION_FIELDS, kind)) {
    const head = html`${viewHead(HEADINGS[kind])}<p class="view-lead">${KIND_SUMMARIES[kind]}</p>`;
    return formView(head, newDraft(context.course.assignments, /** @type {KindName} */ (kind), lessonId));
  }
  const assignment = context.course.assignments.find((each) => each.id === id);
  if (!assignment) throw new ApiError("unknown_assignment", t("This course has no such assignment."));
  if (kind === "copy") {
    const title = t("{title} (copy)", { title: assignment.title }).slice(0, MAX_TITLE);
    return formView(viewHead(HEADINGS[assignment.kind]), { ...assignment, title });
  }
  return formView(
    viewHead(assignment.title, actions(context, assignment)),
    assignment,
    assignment,
    context.course.is_implicit,
  );
}
