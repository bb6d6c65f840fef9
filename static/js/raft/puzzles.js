// The names of the moves in puzzles and lessons, and a puzzle's rule about timers.

import { t, tc } from "../words/translate.js";

export const MOVE_LABELS = {
  cut: t("Cut a link"),
  heal: t("Heal a link"),
  timeout: tc("move", "Time out a server"),
  heartbeat: tc("move", "Send heartbeats"),
  crash: t("Crash a server"),
  restart: t("Restart a server"),
  remove: t("Remove a server"),
  snapshot: t("Take a snapshot"),
  drop: t("Drop a message"),
  delay: t("Delay a message"),
  deliver: t("Deliver a message now"),
  oldest: t("Deliver the oldest message"),
  duplicate: t("Duplicate a message"),
  write: t("Write to a leader"),
  "read=index": t("Read from a leader"),
  "read=log": t("Read from a leader"),
  "read=lease": t("Read from a leader"),
  isolate: t("Cut a server off"),
  reconnect: t("Heal the network"),
  disk: t("Stall or free a disk"),
  clock: t("Slow down a clock"),
  wait: t("Let time pass"),
  add: t("Add a server"),
  reconfigure: t("Add or remove two"),
  "read=local": t("Read from a leader"),
  learner: t("Add a learner"),
  promote: t("Promote to voter"),
  "new-disk": t("Replace a disk"),
};

/** @param {boolean} hasTimers */
export const describeTimerRule = (hasTimers) =>
  hasTimers
    ? t("Timers fire automatically while time runs. Letting time run doesn't cost a move.")
    : t("Timers fire only on your command. Messages arrive only when you let time run, which doesn't cost a move.");
