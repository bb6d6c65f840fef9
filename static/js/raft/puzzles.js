// The names of a puzzle's moves, and its rule about timers.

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
  duplicate: t("Duplicate a message"),
};

/** @param {boolean} hasTimers */
export const describeTimerRule = (hasTimers) =>
  hasTimers
    ? t("Timers fire by themselves while time runs. Letting time run costs no move.")
    : t("Timers fire only on your command. Messages arrive only when you let time run, which costs no move.");
