// Interface text outside the panels. Use sentence case and the active voice, and no exclamation marks.

import { count, lasting, seconds } from "./numbers.js";
import { t, tc } from "./translate.js";

export { count, lasting, seconds };

/** Punctuation of lists and sentences. */
export const joining = {
  first: (/** @type {string} */ says) => says.split(/。|\.(?: |$)/)[0],
  bare: (/** @type {string} */ sentence) => sentence.replace(/[.。]$/, ""),
  closed: (/** @type {string} */ sentence) => t("{sentence}.", { sentence: sentence.replace(/[.。]$/, "") }),
  next: (/** @type {string} */ sentence) => t("{sentence}. ", { sentence: sentence.replace(/[.。]$/, "") }),
  list: (/** @type {string[]} */ names) => (names.length < 2 ? names.join("") : t("{others} and {last}", { others: enumeration(names.slice(0, -1)), last: names.at(-1) })),
};

/** @param {string[]} names */
export const list = (names) => joining.list(names);

/** Join the items of an enumeration: "S1, S2, S3". @param {string[]} items */
export const enumeration = (items) => items.join(tc("enumeration", ", "));

/** Join the parts of a sentence with commas, and skip the empty ones. @param {unknown[]} parts */
export const clauses = (parts) => parts.filter(Boolean).join(tc("clauses", ", "));

/** Return a server's role in lower case, for use in a sentence. @param {import("../state_types.js").Server} server */
export function roleName({ up, role }) {
  if (!up) return t("down");
  return { follower: t("follower"), pre_candidate: t("pre-candidate"), candidate: t("candidate"), leader: t("leader") }[role];
}

export const roles = {
  follower: t("Follower"),
  pre_candidate: t("Pre-candidate"),
  candidate: t("Candidate"),
  named: t("Named to lead"),
  leader: t("Leader"),
  learner: t("Learner"),
  down: t("Down"),
};

export const quorum = {
  majority: (/** @type {number} */ n, /** @type {number} */ majority) => t("{n:voter|voters}, majority {majority}", { n, majority }),
  noMajority: (/** @type {number} */ n, /** @type {number} */ needed) => t("{n:voter|voters}, quorum {needed}", { n, needed }),
  joint: (/** @type {number} */ oldNeeded, /** @type {number} */ oldVoters, /** @type {number} */ newNeeded, /** @type {number} */ newVoters) =>
    t("Joint: {oldNeeded} of {oldVoters} old and {newNeeded} of {newVoters} new voters", { oldNeeded, oldVoters, newNeeded, newVoters }),
  count: (/** @type {number} */ yes, /** @type {number} */ voters, /** @type {number} */ needed) => t("{yes} of {voters}, need {needed}", { yes, voters, needed }),
  oldAndNew: (/** @type {string} */ first, /** @type {string} */ second) => t("old {first}; new {second}", { first, second }),
  allCommitted: t("Everything in the log is committed."),
  oldTerm: (/** @type {number} */ index, /** @type {number} */ term) =>
    t("Entry {index} is from term {term}, so counting its copies cannot commit it.", { index: count(index), term }),
  commitsWith: (/** @type {number} */ index) => t("It commits together with entry {index}.", { index: count(index) }),
  waitsForTerm: (/** @type {number} */ term) => t("The log has no entry of term {term} yet.", { term }),
  stuck: t("With the changed rule, no later entry can commit either."),
  isOn: (/** @type {number} */ index, /** @type {string[]} */ holders) =>
    holders.length > 0
      ? t("Entry {index} is known to be on {holders}.", { index: count(index), holders: list(holders) })
      : t("No voter has confirmed entry {index} yet.", { index: count(index) }),
  moreCopies: (/** @type {number} */ missing) => missing === 1 ? t("One more copy commits it.") : t("{missing} more copies commit it.", { missing }),
  needsBoth: (/** @type {string} */ tally) => t("It needs a majority of both groups of voters: {tally}.", { tally }),
};

