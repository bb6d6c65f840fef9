// Tests of `t` and `tc` with a Polish catalogue, which has three plural forms.

import assert from "node:assert/strict";

const messages = {
  "Open": "Otwórz",
  "connection\x04Open": "Połączono",
  "{id} lost {n:entry|entries}.": "{n:wpis|wpisy|wpisów}: {id}.",
  "{n:step|steps}": "Kroki: {n}",
};
Object.assign(globalThis, { orbitalRaftCatalog: { language: "pl", messages } });
const { fill, t, tc } = await import("../../static/js/words/translate.js");

Deno.test("the context selects a translation", () => {
  assert.deepEqual([t("Open"), tc("connection", "Open"), tc("door", "Open")], ["Otwórz", "Połączono", "Open"]);
});

Deno.test("a translation uses the plural forms of its language", () => {
  const texts = [1, 22, 25].map((n) => t("{id} lost {n:entry|entries}.", { id: "S1", n }));
  assert.deepEqual(texts, ["1 wpis: S1.", "22 wpisy: S1.", "25 wpisów: S1."]);
});

Deno.test("a count is grouped in a translation without plural forms", () => {
  assert.equal(t("{n:step|steps}", { n: 1234 }), "Kroki: 1,234");
});

Deno.test("an untranslated text falls back to English", () => {
  assert.deepEqual([t("{n:vote|votes}", { n: 1 }), t("{n:vote|votes}", { n: 5 }), t("constructor")], [
    "1 vote",
    "5 votes",
    "constructor",
  ]);
});

Deno.test("a Chinese template keeps its spaces only next to Latin words and numbers", () => {
  const joined = (/** @type {Record<string, string>} */ values) =>
    fill("{a} 和 {b}", values, String, (name) => values[name]);
  assert.equal(joined({ a: "S1", b: "S2" }), "S1 和 S2");
  assert.equal(joined({ a: "多次选举", b: "多次写入" }), "多次选举和多次写入");
  assert.equal(joined({ a: "“Raft”", b: "3 次写入" }), "“Raft”和 3 次写入");
});

Deno.test("values are inserted literally", () => {
  assert.equal(t("{a} and {b}", { a: "{b}", b: "$&" }), "{b} and $&");
});
