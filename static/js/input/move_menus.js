// The menus of the moves in puzzles and lessons. Each lists every server, link or message that one kind of move can act on.

/** @import { Message, State } from "../generated/state.js" */
/** @import { Move, ViewModel } from "../types/view.js" */
/** @import { Item, Menu } from "./menus.js" */

import { oldestMessage } from "../raft/lamps.js";
import { pairsOf } from "../raft/links.js";
import { freeNames } from "../raft/members.js";
import { describeMove } from "../raft/move_sentences.js";
import { nextValue } from "../raft/outcomes.js";
import { MOVE_LABELS } from "../raft/puzzles.js";
import { clauses } from "../words/punctuation.js";
import { t, tc } from "../words/translate.js";
import { itemByShortcut } from "./menus.js";
import { messageScript } from "./network_menus.js";
import { scriptTime } from "./script_times.js";

/** @typedef {(vm: ViewModel, state: State) => Item[]} ListItems */

/** @type {Record<Move, string>} */
export const MOVE_ICONS = {
  cut: "scissors",
  heal: "heal",
  timeout: "clock",
  heartbeat: "beat",
  crash: "power",
  restart: "restart",
  remove: "users",
  snapshot: "camera",
  drop: "cross",
  delay: "clock",
  deliver: "stepf",
  oldest: "stepf",
  duplicate: "compare",
  write: "write",
  "read=index": "eye",
  "read=log": "eye",
  "read=lease": "eye",
  isolate: "isolate",
  reconnect: "heal",
  disk: "disk",
  clock: "clock",
  wait: "play",
  add: "plus",
  reconfigure: "plus",
  "read=local": "eye",
  learner: "plus",
  promote: "users",
  "new-disk": "disk",
};

/**
 * @param {string} key
 * @param {(id: string) => string} says
 * @returns {ListItems}
 */
const onServers = (key, says) => (vm, { servers }) =>
  Object.keys(servers).flatMap((id) => itemByShortcut(vm, { kind: "server", id }, key, says(id)));

/**
 * @param {string} key
 * @param {(a: string, b: string) => string} says
 * @returns {ListItems}
 */
const onLinks = (key, says) => (vm, state) =>
  pairsOf(state).flatMap(({ id, a, b }) => itemByShortcut(vm, { kind: "link", id }, key, says(a, b))).filter((
    { why },
  ) => !why);

/** @param {boolean|undefined} isGranted */
const voteNote = (isGranted) => isGranted !== undefined && (isGranted ? t("vote granted") : t("vote refused"));

/** @param {Message["entries"]} entries */
const entriesNote = (entries) => entries?.length && t("{n:entry|entries}", { n: entries.length });

/**
 * @param {string} key
 * @param {(item: Item, message: Message, state: State) => Item} [adapt]
 * @returns {ListItems}
 */
const onMessages = (key, adapt = (item) => item) => (vm, state) =>
  state.messages.flatMap((message) => {
    const { id, type, from, to, term, vote_granted, entries } = message;
    const name = type === "AppendEntries" && !entries?.length ? t("Heartbeat") : type;
    const notes = [t("term {term}", { term }), voteNote(vote_granted), entriesNote(entries)];
    const says = clauses([`${from} → ${to} ${name}`, ...notes]);
    return itemByShortcut(vm, { kind: "message", id: String(id) }, key, says).map((item) =>
      adapt(item, message, state)
    );
  });

/**
 * @param {Move} move
 * @param {(state: State) => string[]} scripts
 * @returns {ListItems}
 */
const withScripts = (move, scripts) => (_, state) =>
  scripts(state).map((script) => ({ icon: MOVE_ICONS[move], says: describeMove(script), key: "", script }));

/**
 * Return the running servers that believe that they lead.
 * @param {State} state
 */
const leadersOf = ({ servers }) => Object.keys(servers).filter((id) => servers[id].up && servers[id].role === "leader");

/**
 * Return a request to each leader. Without one, the client may still try, unless it waits for an answer.
 * @param {State} state
 * @param {string} request
 */
function toLeaders(state, request) {
  if (state.clients.c1?.last === "pending") return [];
  const targets = leadersOf(state).map((id) => ` to=${id}`);
  return (targets.length > 0 ? targets : [""]).map((to) => `client c1 ${request}${to}`);
}

/**
 * @param {Move} move
 * @returns {ListItems}
 */
const reads = (move) => withScripts(move, (state) => toLeaders(state, `get x ${move}`));

/**
 * Return a request to each leader that adds servers.
 * @param {State} state
 * @param {number} count
 */
function growth(state, count) {
  const added = freeNames(state).slice(0, count);
  return leadersOf(state).filter(() => added.length === count).map((id) => {
    const voters = [...state.servers[id].configuration.voters, ...added];
    return count === 1 ? `add ${added[0]} to=${id}` : `reconfigure ${voters.join(" ")} to=${id}`;
  });
}

/**
 * Return a request to each leader that removes its first two followers, if three voters remain.
 * @param {State} state
 */
const shrinkage = (state) =>
  leadersOf(state).flatMap((id) => {
    const kept = state.servers[id].configuration.voters.filter((voter) => voter !== id).slice(2);
    return kept.length < 2 ? [] : `reconfigure ${[id, ...kept].toSorted().join(" ")} to=${id}`;
  });

