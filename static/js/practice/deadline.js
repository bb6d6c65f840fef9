// The next deadline of an assignment's graded problems, with the time that is left by the server's clock.

import { classes, html, icon, mount, render } from "../page/html.js";
import { secondsTo } from "../page/server_clock.js";
import { DAY_S, shownDeadline } from "../words/dates.js";
import { shownPoints } from "../words/numbers.js";
import { t } from "../words/translate.js";

/** @import { Dates } from "../generated/problems.js" */

const TICK_MS = 250;
const HOUR_S = 3_600;
/** The student is warned this many minutes before a deadline. */
const WARNINGS = [1, 5];

/**
 * Say what work that is late now costs.
 * @param {number} kept the fraction of its points that it keeps
 */
export const describeLateness = (kept) =>
  kept < 1
    ? t("What you do now is late and loses {percent}% of its points.", { percent: shownPoints(100 * (1 - kept)) })
    : t("What you do now is late but gets full points.");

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
export function describeDeadline({ due, closes, open, days_late, kept }) {
  if (!open) return null;
  const acceptsLateWork = due !== null && (closes === null || due < closes);
  const isDueNext = acceptsLateWork && secondsTo(due * 1000) > 0;
  const late = acceptsLateWork && days_late > 0
    ? `${t("It was due {date}.", { date: shownDeadline(due) })} ${describeLateness(kept)}`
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
 */
export function createDeadline(dates) {
  const node = mount(html`<div class="deadline-place"></div>`);
  /** A copy for the last minutes, because a puzzle's lab covers the page. */
  const overLab = mount(html`<div class="deadline-place"></div>`);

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
  }

  setInterval(draw, TICK_MS);
  return { node, draw };
}
