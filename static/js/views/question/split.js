// The distribution of the class's answers to a question, shown once it is revealed.

/** @import { Answered } from "../../types/view.js" */

import { t } from "../../words/translate.js";
import { classes, html, icon } from "../../page/html.js";

/** A class can give dozens of different numbers or orders. The most frequent come first. */
const MAX_BARS = 6;

/**
 * @param {number} count
 * @param {number} all
 * @param {boolean|null} right
 * @param {string} [round]
 */
const drawCount = (count, all, right, round) =>
  html`
    ${round && html`<small>${round}</small>`}
    <span class="${classes("many", right && "right")}" .style="--w: ${all > 0 ? count / all : 0}"></span>
    <b class="num">${count}</b>
  `;

/**
 * Return the bars of one answer, for each round of the vote.
 * @param {Answered["bars"][number]} bar
 * @param {Answered} answered
 */
const drawRounds = ({ count, first_count, right }, { answered, first_answered: first = null }) =>
  first === null
    ? drawCount(count, answered, right)
    : [drawCount(first_count ?? 0, first, right, t("1st vote")), drawCount(count, answered, right, t("2nd vote"))];

/**
 * Return the bars that go inside an option.
 * @param {Answered} split
 * @param {string} option its ID
 */
export function drawOptionVotes(split, option) {
  const bar = split.bars.find(({ choice }) => choice === option);
  return bar && html`<span class="opt-votes">${drawRounds(bar, split)}</span>`;
}

/**
 * @param {Answered} split
 * @param {(answer: string) => string} describe
 */
export function drawSplit(split, describe) {
  const { answered, first_answered: first = null, bars } = split;
  const rows = bars.filter(({ right }, at) => at < MAX_BARS || right).map((bar) =>
    html`
      <li class="${classes(first !== null && "rounds")}">
        <span>${bar.choice === null ? bar.says : describe(bar.choice)}${bar.right === true &&
          icon("check")}</span>
        ${drawRounds(bar, split)}
      </li>
    `
  );
  return html`
    <div class="classvote">
      <p>${t("How the class answered: {answered:answer|answers}", { answered })}</p>
      <ul>${rows}</ul>
    </div>
  `;
}
