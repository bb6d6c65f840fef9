// Two-phase commit at the moment when it blocks, and with a decision that a majority stores.

/** @import { Point } from "./shapes.js" */

import { t, tc } from "../../words/translate.js";
import { arrow, box, label, picture, WIDTH } from "./shapes.js";
import { showStages } from "./stages.js";

const HEIGHT = 170;
/** @type {Point[]} */
const ARCHIVES = [[85, 140], [255, 140]];

/**
 * @param {string} state
 * @param {string} [look]
 */
const drawArchives = (state, look) =>
  ARCHIVES.map((centre, at) => box(centre, [150, 48], [t("Archive {number}", { number: at + 1 }), state], look));

/**
 * @param {string} disk
 * @param {boolean} isSilent
 */
const drawCoordinator = (disk, isSilent) =>
  box(
    [WIDTH / 2, 30],
    [190, 48],
    [isSilent ? t("Coordinator, silent") : t("Coordinator"), disk],
    isSilent ? "down" : null,
  );

/** @param {HTMLElement} root */
export function createTwoPhaseCommit(root) {
  const [commit, abort, locked] = [t("disk: commit"), t("disk: abort"), t("pass locked")];
  const yes = tc("drawing", "yes");
  const answers = [
    arrow([95, 114], [140, 57]),
    arrow([245, 114], [200, 57]),
    label([100, 82], [yes]),
    label([240, 82], [yes]),
  ];
  showStages(root, t("The coordinator goes silent"), [
    {
      picture: picture(HEIGHT, [drawCoordinator(t("disk: no decision"), false), answers, drawArchives(locked)]),
      says: t("Both archives answer yes. They've promised to follow the decision, and they keep the pass locked."),
    },
    {
      picture: picture(HEIGHT, [drawCoordinator(t("disk: commit or abort?"), true), drawArchives(locked)]),
      says: t("The coordinator goes silent. You run the archives. What do you do?"),
      choices: [t("Abort the booking"), t("Commit the booking"), t("Keep waiting")].map((says, at) => ({
        says,
        to: at + 2,
      })),
    },
    {
      picture: picture(HEIGHT, [drawCoordinator(commit, true), drawArchives(t("aborts on its own"), "wrong")]),
      says: t("Aborting isn't safe. The coordinator may have written “commit” and told the observer so."),
    },
    {
      picture: picture(HEIGHT, [drawCoordinator(abort, true), drawArchives(t("commits on its own"), "wrong")]),
      says: t("Committing isn't safe. The coordinator may have given up waiting for one answer and written “abort”."),
    },
    {
      picture: picture(HEIGHT, [
        drawCoordinator(t("disk: commit or abort?"), true),
        drawArchives(locked),
        label([WIDTH / 2, 86], [t("Both cases look the same from here.")]),
      ]),
      says: t("The archives can't tell the two cases apart, and the decision is on only one disk."),
      verdict: t("The pass stays locked until the coordinator returns."),
      tone: "bad",
    },
    {
      picture: picture(HEIGHT, [
        box([58, 30], [104, 48], [t("S1, silent"), commit], "down"),
        box([170, 30], [104, 48], ["S2", commit]),
        box([282, 30], [104, 48], [t("S3 takes over"), commit]),
        arrow([255, 56], [115, 113]),
        arrow([282, 56], [270, 113]),
        drawArchives(t("records the booking"), "right"),
      ]),
      says: t(
        "Now suppose a decision counts only once two of the three servers have it. S3 asks a majority, finds “commit” on S2, and stores it too.",
      ),
      verdict: t("Nobody waits for S1."),
      tone: "good",
    },
  ]);
}
