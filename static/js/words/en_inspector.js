// Interface text of the inspector's tabs.

import { clauses, count, enumeration, lasting, roleName, seconds } from "./en.js";
import { t, tc } from "./translate.js";

/**
 * @import { Server } from "../state_types.js"
 */

/** @type {Record<string, string>} */
const columns = { follower: t("Follower"), nextIndex: t("nextIndex"), matchIndex: t("matchIndex"), heard: t("Heard") };

export const state = {
  server: t("Server"),
  none: t("none"),
  emptyLog: t("empty"),
  columns,
  persistent: t("Persistent state"),
  survives: t("survives a crash"),
  volatile: t("Volatile state"),
  lost: t("lost in a crash"),
  leaders: t("Leader’s volatile state"),
  resetOnElection: t("reset on election"),
  configuration: t("Configuration"),
  outgoing: t("outgoing"),
  quorum: t("quorum"),
  initial: t("as set up"),
  ofSnapshot: (/** @type {number} */ index) => t("as of snapshot {index}", { index: count(index) }),
  latestAt: (/** @type {number} */ index) => t("latest in log, index {index}", { index: count(index) }),
  afterSnapshot: (/** @type {number} */ index, /** @type {number} */ term) => t("after snapshot {index}, T{term}", { index: count(index), term }),
  durableTo: (/** @type {number} */ index) => (index > 0 ? t("durable to {index}", { index: count(index) }) : t("not durable yet")),
  durableTerm: (/** @type {number} */ term) => t("T{term} on disk", { term }),
  durableVote: (/** @type {string} */ vote) => t("{vote} on disk", { vote }),
  disk: t("Disk"),
  notDurable: t("not durable yet"),
  write: (/** @type {number} */ id) => t("write {id}", { id }),
  writing: (/** @type {{term: number, voted_for: string|null, last_index: number}} */ write) =>
    {
    const vote = write.voted_for ?? t("none");
    return t("T{term}, vote {vote}, to {index}", { term: write.term, vote, index: write.last_index });
  },
  durableIn: (/** @type {number} */ left_us) => (left_us > 0 ? t("{duration} left", { duration: lasting(Math.round(left_us / 100) * 100) }) : t("due")),
  stopped: t("waits: the disk takes no writes"),
  to: (/** @type {string[]} */ servers) => t("to {servers}", { servers: servers.join(" ") }),
  heldFor: (/** @type {number} */ write) => t("held for write {write}", { write }),
  votes: (/** @type {number} */ term) => t("Votes in term {term}", { term }),
  preVotes: (/** @type {number} */ term) => t("Pre-votes for term {term}", { term }),
  granted: t("granted"),
  refused: tc("state refused", "refused"),
  waiting: t("waiting"),
  never: (/** @type {number} */ term) => t("never in T{term}", { term }),
  ago: (/** @type {number} */ age_us) => tc("state ago", "{seconds} s", { seconds: seconds(age_us, 2) }),
  practice: t("Under way"),
  snapshot: t("snapshot"),
  pairs: (/** @type {number} */ offset, /** @type {number} */ total) => t("{offset} of {total:pair|pairs} confirmed", { offset, total }),
  receivingFrom: (/** @type {string} */ id, /** @type {number} */ offset) => t("from {id}, {offset:pair|pairs} so far", { id, offset }),
  upTo: (/** @type {number} */ index, /** @type {number} */ term) => t("to index {index}, T{term}", { index: count(index), term }),
  lease: t("lease"),
  leaseLeft: (/** @type {number} */ us) => (us > 0 ? tc("state leaseLeft", "{duration} left", { duration: lasting(Math.max(10_000, Math.round(us / 10_000) * 10_000)) }) : t("expired")),
  transfer: t("hands over to"),
  ordered: t("TimeoutNow sent"),
  catchingUp: t("is catching up"),
  readOf: (/** @type {string} */ client) => t("read of {client}", { client }),
  readIndex: (/** @type {number|null} */ index) => (index === null ? t("waits for its index") : t("index {index}", { index: count(index) })),
  readRound: (/** @type {number|null} */ round) => (round === null ? "" : t("needs heartbeat round {round}", { round })),
  forFollower: (/** @type {string} */ id) => tc("state forFollower", "for {id}", { id }),
  machine: (/** @type {number} */ keys) => t("State machine, {keys:key|keys}", { keys }),
  /**
   * @param {Server} server
   * @param {number|null} since_us
   * @param {number|null} left_us until its timer fires
   */
  role: (server, since_us, left_us) => {
    const since = since_us === null ? "" : t(" since {seconds} s", { seconds: seconds(since_us) });
    if (!server.up) return clauses([roleName(server) + since, server.wiped && t("disk lost")]);
    const role = server.role === "follower" && server.leader_id ? t("follower of {leader}", { leader: server.leader_id }) : roleName(server) + since;
    const timer = left_us !== null && left_us >= 0 && server.timer?.kind === "election" && t("timer {seconds} s", { seconds: seconds(left_us, 2) });
    return clauses([role, server.paused ? t("paused") : timer]);
  },
};

