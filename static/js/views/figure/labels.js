// Draws the labels of a decision over the picture. They come and go with each step, so they never take room from it.

import { html, mount, render } from "../../page/html.js";
import { scale } from "../../page/projector.js";
import { overlaps } from "../stage/geometry.js";
import { serversIn } from "./contents.js";
import { placeLabel } from "./label_placement.js";
import { drawLine, sizesOf, watchPanes } from "./notes.js";
import { createRuler, isDrawn, measureScene } from "./scene.js";
import { findTarget } from "./targets.js";

/**
 * @import { DecisionFigure, DecisionLabel } from "../../generated/frames.js"
 * @import { Box } from "../stage/geometry.js"
 */

/** The maximum widths that a label is tried with, in multiples of its font size. */
const WIDTHS = [22, 15, 11];
/** A label about more servers than this gets one line, to the nearest of them. */
const MAX_LINES = 2;

/**
 * Keep each number on the line of the word before it.
 * @param {string} text
 */
const keepNumbers = (text) => text.replace(/(?<![:;,]) (?=\d)/g, "\u00a0");

/** @param {DecisionLabel} label */
const drawLabel = ({ look, says, reason }) =>
  mount(html`
    <p class="decision-label floats" data-look="${look}"
      aria-hidden="true"><span><b>${keepNumbers(says)}</b>${reason &&
        html`${" "}<span>${keepNumbers(reason)}</span>`}</span></p>
  `);

/**
 * Return the boxes of a label's targets, in one group for each line.
 * @param {DecisionLabel} label
 * @param {(rect: Box) => Box} measure
 */
function measureTargets({ targets, look }, measure) {
  const groups = [...Map.groupBy(targets, (target) => serversIn(target)[0]).values()].map((own) =>
    own.flatMap((target) => {
      // A remark's entry has no frame. Of the entries that were removed, only the first was compared.
      const [server, index] = target.split(":");
      const cell = look === "remark" &&
        document.querySelector(`.mx-row[data-server="${server}"] > [data-index="${index}"]`);
      const node = cell && isDrawn(cell) ? cell : findTarget(target).nodes[0];
      if (look !== "remark") node?.toggleAttribute("data-compared", true);
      return node ? measure(node.getBoundingClientRect()) : [];
    })
  ).filter((boxes) => boxes.length > 0);
  return groups.length > MAX_LINES ? [groups.flat()] : groups;
}

/**
 * @param {HTMLElement} root an element of the class `figure-notes`
 * @param {() => Element[]} panes
 * @param {() => void} beforeDraw called whenever the picture may have changed
 * @returns {(decision: DecisionFigure|null, mayCover: boolean) => void} `mayCover` shows labels without a free place
 */
export function createLabels(root, panes, beforeDraw) {
  const lines = mount(html`<div class="note-marks" aria-hidden="true"></div>`);
  const spoken = mount(html`<p class="vh floats"></p>`);
  /** @type {{label: DecisionLabel, node: HTMLElement}[]} */
  let shown = [];
  /** The boxes for which the labels were placed. They stay until one of those moves, or they cover something. */
  let placedFor = "";
  let mayCover = true;

  function draw() {
    beforeDraw();
    for (const node of document.querySelectorAll("[data-compared]")) node.removeAttribute("data-compared");
    if (shown.length === 0) return;
    const measure = createRuler(root, scale());
    const targets = shown.map(({ label }) => measureTargets(label, measure));
    const boxes = JSON.stringify([targets, panes().map((pane) => measure(pane.getBoundingClientRect()))]);
    const [scene, kept] = [measureScene(panes(), measure), targets.flat(2)];
    const covers = (/** @type {Box} */ own) => scene.solid.some((box) => overlaps(own, box, -1));
    if (boxes === placedFor && !shown.some(({ node }) => covers(measure(node.getBoundingClientRect())))) return;
    placedFor = boxes;
    const sizes = shown.map(({ node }) => sizesOf(node, WIDTHS));
    const drawn = shown.flatMap(({ node }, i) => {
      const placed = placeLabel(sizes[i], targets[i], scene, kept);
      const isShown = placed !== null && (mayCover || !covers(placed.box));
      node.style.visibility = isShown ? "" : "hidden";
      if (!isShown) return [];
      const { left, top, right } = placed.box;
      Object.assign(node.style, { maxWidth: "", left: `${left}px`, top: `${top}px`, width: `${right - left}px` });
      kept.push(placed.box);
      return placed.lines;
    });
    render(html`<svg class="note-lines">${drawn.map(drawLine)}</svg>`, lines);
  }

  const watch = watchPanes(draw);
  return (decision, covers) => {
    mayCover = covers;
    if (!decision && shown.length === 0) return;
    for (const node of [lines, spoken, ...shown.map(({ node }) => node)]) node.remove();
    shown = decision?.labels.map((label) => ({ label, node: drawLabel(label) })) ?? [];
    placedFor = "";
    spoken.textContent = decision?.spoken ?? "";
    if (decision) root.append(lines, ...shown.map(({ node }) => node), spoken);
    watch(decision ? panes() : []);
    // The step is painted first.
    beforeDraw();
    for (const { node } of shown) node.style.visibility = "hidden";
    render(null, lines);
    requestAnimationFrame(() => setTimeout(draw));
  };
}
