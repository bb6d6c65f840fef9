// The instructor's page for an assignment: its link, submissions and grades.

/** @import { Results, Row, Shares } from "../../generated/homework.js" */

import { at } from "../../page/base.js";
import { ApiError, ask as askServer, hasInstructorKey, withErrorIn } from "../../api/client.js";
import { button, iconButton, linkButton } from "../../page/buttons.js";
import { showExplainedLink, showLink } from "../shared/link_dialog.js";
import { byId } from "../shared/form.js";
import { deletionNotice } from "../shared/retention.js";
import { emptyPage, muted, renderPage, strip } from "../shared/templates.js";
import { linkToCourse } from "../shared/way_back.js";
import { classes, html, mount, render, repeat } from "../../page/html.js";
import { HOMEWORK_ERRORS } from "./errors.js";
import { describeTaken } from "./progress.js";
import { describeParts } from "../shared/shares.js";
import { count, shownPoints } from "../../words/numbers.js";
import { clauses, list } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { offerSignOut } from "../shared/sign_out.js";
import { setTimeZone, shownDate } from "../../words/dates.js";
import { openMenu } from "../shared/member_menu.js";

/** @type {Record<string, string>} */
const MISSING_COLUMN_ADVICE = {
  id: t(
    "This homework asks for student IDs, but these students don't have one on the roster. Paste a list with an id column under Gradebook, Students.",
  ),
  email: t(
    "This homework asks for email addresses, but these students don't have one on the roster. Paste a list with an email column under Gradebook, Students.",
  ),
};

const LOOK_EVERY_MS = 10_000;
const LOOK_WHILE_GRADING_MS = 2_000;
const MAX_UNFOLDED_NAMES = 20;
const page = byId("homework");
const id = decodeURIComponent(location.hash.slice(1));
/** The autograder contains the server's signing key, so a course's staff get it only with the instructor key. */
let hasKey = false;
const path = `/homework/${encodeURIComponent(id)}`;
const trouble = mount(html`<div class="trouble" role="alert"></div>`);
const say = (/** @type {string} */ says) => void render(says, byId("polite"));

/**
 * @param {"GET"|"POST"} method
 * @param {string} more
 * @param {Record<string, unknown>} [body]
 */
const ask = (method, more, body) => askServer(method, path + more, body, HOMEWORK_ERRORS);

/**
 * Run an action, and show a rejected request at the top of the page.
 * @param {() => Promise<unknown>} action
 */
const tried = (action) => withErrorIn(trouble, action);

/**
 * @param {string} label
 * @param {string} name of the route
 * @param {string} title
 */
const download = (label, name, title, look = "") =>
  linkButton(label, at(`/api${path}/${name}`), { look, title, icon: "download", download: true });

/** @param {Results} known */
function showCode({ code }) {
  const link = `${location.origin}${at("/homework")}#${code}`;
  showLink("/qr", t("Open this link"), html`<p class="link">${link.replace(/^https?:\/\//, "")}</p>`, link, say);
}

/**
 * Create the menu for a student who joined by name.
 * @param {Row} row
 */
function actionsFor({ id: member, name }) {
  async function letIn() {
    const { token } = await ask("POST", `/members/${member}/link`, {});
    const link = `${location.origin}${at("/homework")}#back=${id}.${token}`;
    const text = t("It opens this student's work. Don't give it to anyone else.");
    showExplainedLink("/qr", t("{name} can continue with this link", { name }), text, link, say);
  }
  const forget = () => tried(() => ask("POST", `/members/${member}/forget`, {}).then(look));
  const open = (/** @type {{currentTarget: HTMLElement}} */ event) =>
    openMenu(event.currentTarget, name, [
      ["link", tc("results letIn", "Let in on another device"), () => tried(letIn)],
      [
        "scissors",
        tc("results forget", "Delete all their work"),
        forget,
        tc("results forgetSure", "Press again to delete it"),
      ],
    ]);
  const label = tc("results actions", "Actions for {name}", { name });
  return iconButton("dots", label, open, { "aria-haspopup": "menu" });
}

/**
 * Return whether a student has done more than open the homework's page.
 * @param {Row} row
 */
const hasStarted = ({ handed_in, taken, points }) =>
  handed_in !== null || points !== null || Object.keys(taken).length > 0;

/**
 * Name the students who have not started. A long list is folded.
 * @param {string[]} names
 */
function notStarted(names) {
  if (names.length <= MAX_UNFOLDED_NAMES) {
    return muted(t("On the roster but not started: {names}.", { names: list(names) }));
  }
  const summary = t("{n:student|students} on the roster haven't started", { n: names.length });
  return html`
    <details class="muted">
      <summary>${summary}</summary>
      <p>${list(names)}</p>
    </details>
  `;
}

