// The place of the lesson in the lab. It shows the current step, or without a lesson a recording's details, or nothing.

import { createRenderer, html, icon } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { createLessonPanel } from "./panel.js";
import { explainStep, failedTestPanel } from "./failed_test.js";
import { recordingPanel } from "./recording.js";

/** @import { Send, View } from "../../types/view.js" */

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @param {import("./speech.js").Read} read
 * @returns {View}
 */
export function createLesson(root, send, read) {
  const rail = () => send({ type: "rail", side: "lesson" });
  const unfold = html`
    <button class="railbtn" type="button" aria-label="${t("Show the lesson")}" @click="${rail}">${icon("rail")}</button>
  `;
  const renderInRoot = createRenderer(root);
  const draw = (/** @type {unknown} */ template) => renderInRoot(html`${unfold}${template}`);
  draw(null);
  /** @type {View|undefined} */
  let panel;
  let isFirst = true;
  return {
    update(vm) {
      if (!vm.lesson && !(vm.state && (vm.recorded || vm.failedTest))) return;
      if (isFirst && vm.failedTest?.cause && vm.failedTest.branch === vm.branch) {
        explainStep(vm.failedTest.position, send);
      }
      isFirst = false;
      if (vm.lesson) (panel ??= createLessonPanel(root, draw, send, read)).update(vm);
      else draw(vm.failedTest ? failedTestPanel(vm.failedTest, send) : recordingPanel(vm, send));
    },
  };
}