export const stage = {
  label: (/** @type {number} */ n) => t("Cluster of {n:server|servers}", { n }),
  preVote: (/** @type {boolean} */ on) => on ? t("PreVote on") : t("PreVote off"),
  checkQuorum: (/** @type {boolean} */ on) => on ? t("CheckQuorum on") : t("CheckQuorum off"),
  preVoteMeans: t("With PreVote, a server first asks whether it would get the votes. Only then does it begin a new term."),
  checkQuorumMeans: t("With CheckQuorum, a leader that no longer hears from a majority steps down."),
  manualNetwork: t("Messages move by hand"),
  manualTimers: t("Timers fire by hand"),
  ruleLeftOut: (/** @type {string} */ name) => t("Rule changed: {name}", { name: name.replaceAll("_", " ") }),
  whole: t("Whole cluster"),
  breakRule: tc("stage breakRule", "Break a rule"),
  tools: { label: t("Tool"), select: t("Select"), partition: t("Partition") },
  lassoHint: t("Draw a line around some of the servers, not all. Hold Shift to add a group."),
  voted: (/** @type {string} */ who, /** @type {number} */ term) => t("voted {who} in T{term}", { who, term }),
  noVote: (/** @type {number} */ term) => t("no vote in T{term}", { term }),
  progress: (/** @type {number} */ commit, /** @type {number} */ applied) => t("commit {commit} · applied {applied}", { commit, applied }),
  onDisk: (/** @type {number} */ index) => (index ? t("on disk to index {index}", { index }) : t("nothing on disk")),
  empty: t("empty"),
  diskLost: t("lost its disk"),
  standing: { voter: "", learner: t("no vote"), joining: t("new only"), leaving: t("old only"), outside: t("not a current member") },
  standingShort: { voter: "", learner: t("no vote"), joining: t("new only"), leaving: t("old only"), outside: t("outside") },
  lease: (/** @type {number} */ us) => t("lease {duration}", { duration: lasting(us) }),
  handsOver: (/** @type {string} */ id) => t("hands over to {id}", { id }),
  receives: (/** @type {number} */ index) => t("receives snapshot {index}", { index }),
  slow: (/** @type {number} */ us) => t("slow {duration}", { duration: lasting(us) }),
  fast: (/** @type {number} */ us) => t("takes {duration}", { duration: lasting(us) }),
  loses: (/** @type {number} */ percent) => t("loses {percent}%", { percent }),
  duplicates: (/** @type {number} */ percent) => t("doubles {percent}%", { percent }),
  disk: (/** @type {number} */ us) => t("disk {duration}", { duration: lasting(us) }),
  diskHangs: t("disk hangs"),
  diskFull: t("disk full"),
  clock: (/** @type {number} */ percent) => t("clock ×{percent}", { percent: Number((percent / 100).toFixed(2)) }),
  alone: (/** @type {string} */ id) => t("Partition: {id} alone", { id }),
  parted: (/** @type {string[]} */ ids) => t("Partition: {ids}", { ids: enumeration(ids) }),
  hubVotes: (/** @type {number} */ term) => t("T{term} votes", { term }),
  membersUnknown: t("The log does not list the members"),
  hubUnknown: t("votes: ?"),
  notInLog: t("not in the log"),
  hubPreVotes: t("pre-votes"),
  hubIndex: (/** @type {number} */ index) => t("index {index}", { index }),
  hubOf: (/** @type {number} */ yes, /** @type {number} */ voters) => t("{yes} of {voters}", { yes, voters }),
  hubNeed: (/** @type {number} */ needed) => t("need {needed}", { needed }),
  hubOld: (/** @type {string} */ count) => t("old {count}", { count }),
  hubNew: (/** @type {string} */ count) => t("new {count}", { count }),
  hubBlocked: t("old term"),
  noLeader: t("no leader"),
  actionsOn: (/** @type {string} */ id) => t("Actions on {id}", { id }),
  allActions: (/** @type {string} */ id) => t("All actions on {id}", { id }),
  onServer: (/** @type {string} */ says, /** @type {string} */ id) => t("{says}: {id}", { says, id }),
  withKey: (/** @type {string} */ says, /** @type {string} */ key) => t("{says} ({key})", { says, key }),
  hubFor: (/** @type {string} */ id) => t("for {id}", { id }),
  describe: t("Describe the cluster"),
  key: {
    label: t("Message shapes"),
    vote: t("vote"),
    entries: t("entries"),
    heartbeat: t("heartbeat"),
    reply: t("outline: reply"),
  },
  emptyTitle: t("Nothing has happened yet"),
  emptyText: t("Press Play, and see who becomes the leader."),
  emptyHeld: t("Make your prediction to continue."),
  emptyVote: t("The class is voting. Close the vote to continue."),
  emptyRecorded: t("This recording is empty."),
  emptyWatch: t("Waiting for the room's owner to press play."),
  play: t("Play"),
  loadingTitle: t("Loading the constellation"),
  newRequest: t("New client request"),
  views: { label: t("View"), ring: t("Ring"), spacetime: t("Space-time"), failed: t("The space-time view could not be loaded. Try again.") },
};

