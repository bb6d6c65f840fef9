// The boxes of the State tab. A value that the current event changed is marked with a bar, and its old value is struck through.

import { count, formatDuration, numberRange, seconds } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { classes, html } from "../../page/html.js";
import { termChip } from "../../page/symbols.js";
import { election, votersWho } from "../../raft/quorum.js";
import { describeNextCommit, describeTally } from "../../raft/quorum_sentences.js";
import { lastIndex } from "../logs/model.js";
import { isUnknown } from "../../raft/unknown.js";

/**
 * @import { Server, State } from "../../generated/state.js"
 */

/** @type {Record<string, string>} */
const COLUMN_LABELS = {
  follower: t("Follower"),
  nextIndex: t("nextIndex"),
  matchIndex: t("matchIndex"),
  heard: t("Heard"),
};

/** @param {string} text */
const faint = (text) => html`<span class="faint">${text}</span>`;

/**
 * Return a value that the current event has replaced.
 * @param {string} text
 */
const struck = (text) => html`<s class="was">${text}</s>${" "}`;

/**
 * @param {string} title
 * @param {string} note
 * @param {unknown} content
 */
const section = (title, note, content) =>
  html`
    <section class="figbox">
      <h3>${title}${" "}${faint(note)}</h3>
      ${content}
    </section>
  `;

/**
 * @param {string} title
 * @param {string} note
 * @param {unknown[]} rows
 */
const box = (title, note, ...rows) => section(title, note, html`<dl>${rows}</dl>`);

/**
 * @param {string} name the name used in the paper
 * @param {unknown} value
 * @param {string|null} [old] the previous value, if the current event changed it
 * @param {string} [note]
 */
function row(name, value, old = null, note = "") {
  return html`
    <div class="${old !== null && "changed"}">
      <dt>${name}</dt>
      <dd class="num">${old !== null && struck(old)}${value}${note && [" ", faint(note)]}</dd>
    </div>
  `;
}

/**
 * Return the row for a value that an imported log does not show, or null if the value is known.
 * @param {Server} server
 * @param {Parameters<typeof isUnknown>[1]} part
 * @param {string} name
 */
function unknownRow(server, part, name) {
  return isUnknown(server, part) ? row(name, faint(t("not in the log"))) : null;
}

/**
 * Return the formatted previous value if the event changed it, otherwise null.
 * @template T
 * @param {T} now
 * @param {T|undefined} before
 * @param {(value: T) => string} format
 */
function was(now, before, format) {
  return before === undefined || format(now) === format(before) ? null : format(before);
}

/**
 * @param {Server} server
 */
function logRange(server) {
  const last = lastIndex(server);
  return server.log.entries.length === 0 ? t("empty") : numberRange(server.log.snapshot.index + 1, last);
}

/** @param {number} index */
const durableLabel = (index) => index > 0 ? t("durable to {index}", { index: count(index) }) : t("not durable yet");

/**
 * @param {Server} server
 * @param {Server|null} previous
 */
export function persistentBox(server, previous) {
  const { snapshot } = server.log;
  const last = lastIndex(server);
  const notes = [];
  if (snapshot.index > 0) {
    notes.push(t("after snapshot {index}, term {term}", { index: count(snapshot.index), term: snapshot.term }));
  }
  if (server.durable_index < last) notes.push(durableLabel(server.durable_index));
  const none = t("none");
  const vote = (/** @type {string|null} */ id) => id ?? none;
  return box(
    t("Persistent state"),
    t("survives a crash"),
    unknownRow(server, "term", "currentTerm") ?? row(
      "currentTerm",
      termChip(server.term),
      was(server.term, previous?.term, (term) => t("term {term}", { term })),
      server.durable_term === server.term ? "" : t("term {term} on disk", { term: server.durable_term }),
    ),
    unknownRow(server, "vote", "votedFor") ?? row(
      "votedFor",
      server.voted_for ?? faint(none),
      was(server.voted_for, previous?.voted_for, vote),
      server.durable_voted_for === server.voted_for
        ? ""
        : t("{vote} on disk", { vote: vote(server.durable_voted_for) }),
    ),
    unknownRow(server, "log", "log[]") ??
      row("log[]", logRange(server), previous ? was(server, previous, logRange) : null, clauses(notes)),
  );
}

