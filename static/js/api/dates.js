// The WebSocket over which a page learns that its assignment has closed, reopened, become late or got new dates.

/** @import { Dates } from "../generated/problems.js" */

import { Backoff } from "../page/backoff.js";
import { at } from "../page/base.js";
import { WatchedSocket } from "../page/watched_socket.js";

/** The close code that isn't retried: the user isn't a student of the assignment, or it no longer exists. */
const REFUSED = 4401;

/**
 * Call `changed` whenever the server's dates differ from those that the page shows.
 * @param {string} path the assignment's, relative to /api
 * @param {() => object|null|undefined} shown return the page's document, or nothing while it shows an error
 * @param {(dates: Dates) => unknown} changed
 */
export function watchDates(path, shown, changed) {
  const scheme = location.protocol === "https:" ? "wss" : "ws";
  const connect = () => socket.connect(`${scheme}://${location.host}${at(`/ws${path}/dates`)}`);
  const backoff = new Backoff(connect);
  const socket = new WatchedSocket({
    message(text) {
      const [dates, known] = [JSON.parse(text), shown()];
      if (dates.type === "error") return;
      backoff.reset();
      if (!known || Object.entries(known).some(([key, value]) => key in dates && dates[key] !== value)) changed(dates);
    },
    close: (code) => code === REFUSED ? backoff.reset() : backoff.schedule(),
  });
  connect();
}
