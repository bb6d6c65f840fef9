// Geometry of the stage: nothing overlaps at any size, and dragging a server has the effect that its place suggests.

import assert from "node:assert/strict";
import { clientMoveScript, moveScript, withLinksAfter } from "../../static/js/raft/partitions.js";
import { arrange } from "../../static/js/views/stage/arranged.js";
import { placeOnSide } from "../../static/js/views/stage/chip_places.js";
import { dropAt } from "../../static/js/views/stage/drag.js";
import { frameOf, placeEdgeCaption, placeMainCaption } from "../../static/js/views/stage/frames.js";
import { boxAround, centroid, distance, overlaps, shifted, touches } from "../../static/js/views/stage/geometry.js";
import { ringLayout } from "../../static/js/views/stage/layout.js";
import { afterDrop, isMainSide } from "../../static/js/views/stage/places.js";
import { isObstructed, placeAt } from "../../static/js/views/stage/seating.js";
import { along, wayBetween } from "../../static/js/views/stage/ways.js";
import { groupsOf } from "../../static/js/raft/links.js";
import { initialState } from "./fixtures/cluster_story.js";

/** @import { Ring, Space } from "../../static/js/views/stage/layout.js" */

/** @param {number} n */
const names = (n) => Array.from({ length: n }, (_, i) => `S${i + 1}`);

/**
 * Return a stage with the headline and the controls in its corners.
 * @param {number} width
 * @param {number} height
 * @returns {Space}
 */
function stage(width, height) {
  const isSmall = width < 720 || height < 480;
  const top = isSmall ? 44 : 84;
  const obstacles = [
    { left: 10, right: 125, top: top + 4, bottom: top + 56 },
    { left: width - (isSmall ? 84 : 136), right: width - 6, top: top + 4, bottom: top + (isSmall ? 36 : 52) },
    { left: 0, right: width, top: height - (isSmall ? 46 : 95), bottom: height },
  ];
  return { width, height, top, obstacles };
}

const STAGES = [[960, 785], [850, 610], [560, 620], [420, 700], [1000, 350], [480, 330], [390, 420]];

/**
 * @param {Ring} ring
 * @param {string} id
 */
function spotOf(ring, id) {
  const spot = ring.spots.get(id);
  assert.ok(spot);
  return spot;
}

/**
 * Return ways to split a cluster: not at all, one server, two interleaved halves, and three sides.
 * @param {string[]} ids
 */
const splitsOf = (ids) =>
  [
    [ids],
    [ids.slice(1), ids.slice(0, 1)],
    [ids.filter((_, i) => i % 2 === 0), ids.filter((_, i) => i % 2 === 1)],
    [ids.slice(2), ids.slice(0, 1), ids.slice(1, 2)],
  ].filter((sides) => sides.every(({ length }) => length > 0));

Deno.test("no server, tag, caption or outline covers another or a link, for one to nine servers in any partition", () => {
  for (const [width, height] of STAGES) {
    for (const ids of [1, 2, 3, 5, 6, 9].map(names)) {
      for (const sides of splitsOf(ids)) {
        const space = stage(width, height);
        const ring = ringLayout(ids, sides, space);
        const where = `${sides.join(" | ")} at ${width}×${height}`;
        const spots = [...ring.spots.values()];
        const frames = sides.length > 1 ? sides.map((side) => frameOf(side.map((id) => spotOf(ring, id)), ring)) : [];
        const outlines = frames.flatMap(({ outline }, i) => isMainSide(sides[i], sides) ? [] : outline);
        const captions = frames.map(({ caption }, i) => {
          if (!isMainSide(sides[i], sides) || ring.lines < 0) return caption;
          const own = sides[i].map((id) => spotOf(ring, id));
          const area = { left: 0, right: width, top: ring.top, bottom: height };
          return placeMainCaption(own, [...outlines, ...ring.obstacles], area, ring) ?? assert.fail(where);
        });
        const spares = spots.flatMap((spot) => spot.spare ? shifted(spot.spare, spot) : []);
        const texts = ring.lines < 0 ? [] : [...spots.map((spot) => shifted(spot.tag, spot)), ...spares, ...captions];
        for (const box of [...texts, ...spots.map((spot) => boxAround(spot, ring.timer))]) {
          assert.ok(box.left >= 0 && box.right <= width && box.top >= ring.top && box.bottom <= height, where);
        }
        spots.forEach((spot, i) => {
          assert.ok(spots.slice(i + 1).every((other) => distance(spot, other) > 2 * ring.timer), where);
          assert.ok([...texts, ...ring.obstacles].every((box) => !touches(box, spot, ring.timer - 0.1)), where);
        });
        texts.forEach((box, i) =>
          assert.ok([...texts.slice(i + 1), ...ring.obstacles].every((other) => !overlaps(box, other, -0.1)), where)
        );
        for (const side of ring.body >= 10 ? sides : []) {
          const own = side.map((id) => spotOf(ring, id));
          assert.ok(own.every((a, i) => own.slice(i + 1).every((b) => !isObstructed(a, b, spots, ring))), where);
        }
        frames.forEach(({ outline }, i) => {
          const strangers = isMainSide(sides[i], sides) ? [] : spots.filter(({ id }) => !sides[i].includes(id));
          assert.ok(strangers.every((spot) => !touches(outline, spot, ring.timer)), where);
        });
      }
    }
  }
});

