// Entry point of the list of the user's courses, with the form that creates one.

/** @import { CourseList, ListedCourse, RosterPreview } from "../shared/documents.js" */

import { ApiError, ask } from "../../api/client.js";
import { byId } from "../shared/form.js";
import { at } from "../../page/base.js";
import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { courseFields } from "./course_fields.js";
import { courseLinks } from "./course_links.js";
import { createForm, field, textArea, textInput } from "./forms.js";
import { tableChooser } from "../shared/table_files.js";
import { keepRoster } from "./pasted_roster.js";
import { scheduleFields } from "./schedule.js";
import { muted } from "../shared/parts.js";

const TERM_S = 120 * 86_400;

const plans = JSON.parse(byId("new-course").dataset.plans ?? "[]");
const copied = new URLSearchParams(location.hash.slice(1)).get("copy");

/** Save a new course's roster unless it needs a decision, and return whether it was saved. @param {string} id @param {string} text */
async function saveIfClear(id, text) {
  try {
    const { notes, is_guessed, problem, rows } = /** @type {RosterPreview} */ (
      await ask("PUT", `/courses/${id}/roster`, { text, preview: true })
    );
    if (notes.length > 0 || is_guessed || problem || rows.some(({ result }) => result === "refused")) return false;
    await ask("PUT", `/courses/${id}/roster`, { text });
    return true;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return false;
  }
}

/** @param {boolean} hasKey @param {ListedCourse[]} courses */
function creationForm(hasKey, courses) {
  const course = courseFields({ title: "", ends: Date.now() / 1000 + TERM_S, asks: "name" });
  const schedule = scheduleFields(plans, courses.filter(({ role }) => role !== "student"), copied, course.copy);
  const owner = textInput({ required: true, maxlength: 40, autocomplete: "name" });
  const students = textArea({ class: "input mono", placeholder: t("Name, ID, Email") });
  const key = textInput({ class: "input mono", type: "password", required: true, autocomplete: "current-password" });
  return createForm({
    fields: [
      el("h2", {}, t("Create a course")),
      ...course.nodes,
      field(t("Your name"), owner, t("Students see it in lectures and next to your comments.")),
      field(
        t("Roster (optional)"),
        students,
        t("Paste it from a spreadsheet, Canvas or Moodle. Without one, anyone with the link can join."),
      ),
      tableChooser(students),
      ...schedule.nodes,
      !hasKey && field(t("Instructor key"), key, t("The server printed the key the first time it started.")),
    ],
    submit: t("Create the course"),
    async onSubmit() {
      if (!hasKey) await ask("POST", "/instructor", { key: key.value.trim() });
      const { path, assignments, last } = await schedule.values();
      const values = course.values();
      const wanted = { ...values, ends: Math.max(values.ends ?? 0, last), owner: owner.value, assignments };
      const text = students.value;
      const { id } = await ask("POST", path, { ...wanted, self_enrol: !text.trim() });
      const isSaved = !text.trim() || await saveIfClear(id, text);
      // The course's own dialog shows what is unclear, and lets the instructor decide.
      if (!isSaved) keepRoster(id, text);
      location.assign(at(`/courses/${id}${isSaved ? "" : "#students"}`));
    },
  });
}

/** Create the form with which an instructor sees all courses in a new browser. */
function keyForm() {
  const key = textInput({ class: "input mono", type: "password", required: true, autocomplete: "current-password" });
  const form = createForm({
    fields: [field(t("The key of this server"), key)],
    submit: t("Show all courses"),
    async onSubmit() {
      await ask("POST", "/instructor", { key: key.value.trim() });
      await show();
    },
  });
  return el("details", {}, el("summary", {}, t("I have the instructor key")), form);
}

async function show() {
  try {
    const { courses, may_create } = /** @type {CourseList} */ (await ask("GET", "/courses"));
    const list = courses.length > 0 ? courseLinks(courses) : muted(
      may_create
        ? t("This server has no courses yet.")
        : t("This browser is not in any course. Open the link that your instructor gave you, or your personal link."),
    );
    byId("my-courses").replaceChildren(el("h2", {}, t("Your courses")), list, ...(may_create ? [] : [keyForm()]));
    // Students and assistants come here only to find their courses.
    const offersForm = may_create || courses.length === 0 || copied !== null;
    byId("new-course").replaceChildren(offersForm ? creationForm(may_create, courses) : "");
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    byId("my-courses").replaceChildren(el("p", { class: "trouble", role: "alert" }, error.whole));
  }
}

addEventListener("pageshow", ({ persisted }) => void (persisted && show()));
await show();
