// The latest operations on one key as bars in time, with the answers marked that no single server could have given.

/** @import { Outcome } from "../../raft/outcomes.js" */
/** @import { State } from "../../types/state.js" */
/** @import { Bar } from "./history_chart.js" */

import { html, render } from "../../page/html.js";
import { missedWrite } from "../../raft/harm.js";
import { abridged, foregroundClients, outcomesOf } from "../../raft/outcomes.js";
import { t } from "../../words/translate.js";
import { historyChart } from "./history_chart.js";

const MAX_BARS = 4;

/** @param {Outcome} outcome */
function describe({ operation: { op, value, result, outcome }, what }) {
  if (op === "put" || op === "cas" || op === "fence") return t("writes {value}", { value: abridged(value ?? "") });
  return op === "get"
    ? t("reads {value}", { value: outcome === "ok" ? abridged(String(result ?? t("none"))) : "…" })
    : what;
}

/**
 * Return the bars of the key that was used last, and the number of slots that they take.
 * @param {State} state
 * @returns {[Bar[], number]}
 */
export function barsOf(state) {
  const names = foregroundClients(state).map(([name]) => name);
  // These changed nothing, and returned no value.
  const all = outcomesOf(state, Infinity).filter(({ client, operation: { op, outcome, result } }) =>
    names.includes(client) && outcome !== "refused" && result !== false && (op !== "get" || outcome !== "timeout")
  );
  const onKey = all.filter(({ operation }) => operation.key === all[0].operation.key);
  const stale = onKey.find(({ kind }) => kind === "stale");
  const marked = stale ? [stale, missedWrite(stale, onKey)] : onKey.filter(({ kind }) => kind === "contradicted");
  const kept = [...new Set([...marked.filter(Boolean), ...onKey])].slice(0, MAX_BARS);
  const shown = onKey.filter((one) => kept.includes(one)).reverse();
  // While a lesson waits, time stands still. So a response comes before a request of the same instant, unless it is its own.
  const ranks = shown.map(({ operation: { invoked_at_us: from, completed_at_us: to } }) => [
    3 * from + 1,
    to === null ? Infinity : 3 * to + (to === from ? 2 : 0),
  ]);
  const slots = [...new Set([...ranks.flat(), Infinity])].sort((one, two) => one - two);
  const last = slots.length - 1;
  const bars = shown.map((one, row) => {
    const [start, end] = ranks[row].map((rank) => slots.indexOf(rank));
    const { op, outcome, value, result } = one.operation;
    return /** @type {Bar} */ ({
      client: one.client,
      op: op === "get" ? op : "put",
      says: describe(one),
      start,
      end: outcome === "timeout" ? last : end,
      timeout: outcome === "timeout" ? end : null,
      isMarked: marked.includes(one),
      target: op === "get" ? `read-${result}` : `write-${value}`,
    });
  });
  return [bars, last];
}

/**
 * @param {HTMLElement} root
 * @returns {import("../../types/view.js").View}
 */
export const createOperations = (root) => ({
  update({ state }) {
    const [bars, slots] = state ? barsOf(state) : [[], 0];
    const verdict = t("No single server could have given the red answers together.");
    render(
      html`
        <div class="operations">
          ${bars.some(({ isMarked }) => isMarked) && html`<p class="history-mark">${verdict}</p>`}
          ${bars.length > 0
            ? historyChart(bars, slots)
            : html`<p class="muted">${t("No client has written anything yet.")}</p>`}
        </div>
      `,
      root,
    );
  },
});
