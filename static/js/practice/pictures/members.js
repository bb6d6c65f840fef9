// The picture of a series of configurations: one row for each group of voters, and one column for each server.

import { el, icon, setProperty } from "../../page/elements.js";
import { t, tc } from "../../words/translate.js";

/** @typedef {{label: string, seats: (keyof typeof SEAT_LABELS|"")[], note: string, fails: boolean}} MembersRow */

const SEAT_LABELS = {
  leader: tc("members", "leader"),
  voter: tc("members", "voter"),
  learner: tc("members", "learner"),
  down: tc("members", "voter, down"),
  empty: tc("members", "voter, empty"),
};

/**
 * @param {{servers: string[], notes: string[], rows: MembersRow[]}} picture
 * @returns {import("../types.js").PictureView}
 */
export function drawMembers({ servers, notes, rows }) {
  const head = el(
    "div",
    { class: "members-row members-head", role: "row" },
    el(
      "span",
      { class: "members-label", role: "columnheader" },
      el("span", { class: "vh" }, tc("members", "configuration")),
    ),
    ...servers.map((name, i) =>
      el("span", { role: "columnheader" }, el("b", {}, name), " ", el("small", {}, notes[i]))
    ),
  );
  const node = el(
    "div",
    { class: "members", role: "table", "aria-label": t("The members of each configuration") },
    head,
    ...rows.map(drawRow),
  );
  setProperty(node, "--columns", String(servers.length));
  return { node };
}

/** @param {MembersRow} row */
function drawRow({ label, seats, note, fails }) {
  const count = note && el("small", {}, icon(fails ? "cross" : "check"), note);
  return el(
    "div",
    { class: fails ? "members-row fails" : "members-row", role: "row" },
    el("span", { class: "members-label", role: "rowheader" }, el("b", {}, label), " ", count),
    ...seats.map((seat) =>
      el(
        "span",
        { class: "members-seat", role: "cell", "data-seat": seat },
        seat ? SEAT_LABELS[seat] : el("span", { class: "vh" }, tc("members", "not included")),
      )
    ),
  );
}
