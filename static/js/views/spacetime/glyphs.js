// Small message shapes as path data, shared by the SVG drawing, the canvas and the exported file.

/** @param {number} half */
const diamond = (half) => `M0,${-half}L${half},0L0,${half}L${-half},0Z`;
/**
 * @param {number} x
 * @param {number} y
 */
const card = (x, y) => `M${-x},${-y}H${x}V${y}H${-x}Z`;
const YES = "M-2.4,.2L-.7,2L2.5,-1.9";
const NO = "M-1.9,-1.9L1.9,1.9M1.9,-1.9L-1.9,1.9";
const DISC = "M-4,0a4,4 0 1 0 8,0a4,4 0 1 0 -8,0Z";
const RING = "M-6.4,0a6.4,6.4 0 1 0 12.8,0a6.4,6.4 0 1 0 -12.8,0Z";
const DRUM = "M-7,-3.6a7,2.2 0 0 1 14,0v7.2a7,2.2 0 0 1 -14,0Z";
const HEXAGON = "M-7.5,0L-3.8,-6H3.8L7.5,0L3.8,6H-3.8Z";
const TRIANGLE = "M-5,-5.5L6,0L-5,5.5Z";

/** The arrowhead points right, and is rotated to match its arrow. The cross is never rotated. */
export const HEAD = "M0,0L-9,-3.9V3.9Z";
export const CROSS = "M-4.5,-4.5L4.5,4.5M4.5,-4.5L-4.5,4.5";

/**
 * The shape of each kind of message in `stage/shapes.js`. A reply has the shape of its request.
 * @type {Record<string, string>}
 */
const SHAPES = {
  rv: diamond(7.4),
  pv: diamond(7.4),
  ae: card(6.5, 5),
  hb: DISC,
  is: DRUM,
  tn: TRIANGLE,
  ri: HEXAGON,
  other: DISC,
};

/**
 * @param {string} look the message's CSS class, which encodes its type and result
 * @returns {{shape: string, mark: string|null, hollow: boolean}}
 */
export function glyphOf(look) {
  const [kind, answer] = look.split("-");
  const mark = answer ? (answer === "ok" ? YES : NO) : kind === "hb" ? RING : null;
  return { shape: SHAPES[kind], mark, hollow: Boolean(answer) || isPreVote(look) };
}

/**
 * Return whether a message belongs to a pre-vote, which is drawn dashed.
 * @param {string} look
 */
export const isPreVote = (look) => look.startsWith("pv");
