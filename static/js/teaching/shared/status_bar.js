// The status bar for a class or homework. It has its own row below the top bar, so that it does not cover the cluster.

import { el, setHidden } from "../../page/elements.js";
import { classes, html, render } from "../../page/html.js";
import { t } from "../../words/translate.js";

/** @typedef {{key: string, title: string, text: string, button?: {says: string, does: () => void}, more?: {says: string, does: () => void, on: boolean}}} Status */

/** @param {{says: string, does: () => void, on?: boolean}} action */
const actionButton = ({ says, does, on }) =>
  html`<button class="${classes("btn sm", on && "primary")}" type="button" @click="${() => does()}">${says}</button>`;

/** @param {Status} status @param {{href: string, says: string}|null} way */
const content = ({ title, text, button, more }, way) =>
  html`
    <i class="livedot"></i>
    <b>${title}</b>
    <span>${text}</span>
    ${way && html`<a class="btn sm ghost" href="${way.href}">${way.says}</a>`}
    ${more && actionButton(more)}
    ${button && actionButton(button)}
  `;

/** @param {HTMLElement} top @param {string} [label] */
export function createBar(top, label = t("Your place in the class")) {
  const node = top.appendChild(el("div", { class: "klassbar", role: "group", "aria-label": label, hidden: true }));
  /** @type {string|undefined} */
  let key;
  return {
    /** @param {Status|null} standing @param {{href: string, says: string}|null} [way] @returns {boolean} whether the status changed */
    update(standing, way = null) {
      const isNew = standing !== null && standing.key !== key;
      key = standing?.key;
      if (standing === null) delete document.body.dataset.standing;
      else document.body.dataset.standing = standing.key.split(" ")[0];
      setHidden(node, standing === null);
      render(standing && content(standing, way), node);
      return isNew;
    },
  };
}