/**
 * @param {State} state
 * @param {string} id
 */
const hasLinks = (state, id) => pairsOf(state).some(({ a, b, look }) => look !== "cut" && [a, b].includes(id));

/** @type {Record<Move, ListItems>} */
const ITEMS = {
  write: withScripts("write", (state) => toLeaders(state, `put x ${nextValue(state, "x")}`)),
  "read=index": reads("read=index"),
  "read=log": reads("read=log"),
  "read=lease": reads("read=lease"),
  "read=local": reads("read=local"),
  isolate: withScripts(
    "isolate",
    (state) => Object.keys(state.servers).filter((id) => hasLinks(state, id)).map((id) => `isolate ${id}`),
  ),
  reconnect: withScripts("reconnect", (state) => pairsOf(state).some(({ look }) => look !== "up") ? ["heal"] : []),
  disk: withScripts(
    "disk",
    ({ servers, settings }) =>
      Object.entries(servers).map(([id, { disk }]) =>
        `disk ${id} ${disk === "hangs" ? `fsync=${scriptTime(settings.fsync[1])}` : "hang"}`
      ),
  ),
  clock: withScripts("clock", ({ servers }) => Object.keys(servers).map((id) => `clock ${id} rate=0.5`)),
  wait: (_, state) => {
    const says = t("Wait for {time}", { time: longestTimeout(state) });
    return [{ icon: MOVE_ICONS.wait, says, key: "", action: waitAction(state) }];
  },
  add: withScripts("add", (state) => growth(state, 1)),
  reconfigure: withScripts("reconfigure", (state) => [...growth(state, 2), ...shrinkage(state)]),
  learner: withScripts("learner", (state) => freeNames(state).slice(0, 1).map((id) => `add ${id} as=learner`)),
  promote: withScripts(
    "promote",
    (state) => leadersOf(state).flatMap((id) => state.servers[id].configuration.learners).map((id) => `promote ${id}`),
  ),
  "new-disk": withScripts(
    "new-disk",
    ({ servers, settings }) =>
      Object.keys(servers).map((id) => `disk ${id} fsync=${settings.fsync.map((us) => `${us / 1000}ms`).join("..")}`),
  ),
  cut: onLinks("X", (a, b) => t("Cut {a} – {b}", { a, b })),
  heal: onLinks("H", (a, b) => t("Heal {a} – {b}", { a, b })),
  timeout: (vm, state) => onServers("E", (id) => describeMove(`timeout ${id}`, state))(vm, state),
  heartbeat: onServers("⇧E", (id) => t("Make {id} send heartbeats", { id })),
  crash: onServers("C", (id) => tc("action", "Crash {id}", { id })),
  restart: onServers("R", (id) => tc("action", "Restart {id}", { id })),
  remove: onServers("⇧V", (id) => tc("action", "Remove {id}", { id })),
  snapshot: onServers("S", (id) => t("Make {id} take a snapshot", { id })),
  drop: onMessages("X"),
  deliver: onMessages("D"),
  oldest(_, state) {
    const message = oldestMessage(state);
    const script = message && messageScript("deliver", message, state);
    return script ? [{ icon: MOVE_ICONS.oldest, says: MOVE_LABELS.oldest, key: "", script }] : [];
  },
  duplicate: onMessages("U"),
  delay: onMessages(
    "W",
    (item, message, state) => ({
      ...item,
      prompt: undefined,
      script: messageScript("delay", message, state, longestTimeout(state)),
    }),
  ),
};

/**
 * Return a delay after which a message is too late for its election. The message's own menu offers others.
 * @param {State} state
 */
const longestTimeout = ({ settings }) => scriptTime(settings.election_timeout[1]);

/**
 * Return the action that lets one election timeout pass.
 * @param {State} state
 * @returns {import("../types/view.js").Action}
 */
export const waitAction = (state) => ({ type: "act", text: `play ${longestTimeout(state)}`, step: "", id: "" });

/**
 * Return whether a move needs no menu while it has only one target.
 * @param {Move} move
 */
export const isDirect = (move) => /^(write|read|reconnect|wait|oldest)/.test(move);

/**
 * Return the items of a move that are possible now.
 * @param {Move} move
 * @param {ViewModel} vm
 */
export const moveItems = (move, vm) => vm.state ? ITEMS[move](vm, vm.state).filter(({ why }) => !why) : [];

/**
 * Return a menu of moves, which says so if there are none.
 * @param {string} title
 * @param {Item[]} items
 * @returns {Menu}
 */
export function listMenu(title, items, note = "", icon = "dots") {
  const says = t("There are none right now");
  return { title, name: "", note, groups: [items.length > 0 ? items : [{ icon, says, key: "", why: says }]] };
}

/**
 * @param {Move} move
 * @param {ViewModel} vm
 * @returns {Menu|null}
 */
export function moveMenu(move, vm) {
  if (!vm.state) return null;
  const note = move === "delay" ? tc("delay", "by {time}", { time: longestTimeout(vm.state) }) : "";
  return listMenu(MOVE_LABELS[move], ITEMS[move](vm, vm.state), note, MOVE_ICONS[move]);
}
