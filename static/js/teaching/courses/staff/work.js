// The work behind a student's grade: replays of their runs, and the problems that they answered.

/** @import { AnsweredExercise, RunSummary, Work } from "../../shared/documents.js" */

import { shownDate } from "../../../words/dates.js";
import { el } from "../../../page/elements.js";
import { guard, html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { api, pageLink, reporting } from "../page.js";
import { factLine } from "../templates.js";
import { showAnswer } from "./answer.js";
import { iconButton } from "../../shared/parts.js";

const RUN_SOURCES = {
  own: t("their own run"),
  followed: t("the presenter's run, with their votes"),
  file: t("an uploaded file"),
};

/** @param {string} path @param {RunSummary} run @param {number} number */
function runRow(path, { title, source, at }, number) {
  const facts = factLine([RUN_SOURCES[source], at !== null && shownDate(at)]);
  return html`
    <li>
      <span>${title}${" "}<span class="muted">${facts}</span></span>
      ${pageLink(`${path}/runs/${number}`, t("Replay"), `${title}, ${facts}`)}
    </li>
  `;
}

/** @param {number} n @param {boolean} isRight */
const attemptLabel = (n, isRight) =>
  isRight ? t("Show problem {n}, answered correctly", { n }) : t("Show problem {n}, answered wrongly", { n });

/** @param {string} path @param {AnsweredExercise} exercise */
function exerciseRow(path, { id, title, level, results }) {
  const place = el("div", { class: "course-example" });
  const buttons = results.map((isRight, index) => {
    const click = reporting(async () => {
      const wasShown = button.ariaPressed === "true";
      for (const each of buttons) each.ariaPressed = String(each === button && !wasShown);
      place.replaceChildren();
      if (wasShown) return;
      const { part, results } = await api("GET", `${path}/problems/${encodeURIComponent(id)}/${index + 1}`);
      if (button.ariaPressed === "true") await showAnswer(place, part, results);
    });
    const label = attemptLabel(index + 1, Boolean(isRight));
    const look = { class: `btn icon ${isRight ? "right" : "wrong"}`, "aria-pressed": "false" };
    const button = iconButton(isRight ? "check" : "cross", label, click, look);
    return button;
  });
  return el(
    "li",
    {},
    el("span", {}, t("{title} (level {level})", { title, level })),
    el("div", { class: "course-actions" }, ...buttons),
    place,
  );
}

/** Fetch and list the work. @param {string} path the grade's route within the course */
export async function workOf(path) {
  const { runs, exercises } = /** @type {Work} */ (await api("GET", `${path}/work`));
  const list = (/** @type {string} */ title, /** @type {unknown[]} */ rows) =>
    rows.length > 0
      ? [html`
        <h4>${title}</h4>
        <ul class="work-list">${rows}</ul>
      `]
      : [];
  // A problem that is shown stays until its row has new results.
  const answers = exercises.map((each) => guard([each.id, ...each.results], () => exerciseRow(path, each)));
  return [
    ...list(t("Runs"), runs.map((run, index) => runRow(path, run, index + 1))),
    ...list(t("Answers to generated problems"), answers),
  ];
}