Deno.test("a stage without room for tags has the captions of the sides on their outlines, clear of the servers", () => {
  const sides = [["S1", "S2"], ["S3", "S4"], ["S5"]];
  const ring = ringLayout(names(5), sides, { width: 390, height: 180 });
  const [spots, area] = [[...ring.spots.values()], { left: 0, right: 390, top: 0, bottom: 180 }];
  assert.equal(ring.lines, -1);
  for (const side of sides) {
    const { outline } = frameOf(side.map((id) => spotOf(ring, id)), ring);
    const caption = placeEdgeCaption(outline, 40, { spots, taken: [], area }, ring) ?? assert.fail(String(side));
    assert.ok(overlaps(caption, outline) && spots.every((spot) => !touches(caption, spot, ring.body)));
    assert.equal(placeEdgeCaption(outline, 40, { spots, taken: [outline], area }, ring), null);
  }
});

Deno.test("five servers are large and stand in a circle, with S1 at the top", () => {
  const ring = ringLayout(names(5), [names(5)], stage(960, 785));
  const spots = [...ring.spots.values()];
  const radii = spots.map((spot) => distance(spot, centroid(spots)));
  assert.ok(ring.body >= 37 && ring.lines === 2 && ring.hasStrip);
  assert.ok(Math.max(...radii) / Math.min(...radii) < 1.15);
  assert.equal(Math.min(...spots.map(({ y }) => y)), spots[0].y);
});

Deno.test("on a laptop, five servers become smaller before they give up their strips or long wordings", () => {
  const ring = ringLayout(names(5), [names(5)], stage(850, 610));
  assert.ok(ring.body >= 28 && ring.lines === 2 && ring.hasStrip && ring.tagWidth > 11 * ring.fonts.line);
});

Deno.test("beside the table of logs on a laptop, five servers fill most of the stage's height", () => {
  const ring = ringLayout(names(5), [names(5)], { ...stage(840, 620), hasStrip: false });
  assert.ok(ring.body >= 37 && spotOf(ring, "S3").y - spotOf(ring, "S1").y + 2 * ring.timer > 400);
});

Deno.test("every stage, audience and kind of label shows the same picture, only scaled", () => {
  /** @type {Partial<Space>[]} */
  const kinds = [{}, { hasStrip: false }, { lines: 3 }, { room: 8.6 }, { audience: "projector" }];
  for (const ids of [3, 4, 6, 8, 9].map(names)) {
    for (const sides of splitsOf(ids)) {
      const pictures = STAGES.map(([width, height], i) => {
        const ring = ringLayout(ids, sides, { ...stage(width, height), ...kinds[i % kinds.length] });
        return ids.map((id) => placeAt(spotOf(ring, id), ring));
      });
      for (const picture of pictures) {
        assert.ok(picture.every((place, i) => distance(place, pictures[0][i]) < 1e-6), sides.join(" | "));
      }
    }
  }
});

Deno.test("the main side keeps its seats if its servers are neighbours", () => {
  for (const ids of [3, 5, 8].map(names)) {
    const placesIn = (/** @type {string[][]} */ sides) => {
      const ring = ringLayout(ids, sides, stage(960, 785));
      return (/** @type {string} */ id) => placeAt(spotOf(ring, id), ring);
    };
    for (const away of [...ids.map((id) => [id]), ...ids.length > 4 ? [["S1", ids[ids.length - 1]]] : []]) {
      const main = ids.filter((id) => !away.includes(id));
      const [before, after] = [placesIn([ids]), placesIn([main, away])];
      assert.ok(main.every((id) => distance(before(id), after(id)) < 1e-6), String(away));
    }
  }
});