/**
 * @param {Row} row
 * @param {Results} known
 */
function rowOf(row, { scenarios, listed, in_course, course, shares }) {
  const remarks = [
    row.section,
    row.corrected && t("score corrected"),
    row.late > 0 && t("{days:day|days} late", { days: row.late }),
    row.handed_in !== null && row.ahead && t("has done more since"),
    row.files > 0 && t("from a file"),
    listed > 0 && !row.listed && t("not on the list"),
    row.deleted > 0 && t("{n:earlier attempt|earlier attempts} deleted", { n: row.deleted }),
    row.asks_deletion && t("asks you to delete their work; decide under Gradebook"),
    row.began_as.length > 0 && t("began as {names}", { names: list(row.began_as) }),
  ];
  const says = clauses(remarks.filter((remark) => typeof remark === "string"));
  const goals = scenarios.map(({ id }) => numberCell(row.taken[id] && describeTaken(row.taken[id], true)));
  return html`
    <tr>
      <th scope="row" title="${row.identity}"><div class="who"><b>${row.name}</b></div></th>
      ${shares && scoreCells(row, shares)}
      ${goals}
      <td>
        ${row.handed_in === null ? html`<span class="faint">${t("not yet")}</span>` : shownDate(row.handed_in)}
        ${says && html`<span class="small">${` · ${says}`}</span>`}
      </td>
      ${in_course && gradebookCell(row)}
      <td class="act">${!course && actionsFor(row)}</td>
    </tr>
  `;
}

/**
 * @param {unknown} content
 * @param {string|null} [title]
 */
const numberCell = (content, title) => html`<td class="num c" title="${title}">${content}</td>`;

/**
 * Draw the cells with the total, the points for problems and the right answers.
 * @param {Row} row
 * @param {Shares} shares
 */
function scoreCells({ points, handed_in }, shares) {
  const total = points
    ? html`<b>${
      t("{points} of {possible}", { points: shownPoints(points.points), possible: shownPoints(points.possible) })
    }</b>`
    : handed_in !== null && html`<span class="faint">${t("grading…")}</span>`;
  const right = points && handed_in !== null &&
    t("{points} of {possible}", { points: shownPoints(points.right), possible: shownPoints(shares.question_count) });
  return html`
    ${numberCell(total)}
    ${shares.problems > 0 &&
      numberCell(
        points &&
          t("{points} of {possible}", { points: shownPoints(points.problems), possible: shownPoints(shares.problems) }),
      )}
    ${numberCell(right, points && t("{answered:question|questions} answered", { answered: points.answered }))}
  `;
}

/**
 * Draw the table's two rows of headings. The scenarios share the heading of their goals.
 * @param {Results} known
 */
function headings({ scenarios, shares, in_course }) {
  const tall = (/** @type {unknown} */ title, look = "") =>
    html`<th scope="col" rowspan="2" class="${look}">${title}</th>`;
  const scores = shares
    ? [tc("results", "Points"), ...(shares.problems > 0 ? [t("Problem points")] : []), t("Right answers")]
    : [];
  const titles = scenarios.map(({ title }) =>
    html`<th scope="col" class="gh" title="${title}"><span>${title}</span></th>`
  );
  return html`
    <tr>
      ${tall(t("Student"))}
      ${scores.map((title) => tall(title, "c"))}
      <th scope="col" colspan="${scenarios.length}" class="hw-g">${t("Goals met")}</th>
      ${tall(t("Handed in"))}
      ${in_course && tall(t("Gradebook"))}
      ${tall(html`<span class="vh">${t("More")}</span>`, "act")}
    </tr>
    <tr>${titles}</tr>
  `;
}

/**
 * Draw the cell that shows a score and whether the platform's gradebook has received it.
 * @param {Row} row
 */
function gradebookCell({ score }) {
  if (!score) return html`<td></td>`;
  const points = t("{given} of {possible}", { given: shownPoints(score.given), possible: shownPoints(score.possible) });
  const state = score.told_at !== null ? t("arrived") : score.trouble ? t("not arrived") : t("on its way");
  return html`
    <td class="num" title="${score.trouble}">
      ${points}<span class="${classes("small", score.trouble && "late")}">${" "}${state}</span>
    </td>
  `;
}

/** The text in the search field, in lower case. */
let wanted = "";
let isGrading = false;

/**
 * Draw the students that match the search, sorted by name.
 * @param {Results} known
 */
