// The student's page for an assignment: identification, the scenarios, and submission.

/** @import { Own, Task } from "../../generated/homework.js" */

import { at } from "../../page/base.js";
import { ApiError, ask as askServer, onRejection, readText, withErrorIn } from "../../api/client.js";
import { watchDates } from "../../api/dates.js";
import { button, linkButton } from "../../page/buttons.js";
import { html, keyed } from "../../page/html.js";
import { assignedReading } from "../../page/reading.js";
import { scenarioPageOf } from "../shared/addresses.js";
import { field } from "../shared/fields.js";
import { byId, input } from "../shared/form.js";
import { confirmButton } from "../shared/confirm_button.js";
import { emptyPage, hint, muted, renderPage } from "../shared/templates.js";
import { enterThroughCourse, linkToCourse } from "../shared/way_back.js";
import { describeLateness } from "../../practice/deadline.js";
import { drawExercise } from "../../practice/exercises.js";
import { forgetAssigned, noteAssigned } from "../../page/assigned.js";
import { downloadHomework } from "./download.js";
import { HOMEWORK_ERRORS } from "./errors.js";
import { count, shownPoints } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { setTimeZone, shownDate, shownDeadline } from "../../words/dates.js";
import { describeTaken, describeUndecided } from "./progress.js";
import { drawWeights } from "./weights.js";
import { offerSignOut } from "../shared/sign_out.js";
import { identityForm } from "../shared/identity_form.js";

const IDENTITY_HINTS = {
  name: t("The name your instructor knows you by. It's included in your signed work."),
  id: t("Use what your university has on file. It's included in your signed work."),
  email: t("The one your university has on file. It's included in your signed work."),
};

const BACK = "back=";
const page = byId("homework");

/**
 * The state of the page: the student's work, and what its buttons have reported.
 * @typedef {Own & {isHandingIn?: boolean, scoreNote?: string, linkNote?: unknown, deletionNote?: string, downloadNote?: string}} State
 * @typedef {(changes: Partial<State>) => void} Update
 */
/** @type {State|null} */
let shown = null;
/** The homework whose dates are watched. */
let watched = "";

/**
 * @param {"GET"|"POST"|"PUT"} method
 * @param {string} path
 * @param {Record<string, unknown>} [body]
 */
const ask = (method, path, body) => askServer(method, `/homework${path}`, body, HOMEWORK_ERRORS);

/**
 * @param {string} title
 * @param {string} says
 */
function showError(title, says) {
  shown = null;
  renderPage(emptyPage(title, says), page);
}

/**
 * Create the page header, and set the document's title and time zone.
 * @param {Task & {days_late?: number, kept?: number}} task
 */
function head({ title, lesson, due, open, late_per_day, time_zone, days_late = 0, kept = 1 }) {
  setTimeZone(time_zone);
  const facts = [
    due === null ? t("No due date") : t("Due {date}", { date: shownDeadline(due) }),
    days_late > 0
      ? describeLateness(kept)
      : late_per_day > 0 && due !== null
      ? t("Late work loses {percent}% of its points per day.", { percent: count(late_per_day) })
      : "",
  ];
  document.title = `${title} | Orbital Raft`;
  const lead = open ? facts.filter(Boolean).join(". ") : t("This homework is closed.");
  return html`<header><p class="eyebrow">${lesson.title}</p><h1>${title}</h1>${muted(lead)}</header>`;
}

/**
 * Show the form that identifies a student who begins, or who has chosen the wrong name.
 * @param {Task & {accepts: import("../shared/identity_field.js").Kind[], names: string[], you: string|null}} task
 * @param {string} code
 */
function askWho(task, code) {
  const { accepts, asks, names, you } = task;
  const renaming = you !== null &&
    t("The name {identity} becomes free again. Your work so far moves to the name you choose.", { identity: you });
  const form = identityForm({
    header: html`${head(task)}${renaming && html`<p>${renaming}</p>`}`,
    footer: renaming && button(t("Cancel"), start),
    accepts,
    names,
    says: IDENTITY_HINTS[accepts[0] === asks ? asks : "id"],
    submit: t("Begin"),
    confirmation: (identity) => t("Press Begin again to continue as {identity}.", { identity }),
    send(identity, isConfirmed, isPicked) {
      // A student who declined all names in the picker needs no warning.
      const body = { identity, sure: isConfirmed || (names.length > 0 && !isPicked) };
      return you === null ? ask("POST", "/begin", { code, ...body }) : ask("PUT", `/${task.homework}/identity`, body);
    },
    onDone: showOwn,
  });
  form.id = "begin";
  shown = null;
  renderPage(form, page);
}

