// The precision of a run's times.

import assert from "node:assert/strict";
import { adoptPaceOf, runSeconds } from "../../static/js/raft/times.js";

/**
 * @param {number} latency_us
 * @param {number} [link_us] the latency of one link
 */
function format(latency_us, link_us) {
  const links = [{ latency: link_us ? [link_us, link_us] : null }];
  adoptPaceOf(/** @type {any} */ ({ settings: { latency: [latency_us, latency_us] }, links }));
  return runSeconds(1_130_400);
}

Deno.test("times have enough decimals to tell a message's departure from its arrival", () => {
  assert.equal(format(500_000), "1.1");
  assert.equal(format(10_000), "1.130");
  assert.equal(format(500_000, 5000), "1.130");
  assert.equal(format(200), "1.130400");
  assert.equal(format(0), "1.1");
});
