// Describes the cluster in a few sentences: candidates, leaders, unavailable servers and messages in flight.

/** @import { Server, State } from "../state_types.js" */

import { isUnknown } from "./unknown.js";
import { groupsOf } from "./links.js";
import { election } from "./quorum.js";
import { describeTally } from "./quorum_sentences.js";
import { list, narrate as words } from "../words/en.js";

/** @param {State} state @returns {(says: (id: string, server: Server) => string|false) => string[]} */
const ofEach = (state) => (says) => Object.entries(state.servers).flatMap(([id, server]) => says(id, server) || []);

/** Describe every partition except the largest. @param {State} state */
function cutOff(state) {
  const [, ...groups] = groupsOf(state);
  return groups.map((ids) => words.isCutOff(list(ids), ids.length));
}

/** @param {State} state */
export function describe(state) {
  const each = ofEach(state);
  const term = Math.max(...Object.values(state.servers).map((server) => server.term));
  const candidates = each((id, { up, role }) => up && role === "candidate" && words.isCandidate(id, describeTally(election(state, id).circles)));
  const leaders = each((id, server) =>
    server.up && server.role === "leader" && (server.term < term ? words.stillLeads(id, server.term) : isUnknown(server, "commit") ? words.leads(id) : words.isLeader(id, server.commit_index))
  );
  return [
    ...state.violations.slice(0, 1).map(() => words.isBroken),
    words.term(term),
    ...candidates,
    ...(leaders.length ? leaders : [words.nobodyLeads]),
    ...each((id, { up }) => !up && words.isDown(id)),
    ...each((id, { up, paused }) => up && paused && words.isPaused(id)),
    ...cutOff(state),
    ...(state.messages.length ? [words.inFlight(state.messages.length)] : []),
  ].join(" ");
}
