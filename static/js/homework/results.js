// The instructor's page for an assignment: its link, submissions and grades.

/** @import { Results, Row, Shares } from "./documents.js" */

import { at } from "../page/base.js";
import { ask as askServer, ApiError, hasInstructorKey } from "../course/api.js";
import { showLink } from "../course/link_dialog.js";
import { byId } from "../course/form.js";
import { openGrades } from "../course/grades_dialog.js";
import { deletionNotice } from "../course/retention.js";
import { createConfirmButton } from "../course/confirm_button.js";
import { courseUrl, linkToCourse } from "../course/way_back.js";
import { el, icon, setText } from "../page/elements.js";
import { createPopup } from "../page/popup.js";
import { grading } from "../words/en_class.js";
import { scoring } from "../words/en_graded.js";
import { results as words, taking } from "../words/en_homework.js";
import { openChange } from "./change.js";
import { shownDate } from "../course/dates.js";

const LOOK_EVERY_MS = 10_000;
const LOOK_WHILE_GRADING_MS = 2_000;
const page = byId("homework");
const id = decodeURIComponent(location.hash.slice(1));
/** The route that draws QR codes. The staff of a course have their own, which needs no instructor key. */
let qrPath = "/qr";
/** The autograder contains the server's signing key, so a course's staff get it only with the instructor key. */
let hasKey = false;
const path = `/homework/${encodeURIComponent(id)}`;
const trouble = el("div", { class: "trouble", role: "alert" });
const say = (/** @type {string} */ says) => setText(byId("polite"), says);

/** @param {"GET"|"POST"|"PATCH"|"DELETE"} method @param {string} more @param {Record<string, unknown>} [body] */
const ask = (method, more, body) => askServer(method, path + more, body, taking.trouble);

/** Run a function and show an error at the top of the page if the server rejects its request. @param {() => Promise<void>} does */
async function tried(does) {
  try {
    await does();
    trouble.replaceChildren();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    trouble.replaceChildren(el("b", {}, error.message), error.then);
  }
}

