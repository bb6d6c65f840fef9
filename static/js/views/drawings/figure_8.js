// The five columns of the paper's Figure 8, which appear one after another.

import { classes, svg } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";
import { box, label, picture } from "./shapes.js";
import { showStages } from "./stages.js";

/** Each column's left edge, its leader, the server that is down, and the terms in each log. */
const COLUMNS = [
  { name: "(a)", x: 26, leader: 0, down: null, logs: [[1, 2], [1, 2], [1], [1], [1]] },
  { name: "(b)", x: 81, leader: 4, down: 0, logs: [[1, 2], [1, 2], [1], [1], [1, 3]] },
  { name: "(c)", x: 136, leader: 0, down: 4, logs: [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]] },
  { name: "(d)", x: 216, leader: 4, down: null, logs: [[1, 3], [1, 3], [1, 3], [1, 3], [1, 3]] },
  { name: "(e)", x: 275, leader: 0, down: 4, logs: [[1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]] },
];
const CELL = 21;
const BOOKING_TERM = 2;

/** @param {number} server */
const yOf = (server) => 38 + 29 * server;

/**
 * @param {typeof COLUMNS[number]} column
 * @param {boolean} isNewest
 */
function drawColumn({ name, x, leader, down, logs }, isNewest) {
  const rows = logs.map((log, server) => {
    const y = yOf(server);
    const cells = log.map((term, at) => {
      const look = server === down ? "down" : classes("entry", termClass(term));
      return box(
        [x + CELL * (at + 0.5), y],
        [CELL - 1, CELL],
        [String(term)],
        classes(look, term === BOOKING_TERM && "marked"),
      );
    });
    return [cells, server === leader && svg`<path class="leads" d="M${x - 7} ${y - 5}l6 5l-6 5z"></path>`];
  });
  return [
    isNewest && box([x + CELL * logs[0].length / 2 - 3, 88], [CELL * logs[0].length + 12, 172], [], "newest"),
    label([x + CELL, 13], [name], "strong"),
    rows,
  ];
}

/** @param {number} count */
const drawColumns = (count) =>
  picture(176, [
    COLUMNS.slice(0, count).map((column, at) => drawColumn(column, at === count - 1)),
    COLUMNS[0].logs.map((_, server) => label([8, yOf(server)], [`S${server + 1}`])),
  ]);

/** @param {HTMLElement} root */
export function createFigure8(root) {
  showStages(root, t("A booking on a majority that still isn't safe"), [
    { picture: drawColumns(1), says: t("(a) S1 leads term 2. It appends the booking, which reaches only S2.") },
    {
      picture: drawColumns(2),
      says: t(
        "(b) S1 crashes. S5 wins term 3 with votes from S3 and S4 and puts a different entry at the booking's index.",
      ),
    },
    {
      picture: drawColumns(3),
      says: t(
        "(c) S5 crashes. S1 restarts, wins term 4, appends a new entry, and copies the booking to S3. The booking is on a majority, but S2's and S3's logs still end in term 2.",
      ),
      choices: [{ says: t("Crash S1 now"), to: 3 }, { says: t("Let S1 copy its new entry first"), to: 4 }],
    },
    {
      picture: drawColumns(4),
      says: t(
        "(d) One ending: S1 crashes, and S5 comes back. Its last term is 3, so S2, S3 and S4 vote for it. It overwrites the booking, even on S1 once S1 is back.",
      ),
      verdict: t("So S1 must not commit the booking in (c), even though a majority stores it."),
      tone: "bad",
    },
    {
      picture: drawColumns(5),
      says: t(
        "(e) The other ending, again from (c): S1 first gets its entry from term 4 onto a majority. Those three servers now refuse S5.",
      ),
      verdict: t("That entry is committed, and so is the booking."),
      tone: "good",
    },
  ]);
}
