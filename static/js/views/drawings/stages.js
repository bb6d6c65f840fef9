// A drawing that the reader builds up one stage at a time.

import { button } from "../../page/buttons.js";
import { classes, html, render } from "../../page/html.js";
import { t, tc } from "../../words/translate.js";

/**
 * @typedef {object} Stage
 * @property {unknown} picture
 * @property {string} says
 * @property {string} [verdict] a conclusion, which is shown in bold
 * @property {"good"|"bad"} [tone] the colour of the verdict
 * @property {{says: string, to: number}[]} [choices] what the reader may let happen next, and the stage that shows it
 */

/**
 * Show the first stage, with buttons for the others. All stages lie on top of each other, so that the buttons never
 * move. On paper they stand side by side.
 * @param {HTMLElement} root
 * @param {string} title
 * @param {Stage[]} stages
 */
export function showStages(root, title, stages) {
  let shown = 0;

  /** @param {number} to */
  function goTo(to) {
    shown = (to + stages.length) % stages.length;
    draw();
  }

  /** @param {NonNullable<Stage["choices"]>[number]} choice */
  const choiceButton = ({ says, to }) =>
    button(says, () => {
      goTo(to);
      // The pressed button is hidden with its stage.
      /** @type {HTMLElement} */ (root.querySelector(".drawing-controls > .btn:last-of-type")).focus();
    });

  function draw() {
    const isLast = shown === stages.length - 1;
    const items = stages.map(({ picture, says, verdict, tone, choices }, at) =>
      html`
        <li class="${classes(at === shown && "shown")}">
          ${picture}
          <p>${says}${verdict && html`${" "}<b class="${classes("verdict", tone)}">${verdict}</b>`}
            ${choices && html`<span class="drawing-choices screen-only">${choices.map(choiceButton)}</span>`}</p>
        </li>
      `
    );
    const controls = html`
      <div class="drawing-controls">
        ${button(tc("drawing", "Back"), () => shown > 0 && goTo(shown - 1), { "aria-disabled": String(shown === 0) })}
        <span>${t("{at} of {of}", { at: shown + 1, of: stages.length })}</span>
        ${button(isLast ? tc("drawing", "Start again") : tc("drawing", "Continue"), () => goTo(shown + 1))}
        <span class="vh" role="status">${stages[shown].says}${" "}${stages[shown].verdict}</span>
      </div>
    `;
    render(html`<h3>${title}</h3><ol class="drawing-stages">${items}</ol>${stages.length > 1 && controls}`, root);
  }

  draw();
}
