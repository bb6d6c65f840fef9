// The picture of a series of configurations: one row for each group of voters, and one column for each server.

import { classes, html, icon } from "../../page/html.js";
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
  const heads = servers.map((name, i) =>
    html`<span role="columnheader"><b>${name}</b>${" "}<small>${notes[i]}</small></span>`
  );
  const label = t("The members of each configuration");
  const table = html`
    <div class="members" role="table" aria-label="${label}" .style="--columns: ${servers.length}">
      <div class="members-row members-head" role="row">
        <span class="members-label" role="columnheader"><span class="vh">${tc("members", "configuration")}</span></span>
        ${heads}
      </div>
      ${rows.map(drawRow)}
    </div>
  `;
  return { draw: () => table };
}

/** @param {MembersRow} row */
function drawRow({ label, seats, note, fails }) {
  const count = note && html`<small>${icon(fails ? "cross" : "check")}${note}</small>`;
  const absent = html`<span class="vh">${tc("members", "not included")}</span>`;
  const cells = seats.map((seat) =>
    html`<span class="members-seat" role="cell" data-seat="${seat}">${seat ? SEAT_LABELS[seat] : absent}</span>`
  );
  return html`
    <div class="${classes("members-row", fails && "fails")}" role="row">
      <span class="members-label" role="rowheader"><b>${label}</b>${" "}${count}</span>${cells}
    </div>
  `;
}
