// The dialog that assigns a puzzle from the sandbox in a course, and then shows the link for students.

/** @import { CourseList, ListedCourse } from "../../generated/course.js" */
/** @import { AssignedPuzzle } from "../../generated/puzzle_homework.js" */

import { ask, KEY_HINT } from "../../api/client.js";
import { button } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { html } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { readText, writeText } from "../../page/storage.js";
import { dateIn, inAWeek, shownDate, typedDate, zoneName } from "../../words/dates.js";
import { t } from "../../words/translate.js";
import { dialogField } from "../shared/dialog.js";
import { fieldId, parts } from "../shared/fields.js";
import { createLiveForm, FieldError } from "../shared/form.js";
import { authenticate } from "../shared/instructor.js";
import { muted } from "../shared/templates.js";
import { courseUrl } from "../shared/way_back.js";
import { TERM_S } from "./course_fields.js";

const LAST_CHOSEN = "puzzle-course";
const NEW = "";
const MAX_TITLE = 80;

/** Return the courses that the client teaches, with the last one chosen first, and whether they may create one. */
async function fetchCourses() {
  const { courses, may_create } = /** @type {CourseList} */ (await ask("GET", "/courses"));
  const last = readText(LAST_CHOSEN);
  const taught = courses.filter(({ role }) => role !== "student");
  return { courses: taught.sort((a, b) => Number(b.id === last) - Number(a.id === last)), hasKey: may_create };
}

/**
 * Create a course that anyone with its link can join.
 * @param {string} title
 * @param {number|null} due
 * @returns {Promise<ListedCourse>}
 */
function createCourse(title, due) {
  const ends = Math.max(Math.floor(Date.now() / 1000) + TERM_S, due ?? 0);
  return ask("POST", "/courses", { title, owner: t("Instructor"), ends, time_zone: zoneName() });
}

/** @param {string} text the author's file */
export async function assignPuzzle(text) {
  let [{ courses, hasKey }] = await Promise.all([fetchCourses(), fetchSheet("lecture_move")]);
  if (document.querySelector(".assign-puzzle")) return;
  const state = { course: courses[0]?.id ?? NEW, title: t("My course"), due: typedDate(inAWeek(Date.now())), key: "" };
  /** @type {{course: ListedCourse, title: string, due: number|null}|null} */
  let added = null;
  const chosen = () => courses.find(({ id }) => id === state.course);
  const needsKey = () => !hasKey && !chosen();
  const zone = () => chosen()?.time_zone || zoneName();

  async function assign() {
    const due = dateIn(state.due, zone());
    if (due !== null && due * 1000 <= Date.now()) {
      throw new FieldError(fieldId(state, "due"), t("Choose a due date in the future."));
    }
    if (needsKey()) {
      await authenticate(state.key);
      const count = courses.length;
      ({ courses, hasKey } = await fetchCourses());
      // The key has revealed courses, so the instructor chooses first.
      if (courses.length > count) return void (state.course = courses[0].id);
    }
    const course = chosen() ?? await createCourse(state.title, due);
    // After a refusal, the next attempt must not create another course.
    if (!chosen()) courses.unshift(course);
    state.course = course.id;
    const options = /** @type {AssignedPuzzle} */ (await ask("POST", `/courses/${course.id}/puzzles`, { text }));
    const title = [...options.name || t("Puzzle")].slice(0, MAX_TITLE).join("");
    await ask("POST", `/courses/${course.id}/assignments`, { kind: "puzzle", title, due, accept_late: false, options });
    writeText(LAST_CHOSEN, course.id);
    added = { course, title, due };
  }

  function choices() {
    const entries = [...courses.map(({ id, title }) => [id, title]), [NEW, t("A new course")]];
    return [
      html`<h2>${t("Assign in a course")}</h2>`,
      muted(t("Each student gets different server names. The course doesn't keep your solution.")),
      dialogField(t("Course"), state, "course", { choices: entries }),
      !chosen() && dialogField(t("Title of the course"), state, "title", { maxlength: MAX_TITLE, required: true }),
      dialogField(t("{label} ({zone})", { label: t("Due"), zone: zone() }), state, "due", { type: "datetime-local" }),
      needsKey() &&
      dialogField(t("Instructor key"), state, "key", {
        type: "password",
        hint: KEY_HINT,
        required: true,
        autofocus: true,
      }),
    ];
  }

  /** @param {NonNullable<typeof added>} done */
  function result({ course, title, due }) {
    const link = { url: location.origin + courseUrl(course.id, false) };
    const says = due === null
      ? t("Students can start “{title}” now.", { title })
      : t("Students can start “{title}” now. It's due {date}.", { title, date: shownDate(due, zone()) });
    const select = (/** @type {{target: HTMLInputElement}} */ { target }) => target.select();
    return [
      html`<h2>${t("Added to “{title}”", { title: course.title })}</h2>`,
      html`<p role="status">${says}</p>`,
      course.platform
        ? muted(
          t("To send its grades to {platform}, add the puzzle's file there as a link instead.", {
            platform: course.platform,
          }),
        )
        : html`<div @focusin="${select}">${dialogField(t("Link for students"), link, "url", { readonly: true })}</div>`,
    ];
  }

  const close = () => dialog.close();
  const content = () =>
    html`
      ${parts(added ? result(added) : choices())}
      <p class="move-t" role="alert"></p>
      <div class="ways">
        ${button(added ? t("Close") : t("Cancel"), close)}
        ${button(added ? t("Go to the course") : t("Assign"), null, {
          look: "primary",
          type: "submit",
          autofocus: !needsKey(),
        })}
      </div>
    `;
  const submit = async () => added ? location.assign(courseUrl(added.course.id, true)) : await assign();
  const dialog = showDialog("movec assign-puzzle", createLiveForm("", content, submit).node);
}
