// The Teach page's list of the user's courses, and its form that creates one.

/** @import { CourseList, ListedCourse } from "../../generated/course.js" */

import { ApiError, ask, KEY_HINT } from "../../api/client.js";
import { html, render } from "../../page/html.js";
import { field, foldedFields } from "../shared/fields.js";
import { byId, createForm } from "../shared/form.js";
import { at } from "../../page/base.js";
import { zoneName } from "../../words/dates.js";
import { t } from "../../words/translate.js";
import { authenticate } from "../shared/instructor.js";
import { offerSignOut } from "../shared/sign_out.js";
import { muted } from "../shared/templates.js";
import { courseState, courseValues, settingFields, TERM_S, titleField } from "./course_fields.js";
import { courseLinks } from "./course_links.js";
import { createRosterField } from "../shared/roster_field.js";
import { createSchedule } from "./schedule.js";

const KEY_INPUT = { look: "mono", type: "password", required: true, autocomplete: "current-password", hint: KEY_HINT };

const newCourse = document.getElementById("new-course");
const plans = JSON.parse(newCourse?.dataset.plans ?? "[]");
const copied = new URLSearchParams(location.hash.slice(1)).get("copy");

/**
 * @param {boolean} hasKey
 * @param {ListedCourse[]} courses
 */
function creationForm(hasKey, courses) {
  const initial = courseState({
    title: "",
    ends: Date.now() / 1000 + TERM_S,
    asks: "identifier",
    time_zone: zoneName(),
  });
  const state = { ...initial, owner: "", key: "" };
  const taught = courses.filter(({ role }) => role !== "student");
  const schedule = createSchedule(plans, taught, copied, () => state.time_zone, (course) => {
    if (course) {
      const time_zone = course.time_zone || state.time_zone;
      // A list of names is never copied, because it was the default of earlier versions.
      const asks = course.asks === "name" ? initial.asks : course.asks;
      Object.assign(state, { title: state.title || course.title, asks, time_zone });
    }
    form.draw();
  });
  const students = createRosterField({
    id: "roster-text",
    label: t("Roster (optional)"),
    hint: t("Paste it from a spreadsheet, Canvas or Moodle. Without one, anyone with the link can join."),
  });
  const defaultOwner = t("Instructor");
  const form = createForm({
    fields: () => [
      html`<h2 class="vh">${t("Create a course")}</h2>`,
      titleField(state),
      schedule.fields(),
      foldedFields(t("Roster"), false, students.node),
      foldedFields(
        t("Your name, time zone and other settings"),
        false,
        field(t("Your name"), state, "owner", {
          maxlength: 40,
          autocomplete: "name",
          placeholder: defaultOwner,
          hint: t("Students see it in lectures and next to your comments."),
        }),
        settingFields(state, {
          zoneHint: t("All dates use this time zone."),
          onZoneChange: schedule.followZone,
        }),
      ),
      !hasKey && field(t("Instructor key"), state, "key", KEY_INPUT),
    ],
    submit: t("Create the course"),
    async onSubmit() {
      const { text: roster, choices } = students.confirmed();
      if (!hasKey) await ask("POST", "/instructor", { key: state.key.trim() });
      const { path, assignments, last } = await schedule.values();
      const values = courseValues(state);
      const owner = state.owner.trim() || defaultOwner;
      const wanted = { ...values, ends: Math.max(values.ends ?? 0, last), owner, assignments };
      const { id } = await ask("POST", path, { ...wanted, roster, choices, self_enrol: !roster.trim() });
      location.assign(at(`/courses/${id}`));
    },
  });
  return form.node;
}

/** Create the form with which an instructor sees all courses and lectures in a new browser. */
function keyForm() {
  const state = { serverKey: "" };
  const form = createForm({
    fields: () => field(t("Instructor key"), state, "serverKey", KEY_INPUT),
    submit: t("Show all courses and lectures"),
    async onSubmit() {
      await authenticate(state.serverKey);
      await show();
    },
  });
  // The form beside this one has a field for the key too, and a password manager should see only one.
  /** @param {Event & {target: HTMLDetailsElement}} event */
  const toggle = ({ target }) => target.open ? target.append(form.node) : form.node.remove();
  return html`
    <details @toggle="${toggle}">
      <summary>${t("I have the instructor key")}</summary>
    </details>
  `;
}

async function show() {
  void offerSignOut();
  try {
    const { courses, may_create } = /** @type {CourseList} */ (await ask("GET", "/courses"));
    const list = courses.length > 0 ? courseLinks(courses) : muted(
      may_create ? t("This server has no courses yet.") : t(
        "This browser isn't signed in to any course. Open your personal link or the link your instructor gave you.",
      ),
    );
    render(html`<h2>${t("Your courses")}</h2>${list}${!may_create && keyForm()}`, byId("my-courses"));
    // Students and assistants come here only to find their courses.
    const offersForm = may_create || courses.length === 0 || copied !== null;
    if (newCourse) render(offersForm ? creationForm(may_create, courses) : null, newCourse);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    render(html`<p class="trouble" role="alert">${error.fullMessage}</p>`, byId("my-courses"));
  }
}

addEventListener("pageshow", ({ persisted }) => void (persisted && show()));
await show();
