// The heights of the views and the text in a tabbed layout.

import assert from "node:assert/strict";
import { shareArea } from "../../static/js/state/picture_area.js";

const stage = { view: "stage", min: 190, good: 240, isNeeded: false };
const logs = { view: "logs", min: 180, good: 240, isNeeded: true };
const text = { min: 170, good: 300 };

/** @param {Parameters<typeof shareArea>} args */
const viewsOf = (...args) => shareArea(...args).views.map(({ view }) => view);

Deno.test("the cluster steps aside for the logs that a step is about, and comes first if both fit", () => {
  assert.deepEqual(viewsOf([logs, stage], { width: 360, height: 550, text }), ["logs"]);
  assert.deepEqual(viewsOf([logs, stage], { width: 360, height: 800, text }), ["stage", "logs"]);
});

Deno.test("two needed views shrink, and go side by side in a low area", () => {
  const both = [{ ...stage, isNeeded: true }, logs];
  assert.deepEqual(viewsOf(both, { width: 360, height: 550, text }), ["stage", "logs"]);
  assert.ok(shareArea(both, { width: 540, height: 280, text: { min: 0, good: 0 } }).isAcross);
});

Deno.test("in every area, the step's subject is shown, and the shares add up to the height", () => {
  for (let width = 270; width < 1300; width += 37) {
    for (let height = 360; height < 1300; height += 23) {
      const { views, text: rest, isAcross } = shareArea([logs, stage], { width, height, text });
      const heights = views.map((each) => each.height);
      const used = rest + (isAcross ? Math.max(...heights) : heights.reduce((sum, each) => sum + each));
      assert.ok(views.some(({ view }) => view === "logs"));
      assert.ok(rest >= text.min && views.every((each) => each.height >= each.min));
      assert.ok(Math.abs(used - height) <= 2, `${width}x${height}`);
    }
  }
});

Deno.test("a needed view without room is named, so that the learner can switch to it", () => {
  const { views, missing } = shareArea([logs, { ...stage, isNeeded: true }], { width: 360, height: 450, text });
  assert.deepEqual([views.map(({ view }) => view), missing], [["logs"], "stage"]);
});
