// The menu of one kind of move that a puzzle allows. It lists every server, link or message that the move can act on.

/** @import { MoveKind } from "../generated/moves.js" */
/** @import { State } from "../generated/state.js" */
/** @import { Move, Selection, ViewModel } from "../types/view.js" */
/** @import { Item, Menu } from "./menus.js" */

import { KIND_LABELS } from "../generated/moves.js";
import { healAllScript } from "../raft/healing.js";
import { pairsOf } from "../raft/links.js";
import { kindsOf } from "../raft/puzzles.js";
import { t } from "../words/translate.js";
import { clusterMenu } from "./cluster_menus.js";
import { isOffered } from "./gestures.js";
import { menuFor, scriptOfItem } from "./menus.js";
import { listMenu, moveItems, moveMenu } from "./move_menus.js";
import { freeClient, requestScript } from "./next_request.js";
import { scriptRange, timePresets } from "./script_times.js";

/** The kinds for which the menus of Practice's puzzles have every move. */
const AS_IN_PRACTICE = [
  "cut",
  "timeout",
  "heartbeat",
  "crash",
  "restart",
  "snapshot",
  "isolate",
  "drop",
  "deliver",
  "duplicate",
];

/**
 * Collect the possible moves of a kind from the menus of all servers, links and messages.
 * @param {MoveKind} kind
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Item[]}
 */
function collectItems(kind, vm, state) {
  const targets = /** @type {(Selection & {name: string})[]} */ ([
    ...Object.keys(state.servers).map((id) => ({ kind: "server", id, name: id })),
    ...pairsOf(state).map(({ id, a, b }) => ({ kind: "link", id, name: `${a} – ${b}` })),
    ...state.messages.map(({ id, from, to, type }) => ({
      kind: "message",
      id: String(id),
      name: `${from} → ${to} ${type}`,
    })),
  ]);
  return targets.flatMap((target) => {
    const [subject, groups] = [target.name, menuFor(target, vm)?.groups ?? []];
    return groups.flat().filter((item) => !item.why && kindsOf(scriptOfItem(item)).includes(kind))
      .map((item) => ({ ...item, says: t("{subject}: {move}", { subject, move: item.says }), key: "" }));
  });
}

/**
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Item}
 */
function leaseReadItem(id, { client, requestKey }, state) {
  const request = requestScript({ op: "get", to: id }, requestKey, 0);
  return {
    icon: "laptop",
    says: id,
    key: "",
    script: `client ${freeClient(state, client, [], id)} ${request} read=lease`,
  };
}

/**
 * @param {string} id
 * @param {State} state
 * @returns {Item}
 */
function timerItem(id, { settings: { election_timeout: usual } }) {
  const script = (/** @type {string} */ time) => `timer ${id} election_timeout=${time}`;
  const presets = [...timePresets(usual, [0.25, 2, 5], script), {
    says: t("as usual"),
    script: script(scriptRange(usual)),
  }];
  const prompt = { title: t("{id}'s election timeout", { id }), presets, example: scriptRange(usual), script };
  return { icon: "clock", says: `${id}…`, key: "", prompt };
}

/**
 * @param {MoveKind} kind
 * @param {ViewModel} vm
 * @returns {Menu|null}
 */
export function kindMenu(kind, vm) {
  const { state } = vm;
  if (!state) return null;
  if (AS_IN_PRACTICE.includes(kind)) return moveMenu(/** @type {Move} */ (kind), vm);
  if (kind === "partition") return clusterMenu("partition", vm);
  if (kind === "add" || kind === "reconfigure") return clusterMenu("seat", vm);
  if (kind === "lease_read" || kind === "timer") {
    const running = Object.keys(state.servers).filter((id) => state.servers[id].up);
    return listMenu(
      KIND_LABELS[kind],
      running.map((id) => kind === "timer" ? timerItem(id, state) : leaseReadItem(id, vm, state)),
    );
  }
  if (kind !== "heal") return listMenu(KIND_LABELS[kind], collectItems(kind, vm, state));
  const script = healAllScript(vm, state);
  const all = script && isOffered(vm, script) ? [{ icon: "heal", says: t("Heal all"), key: "", script }] : [];
  return listMenu(KIND_LABELS[kind], [...all, ...moveItems(kind, vm)]);
}
