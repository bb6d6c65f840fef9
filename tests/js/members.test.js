// Who belongs to the cluster while nobody leads.

import assert from "node:assert/strict";
import { standingOf } from "../../static/js/raft/members.js";
import { electionStory } from "./fixtures/cluster_story.js";

Deno.test("a new server that knows no configuration stands where the others have it", () => {
  const state = structuredClone(electionStory().states[0]);
  const empty = { ...state.servers.S5, configuration: { ...state.servers.S5.configuration, voters: [] } };
  state.servers = { ...state.servers, S5: empty, S6: empty };
  assert.equal(standingOf(state, "S5"), "voter");
  assert.equal(standingOf(state, "S6"), "outside");
});
