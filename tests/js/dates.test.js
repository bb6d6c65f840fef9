// Dates in a course's time zone, and the time that is left until a deadline.

import assert from "node:assert/strict";

import { setClock } from "../../static/js/page/server_clock.js";
import { describeDeadline } from "../../static/js/practice/deadline.js";
import * as dates from "../../static/js/words/dates.js";

const utc = (/** @type {string} */ text) => Date.parse(`${text}Z`) / 1000;
const plain = (/** @type {string} */ text) => text.replaceAll(/\s/g, " ");

/**
 * @param {string} zone
 * @param {() => void} check
 */
function inZone(zone, check) {
  dates.setTimeZone(zone);
  try {
    check();
  } finally {
    dates.setTimeZone("");
  }
}

Deno.test("typed dates are read in the course's zone, also when its clocks change", () => {
  for (
    const [zone, typed, expected] of [
      ["America/New_York", "2027-03-13T10:00", "2027-03-13T15:00"],
      ["America/New_York", "2027-03-14T10:00", "2027-03-14T14:00"],
      ["America/New_York", "2027-11-07T01:30", "2027-11-07T05:30"],
      ["Australia/Lord_Howe", "2027-04-04T10:00", "2027-04-03T23:30"],
      ["Asia/Kathmandu", "2027-01-01T00:00", "2026-12-31T18:15"],
      ["UTC", "2027-01-01T00:00", "2027-01-01T00:00"],
    ]
  ) {
    inZone(zone, () => assert.deepEqual([dates.dateIn(typed), dates.typedDate(utc(expected))], [utc(expected), typed]));
  }
  inZone("America/New_York", () => {
    assert.equal(dates.typedDate(dates.dateIn("2027-03-14T02:30")), "2027-03-14T03:30");
    assert.equal(dates.typedDate(dates.inAWeek(utc("2027-03-11T03:00") * 1000)), "2027-03-17T23:59");
    assert.equal(dates.dateIn(""), null);
  });
});

Deno.test("every date names its zone", () => {
  const time = utc("2027-01-08T04:59");
  inZone("America/New_York", () => {
    assert.deepEqual([dates.shownDate(time), dates.shownDay(time), dates.shownTimestamp(time)].map(plain), [
      "Thu, Jan 7, 11:59 PM EST",
      "Jan 7, 2027, EST",
      "Jan 7, 2027, 11:59 PM EST",
    ]);
  });
});

Deno.test("a zone that the browser does not know is replaced by its own", () => {
  const own = [dates.zoneName(), dates.shownDeadline(0)];
  inZone("Mars/Olympus", () => assert.deepEqual([dates.zoneName(), dates.shownDeadline(0)], own));
});

Deno.test("the next deadline is counted down by the server's clock, with a warning before it", () => {
  const now = utc("2041-01-08T12:00");
  /**
   * @param {number|null} due seconds from now
   * @param {number|null} closes
   */
  function describe(due, closes, open = true) {
    setClock(now * 1000);
    const lateness = due !== null && due < 0 ? { days_late: 1, kept: 0.9 } : { days_late: 0, kept: 1 };
    const next = describeDeadline({ due: due && now + due, closes: closes && now + closes, open, ...lateness });
    return next && `${next.left} | ${next.date} | ${next.warning}`;
  }
  assert.match(`${describe(300_000, 300_000)}`, /^3 days left \| Closes .* \| $/);
  assert.match(`${describe(7_230, null)}`, /^2 h 0 min left \| Due .* \| $/);
  assert.match(`${describe(290, 290)}`, /^4 min \d+ s left \| Closes .* closes within 5 minutes/);
  assert.match(`${describe(50, 9_000)}`, /\| Due .* due within 1 minute\./);
  assert.match(`${describe(-50, 9_030)}`, /^2 h 30 min left \| It was due .* Closes /);
  assert.match(`${describe(-50, null)}`, /is late and loses 10% of its points/);
  assert.match(`${describe(-1, -1)}`, /^0 min 0 s left .* Time is up/);
  assert.deepEqual([describe(null, null), describe(50, 50, false)], [null, null]);
});
