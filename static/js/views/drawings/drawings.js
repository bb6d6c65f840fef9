// The drawings of the chapters' arguments, by the names that `app/learning/handbook/drawings.py` lists.

import { createConsistencyCheck } from "./consistency_check.js";
import { createEntryHistory } from "./entry_history.js";
import { createFigure8 } from "./figure_8.js";
import { createFlpStart } from "./flp_start.js";
import { createFlpForever, createFlpPause, createFlpSwap } from "./flp_states.js";
import { createRegister } from "./register.js";
import { createSharedVoter } from "./shared_voter.js";
import { createTwoPhaseCommit } from "./two_phase_commit.js";
import { createWinnerLog } from "./winner_log.js";

/** @type {Record<string, (root: HTMLElement) => void>} */
const DRAWINGS = {
  "register": createRegister,
  "two-phase-commit": createTwoPhaseCommit,
  "flp-start": createFlpStart,
  "flp-swap": createFlpSwap,
  "flp-pause": createFlpPause,
  "flp-forever": createFlpForever,
  "entry-history": createEntryHistory,
  "consistency-check": createConsistencyCheck,
  "shared-voter": createSharedVoter,
  "winner-log": createWinnerLog,
  "figure-8": createFigure8,
  "winner-log-earlier-term": createWinnerLog,
};

/**
 * Draw all the drawings of a page.
 * @param {ParentNode} page
 */
export function showDrawings(page) {
  for (const root of /** @type {NodeListOf<HTMLElement>} */ (page.querySelectorAll("[data-drawing]"))) {
    DRAWINGS[root.dataset.drawing ?? ""](root);
  }
}
