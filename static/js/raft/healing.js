// The script of *Heal all*, which keeps the delays that a run was set up with.

/** @import { State } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */

import { pairsOf } from "./links.js";

/**
 * Return the lines that heal every link, or "" if there is nothing to heal. The `link` lines that a sandbox's run begins
 * with belong to its set-up, so a healed link gets its delay back.
 * @param {Pick<ViewModel, "steps"|"stateAt"|"lesson">} vm
 * @param {State} state
 */
export function healAllScript({ steps, stateAt, lesson }, state) {
  const faulty = pairsOf(state).filter(({ look }) => look !== "up");
  const first = steps.find(({ time_us, events }) => time_us > 0 || events[0]?.kind !== "LinkChanged");
  const start = lesson ? null : stateAt?.(Math.min(state.position, (first?.position ?? Infinity) - 1));
  const delayed = start ? pairsOf(start).filter(({ look }) => look === "timed" || look === "slow") : [];
  if (delayed.length === 0) return faulty.length > 0 ? "heal" : "";
  return pairsOf(state).flatMap(({ id, look, odd }) => {
    const own = delayed.find((pair) => pair.id === id);
    if (look === "up" || (own?.look === look && own.odd.latency_us === odd.latency_us)) return [];
    return [`heal ${id}`, ...own ? restoreDelay(own) : []];
  }).sort((one, two) => Number(one.startsWith("link")) - Number(two.startsWith("link"))).join("; ");
}

/** @param {import("./links.js").Pair} pair */
function restoreDelay({ id, there, back }) {
  const line = (/** @type {string} */ link, /** @type {number[]} */ [low, high]) =>
    `link ${link} latency=${low}us${high > low ? `..${high}us` : ""}`;
  if (there.latency && `${there.latency}` === `${back.latency}`) return [line(id, there.latency)];
  return [there, back].flatMap(({ from, to, latency }) => latency ? line(`${from}>${to}`, latency) : []);
}
