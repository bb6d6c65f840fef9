// The offer to prove a verdict by building a failing run in the lab. It is a puzzle that is never graded.

import { ask } from "../api/client.js";
import { html, mount } from "../page/html.js";
import { button } from "../page/buttons.js";
import { t } from "../words/translate.js";
import { mountProblem } from "./problem.js";

/** @import { Demonstration, Part } from "./types.js" */

/**
 * Create the button that opens the proof in the lab, and the section that then shows its moves and its verdict.
 * @param {Part} proof
 * @param {((demonstration: Demonstration) => void|Promise<void>)|undefined} showMe
 * @param {() => void} redraw
 */
export function offerProof(proof, showMe, redraw) {
  const section = mount(html`<section class="problem-proof" aria-label="${t("Your proof")}" hidden></section>`);
  const beginButton = (/** @type {string} */ label) => button(label, begin, { icon: "flag", "data-does": "prove" });
  /** @type {ReturnType<typeof mountProblem>|undefined} */
  let mounted;

  function begin() {
    section.hidden = false;
    mounted = mountProblem(section, proof, {
      counts: false,
      submit: ([answer]) => ask("POST", "/proofs/answers", answer),
      preview: (answer) => ask("POST", "/proofs/preview", answer).then(({ preview }) => preview),
      hints: (digest) => ask("GET", `/proofs/hints?digest=${digest}`).then(({ hints }) => hints),
      showMe,
      footer: () => beginButton(t("Try it again")),
    });
    redraw();
    const play = /** @type {HTMLElement|null} */ (section.querySelector("[data-does=play-puzzle]"));
    play?.focus();
    play?.click();
  }

  return {
    button: () => !mounted && beginButton(t("Prove it yourself (not graded)")),
    section,
    destroy: () => mounted?.destroy(),
  };
}
