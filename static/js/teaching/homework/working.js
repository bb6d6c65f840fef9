// The lab during homework: a status bar with the due date, the save status and the submit button.

/** @import { Own } from "../../generated/homework.js" */
/** @import { Lab, Listeners } from "../../room/lab.js" */
/** @import { View } from "../../types/view.js" */

import { at } from "../../page/base.js";
import { ApiError, ask as askServer, onRejection, withErrorNotice } from "../../api/client.js";
import { watchDates } from "../../api/dates.js";
import { confirmJump } from "../../room/jumps.js";
import { createBar } from "../shared/status_bar.js";
import { courseCrumbs } from "../shared/way_back.js";
import { describeLateness } from "../../practice/deadline.js";
import { problemUrl } from "../../practice/exercises.js";
import { noteAssigned } from "../../page/assigned.js";
import { NoRoom } from "../../room/session.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { HOMEWORK_ERRORS } from "./errors.js";
import { describeUndecided } from "./progress.js";
import { t, tc } from "../../words/translate.js";
import { setTimeZone, shownDate, shownDeadline } from "../../words/dates.js";

/**
 * @param {"GET"|"POST"} method
 * @param {string} path
 * @param {Record<string, unknown>} [body]
 */
const ask = (method, path, body) => askServer(method, `/homework${path}`, body, HOMEWORK_ERRORS);

export class Working {
  /** @type {View[]} */
  views = [];
  /** @type {Lab|null} */
  #lab = null;
  /** @type {ReturnType<typeof createBar>|null} */
  #bar = null;

  /**
   * @param {Own} own
   * @param {string} scenario
   * @param {{room: string, key: string}} seat
   */
  constructor(own, scenario, seat) {
    this.own = own;
    this.scenario = scenario;
    this.seat = seat;
  }

  /**
   * Return the listeners unchanged, because homework does not intercept frames.
   * @param {Listeners} listeners
   */
  between(listeners) {
    return listeners;
  }

  /** @param {Lab} lab */
  begin(lab) {
    this.#lab = lab;
    this.#bar = createBar(/** @type {HTMLElement} */ (document.getElementById("top")), t("Homework"));
    lab.uiState.inAssignment = {
      votes: false,
      whyNot: "",
      begins: "",
      splits: new Map(),
      goOn: () => location.assign(this.#onward()),
      goOnSays: this.#exercise ? t("Solve the graded problems") : this.#next ? undefined : t("All scenarios"),
      // Hints cost no points, so a failure to record one must not disturb the student.
      onHint: (step, opened) =>
        ask("POST", `/${this.own.homework}/hints`, { scenario: this.scenario, step, opened }).catch(() => {}),
      rules: this.own.rules,
      confirmJump,
      savesWork: true,
      worth: (question) => this.own.worth[`${this.scenario}/${question}`],
      total: this.own.shares?.total,
      gradesChallenge: this.own.exercises.length > 0,
    };
    lab.uiState.inAssignment.parents = [...courseCrumbs(this.own.course, false), {
      title: this.own.title,
      href: this.#overview(),
    }];
    this.#tell();
    watchDates(`/homework/${this.own.homework}`, () => this.own, (dates) => this.#refresh(dates));
  }

  /**
   * Show new dates, and then the points that the questions offer under them.
   * @param {import("../../generated/problems.js").Dates} dates
   */
  async #refresh(dates) {
    Object.assign(this.own, dates);
    this.#tell();
    // The server refuses a homework that was postponed, which the dates already show as closed.
    await onRejection(async () => this.own = await ask("GET", `/${this.own.homework}`), () => {});
    this.#tell();
  }

  /** Start another run of the scenario. The current run is kept, and its answers take precedence. */
  beginAnew = async () => {
    await withErrorNotice(this.#lab, async () => {
      await ask("POST", `/${this.own.homework}/room`, { scenario: this.scenario, anew: true });
      location.reload();
    });
  };

  /**
   * Save the work on all scenarios as a file, for an instructor who collects it elsewhere.
   * @param {Lab} lab
   */
  saveWork = async (lab) => {
    await withErrorNotice(lab, async () => {
      const { downloadHomework } = await import("./download.js");
      lab.notify({ says: await downloadHomework(this.own) });
    });
  };

