// Keyboard navigation and hover details for the log matrix.

import { hidesCounts } from "../../state/view_model.js";
import { runSeconds } from "../../raft/times.js";
import { t } from "../../words/translate.js";
import { meaningOf } from "./captions.js";
import { committedAt, currentLeader, holders, isCommitted, lastIndex } from "./model.js";

/**
 * @import { Entry, State } from "../../generated/state.js"
 * @import { ViewModel } from "../../types/view.js"
 */

/** @typedef {{server: string, index: number}} Place */

/** @type {Record<string, [number, number]>} the row and column offset of each key */
const MOVES = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  PageUp: [0, -10],
  PageDown: [0, 10],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/**
 * @param {State} state
 * @param {Place} at
 * @param {string} key
 * @returns {Place|null}
 */
export function moveBy(state, at, key) {
  if (!(key in MOVES)) return null;
  const [down, along] = MOVES[key];
  const ids = Object.keys(state.servers);
  const server = ids[Math.max(0, Math.min(ids.length - 1, ids.indexOf(at.server) + down))];
  const first = state.servers[server].log.snapshot.index + 1;
  const end = Math.max(first, lastIndex(state.servers[server]));
  return { server, index: Math.max(first, Math.min(end, at.index + along)) };
}

/**
 * Return the range of new indices that the hovered or selected message would add to a server's log.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {string} id
 * @returns {[number, number]|null}
 */
export function incoming(vm, state, id) {
  const seen = vm.hover ?? vm.selection;
  if (seen?.kind !== "message") return null;
  const message = state.messages.find((each) => String(each.id) === seen.id);
  const entries = message?.to === id ? message.entries ?? [] : [];
  if (entries.length === 0) return null;
  const held = lastIndex(state.servers[id]);
  const last = entries[entries.length - 1].index;
  return last > held ? [Math.max(held + 1, entries[0].index), last] : null;
}

/**
 * Summarize an entry in one line: its content, the servers that have it, and whether it is committed.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {Place & {entry: Entry}} cell
 */
export function preview(vm, state, { server, entry }) {
  const line = t("index {index}, term {term}, {command}, on {servers}", {
    index: entry.index,
    term: entry.term,
    command: meaningOf(state, state.servers[server], entry),
    servers: holders(state, entry).join(" "),
  });
  if (hidesCounts(vm)) return line;
  if (!isCommitted(state, entry)) return t("{entry}, not known to be committed", { entry: line });
  const step = committedAt(vm.steps, entry.index, vm.position);
  return step
    ? t("{entry}, committed at {seconds} s", { entry: line, seconds: runSeconds(step.time_us) })
    : t("{entry}, committed", { entry: line });
}

/**
 * Return the leader whose matchIndex and nextIndex are shown: the viewpoint, the selected one, or the current one if
 * the lesson points at them.
 * @param {ViewModel} vm
 * @param {State} state
 */
export function progressShown({ selection, targets, viewpoint }, state) {
  if (viewpoint) return state.servers[viewpoint].up && state.servers[viewpoint].role === "leader" ? viewpoint : null;
  const selected = selection?.kind === "server" ? state.servers[selection.id] : undefined;
  if (selection && selected?.up && selected.role === "leader") return selection.id;
  return targets?.includes("progress") ? currentLeader(state) : null;
}

/**
 * Return the server whose row to highlight: the one under the pointer, or the receiver of the message there.
 * @param {ViewModel} vm
 */
export function hoveredServer({ hover, state }) {
  if (hover?.kind === "message") return state?.messages.find(({ id }) => String(id) === hover.id)?.to ?? null;
  return hover?.kind === "entry" ? hover.server : hover?.kind === "server" ? hover.id : null;
}

/**
 * Return the range of a server's entries that the hovered or selected message carries away from it.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {string} id
 * @returns {[number, number]|null}
 */
export function carried(vm, state, id) {
  const seen = vm.hover ?? vm.selection;
  const message = seen?.kind === "message" ? state.messages.find((each) => String(each.id) === seen.id) : null;
  const entries = message?.from === id ? message.entries ?? [] : [];
  return entries.length > 0 ? [entries[0].index, entries[entries.length - 1].index] : null;
}
