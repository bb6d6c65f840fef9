// The class's answers to a practice problem, grouped by misconception.

import { el, icon, setProperty } from "../../../page/elements.js";
import { t } from "../../../words/translate.js";
import { button, muted } from "../../shared/parts.js";

/**
 * A group of app/teaching/classroom/problems.py. `response` is its most frequent answer, and `demonstrations` are titles.
 * @typedef {import("../../../practice/types.js").Result & {name: string, title: string, count: number, demonstrations: string[]}} Group
 */

/** Return the group to discuss first: the most frequent misconception, or else the correct answer. @param {Group[]} groups */
export const firstToDiscuss = (groups) => groups.find(({ verdict }) => verdict.misconception) ?? groups[0];

/**
 * @param {Group[]} groups
 * @param {Group} selected
 * @param {(group: Group) => void} select
 * @param {((group: Group, number: number) => void)|null} play null before the reveal
 */
export function drawGroups(groups, selected, select, play) {
  const total = groups.reduce((sum, { count }) => sum + count, 0);

  /** @param {Group} group */
  function drawGroup(group) {
    const { name, title, count, verdict, demonstrations } = group;
    const label = [
      icon(verdict.correct ? "check" : "cross"),
      el("span", {}, title),
      el("b", { class: "num" }, String(count)),
    ];
    const choice = button(label, () => select(group), {
      class: "group-choice",
      "aria-pressed": String(group === selected),
    });
    setProperty(choice, "--share", String(total > 0 ? count / total : 0));
    const buttons = play && group === selected
      ? demonstrations.map((says, number) =>
        button([icon("play"), says], () => play(group, number), { "data-does": "play" })
      )
      : [];
    return el("li", { "data-group": name, "data-correct": String(verdict.correct) }, choice, ...buttons);
  }

  return [
    el("ul", { "aria-label": t("The answers, grouped by misconception") }, ...groups.map(drawGroup)),
    muted(
      selected.response
        ? t("The picture shows the most frequent answer of the selected group.")
        : t("Nobody gave the right answer. The picture shows it."),
    ),
  ];
}
