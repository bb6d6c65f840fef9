// An open vote: the number of answers, the countdown, and the presenter's buttons for closing it.

import { el, setHidden, setText } from "../../page/elements.js";
import { count } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { createCountdown } from "./countdown.js";
import { button } from "../shared/parts.js";

const LAST_CALL_S = 15;
const COUNTDOWN_S = 60;

/** @typedef {{answered: number, of: number, until_ms: number|null, teaches: boolean}} Open */

/** @param {(seconds: number|null) => void} close close the vote now (0) or after a delay, or cancel the countdown (null) */
export function createVote(close) {
  const counted = el("span", { class: "num" });
  const left = createCountdown();
  const now = button(t("Close the vote"), () => close(0), { class: "btn primary" });
  const call = button(t("Last call"), () => close(LAST_CALL_S), {
    title: t("The vote closes in {s} seconds", { s: count(LAST_CALL_S) }),
  });
  const minute = button(t("{s} s", { s: count(COUNTDOWN_S) }), () => close(COUNTDOWN_S), {
    title: t("Everyone sees how much time is left, then the vote closes"),
  });
  const keep = button(t("Keep it open"), () => close(null), { class: "btn ghost" });
  return {
    node: el(
      "div",
      { class: "vote-f", role: "group", "aria-label": t("Vote") },
      counted,
      left.node,
      now,
      minute,
      call,
      keep,
    ),
    /** @param {Open} open */
    update({ answered, of, until_ms, teaches }) {
      for (const node of [counted, now]) setHidden(node, !teaches);
      setHidden(minute, !teaches || until_ms !== null);
      setHidden(call, !teaches);
      setHidden(keep, !teaches || until_ms === null);
      setText(counted, t("{n} of {of} answered", { n: count(answered), of: count(of) }));
      left.update(until_ms);
    },
  };
}

/**
 * Create the presenter's buttons for a closed vote, whose outcome the class has not seen.
 * @param {(path: string) => void} post send a request about the vote to this path of the class
 */
export function createClosedVote(post) {
  const again = button(t("Vote again"), () => post("/vote/again"), {
    title: t("Students answer a second time, and their last answer counts"),
  });
  const outcome = button(t("Show the outcome"), () => post("/vote/outcome"), { class: "btn primary" });
  return {
    node: el("div", { class: "vote-f", role: "group", "aria-label": t("Closed vote") }, outcome, again),
    /** @param {{mayRepeat: boolean, isHeld: boolean}} closed */
    update({ mayRepeat, isHeld }) {
      setHidden(again, !mayRepeat);
      setHidden(outcome, !isHeld);
    },
  };
}
