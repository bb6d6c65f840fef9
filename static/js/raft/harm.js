// The harm that a run has done to its clients: which answer was wrong, where in the logs, and at which servers.

/** @import { State } from "../generated/state.js" */
/** @import { Outcome } from "./outcomes.js" */

import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { leadersOf } from "./members.js";
import { describeOperation, describeWrite, isHarmed, outcomesOf } from "./outcomes.js";
import { statusOf } from "./status.js";

/**
 * @typedef {object} Harm
 * @property {string} says the harm in the client's terms
 * @property {Outcome} outcome the answer that was wrong
 * @property {Record<string, string[]>} wrong the servers that are wrong, each with the wordings of why
 * @property {Trace|null} trace its places in the logs
 */

/**
 * @typedef {{indices: number[], text: string, label: string, longLabel?: string, isLost: boolean}} Trace
 */

/**
 * @param {string[]} ids
 * @param {...string} wordings
 */
const blame = (ids, ...wordings) => Object.fromEntries(ids.map((id) => [id, wordings]));

/**
 * @param {Pick<Outcome, "index"|"what">|null} write
 * @param {string} label
 * @param {boolean} [isLost]
 */
const traceOf = (write, label, isLost = false) =>
  write?.index ? { indices: [write.index], text: write.what, label, isLost } : null;

/**
 * @param {Outcome} outcome
 * @param {State} state
 * @returns {Harm}
 */
function lostWrite(outcome, state) {
  const { operation, kind, what } = outcome;
  const write = describeWrite(operation);
  const { servers: ids = [], holders = [], replaced_on = [] } = outcome.wrong ?? {};
  // A follower that copies its leader's log does nothing wrong.
  const leaders = kind === "gone"
    ? leadersOf(state).map(([id]) => id).filter((id) => !holders.includes(id) && (ids.length === 0 || ids.includes(id)))
    : [];
  const lacks = [t("lacks {write}", { write }), t("no {write}", { write: what })];
  const named = leaders.length > 0 ? leaders : ids;
  const fate = holders.length === 0
    ? t("It is gone.")
    : named.every((id) => replaced_on.includes(id))
    ? t("A different entry is in its place on {ids}.", { ids: list(named) })
    : t("It is missing on {ids}.", { ids: list(named) });
  // If no log has it and nobody leads, the servers that had committed it and let it go are to blame.
  const deleters = state.violations.flatMap(({ property, servers }) => property === "monotonic_commit" ? servers : []);
  const trace = traceOf(outcome, t("Lost"), true);
  // While other logs still have the write, "Lost" alone would seem wrong.
  const [id] = holders.length > 0 ? named : [];
  return {
    outcome,
    says: `${t("The client was told that {write} was stored.", { write })} ${fate}`,
    wrong: leaders.length > 0
      ? blame(leaders, t("leads without {write}", { write }), ...lacks)
      : ids.length < Object.keys(state.servers).length
      ? blame(ids, ...lacks)
      : blame(deleters, t("deleted {write}", { write }), ...lacks),
    trace: trace && id ? { ...trace, longLabel: t("Not on {id}", { id }) } : trace,
  };
}

/**
 * Return the write that a stale read has missed, if it is among some outcomes.
 * @param {Outcome} read
 * @param {Outcome[]} outcomes
 */
export const missedWrite = ({ wrong }, outcomes) =>
  outcomes.find(({ client, operation }) =>
    client === wrong?.missed?.client && operation.serial === wrong.missed.serial
  );

/**
 * @param {Outcome} outcome
 * @returns {Harm}
 */
function staleRead(outcome) {
  const { key, result, server } = outcome.operation;
  const read = `${key} = ${result ?? t("none")}`;
  const last = outcome.wrong?.missed;
  const missed = last && last.value !== result ? last : null;
  return {
    outcome,
    says: missed
      ? t("A client read {read} after {write} was acknowledged.", { read, write: describeWrite(missed) })
      : t("A client read {read}, which was out of date.", { read }),
    wrong: blame(server ? [server] : [], ...staleWordings(outcome.operation.read)),
    trace: traceOf(missed && { index: missed.index, what: describeOperation(missed) }, t("Missed")),
  };
}

