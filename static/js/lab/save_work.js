// Keeps a run's entry in the learner's saved work up to date, and tells its room the answers of their other runs.

/** @import { ServerFrame } from "../generated/frames.js" */
/** @import { Lab } from "../room/lab.js" */
/** @import { Seat } from "../room/session.js" */

import { onRejection } from "../api/client.js";
import { listenToTrouble } from "../page/storage.js";
import { readProgress } from "../room/progress.js";
import { earlierAnswers, fetchTraces, listenToRuns, readRuns, updateRun } from "../room/saved_work.js";
import { describeStorageTrouble } from "../room/unsaved_work.js";
import { scenarioOf } from "../views/lesson/scenario.js";
import { t } from "../words/translate.js";

/** The time without new goals or answers after which the traces are fetched. */
const FETCH_AFTER_MS = 3000;

/**
 * @param {Lab} lab
 * @param {Seat} seat
 * @returns {(frame: ServerFrame) => void} must be called with every frame
 */
export function createWorkSaver(lab, seat) {
  const { room, key } = seat;
  let scenario = "";
  /** The last frame about the other runs that the room has got. */
  let told = "";
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;
  let hasWarned = false;

  function tellEarlierAnswers() {
    const frame = earlierAnswers(scenario, room);
    if (frame && JSON.stringify(frame) !== told && lab.source.send(frame) !== null) told = JSON.stringify(frame);
  }

  /** @param {Partial<import("../room/saved_work.js").Run>} changes */
  function note(changes) {
    updateRun(scenario, room, { ...changes, key });
    clearTimeout(timer);
    const own = timer = setTimeout(() =>
      // After a failure, the run keeps its key, and is fetched when the learner saves their work.
      onRejection(async () => {
        const traces = await fetchTraces(seat);
        if (traces && timer === own) updateRun(scenario, room, { traces, key: undefined });
      }, () => {}), FETCH_AFTER_MS);
  }

  function warnOfStorage() {
    const says = describeStorageTrouble();
    if (!says || hasWarned) return;
    hasWarned = true;
    lab.notify({
      says,
      action: { says: t("Save my work…"), does: () => lab.send({ type: "save_work" }) },
      stays: true,
    });
  }

  listenToTrouble(warnOfStorage);
  listenToRuns(() => scenario, tellEarlierAnswers);
  return (frame) => {
    if (frame.type === "welcome") {
      const found = scenarioOf(frame.lesson);
      // Replays and watched runs are not the user's work.
      scenario = found && frame.role === "control" && !frame.replay ? `${frame.lesson?.id}/${found.id}` : "";
      told = "";
      if (scenario) tellEarlierAnswers();
      // A learner who returns to hand in a scenario starts at its first step, which hides the menu.
      lab.uiState.isComplete ||= readProgress().scenarios[scenario]?.done;
    }
    if (!scenario) return;
    if (frame.type === "goals" && (frame.goals.some(({ met }) => met) || frame.shown_outcomes?.length)) {
      const { shown = [], met = [] } = readRuns(scenario)[room] ?? {};
      const earned = frame.goals.flatMap((goal) => goal.met && !goal.is_skipped ? goal.id : []);
      note({ shown: [...new Set([...shown, ...frame.shown_outcomes ?? []])], met: [...new Set([...met, ...earned])] });
    }
    if (frame.type === "question" && frame.chosen !== null && !frame.is_skipped) {
      note({ locked: { [frame.id]: frame.chosen, ...readRuns(scenario)[room]?.locked } });
    }
  };
}
