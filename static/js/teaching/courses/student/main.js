// Entry point of the student's page: what is due, scores and feedback.

/** @import { Announcement } from "../../../generated/assignments.js" */
/** @import { Grade, StudentPage } from "../../../generated/grades.js" */
/** @import { Welcome } from "../../../generated/people.js" */

import { onRejection } from "../../../api/client.js";
import { button, linkButton } from "../../../page/buttons.js";
import { lectureDate, setTimeZone } from "../../../words/dates.js";
import { at } from "../../../page/base.js";
import { claimCode } from "../../../page/code_owners.js";
import { html, keyed, repeat } from "../../../page/html.js";
import { shownPoints } from "../../../words/numbers.js";
import { t, tc } from "../../../words/translate.js";
import { reviewOf } from "../../shared/addresses.js";
import { courseDeletion } from "../../shared/retention.js";
import { warning } from "../../shared/templates.js";
import { dateFacts, gradeCard, isUnfinished } from "../grade_card.js";
import { api, coursePath, drawPage, follow, main, poll, reporting, say, showError, signInFromLink } from "../page.js";
import { emptyList, rowTitle } from "../templates.js";
import { accountButtons, identityLine } from "./account.js";
import { droppedPage } from "./dropped.js";
import { handInProject } from "./hand_in.js";
import { identifyForm } from "./identify.js";

/**
 * Return the button that leads into an assignment, if the student can do anything there.
 * @param {Grade} grade
 * @param {string} path
 */
function entryButton(grade, path) {
  const { assignment: { kind, title, options, target }, state, status } = grade;
  const isNew = ["none", "missing", "excused"].includes(status) && grade.computed === null && !grade.awaits_hand_in;
  const isPrimary = state === "open" &&
    (!["graded", "handed_in"].includes(status) || kind === "lecture" || isUnfinished(grade) || grade.in_progress);
  const create = (/** @type {string} */ label, /** @type {() => unknown} */ click) =>
    button(label, click, { look: isPrimary && "primary", subject: title });
  const enter = reporting(() => follow(`${path}/open`));
  if (kind === "project") {
    const onDone = () => showGrades().then(() => say(t("Your project was handed in.")));
    return state === "open" && options.source !== "gradescope" &&
      create(t("Hand in"), reporting(() => handInProject(grade, path, onDone)));
  }
  if (kind === "lecture" && state === "closed") {
    return linkButton(t("Review this lecture"), reviewOf(target), { subject: title });
  }
  if (kind === "lecture") return state === "open" && create(t("Join"), enter);
  if (state === "open") return create(isNew ? t("Start") : t("Continue"), enter);
  return state === "closed" && !isNew && create(t("Review"), enter);
}

/** @param {Grade|Announcement} item */
function card(item) {
  if (!("assignment" in item)) return html`<li class="grade-card">${rowTitle(item.title, dateFacts(item))}</li>`;
  const path = `/me/assignments/${item.assignment.id}`;
  const { kind, title } = item.assignment;
  const download = kind === "puzzle" && item.submitted_at !== null &&
    linkButton(t("Download my work"), at(`/api${coursePath}${path}/puzzle/archive`), { subject: title, download: "" });
  return gradeCard(item, path, html`${download}${entryButton(item, path)}`);
}

/**
 * @param {string} title
 * @param {(Grade|Announcement)[]} items
 */
function section(title, items) {
  const cards = repeat(items, (item) => "assignment" in item ? item.assignment.id : item, card);
  return items.length > 0 &&
    html`
      <section aria-label="${title}">
        <h2>${title}</h2>
        <ul class="card course-list">${cards}</ul>
      </section>
    `;
}

/**
 * Order a running lecture first, and the rest by due date.
 * @param {Grade} grade
 */
const urgency = ({ assignment, due }) => (assignment.kind === "lecture" ? 0 : due ?? Number.MAX_SAFE_INTEGER);

/**
 * Order what is coming up by its due date, or by the date of the lecture.
 * @param {Grade|Announcement} item
 */
const comingDate = (item) =>
  item.due ?? ("assignment" in item ? lectureDate(item.assignment.options) : item.starts ?? item.opens) ??
    Number.MAX_SAFE_INTEGER;

/**
 * Return a grade's state, but treat graded work as finished after its due date, even if late work is accepted.
 * @param {Grade} grade
 */
