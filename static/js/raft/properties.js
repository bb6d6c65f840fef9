// The names and summaries of the properties that the checkers verify, and how serious each finding is.

/** @import { Violation } from "../generated/state.js" */

import { UNSAFE_PROPERTIES } from "../generated/frames.js";
import { seconds } from "../words/numbers.js";
import { t } from "../words/translate.js";

/** @type {Record<string, [name: string, sentence: string]>} */
const PROPERTY_TEXTS = {
  election_safety: [t("Election Safety"), t("At most one leader per term")],
  leader_append_only: [t("Leader Append-Only"), t("A leader never rewrites its log")],
  log_matching: [t("Log Matching"), t("Same index and term, same prefix")],
  leader_completeness: [t("Leader Completeness"), t("Committed entries reach later leaders")],
  state_machine_safety: [t("State Machine Safety"), t("No two servers apply different entries at the same index")],
  linearizability: [t("Linearizability"), t("Client history fits a single order, ignoring local reads")],
  one_vote_per_term: [t("One vote per term"), t("One vote per server per term, even after a crash")],
  commit_backing: [
    t("Commit backing"),
    t("An entry is committed exactly when a majority has it on disk"),
  ],
  durability: [t("Durability"), t("Everything a server has promised is saved on its disk")],
  leader_term: [
    t("Leaders of their term"),
    t("A leader has won its term and steps down when it sees a newer one"),
  ],
  own_term_commit: [t("Current-term commits"), t("A leader commits entries from its own term by counting copies")],
  monotonic_commit: [t("Commit only grows"), t("commitIndex never decreases, and entries up to it are never removed")],
  monotonic_term: [t("Terms only grow"), t("Terms never decrease, on disk or within a log")],
  monotonic_match: [t("Match only grows"), t("matchIndex never decreases and stays below nextIndex")],
  apply_order: [t("Apply order"), t("Entries are applied in order, with none skipped")],
  exactly_once: [t("Exactly-once execution"), t("A retried command takes effect once")],
  configuration: [
    t("Members and majorities"),
    t("A leader has a majority of the votes, and the voters change one step at a time"),
  ],
  snapshot: [t("Snapshots"), t("A snapshot holds everything applied, including sessions and members")],
  lease_exclusion: [t("Leases"), t("No other server is leader while a lease is valid")],
  liveness: [t("Liveness"), t("Once faults end, the cluster recovers in time")],
};

/**
 * The harm of a violation in everyday words, for the properties that a beginner can see.
 * @type {Record<string, string>}
 */
const HARMS = {
  election_safety: t("one term has had two leaders."),
  leader_completeness: t("the new leader lacks a committed entry."),
  state_machine_safety: t("two servers disagree about what happened."),
  linearizability: t("a client got an answer that can't be right."),
};

/**
 * Describe the harm that a finding is, or return null if it is none, or there are no everyday words for it.
 * @param {Violation} finding
 */
export const harmOf = (finding) => isUnsafe(finding) ? HARMS[finding.property] ?? null : null;

/**
 * Return whether a finding is harm. The others are a lack of progress, or a departure from Raft that may lead to harm.
 * A leader that lacks votes does none until its term has a second leader.
 * @param {Violation} finding
 */
export const isUnsafe = ({ property, servers }) =>
  UNSAFE_PROPERTIES.has(property) && !(property === "election_safety" && servers.length === 1);

const RISK_OF_RIVALS = t("One term could now have two leaders.");
const RISK_OF_LOSS = t("An acknowledged write could now be lost.");
const RISK_OF_DIVERGENCE = t("Two servers could now hold different values.");
const RISK_OF_DELAY = t("Writes can now wait longer than they need to.");

/**
 * The risk of each departure from Raft, by the key of its sentence or else by its property.
 * @type {Record<string, string>}
 */
const RISKS = {
  "found.commit_index_too_low": RISK_OF_DELAY,
  "found.match_index_went_back": RISK_OF_DELAY,
  "found.next_index_not_beyond": RISK_OF_DELAY,
  "found.commit_index_went_back": t("The server has forgotten that some entries are committed."),
  "found.discarded_matching_log": RISK_OF_LOSS,
  "found.entry_not_on_disk": t("A crash could now lose an acknowledged write."),
  election_safety: RISK_OF_RIVALS,
  one_vote_per_term: RISK_OF_RIVALS,
  leader_term: RISK_OF_RIVALS,
  monotonic_term: RISK_OF_RIVALS,
  durability: t("After a crash, the server would forget what it promised."),
  commit_backing: RISK_OF_LOSS,
  own_term_commit: t("A later leader could still replace that entry."),
  monotonic_commit: RISK_OF_LOSS,
  monotonic_match: t("The leader could count a copy that doesn't exist."),
  apply_order: RISK_OF_DIVERGENCE,
  snapshot: RISK_OF_DIVERGENCE,
  configuration: t("Without Raft's majority rules, two groups could make different decisions."),
  lease_exclusion: t("A read could now return an old value."),
};

/**
 * Say what a departure from Raft puts at risk, or return "" for any other finding.
 * @param {Violation} finding
 */
export const riskOf = (finding) =>
  isUnsafe(finding) ? "" : RISKS[finding.said?.key ?? ""] ?? RISKS[finding.property] ?? "";

/**
 * Return a finding's sentence after the words that say how serious it is.
 * @param {Violation} finding
 */
export function describeFinding(finding) {
  const { property, says } = finding;
  if (isUnsafe(finding)) return t("Safety broken: {says}", { says });
  if (property === "liveness") return t("No progress. {says}", { says });
  // A program that crashes or sends nonsense has made no decision.
  if (property === "program") return says;
  // Playback continues, so the sentence needs a time to stay true.
  return t("At {seconds} s, unlike Raft: {says}", { seconds: seconds(finding.time_us, 1), says });
}

/** @param {string} property */
export const propertyName = (property) => PROPERTY_TEXTS[property]?.[0] ?? property.replaceAll("_", " ");

/** @param {string} property */
export const propertySummary = (property) => PROPERTY_TEXTS[property]?.[1] ?? "";
