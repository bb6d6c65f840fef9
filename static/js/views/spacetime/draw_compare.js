// The extra marks of a branch comparison: the curves where lifelines split, the panel titles, the fork and the first difference.

/** @import { CompareFrame } from "./compare_frame.js" */
/** @import { Compared } from "./comparison.js" */
/** @import { TimeScale } from "./time_scale.js" */

import { createJoin } from "../keyed.js";
import { t } from "../../words/translate.js";
import { setAttribute, setText, svg } from "../../page/elements.js";
import { termClass } from "../../page/term_hues.js";
import { textWidth } from "../stage/measure.js";
import { BEFORE } from "./compare_frame.js";
import { spanAt } from "./history.js";

const TITLE_SIZE = 14;
const FORK_SIZE = 11.5;
/** The minimum gap between labels on the same line. */
const LABEL_GAP = 10;

/** @typedef {{key: string, look: string, d: string}} Curve */
/** @typedef {{key: string, name: string, more: string, x: number, y: number}} Title */

export class CompareMarks {
  #curves = svg("g", { class: "ways" });
  #titles = svg("g");
  #fork = svg("g", { class: "forkmark" }, svg("path"), svg("text"));
  #differs = svg(
    "g",
    { class: "firstdiff" },
    svg("path"),
    svg("rect", { rx: 4, height: 20 }),
    svg("text"),
  );
  node = svg("g", {}, this.#curves, this.#fork, this.#titles, this.#differs);
  #joinCurves = createJoin(this.#curves, {
    key: (/** @type {Curve} */ curve) => curve.key,
    enter: () => svg("path"),
    update: (node, { look, d }) => {
      setAttribute(node, "class", look);
      setAttribute(node, "d", d);
    },
  });
  #joinTitles = createJoin(this.#titles, {
    key: (/** @type {Title} */ title) => title.key,
    enter: () => svg("text", { class: "ghead" }, svg("tspan", { class: "b" }), svg("tspan", { dx: 8 })),
    update: (node, { name, more, x, y }) => {
      setAttribute(node, "x", x.toFixed(1));
      setAttribute(node, "y", y.toFixed(1));
      setText(node.children[0], name);
      setText(node.children[1], more);
    },
  });

  /**
   * @param {Compared|null} compared
   * @param {CompareFrame} frame
   * @param {TimeScale} scale
   * @param {Map<string, string>} names of the branches
   */
  draw(compared, frame, scale, names) {
    setAttribute(this.node, "display", compared ? null : "none");
    if (!compared) return;
    this.#joinCurves(curvesOf(compared, frame));
    const { from, to } = frame.gap;
    const x = Math.max(to, frame.scroll + 4);
    const titles = compared.names.map((name, i) => ({
      key: name,
      name,
      more: names.get(name) ?? "",
      x,
      y: frame.panels[i].top - (i === 0 ? 23 : 8),
    }));
    this.#joinTitles(titles);
    const [line, says] = this.#fork.children;
    setAttribute(line, "d", `M${from},${frame.shared.top - 14}V${frame.shared.bottom}`);
    setText(says, scale.forkLabel(compared.fork_us));
    // If the fork is near the start, keep its label inside the drawing.
    const half = textWidth(scale.forkLabel(compared.fork_us), FORK_SIZE, 650) / 2;
    setAttribute(says, "x", Math.max(from, Math.min(from + half, frame.begins + half)).toFixed(1));
    setAttribute(says, "y", (frame.shared.top - 20).toFixed(1));
    this.#drawDifference(compared, frame, scale, endOf(titles[1]));
  }

  /**
   * @param {Compared} compared
   * @param {CompareFrame} frame
   * @param {TimeScale} scale
   * @param {number} free the x position at which the lower panel's title ends
   */
  #drawDifference({ differs }, frame, scale, free) {
    const [first] = differs;
    setAttribute(this.#differs, "display", first ? null : "none");
    if (!first) return;
    const along = scale.at(first.time_us);
    const [line, box, says] = this.#differs.children;
    // The label stays in view when its line has scrolled away, and then points to it.
    const later = along > frame.ends ? t("first difference, later →") : t("first difference");
    const label = along < frame.scroll ? t("← first difference, earlier") : later;
    setText(says, label);
    const width = textWidth(label, 11, 600) + 16;
    const left = Math.max(Math.min(along - width / 2, frame.ends - width), free + LABEL_GAP);
    const middle = (frame.panels[0].bottom + frame.panels[1].top - 12) / 2 - 3;
    setAttribute(line, "d", `M${along.toFixed(1)},${frame.top}V${frame.bottom}`);
    setAttribute(box, "x", left.toFixed(1));
    setAttribute(box, "y", (middle - 10).toFixed(1));
    setAttribute(box, "width", width.toFixed(1));
    setAttribute(says, "x", (left + width / 2).toFixed(1));
    setAttribute(says, "y", (middle + 4).toFixed(1));
  }
}

/** @param {Title} title */
const endOf = ({ name, more, x }) => x + textWidth(name, TITLE_SIZE, 720) + (more ? 8 + textWidth(more, 12.5, 450) : 0);

/**
 * Return the curves along which each lifeline splits: cubic Béziers with control points at half the width.
 * @param {Compared} compared
 * @param {CompareFrame} frame
 * @returns {Curve[]}
 */
function curvesOf({ histories, current, fork_us }, frame) {
  const { from, to } = frame.gap;
  const end = to - BEFORE + 4;
  const middle = (from + end) / 2;
  return [...frame.lanes].flatMap(([id, start]) => {
    const life = histories[current].lives.get(id);
    const span = life ? spanAt(life, fork_us) : null;
    if (!span) return [];
    const look = `way ${termClass(span.term)} ${span.up ? span.role : "down"}`;
    return frame.panels.map(({ lanes }, i) => ({
      key: `${i} ${id}`,
      look,
      d: `M${from},${start}C${middle},${start} ${middle},${lanes.get(id)} ${end},${lanes.get(id)}`,
    }));
  });
}
