// The lab in which a presenter watches a student's run. Its address has no key, so the browser's history keeps none.

import { ask } from "../../api/client.js";
import { dashboardOf, lecturePath } from "../shared/addresses.js";
import { NoRoom } from "../../room/session.js";
import { t } from "../../words/translate.js";

/**
 * Return the seat for watching a private room.
 * @param {string} wanted such as LECTURE.ROOM
 * @returns {Promise<import("../../room/session.js").Seat>}
 * @throws {NoRoom}
 */
export async function seatToWatch(wanted) {
  const [id, room] = wanted.split(".");
  const instead = { href: dashboardOf(id), says: t("Dashboard") };
  /** @type {{rows?: import("../../generated/lecture_frames.js").Row[]}} */
  const { rows } = await ask("GET", lecturePath(id)).catch((error) => {
    throw new NoRoom(error.fullMessage, false, instead);
  });
  const seat = rows?.find((row) => row.seat?.room === room)?.seat;
  if (!seat) throw new NoRoom(t("This run can't be watched now. Open it from the dashboard again."), false, instead);
  return seat;
}