/** @param {Own} own */
function scenarios({ homework, scenarios: all, taken, exercises, lesson, shows_answers }) {
  const items = all.map(({ id, title, minutes, reading }) => {
    const known = taken[id];
    const href = at(`/lab?${new URLSearchParams({ homework, scenario: id })}`);
    const state = known
      ? describeTaken(known)
      : clauses([t("not started"), minutes > 0 && t("{n} min", { n: count(minutes) })]);
    const problems = exercises.filter(({ scenario }) => scenario === id).map((each) =>
      drawExercise(at(`/homework/${homework}/problems`), each)
    );
    const link = linkButton(known ? t("Continue") : t("Start"), href, { look: !known && "primary", subject: title });
    const steps = scenarioPageOf({ lesson: lesson.id, scenario: id }, { homework });
    const read = shows_answers && linkButton(t("Read all steps"), steps, { look: "ghost", subject: title });
    return html`
      <li>
        <div class="hw-r"><div><b>${title}</b><span class="faint">${state}</span></div>${read}${link}</div>
        ${reading && html`<p class="hw-reading">${assignedReading(reading)}</p>`}
        ${problems}
      </li>
    `;
  });
  return html`
    <section aria-label="${t("Scenarios")}">
      <ol class="hw-s">${items}</ol>
    </section>
  `;
}

/** @param {State} state */
function score({ homework, points, scoreNote = t("Computing your score…") }) {
  if (!points) return scoreNote;
  const values = { points: shownPoints(points.points), possible: shownPoints(points.possible) };
  return html`
    <b>${t("Your score: {points} of {possible}", values)}</b>
    <a href="${at(`/api/homework/${homework}/report`)}">${t("See your report")}</a>
  `;
}

/**
 * @param {State} state
 * @param {Update} update
 */
function handingIn(state, update) {
  const { homework, handed_in, ahead, files, due, open, isHandingIn } = state;
  const begun = Object.keys(state.taken).length > 0 || state.exercises.some(({ results }) => results.length > 0);
  const status = handed_in === null
    ? t("You haven't handed in anything yet.")
    : t("Handed in {date}.", { date: shownDate(handed_in) }) + (ahead ? ` ${t("You've done more since then.")}` : "");
  const advice = handed_in === null && due !== null
    ? t("Whatever you've done by the due date is handed in automatically.")
    : t("Everything you've done is handed in together. You can hand in again.");
  const label = isHandingIn ? t("Handing in") : handed_in === null ? t("Hand in") : t("Hand in again");
  const undecided = describeUndecided(state);
  async function handIn() {
    if (isHandingIn) return;
    update({ isHandingIn: true });
    await withErrorIn(byId("hand-in-error"), async () => showOwn(await ask("POST", `/${homework}/hand-in`, {})));
    update({ isHandingIn: false });
  }
  return html`
    <div class="hw-h" id="hand-in">
      <p role="status">
        <b>${status}</b>${" "}${files > 0 && t("{n:trace|traces} handed in as a file.", { n: files })}
      </p>
      ${handed_in !== null && html`<p class="hw-p" role="status">${score(state)}</p>`}
      ${undecided && html`<p class="strip">${undecided}</p>`}
      ${hint(advice)}
      <div class="trouble" id="hand-in-error" role="alert"></div>
      ${button(label, handIn, { look: ahead ? "primary big" : "big", disabled: !begun || !open })}
    </div>
  `;
}

/**
 * @param {State} state
 * @param {Update} update
 */
function otherWays(state, update) {
  const { homework, open, downloadNote } = state;
  const download = async () => update({ downloadNote: await downloadHomework(state) });
  /** @type {{file: File|null}} */
  const chosen = { file: null };
  const upload = async () =>
    chosen.file && showOwn(await ask("POST", `/${homework}/files`, { text: await readText(chosen.file) }));
  const chooser = field(t("Hand in a trace from another computer"), chosen, "file", {
    type: "file",
    id: "file",
    accept: ".jsonl,.json,.html,.txt",
    disabled: !open,
    hint: t("A file that ends in .trace.jsonl, or a page that the lab saved. It counts as unsigned."),
    onInput: () => withErrorIn(byId("file-error"), upload).then(() => input("file").value = ""),
  });
  return html`
    <details class="hw-o">
      <summary>${t("Other ways to hand in")}</summary>
      <p>${t("For Gradescope, download your signed work and upload it there.")}</p>
      ${button(t("Download my work"), () => withErrorIn(byId("file-error"), download))}
      <p class="field-h" role="status">${downloadNote}</p>
      ${chooser}
      <div class="trouble" id="file-error" role="alert"></div>
    </details>
  `;
}

