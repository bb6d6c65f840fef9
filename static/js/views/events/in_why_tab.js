// Switches the Why tab between its answer and the list *What happened*.

/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { html, icon, mount } from "../../page/html.js";
import { windowIs } from "../../page/window.js";
import { hasQuestion } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { EventList, hasEventList } from "./list.js";

/**
 * Add the list to the Why tab. It comes first where it has no place below the logs, and elsewhere on request.
 * @param {HTMLElement} panel
 * @param {Send} send
 * @param {(node: HTMLElement) => View} createAnswer
 * @returns {View}
 */
export function withEventList(panel, send, createAnswer) {
  let isRequested = false;

  /** @param {MouseEvent} event */
  function showList({ detail: clicks }) {
    isRequested = true;
    send({ type: "select", selection: null });
    send({ type: "show_diagnosis", on: false });
    if (clicks > 0) return;
    requestAnimationFrame(() => /** @type {HTMLElement|null} */ (listNode.querySelector("[tabindex='0']"))?.focus());
  }

  const label = [icon("chevl"), t("All events")];
  const back = mount(
    html`<button type="button" class="cause-link" id="to-events" @click="${showList}">${label}</button>`,
    panel,
  );
  const answerNode = mount(html`<div class="why-body"></div>`, panel);
  const listNode = mount(html`<div class="events" hidden></div>`, panel);
  const [answer, list] = [createAnswer(answerNode), new EventList(listNode, send)];
  return {
    update(vm) {
      isRequested &&= !hasQuestion(vm);
      const hasList = hasEventList(vm);
      const showsList = hasList && !hasQuestion(vm) && (isRequested || windowIs("tabbed") || Boolean(vm.listsEvents));
      back.hidden = showsList || !hasList || Boolean(vm.followedSubject);
      [answerNode.hidden, listNode.hidden] = [showsList, !showsList];
      (showsList ? list : answer).update(vm);
    },
  };
}