/** Message labels, for a selected message and for screen readers. */
export const messages = {
  PreVote: t("asks for a pre-vote"),
  PreVoteReply: [t("pre-vote refused"), t("pre-vote granted")],
  RequestVote: t("asks for a vote"),
  RequestVoteReply: [t("vote refused"), t("vote granted")],
  AppendEntries: t("sends entries"),
  heartbeat: t("heartbeat"),
  AppendEntriesReply: [t("append rejected"), t("append accepted")],
  InstallSnapshot: t("sends its snapshot"),
  InstallSnapshotReply: [t("snapshot chunk stored"), t("snapshot installed")],
  TimeoutNow: t("stand now"),
  ReadIndex: t("asks for the read index"),
  ReadIndexReply: [t("does not lead"), t("may answer the read")],
  chunk: (/** @type {number} */ index, /** @type {number} */ offset, /** @type {boolean} */ done) =>
    done
      ? t("snapshot to index {index}, from pair {pair}, the last chunk", { index, pair: offset + 1 })
      : t("snapshot to index {index}, from pair {pair}", { index, pair: offset + 1 }),
  held: t("held until the write is on disk"),
  entries: (/** @type {number} */ n, /** @type {number} */ first) =>
    n === 1 ? t("sends index {first}", { first }) : t("sends {n} entries from index {first}", { n, first }),
};

export const server = {
  term: (/** @type {number} */ term) => t("term {term}", { term }),
  commit: (/** @type {number} */ index) => t("commit {index}", { index }),
  applied: (/** @type {number} */ index) => t("applied {index}", { index }),
  vote: (/** @type {string|null} */ who) => (who ? t("voted {who}", { who }) : tc("server vote", "no vote")),
  timer: (/** @type {number} */ percent) => t("timer {percent} percent", { percent }),
  inFlight: (/** @type {number} */ n) => t("{n:message|messages} in flight", { n }),
  paused: t("paused"),
  diskLost: t("disk lost"),
};

export const link = {
  name: (/** @type {string} */ a, /** @type {string} */ b) => t("{a} to {b}", { a, b }),
  up: t("up"),
  takes: (/** @type {number} */ us) => t("takes {duration}", { duration: lasting(us) }),
  loses: (/** @type {number} */ percent) => t("loses {percent}%", { percent }),
  doubles: (/** @type {number} */ percent) => t("doubles {percent}%", { percent }),
  cut: t("cut both ways"),
  oneWay: (/** @type {string} */ a, /** @type {string} */ b) => t("cut one way, {a} to {b} works", { a, b }),
};

export const top = {
  lab: t("Sandbox"),
  edition: (/** @type {number} */ edition) => t("Edition {edition}", { edition }),
  editionText: (/** @type {number} */ newest) => t("An earlier version saved this run. It keeps the rules of that version; new runs use edition {newest}.", { newest }),
  exportTrace: t("Save or share"),
  formats: {
    trace: t("Trace"),
    script: t("Script"),
    offline: t("Offline page"),
    scenario: t("Record as a lesson"),
    log: t("Log of your program"),
    svg: t("Space-time diagram"),
    shiviz: t("ShiViz"),
    tla: t("TLA+"),
    mermaid: t("Mermaid"),
    perfetto: t("Perfetto"),
    jsonl: t("All events"),
  },
  exportTools: t("For other programs"),
  copyScript: t("Copy as script"),
  copyLink: t("Copy a link to this moment"),
  embed: t("Embed in a page or slides…"),
  steps: (/** @type {number} */ n) => t("{n:step|steps}", { n }),
  theme: (/** @type {"light"|"dark"} */ next) => (next === "dark" ? t("Change to the dark theme") : t("Change to the light theme")),
  help: t("Help and keyboard shortcuts"),
  projector: t("Projector mode"),
  connection: { open: t("Connected"), lost: t("Reconnecting"), ended: t("Ended") },
  watching: t("Watching"),
  session: t("Connection"),
  viewers: (/** @type {number} */ n) => t("{n:viewer|viewers} here", { n }),
};

