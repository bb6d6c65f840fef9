// The menu of one kind of move that a puzzle allows. It lists every server, link or message that the move can act on.

/** @import { MoveKind } from "../generated/moves.js" */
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
 * @param {import("../generated/state.js").State} state
 * @returns {Item[]}
 */
function collectItems(kind, vm, state) {
  const targets = /** @type {Selection[]} */ ([
    ...Object.keys(state.servers).map((id) => ({ kind: "server", id })),
    ...pairsOf(state).map(({ id }) => ({ kind: "link", id })),
    ...state.messages.map(({ id }) => ({ kind: "message", id: String(id) })),
  ]);
  return targets.flatMap((target) => {
    const { title, name, groups = [] } = menuFor(target, vm) ?? {};
    const subject = [title, target.kind === "message" && name].filter(Boolean).join(" ");
    return groups.flat().filter((item) => !item.why && kindsOf(scriptOfItem(item)).includes(kind))
      .map((item) => ({ ...item, says: t("{subject}: {move}", { subject, move: item.says }), key: "" }));
  });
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
  if (kind === "lease_read") return listMenu(KIND_LABELS[kind], moveItems("read=lease", vm));
  if (kind !== "heal") return listMenu(KIND_LABELS[kind], collectItems(kind, vm, state));
  const script = healAllScript(vm, state);
  const all = script && isOffered(vm, script) ? [{ icon: "heal", says: t("Heal all"), key: "", script }] : [];
  return listMenu(KIND_LABELS[kind], [...all, ...moveItems(kind, vm)]);
}
