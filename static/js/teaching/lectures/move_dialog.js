// The dialog for moving a class to another scenario.

/** @import { LectureDocument } from "../../generated/lecture_frames.js" */
/** @import { AssignmentDocument } from "../../generated/assignments.js" */
/** @import { OpenLecture } from "../../generated/material.js" */
/** @import { Offer, Offered } from "./scenarios.js" */

import { html } from "../../page/html.js";
import { isProjecting } from "../../page/projector.js";
import { muted } from "../shared/templates.js";
import { scenarioTitle } from "./document.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { count } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { ask } from "../../api/client.js";
import { lecturePath } from "../shared/addresses.js";
import { nextOf, nextPlanned, offerOf, placeOf, plannedIn, valueOf } from "./scenarios.js";
import { showFormDialog } from "../shared/dialog.js";

/** @param {number} n */
const describeFollowers = (n) =>
  n === 0
    ? t("Nobody is following. New members join the new scenario.")
    : t("{n:student who is|students who are} following will move immediately.", { n });

/**
 * Describe the members and the answers that a move would interrupt.
 * @param {LectureDocument} known
 */
function warnings({ head, splits }) {
  const isUndecided = splits.some(({ own, answered, bars, came_true }) =>
    !own && answered > 0 && !came_true && bars.every(({ right }) => right === null)
  );
  return [
    head.exploring > 0 &&
    t("{n:student|students} exploring alone can finish first. Their page shows where the class is.", {
      n: head.exploring,
    }),
    isUndecided && t("One question has no outcome. Its answers are saved but don't earn points."),
    head.control_name && t("{name} loses control.", { name: head.control_name }),
  ].flatMap((says) => says || []);
}

/**
 * Describe how a move would affect the members and their work.
 * @param {LectureDocument} known
 */
const consequences = (known) => [
  describeFollowers(known.head.following),
  ...warnings(known),
  t("All answers and goals so far are saved and count in the gradebook and the traces. The table shows the new scenario."),
  t("The class's run stops here and is saved in the traces. If you come back, the scenario starts over."),
];

/** @param {string[]} items */
const drawEffects = (items) =>
  items.length > 0 && html`<ul aria-label="${t("What happens")}">${items.map((says) => html`<li>${says}</li>`)}</ul>`;

/**
 * @param {Offered[]} lessons
 * @param {string[]} planned
 * @param {string} now
 * @param {string} chosen
 */
function options(lessons, planned, now, chosen) {
  /**
   * @param {string[][]} pairs values and titles
   * @param {boolean} maySelect
   */
  const entries = (pairs, maySelect) =>
    pairs.map(([value, title]) => {
      const label = value === now ? t("{title} (start again)", { title }) : title;
      return html`<option value="${value}" ?selected="${maySelect && value === chosen}">${label}</option>`;
    });
  const groups = lessons.map(({ id, title, scenarios }) => {
    const pairs = scenarios.map((one) => [valueOf({ lesson: id, scenario: one.id }), one.title]);
    return html`<optgroup label="${title}">${entries(pairs, !planned.includes(chosen))}</optgroup>`;
  });
  const own = entries(planned.map((value) => [value, offerOf(lessons, value)?.title ?? value]), true);
  return html`
    ${own.length > 0 && html`<optgroup label="${t("This lecture")}">${own}</optgroup>`}
    ${groups}${entries([["", t("Sandbox")]], true)}
  `;
}

/**
 * Return the homework in which a scenario is graded.
 * @param {AssignmentDocument[]} assignments
 * @param {string} value
 */
const homeworkWith = (assignments, value) =>
  assignments.find(({ kind, options: { lesson, scenarios } }) =>
    kind === "homework" && /** @type {string[]} */ (scenarios).some((scenario) => `${lesson}/${scenario}` === value)
  );

/** @param {Offer & {lesson: string}|null} offer null for the sandbox */
function drawOffer(offer) {
  if (!offer) return html`<b>${t("Five servers.")}</b>${" "}${t("No steps, goals or questions.")}`;
  const { lesson, title, summary, minutes, goals, questions } = offer;
  // An example has only a title, and its goals are its notes.
  const isExample = summary === title;
  const details = clauses([
    t("{n} min", { n: count(minutes) }),
    !isExample && t("{goals:goal|goals}", { goals }),
    questions > 0 && t("{questions:question|questions}", { questions }),
  ]);
  return html`<b>${t("{lesson}: {details}.", { lesson, details })}</b>${" "}${!isExample && summary}`;
}

