// The assignments that a new course starts with, from a plan or an earlier course, as an editable schedule.
// It has wall times, which become times in the course's zone when the course is created.

/** @import { Course, ListedCourse } from "../../generated/course.js" */
/** @import { Entry, Planned } from "./calendar.js" */

import { ask } from "../../api/client.js";
import { button } from "../../page/buttons.js";
import { classes, html } from "../../page/html.js";
import {
  fromWallTime,
  shownDate,
  shownWeekday,
  startOfDay,
  toWallTime,
  typedWallTime,
  wallTimeIn,
  zoneName,
} from "../../words/dates.js";
import { checkbox, control, field, fieldId, fieldRow, foldedFields } from "../shared/fields.js";
import { byId } from "../shared/form.js";
import { KIND_LABELS } from "./labels.js";
import { t } from "../../words/translate.js";
import { count } from "../../words/numbers.js";
import {
  addDays,
  byDate,
  datePlanned,
  datesOf,
  daysBetween,
  isWeekend,
  mainDate,
  mapDates,
  shift,
  weekday,
} from "./calendar.js";
import { factLine } from "./templates.js";

/** @typedef {{title: string, assignments: (Planned & {hours: number|null})[]}} Plan */
/** @typedef {{entryFrom: (firstDay: string) => Entry, hours: number|null}} Source what a row is made from */

/** @param {number} hours */
const describeHours = (hours) =>
  hours < 1
    ? t("about {n} min", { n: count(Math.ceil(hours * 12) * 5) })
    : t("about {n} h", { n: count(Math.round(hours * 2) / 2) });

/**
 * Return the next day that is a given day of the week, for a date field.
 * @param {number} wanted
 */
function nextWeekday(wanted) {
  const now = toWallTime(Date.now() / 1000);
  return typedWallTime(addDays(now, (wanted - weekday(now) + 6) % 7 + 1)).slice(0, 10);
}

/** The state of one assignment's row. Its dates follow the first day until the instructor changes them. */
class Row {
  isIncluded = true;
  isEdited = false;

  /**
   * @param {Source} source
   * @param {string} firstDay
   */
  constructor(source, firstDay) {
    this.source = source;
    /** The assignment before its date was typed. */
    this.entry = source.entryFrom(firstDay);
    this.date = typedWallTime(mainDate(this.entry));
    this.points = String(this.entry.weights.total ?? "");
    this.needsDate = this.date !== "";
  }

  /** @param {Entry} entry */
  reset(entry) {
    this.entry = entry;
    this.date = typedWallTime(mainDate(entry));
  }

  /**
   * The assignment at the date in the field. Its other dates keep their distance.
   * @returns {Entry}
   */
  get typed() {
    const { entry } = this;
    const [planned, chosen] = [mainDate(entry), wallTimeIn(this.date)];
    const moved = shift(entry, planned ?? chosen ?? 0, chosen ?? planned ?? 0);
    if (entry.kind === "lecture") return { ...moved, options: { ...moved.options, starts: chosen } };
    return { ...moved, due: chosen, closes: planned !== null && entry.closes === planned ? chosen : moved.closes };
  }

  /** The assignment as it is sent to the server. */
  get value() {
    const { entry, typed, points } = this;
    const { total: _, ...weights } = entry.weights;
    return {
      ...typed,
      accept_late: entry.due === null ? entry.kind !== "quiz" || typed.due === null : entry.closes !== entry.due,
      weights: points === "" ? weights : { ...weights, total: Number(points) },
    };
  }
}

/**
 * Move the later rows as far as a row was moved. When a gap is inserted, what opens before it stays.
 * @param {Row} row
 * @param {Row[]} later
 */
function moveLater(row, later) {
  const [from, to] = [Number(mainDate(row.entry)), Number(wallTimeIn(row.date))];
  row.reset(row.typed);
  for (const each of later) {
    each.isEdited = true;
    each.reset(shift(each.typed, from, to, to > from ? startOfDay(from) : -Infinity));
  }
  byId(fieldId(row, "date")).focus();
}

