// The latest transfer of leadership as bars in time: what the old leader waits for, and when its successor stands.

/** @import { Event, Step } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Span } from "./time_chart.js" */

import { t } from "../../words/translate.js";
import { createTimeChart } from "./time_chart.js";

/**
 * Return the bars of the latest transfer, in positions of the run. One that has not ended reaches to Infinity.
 * @param {Pick<ViewModel, "steps"|"position">} vm
 * @returns {Span[]}
 */
export function handoverSpans({ steps, position }) {
  const past = steps.filter((step) => step.position <= position);
  const first = past.findLastIndex(({ events }) => events.some(({ kind }) => kind === "TransferStarted"));
  const started = past[first]?.events.find((event) => event.kind === "TransferStarted");
  if (!started) return [];
  const { server: old, target: next } = started;
  const since = past.slice(first);
  const find = (/** @type {(event: Event) => boolean} */ matches) =>
    since.find(({ events }) => events.some(matches))?.position ?? Infinity;
  const when = (/** @type {string} */ kind, /** @type {string} */ server) =>
    find((event) => event.kind === kind && "server" in event && event.server === server);

  const begins = since[0].position;
  const ends = Math.min(...["SteppedDown", "TransferEnded", "ServerCrashed"].map((kind) => when(kind, old)));
  const ordered = find((event) => event.kind === "MessageSent" && event.message.type === "TimeoutNow");
  const told = find((event) => event.kind === "MessageDelivered" && event.message.type === "TimeoutNow");
  const elected = told === Infinity ? Infinity : when("BecameLeader", next);
  const catchesUp = t("catches up with {id}'s log", { id: old });

  /** @type {Span[]} */
  const spans = [
    { client: old, op: "wait", says: t("accepts no writes"), from: begins, to: ends, target: "wait" },
    { client: next, op: "put", says: catchesUp, from: begins, to: Math.min(ordered, ends), target: "catch-up" },
    { client: old, op: "put", says: t("sends TimeoutNow"), from: ordered, to: told, target: "timeout-now" },
    { client: next, op: "put", says: t("asks for votes"), from: told, to: elected, target: "election" },
    { client: next, op: "put", says: t("is the leader"), from: elected, to: Infinity, target: "leads" },
  ];
  return spans.filter(({ from, to }) => from < to);
}

/** @param {HTMLElement} root */
export const createHandover = (root) =>
  createTimeChart(root, (vm) => ({
    spans: handoverSpans(vm),
    empty: t("No leader has transferred leadership yet."),
    key: t("Time runs to the right and isn't to scale."),
  }));
