// Completions for the command palette: lines of Raft script with descriptions, and a few commands for the page itself.

/** @import { State } from "../generated/state.js" */
/** @import { Action } from "../types/view.js" */

import { freeNames, membershipStatus } from "../raft/members.js";
import { t } from "../words/translate.js";
import { withShutdown } from "./removal.js";

const words = {
  sets: /** @type {[string, string][]} */ ([
    ["set pre_vote=on", t("ask for pre-votes before an election")],
    ["set check_quorum=on", t("a leader without a quorum steps down")],
    ["set leader_stickiness=on", t("servers that have a leader ignore candidates")],
    ["set network=manual", t("messages move by hand")],
    ["set network=auto", t("messages move automatically")],
    ["set timers=manual", t("timers fire by hand")],
    ["set timers=auto", t("timers fire automatically")],
  ]),
  page: /** @type {Record<string, string>} */ ({
    describe: t("list the leader, candidates and lost servers"),
    projector: t("large view for lectures; repeat to exit"),
  }),
  verbs: /** @type {Record<string, string>} */ ({
    crash: t("stop a server"),
    restart: t("start a stopped server"),
    wipe: t("erase a stopped server's disk"),
    pause: t("stall a server"),
    resume: t("end a stall"),
    timeout: t("fire an election timer"),
    heartbeat: t("send heartbeats now"),
    isolate: t("cut a server off from all others"),
    disk: t("make a disk slow"),
    clock: t("make a clock fast or slow"),
    cut: t("cut a link, both ways or one"),
    heal: t("heal a link, or everything"),
    link: t("make a link slow or lossy"),
    partition: t("split the cluster into groups"),
    client: t("write or read as a client"),
    snapshot: t("compact a server's log"),
    add: t("add a server"),
    promote: t("let a learner vote"),
    remove: t("remove a server"),
    reconfigure: t("change to any set of voters"),
    force: t("force a one-server cluster; unsafe"),
    transfer: t("transfer leadership"),
    set: t("change a cluster setting"),
  }),
};

/**
 * @typedef {object} Completion
 * @property {string} line
 * @property {string} does
 * @property {boolean} whole the line is complete and can be run
 */

/** @type {Readonly<Record<string, Action>>} */
export const PAGE_WORDS = { describe: { type: "describe" }, projector: { type: "projector" } };

/**
 * @param {State} state
 * @returns {Completion[]}
 */
function everyLine(state) {
  const ids = Object.keys(state.servers);
  const pairs = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b]));
  const clients = Object.keys(state.clients).length ? Object.keys(state.clients) : ["c1"];
  /** @type {Completion[]} */
  const lines = [];
  /**
   * @param {string} line
   * @param {string} does
   * @param {boolean} [whole]
   */
  const add = (line, does, whole = true) => lines.push({ line, does, whole });
  for (const id of ids) {
    const { up, paused } = state.servers[id];
    if (up) add(`crash ${id}`, t("stop {id}; it loses what isn't on disk", { id }));
    else {
      add(`restart ${id}`, t("start {id} from its disk", { id })), add(`wipe ${id}`, t("{id} loses its disk", { id }));
    }
    if (up) {
      add(
        `${paused ? "resume" : "pause"} ${id}`,
        paused ? t("{id} resumes", { id }) : t("{id} stalls; nothing is lost", { id }),
      );
    }
    if (up) add(`timeout ${id}`, t("{id}'s election timer fires now", { id }));
    if (state.servers[id].role === "leader") add(`heartbeat ${id}`, t("{id} sends its heartbeats now", { id }));
    add(`isolate ${id}`, t("cut all of {id}'s links", { id }));
    add(`disk ${id} fsync=200ms`, t("every write on {id} takes this long", { id }));
    add(`clock ${id} rate=1.5`, t("{id}'s clock runs at this rate", { id }));
  }
  for (const [a, b] of pairs) {
    add(`cut ${a}-${b}`, t("no messages pass between {a} and {b}", { a, b }));
    add(`cut ${a}>${b}`, t("no messages pass from {a} to {b}", { a, b }));
    add(`cut ${b}>${a}`, t("no messages pass from {a} to {b}", { a: b, b: a }));
    add(`heal ${a}-${b}`, t("{a} and {b} can reach each other again", { a, b }));
    add(`link ${a}-${b} latency=1s`, t("a message between {a} and {b} takes this long", { a, b }));
    add(`link ${a}-${b} loss=30%`, t("messages between {a} and {b} are lost at random", { a, b }));
  }
  for (const id of ids) {
    const standing = membershipStatus(state, id);
    if (state.servers[id].up) add(`snapshot ${id}`, t("{id} compacts its log up to what it has applied", { id }));
    if (standing === "voter" || standing === "joining") {
      add(`transfer ${id}`, t("the leader hands over to {id}", { id }));
    }
    if (standing === "learner") add(`promote ${id}`, t("{id} becomes a voter", { id }));
    if (standing === "outside") {
      if (state.servers[id].up) add(`add ${id}`, t("{id} joins as a voter and counts immediately", { id }));
    } else {
      add(withShutdown(`remove ${id}`), t("{id} leaves the cluster and is then shut down", { id }));
      add(`remove ${id}`, t("{id} leaves the cluster but keeps running", { id }));
    }
  }
  const [free] = freeNames(state);
  if (free) {
    add(`add ${free} as=learner`, t("{id} joins as a learner", { id: free }));
    add(`add ${free}`, t("{id} joins as a voter and counts immediately", { id: free }));
  }
  add(
    withShutdown(`reconfigure ${ids.slice(0, -1).join(" ") || ids[0]}`),
    t("change to these voters, then shut down the others"),
  );
  add("heal", t("every cut link works again"));
  const half = Math.floor(ids.length / 2);
  add(
    `partition ${ids.slice(0, half).join(" ")} | ${ids.slice(half).join(" ")}`,
    t("cut every link between the groups"),
  );
  for (const client of clients) {
    add(`client ${client} put x 1`, t("{id} writes x", { id: client }));
    add(`client ${client} cas x 1 2`, t("{id} writes x if x has the first value", { id: client }));
    add(`client ${client} fence x 7:a`, t("{id} writes x unless x has a higher token", { id: client }));
    for (const how of ["index", "lease", "log", "local"]) {
      add(`client ${client} get x read=${how}`, t("{id} reads x", { id: client }));
    }
  }
  for (const [line, does] of words.sets) add(line, does);
  for (const word of Object.keys(PAGE_WORDS)) add(word, words.page[word]);
  return lines;
}

/**
 * Return one completion for each command word.
 * @param {Completion[]} lines
 */
function beginnings(lines) {
  const seen = new Set();
  return lines.filter(({ line }) => {
    const verb = line.split(" ", 1)[0];
    return !seen.has(verb) && seen.add(verb);
  }).map(({ line, does }) => {
    const verb = line.split(" ", 1)[0];
    return verb === line ? { line, does, whole: true } : { line: verb, does: words.verbs[verb] ?? does, whole: false };
  });
}

/**
 * @param {string} typed
 * @param {State} state
 * @param {(line: string) => boolean} [isOffered]
 * @returns {Completion[]}
 */
export function completions(typed, state, isOffered = () => true) {
  const lines = everyLine(state).filter(({ line }) => isOffered(line));
  const begun = typed.trimStart().toLowerCase();
  if (!begun.includes(" ")) {
    const verbs = beginnings(lines).filter(({ line }) => line.startsWith(begun));
    if (verbs.length !== 1 || begun === "") return verbs;
  }
  return lines.filter(({ line }) => line.toLowerCase().startsWith(begun.trimEnd()) && line !== typed.trim());
}