/** @param {{term: number, voted_for: string|null, last_index: number}} write */
function describeWrite(write) {
  const vote = write.voted_for ?? t("none");
  return t("term {term}, vote {vote}, to {index}", { term: write.term, vote, index: write.last_index });
}

/** @param {number} left_us */
const writeTimeLeft = (left_us) =>
  left_us > 0 ? t("{duration} left", { duration: formatDuration(Math.round(left_us / 100) * 100) }) : t("due");

/**
 * Create the box for pending disk writes and the replies that wait for them.
 * @param {Server} server
 * @param {number} time_us
 */
export function diskBox(server, time_us) {
  if (server.writes.length === 0 && server.waiting.length === 0) return null;
  const writes = server.writes.map((write) =>
    row(
      t("write {id}", { id: write.id }),
      describeWrite(write),
      null,
      write.done_at_us === null
        ? t("waiting: the disk isn't taking writes")
        : writeTimeLeft(write.done_at_us - time_us),
    )
  );
  /** @type {Map<string, {type: string, write: number, to: string[]}>} */
  const held = new Map();
  for (const { type, write, to } of server.waiting) {
    const group = held.get(`${type} ${write}`) ?? { type, write, to: [] };
    group.to.push(to);
    held.set(`${type} ${write}`, group);
  }
  const waiting = [...held.values()].map(({ type, write, to }) =>
    row(type, t("to {servers}", { servers: to.join(" ") }), null, t("held for write {write}", { write }))
  );
  return box(t("Disk"), t("not durable yet"), ...writes, ...waiting);
}

/**
 * @param {Server} now
 * @param {Server|null} previous
 */
export function volatileBox(now, previous) {
  // A script may give a commitIndex to a server that starts down, but such a server has no memory.
  const { index } = now.log.snapshot;
  const server = now.up ? now : { ...now, commit_index: index, last_applied: index };
  return box(
    t("Volatile state"),
    t("lost in a crash"),
    unknownRow(server, "commit", "commitIndex") ??
      row("commitIndex", count(server.commit_index), was(server.commit_index, previous?.commit_index, count)),
    (server.last_applied ? null : unknownRow(server, "commit", "lastApplied")) ??
      row("lastApplied", count(server.last_applied), was(server.last_applied, previous?.last_applied, count)),
  );
}

/**
 * Create the box for a candidate's votes.
 * @param {State} state
 * @param {string} id
 */
export function votesBox(state, id) {
  const server = state.servers[id];
  if (server.role !== "candidate" && server.role !== "pre_candidate") return null;
  if (isUnknown(server, "quorum")) return null;
  const { granted, refused } = server.votes;
  const { circles } = election(state, id);
  const waiting = votersWho(circles, "wait", "cut");
  const names = (/** @type {string[]} */ ids) => ids.length > 0 ? ids.join(" ") : faint(t("none"));
  return box(
    server.role === "pre_candidate"
      ? t("Pre-votes for term {term}", { term: server.term + 1 })
      : t("Votes in term {term}", { term: server.term }),
    describeTally(circles),
    row(t("granted"), names(granted)),
    row(tc("state refused", "refused"), names(refused)),
    row(t("waiting"), names(waiting)),
  );
}

/**
 * Create the box for a leader's view of each follower, and the progress of the next commit.
 * @param {State} state
 * @param {string} id
 * @param {Server|null} previous
 * @param {number} time_us
 */
export function leaderBox(state, id, previous, time_us) {
  const server = state.servers[id];
  const [late_us] = state.settings.election_timeout;
  // There is no progress to show in a single-server cluster or an imported log.
  if (server.role !== "leader" || Object.keys(server.progress).length === 0) return null;
  const rows = Object.entries(server.progress).map(([follower, progress]) => {
    const before = previous?.role === "leader" ? previous.progress[follower] : undefined;
    const age = progress.heard_at_us === null ? null : Math.max(0, time_us - progress.heard_at_us);
    const heard = age === null
      ? t("never in term {term}", { term: server.term })
      : tc("state ago", "{seconds} s", { seconds: seconds(age, 2) });
    const { snapshot } = progress;
    const says = clauses([
      progress.mode,
      snapshot && t("{offset} of {total:pair|pairs} acknowledged", { offset: snapshot.offset, total: snapshot.total }),
    ]);
    return html`
      <tr>
        <td>${follower}${progress.mode !== "replicate" && faint(` ${says}`)}</td>
        ${indexCell(progress.next_index, before?.next_index)}
        ${indexCell(progress.match_index, before?.match_index)}
        <td class="${age === null ? "faint" : classes("num", age > late_us && "fl")}">${heard}</td>
      </tr>
    `;
  });
  const head = ["follower", "nextIndex", "matchIndex", "heard"].map((name) =>
    html`<th scope="col">${COLUMN_LABELS[name]}</th>`
  );
  const content = html`
    <table class="peers">
      <thead>
        <tr>${head}</tr>
      </thead>
      <tbody>${rows}</tbody>
    </table>
    <p class="sum">${describeNextCommit(state, id)}</p>
  `;
  return section(t("Leader's volatile state"), t("reset on election"), content);
}

