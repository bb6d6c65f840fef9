// The lecture's practice problem: a student's form and verdict, or a presenter's controls and groups of answers.

/** @import { LectureDocument, ShownProblem } from "../../../generated/lecture_frames.js" */
/** @import { Group } from "./groups.js" */
/** @import { Part, Response, Verdict } from "../../../practice/types.js" */

import { ApiError, ask, onRejection } from "../../../api/client.js";
import { button } from "../../../page/buttons.js";
import { lecturePath } from "../../shared/addresses.js";
import { at } from "../../../page/base.js";
import { html, mount, render } from "../../../page/html.js";
import { fetchProblemSheets, fetchSheet } from "../../../page/load_stylesheet.js";
import { mountProblem } from "../../../practice/problem.js";
import { count } from "../../../words/numbers.js";
import { t, tc } from "../../../words/translate.js";
import { presents } from "../document.js";
import { openVote } from "../vote.js";
import { requestAutoplay } from "./autoplay.js";
import { openProblemChooser, poseProblem } from "./chooser.js";
import { drawGroups, firstToDiscuss } from "./groups.js";

/**
 * The problem, as app/teaching/lectures/problems.py sends it to this member.
 * @typedef {{part: Part & {type: string, level: number, title: string}, response: Response|null, verdict: Verdict|null,
 *   groups: Group[]|null}} Content
 */

const RETRY_MS = 3000;

/**
 * Return a value that changes whenever the member's content does.
 * @param {LectureDocument} known
 * @param {ShownProblem} problem
 */
function contentVersion(known, { question, closed, revealed, answered }) {
  // An answer that was sent in time may be stored after the vote has closed.
  const answers = presents(known)
    ? closed && answered
    : known.me.ballots.some((ballot) => ballot.question === question);
  return JSON.stringify([question, closed, revealed, known.me.role, answers]);
}

/**
 * @param {string} id of the lecture
 * @param {{isPrivate: boolean, onDraw?: () => void, extra?: unknown}} options A private panel is not on the projector,
 *   so it shows the groups before the reveal. `extra` is added to the header.
 */
