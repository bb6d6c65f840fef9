// The title of the log matrix, with "go to index" and the cell size once the logs are long, and the line under it.

import { t } from "../../words/translate.js";
import { createLogKey } from "./key.js";
import { el, setAttribute, setHidden, setText, termClass } from "../../page/elements.js";

const SIZE_LABELS = { term: t("Terms only"), command: t("Terms and commands"), full: t("Full commands") };

export const SIZES = /** @type {const} */ (["term", "command", "full"]);

/** @typedef {typeof SIZES[number]} Size */

/**
 * @param {{resize: (size: Size) => void, goTo: (index: number) => void}} act
 */
export function createBar(act) {
  const title = el("h2", {}, t("Logs"));
  const marksKey = createMarksKey();
  const tip = el("p", { class: "log-tip", hidden: true });
  const goTo = createGoTo(act.goTo);
  const tools = el("div", { class: "log-tools", hidden: true }, goTo.button, createSizes(act.resize));
  return {
    node: el(
      "div",
      { class: "log-h" },
      title,
      createLogKey(),
      el("span", { class: "spacer" }),
      goTo.form,
      tools,
    ),
    foot: el("div", { class: "log-f" }, marksKey.node, tip),
    open: goTo.open,
    /** @param {boolean} offered */
    offerTools: (offered) => setHidden(tools, !offered),
    marks: marksKey.update,
    /** @param {string|null} id the server from whose point of view the logs are shown */
    seenBy: (id) => setText(title, id ? t("Logs, as far as {id} knows", { id }) : t("Logs")),
    /**
     * Show a summary of the hovered entry or remove it if `text` is null.
     * @param {string|null} text
     */
    preview(text) {
      tip.hidden = text === null;
      setText(tip, text ?? "");
    },
  };
}

/** Create the key to the marks of matchIndex and nextIndex, which is shown with them. */
function createMarksKey() {
  const mark = (/** @type {string} */ look) => el("span", { class: look, "aria-hidden": "true" });
  const owner = el("span");
  const node = el("p", { hidden: true }, mark("mkkey m"), "matchIndex", mark("mkkey n"), "nextIndex", owner);
  return {
    node,
    /**
     * @param {string|null} leader
     * @param {number} term
     */
    update(leader, term) {
      setHidden(node, leader === null);
      setText(owner, t("as {leader} believes", { leader: leader ?? "" }));
      setAttribute(node, "class", `marks-key ${termClass(term)}`);
    },
  };
}

/**
 * @param {(size: Size) => void} resize
 */
function createSizes(resize) {
  const options = SIZES.map((size) => el("option", { value: size, selected: size === "command" }, SIZE_LABELS[size]));
  const select = el("select", { class: "input sizes", "aria-label": t("What the cells show") }, ...options);
  select.addEventListener("change", () => resize(/** @type {Size} */ (select.value)));
  return select;
}

/**
 * @param {(index: number) => void} goTo
 */
function createGoTo(goTo) {
  const input = el("input", {
    class: "input num",
    type: "text",
    inputmode: "numeric",
    size: 5,
    "aria-label": t("Go to index"),
  });
  const form = el("form", { class: "goto", hidden: true }, input);
  const button = el("button", {
    class: "btn ghost sm",
    type: "button",
    title: t("Go to index (G)"),
    "data-does": "go-to-index",
  }, t("Go to index"));

  function open() {
    form.hidden = false;
    button.hidden = true;
    input.value = "";
    input.focus();
  }

  function close() {
    form.hidden = true;
    button.hidden = false;
  }

  button.addEventListener("click", open);
  form.addEventListener("focusout", close);
  form.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    event.stopPropagation();
    close();
    const next = button.offsetParent ? button : form.closest(".log")?.querySelector(".mx");
    if (next instanceof HTMLElement) next.focus();
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const index = Number.parseInt(input.value, 10);
    close();
    if (index > 0) goTo(index);
  });
  return { form, button, open };
}
