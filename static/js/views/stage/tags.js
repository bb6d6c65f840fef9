// The text of a server's tag: its role, and what else matters about it now.

/** @import { Server, Settings, State } from "../../generated/state.js" */
/** @import { Subject, ViewModel } from "../../types/view.js" */
/** @import { Side } from "./seating.js" */
/** @import { Row } from "./tag_drawing.js" */
/** @import { Meter } from "./meter.js" */
/** @import { Audience, Size } from "./sizes.js" */

import { hasOneMajority, leadersOf, MANUAL_FAILOVER, membersOf } from "../../raft/members.js";
import { windowIs } from "../../page/window.js";
import { isRemoved, isWorking, shortReach } from "../../raft/status.js";
import { isUnknown } from "../../raft/unknown.js";
import { ROLE_LABELS } from "../../raft/roles.js";
import { hidesCounts, isAsking, isInventing, usesPlainWords } from "../../state/view_model.js";
import { t, tc } from "../../words/translate.js";
import { formatDuration } from "../../words/numbers.js";
import { enumeration, list } from "../../words/punctuation.js";
import { figureStart, isAboutOthers, isStepFigure, omits } from "../figure/contents.js";
import { describePast } from "../figure/earlier.js";
import { describeCauses } from "../figure/messages.js";
import { doubleVote, wrongServers } from "../harm.js";
import { describeHeard } from "../viewpoint/knowledge.js";
import { clockFigure, isPromising } from "./figures/clock.js";
import { machineFigures, snapshotFigures } from "./figures/data.js";
import { diskFigure, memoryFigures } from "./figures/disk.js";
import { logFigure, remainderFigure } from "./figures/log.js";
import { countWordings, pointsAtMeter, subjectWordings, tallyAt } from "./meter_model.js";
import { refusedBy } from "./refusals.js";
import { describeMembership, standingOf } from "./standing.js";
import { followsRun, reservedRoom, subjectsOf } from "./subjects.js";
import { newestKey, valueTexts } from "./values.js";

/** @typedef {"fault"|"culprit"|"note"|"name"|"count"|"value"|"commit"} Look */
/**
 * `isPast` marks what happened to a server earlier in a figure's step. Nothing else in the figure shows that, so such a
 * line may also use the spare line, or appear beside the role. An optional line is left out rather than drawn over a
 * neighbor.
 * @typedef {{look: Look, wordings: string[], isPast?: boolean, isOptional?: boolean}|({look: "meter"} & Meter)|Figure} Line
 */

/**
 * A subject's drawing at one server.
 * @typedef {object} Figure
 * @property {"figure"} look
 * @property {(size: Size, free: number, side: Side) => Row|null} draw returns null if the free height is too small
 * @property {string[]} wordings the same facts as text, for a small stage and for screen readers
 */

/**
 * Each list of wordings has the longest one first.
 * @typedef {object} Tag
 * @property {string[]} role
 * @property {boolean} isPlain whether the role may be left out
 * @property {boolean} isLeader
 * @property {boolean} [isRemoved]
 * @property {string[]} values
 * @property {Server|null} log the server whose strip is shown
 * @property {Line[]} lines the most important one first, because there is room only for some
 */

/**
 * @param {ViewModel} vm
 * @returns {Audience}
 */
export const audienceOf = (vm) => vm.projector ? "projector" : isBeginner(vm) ? "beginner" : "normal";

/**
 * Return whether the lesson has not introduced the lab's tools yet.
 * @param {ViewModel} vm
 */
export const isBeginner = ({ shown }) => Boolean(shown && !shown.has("tools"));

/**
 * Return what the layout has to reserve in each tag.
 * @param {ViewModel} vm
 */
export function tagNeeds(vm) {
  // In a tabbed layout, the table comes and goes with the tabs, and the servers must not move when it does.
  const hasTable = !vm.layout?.folded.includes("logs") &&
    !(windowIs("tabbed") && vm.lesson !== null && !isBeginner(vm));
  return { lines: vm.full ? 3 : 2, hasStrip: vm.shown?.has("logs") !== false && !hasTable, room: reservedRoom(vm) };
}

