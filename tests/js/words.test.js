// Checks that translations match the English texts. `make translations` lists the missing ones.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { digest, overlay } from "../../static/js/words/translate.js";
import { CATALOGUES, cataloguesOf, FOLDER, LANGUAGES, leaves, translation } from "./words.js";

const HOW = "see 'Texts and translations' in CONTRIBUTING.md";
/** @param {string} file */
const text = (file) => readFileSync(new URL(file, FOLDER), "utf8");
/** @param {string} catalogue */
const fileOf = (catalogue) => (catalogue === "general" ? "en.js" : `en_${catalogue}.js`);

Deno.test("Simplified Chinese is available", () => assert.deepEqual(LANGUAGES, ["zh-CN"]));

for (const catalogue of Object.keys(CATALOGUES)) {
  const file = fileOf(catalogue);
  Deno.test(`${file} ends by registering its texts for translation`, () => {
    assert.ok(text(file).includes(`import * as all from "./${file}";`), `${file} has to import itself as all`);
    assert.ok(text(file).trimEnd().endsWith(`translatable("${catalogue}", all);`), `the last line of ${file} has to be: translatable("${catalogue}", all);`);
  });
}

for (const language of LANGUAGES) {
  const there = cataloguesOf(language);

  Deno.test(`${language}: every English module has a translation`, () => {
    const missing = Object.keys(CATALOGUES).filter((catalogue) => !there.includes(catalogue));
    assert.deepEqual(missing.map((catalogue) => `static/js/words/${language}/${catalogue}.js`), [], `not translated yet; ${HOW}`);
    assert.deepEqual(there.filter((catalogue) => !CATALOGUES[catalogue]), [], "of no module of English words");
  });

  Deno.test(`${language}: the entry module registers every catalogue`, () => {
    const spoken = /speak\(\{([^}]*)\}, made\)/.exec(text(`${language}.js`))?.[1].split(",").map((name) => name.split(":")[0].trim()).filter(Boolean);
    assert.deepEqual(spoken, there, `in static/js/words/${language}.js`);
  });

  Deno.test(`${language}: translations do not import English modules, which would load too early`, () => {
    for (const catalogue of there) assert.ok(!/^import .*"\.\.\/en/m.test(text(`${language}/${catalogue}.js`)), `${language}/${catalogue}.js`);
  });

  for (const catalogue of there.filter((name) => CATALOGUES[name])) {
    Deno.test(`${language}, ${catalogue}: every translation has the same type as its English text`, async () => {
      const english = new Map(leaves(CATALOGUES[catalogue]));
      for (const [path, other] of leaves(await translation(language, catalogue))) {
        if (!english.has(path)) continue;
        assert.equal(typeof other, typeof english.get(path), path);
        if (Array.isArray(other)) assert.equal(other.length, /** @type {unknown[]} */ (english.get(path)).length, path);
      }
    });
  }
}

Deno.test("a translation replaces English texts in place, and missing ones stay English", () => {
  const inner = { one: "One", two: (/** @type {number} */ n) => `${n} things`, list: ["a", "b"] };
  const words = { inner, other: "Other" };
  overlay(words, { inner: { one: "一", two: (/** @type {number} */ n) => `${n} 件` }, other: 7, unknown: "?" });
  assert.equal(inner.one, "一");
  assert.equal(inner.two(3), "3 件");
  assert.deepEqual([inner.list, words.other, "unknown" in words], [["a", "b"], "Other", false]);
});

Deno.test("an outdated translation is ignored until it is updated", () => {
  const made = { "inner.old": `${digest("Old")} ${digest("旧")}`, "inner.same": `${digest("Same")} ${digest("同")}` };
  const english = () => ({ inner: { old: "Quite new", same: "Same", fresh: "Fresh" } });
  const words = english();
  overlay(words, { inner: { old: "旧", same: "同", fresh: "鲜" } }, made);
  assert.deepEqual(words, { inner: { old: "Quite new", same: "同", fresh: "鲜" } });
  const later = english();
  overlay(later, { inner: { old: "全新" } }, made);
  assert.equal(later.inner.old, "全新");
});
