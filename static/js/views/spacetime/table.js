// The visible events as a table, for users who cannot see the drawing. Each row selects its event.

/** @import { Step } from "../../generated/state.js" */
/** @import { Send } from "../../types/view.js" */
/** @import { Activity, History } from "./history.js" */

import { narrate } from "../../raft/narrate.js";
import { seconds } from "../../words/numbers.js";
import { enumeration } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { guard, html, mount, render, repeat } from "../../page/html.js";
import { countUpTo } from "../fold.js";
import { isQuiet } from "./history.js";
import { eventSelection } from "./pick.js";

const MAX_ROWS = 200;

/**
 * Return the steps in a time range. Quiet heartbeats are included only if `heartbeats` is true.
 * @param {History} history
 * @param {{from_us: number, to_us: number}} range
 * @param {boolean} heartbeats
 * @returns {Activity[]}
 */
export function activitiesIn({ activities }, { from_us, to_us }, heartbeats) {
  const first = countUpTo(activities, from_us - 1, ({ time_us }) => time_us);
  const end = countUpTo(activities, to_us, ({ time_us }) => time_us);
  return activities.slice(first, end).filter((activity) => heartbeats || !isQuiet(activity));
}

/**
 * @typedef {object} Row
 * @property {Activity} activity
 * @property {Step} step
 * @property {number} [sent_us] when the message that arrives was sent
 * @property {string|null} branch in a comparison, the name of its branch
 * @property {string|null} otherBranch its branch, unless that is the current one
 */

/** @param {Send} send */
export function createTable(send) {
  const node = mount(html`<div class="st-table" hidden></div>`);

  /**
   * @param {Row} row
   * @param {number|null} selected
   */
  function row({ activity: { position, servers, arrived }, step, sent_us, branch, otherBranch }, selected) {
    const show = () =>
      send(
        otherBranch ? { type: "branch", branch: otherBranch } : { type: "select", selection: eventSelection(position) },
      );
    const flight = arrived
      ? t("{type} from {from}, sent {seconds}", {
        type: arrived.type,
        from: arrived.from,
        seconds: seconds(sent_us ?? arrived.sent.time_us),
      })
      : "";
    const says = guard([step], () => narrate(step).join(" "));
    return html`
      <tr aria-current="${selected === position && !otherBranch && "true"}">
        <th scope="row" class="num">${seconds(step.time_us)}</th>
        ${branch && html`<td>${branch}</td>`}
        <td>${enumeration(servers)}</td>
        <td><button type="button" @click="${show}">${says}</button></td>
        <td class="faint">${flight}</td>
      </tr>
    `;
  }

  return {
    node,
    /**
     * @param {Row[]} found
     * @param {{from_us: number, to_us: number}} range
     * @param {number|null} selected
     */
    update(found, range, selected) {
      const branch = found[0]?.branch ? [t("Branch")] : [];
      const head = [t("Time"), ...branch, t("Server"), tc("rows what", "What happened"), t("Message")].map((text) =>
        html`<th scope="col">${text}</th>`
      );
      const body = repeat(found.slice(0, MAX_ROWS), ({ step }) => step, (one) => row(one, selected));
      const note = found.length === 0 ? t("Nothing happened in this time range") : found.length > MAX_ROWS &&
        t("{n:more event|more events}; scroll the drawing to see them", { n: found.length - MAX_ROWS });
      const content = html`
        <table>
          <caption>${t("Events from {from} to {to} s", {
            from: seconds(range.from_us, 1),
            to: seconds(range.to_us, 1),
          })}</caption>
          <thead>
            <tr>${head}</tr>
          </thead>
          <tbody>${body}</tbody>
        </table>
        ${note && html`<p class="muted">${note}</p>`}
      `;
      render(content, node);
    },
  };
}
