// A lock, its paused holder and a store that cannot see the lock, as bars in time.
//
// A client takes the lock with a compare-and-set that writes its own name. Writes to any other key go to the store.

/** @import { Outcome } from "../../raft/outcomes.js" */
/** @import { State } from "../../generated/state.js" */
/** @import { Span } from "./time_chart.js" */

import { abridged, outcomesOf } from "../../raft/outcomes.js";
import { t, tc } from "../../words/translate.js";
import { createTimeChart, requestTimes } from "./time_chart.js";

/** @param {Outcome} outcome */
const isGrant = ({ client, operation: { op, value, result } }) => op === "cas" && value === client && result !== false;

/**
 * Split a fenced write's value, such as "9:south".
 * @param {Outcome} write
 */
function parseWrite({ operation: { op, value } }) {
  const [, token, rest] = op === "fence" && /^(\d+):(.*)/.exec(value ?? "") || [];
  return { token, value: abridged(rest ?? value ?? "") };
}

/**
 * @param {Outcome} grant
 * @param {boolean} hasTokens
 * @returns {Span}
 */
const grantSpan = (grant, hasTokens) => ({
  ...requestTimes(grant.operation),
  group: t("The lock service"),
  client: grant.client,
  op: "put",
  says: t("takes the lock"),
  result: hasTokens && grant.index ? t("token {token}", { token: grant.index }) : undefined,
  target: `lock-${grant.client}`,
});

/**
 * @param {Outcome} write
 * @param {boolean} isLate whether another client had taken the lock
 * @returns {Span}
 */
function writeSpan(write, isLate) {
  const { token, value } = parseWrite(write);
  const { outcome, result } = write.operation;
  return {
    ...requestTimes(write.operation),
    group: t("The store, which can't see the lock"),
    client: write.client,
    op: "put",
    says: token ? t("writes {value}, token {token}", { value, token }) : t("writes {value}", { value }),
    result: outcome !== "ok" ? undefined : result === false ? tc("write", "refused") : tc("write", "accepted"),
    isMarked: isLate && outcome === "ok" && result !== false,
    target: `write-${value}`,
  };
}

/**
 * Return the silence of a holder whose lock another client has taken: from its last response until its next request.
 * @param {string} holder
 * @param {number} lost_us when the other client asked for the lock
 * @param {Outcome[]} outcomes the oldest first
 * @returns {Span[]}
 */
function pauseSpan(holder, lost_us, outcomes) {
  const own = outcomes.filter(({ client }) => client === holder).map(({ operation }) => operation);
  const last = own.findLast(({ completed_at_us: at_us }) => at_us !== null && at_us <= lost_us);
  const next = own.find(({ invoked_at_us }) => invoked_at_us > lost_us);
  if (!last) return [];
  const [from, to] = [requestTimes(last).to, next ? requestTimes(next).from : Infinity];
  return [{
    from,
    to,
    group: t("The first holder"),
    client: holder,
    op: "wait",
    says: t("is paused"),
    target: "pause",
  }];
}

/**
 * Return the bars of the lock's last two holders. Once writes have tokens, the earlier ones are left out.
 * @param {State} state
 * @returns {Span[]}
 */
export function fencingSpans(state) {
  const outcomes = outcomesOf(state, Infinity).reverse();
  const lock = outcomes.findLast(isGrant)?.operation.key;
  const fenced = outcomes.filter(({ operation }) => operation.op === "fence");
  const firstToken = fenced.length > 0 ? Number(parseWrite(fenced[0]).token) : 0;
  const grants = outcomes.filter((each) => isGrant(each) && (each.index ?? Infinity) >= firstToken).slice(-2);
  const plain = outcomes.filter(({ operation: { op, key } }) => op === "put" && key !== lock);
  const [first, second] = grants;
  const lost_us = second?.operation.invoked_at_us ?? Infinity;
  const isLate = (/** @type {Outcome} */ { client, operation }) =>
    client === first?.client && operation.invoked_at_us > lost_us;
  return [
    ...grants.map((grant) => grantSpan(grant, fenced.length > 0)),
    ...second ? pauseSpan(first.client, lost_us, outcomes) : [],
    ...(fenced.length > 0 ? fenced : plain).slice(-3).map((write) => writeSpan(write, isLate(write))),
  ];
}

/** @param {HTMLElement} root */
export const createFencing = (root) =>
  createTimeChart(root, ({ state }) => ({
    spans: state ? fencingSpans(state) : [],
    empty: t("No client has taken a lock yet."),
  }));
