// Checks the layers of static/js that docs/contributors/browser.md describes. Imports of types in JSDoc are not counted.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path/posix";

const SCRIPTS = new URL("../../static/js/", import.meta.url);

/**
 * The layers, highest first. A module may import from its own part and from lower layers. The parts of one layer are
 * independent. A module belongs to the longest entry that its path starts with.
 */
const LAYERS = [
  ["entry/", "site/own_raft/"],
  ["site/"],
  ["teaching/editor/", "framed/"],
  ["offline/"],
  [
    "teaching/lectures/dashboard/",
    "teaching/lectures/student/",
    "teaching/lectures/join/",
    "teaching/grading/",
    "teaching/homework/",
    "teaching/courses/",
    "teaching/lti/",
  ],
  ["teaching/lectures/", "teaching/marking/"],
  ["teaching/shared/"],
  ["lab/", "practice/page/", "search/"],
  ["practice/"],
  ["views/", "room/"],
  ["api/"],
  ["input/"],
  ["state/"],
  ["raft/", "page/"],
  ["generated/"],
  ["words/"],
  ["types/", "vendor/"],
];

/** The views that animate their own elements, and may therefore create them without a template. */
const ANIMATED = /^views\/(stage|logs|timeline|spacetime)\//;

/** @typedef {Map<string, string[]>} Graph the imported paths of each module */

/**
 * @param {string} folder
 * @returns {string[]}
 */
const listModules = (folder) =>
  readdirSync(new URL(folder, SCRIPTS), { withFileTypes: true })
    .flatMap((entry) => entry.isDirectory() ? listModules(`${folder}${entry.name}/`) : [folder + entry.name])
    .filter((path) => path.endsWith(".js"));

/**
 * Return the paths that a module imports, statically or on demand.
 * @param {string} path
 * @param {string} source
 */
function parseImports(path, source) {
  const code = source.replaceAll(/\/\*\*[\s\S]*?\*\//g, "");
  const matches = code.matchAll(/(?:^import |\bfrom |\bimport\()"(\.\.?\/[^"]+)"/gm);
  // A module of texts imports itself to register them.
  return [...matches].map(([, target]) => join(dirname(path), target)).filter((target) => target !== path);
}

/** @param {string} path */
function findPart(path) {
  const parts = LAYERS.flatMap((names, layer) =>
    names.filter((name) => path.startsWith(name)).map((name) => ({ name, layer }))
  );
  assert.ok(parts.length > 0, `${path} belongs to no layer; add it to LAYERS and to docs/contributors/browser.md`);
  return parts.sort((a, b) => b.name.length - a.name.length)[0];
}

/** @param {Graph} graph */
function findForbiddenImports(graph) {
  return [...graph].flatMap(([path, targets]) => {
    const own = findPart(path);
    const isAllowed = (/** @type {ReturnType<typeof findPart>} */ part) =>
      part.name === own.name || part.layer > own.layer;
    return targets.filter((target) => !isAllowed(findPart(target))).map((target) => `${path} -> ${target}`);
  });
}

/** @param {Graph} graph */
function findCycles(graph) {
  const finished = new Set();
  /**
   * @param {string} path
   * @param {string[]} stack
   * @returns {string[]}
   */
  function visit(path, stack) {
    if (stack.includes(path)) return [[...stack.slice(stack.indexOf(path)), path].join(" -> ")];
    if (finished.has(path)) return [];
    const cycles = (graph.get(path) ?? []).flatMap((target) => visit(target, [...stack, path]));
    finished.add(path);
    return cycles;
  }
  return [...graph.keys()].flatMap((path) => visit(path, []));
}

/** @param {Graph} graph */
const findViewsWithoutTemplates = (graph) =>
  [...graph.keys()].filter((path) => graph.get(path)?.includes("page/elements.js") && !ANIMATED.test(path));

/** @type {Graph} */
const graph = new Map(
  listModules("").map((path) => [path, parseImports(path, readFileSync(new URL(path, SCRIPTS), "utf8"))]),
);

Deno.test("modules import only from their own part and from lower layers", () => {
  assert.deepEqual(findForbiddenImports(graph), []);
});

Deno.test("only animated views import el and the other helpers of page/elements.js", () => {
  assert.ok(graph.has("page/elements.js"));
  assert.deepEqual(findViewsWithoutTemplates(graph), []);
  const broken = new Map(["views/stage/a.js", "views/b.js"].map((path) => [path, ["page/elements.js"]]));
  assert.deepEqual(findViewsWithoutTemplates(broken), ["views/b.js"]);
});

Deno.test("only the registry imports the pictures of earlier releases", () => {
  const isReleased = (/** @type {string} */ path) => path.startsWith("practice/released/");
  const importers = [...graph.keys()].filter((path) => !isReleased(path) && graph.get(path)?.some(isReleased));
  assert.deepEqual(importers, ["practice/registry.js"]);
});

Deno.test("every module is in a folder", () => {
  assert.deepEqual([...graph.keys()].filter((path) => !path.includes("/")), []);
});

Deno.test("there are no import cycles", () => {
  assert.deepEqual(findCycles(graph), []);
});

Deno.test("an offline page imports no module that needs a server", () => {
  const reachable = new Set(["offline/main.js"]);
  for (const path of reachable) for (const target of graph.get(path) ?? []) reachable.add(target);
  assert.ok(reachable.has("state/store.js"));
  for (const path of ["entry/live.js", "room/session.js", "room/socket.js"]) {
    assert.ok(graph.has(path), `${path} does not exist`);
    assert.ok(!reachable.has(path), `offline/main.js imports ${path}`);
  }
});

Deno.test("static, multi-line and dynamic imports are found, and type imports are not", () => {
  const source =
    '/** @import { A } from "./types.js" */\nimport "./a.js";\nimport {\n  b,\n} from "../b.js";\nawait import("./c.js");\n';
  assert.deepEqual(parseImports("views/x.js", source), ["views/a.js", "b.js", "views/c.js"]);
});

Deno.test("upward imports, imports within a layer and cycles are detected", () => {
  const broken = new Map([["state/a.js", ["views/b.js"]], ["views/b.js", ["state/a.js", "room/c.js"]]]);
  assert.deepEqual(findForbiddenImports(broken), ["state/a.js -> views/b.js", "views/b.js -> room/c.js"]);
  assert.deepEqual(findCycles(broken), ["state/a.js -> views/b.js -> state/a.js"]);
});
