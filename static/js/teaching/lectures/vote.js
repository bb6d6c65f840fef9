// An open vote: the number of answers, the countdown, and the presenter's buttons for closing it.

import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { count } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { countdown } from "./countdown.js";

const LAST_CALL_S = 15;
const COUNTDOWN_S = 60;

/** @typedef {{answered: number, of: number, until_ms: number|null, teaches: boolean}} Open */

/**
 * @param {Open} open
 * @param {(seconds: number|null) => void} close close the vote now (0) or after a delay, or cancel the countdown (null)
 */
export function openVote({ answered, of, until_ms, teaches }, close) {
  const buttons = html`
    ${button(t("Close the vote"), () => close(0), { look: "primary" })}
    ${until_ms === null && button(t("{s} s", { s: count(COUNTDOWN_S) }), () => close(COUNTDOWN_S), {
      title: t("Everyone sees a countdown, and then the vote closes"),
    })}
    ${button(t("Last call"), () => close(LAST_CALL_S), {
      title: t("The vote closes in {s} seconds", { s: count(LAST_CALL_S) }),
    })}
    ${until_ms !== null && button(t("Keep it open"), () => close(null), { look: "ghost" })}
  `;
  return html`
    <div class="vote-f" role="group" aria-label="${t("Vote")}">
      ${teaches && html`<span class="num">${t("{n} of {of} answered", { n: count(answered), of: count(of) })}</span>`}
      ${countdown(until_ms)}${teaches && buttons}
    </div>
  `;
}

/**
 * Return the presenter's buttons for a closed vote that can be repeated.
 * @param {{isHeld: boolean, mayReveal?: boolean}} closed
 * @param {(path: string) => void} post send a request about the vote to this path of the lecture
 */
export const closedVote = ({ isHeld, mayReveal }, post) =>
  html`
    <div class="vote-f" role="group" aria-label="${t("Closed vote")}">
      ${isHeld && button(t("Show the outcome"), () => post("/vote/outcome"), { look: "primary" })}
      ${button(t("Vote again"), () => post("/vote/again"), {
        title: t("Students answer a second time, and their last answer counts"),
      })}
      ${mayReveal && button(t("Reveal to class"), () => post("/reveal"))}
    </div>
  `;
