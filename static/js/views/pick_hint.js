// A prompt on the stage for questions that are answered by picking. It can also submit the answer, because the lesson panel may be hidden.

import { t } from "../words/translate.js";
import { button } from "../page/buttons.js";
import { createRenderer, html, icon } from "../page/html.js";
import { mayAnswer } from "../state/view_model.js";
import { pickWords } from "../raft/picking.js";

/** @import { Send, View, ViewModel } from "../types/view.js" */

/**
 * @param {NonNullable<ViewModel["picking"]>} picking
 * @param {Send} send
 */
function pickHint({ question, chosen, of }, send) {
  const hint = of === "entries" ? t("Pick an entry in the logs") : t("Pick a server");
  const showLogs = () => send({ type: "panel", panel: "logs" });
  const lock = () => send({ type: "answer", question, choice: chosen });
  return html`
    <div class="pickhint" role="group" aria-label="${t("Your pick")}">
      ${icon("pointer")}
      <span>${chosen ? t("Your pick: {pick}", { pick: pickWords(chosen) }) : hint}</span>
      ${of === "entries" && !chosen && button(t("Show the logs"), showLogs, { look: "sm tologs" })}
      ${chosen && button(t("Lock in answer"), lock, { look: "sm primary" })}
    </div>
  `;
}

/**
 * @param {HTMLElement} stage
 * @param {Send} send
 * @returns {View}
 */
export function createPickHint(stage, send) {
  const draw = createRenderer(stage);
  return { update: (vm) => draw(vm.picking && mayAnswer(vm) ? pickHint(vm.picking, send) : null) };
}