export const why = {
  none: t("Select an event, a message or a log cell to see why it happened."),
  bare: t("This page does not explain this event. In a long recording, only interesting events have explanations. The lab explains every event."),
  event: (/** @type {number} */ position) => t("Event {position}", { position: count(position) }),
  at: (/** @type {number} */ time_us) => t("{seconds} s", { seconds: seconds(time_us) }),
  previous: t("Previous event"),
  next: t("Next event"),
  decided: (/** @type {string} */ server) => t("How {server} decided", { server }),
  rules: t("Rules applied"),
  led: t("What led here"),
  times: (/** @type {number} */ times) => `×${times}`,
  more: (/** @type {number} */ hidden) => t("{hidden:event|events} between", { hidden }),
  fork: t("Fork here"),
  showCause: t("Show cause"),
  yes: t("Yes: "),
  no: t("No: "),
  leftOut: (/** @type {boolean} */ holds, /** @type {string} */ says) =>
    holds ? t("This rule is left out here. Raft would agree: {says}", { says }) : t("This rule is left out here. Raft would refuse: {says}", { says }),
  cite: (/** @type {string} */ section) =>
    {
    if (/^\d/.test(section)) return `§${section}`;
    if (section.startsWith("diss.")) return t("dissertation §{section}", { section: section.replace(/^diss\.\s*/, "") });
    return section.startsWith("Figure ") ? t("Figure {figure}", { figure: section.slice(7) }) : section;
  },
  citeTitle: (/** @type {string} */ section) => {
    if (section.startsWith("diss.")) return t("Section {section} of Ongaro’s dissertation", { section: section.replace(/^diss\.\s*/, "") });
    if (section.startsWith("raft-dev")) return t("Ongaro’s correction of his dissertation, on the mailing list raft-dev, July 2015");
    if (section.startsWith("Figure ")) return t("Figure {figure} of the Raft paper, extended version", { figure: section.slice(7) });
    return /^\d/.test(section)
      ? t("Section {section} of the Raft paper, extended version", { section })
      : t("{section} of the Raft paper, extended version", { section });
  },
  asks: t("asks"),
  decides: t("decides"),
  olderThan: t(" is older than "),
  newerThan: t(" is newer than "),
  indexBreaksTies: (/** @type {number} */ theirs, /** @type {number} */ own) =>
    t(". The index only breaks ties, so {theirs} and {own} are not compared.", { theirs, own }),
  bothEnd: t("Both logs end in "),
  longerWins: (/** @type {number} */ theirs, /** @type {number} */ own) =>
    t(", so length decides: {theirs} {sign} {own}.", { theirs, sign: theirs >= own ? "≥" : "<", own }),
  played: {
    differs: t("Your program and the paper differ"),
    agrees: t("Your program and the paper agree"),
    untold: t("not told"),
    columns: { what: t("After this"), yours: t("Your program"), reference: t("The paper") },
    reference: t("How the paper decides"),
    program: t("Your program"),
    others: {
      differs: (/** @type {string} */ program) => t("{program} and the paper differ", { program }),
      agrees: (/** @type {string} */ program) => t("{program} and the paper agree", { program }),
    },
    waits: t("This answer takes effect once the program's data is on disk."),
    alone: t("The lab does not compare this event with the paper."),
    preVote: t("Figure 2 has no pre-votes. There, a server whose timer runs out begins a new term at once. This program first asks whether it could win (dissertation §9.6)."),
    resigns: t("In Figure 2, a leader steps down only when it sees a newer term. This one saw none. Many programs also step down when no majority answers (CheckQuorum, dissertation §6.2)."),
    lines: t("What the program read and printed"),
    told: t("It was told"),
    said: t("It answered"),
    stderr: t("It printed to stderr"),
  },
  against: (/** @type {string} */ server) => t(", {server} has ", { server }),
};

/** @type {Record<string, [name: string, sentence: string]>} */
export const properties = {
  election_safety: [t("Election Safety"), t("At most one leader per term")],
  leader_append_only: [t("Leader Append-Only"), t("A leader never rewrites its log")],
  log_matching: [t("Log Matching"), t("Same index and term, same prefix")],
  leader_completeness: [t("Leader Completeness"), t("Committed entries reach later leaders")],
  state_machine_safety: [t("State Machine Safety"), t("No two servers apply different entries at an index")],
  linearizability: [t("Linearizability"), t("Client history fits one order, not counting local reads")],
  one_vote_per_term: [t("One vote per term"), t("One vote per server and term, even after a crash")],
  commit_backing: [t("Commit backing"), t("An entry is on a majority of disks when it is committed")],
  durability: [t("Durability"), t("What a server promised is on its disk")],
  leader_term: [t("Leaders of their term"), t("A leader was elected in its term, and steps down in a newer one")],
  own_term_commit: [t("Commits of the own term"), t("A leader commits entries of its own term by counting")],
  monotonic_commit: [t("Commit only grows"), t("commitIndex never falls, nothing up to it is removed")],
  monotonic_term: [t("Terms only grow"), t("Terms never fall, on disk or along a log")],
  monotonic_match: [t("Match only grows"), t("matchIndex never falls, and stays below nextIndex")],
  apply_order: [t("Apply order"), t("Entries are applied in order, none left out")],
  exactly_once: [t("Exactly once"), t("A retried command takes effect once")],
  configuration: [t("Members and majorities"), t("A leader has the votes of a majority, and the voters change one step at a time")],
  snapshot: [t("Snapshots"), t("A snapshot holds what was applied, sessions and members too")],
  lease_exclusion: [t("Leases"), t("Nobody else leads while a lease is valid")],
  liveness: [t("Liveness"), t("Once faults end, the cluster recovers in time")],
};

