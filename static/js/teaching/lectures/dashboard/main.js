// Entry point of the lecture dashboard.

/** @import { LectureDocument } from "../../../generated/lecture_frames.js" */
/** @import { Dash, DashView, DashAction } from "./view_types.js" */

import { at } from "../../../page/base.js";
import { linkButton } from "../../../page/buttons.js";
import { html, icon, mount, render } from "../../../page/html.js";
import { clauses, list } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { offerSignOut } from "../../shared/sign_out.js";
import { ApiError, ask, withErrorIn } from "../../../api/client.js";
import { dashboardOf, labOf, lecturePath } from "../../shared/addresses.js";
import { emptyPage, renderPage } from "../../shared/templates.js";
import { setClock } from "../../../page/server_clock.js";
import { showCode, showExplainedLink } from "../../shared/link_dialog.js";
import { dashOf } from "./model.js";
import { createGrid } from "./grid.js";
import { createHead } from "./header.js";
import { openQuestionDialog } from "./question_dialog.js";
import { LectureSocket } from "../socket.js";
import { openMove } from "../move_dialog.js";
import { openProblemChooser } from "../problem/chooser.js";
import { createProblemPanel } from "../problem/panel.js";
import { createLectureNotes, createNotes } from "./notes.js";
import { createPace } from "./progress.js";
import { createPolls } from "./polls.js";
import { createDeletionNotice } from "../../shared/retention.js";
import { linkToCourse } from "../../shared/way_back.js";
import { applyFrame, lostCountdown, presents, scenarioTitle } from "../document.js";
import { createTools } from "./toolbar.js";

const MEMBERS_GONE = new Set([4401, 4404]);
const SAY_MS = 1500;
/** After a draw, wait this many times its duration before the next one, up to a limit. */
const REST = 4;
const LONGEST_WAIT_MS = 800;

const page = /** @type {HTMLElement} */ (document.getElementById("lecture"));
const id = decodeURIComponent(location.hash.slice(1));

/**
 * Replace the dashboard with the reason why it cannot be shown.
 * @param {string} title
 * @param {string} says
 */
function showError(title, says) {
  const open = linkButton(t("Start a lecture"), at("/classroom"), { look: "primary" });
  renderPage(emptyPage(title, says, [open, linkButton(t("Join a lecture"), at("/join"))]), page);
}

const showGone = () => showError(t("There is no such lecture"), t("It may have ended or been deleted."));

/** Announce a message to screen readers. Messages that arrive close together are batched. */
const say = (() => {
  const node = /** @type {HTMLElement} */ (document.getElementById("polite"));
  /** @type {string[]} */
  let waiting = [];
  return (/** @type {string} */ says) => {
    if (waiting.length === 0) {
      setTimeout(() => {
        node.textContent = waiting.slice(-3).join(" ");
        waiting = [];
      }, SAY_MS);
    }
    waiting.push(says);
  };
})();

/** Create the button that shows the join code and the number of members. */
function createCode() {
  const node = mount(html`<div class="session"></div>`);
  document.getElementById("session")?.replaceWith(node);
  return {
    /** @param {Dash} dash */
    update({ over, code, link, students: { length: n } }) {
      const label = clauses([t("Enlarge the code {code}", { code }), t("{n:student|students} in the lecture", { n })]);
      const content = html`
        <button class="codeb" type="button" @click="${() => showCode(id, code, link, say)}">
          <span class="vh">${label}</span>
          <span class="faint">${t(
            "Join",
          )}</span><span class="code">${code}</span><b class="head-count num">${icon("users")}${n}</b>
        </button>
      `;
      node.hidden = over;
      render(content, node);
    },
  };
}

