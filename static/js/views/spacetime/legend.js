// The legend of the space-time view. Each sample is a small scene, which the code of the diagram draws.

/** @import { Flight } from "./history.js" */
/** @import { Arrow, Look, Scene, Sign } from "./scene.js" */

import { svg as element } from "../../page/elements.js";
import { html, svg } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { looksOf, MESSAGE_KINDS } from "../stage/shapes.js";
import { Marks } from "./draw_marks.js";
import { Frame } from "./frame.js";

const [WIDTH, HEIGHT, TERM] = [108, 26, 3];
const PLACE = { key: "", server: "", position: 0, term: TERM, dim: false, foreign: false, along: 54, across: 13 };

/** @type {Record<Look, string>} */
const LIFELINES = {
  follower: t("follower"),
  pre_candidate: t("pre-candidate"),
  candidate: t("candidate"),
  leader: t("leader"),
  down: t("down"),
};

/** @type {Record<Sign["kind"], string>} */
const SIGNS = {
  crash: t("the server crashes"),
  restart: t("the server restarts"),
  commit: t("the leader commits up to this index"),
  stale: t("a client reads an old value here"),
};

/** @type {Record<Arrow["end"], string>} */
const ENDS = { head: t("a message that arrives"), cross: t("a message that is lost"), open: t("a message that waits") };

/**
 * @param {Look} look
 * @returns {Partial<Scene>}
 */
const lifeline = (look, paused = false, across = PLACE.across) => ({
  segments: [{ ...PLACE, look, paused, from: 1, to: WIDTH - 6, across }],
});

/**
 * @param {Sign["kind"]} kind
 * @returns {Partial<Scene>}
 */
function sign(kind) {
  const hasLabel = kind === "commit" || kind === "stale";
  const place = hasLabel ? { along: 4, across: 2 } : {};
  return { ...lifeline("follower", false, place.across), signs: [{ ...PLACE, kind, index: 4, ...place }] };
}

/**
 * @param {string[]} looks
 * @param {Partial<Arrow>} [changes]
 * @returns {Partial<Scene>}
 */
function arrows(looks, changes, length = WIDTH / 3) {
  const at = (/** @type {number} */ along) => ({ along, across: PLACE.across });
  return {
    arrows: looks.map((look, i) => ({
      ...PLACE,
      key: look,
      flight: /** @type {Flight} */ ({ look, term: TERM }),
      from: at(i * length),
      to: at((i + 1) * length - 6),
      glyph: at((i + 0.33) * length),
      end: "head",
      lit: false,
      ...changes,
    })),
  };
}

/** @param {Partial<Arrow>} changes */
const bareArrow = (changes) => arrows(["ae"], { glyph: null, ...changes }, WIDTH);

/**
 * @template {string} Key
 * @param {Record<Key, string>} meanings
 * @param {(key: Key) => Partial<Scene>} sample
 */
const rowsOf = (meanings, sample) =>
  /** @type {Key[]} */ (Object.keys(meanings)).map((key) => ({ says: meanings[key], scene: sample(key) }));

/** @type {{title: string, rows: {says: string, scene?: Partial<Scene>, extra?: unknown}[]}[]} */
export const LEGEND = [
  {
    title: t("Servers, in the color of their term"),
    rows: [
      ...rowsOf(LIFELINES, (look) => lifeline(look)),
      { says: t("pale: paused"), scene: lifeline("leader", true) },
      { says: t("the server enters this term"), scene: { ...lifeline("follower"), discs: [PLACE] } },
      ...rowsOf(SIGNS, sign),
    ],
  },
  {
    title: t("Requests, and replies: ✓ yes, ✕ no"),
    rows: [
      ...MESSAGE_KINDS.map((kind) => ({ says: kind.says, scene: arrows(looksOf(kind)) })),
      ...rowsOf(ENDS, (end) => bareArrow({ end })),
    ],
  },
  {
    title: t("Time"),
    rows: [
      {
        says: t("the moment being shown"),
        extra: svg`
          <path class="nowline" d="M54,2V26" />
          <path class="nowpin" d="M48,2H60L54,10Z" />
        `,
      },
      {
        says: t("folded quiet time"),
        extra: svg`
          <g class="fold">
            <path d="M51,0l6,9l-6,9l6,8" />
          </g>
        `,
      },
      {
        says: t("the selected event"),
        extra: svg`
          <g class="chosen">
            <circle class="ring" cx="54" cy="13" r="11" />
          </g>
        `,
      },
      { says: t("thick: one of its causes or effects"), scene: bareArrow({ lit: true }) },
      { says: t("faint: unrelated to it"), scene: bareArrow({ dim: true }) },
    ],
  },
  {
    title: t("Two branches, compared"),
    rows: [
      {
        says: t("the fork: both branches share everything before it"),
        extra: svg`
          <g class="forkmark">
            <path d="M54,0V26" />
          </g>
        `,
      },
      {
        says: t("a server continues in both branches"),
        extra: svg`<path class="way tk${TERM}" d="M1,13H34C54,13 54,4 74,4H102M34,13C54,13 54,22 74,22H102" />`,
      },
      {
        says: t("the first event where the branches differ"),
        extra: svg`
          <g class="firstdiff">
            <path d="M54,0V26" />
          </g>
        `,
      },
    ],
  },
];

/** @param {Partial<Scene>} scene */
function drawScene(scene) {
  // The frame is wider than the sample, so that a label follows its mark.
  const frame = new Frame([], 3 * WIDTH, HEIGHT, false);
  const marks = new Marks(frame);
  marks.draw({ segments: [], arrows: [], discs: [], signs: [], titles: [], quiet: 0, ...scene }, frame, true);
  return element("g", {}, marks.lives, marks.arrows, marks.discs);
}

export const drawLegend = () =>
  LEGEND.map(({ title, rows }) => {
    const items = rows.map(({ says, scene, extra }) =>
      html`
        <li>
          <svg class="st-svg" width="${WIDTH}" height="${HEIGHT}" aria-hidden="true">
            ${scene ? drawScene(scene) : extra}
          </svg>
          ${says}
        </li>
      `
    );
    return html`
      <div>
        <h2>${title}</h2>
        <ul>${items}</ul>
      </div>
    `;
  });
