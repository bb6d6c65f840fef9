// All text of the interface outside the panels, in English. Sentence case; servers act; no exclamation marks.

import { count, counting, lasting, seconds } from "./numbers.js";
import * as all from "./en.js";
import { translatable } from "./translate.js";

export { count, lasting, seconds };

/** How a language puts names one after the other, and where its sentences stop. */
export const joining = {
  first: (/** @type {string} */ says) => says.split(/\.(?: |$)/)[0],
  bare: (/** @type {string} */ sentence) => sentence.replace(/\.$/, ""),
  closed: (/** @type {string} */ sentence) => sentence.replace(/\.?$/, "."),
  next: (/** @type {string} */ sentence) => sentence.replace(/\.?$/, ". "),
  list: (/** @type {string[]} */ names) => (names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`),
};

/** @param {string[]} names */
export const list = (names) => joining.list(names);

const counted = counting("en");

/** @param {number} n @param {string} one @param {string} [many] */
export const plural = (n, one, many = `${one}s`) => counted(n, one, many);

export const roles = {
  follower: "Follower",
  pre_candidate: "Pre-candidate",
  candidate: "Candidate",
  named: "Named to lead",
  leader: "Leader",
  learner: "Learner",
  down: "Down",
};

export const stage = {
  label: (/** @type {number} */ n) => `Cluster of ${plural(n, "server")}`,
  voters: (/** @type {number} */ n, /** @type {number} */ majority) => `${plural(n, "voter")}, majority ${majority}`,
  preVote: (/** @type {boolean} */ on) => `PreVote ${on ? "on" : "off"}`,
  checkQuorum: (/** @type {boolean} */ on) => `CheckQuorum ${on ? "on" : "off"}`,
  preVoteMeans: "With PreVote, a server first asks whether it would get the votes. Only then does it begin a new term.",
  checkQuorumMeans: "With CheckQuorum, a leader that no longer hears from a majority steps down.",
  manualNetwork: "Messages move by hand",
  manualTimers: "Timers fire by hand",
  ruleLeftOut: (/** @type {string} */ name) => `Rule changed: ${name.replaceAll("_", " ")}`,
  whole: "Whole cluster",
  breakRule: "Break a rule",
  tools: { label: "Tool", select: "Select", partition: "Partition" },
  lassoHint: "Draw a line around some of the servers, not all. Hold Shift to add a group.",
  voted: (/** @type {string} */ who, /** @type {number} */ term) => `voted ${who} in T${term}`,
  noVote: (/** @type {number} */ term) => `no vote in T${term}`,
  progress: (/** @type {number} */ commit, /** @type {number} */ applied) => `commit ${commit} · applied ${applied}`,
  onDisk: (/** @type {number} */ index) => (index ? `on disk to index ${index}` : "nothing on disk"),
  empty: "empty",
  diskLost: "lost its disk",
  standing: { voter: "", learner: "no vote", joining: "new only", leaving: "old only", outside: "in no configuration" },
  standingShort: { voter: "", learner: "no vote", joining: "new only", leaving: "old only", outside: "outside" },
  lease: (/** @type {number} */ us) => `lease ${lasting(us)}`,
  handsOver: (/** @type {string} */ id) => `hands over to ${id}`,
  receives: (/** @type {number} */ index) => `receives snapshot ${index}`,
  slow: (/** @type {number} */ us) => `slow ${lasting(us)}`,
  fast: (/** @type {number} */ us) => `takes ${lasting(us)}`,
  loses: (/** @type {number} */ percent) => `loses ${percent}%`,
  duplicates: (/** @type {number} */ percent) => `doubles ${percent}%`,
  disk: (/** @type {number} */ us) => `disk ${lasting(us)}`,
  diskHangs: "disk hangs",
  diskFull: "disk full",
  clock: (/** @type {number} */ percent) => `clock ×${Number((percent / 100).toFixed(2))}`,
  alone: (/** @type {string} */ id) => `Partition: ${id} alone`,
  parted: (/** @type {string[]} */ ids) => `Partition: ${ids.join(", ")}`,
  hubVotes: (/** @type {number} */ term) => `T${term} votes`,
  hubCounts: { vote: "votes", prevote: "say yes", index: "copies" },
  hubPreVotes: "pre-votes",
  hubIndex: (/** @type {number} */ index) => `index ${index}`,
  hubOf: (/** @type {number} */ yes, /** @type {number} */ needed) => `${yes} of ${needed}`,
  hubMore: (/** @type {number} */ yes, /** @type {number} */ needed) => `${yes}, and ${needed} are enough`,
  noLeader: "no leader",
  actionsOn: (/** @type {string} */ id) => `Actions on ${id}`,
  allActions: (/** @type {string} */ id) => `All actions on ${id}`,
  onServer: (/** @type {string} */ says, /** @type {string} */ id) => `${says}: ${id}`,
  withKey: (/** @type {string} */ says, /** @type {string} */ key) => `${says} (${key})`,
  hubFor: (/** @type {string} */ id) => `for ${id}`,
  describe: "Describe the cluster",
  key: {
    label: "Message shapes",
    vote: "vote",
    entries: "entries",
    heartbeat: "heartbeat",
    reply: "outline: reply",
  },
  emptyTitle: "Nothing has happened yet",
  emptyText: "Press Play, and see who becomes the leader.",
  emptyHeld: "Make your prediction to continue.",
  emptyVote: "The class is voting. Close the vote to continue.",
  emptyRecorded: "This recording is empty.",
  emptyWatch: "Waiting for the room's owner to press play.",
  play: "Play",
  loadingTitle: "Loading the constellation",
  newRequest: "New client request",
  views: { label: "View", ring: "Ring", spacetime: "Space-time", failed: "The space-time view could not be loaded. Try again." },
};

/** What a message is called on the stage when it is selected, and to a screen reader. */
export const messages = {
  PreVote: "asks for a pre-vote",
  PreVoteReply: ["pre-vote refused", "pre-vote granted"],
  RequestVote: "asks for a vote",
  RequestVoteReply: ["vote refused", "vote granted"],
  AppendEntries: "sends entries",
  heartbeat: "heartbeat",
  AppendEntriesReply: ["append rejected", "append accepted"],
  InstallSnapshot: "sends its snapshot",
  InstallSnapshotReply: ["snapshot chunk stored", "snapshot installed"],
  TimeoutNow: "stand now",
  ReadIndex: "asks for the read index",
  ReadIndexReply: ["does not lead", "may answer the read"],
  chunk: (/** @type {number} */ index, /** @type {number} */ offset, /** @type {boolean} */ done) =>
    `snapshot to index ${index}, from pair ${offset + 1}${done ? ", the last chunk" : ""}`,
  held: "held until the write is on disk",
  entries: (/** @type {number} */ n, /** @type {number} */ first) =>
    n === 1 ? `sends index ${first}` : `sends ${n} entries from index ${first}`,
};

export const server = {
  term: (/** @type {number} */ term) => `term ${term}`,
  commit: (/** @type {number} */ index) => `commit ${index}`,
  applied: (/** @type {number} */ index) => `applied ${index}`,
  vote: (/** @type {string|null} */ who) => (who ? `voted ${who}` : "no vote"),
  timer: (/** @type {number} */ percent) => `timer ${percent} percent`,
  inFlight: (/** @type {number} */ n) => `${plural(n, "message")} in flight`,
  paused: "paused",
  diskLost: "disk lost",
};

export const link = {
  name: (/** @type {string} */ a, /** @type {string} */ b) => `${a} to ${b}`,
  up: "up",
  takes: (/** @type {number} */ us) => `takes ${lasting(us)}`,
  loses: (/** @type {number} */ percent) => `loses ${percent}%`,
  doubles: (/** @type {number} */ percent) => `doubles ${percent}%`,
  cut: "cut both ways",
  oneWay: (/** @type {string} */ a, /** @type {string} */ b) => `cut one way, ${a} to ${b} works`,
};

export const top = {
  lab: "Sandbox",
  edition: (/** @type {number} */ edition) => `Edition ${edition}`,
  editionText: (/** @type {number} */ newest) => `An earlier version saved this run. It keeps the rules of that version; new runs use edition ${newest}.`,
  exportTrace: "Save or share",
  formats: {
    trace: "Trace",
    script: "Script",
    offline: "Offline page",
    scenario: "Record as a lesson",
    log: "Log of your program",
    svg: "Space-time diagram",
    shiviz: "ShiViz",
    tla: "TLA+",
    mermaid: "Mermaid",
    perfetto: "Perfetto",
    jsonl: "All events",
  },
  exportTools: "For other programs",
  copyScript: "Copy as script",
  copyLink: "Copy a link to this moment",
  steps: (/** @type {number} */ n) => plural(n, "step"),
  theme: (/** @type {"light"|"dark"} */ next) => `Change to the ${next} theme`,
  help: "Help and keyboard shortcuts",
  projector: "Projector mode",
  connection: { open: "Connected", lost: "Reconnecting", ended: "Ended" },
  watching: "Watching",
  session: "Connection",
  viewers: (/** @type {number} */ n) => `${plural(n, "viewer")} here`,
};

export const client = {
  pick: "Client",
  operation: "Operation",
  write: "Write",
  cas: "CAS",
  casMeans: "Compare and set: write the new value only if the old one is as expected",
  read: "Read",
  writes: /** @type {const} */ ([
    ["put", "="],
    ["append", "+="],
    ["delete", "delete"],
  ]),
  how: "How to write",
  reads: /** @type {const} */ ([
    ["index", "Read index"],
    ["lease", "Under the lease"],
    ["log", "Through the log"],
    ["local", "Local, may be stale"],
  ]),
  mode: "How to read",
  key: "Key",
  value: "Value",
  expected: "Expected value",
  next: "New value",
  sendTo: (/** @type {string} */ id) => `Send to ${id}`,
  asksFirst: (/** @type {string} */ client, /** @type {string} */ id) => `${client} asks ${id} first, and looks for the leader from there`,
  sendOnly: (/** @type {string} */ id) => `Send to ${id} only`,
  send: "Send",
  target: "Send to another server",
  findLeader: "Let the client find the leader",
  only: (/** @type {string} */ id) => `Only ${id}, no redirect`,
  waits: (/** @type {string} */ id) => `${id} waits for an answer`,
  outcomes: "Latest outcomes",
  none: "No requests yet",
  index: (/** @type {number} */ index) => `index ${index}`,
  on: (/** @type {number} */ holders, /** @type {number} */ needed) => `on ${holders} of ${needed}`,
  asks: (/** @type {string} */ id) => `waits for ${id}`,
  redirected: (/** @type {string} */ id) => `redirected to ${id}`,
  refused: "refused",
  lost: "was done, and is lost",
  disputed: "was done, but logs disagree",
  requests: "Requests:",
  unknown: "outcome unknown",
  noAnswer: "no answer",
  toRead: (/** @type {string} */ key) => `read ${key}`,
  readGave: (/** @type {string} */ key, /** @type {string} */ value) => `${key} is ${value}`,
  took: (/** @type {number} */ us) => (us > 0 && us < 100_000 ? lasting(us) : `${seconds(us, 2)} s`),
  deleted: (/** @type {string} */ key) => `${key} deleted`,
  wasNot: (/** @type {string} */ value) => `was not ${value}`,
  noValue: "none",
  modes: { log: "through the log", local: "local read", index: "by read index", lease: "by lease" },
};

export const goneOn = {
  back: "You are back where you left off.",
  anew: "Start over",
  over: "You have started over.",
  before: "Go back to the run before",
  otherLanguage: (/** @type {string} */ name) => `This lesson was opened in ${name}.`,
  reopen: "Open it in my language",
};

export const banner = {
  lost: "Reconnecting",
  restarting: "The server is restarting",
  lostText: (/** @type {number} */ s) => `What has loaded is still here. Retrying in ${s} s.`,
  never: "No connection to the lab",
  neverText: (/** @type {number} */ s) => `Retrying in ${s} s.`,
  tryNow: "Try now",
  back: (/** @type {number} */ n) => `Reconnected, ${plural(n, "new event")}`,
  ended: "The room is closed",
  endedText: "What has loaded is still here.",
  saveScript: "Save script",
  behind: (/** @type {number} */ n) => plural(n, "new event"),
  behindText: (/** @type {number} */ us) => `You are looking at ${seconds(us)} s.`,
  live: "Live edge",
  lookOnly: "This room is read-only",
  /** @param {{reason: string|null, engine: string, kept_engine: string|null, position: number|null}} standing */
  lookOnlyText: ({ reason, engine, kept_engine, position }) => {
    switch (reason) {
      case "disk_full":
        return "The disk is full. Nothing is lost. Continue once there is space.";
      case "journal":
        return "The server cannot save. Nothing is lost. Continue once it can.";
      case "other_engine":
        return `Made by engine ${kept_engine}; ${engine} differs from event ${position} on.`;
      default:
        return `The replay differs from event ${position} on.`;
    }
  },
  limit: "This run has reached its step limit. Go back and act in the past to continue from there.",
  inVain: "What this button waits for has not happened, so time stands still again. You can start this step again.",
};

export const toast = {
  nothingToCompare: "There is only one branch. Go back and act in the past to make another.",
  label: "Notices",
  undo: "Undo",
  undone: (/** @type {string} */ branch) => `Undone. The run with it is kept on branch ${branch}.`,
  redo: "Bring it back",
  close: "Close",
  watching: "You are watching this room. Only its owner can act in it.",
  offline: "You are offline. This needs a connection.",
  recorded: "This is a recording. You can explore it, but not change it.",
  recordedEnd: "The recording ends here.",
  makingPage: "Preparing the page. The download starts when it is ready.",
  tooNarrow: "Projector mode needs a window at least 1001 pixels wide.",
  unknownPast: "This part of the run is still loading.",
  fault: "Orbital Raft failed, not Raft.",
  violation: (/** @type {string} */ property, /** @type {string} */ says) => `Broken: ${property}. ${says}`,
  showSafety: "Show",
  nothingBefore: "This is the start of the run.",
  held: "Answer the question first, or skip it. Then time goes on.",
  nothingToUndo: "Nothing to undo yet.",
  legal: (/** @type {string} */ what) => `Expected ${what}.`,
};

export const palette = {
  label: "Command palette",
  placeholder: "cut S1-S2",
  complete: "complete",
  doIt: (/** @type {string} */ at) => `do it at ${at} s`,
  history: "from this session",
};

export const panels = { lesson: "Lesson", logs: "Logs", state: "State", why: "Why", safety: "Safety" };

export const noRoom = {
  title: "This lab could not be opened",
  again: "Open a new one",
  retry: "Try again",
  back: "All lessons",
  unreachable: "The server cannot be reached.",
  answered: (/** @type {number} */ status) => `The server answered ${status}.`,
  badLink: {
    damaged: "This link is damaged or was not copied completely. Ask for it again.",
    newer: "This link needs a newer version of Orbital Raft.",
  },
};

/** What a line of script will do, in the palette. */

/** @param {number} first @param {number} last */
const indices = (first, last) => (first === last ? `index ${first}` : `indices ${first} to ${last}`);
/** @param {string} text */
const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);
/** @param {number|null} term @param {string} word */
const ofTerm = (term, word) => (term === null ? "" : ` ${word} term ${term}`);
/** @param {string} says */
const sentence = (says) => (says ? ` ${capital(says).replace(/\.?$/, ".")}` : "");

/** What a screen reader says of a step. */
export const narrate = {
  and: (/** @type {string} */ one, /** @type {string} */ other) => `${one}${sentence(other)}`,
  timeout: (/** @type {string} */ id) => `${id}'s election timer ran out.`,
  tally: (/** @type {number} */ votes, /** @type {number} */ needed) => `${votes} of ${needed}.`,
  laterTerm: (/** @type {string} */ id, /** @type {number} */ term) => `${id} is in term ${term} already.`,
  votedFor: (/** @type {string} */ id, /** @type {string} */ other, /** @type {number} */ term) =>
    id === other ? `${id} votes for itself in term ${term}.` : `${id} has voted for ${other} in term ${term}.`,
  olderTerm: (/** @type {string} */ candidate, /** @type {number} */ theirs, /** @type {string} */ id, /** @type {number} */ own) =>
    `${candidate}'s last entry is term ${theirs}, ${id}'s is term ${own}.`,
  shorterLog: (/** @type {string} */ candidate, /** @type {number} */ theirs, /** @type {string} */ id, /** @type {number} */ own) =>
    `${candidate}'s log ends at index ${theirs}, ${id}'s at index ${own}.`,
  noSuchEntry: (/** @type {string} */ id, /** @type {number} */ index, /** @type {number} */ term) =>
    `${id} has no entry ${index} of term ${term}.`,
  delayed: (/** @type {string} */ type, /** @type {string} */ from, /** @type {string} */ to, /** @type {number} */ us) =>
    `${type} from ${from} to ${to} was delayed by ${lasting(us)}.`,
  truncated: (/** @type {string} */ id, /** @type {number} */ first, /** @type {number} */ last, /** @type {number|null} */ term) =>
    first === last
      ? `${id} removed 1 entry, ${first}${ofTerm(term, "of")}.`
      : `${id} removed ${last - first + 1} entries, ${first} to ${last}${ofTerm(term, "of")}.`,
  committed: (/** @type {number} */ first, /** @type {number} */ last, /** @type {number|null} */ term) =>
    `${capital(indices(first, last))} committed${ofTerm(term, "in")}.`,
  parted: (/** @type {string[]} */ groups) => `The cluster was split: ${groups.join(" | ")}.`,
  setting: (/** @type {string} */ key, /** @type {unknown} */ value) => `${capital(key.replaceAll("_", " "))} is now ${value === true ? "on" : value === false ? "off" : value}.`,
  term: (/** @type {number} */ term) => `Term ${term}.`,
  isDown: (/** @type {string} */ id) => `${id} is down.`,
  isLeader: (/** @type {string} */ id, /** @type {number} */ commit) => `${id} leads, commit ${commit}.`,
  stillLeads: (/** @type {string} */ id, /** @type {number} */ term) => `${id} still leads term ${term}.`,
  isCandidate: (/** @type {string} */ id, /** @type {number} */ votes, /** @type {number} */ needed) => `${id} is a candidate with ${votes} of ${needed} votes.`,
  nobodyLeads: "Nobody leads.",
  isPaused: (/** @type {string} */ id) => `${id} is paused.`,
  isCutOff: (/** @type {string} */ ids, /** @type {number} */ n) => (n === 1 ? `${ids} is cut off.` : `${ids} are cut off from the rest.`),
  isBroken: "Safety is broken.",
  inFlight: (/** @type {number} */ n) => `${plural(n, "message")} ${n === 1 ? "is" : "are"} in flight.`,
  violation: (/** @type {string} */ says) => `Safety broken: ${says}`,
  goal: (/** @type {string} */ title, /** @type {number} */ met, /** @type {number} */ of) => `Goal met: ${title.replace(/\.$/, "")}. ${met} of ${of}.`,
  question: (/** @type {string} */ prompt, /** @type {string} */ kind, /** @type {number} */ answers) =>
    `Time waits for your answer. Question: ${prompt} ${kind === "number" ? "The answer is a number." : kind === "order" ? `${plural(answers, "step")} to put in order.` : `${plural(answers, "answer")}.`}`,
  reconnecting: "Reconnecting.",
  restarting: "The server is restarting. Reconnecting.",
};

translatable("general", all);