/** @param {DashAction} action */
async function runAction(action) {
  const member = "member" in action && action.member ? `/members/${encodeURIComponent(action.member)}` : "";
  const handlers = {
    follow: () => ask("PATCH", lecturePath(id), { follow_me: on }),
    freeze: () => ask("PATCH", lecturePath(id), { frozen: on }),
    lock: () => ask("PATCH", lecturePath(id), { locked: on }),
    hide_names: () => ask("PATCH", lecturePath(id), { names_hidden: on }),
    control: () => ask("POST", lecturePath(id, "/control"), { member: "member" in action ? action.member : null }),
    reveal: () =>
      ask("POST", lecturePath(id, "/reveal"), { question: "question" in action ? action.question : "", revealed: on }),
    present: () => ask("POST", lecturePath(id, `${member}/role`), { role: on ? "presenter" : "learner" }),
    remove: () => ask("POST", lecturePath(id, `${member}/remove`), {}),
    ticket: async () => {
      const { ticket, minutes } = await ask("POST", lecturePath(id, `${member}/ticket`), {});
      const name = known?.rows?.find((row) => "member" in action && row.id === action.member)?.name ?? "";
      const link = `${location.origin}${at("/join")}#ticket=${id}.${ticket}`;
      const text = t("It works only once and expires in {minutes} minutes.", { minutes });
      showExplainedLink(lecturePath(id, "/qr"), t("{name} can rejoin with this link", { name }), text, link, say);
    },
    show: () => ask("POST", lecturePath(id, `${member}/show`), {}),
    forget: () => ask("POST", lecturePath(id, `${member}/forget`), {}),
    call: async () => {
      await ask("POST", lecturePath(id, "/call"), {});
      say(t("Everybody was called back."));
    },
    close: () =>
      ask("POST", lecturePath(id, "/vote"), {
        question: "question" in action ? action.question : "",
        seconds: "seconds" in action ? action.seconds : null,
        hold: true,
      }),
    closed_vote: () => "path" in action && ask("POST", lecturePath(id, action.path), { question: action.question }),
    invent: () => openQuestionDialog(id),
    pose: () => openProblemChooser(id),
    hand: () => ask("POST", lecturePath(id, `${member}/hand`), { up: false }),
    move: () => known && openMove(id, known),
    end: () => ask("POST", lecturePath(id, "/end"), {}),
    delete: async () => {
      await ask("DELETE", lecturePath(id), {});
      location.replace(at("/classroom"));
    },
  };
  const on = "on" in action ? action.on : true;
  await withErrorIn(trouble, async () => await handlers[action.type]());
}

const trouble = mount(html`<div class="trouble" role="alert"></div>`);

/**
 * The earlier scenario that is shown instead of the current one, if any.
 * @type {Pick<LectureDocument, "lesson"|"rows"|"splits">|null}
 */
let earlier = null;

/** @param {number|null} round */
async function showRound(round) {
  await withErrorIn(
    trouble,
    async () => earlier = round === null ? null : await ask("GET", lecturePath(id, `/rounds/${round}`)),
  );
  draw();
}

/** @returns {DashView[]} */
function createViews() {
  const layout = html`
    <div></div>
    ${trouble}
    <section class="dashboard-problem" aria-label="${t("Practice problem")}" hidden></section>
    <details class="notes lecture-notes" open hidden></details>
    <section class="notes" aria-label="${t("Notes")}" hidden></section>
    <div class="cl-top">
      <section class="pace" aria-label="${t("Where the class is")}"></section>
      <section class="dist" aria-label="${t("Question")}"></section>
    </div>
    <div class="sg-tools"></div>
    <section class="gridsec" id="students" aria-label="${t("Students and goals")}" tabindex="0"></section>
  `;
  renderPage(layout, page);
  const part = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (page.querySelector(selector));
  const [head, problem, pace] = ["div", ".dashboard-problem", ".pace"].map(part);
  const panel = createProblemPanel(id, { isPrivate: true });
  const selectStudents = createTools(part(".sg-tools"), draw, (round) => void showRound(round));
  const [answers, table] = [createPolls(part(".dist"), runAction), createGrid(part("#students"), runAction)];
  return [
    createCode(),
    { update: ({ course }) => linkToCourse(course, true) },
    createHead(head, runAction, {
      lab: labOf(id),
      projector: labOf(id, { mode: "projector" }),
      grades: at(`/api${lecturePath(id, "/grades")}`),
      traces: at(`/api${lecturePath(id, "/traces")}`),
    }),
    { update: (dash) => void (pace.hidden = dash.steps === 0) },
    createPace(pace),
    createDeletionNotice(head.querySelector(".cl-save") ?? head, id),
    {
      update() {
        problem.hidden = !known || !panel.update(known);
        render(problem.hidden ? null : panel.node, problem);
      },
    },
    createLectureNotes(part(".lecture-notes"), id),
    createNotes(part("section.notes")),
    {
      update: (dash) => {
        const shown = earlier && known
          ? { ...dashOf({ ...known, ...earlier, view: null }, lineState, ""), over: true }
          : dash;
        answers.update(shown);
        table.update(selectStudents(shown));
      },
    },
  ];
}

