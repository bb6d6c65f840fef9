// The reasons for which a lesson step holds back Next.

import assert from "node:assert/strict";
import { blockingReason } from "../../static/js/views/lesson/status.js";

Deno.test("Next waits for a running action of the latest step, even if its goals are met", () => {
  const reason = (/** @type {object} */ playback, at = 2) => {
    const vm = { edge: { position: 9 }, ...playback };
    const status = { vm, at, farthest: 2, goals: [{ required: true, met: true }], question: null };
    return blockingReason(/** @type {any} */ (status), /** @type {any} */ ({ begun: true, next: null }));
  };
  assert.match(reason({ rests: true }), /still running/);
  assert.equal(reason({ rests: false }), "");
  assert.equal(reason({ rests: true, held: true }), "");
  assert.equal(reason({ rests: true }, 1), "");
});