const phaseOf = (
  { state, due, points },
) => (state === "open" && points !== null && due !== null && due * 1000 < Date.now() ? "closed" : state);

/** @param {string} course the ID of the real course */
const previewNotice = (course) =>
  html`
    <p class="strip course-preview">
      <b>${t("You're viewing this as a student.")}</b>
      <span>${t("Nothing you do here affects the course or its gradebook.")}</span>
      ${linkButton(t("Leave the student view"), at(`/courses/${course}`))}
    </p>
  `;

const staffNotice = () =>
  html`
    <p class="strip">
      <span>${t("You teach this course. This is the first page your students see.")}</span>
      ${linkButton(t("Go to the course"), at(coursePath))}
    </p>
  `;

/** @param {StudentPage} page */
function gradesPage(page) {
  const { course, grades, announced, shown_total: total, shown_possible: possible } = page;
  const inPhase = (/** @type {Grade["state"]} */ wanted) => grades.filter((grade) => phaseOf(grade) === wanted);
  const deletion = courseDeletion(course);
  const sum = html`
    <p class="course-total">
      <b class="num">${`${shownPoints(total)} / ${shownPoints(possible)}`}</b>
      <span class="muted">${t("in work that is graded or missing")}</span>
    </p>
  `;
  const footer = html`<footer class="course-foot">${accountButtons(start)}<p class="faint">${deletion}</p></footer>`;
  return html`
    ${course.preview_of && previewNotice(course.preview_of)}
    <header class="course-head">
      <div><h1 tabindex="-1">${course.title}</h1>${!course.preview_of && identityLine(page, start)}</div>
      ${possible > 0 && sum}
    </header>
    ${course.expires_soon && warning(deletion, t("Save any reports you want to keep."))}
    ${grades.length + announced.length === 0 &&
      emptyList(t("There are no assignments yet. They will appear on this page."))}
    ${section(t("Open now"), inPhase("open").sort((a, b) => urgency(a) - urgency(b)))}
    ${section(t("Coming up"), [...inPhase("scheduled"), ...announced].sort((a, b) => comingDate(a) - comingDate(b)))}
    ${section(tc("assignments", "Finished"), inPhase("closed").reverse())}
    ${!course.preview_of && footer}
  `;
}

/** Fetch, draw and return the grades. */
async function showGrades() {
  const page = /** @type {StudentPage} */ (await api("GET", "/me"));
  setTimeZone(page.course.time_zone);
  const isOwn = !page.course.preview_of && page.student.request?.kind !== "release";
  if (isOwn) claimCode(page.course.id, page.student, page.former_ids);
  // The key removes one student's feedback when another's personal link is opened.
  drawPage(keyed(page.student.id, gradesPage(page)));
  poll(page.grades.some(({ status }) => status === "grading") ? showGrades : null);
  return page.grades;
}

/** Show the student's page, or redirect to the lecture or homework whose link brought them here. */
async function enter() {
  const target = new URLSearchParams(location.hash.slice(1)).get("open");
  history.replaceState(null, "", location.pathname);
  const wanted = (await showGrades()).find(({ assignment, state }) => assignment.target === target && state === "open");
  if (wanted) await reporting(() => follow(`/me/assignments/${wanted.assignment.id}/open`))();
}

async function start() {
  try {
    poll(null);
    const dropped = await signInFromLink("token").catch((error) => error.details?.dropped ?? Promise.reject(error));
    const welcome = /** @type {Welcome} */ (await api("GET", "/welcome"));
    document.title = `${welcome.title} | Orbital Raft`;
    const droppedId = dropped ?? welcome.dropped;
    if (droppedId) return drawPage(html`${welcome.is_staff && staffNotice()}${droppedPage(welcome, droppedId)}`);
    if (welcome.you !== null) return await enter();
    const form = identifyForm(welcome, () => enter().then(() => main.querySelector("h1")?.focus()));
    drawPage(html`${welcome.is_staff && staffNotice()}${form}`);
  } catch (error) {
    showError(error);
  }
}

addEventListener("hashchange", start);
// A lecture may have started, a score arrived, or the student been dropped, while they were elsewhere.
document.addEventListener("visibilitychange", () => {
  if (document.hidden || !main.querySelector(".course-you")) return;
  void onRejection(showGrades, (error) => error.code === "not_identified" ? start() : say(error.fullMessage));
});
await start();
