// The status bar for a lecture or homework. It has its own row below the top bar, so that it does not cover the cluster.

import { button, linkButton } from "../../page/buttons.js";
import { classes, html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * @typedef {{key: string, title: string, text: string, button?: {says: string, does: () => void},
 *   more?: {says: string, does: () => void, on: boolean}}} Status
 */

/** @param {{says: string, does: () => void, on?: boolean}} action */
const actionButton = ({ says, does, on }) => button(says, () => does(), { look: classes("sm", on && "primary") });

/**
 * @param {Status} status
 * @param {{href: string, says: string}|null} link
 */
const content = ({ title, text, button, more }, link) =>
  html`
    <i class="livedot"></i>
    <b>${title}</b>
    <span>${text}</span>
    ${link && linkButton(link.says, link.href, { look: "sm ghost" })}
    ${more && actionButton(more)}
    ${button && actionButton(button)}
  `;

/**
 * @param {HTMLElement} top
 * @param {string} [label]
 */
export function createBar(top, label = t("Your place in the lecture")) {
  const node = mount(html`<div class="klassbar" role="group" aria-label="${label}" hidden></div>`, top);
  /** @type {string|undefined} */
  let key;
  return {
    /**
     * @param {Status|null} status
     * @param {{href: string, says: string}|null} [link]
     * @returns {boolean} whether the status changed
     */
    update(status, link = null) {
      const isNew = status !== null && status.key !== key;
      key = status?.key;
      if (status === null) delete document.body.dataset.standing;
      else document.body.dataset.standing = status.key.split(" ")[0];
      node.hidden = status === null;
      render(status && content(status, link), node);
      return isNew;
    },
  };
}
