// The stage's placeholders: a loading indicator, and the button that starts an empty run.

/** @import { Send, ViewModel } from "../../types/view.js" */
/** @import { Point } from "./geometry.js" */

import { button } from "../../page/buttons.js";
import { el, setHidden, setProperty, setText } from "../../page/elements.js";
import { mount } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * Return why the user cannot start the run, or "".
 * @param {ViewModel} vm
 */
function whyNoStart({ role, held, inAssignment, recorded }) {
  if (recorded) return t("This trace is empty.");
  if (role === "watch") return inAssignment?.begins || t("Waiting for the room's owner to press play.");
  if (!held) return "";
  if (!inAssignment?.vote?.closes) return t("Answer the question to continue.");
  return inAssignment.vote.isClosed
    ? t("The vote is closed. Show the outcome to continue.")
    : t("The class is voting. Close the vote to continue.");
}

/** @param {Send} send */
export function createEmptyRun(send) {
  /**
   * The button disappears, so the keyboard's focus moves to the one that pauses.
   * @param {MouseEvent} event
   */
  function start({ detail }) {
    send({ type: "play" });
    if (detail === 0) /** @type {HTMLElement|null} */ (document.querySelector("#time .play"))?.focus();
  }
  const play = mount(button(t("Play"), start, { look: "primary", icon: "play" }));
  const text = el("span");
  const node = el("div", { class: "empty start", hidden: true }, text, play);
  return {
    node,
    /**
     * @param {ViewModel} vm
     * @param {Point} centre
     */
    update(vm, centre) {
      // A lesson has its own instructions for starting, which may not involve Play.
      const lessonExplains = vm.lesson !== null && vm.role === "control" && !vm.inAssignment?.vote?.closes &&
        !vm.recorded;
      // While the timers wait, Play starts nothing, and the logs offer to choose a candidate.
      const timersWait = vm.state?.settings.timers === "manual" && !whyNoStart(vm);
      setHidden(node, vm.edge.position > 0 || vm.playing || lessonExplains || timersWait);
      if (node.hidden) return;
      const why = whyNoStart(vm);
      setText(text, why);
      setHidden(text, !why);
      setHidden(play, Boolean(why));
      setProperty(node, "left", `${centre.x.toFixed()}px`);
      setProperty(node, "top", `${centre.y.toFixed()}px`);
    },
  };
}

export function createLoading() {
  const discs = Array.from({ length: 5 }, () => el("i"));
  const reason = el("span", { role: "status" });
  const node = el(
    "div",
    { class: "empty loading" },
    el("div", { class: "sk" }, ...discs),
    el("b", {}, t("Loading the cluster")),
    reason,
  );
  return {
    node,
    /** @param {ViewModel} vm */
    update({ state, connection, ending }) {
      setHidden(node, state !== null || connection.state === "ended");
      // A browser doesn't tell a page why a handshake has failed.
      const says = ending?.says ?? t("The server is down or busy, or your network blocks WebSockets.");
      setText(reason, connection.state === "lost" ? says : "");
    },
  };
}
