// The lesson panel for a room in which a student's program repeats a failed test.

/** @import { FailedTest } from "../../generated/frames.js" */
/** @import { Send } from "../../types/view.js" */

import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * Open Why for the step at a position.
 * @param {number} position
 * @param {Send} send
 */
export const explainStep = (position, send) =>
  send({ type: "select", selection: { kind: "event", id: String(position), position } });

/**
 * Draw the report of the test, which is in English, as in the terminal.
 * @param {FailedTest} test
 * @param {Send} send
 */
export function failedTestPanel({ title, says, cause, code, branch, position, end }, send) {
  /** @param {number} at */
  const show = (at) => {
    send({ type: "show_moment", branch, position: at });
    explainStep(at, send);
  };
  const play = () =>
    send({ type: "directive", text: "set timers=auto network=auto", accepted: () => send({ type: "play" }) });
  const lines = code.map((line) => html`<code>${line}</code>`);
  return html`
    <div class="lesson-head">
      <span class="eyebrow">${t("Failed test")}</span>
      <h1 lang="en">${title}</h1>
    </div>
    <div class="lesson-body failed-test" tabindex="0">
      <section>
        <h2 class="eyebrow">${t("How the test ends")}</h2>
        <p class="narr" lang="en">${says}</p>
        ${cause ? null : lines}
        ${button(t("Go to the failure"), () => show(end), { look: "sm" })}
      </section>
      <section ?hidden="${!cause}">
        <h2 class="eyebrow">${t("Probable cause")}</h2>
        <p lang="en">${cause}</p>
        ${cause ? lines : null}
        ${button(t("Go to this step"), () => show(position), { look: "sm" })}
      </section>
      <p class="faint">${t("Your program runs these servers. Go back to any moment and change what happens next.")}</p>
    </div>
    <div class="lesson-nav">${button(t("Play from here"), play, { icon: "play" })}</div>
  `;
}