Deno.test("a side stays where it was put, when a server joins it or leaves it and after a rewind", () => {
  const [ids, space] = [names(5), { ...stage(960, 785), hasStrip: false }];
  const whole = ringLayout(ids, [ids], space);
  for (const x of [130, 830]) {
    const at = { x, y: 500 };
    const [alone, joined, left] = [["S1"], ["S1", "S3"], ["S3"]]
      .map((side) => [ids.filter((id) => !side.includes(id)), side]);
    let dropped = afterDrop(new Map(), "S1", placeAt(at, whole), [ids], alone);
    dropped = afterDrop(dropped, "S3", { x: 0, y: 0 }, alone, joined);
    dropped = afterDrop(dropped, "S1", { x: 0, y: 0 }, joined, left);
    for (const sides of [alone, joined, left]) {
      const ring = ringLayout(ids, sides, { ...space, dropped });
      const middle = centroid(sides[1].map((id) => spotOf(ring, id)));
      assert.ok(distance(middle, at) < (sides === joined ? 3 : 1.5) * ring.timer, `${sides[1]} at ${x}`);
    }
    assert.deepEqual(ringLayout(ids, [ids], { ...space, dropped }), whole);
  }
});

Deno.test("dragging a server moves no other, and leaves none on top of another", () => {
  let seed = 1;
  const random = () => (seed = seed * 16_807 % 2_147_483_647) / 2_147_483_647;
  // On the lowest stage, the outline of a side that stays behind can need the place of another server.
  for (const [width, height] of STAGES.filter(([, height]) => height >= 350)) {
    const [ids, space] = [names(5), { ...stage(width, height), hasStrip: false }];
    let [state, ring] = [withLinksAfter(initialState(), "heal"), ringLayout(ids, [ids], space)];
    /** @type {import("../../static/js/views/stage/arranged.js").Arranged} */
    let arranged = new Map();
    for (let drops = 0; drops < 4;) {
      const [id, at] = [ids[Math.floor(random() * ids.length)], { x: random() * width, y: random() * height }];
      const { script } = dropAt(id, at, state, ring);
      if (!script) continue;
      drops++;
      state = withLinksAfter(state, script);
      arranged = arrange(arranged, id, at, ring, groupsOf(state));
      const next = ringLayout(ids, groupsOf(state), { ...space, arranged });
      for (const other of ids.filter((one) => one !== id)) {
        const where = `${other} after ${script} at ${width}×${height}`;
        assert.ok(distance(spotOf(ring, other), spotOf(next, other)) < 0.01, where);
        assert.ok(distance(spotOf(next, id), spotOf(next, other)) > 2 * next.timer, where);
      }
      ring = next;
    }
  }
});

Deno.test("a second server that joins one in a corner leaves all servers their size", () => {
  for (const [width, height] of [[900, 520], [820, 470], [960, 600]]) {
    for (const [across, down] of [[0.08, 0.9], [0.12, 0.85], [0.05, 0.75], [0.15, 0.7]]) {
      const [ids, space] = [names(5), { ...stage(width, height), hasStrip: false }];
      const whole = ringLayout(ids, [ids], space);
      let [state, ring] = [withLinksAfter(initialState(), "heal"), whole];
      /** @type {import("../../static/js/views/stage/arranged.js").Arranged} */
      let arranged = new Map();
      for (const id of ["S4", "S5"]) {
        const { x, y } = spotOf(ring, "S4");
        const at = id === "S4" ? { x: across * width, y: down * height } : { x, y: y - 90 };
        state = withLinksAfter(state, dropAt(id, at, state, ring).script);
        arranged = arrange(arranged, id, at, ring, groupsOf(state));
        ring = ringLayout(ids, groupsOf(state), { ...space, arranged });
      }
      assert.deepEqual([groupsOf(state).length, ring.body], [2, whole.body], `${across}, ${down} of ${width}`);
    }
  }
});

Deno.test("the servers that stay behind do not jump to a place at which they once were a side", () => {
  const [ids, at] = [names(3), { x: 1, y: 1 }];
  const dropped = afterDrop(new Map([["S1,S2", { x: -2, y: 0 }]]), "S3", at, [ids], [["S1", "S2"], ["S3"]]);
  assert.deepEqual([...dropped], [["S3", at]]);
});

