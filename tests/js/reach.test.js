import assert from "node:assert/strict";

import { describeReach } from "../../static/js/teaching/shared/reach.js";

Deno.test("an address says whether students can reach the server", () => {
  const hosts = {
    "Only this": ["127.0.0.1", "localhost", "[::1]", "0.0.0.0"],
    "This link": ["192.168.1.20", "10.0.0.7", "172.16.0.1", "172.31.9.9", "laptop.local"],
    "": ["raft.example.edu", "172.32.0.1", "130.60.1.2", "10.example.edu", "127.example.edu"],
  };
  for (const [start, names] of Object.entries(hosts)) {
    for (const name of names) assert.equal(describeReach(name).slice(0, 9), start, name);
  }
});
