// The roster: who is in the course, and who has opened it.

/** @import { Gradebook } from "../../../generated/grades.js" */
/** @import { Student } from "../../../generated/people.js" */
/** @import { Column, Filters } from "./student_table.js" */
/** @import { Context } from "./view.js" */

import { button } from "../../../page/buttons.js";
import { html } from "../../../page/html.js";
import { openDialog } from "../../shared/dialog.js";
import { field, fieldRow } from "../../shared/fields.js";
import { IDENTIFIER_LABELS } from "../labels.js";
import { t, tc } from "../../../words/translate.js";
import { api } from "../page.js";
import { emptyList, factLine } from "../templates.js";
import { uploadRoster } from "./roster_upload.js";
import { createStudentTable } from "./student_table.js";
import { viewHead } from "./view.js";

const IDENTIFIERS = /** @type {const} */ (["sis_id", "login", "email"]);

/** @type {Filters} */
const FILTERS = {
  all: { label: t("All students"), matches: () => true },
  waiting: { label: t("Not joined yet"), matches: ({ joined, dropped }) => !joined && !dropped },
  unlisted: { label: t("Not on the uploaded roster"), matches: ({ listed }) => !listed },
  dropped: { label: t("Dropped"), matches: ({ dropped }) => dropped },
};

const table = createStudentTable(t("Students"), FILTERS);

/** @param {Student} student */
export const standingOf = ({ dropped, joined, listed }) =>
  factLine([
    dropped ? t("Dropped") : joined ? t("Joined") : t("Not joined yet"),
    !listed && t("Not on the uploaded roster"),
  ]);

/**
 * @param {string} title
 * @param {(student: Student) => string} text
 * @returns {Column}
 */
const textColumn = (title, text) => ({ title, cell: (row) => html`<td>${text(row)}</td>`, sortKey: text });

/**
 * Return the editable part of a roster entry.
 * @param {Partial<Student>} student
 */
export const studentState = ({ name = "", sis_id = "", login = "", email = "" }) => ({ name, sis_id, login, email });

/** @param {ReturnType<typeof studentState>} state */
export const studentFields = (state) => [
  field(tc("person", "Name"), state, "name", { required: true, maxlength: 200 }),
  fieldRow(IDENTIFIERS.map((key) => field(IDENTIFIER_LABELS[key], state, key, { maxlength: 200 }))),
];

/** @param {Context} context */
function addStudent({ refresh }) {
  const state = studentState({});
  openDialog(t("Add a student"), {
    fields: () => studentFields(state),
    submit: t("Save"),
    onSubmit: () => api("POST", "/students", state),
    onDone: refresh,
  });
}

/** @param {Context} context */
export async function rosterView(context) {
  const { students } = /** @type {Gradebook} */ (await api("GET", "/gradebook"));
  const head = viewHead(t("Students"), [
    button(t("Add a student"), () => addStudent(context)),
    button(t("Upload a roster"), () => uploadRoster(context, students), { look: "primary" }),
  ]);
  const noStudents = context.course.self_enrol || context.course.is_implicit
    ? t("The roster is empty. Students appear here when they join with the link.")
    : t("The roster is empty, so nobody can join yet.");
  const identifiers = IDENTIFIERS.filter((key) => students.some((student) => student[key])).map((key) =>
    textColumn(IDENTIFIER_LABELS[key], (student) => student[key])
  );
  const columns = [...identifiers, textColumn(t("Status"), standingOf)];
  return html`${head}${students.length > 0 ? table(students, columns) : emptyList(noStudents)}`;
}