/**
 * @param {Look} look
 * @param {string|false|null|undefined} text
 * @param {...string} shorter
 * @returns {Line[]}
 */
const line = (look, text, ...shorter) => text ? [{ look, wordings: [text, ...shorter] }] : [];

/**
 * Describe a leadership transfer, a snapshot download or a lease.
 * @param {Server} server
 * @param {ViewModel} vm
 */
function activityOf({ transfer, lease_until_us, receiving }, vm) {
  if (transfer) return t("handing over to {id}", { id: transfer.target });
  // The others tell what the server is going to do, which is what a question asks.
  if (isAsking(vm)) return null;
  const { time_us } = vm;
  if (receiving) return t("receiving snapshot {index}", { index: receiving.index });
  if (lease_until_us === null || lease_until_us <= time_us) return null;
  // Round to tens of milliseconds, so that the text does not flicker.
  return t("lease: {duration} left", {
    duration: formatDuration(Math.max(1, Math.round((lease_until_us - time_us) / 1e4)) * 1e4),
  });
}

/**
 * Describe a server's own election timeout, if it has one.
 * @param {Server} server
 */
const describeTimeout = ({ election_timeout_us: range }) =>
  range ? t("timeout {duration}", { duration: [...new Set(range)].map(formatDuration).join("–") }) : null;

/**
 * Describe clock drift, and a slow, hanging, full or lost disk.
 * @param {Server} server
 * @param {Settings} settings
 * @param {boolean} [hasClock] whether a clock is drawn, which shows its own drift
 * @param {number} [slow_us] the time up to which a disk is not worth mentioning
 */
function hardwareFaults(server, settings, hasClock = false, slow_us = -1) {
  const faults = [];
  if (!server.up && server.wiped) faults.push(t("lost its disk"));
  if (server.clock_rate_percent !== 100 && !hasClock) {
    faults.push(t("clock ×{percent}", { percent: Number((server.clock_rate_percent / 100).toFixed(2)) }));
  }
  if (server.disk === "hangs") faults.push(t("disk hangs"));
  if (server.disk === "full") faults.push(t("disk full"));
  const [usual, own] = [settings.fsync, server.fsync_us];
  if (own && own[1] > slow_us && (own[0] !== usual[0] || own[1] !== usual[1])) {
    faults.push(t("disk takes {duration}", { duration: formatDuration(own[1]) }));
  }
  return faults;
}

/**
 * Describe a count of voters, in one group or in the old and the new one.
 * @param {{present: number, voters: number}[]} counts
 */
export function describeCounts([first, second]) {
  const short = (/** @type {typeof first} */ { present, voters }) => `${present}/${voters}`;
  return second
    ? t("old {first}, new {second}", { first: short(first), second: short(second) })
    : t("{yes} of {voters}", { yes: first.present, voters: first.voters });
}

/**
 * Return a server's meter, and its count in words. While several configurations are in use, the table of logs has
 * the counts.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @param {boolean} hasTable
 */
function meterLines(id, vm, state, hasTable) {
  const [tally, isAsked] = [tallyAt(id, vm, state), hidesCounts(vm)];
  if (!tally || (hasTable && !hasOneMajority(state, id))) return { meter: [], count: [], comesFirst: false };
  const isNoted = Boolean(vm.figure?.notes.some(({ targets }) => targets.includes(`${id}.meter`)));
  /** @type {Line[]} */
  const meter = tally.circles.length > 1
    ? []
    : [{ look: "meter", tally, subject: subjectWordings(tally, state), isAsked, isNoted }];
  const wordings = countWordings(tally, isAsked || usesPlainWords(vm));
  /** @type {Line[]} */
  const count = [{ look: tally.blocked && !isAsked ? "fault" : "count", wordings }];
  return { meter, count, isNoted, kind: tally.kind, comesFirst: !tally.decided || pointsAtMeter(id, vm) };
}

/**
 * Name the ring at one server, until that server hears of the first election.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 */
