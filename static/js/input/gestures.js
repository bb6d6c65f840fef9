// Decides which actions the user may take on the stage. A puzzle limits them by verb, and a lesson step by kind.

/** @import { Gesture, ViewModel } from "../types/view.js" */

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
 * @param {Pick<ViewModel, "verbs"|"gestures"|"recorded">} vm
 * @param {string} script
 */
export function isOffered({ verbs, gestures, recorded }, script) {
  if (recorded) return false;
  if (verbs) return isMove(script, verbs);
  const [verb] = script.split(" ");
  return !gestures || gestures.some((kind) => (VERBS[kind] ?? [kind]).includes(verb));
}

/**
 * Return whether the client's card and the servers' menus offer requests. Beginners send them with the lesson's buttons
 * until it introduces the inspector, which explains them.
 * @param {ViewModel} vm
 */
export const offersRequests = (vm) =>
  isOffered(vm, "client c1 get x") && (vm.shown?.has("inspector") ?? true) && !vm.verbs &&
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