/** @type {LectureDocument|null} */
let known = null;
/** @type {"open"|"lost"} */
let lineState = "open";
/** @type {DashView[]} */
let views = [];
let asked = false;
let drawn_ms = 0;
let took_ms = 0;

function drawNow() {
  asked = false;
  if (!known) return;
  const began_ms = performance.now();
  if (views.length === 0) views = createViews();
  const dash = dashOf(known, lineState, location.origin + at(""));
  document.title = `${dash.group || dash.title} | Orbital Raft`;
  for (const view of views) view.update(dash);
  // Force layout, so that the measured time includes it.
  void page.offsetHeight;
  drawn_ms = performance.now();
  took_ms = drawn_ms - began_ms;
}

/** Schedule one draw for all pending changes. Throttling keeps the page responsive in a class of hundreds. */
function draw() {
  if (asked) return;
  asked = true;
  const wait_ms = Math.min(LONGEST_WAIT_MS, drawn_ms + REST * took_ms - performance.now());
  setTimeout(() => requestAnimationFrame(drawNow), Math.max(0, wait_ms));
}

/**
 * @param {LectureDocument|null} before
 * @param {LectureDocument} now
 */
function announceNewMembers(before, now) {
  if (!before?.rows || !now.rows) return;
  const there = new Set(before.rows.map((row) => row.id));
  const names = now.rows.filter((row) => !there.has(row.id)).map((row) => row.name);
  if (names.length > 0) say(t("{names} joined.", { names: list(names) }));
}

/**
 * @param {LectureDocument|null} before
 * @param {LectureDocument} now
 */
function announceMove(before, now) {
  if (before && before.me.room.room !== now.me.room.room) {
    say(t("The class is now at {title}.", { title: scenarioTitle(now.lesson) }));
  }
}

/** Fetch the lecture. A non-member who has the instructor key becomes an owner, so presenters can switch devices. */
async function enter() {
  try {
    return await ask("GET", lecturePath(id));
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== "not_a_member") throw error;
    await ask("POST", lecturePath(id, "/owner"), {});
    return await ask("GET", lecturePath(id));
  }
}

async function start() {
  if (!id) return location.replace(at("/classroom"));
  try {
    known = await enter();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (error.status === 404 || error.status === 410) return showGone();
    return showError(
      t("You aren't signed in to this lecture"),
      t("Open it with the instructor key, or join it with its code."),
    );
  }
  if (known && !presents(known)) return location.replace(labOf(id));
  void offerSignOut();
  setClock(known?.now_ms);
  draw();
  const line = new LectureSocket(id, {
    frame: (frame) => {
      if (frame.type === "over" && frame.code === "removed") {
        known = null;
        return showError(t("Someone else is running this lecture"), frame.says);
      }
      const before = known;
      known = applyFrame(known, frame);
      if (known) announceNewMembers(before, known);
      if (known) announceMove(before, known);
      const lost = lostCountdown(before, frame);
      if (lost) render(lost, trouble);
      draw();
    },
    line: (state, code) => {
      if (MEMBERS_GONE.has(code)) return showGone();
      lineState = state === "lost" ? "lost" : "open";
      draw();
    },
  });
  line.connect();
}

addEventListener(
  "hashchange",
  () => location.hash !== `#students` && dashboardOf(id) !== at(`/class${location.hash}`) && location.reload(),
);
await start();
