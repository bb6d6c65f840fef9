// Decides which actions the user may take on the stage. A puzzle or a lesson step may limit them.

/** @import { Gesture, ViewModel } from "../types/view.js" */

import { kindsOf } from "../raft/puzzles.js";
import { t } from "../words/translate.js";

/**
 * The kind of each verb of Raft script.
 * @type {Partial<Record<Gesture, string[]>>}
 */
const VERBS = {
  servers: [
    "crash",
    "restart",
    "wipe",
    "pause",
    "resume",
    "timeout",
    "heartbeat",
    "snapshot",
    "transfer",
    "clock",
    "disk",
  ],
  links: ["cut", "heal", "link"],
  partitions: ["isolate", "partition", "heal"],
  messages: ["deliver", "drop", "delay", "duplicate"],
  members: ["add", "promote", "remove", "reconfigure", "force"],
  client: ["client"],
};

/**
 * Return whether a script is a single move with one of the verbs, on one target.
 * @param {string} script
 * @param {readonly string[]} verbs
 */
export function isMove(script, verbs) {
  const [verb, ...rest] = script.trim().split(/\s+/);
  return verbs.includes(verb) && rest.length > 0 && !rest.includes("all") && !/[;\n]/.test(script);
}

/**
 * Return whether the puzzle or lesson step offers a script.
 * @param {Pick<ViewModel, "verbs"|"puzzle"|"gestures"|"recorded">} vm
 * @param {string} script
 */
export function isOffered({ verbs, puzzle, gestures, recorded }, script) {
  if (recorded) return false;
  if (verbs) return isMove(script, verbs);
  if (puzzle) return kindsOf(script).every((kind) => puzzle.moves.includes(kind));
  const [verb] = script.split(" ");
  return !gestures || gestures.some((kind) => (VERBS[kind] ?? [kind]).includes(verb));
}

/**
 * Return why a puzzle refuses a script at a position, or null if it doesn't.
 * @param {Pick<ViewModel, "verbs"|"puzzle"|"setUpEnd">} vm
 * @param {string} script
 * @param {number} position
 */
export function objectionTo({ verbs, puzzle, setUpEnd = 0 }, script, position) {
  if (!verbs && !puzzle) return null;
  if (!isOffered({ verbs, puzzle }, script)) return t("This puzzle doesn't allow that move.");
  return position < setUpEnd && kindsOf(script).length > 0
    ? t("That's before the puzzle's start. You can look at it but not change it.")
    : null;
}

/**
 * Return whether the client's card and the servers' menus offer requests. Beginners send them with the lesson's buttons
 * until it introduces the inspector, which explains them.
 * @param {ViewModel} vm
 */
export const offersRequests = (vm) =>
  ["index", "local", "lease"].some((how) => isOffered(vm, `client c1 get x read=${how}`)) &&
  (vm.shown?.has("inspector") ?? true) && !vm.verbs &&
  !vm.layout?.folded.includes("clients");

/**
 * Return whether the user can send a script now.
 * @param {ViewModel} vm
 * @param {string} script
 */
export const canSend = (vm, script) => vm.role === "control" && !vm.standing && isOffered(vm, script);

/**
 * Return whether one click may send a script. While a lesson waits for an answer, and for beginners, a click opens a
 * menu instead, because a fault by accident would spoil the step.
 * @param {ViewModel} vm
 * @param {string} script
 */
export const isOneClick = (vm, script) =>
  canSend(vm, script) && !vm.held && !vm.awaitsAnswer && (vm.shown?.has("tools") ?? true);