Deno.test("a sideways offset is to the right of the direction of travel", () => {
  const ring = ringLayout(names(5), [names(5)], stage(960, 785));
  const [there, back] = [wayBetween(ring, "S5", "S2"), wayBetween(ring, "S2", "S5")];
  assert.ok(there && back);
  assert.equal(Math.round(along(there, 0.5, 9).y - along(there, 0.5).y), 9);
  assert.equal(Math.round(along(back, 0.5, 9).y - along(back, 0.5).y), -9);
  assert.equal(wayBetween(ring, "S1", "S10"), null);
});

/**
 * Return the script of dropping a server, after some faults.
 * @param {string} faults
 * @param {string} id
 * @param {(ring: Ring) => {x: number, y: number}} place
 */
function drop(faults, id, place) {
  const state = withLinksAfter(initialState(), `heal; ${faults}`);
  const ring = ringLayout(names(5), groupsOf(state), stage(960, 785));
  return dropAt(id, place(ring), state, ring).script;
}

Deno.test("moving a client or a server keeps the other clients' sides and the cuts within a side", () => {
  const state = withLinksAfter(initialState(), "heal; partition S1 S2 | S3 S4 S5; cut S3>S4");
  state.clients = /** @type {any} */ ({ c1: { unreached: ["S3", "S4", "S5"] }, c3: { unreached: names(5) } });
  assert.equal(clientMoveScript(state, "c2", ["S3", "S4", "S5"]), "partition S3 S4 S5 c2 | S1 S2 c1 | c3; cut S3>S4");
  assert.equal(clientMoveScript(state, "c1", null), "partition S3 S4 S5 | S1 S2 | c3; cut S3>S4");
  assert.equal(moveScript(state, "S1", ["S3", "S4", "S5"]), "partition S1 S3 S4 S5 | S2 c1 | c3; cut S3>S4");
});

Deno.test("a client's chip is on its side, and covers no server", () => {
  for (const [width, height] of [[390, 300], [800, 420], [960, 785]]) {
    for (const sizes of [[2, 1], [3, 2], [4, 1], [2, 2, 1], [3, 3, 3]]) {
      const ids = names(sizes.reduce((sum, size) => sum + size));
      const left = [...ids];
      const sides = sizes.map((size) => left.splice(0, size));
      const ring = ringLayout(ids, sides, stage(width, height));
      const outlines = new Map(
        sides.filter((side) => !isMainSide(side, sides)).flatMap((side) => {
          const { outline } = frameOf(side.map((id) => spotOf(ring, id)), ring);
          return side.map((id) => /** @type {const} */ ([id, outline]));
        }),
      );
      const texts = ids.map((id) => shifted(spotOf(ring, id).tag, spotOf(ring, id)));
      for (const side of sides) {
        const chip = placeOnSide({ width: 44, height: 24 }, side, { ring, outlines, texts, controls: ring.obstacles });
        const where = `${side} of ${sizes} at ${width}`;
        assert.ok(ids.every((id) => !touches(chip, spotOf(ring, id), ring.body)), where);
        for (const [id, outline] of outlines) assert.equal(overlaps(chip, outline), side.includes(id), where);
      }
    }
  }
});

Deno.test("a server is cut off only when it is dropped clearly outside its side", () => {
  const above = (/** @type {number} */ by) => (/** @type {Ring} */ ring) => ({
    ...spotOf(ring, "S1"),
    y: spotOf(ring, "S1").y - by,
  });
  assert.equal(drop("", "S1", above(20)), "");
  assert.equal(drop("", "S1", above(-200)), "");
  assert.equal(drop("", "S1", above(80)), "isolate S1");
  assert.equal(drop("", "S1", (ring) => ({ ...spotOf(ring, "S2"), x: spotOf(ring, "S2").x + 80 })), "");
});

Deno.test("a server that is dropped at another side joins it, with one line of script", () => {
  assert.equal(drop("isolate S1", "S2", (ring) => spotOf(ring, "S1")), "partition S3 S4 S5 | S1 S2");
  assert.equal(drop("isolate S1", "S1", (ring) => spotOf(ring, "S3")), "heal");
  assert.equal(drop("isolate S1", "S1", (ring) => spotOf(ring, "S1")), "");
});

Deno.test("moving a server does not heal the links between other servers", () => {
  assert.equal(
    drop("isolate S1; cut S4-S5", "S1", (ring) => spotOf(ring, "S3")),
    "heal S1-S2; heal S1-S3; heal S1-S4; heal S1-S5",
  );
  assert.equal(
    drop("isolate S1; cut S4>S5", "S2", (ring) => spotOf(ring, "S1")),
    "cut S2-S3; cut S2-S4; cut S2-S5; heal S1-S2",
  );
});