/**
 * @param {number} now
 * @param {number|undefined} before
 */
function indexCell(now, before) {
  const old = was(now, before, count);
  return html`<td class="${classes("num", old && "changed")}">${old && struck(old)}${count(now)}</td>`;
}

/** @param {number} us */
const leaseTimeLeft = (us) =>
  us > 0
    ? tc("state leaseLeft", "{duration} left", {
      duration: formatDuration(Math.max(10_000, Math.round(us / 10_000) * 10_000)),
    })
    : t("expired");

/** @param {number|null} round */
const readRoundLabel = (round) => round === null ? "" : t("needs heartbeat round {round}", { round });

/** @param {number|null} index */
const readIndexLabel = (index) =>
  index === null ? t("waiting for its index") : t("index {index}", { index: count(index) });

/**
 * Create the box for other activity: an incoming snapshot, a lease, pending reads and a leadership transfer.
 * @param {Server} server
 * @param {number} time_us
 */
export function practiceBox(server, time_us) {
  const { receiving, lease_until_us, transfer, reads } = server;
  const rows = [];
  if (receiving) {
    rows.push(
      row(
        t("snapshot"),
        t("to index {index}, term {term}", { index: count(receiving.index), term: receiving.term }),
        null,
        t("from {id}, {offset:pair|pairs} so far", { id: receiving.from, offset: receiving.offset }),
      ),
    );
  }
  if (lease_until_us !== null) rows.push(row(t("lease"), leaseTimeLeft(lease_until_us - time_us)));
  if (transfer) {
    rows.push(
      row(t("handing over to"), transfer.target, null, transfer.ordered ? t("TimeoutNow sent") : t("is catching up")),
    );
  }
  for (const read of reads) {
    const note = clauses([
      readRoundLabel(read.round),
      read.follower ? tc("state forFollower", "for {id}", { id: read.follower }) : "",
    ]);
    rows.push(row(t("read of {client}", { client: read.client }), readIndexLabel(read.index), null, note));
  }
  return rows.length > 0 ? box(t("Under way"), "", ...rows) : null;
}

/** @param {Server} server */
function quorumText({ quorums }) {
  const [first, second] = quorums.map(({ needed, voters }) =>
    voters.length > 0 ? t("{yes} of {voters}", { yes: needed, voters: voters.length }) : t("none")
  );
  return second ? clauses([t("old {count}", { count: first }), t("new {count}", { count: second })]) : first;
}

/**
 * @param {Server} server
 * @param {Server|null} previous
 */
export function configurationBox(server, previous) {
  const unknown = unknownRow(server, "members", "voters");
  if (unknown) return box(t("Configuration"), "", unknown);
  const { voters, outgoing_voters, learners } = server.configuration;
  const at = server.log.entries.findLast((entry) => entry.kind === "configuration")?.index ?? null;
  const names = (/** @type {string[]} */ ids) => ids.join(" ") || t("none");
  const before = previous?.configuration;
  const rows = [
    row("voters", names(voters), was(voters, before?.voters, names)),
    outgoing_voters.length > 0
      ? row(t("outgoing"), names(outgoing_voters), was(outgoing_voters, before?.outgoing_voters, names))
      : null,
    row(
      "learners",
      learners.length > 0 ? names(learners) : faint(t("none")),
      was(learners, before?.learners, names),
    ),
    row(t("quorum"), quorumText(server)),
  ];
  return box(
    t("Configuration"),
    at === null
      ? (server.log.snapshot.index > 0
        ? t("as of snapshot {index}", { index: count(server.log.snapshot.index) })
        : t("as set up"))
      : t("latest in log, index {index}", { index: count(at) }),
    ...rows,
  );
}
