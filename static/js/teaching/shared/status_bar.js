// The status bar for a class or homework. It has its own row below the top bar, so that it does not cover the cluster.

import { el, setHidden, setText } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { button } from "./parts.js";

/** @typedef {{key: string, title: string, text: string, button?: {says: string, does: () => void}, more?: {says: string, does: () => void, on: boolean}}} Status */

/** @param {HTMLElement} top @param {string} [label] */
export function createBar(top, label = t("Your place in the class")) {
  const title = el("b");
  const text = el("span");
  const link = el("a", { class: "btn sm ghost", hidden: true });
  const action = button("", () => shown?.button?.does(), { class: "btn sm" });
  const more = button("", () => shown?.more?.does(), { class: "btn sm", hidden: true });
  const node = el(
    "div",
    { class: "klassbar", role: "group", "aria-label": label, hidden: true },
    el("i", { class: "livedot" }),
    title,
    text,
    link,
    more,
    action,
  );
  top.append(node);
  /** @type {Status|null} */
  let shown = null;
  return {
    /** @param {Status|null} standing @param {{href: string, says: string}|null} [way] @returns {boolean} whether the status changed */
    update(standing, way = null) {
      const isNew = standing !== null && standing.key !== shown?.key;
      shown = standing;
      setHidden(node, standing === null);
      if (standing === null) delete document.body.dataset.standing;
      else document.body.dataset.standing = standing.key.split(" ")[0];
      setText(title, standing?.title ?? "");
      setText(text, standing?.text ?? "");
      setHidden(link, way === null);
      setText(link, way?.says ?? "");
      if (way) link.href = way.href;
      setHidden(more, !standing?.more);
      setText(more, standing?.more?.says ?? "");
      more.classList.toggle("primary", standing?.more?.on ?? false);
      setHidden(action, !standing?.button);
      setText(action, standing?.button?.says ?? "");
      return isNew;
    },
  };
}