export const client = {
  pick: t("Client"),
  operation: t("Operation"),
  write: t("Write"),
  cas: t("CAS"),
  casMeans: t("Compare and set: write the new value only if the old one is as expected"),
  read: t("Read"),
  writes: /** @type {const} */ ([
    ["put", "="],
    ["append", "+="],
    ["delete", t("delete")],
  ]),
  how: t("How to write"),
  reads: /** @type {const} */ ([
    ["index", "Read index"],
    ["lease", t("Under the lease")],
    ["log", t("Through the log")],
    ["local", t("Local, may be stale")],
  ]),
  mode: t("How to read"),
  key: t("Key"),
  value: t("Value"),
  expected: t("Expected value"),
  next: t("New value"),
  sendTo: (/** @type {string} */ id) => t("Send to {id}", { id }),
  asksFirst: (/** @type {string} */ client, /** @type {string} */ id) => t("{client} asks {id} first, and looks for the leader from there", { client, id }),
  sendOnly: (/** @type {string} */ id) => t("Send to {id} only", { id }),
  send: t("Send"),
  target: t("Send to another server"),
  findLeader: t("Let the client find the leader"),
  only: (/** @type {string} */ id) => t("Only {id}, no redirect", { id }),
  waits: (/** @type {string} */ id) => t("{id} waits for an answer", { id }),
  outcomes: t("Latest outcomes"),
  none: t("No requests yet"),
  index: (/** @type {number} */ index) => t("index {index}", { index }),
  on: (/** @type {string} */ tally) => t("on {tally}", { tally }),
  stale: t("stale"),
  asks: (/** @type {string} */ id) => t("waits for {id}", { id }),
  redirected: (/** @type {string} */ id) => t("redirected to {id}", { id }),
  refused: t("refused"),
  lost: t("was done, and is lost"),
  disputed: t("was done, but logs disagree"),
  requests: t("Requests:"),
  unknown: t("outcome unknown"),
  noAnswer: t("no answer"),
  toRead: (/** @type {string} */ key) => t("read {key}", { key }),
  readGave: (/** @type {string} */ key, /** @type {string} */ value) => t("{key} is {value}", { key, value }),
  took: (/** @type {number} */ us) => (us > 0 && us < 100_000 ? lasting(us) : t("{seconds} s", { seconds: seconds(us, 2) })),
  deleted: (/** @type {string} */ key) => t("{key} deleted", { key }),
  wasNot: (/** @type {string} */ value) => t("was not {value}", { value }),
  noValue: t("none"),
  modes: { log: t("through the log"), local: t("local read"), index: t("by read index"), lease: t("by lease") },
};

export const goneOn = {
  back: t("You are back where you left off."),
  anew: t("Start over"),
  over: t("You have started over."),
  before: t("Go back to the run before"),
  otherLanguage: (/** @type {string} */ name) => t("This lesson was opened in {name}.", { name }),
  reopen: t("Open it in my language"),
};

