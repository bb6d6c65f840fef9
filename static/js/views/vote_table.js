// The table of “Who can be elected?”, with a row for each candidate and a column for each voter.

import { classes, html, icon } from "../page/html.js";
import { t } from "../words/translate.js";

/**
 * @param {{server: string, voters: string[], can_win_now: boolean, voters_now: string[]}[]} candidates
 * @param {object} options
 * @param {string} options.caption
 * @param {string} options.later the name for the votes that a candidate cannot get now
 * @param {string[]} [options.down] the servers to mark as down. If there are any, those votes get a total too
 */
export function voteTable(candidates, { caption, later, down = [] }) {
  const ids = candidates.map(({ server }) => server);
  const vote = html`<td>${icon("check")}<span class="vh">${t("vote granted")}</span></td>`;
  const laterVote = html`<td class="vote-later">(${icon("check")})<span class="vh">${later}</span></td>`;
  const rows = candidates.map(({ server, voters, can_win_now, voters_now }) =>
    html`
      <tr class="${classes(can_win_now && "wins")}">
        <th scope="row">${server}${down.includes(server) && html`<small>${t("down")}</small>`}</th>
        ${ids.map((id) => voters_now.includes(id) ? vote : voters.includes(id) ? laterVote : html`<td></td>`)}
        <td class="num">${voters_now.length}</td>
        ${down.length > 0 && html`<td class="num vote-later">(${voters.length})</td>`}
      </tr>
    `
  );
  const totals = down.length > 0 ? [t("Votes now"), later] : [t("Votes")];
  return html`
    <table class="vote-table">
      <caption>${caption}</caption>
      <thead>
        <tr>${[t("Candidate"), ...ids, ...totals].map((text) => html`<th scope="col">${text}</th>`)}</tr>
      </thead>
      <tbody>${rows}</tbody>
    </table>
  `;
}
