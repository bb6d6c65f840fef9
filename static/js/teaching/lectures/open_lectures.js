// The lectures that an instructor can bring a run to, and the way onto their projector.

/** @import { LectureDocument } from "../../generated/lecture_frames.js" */
/** @import { OpenLecture } from "../../generated/material.js" */

import { ApiError, ask, KEY_HINT } from "../../api/client.js";
import { readText, writeText } from "../../page/storage.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { labOf, lecturePath } from "../shared/addresses.js";
import { dialogField } from "../shared/dialog.js";
import { authenticate } from "../shared/instructor.js";

const LAST_CHOSEN = "example-lecture";
const NEW = "";
/** The lecture that this page presents, if any. */
export const presented = new URLSearchParams(location.search).get("class");

/**
 * Return the client's lectures with the likeliest first: the one on this page, the last one chosen, the running ones,
 * and then the planned ones by date.
 * @returns {Promise<OpenLecture[]>}
 */
async function fetchLectures() {
  const last = readText(LAST_CHOSEN);
  /** @param {OpenLecture} lecture */
  const rank = ({ running, assignment }) =>
    running && running === presented ? 0 : assignment === last ? 1 : running ? 2 : 3;
  /** @param {OpenLecture} lecture */
  const time = ({ running, starts }) => running ? -(starts ?? 0) : starts ?? Number.MAX_SAFE_INTEGER;
  const lectures = /** @type {OpenLecture[]} */ (await ask("GET", "/lectures"));
  return lectures.sort((a, b) => rank(a) - rank(b) || time(a) - time(b));
}

/** @returns {Promise<OpenLecture>} */
async function createLecture() {
  const date = new Date().toLocaleDateString(document.documentElement.lang, { month: "long", day: "numeric" });
  const opened = await ask("POST", "/classes", { title: t("Lecture on {date}", { date }), name: t("Instructor") });
  return /** @type {OpenLecture} */ ((await fetchLectures()).find(({ running }) => running === opened.class));
}

/** @param {OpenLecture} lecture */
export const pathOf = ({ course, assignment }) => `/courses/${course}/assignments/${assignment}`;

/** The fields with which an instructor chooses a lecture or a new one, and signs in if that is necessary. */
export class LectureChoice {
  #lectures;
  #isKnown;
  #state;

  /**
   * @param {OpenLecture[]} lectures
   * @param {boolean} isKnown whether the client has signed in with the instructor key
   */
  constructor(lectures, isKnown) {
    this.#lectures = lectures;
    this.#isKnown = isKnown;
    this.#state = { lecture: lectures[0]?.assignment ?? NEW, key: "" };
  }

  static async load() {
    const [lectures, { known }] = await Promise.all([fetchLectures(), ask("GET", "/instructor")]);
    return new LectureChoice(lectures, known);
  }

  get chosen() {
    return this.#lectures.find(({ assignment }) => assignment === this.#state.lecture);
  }

  get needsKey() {
    return !this.#isKnown && !this.chosen;
  }

  fields() {
    const entries = this.#lectures.map(({ assignment, title, course_title, running }) => [
      assignment,
      clauses([title, course_title, running ? t("running") : t("planned")]),
    ]);
    const key = { type: "password", hint: KEY_HINT, required: true, autofocus: true };
    return [
      dialogField(t("Lecture"), this.#state, "lecture", { choices: [...entries, [NEW, t("A new lecture")]] }),
      this.needsKey && dialogField(t("Instructor key"), this.#state, "key", key),
    ];
  }

  /**
   * Return the chosen lecture, which is created if it is new, or null if the instructor must choose again.
   * @returns {Promise<OpenLecture|null>}
   */
  async take() {
    if (this.needsKey) {
      await authenticate(this.#state.key);
      this.#isKnown = true;
      const count = this.#lectures.length;
      this.#lectures = await fetchLectures();
      // The key has revealed lectures, so the instructor chooses first.
      if (this.#lectures.length > count) {
        this.#state.lecture = this.#lectures[0].assignment;
        return null;
      }
    }
    const lecture = this.chosen ?? await createLecture();
    // After a refusal, the next attempt must not create another lecture.
    if (!this.chosen) this.#lectures.unshift(lecture);
    writeText(LAST_CHOSEN, this.#state.lecture = lecture.assignment);
    return lecture;
  }
}

/**
 * Start a lecture if it is only planned, let `move` take its class somewhere, and show the projector.
 * @param {OpenLecture} lecture
 * @param {(id: string, known: LectureDocument|undefined) => unknown} move
 */
export async function present(lecture, move) {
  const id = lecture.running ?? (await ask("POST", `${pathOf(lecture)}/open`, {})).path.split("#")[1];
  const known = await ask("GET", lecturePath(id)).catch(async (error) => {
    if (!(error instanceof ApiError) || error.code !== "not_a_member") throw error;
    // The lecture was started in another browser.
    await ask("POST", lecturePath(id, "/owner"), {});
  });
  await move(id, known);
  if (id !== presented) location.assign(labOf(id, { mode: "projector" }));
}