export const banner = {
  lost: t("Reconnecting"),
  restarting: t("The server is restarting"),
  lostText: (/** @type {number} */ s) => t("What has loaded is still here. Retrying in {s} s.", { s }),
  never: t("No connection to the lab"),
  neverText: (/** @type {number} */ s) => t("Retrying in {s} s.", { s }),
  tryNow: t("Try now"),
  back: (/** @type {number} */ n) => t("Reconnected, {n:new event|new events}", { n }),
  ended: t("The room is closed"),
  endedText: t("What has loaded is still here."),
  saveScript: t("Save script"),
  behind: (/** @type {number} */ n) => t("{n:new event|new events}", { n }),
  behindText: (/** @type {number} */ us) => t("You are looking at {seconds} s.", { seconds: seconds(us) }),
  live: t("Latest"),
  lookOnly: t("This room is read-only"),
  /** @param {{reason: string|null, engine: string, kept_engine: string|null, position: number|null}} standing */
  lookOnlyText: ({ reason, engine, kept_engine, position }) => {
    switch (reason) {
      case "disk_full":
        return t("The disk is full. Nothing is lost. Continue once there is space.");
      case "journal":
        return t("The server cannot save. Nothing is lost. Continue once it can.");
      case "other_engine":
        return t("Made by engine {kept_engine}; {engine} differs from event {position} on.", { kept_engine, engine, position });
      default:
        return t("The replay differs from event {position} on.", { position });
    }
  },
  limit: t("This run has reached its step limit. Go back and act in the past to continue from there."),
  inVain: t("The simulation has paused because the expected event did not happen. You can restart this step."),
};

export const toast = {
  nothingToCompare: t("There is only one branch. Go back and act in the past to make another."),
  label: t("Notices"),
  undo: t("Undo"),
  undone: (/** @type {string} */ branch) => t("Undone. The run with it is kept on branch {branch}.", { branch }),
  redo: t("Bring it back"),
  close: t("Close"),
  watching: t("You are watching this room. Only its owner can act in it."),
  offline: t("You are offline. This needs a connection."),
  recorded: t("This is a recording. You can explore it, but not change it."),
  recordedEnd: t("The recording ends here."),
  makingPage: t("Preparing the page. The download starts when it is ready."),
  tooNarrow: t("Projector mode needs a window at least 1001 pixels wide."),
  unknownPast: t("This part of the run is still loading."),
  fault: t("Orbital Raft failed, not Raft."),
  pausedEarly: t("The simulation has paused. Continue with the step."),
  violation: (/** @type {string} */ property, /** @type {string} */ says) => t("Broken: {property}. {says}", { property, says }),
  showSafety: t("Show"),
  nothingBefore: t("This is the start of the run."),
  held: t("Answer the question first, or skip it. Then time goes on."),
  nothingToUndo: t("Nothing to undo yet."),
  legal: (/** @type {string} */ what) => t("Expected {what}.", { what }),
};

export const palette = {
  label: t("Command palette"),
  placeholder: t("cut S1-S2"),
  complete: t("complete"),
  doIt: (/** @type {string} */ at) => t("do it at {at} s", { at }),
  history: t("from this session"),
};

export const panels = { lesson: t("Lesson"), logs: t("Logs"), state: t("State"), why: t("Why"), safety: t("Safety") };

export const noRoom = {
  title: t("This lab could not be opened"),
  again: t("Open a new one"),
  retry: t("Try again"),
  back: t("All lessons"),
  unreachable: t("The server cannot be reached."),
  answered: (/** @type {number} */ status) => t("The server answered {status}.", { status }),
  badLink: {
    damaged: t("This link is damaged or was not copied completely. Ask for it again."),
    newer: t("This link needs a newer version of Orbital Raft."),
  },
};

