// The groups of voters that the subject "members" outlines, and the places of their labels.

/** @import { State } from "../../types/state.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { informedOf, rivalConfigurations } from "../../raft/members.js";
import { t, tc } from "../../words/translate.js";
import { boxAround, centroid, crosses, distance, distanceToHull, hull, overlaps, touches } from "./geometry.js";
import { textWidth } from "./measure.js";

/** @typedef {{ids: string[], wordings: string[]}} VoterGroup */

/**
 * Return the leader's voters, and as a second group those of a joint or a rival configuration.
 * @param {State} state
 * @param {boolean} isAsked whether to leave out how many decide
 * @returns {VoterGroup[]}
 */
export function voterGroups(state, isAsked) {
  const owners = [
    informedOf(state, Object.keys(state.servers)),
    ...rivalConfigurations(state).map((one) => one.informed),
  ];
  const all = owners.flatMap((id) =>
    state.servers[id].quorums.map((quorum, i, { length }) => ({
      ...quorum,
      name: length === 1 ? t("For {id}", { id }) : i === 0 ? tc("voters", "Old") : tc("voters", "New"),
      key: String(quorum.voters.toSorted()),
    }))
  );
  const groups = all.filter(({ key }, i) => key && all.findIndex((other) => other.key === key) === i).slice(0, 2);
  return groups.map(({ voters, needed, name }) => {
    const values = { n: voters.length, needed };
    const long = needed < voters.length
      ? t("{n:voter|voters}, any {needed} decide", values)
      : t("{n:voter|voters}, all needed", values);
    const counts = isAsked
      ? [t("{count:voter|voters}", { count: values.n })]
      : [long, t("any {needed} of {n}", values), t("needs {needed}", values)];
    return {
      ids: voters,
      wordings: counts.map((count) => groups.length > 1 ? t("{name}: {count}", { name, count }) : count),
    };
  });
}

/**
 * Return the wordings of the voters that a server believes in, or none if they are the leader's.
 * @param {string} id
 * @param {State} state
 */
export function beliefWordings(id, state) {
  const [own, usual] = [id, informedOf(state, Object.keys(state.servers))].map((one) => {
    const { voters, outgoing_voters } = state.servers[one].configuration;
    return [...new Set([...voters, ...outgoing_voters])].sort();
  });
  if (!state.servers[id].up || own.length === 0 || String(own) === String(usual)) return [];
  const names = t("its voters: {ids}", { ids: own.join(" ") });
  const n = own.length;
  if (n === usual.length) return [names, t("other voters")];
  const isRange = n > 2 && Number(own[n - 1].slice(1)) - Number(own[0].slice(1)) === n - 1;
  return [
    isRange ? t("its voters: {ids}", { ids: `${own[0]}–${own[n - 1]}` }) : names,
    t("believes in {n:voter|voters}", { n }),
    t("sees {n:voter|voters}", { n }),
  ];
}

/**
 * Return a group's longest label that has a free place on its outline or inside it, or null if none has.
 * @param {VoterGroup} group
 * @param {number} radius the outline's distance from the servers
 * @param {Box[]} taken
 * @param {Ring} ring
 * @param {string[]} [rivals] the servers of the other group, whose area the label avoids
 */
export function placeLabel({ ids, wordings }, radius, taken, ring, rivals = []) {
  const [spots, font] = [[...ring.spots.values()], ring.fonts.line];
  const members = spots.filter(({ id }) => ids.includes(id));
  const [corners, middle] = [hull(members), centroid(members)];
  const rivalCorners = rivals.length > 1 ? hull(spots.filter(({ id }) => rivals.includes(id))) : [];
  for (const text of wordings) {
    const [across, down] = [textWidth(text, font, 650) / 2 + 0.6 * font, 0.85 * font];
    /** @type {{text: string, box: Box, cost: number}|null} */
    let best = null;
    for (let y = ring.top + down; y < ring.height - down; y += down) {
      for (let x = across + 2; x < ring.width - across; x += font) {
        const box = boxAround({ x, y }, across, down);
        if (
          spots.some((spot) => touches(box, spot, ring.timer + 5)) || taken.some((other) => overlaps(box, other, 2))
        ) continue;
        const away = corners.length > 1 ? distanceToHull({ x, y }, corners) : distance({ x, y }, middle);
        const cost = Math.abs(away - radius) + distance({ x, y }, middle) / 10;
        if (away > radius + across || cost >= (best?.cost ?? Infinity)) continue;
        // On a link, the label would be in the way of messages.
        const isOnLink = spots.some((a, i) => spots.slice(i + 1).some((b) => crosses(a, b, box)));
        const isOnRival = rivalCorners.length > 1 && distanceToHull({ x, y }, rivalCorners) < radius + across;
        const total = cost + (isOnLink ? radius : 0) + (isOnRival ? 2 * radius : 0);
        if (total < (best?.cost ?? Infinity)) best = { text, box, cost: total };
      }
    }
    if (best) return best;
  }
  return null;
}
