// The assignments that a new course starts with, from a plan or an earlier course, as an editable schedule.

/** @import { Course, ListedCourse } from "../shared/documents.js" */
/** @import { Entry, Planned } from "./calendar.js" */

import { ask } from "../../api/client.js";
import { addDays, dateIn, daysBetween, shownDate, shownWeekday, typedDate } from "../../words/dates.js";
import { el } from "../../page/elements.js";
import { KIND_LABELS } from "./labels.js";
import { t } from "../../words/translate.js";
import { count } from "../../words/numbers.js";
import { button } from "../shared/parts.js";
import { byDate, datePlanned, datesOf, isWeekend, mainDate, shift, weekday } from "./calendar.js";
import { checkbox, field, fieldRow, numberIn, numberInput, select, textInput } from "./forms.js";

/** @typedef {{title: string, assignments: (Planned & {hours: number|null})[]}} Plan */
/** @typedef {{entryFrom: (firstDay: string) => Entry, hours: number|null}} Source what a row is made from */

const MONDAY = 1;

/** @param {number} hours */
const describeHours = (hours) =>
  hours < 1
    ? t("about {n} min", { n: count(Math.ceil(hours * 12) * 5) })
    : t("about {n} h", { n: count(Math.round(hours * 2) / 2) });

/** Return the next day that is a given day of the week, for a date field. @param {number} wanted */
function nextWeekday(wanted) {
  const now = Date.now() / 1000;
  return typedDate(addDays(now, (wanted - weekday(now) + 6) % 7 + 1)).slice(0, 10);
}

/**
 * Create the row of one assignment. Its dates follow the first day until the instructor changes them.
 * @param {Source} source
 * @param {HTMLInputElement} firstDay
 * @param {(from: number, to: number) => void} moveLater
 */
function scheduleRow({ entryFrom, hours }, firstDay, moveLater) {
  /** The assignment before its date was typed. */
  let entry = entryFrom(firstDay.value);
  let isEdited = false;
  const { kind, title } = entry;
  const isLecture = kind === "lecture";
  const included = checkbox(title, true);
  const date = textInput({
    type: "datetime-local",
    required: mainDate(entry) !== null,
    max: "2999-12-31T23:59",
    "aria-label": isLecture ? t("Date of {title}", { title }) : t("Due date of {title}", { title }),
    on: { input: () => void (isEdited = true) },
  });
  const points = numberInput(entry.weights.total, { min: 0.01, "aria-label": t("Points for {title}", { title }) });
  const facts = el("span", { class: "faint" });
  const day = el("span", { class: "schedule-day" });
  const notice = el("span", { class: "field-h field-warning" });
  const moveLabel = t("Move all later ones too");
  const moveButton = button(moveLabel, () => {
    const [from, to] = [Number(mainDate(entry)), Number(dateIn(date.value))];
    show(typed());
    moveLater(from, to);
    date.focus();
  }, { class: "btn sm", "aria-label": `${moveLabel}: ${title}` });

  /** Return the assignment at the date in the field. Its other dates keep their distance. @returns {Entry} */
  function typed() {
    const [planned, chosen] = [mainDate(entry), dateIn(date.value)];
    const moved = shift(entry, planned ?? chosen ?? 0, chosen ?? planned ?? 0);
    if (isLecture) return { ...moved, options: { ...moved.options, starts: chosen } };
    return { ...moved, due: chosen, closes: planned !== null && entry.closes === planned ? chosen : moved.closes };
  }
  function value() {
    const { total: _, ...weights } = entry.weights;
    const assignment = typed();
    return {
      ...assignment,
      accept_late: entry.due === null ? kind !== "quiz" || assignment.due === null : entry.closes !== entry.due,
      weights: points.value === "" ? weights : { ...weights, total: points.valueAsNumber },
    };
  }
  function update() {
    const [{ opens }, planned, chosen] = [typed(), mainDate(entry), dateIn(date.value)];
    const opening = opens !== null && t("Opens {date}", { date: shownDate(opens) });
    const trust = kind === "project" && entry.options.source !== "gradescope" &&
      t("scores are unchecked until you test the code");
    facts.textContent = [KIND_LABELS[kind], hours && describeHours(hours), opening, trust].filter(Boolean).join(" · ");
    day.textContent = chosen === null ? "" : shownWeekday(chosen);
    day.classList.toggle("weekend", chosen !== null && isWeekend(chosen));
    date.disabled = points.disabled = !included.input.checked;
    notice.textContent = chosen === null || date.disabled
      ? ""
      : chosen * 1000 < Date.now() && !isLecture
      ? t("This date has passed, so everyone will be missing.")
      : date.value < firstDay.value
      ? t("This is before the first day.")
      : "";
    moveButton.hidden = planned === null || chosen === null || daysBetween(planned, chosen) === 0;
  }
  /** @param {Entry} next */
  function show(next) {
    entry = next;
    date.value = typedDate(mainDate(entry));
    update();
  }
  show(entry);
  return {
    node: el("li", { on: { input: update } }, included.node, facts, day, date, points, notice, moveButton),
    values: () => (included.input.checked ? [value()] : []),
    points: () => (included.input.checked ? numberIn(points) ?? 0 : 0),
    hours: () => (included.input.checked ? hours ?? 0 : 0),
    followFirstDay: () => (isEdited ? update() : show(entryFrom(firstDay.value))),
    /** Move with an earlier row. When a gap is inserted, what opens before it stays. @param {number} from @param {number} to */
    move(from, to) {
      isEdited = true;
      show(shift(typed(), from, to, to > from ? new Date(from * 1000).setHours(0, 0, 0, 0) / 1000 : -Infinity));
    },
  };
}

