// The words for an action that happens earlier or later.

import { t, tc } from "../words/translate.js";

/**
 * Return the noun for a line of Raft script, as in "Without the crash".
 * @param {string} directive
 */
export function nameAction(directive) {
  const [verb] = directive.split(" ");
  if (["cut", "isolate", "partition"].includes(verb)) return tc("moved action", "cut");
  if (["add", "remove", "promote", "reconfigure"].includes(verb)) return tc("moved action", "change");
  /** @type {Record<string, string>} */
  const nouns = {
    crash: tc("moved action", "crash"),
    restart: tc("moved action", "restart"),
    pause: tc("moved action", "pause"),
    heal: tc("moved action", "repair"),
    timeout: tc("moved action", "timeout"),
    heartbeat: tc("moved action", "heartbeat"),
    client: tc("moved action", "request"),
  };
  return nouns[verb] ?? tc("moved action", "action");
}

/** @param {import("../state/timing.js").NearMiss} nearMiss */
export const describeNearMiss = ({ directive, isEarlier }) =>
  isEarlier
    ? t("That was close. An earlier {action} would reach the goal.", { action: nameAction(directive) })
    : t("That was close. A later {action} would reach the goal.", { action: nameAction(directive) });
