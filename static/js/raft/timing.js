// The words for an action that happens earlier or later.

import { t, tc } from "../words/translate.js";

/**
 * Return the noun for a kind of action, as in "Without the crash".
 * @param {string} [kind]
 */
export function nameAction(kind = "") {
  /** @type {Record<string, string>} */
  const nouns = {
    crash: tc("moved action", "crash"),
    restart: tc("moved action", "restart"),
    pause: tc("moved action", "pause"),
    cut: tc("moved action", "cut"),
    change: tc("moved action", "change"),
    repair: tc("moved action", "repair"),
    timeout: tc("moved action", "timeout"),
    heartbeat: tc("moved action", "heartbeat"),
    request: tc("moved action", "request"),
  };
  return nouns[kind] ?? tc("moved action", "action");
}

/** @param {import("../state/timing.js").NearMiss} nearMiss */
export const describeNearMiss = ({ kind, isEarlier }) =>
  isEarlier
    ? t("That was close. An earlier {action} would reach the goal.", { action: nameAction(kind) })
    : t("That was close. A later {action} would reach the goal.", { action: nameAction(kind) });
