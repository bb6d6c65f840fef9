// The lab during a puzzle that is assigned in a course: its due date, the button that hands it in, and its mark.

/** @import { OwnPuzzle } from "../../generated/puzzle_homework.js" */
/** @import { Lab, Listeners } from "../../room/lab.js" */
/** @import { View, ViewModel } from "../../types/view.js" */

import { ApiError, ask, onRejection, withErrorNotice } from "../../api/client.js";
import { watchDates } from "../../api/dates.js";
import { button, linkButton } from "../../page/buttons.js";
import { html, icon } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { describeLateness } from "../../practice/deadline.js";
import { finishWriting } from "../../room/actions/puzzle.js";
import { NoRoom } from "../../room/session.js";
import { setTimeZone, shownDate, shownDeadline } from "../../words/dates.js";
import { shownPoints } from "../../words/numbers.js";
import { t, tc } from "../../words/translate.js";
import { commentHeading } from "../shared/comments.js";
import { showFormDialog } from "../shared/dialog.js";
import { muted } from "../shared/templates.js";
import { courseCrumbs, courseUrl } from "../shared/way_back.js";

const MANY_BRANCHES = 8;
const MANY_EVENTS = 10_000;

export class PuzzleHomework {
  /** @type {View[]} */
  views = [];
  saveWork = undefined;
  /** @type {Lab|null} */
  #lab = null;
  #course;
  #path;
  #own;

  /**
   * @param {string} course
   * @param {string} path the assignment's, relative to /api
   * @param {OwnPuzzle} own
   * @param {{room: string, key: string}} seat
   */
  constructor(course, path, own, seat) {
    this.#course = course;
    this.#path = path;
    this.#own = own;
    this.seat = seat;
  }

  /**
   * Return the listeners unchanged, because a puzzle does not intercept frames.
   * @param {Listeners} listeners
   */
  between(listeners) {
    return listeners;
  }

  /** @param {Lab} lab */
  begin(lab) {
    this.#lab = lab;
    const parents = courseCrumbs(this.#course, false);
    lab.uiState.inAssignment = { votes: false, whyNot: "", begins: "", splits: new Map(), goOn: null, parents };
    this.#show(this.#own);
    const refresh = () => onRejection(async () => this.#show(await ask("GET", `${this.#path}/puzzle`)), () => {});
    watchDates(this.#path, () => this.#own, refresh);
  }

  /** Ask, and then replace the room with a new one. That helps if it has reached its limit of events. */
  beginAnew = () =>
    showFormDialog(t("Start over?"), {
      fields: () => muted(t("Your runs and notes here are deleted. A run that reaches the goal is handed in first.")),
      submit: t("Start over"),
      onSubmit: () => ask("POST", `${this.#path}/puzzle/room`, { anew: true }).then(() => location.reload()),
    });

  /** @param {OwnPuzzle} own */
  #show(own) {
    const lab = /** @type {Lab} */ (this.#lab);
    this.#own = own;
    setTimeZone(own.time_zone);
    lab.uiState.puzzleControls = (vm) => this.#controls(vm);
    lab.changed();
  }

  /** @param {ViewModel} vm */
  #controls({ puzzle, notes, standing, branches, edge }) {
    const { open, due, handed_in, days_late, kept, possible } = this.#own;
    const facts = [
      t("Worth {n:point|points}.", { n: possible }),
      !open && t("This puzzle is closed, so work here doesn't count."),
      open && handed_in === null && tc("working saved", "Your work is saved."),
      open && due !== null && `${t("Due {date}", { date: shownDeadline(due) })}.`,
      open && due !== null && (days_late > 0 ? describeLateness(kept) : t("Your latest work is collected then.")),
    ];
    const isReady = Boolean(puzzle?.best_branch) && (!puzzle?.explain || Boolean(notes?.length)) && handed_in === null;
    // “Start again” is enough, unless the room is read-only or nears its limits.
    const mayReplace = open && (standing || branches.length >= MANY_BRANCHES || edge.position >= MANY_EVENTS);
    return html`
      ${this.#mark()}
      ${handed_in !== null && html`
        <div class="puzzle-verdict puzzle-handed-in">
          <p>${icon("check")}${t("Handed in {date}.", { date: shownDate(handed_in) })}</p>
        </div>
      `}
      ${open && button(t("Hand in"), () => this.#handIn(), { look: isReady && "primary" })}
      <div class="puzzle-dates">
        <p class="muted" role="status">${facts.filter(Boolean).join(" ")}</p>
        ${linkButton(t("Back to the course"), courseUrl(this.#course, false), { look: "sm ghost", icon: "chevl" })}
        ${mayReplace && button(t("Delete my runs…"), this.beginAnew, { look: "sm ghost" })}
      </div>
    `;
  }

  #mark() {
    const { mark, marking, explanation_points } = this.#own;
    if (!mark || (mark.points === null && !mark.comment)) return null;
    const values = { points: shownPoints(mark.points ?? 0), possible: shownPoints(explanation_points) };
    return html`
      <div class="puzzle-mark">
        ${mark.points !== null && html`<p><b>${t("Explanation: {points} of {possible} points", values)}</b></p>`}
        ${mark.comment && html`
          <p class="muted">${commentHeading(mark, marking)}</p>
          <p class="puzzle-comment">${mark.comment}</p>
        `}
      </div>
    `;
  }

  async #handIn() {
    const lab = /** @type {Lab} */ (this.#lab);
    await finishWriting(lab);
    await withErrorNotice(lab, async () => {
      this.#show(await ask("POST", `${this.#path}/puzzle/hand-in`, {}));
      const { is_solved, lacks_explanation } = this.#own;
      const lacking = !is_solved
        ? t("It doesn't reach the goal yet. You can keep trying and hand in again.")
        : lacks_explanation
        ? t("It doesn't have an explanation yet. Write one and hand in again.")
        : "";
      lab.notify({ says: `${t("Your work is handed in.")} ${lacking}`.trim(), stays: lacking !== "" });
    });
  }
}

/**
 * @param {URLSearchParams} fields the URL's query parameters
 * @throws {NoRoom} if this browser isn't signed in to the course, or the student has no room and can't start
 */
export async function solveAt(fields) {
  const [course, assignment] = [fields.get("course") ?? "", fields.get("assignment") ?? ""];
  const path = `/courses/${encodeURIComponent(course)}/me/assignments/${encodeURIComponent(assignment)}`;
  try {
    const [own, { seat }] = await Promise.all([
      ask("GET", `${path}/puzzle`),
      ask("POST", `${path}/puzzle/room`, {}),
      ...["lecture_move", "puzzle_homework"].map(fetchSheet),
    ]);
    return new PuzzleHomework(course, path, own, seat);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const instead = { href: courseUrl(course, false), says: t("Go to the course") };
    throw new NoRoom(error.fullMessage, error.code === "unreachable", instead);
  }
}
