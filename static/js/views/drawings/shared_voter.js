// The first half of the proof of Leader Completeness: some voter of the winner still has the booking.

/** @import { Point } from "./shapes.js" */

import { t, tc } from "../../words/translate.js";
import { arrow, box, label, picture, twoMajorities } from "./shapes.js";
import { showStages } from "./stages.js";

/**
 * Return the centre of a box in the table of terms.
 * @param {number} column
 * @param {number} y
 * @returns {Point}
 */
const place = (column, y) => [52 + 118 * column, y];
/** @type {[number, number]} */
const SIZE = [100, 46];
const [LEADERS_Y, SERVERS_Y, VOTER_Y] = [46, 142, 238];

function drawLeaders() {
  const terms = [t("term T = 4"), t("term 5"), t("term U = 6")];
  return [
    terms.map((term, at) => label(place(at, 10), [term])),
    box(place(0, LEADERS_Y), SIZE, [t("Leader"), t("commits it")], "key-booking"),
    box(place(1, LEADERS_Y), SIZE, [t("Leader"), tc("drawing", "has it")], "key-booking"),
    box(place(2, LEADERS_Y), SIZE, [t("Winner"), t("lacks it?")], "key-winner"),
  ];
}

function drawMajorities() {
  const servers = [0, 1, 2, 3, 4].map((at) => at === 2 ? { lines: [t("Voter")], look: "key-voter" } : { lines: [] });
  const stored = { says: t("stored the booking in term 4"), look: "key-booking" };
  return twoMajorities(SERVERS_Y, servers, stored, { says: t("elected the winner in term 6"), look: "key-winner" });
}

/** @param {HTMLElement} root */
export function createSharedVoter(root) {
  /** @type {(column: number, does: string) => unknown} */
  const voter = (column, does) => box(place(column, VOTER_Y), SIZE, [t("Voter"), does], "key-voter");
  const order = [
    voter(0, t("stores it")),
    arrow(place(0, VOTER_Y), place(2, VOTER_Y), { gap: 52 }),
    voter(2, tc("drawing", "votes")),
  ];
  const layers = [drawLeaders(), drawMajorities(), order, voter(1, t("keeps it"))];
  const upTo = (/** @type {number} */ count) => picture(264, layers.slice(0, count));
  showStages(root, t("Can a later leader lack a committed entry?"), [
    {
      picture: upTo(1),
      says: t(
        "The leader of term 4 creates an entry, the booking, and commits it. Suppose some later leader lacks it, and call the first such leader the winner. All the leaders in between have the booking.",
      ),
    },
    {
      picture: upTo(2),
      says: t(
        "A majority stored the booking, and a majority elected the winner. At least one server is in both majorities. Call it the voter.",
      ),
    },
    {
      picture: upTo(3),
      says: t(
        "The voter stored the booking before it voted. After voting in term 6, it would have refused everything from term 4.",
      ),
    },
    {
      picture: upTo(4),
      says: t(
        "A server deletes an entry only to match a leader's log. Every leader the voter could have followed in between has the booking.",
      ),
      verdict: t("So the voter still has the booking when it votes for the winner."),
    },
  ]);
}
