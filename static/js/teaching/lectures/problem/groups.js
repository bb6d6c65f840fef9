// The class's answers to a practice problem, grouped by misconception.

import { button } from "../../../page/buttons.js";
import { html, icon, repeat } from "../../../page/html.js";
import { t } from "../../../words/translate.js";

/**
 * A group of app/teaching/lectures/problems.py. `response` is its most frequent answer, and `demonstrations` are
 * titles.
 * @typedef {import("../../../practice/types.js").Result &
 *   {name: string, title: string, count: number, demonstrations: string[]}} Group
 */

/**
 * Return the group to discuss first: the most frequent misconception, or else the correct answer.
 * @param {Group[]} groups
 */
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
    const share = total > 0 ? count / total : 0;
    const demonstration = (/** @type {string} */ says, /** @type {number} */ number) =>
      button(says, () => play?.(group, number), { icon: "play", "data-does": "play" });
    return html`
      <li data-group="${name}" data-correct="${String(verdict.correct)}">
        <button class="group-choice" type="button" aria-pressed="${String(
          group === selected,
        )}" .style="--share: ${share}"
          @click="${() => select(group)}">
          ${icon(verdict.correct ? "check" : "cross")}
          <span>${title}</span>
          <b class="num">${count}</b>
        </button>
        ${play && group === selected && demonstrations.map(demonstration)}
      </li>
    `;
  }

  const note = selected.response
    ? t("The picture shows the most common answer in the selected group.")
    : t("Nobody gave the right answer, which is shown in the picture.");
  return html`
    <ul aria-label="${t("The answers, grouped by misconception")}">${repeat(groups, ({ name }) => name, drawGroup)}</ul>
    <p class="muted">${note}</p>
  `;
}