/**
 * @param {Outcome} outcome
 * @returns {Harm}
 */
function contradiction(outcome) {
  const { key } = outcome.operation;
  const [first, second] = (outcome.wrong?.results ?? []).slice(-2).map((result) => `${key} = ${result ?? t("none")}`);
  const says = first === second
    ? t("Clients read {first} before and after it was overwritten.", { first })
    : t("Clients read {first} and then {second}. No order of the writes explains all the reads.", { first, second });
  return { outcome, says, wrong: {}, trace: null };
}

/**
 * @param {Outcome} outcome
 * @returns {Harm}
 */
function repeatedWrite(outcome) {
  const { servers: ids = [], indices = [] } = outcome.wrong ?? {};
  return {
    outcome,
    says: t("The client asked for {write} once. It ran twice.", { write: describeWrite(outcome.operation) }),
    wrong: blame(ids, t("ran it twice")),
    trace: { indices, text: outcome.what, label: t("Twice"), isLost: false },
  };
}

/**
 * @param {Outcome} outcome
 * @returns {Harm}
 */
const falseRefusal = (outcome) => ({
  outcome,
  says: t("The client was told that {write} failed, but it took effect.", { write: describeWrite(outcome.operation) }),
  wrong: {},
  trace: traceOf(outcome, t("Refused")),
});

/**
 * @param {State} state
 * @returns {Harm[]}
 */
function findHarms(state) {
  if (statusOf(state).wrong_answers.length === 0) return [];
  const outcomes = outcomesOf(state, Infinity);
  const willStay = (/** @type {Outcome} */ { wrong }) => Number(wrong?.will_stay ?? false);
  return outcomes.filter(isHarmed).sort((one, two) => willStay(one) - willStay(two)).map((outcome) => {
    if (outcome.kind === "twice") return repeatedWrite(outcome);
    if (outcome.kind === "denied") return falseRefusal(outcome);
    if (outcome.kind === "contradicted") return contradiction(outcome);
    if (outcome.kind !== "stale") return lostWrite(outcome, state);
    // A read that misses a lost write only shows that loss.
    const missed = missedWrite(outcome, outcomes);
    return missed?.kind === "gone" ? { ...lostWrite(missed, state), outcome } : staleRead(outcome);
  });
}

/** @type {WeakMap<State, Harm[]>} */
const cache = new WeakMap();

/**
 * Return the harm to each of the clients' recent requests: the newest first, but writes that will stay last.
 * @param {State} state
 */
export function harmsIn(state) {
  const harms = cache.get(state) ?? findHarms(state);
  cache.set(state, harms);
  return harms;
}

/**
 * Return the harm that a request suffers in a state, or null. That includes a write that a later leader lacks.
 * @param {State} state
 * @param {{client: string, serial: number}} request
 */
export function harmTo(state, { client, serial }) {
  const isAbout = (/** @type {Outcome} */ one) => one.client === client && one.operation.serial === serial;
  const wrong = statusOf(state).doomed_writes.find((one) => one.client === client && one.serial === serial);
  const write = wrong && outcomesOf(state, Infinity).find(isAbout);
  if (write) return lostWrite({ ...write, kind: "gone", wrong }, state);
  return harmsIn(state).find(({ outcome }) => isAbout(outcome)) ?? null;
}

/**
 * Return the wordings of a stale answer. They name a local read, so that the server's lease does not get the blame.
 * @param {string|null|undefined} read
 */
const staleWordings = (read) =>
  read === "local"
    ? [t("its local read was stale"), t("stale local read"), t("stale")]
    : [t("gave a stale answer"), t("stale answer"), t("stale")];
