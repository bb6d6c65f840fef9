// What the shapes of the picture mean, in English.

import * as all from "./en_key.js";
import { translatable } from "./translate.js";

export const key = {
  open: "What the boxes mean",
  titles: { servers: "Servers", messages: "Messages", logs: "Logs" },
  servers: {
    follower: "a follower: it copies the leader's log",
    candidate: "a candidate: it wants to lead",
    leader: "the leader",
    down: "a server that is down",
    ring: "the ring around a server: how long it still waits. A follower whose ring runs out asks for votes; a leader sends a sign of life.",
  },
  messages: {
    vote: "asks for a vote",
    entries: "brings entries of the log: one write, such as x=5, or [3] for three entries",
    heartbeat: "a sign of life from the leader",
    yes: "an answer: yes",
    no: "an answer: no",
  },
  logs: {
    writing: "being written to disk",
    stored: "on disk. The server has not heard that it counts, or forgot that in a crash.",
    committed: "committed: a majority has it, so it counts",
    applied: "applied: the server has carried it out, or skipped it as a repeated request",
    conflict: "differs from the leader's log, and will be replaced",
    configuration: "config: says who belongs to the cluster",
    noop: "no-op: an empty entry. A new leader may begin with one.",
    term: "the number in a box: the term in which the entry was written",
    frontier: "the line: all entries before it count, as far as the server knows",
  },
};

translatable("key", all);
