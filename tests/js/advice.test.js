// The question and the suggestion that the lab offers in each situation.

import assert from "node:assert/strict";
import { chooseWhyLink } from "../../static/js/views/headline/why_link.js";
import { instruction, SUGGESTIONS } from "../../static/js/views/suggestions/advice.js";
import { electionStory } from "./fixtures/cluster_story.js";

/** @import { State } from "../../static/js/generated/state.js" */

const IDS = ["S1", "S2", "S3", "S4", "S5"];
const VIOLATION = { property: "election_safety", position: 3, servers: ["S1", "S2"] };

/**
 * Return a cluster that S5 leads.
 * @param {string} verdict
 * @param {object} [changes]
 * @returns {State}
 */
function cluster(verdict, changes) {
  const availability = { verdict, informed: "S5", group: IDS, has_quorum: verdict === "commits" };
  const harms = changes ? [{ kind: "unsafe", ...VIOLATION }] : [];
  const status = /** @type {any} */ ({ availability, leaders: {}, removed: [], trouble: null, harms });
  return { ...structuredClone(/** @type {State} */ (electionStory().states.at(-1))), status, ...changes };
}

/** @param {State} state */
function link(state, vm = {}, alarming = false) {
  const news = { says: "", position: 9, alarming };
  return chooseWhyLink(/** @type {any} */ ({ role: "control", position: 9, ...vm }), state, news, true)?.label;
}

Deno.test("the one link asks the most urgent question", () => {
  const broken = { violations: [VIOLATION] };
  assert.equal(link(cluster("commits")), "Why?");
  assert.equal(link(cluster("elects")), "Why?");
  assert.equal(link(cluster("commits", broken)), "Why is safety broken?");
  assert.equal(link(cluster("stuck", broken)), "Why no progress?");
  assert.equal(link(cluster("stuck", broken), {}, true), "Why?");
  assert.equal(link(cluster("stuck"), { stepping: true }), "Why?");
});

Deno.test("under a changed rule, a leader without a quorum is stalled, and a cluster before its election is not", () => {
  const state = cluster("unknown");
  assert.equal(link(state), "Why no progress?");
  state.servers.S5.role = "follower";
  assert.equal(link(state), "Why?");
});

Deno.test("no suggestion is made under a changed rule, after a violation or during a change of members", () => {
  const [changed, joint] = [cluster("commits"), cluster("commits")];
  changed.settings.variant = ["waits_for_all"];
  joint.servers.S5.configuration = { voters: IDS.slice(1), outgoing_voters: IDS, learners: [] };
  for (const state of [changed, joint, cluster("commits", { violations: [VIOLATION] })]) {
    assert.deepEqual(SUGGESTIONS.flatMap((each) => instruction(each, state, false, false) ?? []), []);
  }
});

Deno.test("the leader is to be dragged away only if the others can elect another", () => {
  const [state, stale] = [cluster("commits"), SUGGESTIONS[2]];
  assert.equal(instruction(stale, state, false, false), "Try: drag the leader away from the others.");
  Object.assign(state.status?.availability ?? {}, { group: ["S3", "S4", "S5"] });
  assert.equal(instruction(stale, state, false, false), "Try: bring back the servers that are down or cut off.");
});