/**
 * @param {string} id
 * @param {LectureDocument} known
 * @param {Offered[]} lessons
 * @param {AssignmentDocument[]} assignments of its course
 * @param {string[]} seen the scenarios that the class has seen
 */
function createFields(id, known, lessons, assignments, seen) {
  const { lesson, scenario } = known.lesson;
  const now = lesson && scenario ? valueOf({ lesson, scenario }) : "";
  const planned = plannedIn(assignments.find(({ target }) => target === id)?.options ?? {})
    .filter((value) => offerOf(lessons, value));
  // A presenter who can't see the plan doesn't know what follows an example.
  const next = now && !offerOf(lessons, now) ? null : nextOf(lessons, known.lesson);
  const proposed = planned.length > 0 ? nextPlanned(planned, now, seen) : next ? valueOf(next) : "";
  let chosen = proposed;
  const choose = (/** @type {{target: HTMLSelectElement}} */ { target }) => chosen = target.value;
  const isPlanOver = planned.length > 0 && proposed === "";

  /** @param {unknown} description */
  function drawChoice(description) {
    const title = homeworkWith(assignments, chosen)?.title;
    return html`
      <div class="move-f">
        <label for="move-to">${t("To")}</label>
        <select class="input" id="move-to" aria-describedby="move-says" @input="${choose}">
          ${options(lessons, planned, now, proposed)}
        </select>
        <p id="move-says" role="status">
          ${description}${" "}
          <strong>${title && t("It is graded in “{title}”, so the class would see the answers.", { title })}</strong>
        </p>
      </div>
    `;
  }

  const onDesk = () =>
    html`
      ${muted(t("The class is at {title}.", { title: scenarioTitle(known.lesson) }))}
      ${isPlanOver && muted(t("No more scenarios are planned for this lecture."))}
      ${drawChoice(drawOffer(offerOf(lessons, chosen)))}
      <h3>${t("What happens")}</h3>
      ${drawEffects(consequences(known))}
    `;
  const onProjector = () => [
    drawChoice(chosen ? t("Page Down goes there. Page Up stays here.") : t("Page Up closes this.")),
    drawEffects(warnings(known)),
  ];
  const form = isProjecting()
    ? {
      title: isPlanOver ? t("No more scenarios are planned") : t("Next scenario"),
      fields: onProjector,
      className: proposed ? "projected has-next" : "projected",
    }
    : { title: t("Take the class to another scenario"), fields: onDesk };
  return { ...form, place: () => placeOf(chosen) };
}

/**
 * Return a course's published material. A student who was made a presenter may not list it.
 * @param {string|null|undefined} course
 */
async function fetchCourseLessons(course) {
  /** @type {import("../../generated/material.js").MaterialSummary[]} */
  const material = course ? await ask("GET", `/courses/${course}/material`).catch(() => []) : [];
  return material.flatMap(({ lesson }) => lesson ?? []);
}

/**
 * Return a course's assignments, if the presenter may list them.
 * @param {string|null|undefined} course
 * @returns {Promise<AssignmentDocument[]>}
 */
const fetchAssignments = async (course) =>
  course ? await ask("GET", `/courses/${course}`).then(({ assignments }) => assignments, () => []) : [];

/**
 * Return what a lecture's staff know about it. Only this names the course of a lecture that was started without one.
 * @param {string} id
 * @returns {Promise<OpenLecture|undefined>}
 */
export async function fetchOpenLecture(id) {
  const lectures = /** @type {OpenLecture[]} */ (await ask("GET", "/lectures").catch(() => []));
  return lectures.find(({ running }) => running === id);
}

/**
 * Open the dialog. The server notifies all members of the move.
 * @param {string} id of the lecture
 * @param {LectureDocument} known
 * @throws {ApiError} if the catalogue cannot be loaded
 */
export async function openMove(id, known) {
  const lecture = await fetchOpenLecture(id);
  const course = known.head.course ?? lecture?.course;
  const [all, own, assignments] = await Promise.all([
    ask("GET", "/lessons"),
    fetchCourseLessons(course),
    fetchAssignments(course),
    fetchSheet("lecture_move"),
  ]);
  const lessons = /** @type {Offered[]} */ ([...all, ...own]).filter(({ broken }) => !broken);
  const { title, place, ...form } = createFields(id, known, lessons, assignments, lecture?.presented ?? []);
  showFormDialog(title, {
    ...form,
    cancel: t("Stay here"),
    submit: t("Take the class there"),
    onSubmit: () => ask("POST", lecturePath(id, "/room"), place()),
  });
}