  #overview() {
    return at(`/homework#${this.own.code}`);
  }

  /** The next scenario of the homework. */
  get #next() {
    const { scenarios } = this.own;
    return scenarios[1 + scenarios.findIndex(({ id }) => id === this.scenario)];
  }

  /** The first of this scenario's graded exercises that is not over. */
  get #exercise() {
    return this.own.exercises.find(({ scenario, next }) => scenario === this.scenario && next !== null);
  }

  /** Return the URL of the scenario's graded problems, of the next scenario, or of the overview after the last one. */
  #onward() {
    if (this.#exercise) return problemUrl(at(`/homework/${this.own.homework}/problems`), this.#exercise);
    return this.#next
      ? at(`/lab?${new URLSearchParams({ homework: this.own.homework, scenario: this.#next.id })}`)
      : this.#overview();
  }

  #tell() {
    const { title, due, handed_in, open, days_late, kept } = this.own;
    setTimeZone(this.own.time_zone);
    noteAssigned(this.own);
    if (!open) {
      return this.#show({ key: "uncounted", title: t("This homework is closed"), text: t("Work here doesn't count.") });
    }
    const state = handed_in === null
      ? tc("working saved", "Your work is saved.")
      : t("Handed in {date}.", { date: shownDate(handed_in) });
    const deadline = due !== null && `${t("Due {date}", { date: shownDeadline(due) })}.`;
    // The built-in plans have English titles in every language.
    const namesItsKind = /homework/i.test(title) || title.includes(t("Homework"));
    this.#show({
      key: `homework ${due} ${days_late > 0 && kept}`,
      title: namesItsKind ? title : t("Homework: {title}", { title }),
      text: [state, deadline, days_late > 0 && describeLateness(kept)].filter(Boolean).join(" "),
      button: { says: t("Hand in"), does: () => void this.#handIn() },
    });
  }

  /** @param {import("../shared/status_bar.js").Status} status */
  #show(status) {
    const lab = this.#lab;
    const isNew = this.#bar?.update(status, { href: this.#overview(), says: t("All scenarios") });
    if (!lab?.uiState.inAssignment) return;
    lab.uiState.inAssignment.isClosed = !this.own.open;
    // A phone's bar has no room for the text, and a student who is working doesn't look at it.
    const isLate = this.own.open && this.own.days_late > 0;
    if (isNew && (lab.uiState.life || isLate)) lab.notify({ says: status.text });
    lab.changed();
  }

  async #handIn() {
    await withErrorNotice(this.#lab, async () => {
      this.own = await ask("POST", `/${this.own.homework}/hand-in`, {});
      this.#tell();
      const undecided = describeUndecided(this.own);
      this.#lab?.notify({
        says: `${t("Your work is handed in.")} ${undecided}`.trim(),
        stays: undecided !== "",
        action: { says: t("See your score"), does: () => location.assign(this.#overview()) },
      });
    });
  }
}

/**
 * Show a bar above the public copy of a homework's scenario, which leads back to the homework.
 * @param {{title: string, href: string}} assigned
 */
export async function showNotCounted({ title, href }) {
  await fetchSheet("lecture_lab");
  // The room welcomes the page again after a reconnection.
  if (document.querySelector(".klassbar")) return;
  createBar(/** @type {HTMLElement} */ (document.getElementById("top")), t("Homework")).update({
    key: "uncounted",
    title: t("Work here doesn't count"),
    text: t("This isn't your homework copy of “{title}”.", { title }),
    button: { says: t("Open the homework"), does: () => location.assign(href) },
  });
}

/**
 * @param {string} id of the homework
 * @param {URLSearchParams} fields the URL's query parameters
 * @returns {Promise<Working>}
 * @throws {NoRoom} if this browser is not enrolled in the homework
 */
export async function workAt(id, fields) {
  await Promise.all(["lecture_lab", "lecture_move"].map(fetchSheet));
  const scenario = fields.get("scenario") ?? "";
  let instead = { href: at("/"), says: /** @type {string|undefined} */ (undefined) };
  try {
    const own = await ask("GET", `/${encodeURIComponent(id)}`);
    instead = { href: at(`/homework#${own.code}`), says: t("All scenarios") };
    const { seat } = await ask("POST", `/${encodeURIComponent(id)}/room`, { scenario });
    return new Working(own, scenario, seat);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    throw new NoRoom(error.fullMessage, error.code === "unreachable", instead);
  }
}
