// Entry point of the staff's page. The URL's fragment names the view, such as #gradebook or #students/ID.

/** @import { Course } from "../../../generated/course.js" */
/** @import { Welcome } from "../../../generated/people.js" */
/** @import { Context, View } from "./view.js" */

import { ApiError } from "../../../api/client.js";
import { button, linkButton } from "../../../page/buttons.js";
import { setTimeZone } from "../../../words/dates.js";
import { at } from "../../../page/base.js";
import { html, keyed, mount } from "../../../page/html.js";
import { courseDeletion, deletionLabel } from "../../shared/retention.js";
import { offerSignOut } from "../../shared/sign_out.js";
import { emptyPage, warning } from "../../shared/templates.js";
import { STAFF_ROLES } from "../labels.js";
import { t } from "../../../words/translate.js";
import { count } from "../../../words/numbers.js";
import { api, coursePath, draw, drawPage, poll, showError, showPath, signInFromLink } from "../page.js";
import { factLine } from "../templates.js";
import { assignmentView } from "./assignment_form.js";
import { assignmentsView } from "./assignments.js";
import { changesView } from "./changes.js";
import { gradebookView } from "./gradebook.js";
import { platformNotices } from "./platform_notices.js";
import { markingView } from "./marking.js";
import { materialView } from "./material.js";
import { requestStrips } from "./requests.js";
import { rosterView } from "./roster.js";
import { settingsView } from "./settings.js";
import { backButton } from "./single_assignment.js";
import { staffView } from "./staff.js";
import { studentView } from "./student.js";
import { understandingView } from "./understanding.js";

/** @type {Record<string, string>} */
const VIEW_LABELS = {
  assignments: t("Assignments"),
  material: t("Lessons"),
  gradebook: t("Gradebook"),
  understanding: t("Understanding"),
  students: t("Students"),
  staff: t("Staff"),
  changes: t("Changes"),
  settings: t("Settings"),
};

/** @type {Record<string, View>} */
const VIEWS = {
  assignments: (context) => (context.args.length > 0 ? assignmentView : assignmentsView)(context),
  marking: markingView,
  material: materialView,
  gradebook: gradebookView,
  understanding: understandingView,
  students: (context) => (context.args.length > 0 ? studentView : rosterView)(context),
  staff: staffView,
  changes: changesView,
  settings: settingsView,
};

/** @param {Course} course */
const viewsOf = ({ is_implicit }) =>
  Object.keys(VIEW_LABELS).filter((name) => !is_implicit || !["material", "settings"].includes(name));

const header = mount(html`<div></div>`);
const content = mount(html`<div class="course-view"></div>`);
/** Counts the redraws, so that a slow response cannot replace a newer view. */
let generation = 0;

/**
 * @param {Course} course
 * @param {string} current the name of the view
 */
function courseHeader(course, current) {
  const { title, you, students, joined, expires_at, expires_soon } = course;
  const facts = [
    you.name ? t("{name} ({role})", { name: you.name, role: STAFF_ROLES[you.role] }) : STAFF_ROLES[you.role],
    t("{n} of {all:student|students} joined", { n: count(joined), all: students }),
    deletionLabel(expires_at),
  ];
  const tabs = viewsOf(course).map((name) =>
    html`<a href="#${name}" aria-current="${name === current && "page"}">${VIEW_LABELS[name]}</a>`
  );
  const showStudentLink = () =>
    showPath(
      t("Open this link to join the course"),
      t("One link works for the whole term: lectures, homework and scores."),
      `${coursePath}/me`,
    );
  const advice = t(
    "Keep an export of the gradebook. An owner can postpone the deletion by moving the last day in Settings.",
  );
  return html`
    <header class="course-head">
      <div><h1>${title}</h1><p class="muted">${factLine(facts)}</p></div>
      ${course.is_implicit ? backButton(course) : !course.platform && button(t("Link for students"), showStudentLink)}
    </header>
    ${expires_soon && !course.is_implicit &&
      warning(courseDeletion(course), advice)}
    ${requestStrips(course, refresh)}
    <nav class="course-tabs" aria-label="${t("Parts of the course")}">${tabs}</nav>
  `;
}

/** @param {ApiError} error */
const trouble = ({ message, advice }) =>
  html`<div class="trouble" role="alert"><b>${message}</b>${advice}${button(t("Try again"), refresh)}</div>`;

async function refresh() {
  const own = ++generation;
  const { hash } = location;
  const [first, ...args] = hash.slice(1).split("/").map(encodeURIComponent);
  const name = Object.hasOwn(VIEWS, first) ? first : "assignments";
  poll(null);
  try {
    const course = /** @type {Course} */ (await api("GET"));
    if (own !== generation) return;
    setTimeZone(course.time_zone);
    const tab = name === "marking" ? "assignments" : name;
    draw(courseHeader(course, tab), header);
    document.title = `${VIEW_LABELS[tab]} | ${course.title} | Orbital Raft`;
    /** @type {Context} */
    const context = {
      course,
      isOwner: course.you.role === "owner",
      args: name === first ? args : [],
      refresh,
      refreshSoon: () => void (own === generation && poll(refresh)),
    };
    const view = await VIEWS[name](context);
    // The key keeps one student's or assignment's open parts and typed text out of the next one's view.
    if (own === generation) draw(keyed(hash, view), content);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (own === generation) draw(trouble(error), content);
  }
}

async function start() {
  try {
    await signInFromLink("invite");
    void offerSignOut();
    const { is_staff, you } = /** @type {Welcome} */ (await api("GET", "/welcome"));
    if (!is_staff && you !== null) return location.replace(at(`${coursePath}/me`));
    if (!is_staff) {
      return drawPage(
        emptyPage(
          t("This page is for the course's staff"),
          t("Open your invitation link, or enter the instructor key on the course list."),
          [linkButton(t("I am a student"), at(`${coursePath}/me`)), linkButton(t("All your courses"), at("/courses"))],
        ),
      );
    }
    await refresh();
    drawPage([header, platformNotices(refresh), content]);
  } catch (error) {
    showError(error);
  }
}

addEventListener("hashchange", async () => {
  if (!content.isConnected || location.hash.startsWith("#invite=")) return await start();
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
  await refresh();
  scrollTo(0, 0);
  const target = content.querySelector(".grade-card.current summary") ?? content.querySelector("h2");
  if (target instanceof HTMLElement) target.focus();
});
addEventListener("pageshow", ({ persisted }) => void (persisted && start()));
await start();
