// The figure on which a lesson step ends: it fades what the step is not about, and puts its notes on the picture.
// A decision fades the other logs, and has labels.

import { setData } from "../../page/shell.js";
import { isStepFigure, omits } from "./contents.js";
import { createLabels } from "./labels.js";
import { Notes } from "./notes.js";
import { fadeOthers, findTarget } from "./targets.js";

/**
 * @import { DecisionFigure, StepFigure } from "../../generated/frames.js"
 * @import { View, ViewModel } from "../../types/view.js"
 */

const PANES = "#stage, #picture, #logs, #inspector, #time";

/**
 * Return the parts that the style sheet leaves out of a step's figure.
 * @param {ViewModel} vm
 */
const omittedParts = (vm) =>
  isStepFigure(vm)
    ? Object.entries({
      commit: omits(vm, /(^|^S\d\.)commit$/),
      remarks: true,
      timers: omits(vm, /\.timer$/),
      disks: !vm.subjects?.includes("disk"),
      // A figure about elections needs none of the lanes below the faults.
      lanes: !omits(vm, /^(leadership|candidates)$/),
      // Messages that wait to be delivered by hand are part of the situation.
      messages: vm.state?.settings.network !== "manual",
    }).flatMap(([part, isOmitted]) => isOmitted ? part : [])
    : [];

/**
 * @param {HTMLElement} root
 * @returns {View}
 */
export function createFigure(root) {
  /** @type {[StepFigure|null, DecisionFigure|null]} */
  let shown = [null, null];
  /** Whether the figure is that of an author's note, which fades nothing. */
  let isOwn = false;
  const [panes, fade] = [
    () => [...document.querySelectorAll(PANES)],
    () => isOwn ? fadeOthers(null) : fadeOthers(...shown),
  ];
  const notes = new Notes(root, panes, findTarget, fade);
  // The labels keep to the cluster and the logs, so that the text of Why stays readable.
  const showLabels = createLabels(root, () => panes().filter(({ id }) => id === "stage" || id === "logs"), fade);
  return {
    update(vm) {
      const { figure = null, decision = null } = vm;
      setData(document.body, "omits", omittedParts(vm).join(" ") || null);
      const isSame = figure === shown[0] && decision === shown[1];
      if (isSame || JSON.stringify([figure, decision]) === JSON.stringify(shown)) return;
      [shown, isOwn] = [[figure, decision], Boolean(vm.note)];
      setData(document.body, "figure", figure && (figure.notes.length > 0 ? "noted" : "plain"));
      setData(document.body, "decision", decision && "drawn");
      notes.show(figure && figure.notes);
      // A lesson has chosen what its picture shows, and a puzzle's student needs to see the whole cluster.
      showLabels(decision, vm.lesson === null && !vm.puzzle?.student);
    },
  };
}
