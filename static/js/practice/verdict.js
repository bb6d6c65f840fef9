// The verdict on one part of a problem.

import { at } from "../page/base.js";
import { el, icon } from "../page/elements.js";
import { t, tc } from "../words/translate.js";

/** @import { Demonstration, Result, Verdict } from "./types.js" */

const TITLES = {
  correct: tc("verdict", "Correct"),
  wrong: tc("verdict", "Not quite"),
  solution: tc("verdict", "The answer"),
};

/**
 * @param {Result} result
 * @param {((demonstration: Demonstration) => void|Promise<void>)|undefined} showMe without it, there are no buttons for demonstrations
 */
export function drawVerdict({ response, verdict }, showMe) {
  const { correct, misconception, explanation, demonstrations, marking } = verdict;
  const answer = Object.values(verdict.solution_text).join("; ");
  const look = !response ? "solution" : correct ? "correct" : "wrong";
  const error = el("p", { class: "problem-error", role: "alert" });
  const buttons = showMe ? demonstrations.map((each) => showMeButton(each, showMe, error)) : [];
  return el(
    "div",
    { class: "problem-verdict", "data-verdict": look, role: "group", "aria-label": TITLES[look], tabindex: -1 },
    el("p", { class: "verdict-title" }, icon(look === "wrong" ? "cross" : "check"), TITLES[look]),
    misconception && el("p", { class: "verdict-feedback" }, misconception.feedback),
    look !== "correct" &&
      el(
        "p",
        { class: "verdict-solution" },
        marking ? t("One right answer: {answer}", { answer }) : t("Right answer: {answer}", { answer }),
      ),
    marking && el("p", { class: "verdict-marking" }, marking),
    ...explanation.map((sentence) => el("p", {}, sentence)),
    buttons.length > 0 && el("div", { class: "verdict-shows" }, el("b", {}, t("Show me")), ...buttons, error),
    look === "wrong" && scenarioLink(verdict),
  );
}

/**
 * @param {Demonstration} demonstration
 * @param {(demonstration: Demonstration) => void|Promise<void>} showMe
 * @param {HTMLElement} error
 */
function showMeButton(demonstration, showMe, error) {
  const button = el(
    "button",
    { class: "btn", type: "button", "data-does": "show-me", on: { click } },
    icon("play"),
    demonstration.title,
  );
  async function click() {
    if (button.ariaDisabled) return;
    button.ariaDisabled = "true";
    error.replaceChildren();
    try {
      await showMe(demonstration);
    } catch (failure) {
      error.textContent = failure instanceof Error ? failure.message : String(failure);
    }
    button.ariaDisabled = null;
  }
  return button;
}

/** @param {Verdict} verdict */
function scenarioLink({ scenario }) {
  return scenario &&
    el(
      "p",
      {},
      el(
        "a",
        { class: "verdict-review", href: ruleUrl(scenario) },
        t("Review the rule in “{title}”", { title: scenario.title }),
      ),
    );
}

/** Return the URL at which a rule is taught. @param {NonNullable<Verdict["scenario"]>} scenario */
export const ruleUrl = ({ path, lesson, id }) =>
  path ? at(path) : at(`/lab?${new URLSearchParams({ lesson, scenario: id })}`);