function ringLine(id, vm, { servers, settings }) {
  if (isAsking(vm) || settings.variant.includes(MANUAL_FAILOVER)) return [];
  const { up, term, timer } = servers[id];
  const isFirst = term === 0 && Object.values(servers).every(({ term, role }) => term <= 1 && role !== "leader");
  if (!up || !isFirst || !timer?.fires_at_us || id !== Object.keys(servers).at(-1)) return [];
  return line(
    "note",
    usesPlainWords(vm) ? t("ring: time until it runs for leader") : t("ring: time left until an election"),
  );
}

/**
 * Describe how few voters a leader reaches or hears, if they are not enough.
 * @param {string} id
 * @param {State} state
 */
function describeReach(id, state) {
  const short = shortReach(state, id);
  const [quorum, joint] = state.servers[id].quorums;
  if (!short || !quorum || joint) return null;
  const present = quorum.voters.filter((voter) => short.ids.includes(voter)).length;
  const count = describeCounts([{ present, voters: quorum.voters.length }]);
  return short.lacks === "replies" ? t("hears {count}", { count }) : t("reaches {count}", { count });
}

/**
 * Describe a server's vote in its term, or else whom it has refused.
 * @param {string} id
 * @param {Server} server
 * @param {ViewModel} vm
 */
function describeVote(id, { voted_for, term }, vm) {
  if (voted_for) return t("voted for {who}", { who: voted_for });
  const refused = refusedBy(vm, id, term).ids;
  return refused.length > 0 ? t("refused {who}", { who: enumeration(refused) }) : null;
}

/** @param {Server} server */
function describeProgress({ up, commit_index: commit, last_applied: applied, durable_index: index }) {
  if (up) {
    return [t("commit {commit} · applied {applied}", { commit, applied }), t("commit {index}", { index: commit })];
  }
  return [index ? t("on disk to index {index}", { index }) : t("nothing on disk")];
}

/**
 * Return the line with a server's part in the membership, unless its role says it.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 */
function membershipLine(id, vm, state) {
  const says = describeMembership(id, state, vm.origin);
  return line("note", says !== roleWordings(id, vm, state)[0].toLowerCase() && says);
}

/**
 * Return the lines of an ordinary member.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @param {Line[]} value
 * @param {boolean} hasTable
 */
function memberLines(id, vm, state, value, hasTable) {
  const server = state.servers[id];
  const { meter, count, comesFirst } = meterLines(id, vm, state, hasTable);
  if (isBeginner(vm)) {
    return [
      ...comesFirst ? [...meter, ...count, ...value] : [...value, ...meter, ...count],
      ...ringLine(id, vm, state),
    ];
  }
  const isLeading = server.up && server.role === "leader";
  const notes = [
    ...line("fault", isLeading && !hidesCounts(vm) && !isUnknown(server, "quorum") && describeReach(id, state)),
    ...membershipLine(id, vm, state),
    ...line("note", server.up && activityOf(server, vm)),
    ...hardwareFaults(server, state.settings).flatMap((fault) => line("fault", fault)),
    ...line("note", !isLeading && describeTimeout(server)),
  ];
  // In the sandbox, a vote is news only until the election is decided.
  const vote = describeVote(id, server, vm);
  const showsVote = !isUnknown(server, "vote") && meter.length === 0 && !isLeading &&
    (vote !== null || standingOf(id, state) !== "learner") &&
    (vm.full || (vm.lesson !== null && server.term > 0) || (server.up && !server.leader_id && vote !== null));
  const [progress, ...shorter] = describeProgress(server);
  return [
    // A count that is decided gives way to what is happening now.
    ...comesFirst
      ? [...meter, ...count, ...value, ...notes]
      : [...value, ...notes.length > 0 ? notes : [...meter, ...count]],
    ...line("name", vm.names[id]),
    ...line("note", showsVote && (vote ?? t("has not voted"))),
    ...line("note", vm.full && !isUnknown(server, server.up ? "commit" : "log") && progress, ...shorter),
    ...ringLine(id, vm, state),
  ];
}

