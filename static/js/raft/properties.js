// The names and summaries of the properties that the checkers verify.

import { t } from "../words/translate.js";

/** @type {Record<string, [name: string, sentence: string]>} */
const PROPERTY_TEXTS = {
  election_safety: [t("Election Safety"), t("At most one leader per term")],
  leader_append_only: [t("Leader Append-Only"), t("A leader never rewrites its log")],
  log_matching: [t("Log Matching"), t("Same index and term, same prefix")],
  leader_completeness: [t("Leader Completeness"), t("Committed entries reach later leaders")],
  state_machine_safety: [t("State Machine Safety"), t("No two servers apply different entries at an index")],
  linearizability: [t("Linearizability"), t("Client history fits one order, not counting local reads")],
  one_vote_per_term: [t("One vote per term"), t("One vote per server and term, even after a crash")],
  commit_backing: [
    t("Commit backing"),
    t("An entry is committed as soon as it is on a majority of disks, and not before"),
  ],
  durability: [t("Durability"), t("What a server promised is on its disk")],
  leader_term: [t("Leaders of their term"), t("A leader was elected in its term, and steps down in a newer one")],
  own_term_commit: [t("Commits of the own term"), t("A leader commits entries of its own term by counting")],
  monotonic_commit: [t("Commit only grows"), t("commitIndex never falls, nothing up to it is removed")],
  monotonic_term: [t("Terms only grow"), t("Terms never fall, on disk or along a log")],
  monotonic_match: [t("Match only grows"), t("matchIndex never falls, and stays below nextIndex")],
  apply_order: [t("Apply order"), t("Entries are applied in order, none left out")],
  exactly_once: [t("Exactly once"), t("A retried command takes effect once")],
  configuration: [
    t("Members and majorities"),
    t("A leader has the votes of a majority, and the voters change one step at a time"),
  ],
  snapshot: [t("Snapshots"), t("A snapshot holds what was applied, sessions and members too")],
  lease_exclusion: [t("Leases"), t("Nobody else leads while a lease is valid")],
  liveness: [t("Liveness"), t("Once faults end, the cluster recovers in time")],
};

/**
 * The harm of a violation in everyday words. The other properties are rules that prevent these.
 * @type {Record<string, string>}
 */
const HARMS = {
  election_safety: t("one term has had two leaders."),
  leader_completeness: t("the new leader lacks a committed entry."),
  state_machine_safety: t("two servers disagree about what happened."),
  linearizability: t("a client got an answer that cannot be right."),
};

/**
 * Describe the harm that a violation of a property does, or return null if it does none by itself.
 * @param {string} property
 */
export const harmOf = (property) => HARMS[property] ?? null;

/** @param {string} property */
export const propertyName = (property) => PROPERTY_TEXTS[property]?.[0] ?? property.replaceAll("_", " ");

/** @param {string} property */
export const propertySummary = (property) => PROPERTY_TEXTS[property]?.[1] ?? "";
