// The lines of text below a server.

import assert from "node:assert/strict";
import { tagOf } from "../../static/js/views/stage/tags.js";
import { initialState } from "./fixtures/cluster_story.js";

/** @import { Server } from "../../static/js/types/state.js" */
/** @import { ViewModel } from "../../static/js/types/view.js" */

Deno.test("a leader shows its votes only until it commits in its term, even if that entry is compacted", () => {
  const vm = /** @type {ViewModel} */ (/** @type {unknown} */ ({ names: {}, lesson: null, steps: [], time_us: 0 }));
  const showsVotes = (/** @type {number} */ snapshotTerm) => {
    const state = initialState();
    /** @type {Partial<Server>} */
    const leader = {
      role: "leader",
      term: 2,
      commit_index: 3,
      votes: { granted: ["S1", "S2", "S3"], refused: [] },
      log: { snapshot: { index: 3, term: snapshotTerm }, entries: [{ index: 4, term: 2, kind: "noop", data: null }] },
    };
    state.servers.S1 = { ...state.servers.S1, ...leader };
    return tagOf("S1", vm, state).lines.some(({ look }) => look === "tally");
  };
  assert.deepEqual([1, 2].map(showsVotes), [true, false]);
});
