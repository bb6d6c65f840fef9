// The picture of a write: a table of link and disk times and, after the verdict, the lessons' waterfall.

import { el } from "../../page/elements.js";
import { render } from "../../page/html.js";
import { waterfallChart } from "../../views/pictures/waterfall_chart.js";
import { t, tc } from "../../words/translate.js";

/** @typedef {{server: string, role: "leader"|"follower"|"down", link_ms: number, disk_ms: number}} Speed */

const ROLE_LABELS = { leader: tc("lane", "leader"), follower: "", down: tc("lane", "down") };

/**
 * @param {{speeds: Speed[], crash_ms: number, waterfall: import("../../views/pictures/waterfall_chart.js").Waterfall|null,
 *   times_ms: Record<string, number>, misplaced: string|null}} picture a `WritePicture` of raft_core/practice/writes/picture.py
 * @returns {import("../types.js").PictureView}
 */
export function drawWrite({ speeds, crash_ms, waterfall, times_ms, misplaced }) {
  /** @param {string} title @param {(speed: Speed) => number} timeOf */
  const row = (title, timeOf) =>
    el(
      "tr",
      {},
      el("th", { scope: "row" }, title),
      ...speeds.map((speed) => el("td", { class: "num" }, timeOf(speed) ? t("{ms} ms", { ms: timeOf(speed) }) : "–")),
    );
  const heads = speeds.map(({ server, role }) =>
    el("th", { scope: "col", "data-role": role }, server, " ", el("small", {}, ROLE_LABELS[role]))
  );
  const table = el(
    "table",
    { class: "write-speeds" },
    el("thead", {}, el("tr", {}, el("td"), ...heads)),
    el(
      "tbody",
      {},
      row(t("Link to the leader, each way"), ({ link_ms }) => link_ms),
      row(t("Disk write"), ({ disk_ms }) => disk_ms),
    ),
  );
  const servers = speeds.map(({ server, role }) => ({ id: server, isDown: role === "down" }));
  const node = el("div", { class: "write-picture" }, table);
  if (waterfall) render(waterfallChart(waterfall, { servers, crash_us: crash_ms * 1000 }), node);
  const items = Object.entries(times_ms).map(([step, ms]) => {
    const isWrong = step === misplaced;
    return /** @type {const} */ ([step, {
      isWrong,
      says: isWrong ? t("only at {time}", { time: t("{ms} ms", { ms }) }) : t("{ms} ms", { ms }),
    }]);
  });
  return { node, items: new Map(items) };
}
