// Changes to where a draft's steps begin and end. A step's figure is always at the end of its last button.

/** @import { DraftButton, DraftStep } from "../../generated/material.js" */

import { t } from "../../words/translate.js";

// The limits of app/common/wire/material.py.
export const MAX_STEPS = 50;
export const MAX_GOALS = 6;
export const MAX_NOTES = 2;
export const MAX_WAIT_S = 120;
export const MAX_BUTTONS = 60;

/**
 * @param {DraftButton[]} buttons
 * @returns {DraftStep}
 */
export const newStep = (buttons) => ({ title: "", text: "", buttons, goals: [], question: null });

export const waitButton = (wait_ms = 3_000) => ({ label: t("Let time pass"), script: "", wait_ms });

/**
 * Remove a step. The later steps depend on its buttons, so those go to a neighbour whose figure they do not move.
 * @param {DraftStep[]} steps
 * @param {number} number
 */
export function removeStep(steps, number) {
  const [{ buttons }] = steps.splice(number, 1);
  if (number > 0 && !steps[number - 1].figure) steps[number - 1].buttons.push(...buttons);
  else steps[number]?.buttons.unshift(...buttons);
}

/**
 * Return the steps of another run, with what the author has written for the old steps in the same places.
 * @param {DraftStep[]} old
 * @param {DraftStep[]} recorded
 * @returns {DraftStep[]}
 */
export function withRun(old, recorded) {
  const steps = recorded.map((step, at) => {
    const { title, text, goals, question, figure } = old[at] ?? step;
    const kept = { title: title || step.title, text, goals };
    return { ...step, ...kept, question: step.question ?? question, figure: step.figure ?? figure };
  });
  const later = old.slice(recorded.length).filter(({ text, question, figure }) => text || question || figure);
  return [...steps, ...later.map((step) => ({ ...step, buttons: [] }))];
}
