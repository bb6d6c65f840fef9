// Share links.

import assert from "node:assert/strict";
import { BadLink, decodeShareLink, fragmentOf } from "../../static/js/room/share.js";

Deno.test("a script and position survive a round trip through a link", async () => {
  const script = `cluster S1 S2 S3 seed=7\n${"client c1 put x Ümläut\nrun 200ms\n".repeat(40)}`;
  const fragment = await fragmentOf(script, 2, 412);
  assert.match(fragment, /^#edition=2&open=1\.\w+\.[\w-]+&at=412$/);
  assert.ok(fragment.length < script.length / 4);
  assert.deepEqual(await decodeShareLink(fragment), { script, edition: 2, at: 412 });
  assert.deepEqual(await decodeShareLink(await fragmentOf(script, 2, null)), { script, edition: 2, at: null });
});

Deno.test("a link survives inserted line breaks and trailing punctuation", async () => {
  const script = `cluster S1 S2 S3\n${"client c1 put x Ümläut\n".repeat(9)}`;
  const fragment = await fragmentOf(script, 2, null);
  const broken = fragment.replace(/.{50}/g, "$&%20\n");
  for (const written of [broken, `${fragment}).`]) {
    assert.deepEqual(await decodeShareLink(written), { script, edition: 2, at: null });
  }
});

Deno.test("a script of any length can be encoded", async () => {
  const script = Array.from({ length: 20_000 }, () => Math.random().toString(36)).join("\n");
  assert.ok((await fragmentOf(script, 2, null)).length > 200_000);
});

Deno.test("a link without an edition uses edition 1", async () => {
  const fragment = (await fragmentOf("cluster S1 S2\n", 2, null)).replace("edition=2&", "");
  assert.equal((await decodeShareLink(fragment))?.edition, 1);
});

Deno.test("a fragment without a share link returns null", async () => {
  assert.equal(await decodeShareLink(""), null);
  assert.equal(await decodeShareLink("#room=a&key=b"), null);
});

Deno.test("a truncated link is damaged", async () => {
  const fragment = await fragmentOf("cluster S1 S2 S3\nrun 5s\ncrash S1\nrun 5s\n", 2, null);
  for (let length = "#edition=2&open=1.".length; length < fragment.length; length++) {
    await assert.rejects(decodeShareLink(fragment.slice(0, length)), BadLink);
  }
});

for (
  const [fragment, why] of [["#open=2.abc", "newer"], ["#open=abc", "damaged"], ["#open=1.abc", "damaged"], [
    "#open=1.",
    "damaged",
  ], ["#open=1.%%%", "damaged"]]
) {
  Deno.test(`${fragment} is ${why}`, async () => {
    await assert.rejects(decodeShareLink(fragment), (error) => error instanceof BadLink && error.why === why);
  });
}

Deno.test("a link that decompresses beyond the script size limit is damaged", async () => {
  const fragment = await fragmentOf("#".repeat(3_000_000), 2, null);
  assert.ok(fragment.length < 8_000);
  await assert.rejects(decodeShareLink(fragment), BadLink);
});
