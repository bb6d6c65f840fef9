// Translating the server's sentences in the browser. Steps are shared by all viewers, so they arrive in English.

import assert from "node:assert/strict";
import { setPhrases, translate } from "../../static/js/raft/phrases.js";

const VOTED = {
  says: "S1 voted for both S2 and S3 in term 4.",
  said: { key: "found.voted_twice", values: { server: "S1", first: "S2", second: "S3", term: 4 } },
};

Deno.test("templates are filled in, including nested sentences", () => {
  setPhrases({
    "found.voted_twice": "{term}: {server} wählte {first}, {second}!",
    "found.put": "{before} vor {entry}",
    "phrases.nothing_at": "nichts bei {index}",
  }, "de");
  assert.equal(translate(VOTED), "4: S1 wählte S2, S3!");
  const nothing = { says: "nothing at index 7", said: { key: "phrases.nothing_at", values: { index: 7 } } };
  assert.equal(
    translate({
      says: "put x 1 behind nothing at index 7",
      said: { key: "found.put", values: { entry: "put x 1", before: nothing } },
    }),
    "nichts bei 7 vor x = 1",
  );
});

Deno.test("plural forms work in languages with more than two", () => {
  const lost = (/** @type {number} */ count) => translate({ says: "", said: { key: "lost", values: { count } } });
  setPhrases({ lost: "{count:wpis|wpisy|wpisów}" }, "pl");
  assert.deepEqual([1, 3, 5, 12, 22].map(lost), ["1 wpis", "3 wpisy", "5 wpisów", "12 wpisów", "22 wpisy"]);
});

Deno.test("untranslated sentences stay in English", () => {
  setPhrases({}, "en");
  assert.equal(translate(VOTED), VOTED.says);
  assert.equal(translate({ says: "The program stopped." }), "The program stopped.");
});
