// Toasts for refusals, errors and undo. A toast disappears after a few seconds unless it is hovered or focused. One that the user requested
// stays until it is closed.

/** @import { Notice } from "../room/lab.js" */

import { t } from "../words/translate.js";
import { button, iconButton } from "../page/buttons.js";
import { classes, html, mount, render, repeat } from "../page/html.js";
import { scale } from "../page/projector.js";
import { boxOf, placeNotice } from "./cards.js";

const STAY_MS = 6000;
/** A toast with a button stays longer, because the effect of a fault takes some seconds to show. */
const ACTION_STAY_MS = 15_000;
const MAX_TOASTS = 3;

/** The narrowest space in which a toast is still two short lines. */
const MIN_GAP_PX = 300;

/**
 * Confine the toasts to the free part of the top bar. If the page's title leaves too little, they cover it, but never
 * the buttons.
 * @param {HTMLElement} list
 */
function fitIntoTopBar(list) {
  const boxes = (/** @type {string} */ selector) =>
    [...document.querySelectorAll(selector)].map((node) => node.getBoundingClientRect()).filter(({ width }) => width);
  const [buttons] = boxes("#top > :is(.chip, .session, .tools)");
  const titleEnd = Math.max(0, ...boxes("#top .brand, #top .crumbs li").map(({ right }) => right));
  const right = buttons?.left ?? innerWidth;
  const left = right - titleEnd >= MIN_GAP_PX ? titleEnd : 0;
  list.style.setProperty("--gap-left", `${left / scale()}px`);
  list.style.setProperty("--gap-right", `${right >= MIN_GAP_PX ? (innerWidth - right) / scale() : 0}px`);
}

/**
 * Return the headline's box if a toast reaches into it, or else null.
 * @param {Element|null} toast
 */
function coveredHeadline(toast) {
  const [own, box] = [toast, document.getElementById("headline")].map((node) => node?.getBoundingClientRect());
  if (!own || !box) return null;
  return own.bottom > box.top && own.top < box.bottom && own.right > box.left && own.left < box.right ? box : null;
}

/** @typedef {Notice & {isLeaving?: boolean, timer?: ReturnType<typeof setTimeout>}} Toast */

/**
 * Return whether a new notice takes the place of an earlier one.
 * @param {Notice} notice
 * @param {Notice} earlier
 */
const replaces = ({ says, about, stays }, earlier) =>
  earlier.says === says || (about && earlier.about === about) || (stays && earlier.stays) || earlier.at;

/** @param {HTMLElement} root */
export function createToasts(root) {
  const list = mount(html`<ol class="toasts" aria-label="${t("Notices")}"></ol>`, root);
  /** @type {Toast[]} */
  let toasts = [];

  /** @param {Toast[]} shown */
  function show(shown) {
    toasts = shown;
    render(repeat(toasts, (toast) => toast, item), list);
  }

  /** @param {Toast} toast */
  const remove = (toast) => show(toasts.filter((other) => other !== toast));

  /** @param {Toast} toast */
  function leave(toast) {
    toast.isLeaving = true;
    show(toasts);
    // A hidden toast has no animation that could end.
    setTimeout(() => remove(toast), 500);
  }

  /**
   * @param {Toast} toast
   * @param {number} after_ms
   */
  function leaveLater(toast, after_ms) {
    clearTimeout(toast.timer);
    if (!toast.stays) toast.timer = setTimeout(() => leave(toast), after_ms);
  }

  /** @param {Toast} toast */
  function item(toast) {
    const { says, rule, lines, action, about, stays, at, isLeaving } = toast;
    const hold = () => clearTimeout(toast.timer);
    const release = () => leaveLater(toast, STAY_MS / 2);
    const act = () => {
      action?.does();
      leave(toast);
    };
    return html`
      <li class="${classes(
        "toast",
        stays && "stays",
        at && "beside",
        isLeaving && "leaving",
      )}" data-about="${about}" @pointerenter="${hold}" @focusin="${hold}"
        @pointerleave="${release}" @focusout="${release}" @animationend="${() => isLeaving && remove(toast)}">
        <span>${says}</span>
        ${rule && html`<span class="faint">${rule}</span>`}
        ${Boolean(lines?.length) && html`<pre lang="en" tabindex="0">${lines?.join("\n")}</pre>`}
        ${action && button(action.says, act, { look: "sm" })}
        ${iconButton("cross", t("Close"), () => leave(toast), { look: "sm" })}
      </li>
    `;
  }

  /**
   * Keep a new toast clear of the headline. A long one takes the whole top bar, or else moves out of it.
   * @param {Toast} toast
   */
  function position(toast) {
    const node = /** @type {HTMLElement} */ (list.lastElementChild);
    if (toast.at) return placeNotice(node, boxOf(toast.at));
    if (toasts.length === 1) list.classList.remove("wide");
    if (coveredHeadline(node)) list.classList.add("wide");
    const headline = coveredHeadline(node);
    if (!headline) return;
    toast.at = { x: headline.left, y: headline.bottom };
    show(toasts);
    placeNotice(node, headline);
  }

  return {
    /**
     * Close the toasts on a topic, or else the persistent ones, for example when the lesson page changes.
     * @param {string} [about]
     */
    dismiss: (about) => toasts.filter((toast) => about ? toast.about === about : toast.stays).forEach(leave),
    /** @param {Notice} notice */
    say(notice) {
      const toast = { ...notice };
      fitIntoTopBar(list);
      show([...toasts.filter((earlier) => !replaces(notice, earlier)), toast].slice(-MAX_TOASTS));
      position(toast);
      leaveLater(toast, toast.action ? ACTION_STAY_MS : STAY_MS);
    },
  };
}
