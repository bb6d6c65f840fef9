// The address and the HTML of an embedded figure.

import assert from "node:assert/strict";
import { figureFields, parseFigure, snippetOf } from "../../static/js/room/figure.js";
import { decodeShareLink, fragmentOf } from "../../static/js/room/share.js";

Deno.test("a fragment keeps the run and what to show", async () => {
  const figure = {
    title: "Q&A: 选举",
    from: 3,
    to: 40,
    speed: 0.5,
    views: ["logs", "stage"],
    targets: ["S1:4..7"],
    subjects: ["disk"],
  };
  const fragment = `${await fragmentOf("cluster S1\n", 2, figure.from)}&${figureFields(figure)}`;
  assert.deepEqual(parseFigure(fragment), figure);
  assert.deepEqual(await decodeShareLink(fragment), { script: "cluster S1\n", edition: 2, at: 3 });
});

Deno.test("invalid fields get their defaults", () => {
  assert.deepEqual(parseFigure("#at=-1&to=x&speed=99"), {
    title: "",
    from: Infinity,
    to: Infinity,
    speed: "auto",
    views: [],
    targets: [],
    subjects: [],
  });
});

Deno.test("the HTML escapes its attributes", () => {
  assert.match(
    snippetOf("https://lab.example/embed#a=1&b=2", '"><b>'),
    /^<iframe src="[^"]+#a=1&amp;b=2" title="&quot;>&lt;b>" /,
  );
});
