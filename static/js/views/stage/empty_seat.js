// The empty seat, which adds a server. It also shows that a change of the membership is in progress.

/** @import { State } from "../../generated/state.js" */
/** @import { Send, ViewModel } from "../../types/view.js" */

import { canSend } from "../../input/gestures.js";
import { el, setHidden, setText } from "../../page/elements.js";
import { html, icon, mount } from "../../page/html.js";
import { changeInProgress, freeNames } from "../../raft/members.js";
import { t } from "../../words/translate.js";
import { isBeginner } from "./tags.js";

/** @param {Send} send */
export function createEmptySeat(send) {
  const disc = mount(html`<i>${icon("plus")}</i>`);
  const label = el("span");
  const node = el(
    "button",
    { class: "seat", type: "button", "aria-haspopup": "menu", "data-keep-clear": true, hidden: true },
    disc,
    label,
  );
  node.addEventListener("click", ({ detail }) => {
    const { left, top, width } = disc.getBoundingClientRect();
    const at = { x: left + width / 2, y: top + width / 2, radius: width / 2, byPointer: detail > 0 };
    send({ type: "menu", target: { kind: "cluster", id: "seat" }, at });
  });

  return {
    node,
    /** Return the place from which a new server comes. */
    centre: () =>
      node.hidden ? undefined : {
        x: node.offsetLeft + disc.offsetLeft + disc.offsetWidth / 2,
        y: node.offsetTop + disc.offsetTop + disc.offsetHeight / 2,
      },
    /**
     * @param {ViewModel} vm
     * @param {State} state
     */
    update(vm, state) {
      const isNeeded = !vm.lesson || vm.full || vm.gestures?.includes("members") || vm.subjects?.includes("members");
      setHidden(node, isBeginner(vm) || !isNeeded || !canSend(vm, "add S1"));
      const isChanging = changeInProgress(state) !== null;
      node.classList.toggle("changing", isChanging);
      setText(
        label,
        isChanging ? t("Change in progress") : freeNames(state).length > 0 ? t("Add a server") : t("Change the voters"),
      );
    },
  };
}
