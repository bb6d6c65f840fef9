// The sizes in which the stage can draw its servers and their tags, in the order of preference.

import { clamp } from "./geometry.js";

/**
 * @typedef {object} Size
 * @property {number} body the radius of a server's body
 * @property {number} timer the radius of its timer arc
 * @property {number} lines the number of lines for the meter and notes in its tag; -1 if no space is reserved for a tag
 * @property {boolean} hasStrip whether the tag has room for the end of the log
 * @property {number} room the height for subjects in its tag, relative to the font size; 0 if lines and strip decide
 * @property {number} tagWidth
 * @property {number} scale the scale of dots and marks
 * @property {number} gap the minimum length of a link
 * @property {number} stretch the maximum ratio of a ring's two radii. Smaller servers in a circle look better than
 *   large ones in an oval.
 * @property {boolean} [isWide] whether the stage is so flat that a circle would leave most of it empty
 * @property {{id: number, term: number, role: number, line: number, label: number}} fonts
 */

/** @typedef {"normal"|"beginner"|"projector"} Audience */

/** The widths of tags, in multiples of their font size. */
const [WIDE, NARROW, TIGHT, ROLE_ONLY] = [11.6, 9, 7.4, 5.2];

/**
 * The levels of detail, each with the radii to try. The long wordings go first, then the strips, then the notes and
 * "Follower". `projected` has the radii that leave room for the projector's larger text.
 */
const LEVELS = [
  { width: WIDE, hasStrip: true, lines: 3, bodies: [42, 37, 32], projected: [42, 37] },
  { width: WIDE, hasStrip: true, lines: 2, bodies: [32, 28], projected: [32] },
  { width: NARROW, hasStrip: true, lines: 2, bodies: [32, 28, 25], projected: [32, 28] },
  { width: TIGHT, hasStrip: true, lines: 2, bodies: [25, 22], projected: [32] },
  { width: NARROW, hasStrip: false, lines: 2, bodies: [25, 22], projected: [37, 32, 28] },
  { width: TIGHT, hasStrip: false, lines: 2, bodies: [22, 19], projected: [32, 28, 25] },
  { width: TIGHT, hasStrip: false, lines: 1, bodies: [22, 19], projected: [25] },
  { width: ROLE_ONLY, hasStrip: false, lines: 0, bodies: [22, 19, 16], projected: [25] },
  { width: ROLE_ONLY, hasStrip: false, lines: -1, bodies: [19, 16, 13, 10, 8], projected: [25, 19, 16, 13] },
];
/** The levels that come first if the stage has subjects. Their figures keep their room while the servers shrink. */
const SUBJECT_LEVELS = [
  { width: WIDE, room: Infinity, bodies: [42, 37, 32, 28], projected: [42, 37, 32] },
  { width: WIDE, room: 6.8, bodies: [28, 25], projected: [32, 28] },
  { width: WIDE, room: 5.3, bodies: [28, 25], projected: [32, 28] },
  { width: NARROW, room: 5.3, bodies: [28, 25, 22, 19], projected: [32, 28, 25] },
  { width: NARROW, room: 4.7, bodies: [19, 16], projected: [25] },
  { width: NARROW, room: 3.3, bodies: [22, 19, 16], projected: [28, 25] },
].map((level) => ({ ...level, hasStrip: false, lines: 2 }));
/** The radius of a server that has the stage to itself. */
const ALONE = 56;
const MIN_FONT = 11;
const MIN_PROJECTED_FONT = 18;

/**
 * @param {number} body
 * @param {Audience} audience
 * @param {boolean} hasSubjects
 * @returns {Size["fonts"]}
 */
function fontsFor(body, audience, hasSubjects) {
  if (audience === "projector") {
    const size = MIN_PROJECTED_FONT;
    return { id: Math.max(size, body * 0.82), term: size, role: body >= 28 ? 19 : size, line: size, label: size };
  }
  const line = hasSubjects
    ? clamp(Math.round(body * 0.48), MIN_FONT, 16)
    : clamp(Math.round(body * 0.41), MIN_FONT, audience === "beginner" ? 15 : 13);
  const [id, term] = [0.56, 0.33].map((share) => Math.max(MIN_FONT, body * share));
  return { id, term, role: line + (body >= 32 ? 2 : body >= 25 ? 1 : 0), line, label: Math.min(line, 13) };
}

/**
 * @param {number} servers
 * @param {{lines: number, hasStrip: boolean, room?: number}} wanted the most that the tags have to show
 * @param {Audience} audience
 * @returns {Size[]}
 */
export function sizesFor(servers, wanted, audience) {
  const isProjected = audience === "projector";
  const general = LEVELS.map((level) => ({ ...level, room: 0 }));
  const levels = wanted.room ? [...SUBJECT_LEVELS, ...general.filter(({ hasStrip }) => !hasStrip)] : general;
  const alone = servers === 1 ? [{ ...levels[0], bodies: [ALONE], projected: [ALONE] }] : [];
  const sizes = [...alone, ...levels].flatMap(({ width, hasStrip, lines, room, bodies, projected }) =>
    (isProjected ? projected : bodies).map((body) => {
      const fonts = fontsFor(body, audience, room > 0);
      return {
        body,
        timer: Math.round(body * 1.2 + 3),
        lines: Math.min(lines, wanted.lines),
        hasStrip: hasStrip && wanted.hasStrip,
        room: Math.min(room, wanted.room ?? 0),
        tagWidth: Math.ceil(width * fonts.line),
        scale: isProjected ? 1.5 : clamp(body / 30, 0.85, 1.2),
        // A link must be long enough for a message's words to travel on it.
        gap: lines > 0
          ? Math.max((isProjected && hasStrip ? 5 : 3.8) * fonts.label, body * (body > 28 ? 2.7 : 2))
          : body * (body >= 19 ? 1.6 : 0.9),
        stretch: body > 32 ? 1.15 : body > 28 ? 1.6 : 2.2,
        fonts,
      };
    })
  );
  return [...new Map(sizes.map((size) => [JSON.stringify(size), size])).values()];
}

/** The height of a line of text, relative to its font size. */
export const LEADING = 1.3;
/** The height of a line's baseline below its top, relative to the font size. */
export const BASELINE = 1;

/**
 * Return the heights of the rows of a tag. A tag without lines still has a low row for the meter or a word.
 * @param {Size} size
 */
export const rowHeights = ({ fonts, lines }) => ({
  role: LEADING * fonts.role,
  strip: 2 * fonts.line,
  meter: (lines > 0 ? 1.9 : lines === 0 ? LEADING : 0.8) * fonts.line,
  line: LEADING * fonts.line,
});

/**
 * Return the height that is reserved for a tag.
 * @param {Size} size
 */
export function tagHeight(size) {
  const { role, strip, meter, line } = rowHeights(size);
  if (size.room > 0) return role + size.room * size.fonts.line;
  return size.lines < 0 ? 0 : role + (size.hasStrip ? strip : 0) + meter + Math.max(0, size.lines - 1) * line;
}

/**
 * Return the number of lines in the caption of a partition's side.
 * @param {Size} size
 */
export const captionLines = ({ lines }) => Math.min(2, lines + 1);

/**
 * Return the width of that caption.
 * @param {Size} size
 */
export const captionWidth = ({ tagWidth, fonts }) => clamp(tagWidth, 6 * fonts.line, 9.5 * fonts.line);