/** @param {Results} known */
function showCode({ code }) {
  const link = `${location.origin}${at("/homework")}#${code}`;
  showLink(qrPath, words.linkTitle, [el("p", { class: "link" }, link.replace(/^https?:\/\//, ""))], link, say);
}

/** @param {Row} row @param {boolean} in_course */
function actionsFor({ id: member, name }, in_course) {
  const label = words.actions(name);
  const button = el("button", { class: "btn ghost icon", type: "button", "aria-label": label, title: label, "aria-haspopup": "menu" }, icon("dots"));
  const letIn = async () => {
    const { token } = await ask("POST", `/members/${member}/link`, {});
    const link = `${location.origin}${at("/homework")}#back=${id}.${token}`;
    showLink(qrPath, words.letInTitle(name), [el("p", { class: "link small" }, link), el("p", { class: "muted" }, words.letInSays)], link, say);
  };
  button.addEventListener("click", () => {
    const popup = createPopup(button, "memberm", page);
    const item = (/** @type {string} */ sign, /** @type {string} */ says) => el("li", { role: "menuitem", tabindex: -1 }, icon(sign), el("span", {}, says));
    const [link, forget] = [item("link", words.letIn), item("scissors", words.forget)];
    link.addEventListener("click", () => {
      popup.close();
      void tried(letIn);
    });
    forget.addEventListener("click", () => {
      const says = /** @type {Element} */ (forget.lastElementChild);
      if (says.textContent === words.forget) return void (says.textContent = words.forgetSure);
      popup.close();
      void tried(async () => {
        await ask("POST", `/members/${member}/forget`, {});
        await look();
      });
    });
    popup.fill(name, el("p", { class: "menu-h" }, el("b", {}, name)), el("ul", { role: "none" }, ...(in_course ? [] : [link]), forget));
    popup.open();
  });
  return button;
}

/** @param {Row} row @param {Results} known */
function rowOf(row, { scenarios, listed, in_course, course, shares }) {
  const remarks = [row.section, row.late > 0 && words.late_by(row.late), row.handed_in !== null && row.ahead && words.ahead, row.files > 0 && words.file, listed > 0 && !row.listed && words.notListed, row.deleted > 0 && words.deleted(row.deleted), row.began_as.length > 0 && words.beganAs(row.began_as)];
  const says = remarks.filter((remark) => typeof remark === "string" && remark !== "").join(", ");
  return el(
    "tr",
    {},
    el("th", { scope: "row", title: row.identity }, el("div", { class: "who" }, el("b", {}, row.name))),
    ...(shares ? scoreCells(row, shares) : []),
    ...scenarios.map(({ id: scenario }) => {
      const taken = row.taken[scenario];
      return el("td", { class: "num c" }, taken ? words.goals(taken.met, taken.goals) : "");
    }),
    el("td", {}, row.handed_in === null ? el("span", { class: "faint" }, words.not) : shownDate(row.handed_in), says && el("span", { class: "small" }, ` ${says}`)),
    ...(in_course ? [gradebookCell(row)] : []),
    el("td", { class: "act" }, !course && actionsFor(row, in_course)),
  );
}

/** Create the cells with the total, the points for problems and the right answers. @param {Row} row @param {Shares} shares */
function scoreCells({ points, handed_in }, shares) {
  const cell = (/** @type {string|null} */ text, title = "") => el("td", { class: "num c", title }, text);
  return [
    el("td", { class: "num c" }, points ? el("b", {}, scoring.outOf(points.points, points.possible)) : handed_in !== null && el("span", { class: "faint" }, scoring.pending)),
    ...(shares.problems > 0 ? [cell(points && scoring.outOf(points.problems, shares.problems))] : []),
    cell(points && scoring.outOf(points.right, shares.question_count), points ? scoring.answered(points.answered) : ""),
  ];
}

/** Create the table's two rows of headings. The scenarios share the heading of their goals. @param {Results} known */
function headings({ scenarios, shares, in_course }) {
  const tall = (/** @type {string|Node} */ title, kind = "") => el("th", { scope: "col", rowspan: 2, class: kind }, title);
  const { points, problems, answers, goals } = scoring.columns;
  const scores = shares ? [points, ...(shares.problems > 0 ? [problems] : []), answers] : [];
  return [
    el(
      "tr",
      {},
      tall(words.student),
      ...scores.map((title) => tall(title, "c")),
      el("th", { scope: "col", colspan: scenarios.length, class: "hw-g" }, goals),
      tall(words.state),
      in_course && tall(words.gradebook),
      tall(el("span", { class: "vh" }, words.more), "act"),
    ),
    el("tr", {}, ...scenarios.map(({ title }) => el("th", { scope: "col", class: "gh", title }, el("span", {}, title)))),
  ];
}

/** Create the cell that shows a score and whether the platform's gradebook has received it. @param {Row} row */
function gradebookCell({ score }) {
  if (!score) return el("td", {});
  const points = words.points(score.given, score.possible);
  const state = score.told_at !== null ? words.arrived : score.trouble ? words.notArrived : words.sending;
  return el("td", { class: "num", title: score.trouble }, points, el("span", { class: score.trouble ? "small late" : "small" }, ` ${state}`));
}

/** Return a notice for each reason why scores are not retried, with the students concerned. @param {Row[]} students */
function refusalNotices(students) {
  const resend = () => void tried(async () => draw(await ask("POST", "/scores", {})));
  return Object.entries(words.refusals).flatMap(([refusal, reason]) => {
    const names = students.filter(({ score }) => score?.refusal === refusal).map(({ name }) => name);
    if (names.length === 0) return [];
    const button = el("button", { class: "btn sm", type: "button", on: { click: resend } }, words.resend);
    return [el("p", { class: "strip" }, el("b", {}, words.refused(names)), el("span", {}, reason), button)];
  });
}

const find = el("input", { class: "input find", type: "search", placeholder: words.find, "aria-label": words.find });
const place = el("div");
let isGrading = false;

/** Draw the students that match the search, sorted by name. @param {Results} known */
function drawTable(known) {
  const wanted = find.value.trim().toLocaleLowerCase();
  const order = new Intl.Collator(undefined, { numeric: true });
  const rows = known.students.filter(({ name, identity, section }) => `${name} ${identity} ${section}`.toLocaleLowerCase().includes(wanted)).sort((a, b) => order.compare(a.name, b.name));
  const table = el("table", { class: known.scenarios.length > 4 ? "sg dense" : "sg" }, el("thead", {}, ...headings(known)), el("tbody", {}, ...rows.map((row) => rowOf(row, known))));
  const nobody = el("div", { class: "nobody" }, el("b", {}, words.nobody), el("span", {}, known.in_course || known.course ? words.nobodyInCourse : words.nobodySays));
  find.hidden = known.students.length < 10;
  place.replaceChildren(el("section", { class: "gridsec", "aria-label": words.student, tabindex: 0 }, known.students.length > 0 ? table : nobody), known.missing.length > 0 ? el("p", { class: "muted" }, words.missing(known.missing)) : "", known.deleted > 0 ? el("p", { class: "muted" }, words.deletions(known.deleted)) : "");
}

/** @param {Results} known */
function draw(known) {
  const { title, lesson, due, open, students, missing } = known;
  document.title = `${title} | Orbital Raft`;
  isGrading = known.shares !== null && students.some(({ handed_in, points }) => handed_in !== null && points === null);
  const button = (/** @type {string} */ says, /** @type {() => void} */ does, kind = "btn", title = "") => el("button", { class: kind, type: "button", title, on: { click: does } }, says);
  const change = (/** @type {Record<string, unknown>} */ body) => tried(async () => draw(await ask("PATCH", "", body)));
  const erase = createConfirmButton(words.erase, words.eraseSure, () => void tried(async () => {
    await ask("DELETE", "");
    location.replace(at("/classroom"));
  }));
  const handed = students.filter(({ handed_in }) => handed_in !== null).length;
  const traces = el("a", { class: "btn", href: at(`/api${path}/handed-in`), download: "", title: words.tracesSays }, icon("download"), words.traces);
  const autograder = hasKey && !known.in_course && el("a", { class: "btn wide", href: at(`/api${path}/autograder`), download: "", title: words.autograderSays }, icon("download"), words.autograder);
  linkToCourse(known.course, true);
  // A course manages the settings, students and grades of its homework.
  const ways = known.course ? el("div", { class: "cl-a" }, el("a", { class: "btn", href: `${courseUrl(known.course, true)}#gradebook` }, words.gradebook), traces, autograder) : el(
    "div",
    { class: "cl-a" },
    ...(known.in_course ? [] : [button(words.link, () => showCode(known), "btn primary")]),
    button(words.grades, () => void openGrades(path, known.has_problems)),
    traces,
    autograder,
    el("span", { class: "gap" }),
    button(words.change, () => openChange(known, change)),
    button(open ? words.close : words.reopen, () => void change({ open: !open })),
    erase,
  );
  const waiting = students.filter(({ score }) => score !== null && score.told_at === null && score.trouble !== "" && score.refusal === "").length;
  const facts = [due === null ? taking.noDate : taking.due(shownDate(due)), words.summary(handed, students.length, missing.length)];
  page.replaceChildren(
    el("header", { class: "cl-h" }, el("div", {}, el("span", { class: "eyebrow" }, lesson.title), el("h1", {}, title), el("p", { class: "muted" }, `${facts.join(". ")}. ${deletionNotice(known.expires_at)}`)), ways),
    ...(open ? [] : [el("p", { class: "strip" }, el("b", {}, words.closed), el("span", {}, words.closedSays))]),
    ...(waiting > 0 ? [el("p", { class: "strip" }, el("b", {}, words.waiting(waiting)), el("span", {}, words.waitingSays))] : []),
    ...(known.unidentifiable > 0 ? [el("p", { class: "strip" }, el("b", {}, words.unidentifiable(known.unidentifiable)), el("span", {}, words.unidentifiableSays[known.asks]))] : []),
    ...known.same_runs.map((names) => el("p", { class: "strip" }, el("b", {}, grading.sameRun(names)), el("span", {}, words.sameRunSays))),
    ...refusalNotices(students),
    trouble,
    el("div", { class: "hw-t" }, find, place),
  );
  drawTable(known);
  find.oninput = () => drawTable(known);
}

let drawn = "";

async function look() {
  const known = /** @type {Results} */ (await ask("GET", "/results"));
  if (known.course) qrPath = `/courses/${known.course}/qr`;
  const now = JSON.stringify(known);
  // Do not redraw while a menu is open, because that would remove it.
  if (now !== drawn && !document.querySelector(".menu:not([hidden])")) {
    drawn = now;
    draw(known);
  }
}

/** @param {string} title @param {string} says */
const showError = (title, says) =>
  page.replaceChildren(el("div", { class: "oops" }, el("h1", {}, title), el("p", { class: "oops-t" }, says), el("p", { class: "hero-a" }, el("a", { class: "btn primary", href: at("/classroom") }, words.toClassroom))));

async function poll() {
  while (true) {
    await new Promise((resolve) => setTimeout(resolve, isGrading ? LOOK_WHILE_GRADING_MS : LOOK_EVERY_MS));
    if (document.visibilityState === "visible") await look().catch(() => {});
  }
}

async function start() {
  try {
    hasKey = await hasInstructorKey();
    await look();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return error.code === "instructor_only" ? showError(words.notYours, words.notYoursSays) : showError(words.gone, words.goneSays);
  }
  void poll();
}

addEventListener("hashchange", () => location.reload());
await start();