/**
 * @param {Row} row
 * @param {string} firstDay
 * @param {string} zone
 */
function dateWarning({ entry, date, isIncluded }, firstDay, zone) {
  const chosen = wallTimeIn(date);
  if (chosen === null || !isIncluded) return null;
  const isOverdue = fromWallTime(chosen, zone) * 1000 < Date.now() && entry.kind !== "lecture";
  if (isOverdue) return t("This date has passed, so everyone's work will be marked missing.");
  return date < firstDay && t("This is before the first day.");
}

/**
 * @param {Row} row
 * @param {Row[]} later
 * @param {string} firstDay
 * @param {string} zone
 */
function scheduleRow(row, later, firstDay, zone) {
  const { typed: { kind, title, opens, options }, source: { hours } } = row;
  const [planned, chosen] = [mainDate(row.entry), wallTimeIn(row.date)];
  const isMoved = planned !== null && chosen !== null && daysBetween(planned, chosen) !== 0;
  const disabled = !row.isIncluded;
  const facts = factLine([
    KIND_LABELS[kind],
    hours && (kind === "lecture" ? t("then {time} of reading", { time: describeHours(hours) }) : describeHours(hours)),
    opens !== null && t("Opens {date}", { date: shownDate(fromWallTime(opens, zone), zone) }),
    kind === "project" && options.source !== "gradescope" &&
    (options.trust_reports
      ? t("scores are unverified until you test the code")
      : t("no scores until you test the code")),
  ]);
  const date = control(row, "date", {
    type: "datetime-local",
    required: row.needsDate,
    disabled,
    "aria-label": kind === "lecture" ? t("Date of {title}", { title }) : t("Due date of {title}", { title }),
    onInput: () => row.isEdited = true,
  });
  const pointsLabel = t("Points for {title}", { title });
  return html`
    <li>
      ${checkbox(title, row, "isIncluded")}
      <span class="faint">${facts}</span>
      <span class="${classes("schedule-day", chosen && isWeekend(chosen) && "weekend")}">
        ${chosen && shownWeekday(chosen)}
      </span>
      ${date}${control(row, "points", { type: "number", min: 0.01, disabled, "aria-label": pointsLabel })}
      <span class="field-h field-warning">${dateWarning(row, firstDay, zone)}</span>
      ${isMoved && button(t("Move all later ones too"), () => moveLater(row, later), { look: "sm", subject: title })}
    </li>
  `;
}

/** @param {Row[]} rows those that are included */
function summarize(rows) {
  const points = rows.reduce((sum, row) => sum + Number(row.points), 0);
  const hours = rows.reduce((sum, row) => sum + (row.source.hours ?? 0), 0);
  const size = t("{n:assignment|assignments}, {points}.", {
    n: rows.length,
    points: t("{n:point|points}", { n: Math.round(points * 100) / 100 }),
  });
  const work = t(
    "Besides the lectures, expect {time} of work per student. This estimate isn't based on real students.",
    { time: describeHours(hours) },
  );
  return hours > 0 ? `${size} ${work}` : size;
}

/**
 * Create the fields that choose and edit a new course's assignments.
 * @param {Plan[]} plans
 * @param {ListedCourse[]} courses those that can be copied
 * @param {string|null} copied the ID of the course to select
 * @param {() => string} zone return the time zone that is chosen for the new course
 * @param {(course: Course|null) => void} onLoad called when the course to copy has been fetched, or with null if that
 *   failed
 */
