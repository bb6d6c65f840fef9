// Students who share a browser each see their own code in Your Raft.

import assert from "node:assert/strict";
import { claimCode, codeKey, disownCode, putCodeAway } from "../../static/js/page/code_owners.js";
import { readJson, readText, writeText } from "../../static/js/page/storage.js";

const [BOB, CARA] = [{ id: "b", name: "Bob" }, { id: "c", name: "Cara" }];
const code = () => readText(codeKey());

/**
 * Add a test that begins with Bob signed in, whose code an earlier version stored.
 * @param {string} name
 * @param {boolean|null} answer to the question whether the code is one's own, or null if it must not be asked
 * @param {() => void} test
 */
function withBob(name, answer, test) {
  Deno.test(name, () => {
    const items = new Map([["orbital-raft.own-raft", "by Bob"]]);
    const value = { getItem: (/** @type {string} */ key) => items.get(key) ?? null, setItem: items.set.bind(items) };
    const [storage, { confirm }] = [Object.getOwnPropertyDescriptor(globalThis, "localStorage"), globalThis];
    Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
    globalThis.confirm = () => answer ?? assert.fail("the student was asked");
    try {
      claimCode("course", BOB);
      assert.equal(code(), "by Bob");
      test();
    } finally {
      Object.defineProperty(globalThis, "localStorage", /** @type {PropertyDescriptor} */ (storage));
      globalThis.confirm = confirm;
    }
  });
}

withBob("signing out hides the code, and signing in brings it back", null, () => {
  putCodeAway();
  assert.equal(code(), null);
  writeText(codeKey(), "by a visitor");
  claimCode("course", BOB);
  assert.equal(code(), "by Bob");
  putCodeAway();
  assert.equal(code(), "by a visitor");
});

withBob("a student has the same code in a second course", null, () => {
  claimCode("another", { id: "x", name: "Bob" });
  assert.equal(code(), "by Bob");
});

withBob("a student who corrects their name keeps the code", null, () => {
  disownCode("course", BOB);
  claimCode("course", CARA);
  assert.equal(code(), "by Bob");
  putCodeAway();
  claimCode("course", BOB);
  assert.equal(code(), null);
});

withBob("a student whose two entries are merged keeps the code of both, and a visitor gets neither", null, () => {
  putCodeAway();
  claimCode("course", CARA);
  writeText(codeKey(), "by Bob as Cara");
  for (const _ of [1, 2]) claimCode("course", BOB, [CARA.id]);
  assert.equal(code(), "by Bob");
  const [version, ...others] = readJson(`${codeKey()}.earlier`);
  assert.deepEqual([version.code, others], ["by Bob as Cara", []]);
  putCodeAway();
  assert.equal(code(), null);
});

for (const isOwn of [false, true]) {
  withBob(`a classmate who signs in over a student is asked, and answers ${isOwn}`, isOwn, () => {
    claimCode("course", CARA);
    assert.equal(code(), isOwn ? "by Bob" : null);
  });
}