/** The paper names six; a log can be checked for five of them. @type {Record<number, string>} */
const FIGURES = { 5: t("five"), 6: t("six") };

export const safety = {
  allHold: (/** @type {number} */ of) => t("All {number} properties hold", { number: FIGURES[of] ?? of }),
  someBroken: (/** @type {number} */ holding, /** @type {number} */ of) => t("{holding} of {of} main properties hold", { holding, of }),
  finerBroken: (/** @type {number} */ of) => t("The {number} main properties hold, a stricter check failed", { number: FIGURES[of] ?? of }),
  checked: (/** @type {number} */ events) => t("checked after every event, {events} so far", { events: count(events) }),
  more: t("More checks"),
  holds: t(", holds"),
  isBroken: t(", broken"),
  name: (/** @type {string} */ property) => properties[property]?.[0] ?? property.replaceAll("_", " "),
  sentence: (/** @type {string} */ property) => properties[property]?.[1] ?? "",
  broken: (/** @type {string} */ name) => t("{name} broken", { name }),
  goTo: (/** @type {number} */ time_us, /** @type {number} */ position) => t("Go to {seconds} s, event {position}", { seconds: seconds(time_us), position: count(position) }),
  why: t("Why"),
  closest: t("Closest call"),
  nothingNear: t("Nothing came close yet."),
  near: {
    vote: (/** @type {import("../views/inspector/closest_model.js").Call} */ { server, had, needed, index }) =>
      t("{server} got {had} of the {needed} votes needed with a log that lacks committed entry {index}. The election restriction stopped it at", { server, had, needed, index: count(index) }),
    entry: (/** @type {import("../views/inspector/closest_model.js").Call} */ { server, had, needed, index, term }) =>
      t("Entry {index} of term {term} was on {had} of the {needed} servers that commit it, when {server} removed it at", { index: count(index), term, had, needed, server }),
  },
  at: (/** @type {number} */ us) => t("{seconds} s", { seconds: seconds(us) }),
  terms: (/** @type {number} */ n) => t("{n:term|terms}", { n }),
  leaders: (/** @type {number} */ n) => t("{n:leader|leaders}", { n }),
  pairs: (/** @type {number} */ n) => t("{n:pair|pairs} of logs", { n }),
  entries: (/** @type {number} */ n) => t("{n:entry|entries}", { n }),
  applies: (/** @type {number} */ n) => t("{n:apply|applies}", { n }),
  operations: (/** @type {number} */ done, /** @type {number} */ open) =>
    open > 0 ? t("{done:operation|operations}, {open} open", { done, open }) : t("{done:operation|operations}", { done }),
};

export const compare = {
  waits: t("Nothing has happened on one of the two branches yet."),
  forked: (/** @type {number} */ us) => t("The branches split at {seconds} s", { seconds: seconds(us) }),
  changed: (/** @type {number} */ n) => (n === 0 ? t("No actions on either") : n === 1 ? t("One action differs") : t("{n} actions since", { n: count(n) })),
  more: (/** @type {string} */ branch, /** @type {number} */ n) => t("and {n} more on {branch}", { n: count(n), branch }),
  table: t("How the branches compare"),
  rows: {
    leader: (/** @type {number} */ us) => t("Leader at {seconds} s", { seconds: seconds(us, 1) }),
    leaderless: t("Time without a leader"),
    elections: t("Elections started"),
    committed: t("Committed up to index"),
    commit: (/** @type {number} */ index) => t("Index {index} committed", { index: count(index) }),
    removed: t("Entries removed"),
    answered: t("Requests answered"),
    unknown: t("Requests without an answer"),
    safety: tc("rows safety", "Safety"),
  },
  nobody: t("nobody"),
  lasting: (/** @type {number} */ us) => t("{seconds} s", { seconds: seconds(us, 2) }),
  when: (/** @type {number|undefined} */ us) => (us === undefined ? tc("compare when", "not yet") : t("{seconds} s", { seconds: seconds(us, 2) })),
  safety: (/** @type {string[]} */ broken) => (broken.length === 0 ? t("holds") : t("{broken} broken", { broken: enumeration(broken) })),
  part: t("Where they split"),
  first: t("first difference"),
  same: t("No difference yet."),
  switchTo: (/** @type {string} */ branch) => t("Switch to {branch}", { branch }),
  close: t("Close compare"),
};
