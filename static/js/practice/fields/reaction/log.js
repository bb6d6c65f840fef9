// The editable log of a server's card: a click on an entry truncates, and a click on an entry of the message appends.

import { el } from "../../../page/elements.js";
import { t, tc } from "../../../words/translate.js";
import { drawEntry } from "../../pictures/logs.js";

/** Format the terms of a log. @param {number[]} log */
export const formatLog = (log) => `[${log.join(", ")}]`;

/**
 * @param {{initial: number[], entries: number[], length: number, disabled: boolean}} options `length` is the number of slots
 * @param {number[]} log
 * @param {(log: number[]) => void} change
 */
export function createLog({ initial, entries, length, disabled }, log, change) {
  const status = el("span", { class: "vh", role: "status" });
  const slots = Array.from(
    { length },
    (_, i) => el("button", { type: "button", "data-index": i + 1, on: { click: () => toggle(i) } }),
  );
  const isUnchangedUpTo = (/** @type {number} */ count) => log.slice(0, count).every((term, i) => term === initial[i]);
  const canRestore = (/** @type {number} */ i) => i >= log.length && i < initial.length && isUnchangedUpTo(log.length);

  /** @param {number} i */
  function toggle(i) {
    if (i < log.length) set(log.slice(0, i));
    else if (canRestore(i)) set(initial.slice(0, i + 1));
  }

  /** @param {number[]} next */
  function set(next) {
    log = next.slice(0, length);
    paint();
    status.textContent = t("Your log is now {terms}.", { terms: formatLog(log) });
    change(log);
  }

  function paint() {
    slots.forEach((slot, i) => {
      const look = i < log.length ? (isUnchangedUpTo(i + 1) ? "kept" : "new") : canRestore(i) ? "deleted" : "empty";
      slot.dataset.entry = look;
      // An empty slot is not disabled, because it may have the focus.
      slot.tabIndex = look === "empty" ? -1 : 0;
      slot.ariaDisabled = String(look === "empty");
      slot.ariaLabel = i < log.length
        ? t("Index {index}, term {term}: delete from here on", { index: i + 1, term: log[i] })
        : look === "deleted"
        ? t("Index {index} is deleted: restore it", { index: i + 1 })
        : `${i + 1}: ${tc("server card", "none")}`;
      slot.replaceChildren(look === "empty" ? "" : drawEntry(log[i] ?? initial[i]));
    });
  }
  paint();

  const offers = entries.map((term, i) =>
    el("button", {
      type: "button",
      "aria-label": t("Append entry {number} of the message, of term {term}", { number: i + 1, term }),
      on: { click: () => set([...log, term]) },
    }, drawEntry(term))
  );
  const tools = el(
    "div",
    { class: "card-log-tools" },
    offers.length > 0 && el("span", { class: "card-offers" }, el("b", {}, tc("server card", "Append")), ...offers),
    el("span", { class: "problem-hint" }, t("Click an entry to delete it and all after it.")),
  );
  return el(
    "div",
    { class: "card-log" },
    !disabled && tools,
    el("div", { class: "card-slots" }, el("span"), ...slots),
    status,
  );
}