/**
 * Create the fields that choose and edit a new course's assignments.
 * @param {Plan[]} plans
 * @param {ListedCourse[]} courses those that can be copied
 * @param {string|null} copied the ID of the course to select
 * @param {(course: Course) => void} onCopy called when a course is selected
 */
export function scheduleFields(plans, courses, copied, onCopy) {
  const source = select([
    ...plans.map(({ title }, index) => [`plan/${index}`, title]),
    ...courses.map(({ id, title }) => [`copy/${id}`, t("A copy of “{title}”", { title })]),
    ["empty", t("An empty course")],
  ], `copy/${copied}`);
  const firstDay = textInput({ type: "date", max: "2999-12-31" });
  const dayField = field(t("First day"), firstDay, t("The dates move with it, except those that you have changed."));
  const list = el("ul", { class: "schedule", "aria-label": t("Schedule") });
  const summary = el("p", { class: "field-h", role: "status" });
  /** @type {ReturnType<typeof scheduleRow>[]} */
  let rows = [];

  function summarize() {
    const points = t("{n:point|points}", {
      n: Math.round((rows.reduce((sum, row) => sum + row.points(), 0)) * 100) / 100,
    });
    summary.textContent = rows.length === 0 ? "" : t(
      "{n:assignment|assignments}, {points}. Each row has a lecture's date or a due date, and the points.",
      { n: rows.flatMap((row) => row.values()).length, points },
    );
    const hours = rows.reduce((sum, row) => sum + row.hours(), 0);
    if (hours > 0) {
      summary.append(
        " ",
        t("Besides the lectures, expect {time} of work for each student. No students have been timed.", {
          time: describeHours(hours),
        }),
      );
    }
  }
  /** @param {Source[]} sources */
  function draw(sources) {
    rows = sources
      .toSorted((a, b) => byDate(a.entryFrom(firstDay.value), b.entryFrom(firstDay.value)))
      .map((each, at) =>
        scheduleRow(each, firstDay, (from, to) => rows.slice(at + 1).forEach((row) => row.move(from, to)))
      );
    list.replaceChildren(...rows.map(({ node }) => node));
    summarize();
  }
  async function load() {
    const chosen = source.value;
    const [type, id] = chosen.split("/");
    const planned = type === "plan" ? plans[Number(id)].assignments : [];
    firstDay.value ||= nextWeekday(MONDAY);
    dayField.hidden = type !== "plan";
    draw(planned.map((each) => ({ entryFrom: (day) => datePlanned(each, day), hours: each.hours })));
    if (type !== "copy") return;
    const course = /** @type {Course} */ (await ask("GET", `/courses/${id}`));
    if (source.value !== chosen) return;
    const first = Math.min(...course.assignments.flatMap(datesOf));
    dayField.hidden = first === Infinity;
    if (!dayField.hidden) firstDay.value = nextWeekday(weekday(first));
    onCopy(course);
    draw(
      course.assignments.map((each) => ({
        entryFrom: (day) => shift(each, first, Number(dateIn(`${day}T12:00`))),
        hours: null,
      })),
    );
  }
  /** @type {Promise<void>} */
  let loading;
  function reload() {
    loading = load();
    loading.catch((error) => void (summary.textContent = error.message));
  }
  source.addEventListener("change", reload);
  firstDay.addEventListener("change", () => firstDay.value && rows.forEach((row) => row.followFirstDay()));
  list.addEventListener("input", summarize);
  reload();
  return {
    nodes: [fieldRow(field(t("Start with"), source), dayField), el("div", {}, list, summary)],
    /** Return the route that creates the course, its assignments, and their last date. */
    async values() {
      await loading;
      const [type, id] = source.value.split("/");
      const assignments = rows.flatMap((row) => row.values());
      const path = type === "copy" ? `/courses/${id}/copy` : "/courses";
      return { path, assignments, last: Math.max(0, ...assignments.flatMap(datesOf)) };
    },
  };
}
