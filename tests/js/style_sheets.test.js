// The style sheets of the lab.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";

const root = new URL("../../", import.meta.url);
/** @param {string} path */
const text = (path) => readFileSync(new URL(path, root), "utf8");

Deno.test("every style sheet that the lab lists exists", () => {
  const names = /set sheets = \[([^\]]*)\]/.exec(text("templates/lab/style_sheets.html"))?.[1].match(/\w+/g) ?? [];
  assert.ok(names.length > 5);
  for (const name of names) assert.ok(text(`static/css/${name}.css`).length > 0);
});

// Chromium tests such a rule again whenever an element is added anywhere in its anchor. One rule that ends in `*` makes it
// restyle the whole content of every anchor, which in the lab took more time than all scripts together.
Deno.test("no :has() rule makes the browser restyle the lab in every frame", () => {
  const selectors = readdirSync(new URL("static/css/", root))
    .flatMap((name) => text(`static/css/${name}`).match(/[^{};\n]*:has\([^{\n]*/g) ?? []);
  assert.ok(selectors.length > 0);
  assert.deepEqual(selectors.filter((selector) => /\*\s*,?$|\.(lab|stage)(?![\w-])\S*:has\(/.test(selector)), []);
});

Deno.test("text-decoration has one value, because WebKit ignores it otherwise", () => {
  const shorthands = readdirSync(new URL("static/css/", root))
    .flatMap((name) => text(`static/css/${name}`).match(/text-decoration: [\w-]+ [^!}][^;]*/g) ?? []);
  assert.deepEqual(shorthands, []);
});

Deno.test("only entry/window.js has breakpoints, and style sheets use only its names", () => {
  const files = (/** @type {string} */ folder) =>
    readdirSync(new URL(folder, root), { recursive: true, encoding: "utf8" })
      .filter((name) => /\.(css|js)$/.test(name) && !name.startsWith("vendor")).map((name) => folder + name);
  const [sheets, declared] = [files("static/css/"), text("static/js/entry/window.js")];
  const breakpoint = /(@media [^{`]*|matchMedia\(["`][^)]*)\b(width|height)[ :<>=]+\d|inner(Width|Height) [<>]=? \d/;
  assert.deepEqual([...sheets, ...files("static/js/")].filter((path) => breakpoint.test(text(path))), []);
  const names = sheets.flatMap((path) => [...text(path).matchAll(/data-window~="(?:not-)?([^"]+)"/g)]);
  assert.ok(names.length > 0);
  assert.deepEqual(names.map(([, name]) => name).filter((name) => !RegExp(`"${name}"|  ${name}:`).test(declared)), []);
});
