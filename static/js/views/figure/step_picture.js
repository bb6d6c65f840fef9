// The description of a lesson step's picture. The lab, the projector, the phone and the pages with figures all draw it.

import { isSubject } from "../stage/subjects.js";
import { pointedAt } from "./targets.js";

/**
 * @import { StepFigure } from "../../generated/frames.js"
 * @import { StepPicture } from "../../types/view.js"
 * @import { LessonStep } from "../lesson/scenario.js"
 */

/**
 * Return the views that must be open for a target to be drawn.
 * @param {string} target
 */
function viewsFor(target) {
  if (/:|^S\d\.commit$|removed$|^(band|commit|progress)$/.test(target)) return ["logs"];
  if (/^c\d+$/.test(target)) return ["stage", "clients"];
  if (target === "leadership" || target === "candidates") return ["timeline"];
  return [/^(S\d|leader|majority|losses|timing)/.test(target) ? "stage" : target.split(".")[0]];
}

/**
 * Describe the picture of a step: its figure, or else the cluster while the step is read or its question is open.
 * @param {LessonStep} step
 * @param {StepFigure|null} figure
 * @param {"servers"|"entries"|null} [picks] what the step's question lets the learner pick in the picture
 * @returns {StepPicture}
 */
export function pictureOf(step, figure, picks = null) {
  // The sheet of rules is part of the lesson's text.
  const listed = (figure && step.figure?.views || step.views).filter((view) => view !== "sheet");
  const picked = picks && !figure ? [picks === "entries" ? "logs" : "stage"] : [];
  const noted = figure?.notes.flatMap(({ targets }) => targets.flatMap(viewsFor)) ?? [];
  const evidence = [...new Set([...picked, ...noted])];
  return {
    step: step.id,
    // The question also lists the servers, so the stage need not come before the view that the step is about.
    views: [...new Set([...picks === "entries" ? picked : [], ...listed, ...evidence])],
    evidence,
    targets: figure ? pointedAt(figure) : step.targets,
    subjects: (figure ? step.figure?.subjects : step.subjects)?.filter(isSubject),
    hidesValues: Boolean(figure && step.figure?.hides_values),
    rule: figure ? step.figure?.rule : undefined,
    viewpoint: step.viewpoint,
    dashboard: step.dashboard,
    figure,
  };
}
