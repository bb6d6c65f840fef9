// The picture of the input that reaches a server. The server's own state is in the widget `reaction`.

import { el, icon } from "../../page/elements.js";
import { t, tc } from "../../words/translate.js";
import { drawEntry } from "./logs.js";

/**
 * @import { PictureView, Verdict } from "../types.js"
 * @typedef {{title: string, source: string, facts: import("./logs.js").Fact[], entries: number[]|null, note: string}} Incoming
 */

/**
 * @param {{incoming: Incoming, turn: number, turns: number}} picture
 * @param {{verdict: Verdict|null}} context
 * @returns {PictureView}
 */
export function drawServer({ incoming: { title, source, facts, entries, note }, turn, turns }, { verdict }) {
  const current = !verdict ? "now" : verdict.correct ? "done" : "failed";
  const pips = Array.from(
    { length: turns },
    (_, i) => el("i", { "data-turn": i + 1 < turn ? "done" : i + 1 === turn && current }),
  );
  const progress = el("span", {
    class: "server-turns",
    role: "img",
    "aria-label": t("Turn {turn} of {turns}", { turn, turns }),
  }, ...pips);
  const fact = (/** @type {string} */ label, /** @type {(Node|string)[]} */ ...value) =>
    el("div", {}, el("dt", {}, label), el("dd", { class: "num" }, ...value));
  const items = facts.map(({ label, value }) => fact(label, String(value)));
  if (entries) items.push(fact("entries", ...(entries.length ? entries.map(drawEntry) : [tc("server card", "none")])));
  return {
    node: el(
      "div",
      { class: "server-picture" },
      el("p", { class: "server-input" }, icon(source ? "transfer" : "bolt"), el("b", {}, title), progress),
      items.length > 0 && el("dl", { class: "problem-facts" }, ...items),
      note && el("p", { class: "server-note" }, note),
    ),
  };
}
