// The status bar for a class or homework. It has its own row below the top bar, so that it does not cover the cluster.

import { el, setHidden } from "../../page/elements.js";
import { classes, html, render } from "../../page/html.js";
import { t } from "../../words/translate.js";

/** @typedef {{key: string, title: string, text: string, button?: {says: string, does: () => void}, more?: {says: string, does: () => void, on: boolean}}} Status */

/** @param {{says: string, does: () => void, on?: boolean}} action */
const actionButton = ({ says, does, on }) =>
  html`<button class="${classes("btn sm", on && "primary")}" type="button" @click="${() => does()}">${says}</button>`;

/** @param {Status} status @param {{href: string, says: string}|null} link */
const content = ({ title, text, button, more }, link) =>
  html`
    <i class="livedot"></i>
    <b>${title}</b>
    <span>${text}</span>
    ${link && html`<a class="btn sm ghost" href="${link.href}">${link.says}</a>`}
    ${more && actionButton(more)}
    ${button && actionButton(button)}
  `;

/** @param {HTMLElement} top @param {string} [label] */
export function createBar(top, label = t("Your place in the class")) {
  const node = top.appendChild(el("div", { class: "klassbar", role: "group", "aria-label": label, hidden: true }));
  /** @type {string|undefined} */
  let key;
  return {
    /** @param {Status|null} status @param {{href: string, says: string}|null} [link] @returns {boolean} whether the status changed */
    update(status, link = null) {
      const isNew = status !== null && status.key !== key;
      key = status?.key;
      if (status === null) delete document.body.dataset.standing;
      else document.body.dataset.standing = status.key.split(" ")[0];
      setHidden(node, status === null);
      render(status && content(status, link), node);
      return isNew;
    },
  };
}