/** @param {string} text */
const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Descriptions of steps for screen readers. */
export const narrate = {
  and: (/** @type {string} */ one, /** @type {string} */ other) => (other ? t("{first} {second}.", { first: one, second: capital(joining.bare(other)) }) : one),
  timeout: (/** @type {string} */ id) => t("{id}'s election timer ran out.", { id }),
  tally: (/** @type {number} */ votes, /** @type {number} */ needed) => t("That is {votes} of the {needed} needed.", { votes, needed }),
  mayStillHappen: t("The write may still take effect."),
  stale: (/** @type {string} */ key) => t("The value is stale: {key} had a newer value before the read began.", { key }),
  laterTerm: (/** @type {string} */ id, /** @type {number} */ term) => t("{id} is in term {term} already.", { id, term }),
  votedFor: (/** @type {string} */ id, /** @type {string} */ other, /** @type {number} */ term) =>
    id === other ? t("{id} votes for itself in term {term}.", { id, term }) : t("{id} has voted for {other} in term {term}.", { id, other, term }),
  olderTerm: (/** @type {string} */ candidate, /** @type {number} */ theirs, /** @type {string} */ id, /** @type {number} */ own) =>
    t("{candidate}'s last entry is term {theirs}, {id}'s is term {own}.", { candidate, theirs, id, own }),
  shorterLog: (/** @type {string} */ candidate, /** @type {number} */ theirs, /** @type {string} */ id, /** @type {number} */ own) =>
    t("{candidate}'s log ends at index {theirs}, {id}'s at index {own}.", { candidate, theirs, id, own }),
  noSuchEntry: (/** @type {string} */ id, /** @type {number} */ index, /** @type {number} */ term) =>
    t("{id} has no entry {index} of term {term}.", { id, index, term }),
  delayed: (/** @type {string} */ type, /** @type {string} */ from, /** @type {string} */ to, /** @type {number} */ us) =>
    t("{type} from {from} to {to} was delayed by {duration}.", { type, from, to, duration: lasting(us) }),
  truncated: (/** @type {string} */ id, /** @type {number} */ first, /** @type {number} */ last, /** @type {number|null} */ term) =>
    {
    const values = { id, first, last, term, n: last - first + 1 };
    if (first === last) return term === null ? t("{id} removed 1 entry, {first}.", values) : t("{id} removed 1 entry, {first} of term {term}.", values);
    return term === null
      ? t("{id} removed {n} entries, {first} to {last}.", values)
      : t("{id} removed {n} entries, {first} to {last} of term {term}.", values);
  },
  committed: (/** @type {number} */ first, /** @type {number} */ last, /** @type {number|null} */ term) =>
    {
    const indices = first === last ? t("Index {first}", { first }) : t("Indices {first} to {last}", { first, last });
    return term === null ? t("{indices} committed.", { indices }) : t("{indices} committed in term {term}.", { indices, term });
  },
  parted: (/** @type {string[]} */ groups) => t("The cluster was split: {groups}.", { groups: groups.join(" | ") }),
  setting: (/** @type {string} */ key, /** @type {unknown} */ value) => {
    const shown = value === true ? t("on") : value === false ? t("off") : value;
    return t("{setting} is now {value}.", { setting: capital(key.replaceAll("_", " ")), value: shown });
  },
  term: (/** @type {number} */ term) => t("Term {term}.", { term }),
  isDown: (/** @type {string} */ id) => t("{id} is down.", { id }),
  isLeader: (/** @type {string} */ id, /** @type {number} */ commit) => t("{id} leads, commit {commit}.", { id, commit }),
  leads: (/** @type {string} */ id) => t("{id} leads.", { id }),
  stillLeads: (/** @type {string} */ id, /** @type {number} */ term) => t("{id} still leads term {term}.", { id, term }),
  isCandidate: (/** @type {string} */ id, /** @type {string} */ tally) => t("{id} is a candidate (votes: {tally}).", { id, tally }),
  nobodyLeads: t("Nobody leads."),
  isPaused: (/** @type {string} */ id) => t("{id} is paused.", { id }),
  isCutOff: (/** @type {string} */ ids, /** @type {number} */ n) => (n === 1 ? t("{ids} is cut off.", { ids }) : t("{ids} are cut off from the rest.", { ids })),
  isBroken: t("Safety is broken."),
  inFlight: (/** @type {number} */ n) => t("{n:message is|messages are} in flight.", { n }),
  violation: (/** @type {string} */ says) => t("Safety broken: {says}", { says }),
  goal: (/** @type {string} */ title, /** @type {number} */ met, /** @type {number} */ of) => t("Goal met: {title}. {met} of {of}.", { title: joining.bare(title), met, of }),
  question: (/** @type {string} */ prompt, /** @type {string} */ kind, /** @type {number} */ answers) =>
    kind === "number"
      ? t("Time waits for your answer. Question: {prompt} The answer is a number.", { prompt })
      : kind === "order"
      ? t("Time waits for your answer. Question: {prompt} {answers:step|steps} to put in order.", { prompt, answers })
      : t("Time waits for your answer. Question: {prompt} {answers:answer|answers}.", { prompt, answers }),
  reconnecting: t("Reconnecting."),
  restarting: t("The server is restarting. Reconnecting."),
};
