// Keeps a run's entry in the learner's saved work up to date, and tells its room the answers of their other runs.

/** @import { ServerFrame } from "../generated/frames.js" */
/** @import { Lab } from "../room/lab.js" */
/** @import { Seat } from "../room/session.js" */

import { onRejection } from "../api/client.js";
import { isProjecting } from "../page/projector.js";
import { listenToTrouble, readText, writeText } from "../page/storage.js";
import { readProgress, WORK_KEY } from "../room/progress.js";
import { refreshResults } from "../room/results.js";
import { earlierAnswers, listenToRuns, readRuns, updateRun, updateTraces } from "../room/saved_work.js";
import { hasServerCopy } from "../room/server_copy.js";
import { describeKeeping, describeStorageTrouble } from "../room/unsaved_work.js";
import { scenarioOf } from "../views/lesson/scenario.js";
import { t } from "../words/translate.js";
import { createProgressSaver } from "./save_progress.js";

/** The time without changes after which the traces are fetched. */
const FETCH_AFTER_MS = 3000;
/** The key of a flag: the lab has shown the notice that no server keeps the work. */
const TOLD_KEY = `${WORK_KEY}told`;

/**
 * @param {Lab} lab
 * @param {Seat} seat
 * @returns {(frame: ServerFrame) => void} must be called with every frame
 */
export function createWorkSaver(lab, seat) {
  const { room, key } = seat;
  const action = { says: t("Save my work…"), does: () => lab.send({ type: "save_work" }) };
  let scenario = "";
  let steps = 0;
  /** Whether the lab is playing the first step by itself for a newcomer, who has no work yet. */
  let isIntroducing = false;
  /** @type {(frame: ServerFrame) => void} */
  let saveProgress = () => {};
  /** The last frame about the other runs that the room has got. */
  let told = "";
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;
  /** @type {string|null|undefined} the step that was on the screen at the last warning, which the next step closes */
  let warnedAt = null;

  function tellEarlierAnswers() {
    const frame = earlierAnswers(scenario, room);
    if (frame && JSON.stringify(frame) !== told && lab.source.send(frame) !== null) told = JSON.stringify(frame);
  }

  /** @param {Partial<import("../room/saved_work.js").Run>} [fields] */
  function note(fields) {
    updateRun(scenario, room, { ...fields, key, changes: (readRuns(scenario)[room]?.changes ?? 0) + 1 });
    clearTimeout(timer);
    // After a failure, the run keeps its key, and is fetched when its results are needed.
    timer = setTimeout(() => onRejection(() => updateTraces(scenario, seat), () => {}), FETCH_AFTER_MS);
    if (hasServerCopy() || readText(TOLD_KEY) || isProjecting()) return;
    writeText(TOLD_KEY, "true");
    if (!describeStorageTrouble()) lab.notify({ says: describeKeeping(), action });
  }

  function warnOfStorage() {
    const [says, step] = [describeStorageTrouble(), lab.uiState.needs?.step];
    if (!says || warnedAt === step) return;
    warnedAt = step;
    lab.notify({ says, action, stays: true });
  }

  /** @param {Extract<ServerFrame, {type: "welcome"}>} frame */
  function begin({ lesson, role, replay }) {
    const found = scenarioOf(lesson);
    // Replays and watched runs are not the user's work.
    scenario = found && role === "control" && !replay ? `${lesson?.id}/${found.id}` : "";
    if (!found || !scenario) return;
    const taken = readProgress().scenarios[scenario];
    [steps, told] = [found.steps.length, ""];
    isIntroducing = typeof found.steps[0].begins_ms === "number" && !taken?.at_ms;
    saveProgress = createProgressSaver(lab, seat, scenario, steps);
    tellEarlierAnswers();
    // A learner who returns to hand in a scenario starts at its first step, which hides the menu.
    lab.uiState.isComplete ||= taken?.done;
  }

  /** @param {Extract<ServerFrame, {type: "goals"}>} frame */
  function noteGoals({ goals, shown_outcomes = [], step }) {
    if (!goals.some(({ met }) => met) && shown_outcomes.length === 0) return;
    const { shown = [], met = [] } = readRuns(scenario)[room] ?? {};
    const earned = goals.flatMap((goal) => goal.met && !goal.is_skipped ? goal.id : []);
    note({ shown: [...new Set([...shown, ...shown_outcomes])], met: [...new Set([...met, ...earned])] });
    // The next page then has the results without a wait.
    if (step >= steps) void refreshResults(scenario.split("/")[0]);
  }

  listenToTrouble(warnOfStorage);
  listenToRuns(() => scenario, tellEarlierAnswers);
  return (frame) => {
    if (frame.type === "welcome") begin(frame);
    if (frame.type === "goals") isIntroducing &&= frame.step <= 1 && !frame.shown_outcomes?.length;
    if (frame.type === "question") isIntroducing &&= frame.chosen === null;
    if (!scenario || isIntroducing) return;
    saveProgress(frame);
    if (frame.type === "goals") noteGoals(frame);
    if (frame.type === "question" && frame.chosen !== null && !frame.is_skipped) {
      note({ locked: { [frame.id]: frame.chosen, ...readRuns(scenario)[room]?.locked } });
    }
    // The trace to resume must have each action, and end where playback has stopped.
    const hasMoved = frame.type === "accepted" || (frame.type === "pace" && !frame.playing);
    if (hasMoved && readRuns(scenario)[room] && readProgress().scenarios[scenario]?.seat) note();
  };
}
