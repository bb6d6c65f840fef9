// The second and third parts of FLP, as states of the whole system and the steps between them.

/** @import { Point } from "./shapes.js" */

import { svg } from "../../page/html.js";
import { t, tc } from "../../words/translate.js";
import { arrow, label, picture } from "./shapes.js";
import { showStages } from "./stages.js";

/** @typedef {"a"|"b"|"open"|"both"|"unknown"} Outcome */

const RADIUS = 21;
const HEIGHT = 215;
/** @type {Record<string, Point>} */
const CORNERS = { top: [170, 42], left: [70, 114], right: [270, 114], bottom: [170, 186] };

/**
 * @param {Point} centre
 * @param {Outcome} outcome
 */
function state(centre, outcome) {
  const text = { a: "A", b: "B", open: tc("drawing", "open"), both: "A, B!", unknown: "" }[outcome];
  return svg`<g class="shape ${outcome === "both" ? "wrong" : `key-${outcome}`}">
    <circle cx="${centre[0]}" cy="${centre[1]}" r="${RADIUS}"></circle>${label(centre, [text])}
  </g>`;
}

/**
 * Return an arrow between two states, whose label is `offset` away from its middle.
 * @param {Point} from
 * @param {Point} to
 * @param {string[]} lines
 * @param {Point} offset
 * @param {string} [look]
 */
const step = (from, to, lines, [dx, dy], look) => [
  arrow(from, to, { gap: RADIUS + 2, look }),
  label([(from[0] + to[0]) / 2 + dx, (from[1] + to[1]) / 2 + dy], lines),
];

/**
 * Draw a run from an open state, and what the message m would fix in some of its states.
 * @param {number} length the number of states
 * @param {(Outcome|null)[]} fixed
 */
function drawRun(length, fixed) {
  /** @type {(at: number, row?: number) => Point} */
  const place = (at, row = 0) => [32 + 92 * at, 70 + 100 * row];
  const isTurningPoint = (/** @type {number} */ at) => fixed[at] === "a" && fixed[at + 1] === "b";
  const columns = Array.from({ length }, (_, at) => {
    const outcome = fixed[at];
    return [
      state(place(at), at === 0 || isTurningPoint(at) ? "open" : "unknown"),
      isTurningPoint(at) && label([place(at)[0], 38], [t("state C")], "strong"),
      at + 1 < length && step(place(at), place(at + 1), isTurningPoint(at) ? ["s"] : [], [0, -11]),
      outcome && [step(place(at), place(at, 1), ["m"], [12, 0]), state(place(at, 1), outcome)],
    ];
  });
  return picture(HEIGHT, [
    columns,
    length > 1 && label([170, 14], [t("a run that goes on to decide B")], "key-b strong"),
  ]);
}

/**
 * Draw two ways from C that take the same steps in different orders, and so meet in one state.
 * @param {{lines: string[], outcome: Outcome}} left
 * @param {{lines: string[], outcome: Outcome, look?: string}} right
 */
function drawDiamond(left, right) {
  return picture(HEIGHT, [
    label([CORNERS.top[0], 10], [t("state C")], "strong"),
    step(CORNERS.top, CORNERS.left, left.lines, [-42, -20]),
    step(CORNERS.top, CORNERS.right, right.lines, [52, -24], right.look),
    step(CORNERS.left, CORNERS.bottom, right.lines, [-52, 26], right.look),
    step(CORNERS.right, CORNERS.bottom, right.outcome === "unknown" ? [...left.lines, t("fixes B")] : left.lines, [
      42,
      20,
    ]),
    state(CORNERS.top, "open"),
    state(CORNERS.left, left.outcome),
    state(CORNERS.right, right.outcome),
    state(CORNERS.bottom, "both"),
  ]);
}

/** @param {HTMLElement} root */
export function createFlpSwap(root) {
  showStages(root, t("Suppose delivering a message m always fixes the outcome"), [
    {
      picture: drawRun(1, ["a"]),
      says: t(
        "Start in an open state where m is on its way to server P. Say delivering m now fixes the outcome as A.",
      ),
    },
    {
      picture: drawRun(4, ["a", null, null, "b"]),
      says: t(
        "The state is open, so some run decides B. Follow that run until it's about to deliver m, or until it decides if it never delivers m. We assumed that m always fixes the outcome, and this run decides B, so here m fixes it as B.",
      ),
    },
    {
      picture: drawRun(4, ["a", "a", "b", "b"]),
      says: t(
        "Try delivering m after each step of that run. The outcome is A at first and B at the end, so some single step flips it. Call that step s, and the state before it C.",
      ),
    },
    {
      picture: drawDiamond({ lines: [t("m, at P")], outcome: "a" }, {
        lines: t("s, at\nanother server").split("\n"),
        outcome: "unknown",
      }),
      says: t(
        "Suppose s happens at another server. Each step changes only its own server, so the order of s and m doesn't matter. A fixed outcome stays fixed, so the same state would have to end in both A and B.",
      ),
      verdict: t("That's impossible, so s also happens at P."),
    },
  ]);
}

/** @param {HTMLElement} root */
export function createFlpPause(root) {
  const [m, sThenM] = [[t("m, at P")], t("s, then m,\nboth at P").split("\n")];
  const others = t("the others decide\nwithout P").split("\n");
  /** @type {Point[]} */
  const [first, second, third] = [[45, 150], [170, 186], [295, 150]];
  showStages(root, t("Everything depends on P, so let P pause"), [
    {
      picture: picture(HEIGHT, [
        label([CORNERS.top[0], 10], [t("state C")], "strong"),
        step(CORNERS.top, first, m, [-36, -14]),
        step(CORNERS.top, second, sThenM, [-34, 22]),
        step(CORNERS.top, third, others, [46, -32], "several"),
        state(CORNERS.top, "open"),
        state(first, "a"),
        state(second, "b"),
        state(third, "unknown"),
        label(third, ["?"], "strong"),
      ]),
      says: t(
        "In C, the outcome depends on the order in which P handles s and m. If P pauses, the others can't tell that from a crash, so they must decide without P.",
      ),
    },
    {
      picture: drawDiamond({ lines: m, outcome: "a" }, { lines: others, outcome: "b", look: "several" }),
      says: t(
        "Suppose they decide B, and then P receives m. Their steps didn't involve P, so the result is the same as if m had come first. But that fixes the outcome as A.",
      ),
    },
    {
      picture: drawDiamond({ lines: sThenM, outcome: "b" }, { lines: others, outcome: "a", look: "several" }),
      says: t(
        "If they decide A, have P handle s and then m, which fixes the outcome as B. Both cases are contradictions, so m can't always fix the outcome.",
      ),
      verdict: t("If certain other steps come first, delivering m leaves the state open."),
    },
  ]);
}

/** @param {HTMLElement} root */
export function createFlpForever(root) {
  /** @type {(at: number) => Point} */
  const place = (at) => [24 + 100 * at, 82];
  const turns = ["S1", "S2", "S3"].map((id, at) => [
    state(place(at), "open"),
    step(
      place(at),
      place(at + 1),
      t("other steps,\nthen the oldest\nmessage to {id}", { id }).split("\n"),
      [0, -50],
      "several",
    ),
  ]);
  showStages(root, t("The run that never decides"), [{
    picture: picture(112, [turns, label(place(3), ["…"], "strong")]),
    says: t(
      "Begin in the open starting state. For each server in turn, deliver its oldest message or let its timer expire, always in a way that keeps the state open. A state isn't open once any server has decided.",
    ),
    verdict: t("Every message arrives and no server crashes, yet nobody ever decides."),
  }]);
}
