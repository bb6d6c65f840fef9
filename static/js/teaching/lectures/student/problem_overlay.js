// The lecture's practice problem, shown in front of the lab.

/** @import { LectureDocument } from "../../../generated/lecture_frames.js" */

import { windowIs } from "../../../page/window.js";
import { button } from "../../../page/buttons.js";
import { html, mount } from "../../../page/html.js";
import { t, tc } from "../../../words/translate.js";
import { presents } from "../document.js";
import { createProblemPanel } from "../problem/panel.js";
import { fitProblem } from "./problem_fit.js";

/** @param {string} id of the lecture */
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

  function fit() {
    if (dialog.open && dialog.classList.contains("projected")) fitProblem(panel.body);
    else panel.body.style.removeProperty("--problem-text");
  }

  return {
    /**
     * @param {LectureDocument} known
     * @param {boolean} isMember
     */
    update(known, isMember) {
      const { problem, demonstration } = known.head;
      const before = stage;
      stage = isMember && !demonstration && panel.update(known) ? `${problem?.question} ${problem?.revealed}` : "";
      dialog.classList.toggle("projected", (presents(known) || known.me.role === "viewer") && windowIs("broad"));
      if (stage === "") dialog.close();
      else if (stage !== before) open();
      offerReopening();
    },
  };
}