export function createSchedule(plans, courses, copied, zone, onLoad) {
  const choices = [
    ...plans.map(({ title }, index) => [`plan/${index}`, title]),
    ...courses.map(({ id, title }) => [`copy/${id}`, t("A copy of “{title}”", { title })]),
    ["empty", t("An empty course")],
  ];
  const state = { source: courses.some(({ id }) => id === copied) ? `copy/${copied}` : choices[0][0], firstDay: "" };
  /** @type {Row[]} */
  let rows = [];
  let hasDates = false;
  let failure = "";
  /** Whether the copied course has no time zone, so that its dates are read in the chosen one. */
  let isZoneAssumed = false;
  const included = () => rows.filter((row) => row.isIncluded);
  const rowsFrom = (/** @type {Source[]} */ sources) =>
    sources.map((source) => new Row(source, state.firstDay)).sort((a, b) => byDate(a.entry, b.entry));

  async function load() {
    const chosen = state.source;
    const [type, id] = chosen.split("/");
    const planned = type === "plan" ? plans[Number(id)].assignments : [];
    state.firstDay ||= typedWallTime(toWallTime(Date.now() / 1000, zone())).slice(0, 10);
    hasDates = type === "plan";
    isZoneAssumed = false;
    rows = rowsFrom(planned.map((each) => ({ entryFrom: (day) => datePlanned(each, day), hours: each.hours })));
    if (type !== "copy") return;
    const course = /** @type {Course} */ (await ask("GET", `/courses/${id}`));
    if (state.source !== chosen) return;
    isZoneAssumed = !course.time_zone;
    const entries = course.assignments.map((each) =>
      mapDates(each, (time) => toWallTime(time, course.time_zone || zone()))
    );
    const first = Math.min(...entries.flatMap(datesOf));
    hasDates = first !== Infinity;
    if (hasDates) state.firstDay = nextWeekday(weekday(first));
    rows = rowsFrom(entries.map((each) => ({
      entryFrom: (day) => shift(each, first, Number(wallTimeIn(`${day}T12:00`))),
      hours: null,
    })));
    onLoad(course);
  }
  /** @type {Promise<void>} */
  let loading;
  function reload() {
    failure = "";
    loading = load();
    loading.catch((error) => {
      failure = error.message;
      onLoad(null);
    });
  }
  function followFirstDay() {
    for (const row of rows) if (state.firstDay && !row.isEdited) row.reset(row.source.entryFrom(state.firstDay));
  }
  reload();
  function table() {
    const hint = t("Each row shows a lecture date or due date, and the points. All times are in {zone}.", {
      zone: zoneName(zone()),
    });
    return html`
      <div>
        <p class="field-h">${hint}</p>
        <ul class="schedule" aria-label="${t("Schedule")}">
          ${rows.map((row, at) => scheduleRow(row, rows.slice(at + 1), state.firstDay, zone()))}
        </ul>
      </div>
    `;
  }
  /** Return the text that stands for the schedule while it is folded, with a warning if a row has one. */
  function status() {
    const n = rows.filter((row) => dateWarning(row, state.firstDay, zone())).length;
    const warning = n > 0 && t("Check the schedule: {n:date has|dates have} a warning.", { n });
    return html`
      <div role="status">
        <p class="field-h">${rows.length > 0 ? summarize(included()) : failure}</p>
        ${warning && html`<p class="field-h field-warning">${warning}</p>`}
      </div>
    `;
  }
  const hint = t("The other dates move with it, except the ones you've changed.");
  return {
    followZone: () => isZoneAssumed && reload(),
    fields: () => [
      fieldRow(
        field(t("Start with"), state, "source", { choices, onInput: reload }),
        hasDates && field(t("First day"), state, "firstDay", { type: "date", hint, onChange: followFirstDay }),
      ),
      status(),
      rows.length > 0 && foldedFields(t("Schedule and points"), false, table()),
    ],
    /** Return the route that creates the course, its assignments, and their last date. */
    async values() {
      await loading;
      const [type, id] = state.source.split("/");
      const assignments = included().map((row) => mapDates(row.value, (wall) => fromWallTime(wall, zone())));
      const path = type === "copy" ? `/courses/${id}/copy` : "/courses";
      return { path, assignments, last: Math.max(0, ...assignments.flatMap(datesOf)) };
    },
  };
}
