// The class's practice problem, shown in front of the lab.

/** @import { ClassDocument } from "../frames.js" */

import { button } from "../../../page/buttons.js";
import { html, mount } from "../../../page/html.js";
import { t, tc } from "../../../words/translate.js";
import { presents } from "../document.js";
import { createProblemPanel } from "../problem/panel.js";

/** The text of a projected problem is at most this share of the window's height. */
const MAX_TEXT_SHARE = 1 / 28;
/** Text gets smaller than this only to fit the problem and its answer, not the explanation below them. */
const LEGIBLE_TEXT_PX = 18;
const MIN_TEXT_PX = 13;

/** Return whether the content needs no scrolling. @param {HTMLElement} body @param {boolean} withExplanation */
function fits(body, withExplanation) {
  const boxes = [body, ...body.querySelectorAll(".problem-picture, .problem-picture > *, .problem-field")];
  if (boxes.some(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1)) return false;
  const last = withExplanation ? null : body.querySelector(".verdict-solution") ?? body.querySelector(".verdict-title");
  if (!last) return body.scrollHeight <= body.clientHeight;
  return last.getBoundingClientRect().bottom + body.scrollTop <= body.getBoundingClientRect().bottom;
}

/** @param {string} id of the class */
export function createProblemOverlay(id) {
  const hide = button(tc("problem", "Hide"), () => dialog.close(), { look: "ghost" });
  const panel = createProblemPanel(id, { isPrivate: false, onDraw: fit, extra: hide });
  const dialog = /** @type {HTMLDialogElement} */ (mount(html`
    <dialog class="problem-overlay" aria-labelledby="class-problem-title" @close="${offerReopening}">${panel
      .node}</dialog>
  `));
  const reopen = mount(button(t("Show the problem"), open, { look: "primary problem-reopen", hidden: true }));
  addEventListener("resize", fit);
  /** The problem and whether it is revealed, or "" if there is none. A hidden overlay opens again when this changes. */
  let stage = "";

  function open() {
    if (!dialog.isConnected) document.body.append(dialog, reopen);
    if (!dialog.open) dialog.showModal();
    panel.body.focus();
    offerReopening();
    fit();
  }

  function offerReopening() {
    reopen.hidden = stage === "" || dialog.open;
  }

  /** Choose the largest text with which a projected problem fits, with its fields below the picture or beside it. */
  function fit() {
    const { body } = panel;
    if (!dialog.open || !dialog.classList.contains("projected")) return body.style.removeProperty("--problem-text");
    for (let size = Math.round(innerHeight * MAX_TEXT_SHARE); size >= MIN_TEXT_PX; size--) {
      body.style.setProperty("--problem-text", `${size}px`);
      for (const place of ["below", "beside"]) {
        body.dataset.fields = place;
        if (fits(body, size > LEGIBLE_TEXT_PX)) return;
      }
    }
    body.dataset.fields = "below";
  }

  return {
    /** @param {ClassDocument} known @param {boolean} isMember */
    update(known, isMember) {
      const { problem, demonstration } = known.head;
      const before = stage;
      stage = isMember && !demonstration && panel.update(known) ? `${problem?.question} ${problem?.revealed}` : "";
      dialog.classList.toggle("projected", (presents(known) || known.me.role === "viewer") && innerWidth > 1000);
      if (stage === "") dialog.close();
      else if (stage !== before) open();
      offerReopening();
    },
  };
}
