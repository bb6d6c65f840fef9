// The latest operations on one key as bars in time, with the answers marked that no single server could have given.

/** @import { Outcome } from "../../raft/outcomes.js" */
/** @import { State } from "../../generated/state.js" */
/** @import { Span } from "./time_chart.js" */

import { missedWrite } from "../../raft/harm.js";
import { abridged, foregroundClients, outcomesOf } from "../../raft/outcomes.js";
import { t, tc } from "../../words/translate.js";
import { createTimeChart, requestTimes } from "./time_chart.js";

const MAX_BARS = 4;

/** @param {Outcome} outcome */
function describe({ operation: { op, value, result, outcome }, what }) {
  if (op === "cas") return t("proposes {value}", { value: abridged(value ?? "") });
  if (op === "put" || op === "fence") return t("writes {value}", { value: abridged(value ?? "") });
  return op === "get"
    ? t("reads {value}", { value: outcome === "ok" ? abridged(String(result ?? t("none"))) : "…" })
    : what;
}

/**
 * Return the outcome of a compare-and-set, or else the server that has answered.
 * @param {Outcome} outcome
 */
function describeResult({ operation: { op, outcome, result, server } }) {
  if (outcome !== "ok") return undefined;
  if (op === "cas") return result === false ? tc("write", "refused") : tc("write", "accepted");
  return server ? t("at {id}", { id: server }) : undefined;
}

/**
 * Return the bars of the key that was used last.
 * @param {State} state
 * @returns {Span[]}
 */
export function operationSpans(state) {
  const names = foregroundClients(state).map(([name]) => name);
  // These changed nothing, and returned no value.
  const all = outcomesOf(state, Infinity).filter(({ client, operation: { op, outcome } }) =>
    names.includes(client) && outcome !== "refused" && (op !== "get" || outcome !== "timeout")
  );
  const onKey = all.filter(({ operation }) => operation.key === all[0].operation.key);
  const stale = onKey.find(({ kind }) => kind === "stale");
  const marked = stale ? [stale, missedWrite(stale, onKey)] : onKey.filter(({ kind }) => kind === "contradicted");
  const kept = [...new Set([...marked.filter(Boolean), ...onKey])].slice(0, MAX_BARS);
  return onKey.filter((one) => kept.includes(one)).reverse().map((one) => {
    const { op, value, result } = one.operation;
    return {
      ...requestTimes(one.operation),
      client: one.client,
      op: op === "get" || result === false ? "get" : "put",
      says: describe(one),
      result: describeResult(one),
      isMarked: marked.includes(one),
      target: op === "get" ? `read-${result}` : `write-${value}`,
    };
  });
}

/** @param {HTMLElement} root */
export const createOperations = (root) =>
  createTimeChart(root, ({ state }) => {
    const spans = state ? operationSpans(state) : [];
    return {
      spans,
      empty: t("No client has written anything yet."),
      verdict: spans.some(({ isMarked }) => isMarked) &&
        t("A single server couldn't have given all the red answers."),
    };
  });