export function createProblemPanel(id, { isPrivate, onDraw, extra }) {
  /** @type {LectureDocument|null} */
  let known = null;
  /** @type {Content|null} */
  let content = null;
  /** @type {ReturnType<typeof mountProblem>|null} */
  let mounted = null;
  /** @type {Promise<unknown>|null} */
  let sheets = null;
  let question = "";
  let version = "";
  let selectedGroup = "";
  let isBusy = false;
  let error = "";

  const path = (rest = "") => lecturePath(id, `/problems/${question}${rest}`);
  const node = mount(html`<div class="class-problem"></div>`);
  const body = mount(
    html`<div class="class-problem-body" tabindex="0" role="group" aria-labelledby="class-problem-title"></div>`,
  );
  const place = mount(html`<div class="class-problem-place"></div>`);
  /** @param {number|null} seconds */
  const close = (seconds) => run(() => ask("POST", lecturePath(id, "/vote"), { question, seconds }));

  /**
   * Run a presenter's action, and show why it failed. A double click runs it once.
   * @param {() => Promise<unknown>} action
   */
  async function run(action) {
    if (isBusy) return;
    isBusy = true;
    showError("");
    await onRejection(action, (failure) => showError(failure.fullMessage)).finally(() => isBusy = false);
  }

  /** @param {string} text */
  function showError(text) {
    error = text;
    draw();
  }

  /** @param {string} wanted the version to load. The result is dropped if a newer one is wanted by then. */
  async function load(wanted) {
    if (wanted !== version) return;
    try {
      const [loaded] = await Promise.all([
        ask("GET", path()),
        sheets ??= Promise.all([fetchProblemSheets(), fetchSheet("lecture_problem")]),
      ]);
      if (wanted !== version) return;
      content = loaded;
      error = "";
      showProblem();
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure;
      if (wanted !== version) return;
      showError(failure.fullMessage);
      if (failure.code === "unreachable" || failure.status >= 500) setTimeout(() => load(wanted), RETRY_MS);
    }
  }

  /** @param {import("../../../practice/types.js").Answer[]} answers */
  async function submit([{ response }]) {
    await ask("POST", path("/answer"), { response });
    return null;
  }

  /** @param {Group} group */
  function select({ name }) {
    selectedGroup = name;
    showProblem();
  }

  /**
   * @param {Group} group
   * @param {number} number
   */
  function play(group, number) {
    requestAutoplay(id);
    void run(() => ask("POST", path("/demonstration"), { group: group.name, number }));
  }

  /** Return the groups of answers that this member may see, and the selected one. */
  function visibleGroups() {
    const groups = isPrivate || known?.head.problem?.revealed ? content?.groups : null;
    return { groups, group: groups && (groups.find(({ name }) => name === selectedGroup) ?? firstToDiscuss(groups)) };
  }

  /** Redraw the problem, which discards an answer that has not been sent. */
  function showProblem() {
    const problem = known?.head.problem;
    if (!known || !problem || !content) return;
    const { part, response, verdict } = content;
    const result = visibleGroups().group ?? (verdict && { response, verdict });
    const mayAnswer = known.me.role === "learner" && !problem.closed && !response;
    const hadFocus = place.contains(document.activeElement);
    mounted?.destroy();
    mounted = mountProblem(
      place,
      part,
      result ? { results: [result] } : mayAnswer ? { submit, submitLabel: t("Send my answer") } : { sent: response },
    );
    draw();
    onDraw?.();
    if (hadFocus || (verdict && known.me.role === "learner")) mounted.focus();
  }

  /** Draw everything around the problem. */
  function draw() {
    const problem = known?.head.problem;
    if (!known || !problem) return;
    const { head } = known;
    const { closed, revealed, answered, graded } = problem;
    const teaches = presents(known);
    const { groups, group } = visibleGroups();
    const part = content?.part;
    const title = part ? t("{title} · level {level}", { title: part.title, level: part.level }) : t("Practice problem");
    const join = t("Join at {address}", { address: `${location.host}${at("/join")}` });
    const waiting = revealed ? "" : t("The vote is closed. Wait for the presenter to reveal the answer.");
    const status = !closed
      ? ""
      : teaches
      ? t("{n} of {of} answered", { n: count(answered), of: count(head.members) })
      : waiting;
    const until_ms = head.closing?.question === question ? head.closing.until_ms : null;
    const groupList = groups && group && drawGroups(groups, group, select, revealed ? play : null);
    render(html`${place}<div class="class-problem-groups" ?hidden="${!group}">${groupList}</div>`, body);
    render(
      html`
        <header>
          <h2 id="class-problem-title">${title}</h2>
          ${teaches && !isPrivate && html`<p class="class-problem-join">${join}<b class="code">${head.code}</b></p>`}
          ${extra}
        </header>
        ${body}
        <footer>
          <span class="chip">${graded ? tc("problem", "Graded") : tc("problem", "Not graded")}</span>
          <p class="class-problem-status num" role="status" .textContent="${status}"></p>
          ${!closed && openVote({ answered, of: head.members, until_ms, teaches }, close)}
          <p class="problem-error" role="alert" .textContent="${error}"></p>
          ${teaches && controls(problem, Boolean(head.demonstration))}
        </footer>
      `,
      node,
    );
  }

  /**
   * Draw the presenter's buttons.
   * @param {ShownProblem} problem
   * @param {boolean} isDemonstrating
   */
  function controls({ closed, revealed, graded }, isDemonstrating) {
    const command = (/** @type {string} */ says, /** @type {() => Promise<unknown>} */ action, look = "") =>
      button(says, () => run(action), { look });
    const reveal = () => ask("POST", lecturePath(id, "/reveal"), { question });
    const stop = () => ask("DELETE", lecturePath(id, "/demonstration"));
    const poseAnother = async () =>
      content && await poseProblem(id, content.part.type, content.part.level, Boolean(graded));
    return html`
      <div class="class-problem-controls">
        ${closed && !revealed && command(t("Reveal to class"), reveal, "primary")}
        ${isDemonstrating && command(t("Back to the answers"), stop, "primary")}
        ${closed && command(t("Another like this"), poseAnother)}
        ${closed && command(t("Choose another"), () => openProblemChooser(id))}
        ${command(t("Back to the scenario"), () => ask("POST", path("/dismiss"), {}))}
      </div>
    `;
  }

  return {
    node,
    body,
    /**
     * @param {LectureDocument} now
     * @returns {boolean} whether the lecture has a problem
     */
    update(now) {
      known = now;
      const problem = now.head.ended ? null : now.head.problem;
      if ((problem?.question ?? "") !== question) {
        question = problem?.question ?? "";
        version = selectedGroup = "";
        mounted?.destroy();
        content = mounted = null;
      }
      if (!problem) return false;
      draw();
      if (version !== contentVersion(now, problem)) void load(version = contentVersion(now, problem));
      return true;
    },
  };
}
