// The learner's sheet of rules, below the text of a step that asks for the view `sheet`.

import { html } from "../../page/html.js";
import { foundRule, saveFoundRule, sheetLine } from "../../state/found_rules.js";
import { t } from "../../words/translate.js";
import { ruleSheet } from "../rule_sheet.js";

/**
 * @import { Lesson, Question } from "../../generated/frames.js"
 * @import { SheetLine } from "../rule_sheet.js"
 * @import { StepStatus } from "./status.js"
 */

/**
 * Return the rule that a student has voted for if it holds. Their sheet has that one instead of the class's.
 * @param {Question} [question]
 */
const ownRule = (question) => question?.ballot?.right ? question.ballot.choice : null;

export class LessonSheet {
  /**
   * The repair that has held in this run.
   * @type {Question|undefined}
   */
  #held;
  /** @type {SheetLine[]|undefined} */
  #lines;

  /**
   * Save the repair that has just held, and return the sheet if the step shows it.
   * @param {StepStatus} status
   */
  update({ vm, lesson, scenario, step }) {
    const held = [...vm.questions?.values() ?? []].find(({ repair, state }) => repair && state === "right");
    if (held?.chosen && held !== this.#held) {
      if (!vm.recorded && !vm.replay) {
        saveFoundRule(lesson.id, { scenario: scenario.id, question: held.id }, ownRule(held) ?? held.chosen);
      }
      [this.#held, this.#lines] = [held, undefined];
    }
    const isInRepair = vm.questions?.get(step.question ?? "")?.repair;
    if (!step.views.includes("sheet") || (isInRepair && !held)) return null;
    this.#lines ??= this.#read(lesson, scenario.id, vm.inAssignment?.rules ?? {});
    if (isInRepair) {
      // The step's figure shows the new rule, so the sheet is folded.
      const counts = { found: this.#lines.filter(({ state }) => state === "holds").length, all: this.#lines.length };
      return html`
        <details class="own-sheet">
          <summary>${t("Your rules: {found} of {all}", counts)}</summary>
          ${ruleSheet([{ lines: this.#lines }])}
        </details>
      `;
    }
    // The new line of a long sheet is out of view.
    const added = this.#held && this.#lines.find(({ id }) => id === scenario.id);
    return html`
      <div class="own-sheet">
        ${added && html`<blockquote>${added.says}</blockquote>`}
        ${ruleSheet([{ title: t("Your rules"), lines: this.#lines }])}
      </div>
    `;
  }

  /**
   * The browser may be unable to store anything, so this run's repair is not read from there.
   * @param {Lesson} lesson
   * @param {string} scenario
   * @param {Record<string, string>} recorded the rules in a homework's record, by `scenario/question`
   */
  #read({ id, sheet = [] }, scenario, recorded) {
    return sheet.map((round) => {
      const isHere = round.scenario === scenario && round.question === this.#held?.id;
      if (isHere) return sheetLine(round, ownRule(this.#held) ?? this.#held?.chosen ?? undefined);
      const rule = recorded[`${round.scenario}/${round.question}`];
      return sheetLine(round, Object.hasOwn(round.rules, rule) ? rule : foundRule(id, round));
    });
  }
}
