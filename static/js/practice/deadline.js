// The next deadline of an assignment's graded problems, with the time that is left by the server's clock.

import { classes, html, icon, mount, render } from "../page/html.js";
import { secondsTo } from "../page/server_clock.js";
import { DAY_S, shownDeadline } from "../words/dates.js";
import { t } from "../words/translate.js";

/** @typedef {Pick<import("../generated/problems.js").ProblemSetProgress, "due"|"closes"|"open">} Dates */

const TICK_MS = 250;
const HOUR_S = 3_600;
/** The student is warned this many minutes before a deadline. */
const WARNINGS = [1, 5];
/** Staff can move the dates or grant an extension at any time, so they are fetched again this often. */
const CHECK_MS = 60_000;
/** The same, once the time is up but the server has not said so. */
const RETRY_MS = 3_000;

/** @param {number} seconds */
function describeTimeLeft(seconds) {
  const [hours, minutes] = [Math.floor(seconds / HOUR_S), Math.floor(seconds / 60) % 60];
  if (seconds >= 2 * DAY_S) return t("{days:day|days} left", { days: Math.floor(seconds / DAY_S) });
  if (hours > 0) return t("{hours} h {minutes} min left", { hours, minutes });
  return t("{minutes} min {seconds} s left", { minutes, seconds: seconds % 60 });
}

/**
 * Return what to say about the next deadline of an open assignment, or null if it has none.
 * @param {Dates} dates
 */
export function describeDeadline({ due, closes, open }) {
  if (!open) return null;
  const acceptsLateWork = due !== null && (closes === null || due < closes);
  const isDueNext = acceptsLateWork && secondsTo(due * 1000) > 0;
  const late = acceptsLateWork && !isDueNext
    ? t("It was due {date}, so answers are late.", { date: shownDeadline(due) })
    : "";
  const time = isDueNext ? due : closes;
  if (time === null) return late ? { seconds: Infinity, date: late, left: "", warning: "" } : null;
  const [seconds, date] = [secondsTo(time * 1000), shownDeadline(time)];
  const minutes = WARNINGS.find((each) => seconds <= each * 60);
  const warning = seconds === 0 ? t("Time is up.") : minutes &&
    (isDueNext
      ? t("It is due within {minutes:minute|minutes}. After that, answers are late.", { minutes })
      : t("It closes within {minutes:minute|minutes}. Only submitted answers count.", { minutes }));
  return {
    seconds,
    date: isDueNext ? t("Due {date}", { date }) : `${late} ${t("Closes {date}", { date })}`.trim(),
    left: describeTimeLeft(seconds),
    warning: warning || "",
  };
}

/**
 * Create a clock that keeps running between the page's redraws.
 * @param {() => Dates|undefined} dates return the current dates
 * @param {() => unknown} check fetch them again
 */
export function createDeadline(dates, check) {
  const node = mount(html`<div class="deadline-place"></div>`);
  /** A copy for the last minutes, because a puzzle's lab covers the page. */
  const overLab = mount(html`<div class="deadline-place"></div>`);
  let checked_ms = Date.now();

  function draw() {
    const known = dates();
    const next = known && describeDeadline(known);
    const view = next && html`
      <p class="${classes("deadline", next.warning && "urgent")}">
        ${icon("clock")}<b role="timer">${next.left}</b><span class="deadline-date">${next.date}</span>
        <span role="alert">${next.warning}</span>
      </p>
    `;
    render(view, node);
    render(next?.warning ? view : null, overLab);
    if (!overLab.isConnected) document.querySelector(".puzzle-dialog")?.append(overLab);
    if (!known?.open || document.hidden || Date.now() - checked_ms < (next?.seconds === 0 ? RETRY_MS : CHECK_MS)) {
      return;
    }
    checked_ms = Date.now();
    check();
  }

  setInterval(draw, TICK_MS);
  return { node, draw };
}
