// The sides of a partition: their quorums, the scripts that move a server or client, and the links that a script leaves.

/** @import { State } from "../generated/state.js" */

import { placedClients, sideWith } from "./client_sides.js";
import { groupsOf, pairsOf } from "./links.js";
import { informedOf, leaderToAsk } from "./members.js";
import { quorumsOf } from "./quorum.js";

/**
 * Return the quorums that some servers would need. The sides of a partition may have different configurations, so the
 * quorums are those of their own leader, or else of their most up-to-date log.
 * @param {State} state
 * @param {string[]} ids
 */
export function quorumsOfSide(state, ids) {
  const informed = state.servers[informedOf(state, ids)];
  return informed.quorums.some(({ voters }) => voters.length > 0) ? informed.quorums : quorumsOf(state);
}

/**
 * Return a server and those with which it can exchange messages.
 * @param {State} state
 * @param {string} id
 */
export const reachOf = (state, id) => [
  id,
  ...pairsOf(state).flatMap(({ a, b, there, back }) =>
    !there.up || !back.up ? [] : a === id ? [b] : b === id ? [a] : []
  ),
];

/**
 * Return the line that splits the network into some sides. Each client stays with most of the servers that it reaches.
 * @param {string[][]} sides
 * @param {Map<string, string[]>} clients
 */
export function partitionLine(sides, clients) {
  const on = (/** @type {string[]|undefined} */ side) =>
    [...clients].flatMap(([id, reached]) => sideWith(reached, sides) === side ? [id] : []);
  const groups = [...sides.map((side) => [...side.toSorted(), ...on(side)]), on(undefined)];
  return `partition ${groups.filter(({ length }) => length > 0).map((group) => group.join(" ")).join(" | ")}`;
}

/**
 * Return a partition's line, followed by those that restore the cuts within its sides, which it heals.
 * @param {State} state
 * @param {string[][]} sides
 * @param {Map<string, string[]>} clients
 * @param {string} [moved] a server whose links are healed
 */
function keepingCuts(state, sides, clients, moved) {
  const cuts = state.links.filter(({ from, to, up }) =>
    !up && from !== moved && to !== moved && sides.some((side) => side.includes(from) && side.includes(to))
  );
  return [partitionLine(sides, clients), ...cuts.map(({ from, to }) => `cut ${from}>${to}`)].join("; ");
}

/**
 * Return the script that moves a client to a side, or that lets it reach every server if `side` is null.
 * @param {State} state
 * @param {string} id
 * @param {string[]|null} side
 */
export function clientMoveScript(state, id, side) {
  const clients = placedClients(state);
  if (side) clients.set(id, side);
  else clients.delete(id);
  return keepingCuts(state, groupsOf(state), clients);
}

/**
 * Return the script that moves a server to another side, or that cuts it off if `side` is null. Links between other
 * servers keep their faults, which takes several lines if a single `heal` or `partition` would repair them.
 * @param {State} state
 * @param {string} id
 * @param {string[]|null} side
 */
export function moveScript(state, id, side) {
  if (!side) return `isolate ${id}`;
  const pairs = pairsOf(state);
  const sides = groupsOf(state)
    .map((one) => one.includes(side[0]) ? [...one, id] : one.filter((other) => other !== id))
    .filter(({ length }) => length > 0);
  const isInside = (/** @type {{a: string, b: string}} */ { a, b }) =>
    sides.some((one) => one.includes(a) && one.includes(b));
  const own = pairs.filter(({ a, b }) => a === id || b === id);
  const faults = pairs.filter((pair) => !own.includes(pair) && isInside(pair)).map(({ look }) => look);
  if (sides.length === 1 && faults.every((look) => look === "up")) return "heal";
  const clients = placedClients(state);
  if (sides.length > 1 && (clients.size > 0 || faults.every((look) => look !== "cut" && look !== "oneway"))) {
    // A client follows the server only if it reaches no other.
    for (const [name, reached] of clients) {
      if (reached.length > 1) clients.set(name, reached.filter((one) => one !== id));
    }
    return keepingCuts(state, sides, clients, id);
  }
  return [
    ...own.filter((pair) => !isInside(pair) && pair.look !== "cut").map((pair) => `cut ${pair.id}`),
    ...own.filter(isInside).map((pair) => `heal ${pair.id}`),
  ].join("; ");
}

/**
 * Extend a line that creates servers, so that they join the leader's side of a partition. A new server has links to all
 * others, and would bridge the sides. Any other script is returned unchanged.
 * @param {State} state
 * @param {string} script
 */
export function joinOneSide(state, script) {
  const leader = /\bto=(S\d)/.exec(script)?.[1] ?? leaderToAsk(state)?.[0];
  if (!leader || !/^(add|reconfigure) [^;]*$/.test(script)) return script;
  const created = script.toUpperCase().match(/\bS\d\b/g)?.filter((id) => !state.servers[id]) ?? [];
  const away = groupsOf(state).filter((side) => !side.includes(leader)).flat();
  return [script, ...created.flatMap((id) => away.map((other) => `cut ${other}-${id}`))].join("; ");
}

/**
 * Return whether a line leaves a link up, or undefined if it does not change it.
 * @param {string} line
 * @param {string} from
 * @param {string} to
 */
function isUpAfter(line, from, to) {
  const [verb, ...words] = line.trim().split(/\s+/);
  const isNamed = [`${from}>${to}`, `${from}-${to}`, `${to}-${from}`].includes(words[0]);
  if (verb === "heal") return words.length === 0 || isNamed || undefined;
  if (verb === "cut") return isNamed ? false : undefined;
  if (verb === "isolate") return words[0] === from || words[0] === to ? false : undefined;
  if (verb !== "partition") return undefined;
  const sides = words.join(" ").split("|").map((side) => side.trim().split(" "));
  const [one, other] = [from, to].map((id) => sides.findIndex((side) => side.includes(id)));
  return one < 0 || other < 0 ? undefined : one === other;
}

/**
 * Return the state with the links that a script will leave, or the same state if it changes none. The stage shows this
 * as a preview, and until the server confirms a gesture.
 * @param {State} state
 * @param {string} script
 * @returns {State}
 */
export function withLinksAfter(state, script) {
  const lines = script.split(";");
  const links = state.links.map((link) => {
    const up = lines.reduce((up, line) => isUpAfter(line, link.from, link.to) ?? up, link.up);
    return up === link.up ? link : { ...link, up };
  });
  return links.every((link, i) => link === state.links[i]) ? state : { ...state, links };
}