/**
 * Return the personal link and the deletion of work. In a course, the student's own page has these.
 * @param {State} state
 * @param {Update} update
 */
function account({ homework, linkNote, deletionNote }, update) {
  async function copy() {
    const { token } = await ask("GET", `/${homework}/link`);
    const link = `${location.origin}${at("/homework")}#${BACK}${homework}.${token}`;
    const blocked = html`${t("This browser blocks copying. Here is the link:")}${" "}<code>${link}</code>`;
    update({ linkNote: await navigator.clipboard.writeText(link).then(() => t("Link copied."), () => blocked) });
  }
  async function forget() {
    if ((await ask("POST", `/${homework}/forget`, {})).requested) {
      return update({
        deletionNote: t("You've asked your instructor to delete your work. It counts until they agree."),
      });
    }
    forgetAssigned(homework);
    showError(t("Your work was deleted."), "");
  }
  const tryToForget = () => onRejection(forget, (error) => update({ deletionNote: error.fullMessage }));
  return html`
    <details class="hw-o">
      <summary>${t("Continue on another device")}</summary>
      <p>${t("Your personal link opens your work on any device. Don't share it.")}</p>
      ${button(t("Copy my personal link"), copy)}
      <p class="field-h" role="status">${linkNote}</p>
      ${confirmButton(t("Delete my work"), t("Click again to delete everything"), tryToForget)}
      <p class="field-h" role="status">${deletionNote ??
        t("Once you've started, this needs your instructor's approval.")}</p>
    </details>
  `;
}

/**
 * Create the line with the student's name, which they can correct until they hand in.
 * @param {Own} own
 */
function identityLine({ you, code, open, course, handed_in }) {
  const correct = () => ask("POST", "/look", { code }).then((task) => askWho(task, code), start);
  const notMe = open && !course && handed_in === null && button(t("This isn't me"), correct, { look: "sm" });
  return html`<p class="hw-you">${t("You are {identity}.", { identity: you })}${" "}${notMe}</p>`;
}

/** @param {Own} own */
function showOwn(own) {
  // Put the public code in the URL, so that the page can be reloaded and its link shared.
  history.replaceState(null, "", `#${own.code}`);
  linkToCourse(own.course, false);
  if (!own.course) void offerSignOut();
  shown = own;
  /** @type {Update} */
  function update(changes) {
    if (shown !== own) return;
    Object.assign(own, changes);
    const content = html`
      ${head(own)}${identityLine(own)}${scenarios(own)}${handingIn(own, update)}
      ${own.shares && drawWeights(own.shares)}${otherWays(own, update)}${!own.course && account(own, update)}
    `;
    renderPage(keyed(own, content), page);
  }
  update({});
  if (own.handed_in !== null && !own.points) {
    ask("GET", `/${own.homework}/score`)
      .then(({ points }) => update({ points, scoreNote: "" }), (error) => update({ scoreNote: error.message }));
  }
  noteAssigned(own);
  if (watched !== own.homework) watchDates(`/homework/${watched = own.homework}`, () => shown, refresh);
}

/** Fetch the student's work again, without resetting what they have opened on the page. */
async function refresh() {
  const own = shown;
  if (!own) return start();
  await onRejection(async () => {
    const current = await ask("GET", `/${own.homework}`);
    if (shown === own) showOwn(Object.assign(own, current));
  }, (error) => error.code !== "unreachable" && shown === own && showError(error.message, error.advice));
}

async function start() {
  const given = decodeURIComponent(location.hash.slice(1));
  if (!given) return showError(t("Open the homework link"), t("Your instructor has it."));
  try {
    if (given.startsWith(BACK)) {
      // Remove the personal link from the address bar, where others could read it.
      history.replaceState(null, "", location.pathname);
      const [id, ...token] = given.slice(BACK.length).split(".");
      return showOwn(await ask("POST", `/${id}/back`, { token: token.join(".") }));
    }
    const task = await ask("POST", "/look", { code: given });
    if (task.you === null && task.course) return enterThroughCourse(task.course, task.homework);
    if (task.you === null) return askWho(task, given);
    showOwn(await ask("GET", `/${task.homework}`));
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    showError(error.message, error.advice);
  }
}

addEventListener("hashchange", () => void start());
// Refresh the progress when the student returns from the lab.
addEventListener("pageshow", ({ persisted }) => void (persisted && start()));
document.addEventListener("visibilitychange", () => void (!document.hidden && shown && refresh()));
await start();
