// Entry point of the list of the user's courses, with the form that creates one.

/** @import { CourseList, ListedCourse, RosterPreview } from "../shared/documents.js" */

import { ApiError, ask } from "../../api/client.js";
import { html, mount, render } from "../../page/html.js";
import { field } from "../shared/fields.js";
import { byId, createForm } from "../shared/form.js";
import { at } from "../../page/base.js";
import { t } from "../../words/translate.js";
import { muted } from "../shared/templates.js";
import { courseFields, courseState, courseValues } from "./course_fields.js";
import { courseLinks } from "./course_links.js";
import { tableChooser } from "../shared/table_files.js";
import { keepRoster } from "./pasted_roster.js";
import { createSchedule } from "./schedule.js";

const TERM_S = 120 * 86_400;
const KEY_INPUT = { look: "mono", type: "password", required: true, autocomplete: "current-password" };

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
  const state = { ...courseState({ title: "", ends: Date.now() / 1000 + TERM_S, asks: "name" }), owner: "", key: "" };
  const schedule = createSchedule(plans, courses.filter(({ role }) => role !== "student"), copied, (course) => {
    if (course) Object.assign(state, { title: state.title || course.title, asks: course.asks });
    form.draw();
  });
  const roster = mount(field(t("Roster (optional)"), { text: "" }, "text", {
    rows: 4,
    look: "mono",
    placeholder: t("Name, ID, Email"),
    hint: t("Paste it from a spreadsheet, Canvas or Moodle. Without one, anyone with the link can join."),
  }));
  const students = /** @type {HTMLTextAreaElement} */ (roster.querySelector("textarea"));
  const chooser = tableChooser(students);
  const keyHint = t("The server printed the key the first time it started.");
  const form = createForm({
    fields: () => [
      html`<h2>${t("Create a course")}</h2>`,
      courseFields(state),
      field(t("Your name"), state, "owner", {
        required: true,
        maxlength: 40,
        autocomplete: "name",
        hint: t("Students see it in lectures and next to your comments."),
      }),
      roster,
      chooser,
      schedule.fields(),
      !hasKey && field(t("Instructor key"), state, "key", { ...KEY_INPUT, hint: keyHint }),
    ],
    submit: t("Create the course"),
    async onSubmit() {
      if (!hasKey) await ask("POST", "/instructor", { key: state.key.trim() });
      const { path, assignments, last } = await schedule.values();
      const values = courseValues(state);
      const wanted = { ...values, ends: Math.max(values.ends ?? 0, last), owner: state.owner, assignments };
      const text = students.value;
      const { id } = await ask("POST", path, { ...wanted, self_enrol: !text.trim() });
      const isSaved = !text.trim() || await saveIfClear(id, text);
      // The course's own dialog shows what is unclear, and lets the instructor decide.
      if (!isSaved) keepRoster(id, text);
      location.assign(at(`/courses/${id}${isSaved ? "" : "#students"}`));
    },
  });
  return form.node;
}

/** Create the form with which an instructor sees all courses in a new browser. */
function keyForm() {
  const state = { key: "" };
  const form = createForm({
    fields: () => field(t("The key of this server"), state, "key", KEY_INPUT),
    submit: t("Show all courses"),
    async onSubmit() {
      await ask("POST", "/instructor", { key: state.key.trim() });
      await show();
    },
  });
  return html`<details><summary>${t("I have the instructor key")}</summary>${form.node}</details>`;
}

async function show() {
  try {
    const { courses, may_create } = /** @type {CourseList} */ (await ask("GET", "/courses"));
    const list = courses.length > 0 ? courseLinks(courses) : muted(
      may_create
        ? t("This server has no courses yet.")
        : t("This browser is not in any course. Open the link that your instructor gave you, or your personal link."),
    );
    render(html`<h2>${t("Your courses")}</h2>${list}${!may_create && keyForm()}`, byId("my-courses"));
    // Students and assistants come here only to find their courses.
    const offersForm = may_create || courses.length === 0 || copied !== null;
    render(offersForm ? creationForm(may_create, courses) : null, byId("new-course"));
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    render(html`<p class="trouble" role="alert">${error.whole}</p>`, byId("my-courses"));
  }
}

addEventListener("pageshow", ({ persisted }) => void (persisted && show()));
await show();