function drawStudents(known) {
  const order = new Intl.Collator(undefined, { numeric: true });
  const rows = known.students.filter(({ name, identity, section }) =>
    `${name} ${identity} ${section}`.toLocaleLowerCase().includes(wanted)
  ).sort((a, b) => order.compare(a.name, b.name));
  const missing = known.missing.filter((name) => name.toLocaleLowerCase().includes(wanted));
  const table = html`
    <table class="${classes("sg", known.scenarios.length > 4 && "dense")}">
      <thead>${headings(known)}</thead>
      <tbody>${repeat(rows, ({ id }) => id, (row) => rowOf(row, known))}</tbody>
    </table>
  `;
  const nobody = html`
    <div class="nobody">
      <b>${t("Nobody has started yet")}</b>
      <span>${known.course ? t("Students open it from your course") : t("Give your students the link")}</span>
    </div>
  `;
  const search = (/** @type {{target: HTMLInputElement}} */ { target }) => {
    wanted = target.value.trim().toLocaleLowerCase();
    draw(known);
  };
  return html`
    <input
      class="input find"
      type="search"
      placeholder="${t("Find a student")}"
      aria-label="${t("Find a student")}"
      ?hidden="${known.students.length + known.missing.length < 10}"
      @input="${search}"
    />
    <div>
      <section class="gridsec" aria-label="${t("Student")}" tabindex="0">
        ${known.students.length > 0 ? table : nobody}
      </section>
      ${missing.length > 0 && notStarted(missing)}
      ${known.deleted > 0 && muted(t("Students have deleted {n:attempt|attempts}.", { n: known.deleted }))}
    </div>
  `;
}

/** @param {Results} known */
const drawShares = ({ shares }) =>
  shares?.total ? muted(t("What counts: {parts}.", { parts: describeParts(shares) })) : null;

/** @param {Results} known */
function drawActions(known) {
  const traces = download(t("All traces"), "handed-in", t("Everything that was handed in, with names"));
  const autograder = hasKey && !known.in_course && download(
    t("Autograder for Gradescope"),
    "autograder",
    t("Contains the server's signing key: don't share it with students"),
    "wide",
  );
  return html`
    ${!known.course && button(t("Show the link"), () => showCode(known), { look: "primary" })}
    ${linkButton(t("Gradebook"), at(`/api${path}/grades`))}
    ${traces}
    ${autograder}
  `;
}

/**
 * @param {number} handed
 * @param {number} came
 * @param {number} missing
 */
const describeProgress = (handed, came, missing) =>
  clauses([
    t("{n} handed in", { n: count(handed) }),
    came > handed && t("{n} working", { n: count(came - handed) }),
    missing > 0 && t("{n} not started", { n: count(missing) }),
  ]);

/** @param {Results} known */
function draw(known) {
  const { title, lesson, due, open, students, missing } = known;
  setTimeZone(known.time_zone);
  document.title = `${title} | Orbital Raft`;
  isGrading = known.shares !== null && students.some(({ handed_in, points }) => handed_in !== null && points === null);
  linkToCourse(known.course, true);
  const handed = students.filter(({ handed_in }) => handed_in !== null).length;
  const started = students.filter(hasStarted).length;
  const sameRun = t("At least two manually timed actions match to the microsecond. The points aren't affected.");
  const facts = [
    due === null ? t("No due date") : t("Due {date}", { date: shownDate(due) }),
    describeProgress(handed, started, missing.length + students.length - started),
    deletionNotice(known.expires_at),
  ];
  const unidentifiable = known.unidentifiable > 0 && strip(
    t("The roster can't identify {n:student|students}", { n: known.unidentifiable }),
    MISSING_COLUMN_ADVICE[known.asks],
  );
  const content = html`
    <header class="cl-h">
      <div>
        <span class="eyebrow">${lesson.title}</span>
        <h1>${title}</h1>
        ${muted(facts.join(". "))}
      </div>
      <div class="cl-a">${drawActions(known)}</div>
    </header>
    ${drawShares(known)}
    ${!open && strip(t("Closed"), t("Nobody can start or hand in work."))}
    ${unidentifiable}
    ${known.same_runs.map((names) =>
      strip(t("{names} handed in the same run, event for event.", { names: list(names) }), sameRun)
    )}
    ${trouble}
    <div class="hw-t">${drawStudents(known)}</div>
  `;
  renderPage(content, page);
}

const look = async () => draw(await ask("GET", "/results"));

/**
 * @param {string} title
 * @param {string} says
 */
const showError = (title, says) =>
  renderPage(emptyPage(title, says, linkButton(t("Teach"), at("/courses"), { look: "primary" })), page);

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
    return error.code === "instructor_only"
      ? showError(t("This page is for instructors"), t("Enter the instructor key to see it."))
      : showError(t("There is no such homework"), t("It may have been deleted."));
  }
  void poll();
}

addEventListener("hashchange", () => location.reload());
void offerSignOut();
await start();
