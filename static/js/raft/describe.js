// Describes the cluster in a few sentences: candidates, leaders, unavailable servers and messages in flight.

/** @import { Server, State } from "../generated/state.js" */

import { isUnknown } from "./unknown.js";
import { groupsOf } from "./links.js";
import { MANUAL_FAILOVER } from "./members.js";
import { election } from "./quorum.js";
import { describeTally } from "./quorum_sentences.js";
import { list } from "../words/punctuation.js";
import { isUnsafe } from "./properties.js";
import { t } from "../words/translate.js";

/**
 * @param {State} state
 * @returns {(says: (id: string, server: Server) => string|false) => string[]}
 */
const ofEach = (state) => (says) => Object.entries(state.servers).flatMap(([id, server]) => says(id, server) || []);

/**
 * @param {string} ids
 * @param {number} n
 */
const describeCutOff = (ids, n) =>
  n === 1 ? t("{ids} is cut off.", { ids }) : t("{ids} are cut off from the rest.", { ids });

/**
 * Describe every partition except the largest.
 * @param {State} state
 */
function cutOff(state) {
  const [, ...groups] = groupsOf(state);
  return groups.map((ids) => describeCutOff(list(ids), ids.length));
}

/** @param {State} state */
export function describe(state) {
  const each = ofEach(state);
  const term = Math.max(...Object.values(state.servers).map((server) => server.term));
  const describeCandidate = (/** @type {string} */ id) =>
    state.settings.variant.includes(MANUAL_FAILOVER)
      ? t("{id} is appointed the leader.", { id })
      : t("{id} is a candidate (votes: {tally}).", { id, tally: describeTally(election(state, id).circles) });
  const candidates = each((id, { up, role }) => up && role === "candidate" && describeCandidate(id));
  const leaders = each((id, server) =>
    server.up && server.role === "leader" &&
    (server.term < term
      ? t("{id} still leads term {term}.", { id, term: server.term })
      : isUnknown(server, "commit")
      ? t("{id} leads.", { id })
      : t("{id} is the leader, commit {commit}.", { id, commit: server.commit_index }))
  );
  return [
    ...state.violations.filter(isUnsafe).slice(0, 1).map(() => t("Safety is broken.")),
    t("Term {term}.", { term }),
    ...candidates,
    ...(leaders.length ? leaders : [t("Nobody leads.")]),
    ...each((id, { up }) => !up && t("{id} is down.", { id })),
    ...each((id, { up, paused }) => up && paused && t("{id} is paused.", { id })),
    ...cutOff(state),
    ...(state.messages.length ? [t("{n:message is|messages are} in flight.", { n: state.messages.length })] : []),
  ].join(" ");
}
