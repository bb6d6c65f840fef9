// Tooltips for glossary terms and citations in lesson text, shown on hover, tap or focus.

import { at } from "../../page/base.js";
import { t, tc } from "../../words/translate.js";
import { html, mount } from "../../page/html.js";
import { place } from "../../page/placement.js";
import { keepPunctuation } from "./names.js";

/** @type {Record<string, string>} */
const SECTION_TITLES = {
  "§1": t("Introduction"),
  "§2": t("Replicated state machines"),
  "§5": t("The Raft consensus algorithm"),
  "§5.1": t("Raft basics"),
  "§5.2": t("Leader election"),
  "§5.3": t("Log replication"),
  "§5.4": tc("sections §5 4", "Safety"),
  "§5.4.1": t("Election restriction"),
  "§5.4.2": t("Committing entries from previous terms"),
  "§5.4.3": t("Safety argument"),
  "§5.5": t("Follower and candidate crashes"),
  "§5.6": t("Timing and availability"),
  "§6": t("Cluster membership changes"),
  "§7": t("Log compaction"),
  "§8": t("Client interaction"),
};

/**
 * Replace each marked term with a button, and each citation with a link.
 * @param {Element} root
 */
export function linkWords(root) {
  for (const place of root.querySelectorAll("span.word")) {
    const says = place.getAttribute("data-says") ?? "";
    const name = place.textContent ?? "";
    const label = t("{word}: {says}", { word: name, says });
    const button = mount(
      html`<button type="button" class="word" aria-label="${label}" data-says="${says}">${name}</button>`,
    );
    place.replaceWith(button);
    keepPunctuation(button);
  }
  for (const place of root.querySelectorAll("span.cite")) {
    const name = place.textContent ?? "";
    const book = name.startsWith("dissertation");
    const [, work] = /^\[(\w+)\]$/.exec(name) ?? [];
    const says = work
      ? t("A work cited in this lesson. Click for its title.")
      : book
      ? t("A section of the book about Raft. Click for the source.")
      : SECTION_TITLES[name]
      ? t("“{title}”, a section of the Raft paper. Click for the source.", { title: SECTION_TITLES[name] })
      : t("A section or figure of the Raft paper. Click for the source.");
    const href = at(`/handbook#${work ?? (book ? "dissertation" : "paper")}`);
    const link = html`<a class="cite" href="${href}" target="_blank" rel="noopener" data-says="${says}">${name}</a>`;
    place.replaceWith(mount(link));
  }
}

/**
 * Show a tooltip for the hovered or focused term or citation under `root`.
 * @param {Element} root
 */
export function showTooltips(root) {
  const tip = mount(html`<p class="wordtip" aria-hidden="true" hidden></p>`, document.body);
  /** @type {Element|null} */
  let current = null;
  const hide = () => {
    tip.hidden = true;
    current = null;
  };
  const show = (/** @type {Event} */ { target }) => {
    const word = target instanceof Element ? target.closest("[data-says]") : null;
    if (word === current) return;
    if (!word) return hide();
    current = word;
    tip.textContent = word.getAttribute("data-says");
    tip.hidden = false;
    place(tip, word.getBoundingClientRect());
  };
  // Ignore events caused by text scrolling under a stationary pointer.
  root.addEventListener("pointermove", (event) => {
    const { movementX, movementY } = /** @type {PointerEvent} */ (event);
    if (movementX || movementY) show(event);
  });
  for (const type of ["focusin", "click"]) root.addEventListener(type, show);
  for (const type of ["pointerleave", "focusout", "scroll"]) root.addEventListener(type, hide);
  document.addEventListener("keydown", ({ key }) => {
    if (key === "Escape") hide();
  });
}
