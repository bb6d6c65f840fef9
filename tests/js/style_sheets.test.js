// The style sheets of the lab.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const root = new URL("../../", import.meta.url);
/** @param {string} path */
const text = (path) => readFileSync(new URL(path, root), "utf8");

Deno.test("every style sheet that the lab lists exists", () => {
  const names = /set sheets = \[([^\]]*)\]/.exec(text("templates/sheets.html"))?.[1].match(/\w+/g) ?? [];
  assert.ok(names.length > 5);
  for (const name of names) assert.ok(text(`static/css/${name}.css`).length > 0);
});
