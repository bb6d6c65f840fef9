// The first rules, tries and hints in rounds, for one student and for the class.

/** @import { CommonMistake, RoundSummary, RoundWork } from "../../../generated/understanding.js" */

import { DEFAULT_LESSON_EDITION as edition } from "../../../raft/editions.js";
import { classes, html, icon } from "../../../page/html.js";
import { at } from "../../../page/base.js";
import { button } from "../../../page/buttons.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { warning } from "../../shared/templates.js";
import { reporting } from "../page.js";
import { factLine } from "../templates.js";

const SHOWN_MISTAKES = 3;

/**
 * Return a rule with its wrong sentences marked.
 * @param {string} rule
 * @param {string[]} mistakes
 * @returns {unknown}
 */
function withMistakes(rule, [mistake, ...others]) {
  if (!mistake) return rule;
  return rule.split(mistake).map((part, place) =>
    html`${place > 0 && html`<mark>${icon("cross")}${mistake}</mark>`}${withMistakes(part, others)}`
  );
}

/**
 * @param {unknown} title
 * @param {RoundWork} work
 */
export function roundRow(title, work) {
  const { first_rule, mistakes, is_first_accepted, is_solved, tries, hints, saw_solution, may_lack_hints } = work;
  const facts = [
    t("{n:try|tries}", { n: tries }),
    !is_solved && t("not repaired yet"),
    (hints > 0 || !may_lack_hints) && t("{n:hint|hints}", { n: hints }),
    may_lack_hints && t("hints used before the upgrade aren't counted"),
    saw_solution && t("opened the attack's solution"),
  ];
  const verdict = is_first_accepted ? t("First rule held") : t("First rule failed");
  const chip = html`<span class="${classes("chip", !is_first_accepted && "fault")}">${verdict}</span>`;
  return html`
    <li>
      <b>${title}</b>
      <span class="muted">${factLine(facts)}</span>
      ${first_rule && html`<p class="round-rule">${chip}<span>${withMistakes(first_rule, mistakes)}</span></p>`}
    </li>
  `;
}

/**
 * @param {string} round the round's title
 * @param {CommonMistake} mistake
 */
function mistakeRow(round, { says, students, why, script }) {
  const watch = reporting(async () => {
    const { showInLab } = await import("../../../practice/show_me.js");
    await showInLab(
      { title: round, caption: `${says} ${why}`, script: script ?? "", start: 0, tab: null, edition },
      at("/"),
      t("Back"),
    );
  });
  return html`
    <p class="round-rule">
      <span class="chip fault">${t("{n:student|students}", { n: students })}</span>
      <span>${says}${" "}<span class="muted">${why}</span></span>
      ${script && button(t("Watch the attack"), watch, { look: "sm", subject: says })}
    </p>
  `;
}

/**
 * Return a round's common mistakes. The names are folded, because the page may be on the projector.
 * @param {RoundSummary} round
 */
export function roundSummary({ assignment, title, students, mistakes, unread }) {
  const counted = (/** @type {keyof RoundWork} */ name) => count(students.filter((each) => each[name]).length);
  const facts = [
    assignment,
    t("{n} of {all} first rules held", { n: counted("is_first_accepted"), all: counted("tries") }),
    t("{n} opened the attack's solution", { n: counted("saw_solution") }),
    students.some((each) => each.may_lack_hints) && t("hints used before the upgrade aren't counted"),
  ];
  const common = mistakes.slice(0, SHOWN_MISTAKES).map((mistake) => mistakeRow(title, mistake));
  const rows = students.map((each) => roundRow(html`<a href="#students/${each.id}">${each.label}</a>`, each));
  return html`
    <li>
      <h4>${title}</h4>
      <p class="muted">${factLine(facts)}</p>
      ${unread > 0 && warning(
        t("Pre-upgrade work from {n:student|students} isn't counted yet.", { n: unread }),
        t("Reload the page to include more of it."),
      )}
      ${common}
      <details>
        <summary>${t("Each student's first rule, tries and hints")}</summary>
        <ul class="work-list">${rows}</ul>
      </details>
    </li>
  `;
}
