// A prompt on the stage for questions that are answered by picking. It can also submit the answer, because the lesson panel may be hidden.

import { t } from "../words/translate.js";
import { el, setHidden } from "../page/elements.js";
import { html, icon, render } from "../page/html.js";
import { pickWords } from "./question/pick.js";

/** @import { Send, View } from "../types/view.js" */

/**
 * @param {HTMLElement} stage
 * @param {Send} send
 * @returns {View}
 */
export function createPickHint(stage, send) {
  const node = el("div", { class: "pickhint", role: "group", "aria-label": t("Your pick"), hidden: true });
  stage.append(node);
  return {
    update({ picking }) {
      setHidden(node, !picking);
      if (!picking) return;
      const { question, chosen, of } = picking;
      const hint = of === "entries" ? t("Pick an entry in the logs") : t("Pick a server");
      const showLogs = () => send({ type: "panel", panel: "logs" });
      const lock = () => send({ type: "answer", question, choice: chosen });
      const content = html`
        ${icon("pointer")}
        <span>${chosen ? t("Your pick: {pick}", { pick: pickWords(chosen) }) : hint}</span>
        <button class="btn sm tologs" type="button" ?hidden="${of !== "entries" || chosen}" @click="${showLogs}">
          ${t("Show the logs")}
        </button>
        <button class="btn sm primary" type="button" ?hidden="${!chosen}" @click="${lock}">
          ${t("Lock in answer")}
        </button>
      `;
      render(content, node);
    },
  };
}
