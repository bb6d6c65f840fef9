// Cluster membership when there is no leader.

import assert from "node:assert/strict";
import { membershipStatus } from "../../static/js/raft/members.js";
import { electionStory } from "./fixtures/cluster_story.js";

Deno.test("a new server without a configuration takes its membership from the other servers", () => {
  const state = structuredClone(electionStory().states[0]);
  const empty = { ...state.servers.S5, configuration: { ...state.servers.S5.configuration, voters: [] } };
  state.servers = { ...state.servers, S5: empty, S6: empty };
  assert.equal(membershipStatus(state, "S5"), "voter");
  assert.equal(membershipStatus(state, "S6"), "outside");
});
