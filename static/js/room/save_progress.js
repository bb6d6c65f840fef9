// Saves the learner's progress as frames arrive, so that the lesson can be resumed later.

/** @import { Goal, ServerFrame } from "../frames.js" */
/** @import { Lab } from "../lab.js" */
/** @import { Seat } from "./session.js" */

import { saveProgress, saveRun, taken } from "./progress.js";

/** Delay between a change and the download of the trace. Further changes do not postpone it. */
const FETCH_AFTER_MS = 3000;

/**
 * @param {Lab} lab
 * @param {Seat} seat
 * @returns {(frame: ServerFrame) => void} must be called with every frame
 */
export function createProgressSaver(lab, seat) {
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;
  let scenario = "";
  let steps = 0;
  let over = false;

  /** @param {Extract<ServerFrame, {type: "welcome"}>} frame */
  function begin(frame) {
    const found = /** @type {{id: string, steps: unknown[]}|undefined} */ (frame.lesson?.scenario);
    // Replays and watched runs do not count as the user's progress.
    const own = frame.role === "control" && !frame.replay;
    scenario = own && frame.lesson && found ? `${frame.lesson.id}/${found.id}` : "";
    steps = found?.steps.length ?? 0;
  }

  /** @param {{goals: Goal[], step: number, points: number, possible_points: number}} frame */
  function note({ goals, step, points, possible_points }) {
    const { room, key } = seat;
    over = step >= steps;
    saveProgress((progress) => {
      const now = taken(progress.scenarios[scenario], { all: goals, step, steps, points, of: possible_points, at_ms: Date.now(), seat: over ? null : { room, key } });
      return { ...progress, last: scenario, scenarios: { ...progress.scenarios, [scenario]: now } };
    });
    if (over) saveRun(scenario, null);
  }

  async function fetchRun() {
    timer = undefined;
    if (over) return;
    const answer = await fetch(lab.source.file("trace", lab.playhead.branch).href).catch(() => null);
    if (answer?.ok && !over) saveRun(scenario, await answer.text());
  }

  return (frame) => {
    if (frame.type === "welcome") begin(frame);
    if (!scenario) return;
    if (frame.type === "goals") note(frame);
    if (frame.type === "accepted" || frame.type === "goals") timer ??= setTimeout(fetchRun, FETCH_AFTER_MS);
  };
}