/**
 * Return the lines with a server's vote, and with whom it has refused and why.
 * @param {string} id
 * @param {Server} server
 * @param {ViewModel} vm
 */
function voteLines(id, server, vm) {
  const { ids, reason } = refusedBy(vm, id, server.term);
  const who = server.voted_for;
  if (!server.up || isUnknown(server, "vote") || usesPlainWords(vm)) return [];
  if (vm.state?.settings.variant.includes(MANUAL_FAILOVER)) return [];
  const before = figureStart(vm)?.servers[id];
  const isEarlier = before?.term === server.term && before.voted_for === who && who !== null;
  if (isEarlier && omitsLabel(id, vm)) return [];
  const both = vm.awaitsAnswer ? null : doubleVote(vm, id, server.term);
  if (both) {
    return line("count", t("voted for {who}", { who: list(both) }), t("voted {who}", { who: enumeration(both) }));
  }
  const refusal = ids.length > 0 && t("refused {who}", { who: enumeration(ids) });
  // Once a server follows the candidate that it refused, their logs change and the reason no longer holds.
  const isOverruled = !vm.figure && ids.includes(server.leader_id ?? "");
  const hasReason = refusal && reason && !who && !isOverruled && !hidesCounts(vm) && !vm.decision;
  return [
    ...line(
      "count",
      who && (who === id ? t("voted for itself") : t("voted for {who}", { who })),
      t("voted {who}", { who: who ?? "" }),
    ),
    ...line("fault", refusal),
    ...line("fault", hasReason && t("({reason})", { reason })),
  ];
}

/**
 * Return whether a step's figure points neither at a server nor at its label.
 * @param {string} id
 * @param {ViewModel} vm
 */
const omitsLabel = (id, vm) => omits(vm, new RegExp(`^${id}(\\.(label|timer|received))?$`));

/**
 * Return a line of text in place of a server's figures, where the table of logs shows most of their contents. A disk is
 * news only if it is all that is left of the server, or lacks something.
 * @param {Line[]} figures
 * @param {Subject[]} subjects
 * @param {Server} server
 * @returns {Line[]}
 */
function inWords(figures, subjects, server) {
  if (subjects.includes("clocks")) return figures;
  const news = subjects.includes("disk") && server.up ? figures.slice(1) : figures;
  return news.flatMap((figure) => figure.look === "figure" ? { look: "note", wordings: figure.wordings } : []);
}

/**
 * Return the lines of a member on a stage that has subjects.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @param {Subject[]} subjects
 * @param {Line[]} value
 * @param {boolean} hasTable
 */
