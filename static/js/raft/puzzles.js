// The names of the moves in puzzles and lessons, the kinds of move in a script, and a puzzle's rule about timers.

import { KIND_LABELS } from "../generated/moves.js";
import { t } from "../words/translate.js";

/** The kinds of move, and the narrower moves of lessons. */
export const MOVE_LABELS = {
  ...KIND_LABELS,
  oldest: t("Deliver the oldest message"),
  write: t("Write to a leader"),
  "read=index": t("Read from a leader"),
  "read=log": t("Read from a leader"),
  "read=lease": t("Read from a leader"),
  "read=local": t("Read from a leader"),
  reconnect: t("Heal the network"),
  disk: t("Stall or free a disk"),
  clock: t("Slow down a clock"),
  wait: t("Let time pass"),
  reconfigure: t("Add or remove two"),
  learner: t("Add a learner"),
  promote: t("Promote to voter"),
  "new-disk": t("Replace a disk"),
};

/**
 * Return the kinds of move in a script, to decide which controls to offer. The room decides what is allowed, with
 * `kinds_of` in raft_core/script/puzzles.py.
 * @param {string} script
 * @returns {string[]}
 */
export const kindsOf = (script) =>
  script.toLowerCase().replaceAll(/"(?:[^"\\]|\\.)*"/g, "").replaceAll(/#.*/g, "").split(/[;\n]/).flatMap((line) => {
    const [verb, ...words] = line.trim().split(/\s+/);
    if (verb === "client") {
      return ["local", "lease"].find((how) => words.includes(`read=${how}`))?.concat("_read") ?? verb;
    }
    if (verb === "set") {
      return words.filter((word) => word.includes("=")).map((word) => word.startsWith("variant=") ? "variant" : verb);
    }
    return Object.hasOwn(KIND_LABELS, verb) ? [verb, ...words.includes("then=shutdown") ? ["crash"] : []] : [];
  });

/** @param {boolean} hasTimers */
export const describeTimerRule = (hasTimers) =>
  hasTimers
    ? t("Timers fire automatically while time runs. Letting time run doesn't cost a move.")
    : t("Timers fire only on your command. Messages arrive only when you let time run, which doesn't cost a move.");
