// Finds the elements that a figure names, and fades the others. docs/reference/lesson-format.md lists the targets.

import { pointedEntries, selectorsOf } from "../pointing.js";
import { isAboutOthers, serversIn, targetsOf } from "./contents.js";
import { isDrawn } from "./scene.js";

/** @import { DecisionFigure, StepFigure } from "../../generated/frames.js" */

/** @type {Record<string, string>} */
const NAMED = {
  band: ".mx-band-h",
  leadership: ".ll .gap",
  candidates: ".le .election.latest",
  losses: ".loss",
  timing: ".stage-h .facts",
  progress: ".mx-row > .mk",
  clients: ".ccard",
  logs: ".mx",
  timeline: ".lanes",
  ...Object.fromEntries(["inspector", "state", "why", "safety", "metrics"].map((tab) => [tab, ".insp-f"])),
};

/** @param {string} selector */
const drawn = (selector) => [...document.querySelectorAll(selector)].filter(isDrawn);

/**
 * Return the selector of the meters in a part of the stage, or else that of the counts below the columns of voters.
 * @param {string} part
 * @param {string} counts
 */
const meterOr = (part, counts) => drawn(`${part} .meter`).length > 0 ? `${part} .meter` : counts;

/**
 * Return the selectors of a target. The first one that matches counts, because a phone shows only some of the views.
 * @param {string} target
 */
function alternatives(target) {
  const [[server, other], [view, ...part]] = [serversIn(target), target.split(".")];
  const [node, row] = [`.node[data-server="${server}"]`, `.mx-g[data-server="${server}"] > b`];
  if (/^c\d+$/.test(target)) return [`.outcomes > [data-client="${target}"]`];
  if (target.includes(">")) return [`.msg[data-from="${server}"][data-to="${other}"] .shape`, `${node} > .body`, row];
  // The box around a slanted link is mostly empty, so a line leads to the mark of its cut if it has one.
  const marks = (/** @type {string} */ link) => `${link} .xmark, ${link}:not(:has(.xmark)) .ln`;
  if (other) return [selectorsOf(target, null).map(marks).join(), row];
  if (part[0] === "meter") return [meterOr(node, `.voter-count[data-owner="${server}"]`), `${node} > .body`, row];
  if (target === "majority") return [meterOr("#stage", ".voter-count")];
  if (server && ["label", "timer", "received"].includes(part[0])) return [`${node} > .tag`, row];
  if (part[0] === "commit" && server) return [`.mx-row[data-server="${server}"] > .front`, `${node} > .body`];
  if (part[0] === "snapshot" && server) return [`.mx-row[data-server="${server}"] > .snap`, row, `${node} > .body`];
  if (part[0] === "log" && server) return [row, `${node} > .body`];
  if (target.endsWith("removed")) return [".mx-removed > .cell"];
  if (server) return [`${node} > .body`, row];
  if (part.length > 0) return [`[data-target="${part.join(".")}"]`];
  return [NAMED[view] ?? `[data-picture="${view}"] > *, ${selectorsOf(view, null)}`];
}

/**
 * Return the elements that stand for a target, whether a note points at all of them together, and whether they are only
 * its server, because the target itself is not drawn.
 * @param {string} target
 * @returns {import("./notes.js").Found}
 */
export function findTarget(target) {
  const [owner] = target.split(":");
  if (owner !== target) {
    const rows = owner === "all" ? ".mx-row" : `.mx-row[data-server="${owner}"]`;
    const [[first, last]] = pointedEntries([target], owner, null);
    const frames = drawn(`${rows} > .pointed`).filter((frame) => {
      const [from, to] = (frame.getAttribute("data-range") ?? "").split(" ").map(Number);
      return from === first && to === last;
    });
    if (frames.length > 0) return { nodes: frames, isGroup: true };
    return { nodes: drawn(`.node[data-server="${owner}"] > .body`), isSubstitute: true };
  }
  const found = alternatives(target).map(drawn);
  const nodes = found.find((each) => each.length > 0) ?? [];
  const isSubstitute = nodes !== found[0];
  const isGroup = target.endsWith("removed") || Boolean(nodes[0]?.matches(".voter-count"));
  // A client's latest request is its last row.
  return { nodes: /^c\d+$/.test(target) ? nodes.slice(-1) : nodes, isGroup, isSubstitute };
}

/**
 * Return the elements that are not part of a figure. Servers fade only if the focus names some, and so do the entries
 * of a log.
 * @param {StepFigure} figure
 */
function unfocused(figure) {
  const targets = targetsOf(figure);
  const isOut = (/** @type {string} */ id) => isAboutOthers(figure, id);
  const all = (
    /** @type {string} */ selector,
  ) => /** @type {(HTMLElement|SVGElement)[]} */ ([...document.querySelectorAll(selector)]);
  const cells = all(".mx-row[data-server]").flatMap((row) => {
    const id = row.dataset.server ?? "";
    const isPointedAt = pointedEntries(targets, id, null).length > 0;
    if (isOut(id) && !isPointedAt) {
      return [...row.querySelectorAll(":scope > :not(.mx-band, .mx-g, .mx-voters), .mx-g > *")];
    }
    const ranges = pointedEntries(figure.focus, id, null).length > 0 ? pointedEntries(targets, id, null) : null;
    const isKept = (/** @type {number} */ index) => ranges?.some(([first, last]) => first <= index && index <= last);
    return [...row.querySelectorAll(".cell[data-index]")].filter((cell) =>
      isKept(Number(cell.getAttribute("data-index"))) === false
    );
  });
  const isNamed = (/** @type {string[]} */ [a, b]) =>
    [`${a}-${b}`, `${b}-${a}`, `${a}>${b}`, `${b}>${a}`].some((name) => targets.includes(name));
  return [
    ...cells,
    // A crash and a broken link are part of the situation.
    ...all("#stage .node:not(.down)").filter(({ dataset }) => isOut(dataset.server ?? "")),
    ...all("#stage .link.up").filter(({ dataset }) => !isNamed(dataset.link?.split("-") ?? [])),
    ...all("#stage .msg").filter(({ dataset }) => !targets.includes(`${dataset.from}>${dataset.to}`)),
  ];
}

/**
 * Return the entries of the logs that a decision has not looked at, if it has looked at any. The stage stays as it is,
 * because the user continues there.
 * @param {DecisionFigure} decision
 */
function uninvolved({ labels, servers }) {
  if (!labels.some(({ targets }) => targets.some((target) => /:|\.snapshot/.test(target)))) return [];
  const others = servers.map((id) => `[data-server="${id}"]`).join();
  return [
    ...document.querySelectorAll(`.mx-row[data-server]:not(${others}) > :is(.cell, .snap, .front, .mk, .mx-progress)`),
  ];
}

/**
 * Give the attribute `data-faded` to whatever a figure or a decision is not about, and remove it from all other elements.
 * @param {StepFigure|null} figure
 * @param {DecisionFigure|null} [decision]
 */
export function fadeOthers(figure, decision) {
  const wanted = new Set(decision ? uninvolved(decision) : figure ? unfocused(figure) : []);
  for (const node of document.querySelectorAll("[data-faded]")) {
    if (!wanted.delete(node)) node.removeAttribute("data-faded");
  }
  for (const node of wanted) node.setAttribute("data-faded", "");
}

/**
 * Return the targets that the views must draw for a figure. Servers and links are drawn anyway.
 * @param {import("../../generated/frames.js").StepFigure} figure
 */
export const pointedAt = (figure) => targetsOf(figure).filter((target) => !/^S\d+(-S\d+)?$/.test(target));