function subjectLines(id, vm, state, subjects, value, hasTable) {
  const [server, hasTerms, isFree] = [state.servers[id], !usesPlainWords(vm), followsRun(vm)];
  const has = (/** @type {Subject} */ subject) => subjects.includes(subject);
  const { meter, count, comesFirst, isNoted, kind = "" } = meterLines(id, vm, state, hasTable);
  const isCounted = kind.endsWith("vote")
    ? has("votes")
    : has("copies") || (kind === "read" && has("client") && !has("clocks"));
  // A count that is decided may be that of an earlier step, and a figure with a focus is about something else.
  const isOmitted = (!comesFirst || Boolean(vm.figure?.focus.length)) && omitsLabel(id, vm);
  const tally = (isCounted && !isOmitted) || pointsAtMeter(id, vm) || (isFree && comesFirst)
    ? [...meter, ...count]
    : [];
  const isLogMain = !isFree && subjects.find((subject) => subject !== "client") === "copies";
  const word = hasTerms ? tc("strip", "committed") : tc("strip", "acknowledged");
  const isAboutStrip = !isInventing(vm) && vm.figure?.notes.some(({ targets }) => targets.includes(`${id}.label`));
  const isInTable = hasTable && (isFree || (isStepFigure(vm) && !isAboutStrip));
  const hasLog = !isUnknown(server, "log") && !has("disk") && !isInTable;
  const keepsPromise = has("clocks") && !isAsking(vm) && isPromising(server, state.settings, vm.time_us);
  /** @type {Partial<Record<Subject, () => Line[]>>} */
  const figures = {
    disk: () => [diskFigure(id, state, hasTerms), ...memoryFigures(server, state, hasTerms, vm.time_us)],
    copies: () =>
      hasLog && !has("snapshots") ? [logFigure(id, state, has("votes") || has("members") ? "" : word, isLogMain)] : [],
    snapshots: () => [...snapshotFigures(server), ...hasLog ? [remainderFigure(id, state)] : []],
    clocks: () => [clockFigure(server, state.settings, vm.time_us, isAsking(vm))],
    values: () => isFree ? [] : value,
  };
  const isLeading = server.up && server.role === "leader";
  const faults = [
    isFree && isLeading && !isUnknown(server, "quorum") && describeReach(id, state),
    ...hardwareFaults(server, state.settings, has("clocks"), isStepFigure(vm) ? state.settings.latency[0] : -1),
  ];
  const drawn = subjects.flatMap((subject) => figures[subject]?.() ?? []);
  // A tag drops its last lines if it lacks room, and a note needs its target.
  return [
    ...isNoted ? tally : [],
    ...isFree && hasTable ? inWords(drawn, subjects, server) : drawn,
    ...comesFirst && !isNoted ? tally : [],
    ...isFree ? value : [],
    ...has("members") || isFree ? membershipLine(id, vm, state) : [],
    ...faults.flatMap((fault) => line("fault", fault)),
    ...line("note", keepsPromise && t("will not vote")),
    ...line("note", server.up && (server.transfer || (has("snapshots") && server.receiving)) && activityOf(server, vm)),
    ...comesFirst ? [] : tally,
    ...has("votes") && tally.length === 0 && !(isLeading && (isStepFigure(vm) || isFree))
      ? voteLines(id, server, vm)
      : [],
    ...line(
      "note",
      has("disk") && !server.up && !server.wiped && !isStepFigure(vm) && !isFree && t("only its disk is left"),
    ),
    ...line("note", (has("votes") || has("clocks") || isFree) && !isLeading && describeTimeout(server)),
    ...line("name", !isBeginner(vm) && vm.names[id]),
    ...(has("votes") || isFree) && !isStepFigure(vm) ? ringLine(id, vm, state) : [],
  ];
}

/**
 * Return whether to call a server removed. A figure does not, as long as any leader counts it as a member.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 */
const isShownAsRemoved = (id, vm, state) =>
  // A question may be about what a removed server still believes.
  isRemoved(state, id) && !isAsking(vm) &&
  !(isStepFigure(vm) && leadersOf(state).some(([, { configuration }]) => membersOf(configuration).includes(id)));

/**
 * Return whether any server has a lease or a wrong clock.
 * @param {State} state
 */
const usesClocks = ({ servers }) =>
  Object.values(servers).some((server) => server.lease_until_us !== null || server.clock_rate_percent !== 100);

/**
 * Return the wordings of a member's role.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 */
function roleWordings(id, vm, state) {
  const { up, role } = state.servers[id];
  if (!up) return [t("Down")];
  if (usesPlainWords(vm) && role !== "leader" && Object.keys(state.servers).length === 1) return [t("Server")];
  if (role === "candidate" && state.settings.variant.includes(MANUAL_FAILOVER)) return [t("Named to lead"), t("Named")];
  if (!isBeginner(vm) && standingOf(id, state) === "learner") return [t("Learner")];
  return role === "pre_candidate" ? [ROLE_LABELS[role], t("Pre-vote")] : [ROLE_LABELS[role]];
}

/**
 * Return the line with a running server's commit index, unless a lesson step has chosen what the stage shows.
 * @param {Server} server
 * @param {ViewModel} vm
 */
function commitLine(server, vm) {
  const isChosen = isBeginner(vm) || isStepFigure(vm) || vm.full || Boolean(vm.subjects?.length);
  const isKnown = server.up && !isUnknown(server, "commit");
  return line("commit", isKnown && !isChosen && t("commit {index}", { index: server.commit_index }))
    .map((each) => ({ ...each, isOptional: Boolean(vm.lesson) }));
}

/**
 * Keep only the first of the lines that tell no fault, no count and no value.
 * @param {Line[]} lines
 */
function withOneNote(lines) {
  const notes = lines.filter(({ look }, i) => look === "note" || (look === "count" && lines[i - 1]?.look !== "meter"));
  return lines.filter((one) => notes.indexOf(one) <= 0);
}

/**
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @param {boolean} [hasTable] whether the table of logs is on the screen. If not, the tag has the commit index
 * @returns {Tag}
 */
export function tagOf(id, vm, state, hasTable = false) {
  const server = state.servers[id];
  const subjects = subjectsOf(vm)?.filter((each) => each !== "clocks" || !isStepFigure(vm) || usesClocks(state));
  const isBare = Boolean(vm.figure && isStepFigure(vm) && isAboutOthers(vm.figure, id));
  const hasValues = subjects?.includes("values") !== false && !vm.hidesValues && !isBare;
  const values = !hasValues ? [] : valueTexts(server, newestKey(state));
  const isLeader = server.up && server.role === "leader";
  const tag = { isLeader, isPlain: false, values, log: subjects || isUnknown(server, "log") ? null : server };
  if (vm.viewpoint && vm.viewpoint !== id) {
    const notes = [describeHeard(vm.heard?.[id], vm.time_us), describeMembership(id, state)];
    return { ...tag, role: isLeader ? [t("Leader")] : [], lines: notes.flatMap((note) => line("note", note)) };
  }
  const name = line("name", vm.names[id]);
  if (isUnknown(server, "role")) return { ...tag, role: ["?"], lines: [...line("note", t("not in the log")), ...name] };
  const [wrong, ...shorter] = wrongServers(vm)[id] ?? [];
  const culprit = line("culprit", wrong, ...shorter);
  const commit = hasTable ? [] : commitLine(server, vm);
  const isOut = !isBeginner(vm) && !isUnknown(server, "members") && isShownAsRemoved(id, vm, state);
  if (isOut && server.role !== "leader") {
    const status = isWorking(state, id) && server.role !== "follower"
      ? line("fault", t("still asking for votes"))
      : line("note", !server.up ? t("down") : server.paused ? t("paused") : t("still running"));
    const lines = isBare ? [] : [...commit, ...culprit, ...status, ...name];
    return { ...tag, role: [t("Removed")], isRemoved: true, lines };
  }
  const role = isOut ? [t("Removed leader"), t("Removed")] : roleWordings(id, vm, state);
  // Beside a snapshot's data, the current values need a label.
  const [first, ...others] = subjects?.includes("snapshots")
    ? values.map((data) => t("now: {data}", { data }))
    : values;
  // As the only subject, they get a labelled block. A beginner has not met state machines yet.
  const hasBlock = String(subjects) === "values" && hasValues && !isBeginner(vm);
  const value = hasBlock ? machineFigures(server, values) : line("value", first, ...others);
  const lines = isBare
    ? []
    : subjects
    ? subjectLines(id, vm, state, subjects, value, hasTable)
    : memberLines(id, vm, state, value, hasTable);
  const isPlain = role[0] === ROLE_LABELS.follower;
  const [received, past] = [describeCauses, describePast].map((describe) =>
    isBare ? [] : describe(id, vm, state).flatMap(([text, ...shorter]) => line("note", text, ...shorter))
  );
  // A tag drops its last lines if it lacks room, so the named ones follow the meter and the drawings directly.
  const drawn = lines.findLastIndex(({ look }) => look === "meter" || look === "figure") + 1;
  const chosen = followsRun(vm) ? withOneNote(lines) : lines.toSpliced(drawn, 0, ...received);
  const all = [...commit, ...culprit, ...chosen, ...past.map((one) => ({ ...one, isPast: true }))];
  return { ...tag, role, isPlain, values: hasBlock ? [] : values, lines: all };
}
