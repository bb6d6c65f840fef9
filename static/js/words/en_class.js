// Classroom text: the join and open forms, the dashboard, and the class bar in the lab.

import { clauses, count, list } from "./en.js";
import { t, tc } from "./translate.js";

export const doors = {
  unreachable: t("The server cannot be reached. Try again in a moment."),
  answered: (/** @type {number} */ status) => t("The server answered {status}.", { status }),
  noName: t("Enter a name for the class to see."),
  /** A title and advice for each error code. */
  trouble: /** @type {Record<string, [string, string]>} */ ({
    not_utf8: [t("This file is not UTF-8"), t("Save it as UTF-8 (in Excel: CSV UTF-8), and choose it again.")],
    unknown_code: [
      t("No class with this code"),
      t("Codes have three letters or digits, a dash and three more. Ask your instructor for the current one."),
    ],
    class_full: [t("This class is full"), t("Ask your instructor. A place opens when someone leaves the class.")],
    class_locked: [t("This class is locked"), t("Nobody can join it now. Ask your instructor to unlock it.")],
    class_over: [t("This class is over"), t("Your instructor has ended it.")],
    room_gone: [t("The room of this class is gone"), t("Your instructor can open another from the dashboard.")],
    not_a_member: [
      t("You are not in this class"),
      t("Join it with its code. If you were in it before, your instructor can let you back in."),
    ],
    too_many_tries: [t("Too many attempts"), t("Wait a minute, then try again.")],
    instructor_only: [t("The instructor key is needed"), t("The server printed the key the first time it started.")],
    bad_instructor_key: [
      t("This is not the instructor key"),
      t("The server printed the key the first time it started."),
    ],
  }),
  toCourse: t("Back to the course"),
  yourName: t("Your name"),
};

export const dash = {
  join: t("Join"),
  seeing: (
    /** @type {number} */ follow,
    /** @type {number} */ all,
    /** @type {number} */ alone,
    /** @type {number} */ away,
  ) => {
    if (all === 0) return t("nobody has joined yet");
    return clauses([
      t("{follow} of {all} see your screen", { follow: count(follow), all: count(all) }),
      alone > 0 && t("{alone:explores|explore} alone", { alone }),
      away > 0 && t("{away} away", { away: count(away) }),
    ]);
  },
  where: t("Where the class is"),
  stepLabel: (/** @type {number} */ at, /** @type {string[]} */ names) =>
    names.length > 0 ? t("Step {at}: {names}", { at, names: list(names) }) : t("Step {at}: nobody", { at }),
  more: (/** @type {number} */ n) => `+${count(n)}`,
  answersLabel: t("Prediction"),
  answered: (/** @type {number} */ n, /** @type {number} */ of) =>
    t("{n} of {of} answered", { n: count(n), of: count(of) }),
  questionNumber: (/** @type {number} */ n) => t("Prediction {n}", { n }),
  skipped: t("Skipped"),
  missed: (/** @type {Partial<Record<"away"|"late"|"silent", number>>} */ { away = 0, late = 0, silent = 0 }) =>
    clauses([
      silent > 0 && t("{silent} gave no answer", { silent: count(silent) }),
      away > 0 && t("{away:was|were} away", { away }),
      late > 0 && t("{late} came later", { late: count(late) }),
    ]),
  reveal: t("Reveal to class"),
  goal: {
    met: t("met"),
    partial: (/** @type {number} */ percent) => (percent > 0 ? t("partly, {percent}%", { percent }) : t("partly")),
    given: t("the class had met it before"),
    lost: t("was met, no longer holds"),
    open: t("open"),
  },
  verdict: {
    right: t("right"),
    wrong: t("wrong"),
    open: tc("verdict open", "open"),
    locked: t("locked in"),
    skipped: t("skipped"),
    away: t("away"),
    late: t("came later"),
    silent: tc("verdict silent", "no answer"),
  },
  places: { following: t("follows"), exploring: t("alone"), away: t("away") },
  joinOne: t("Join a class"),
};

/** The dashboard's search and filters. */
export const tools = {
  filters: {
    all: (/** @type {number} */ n) => t("All {n}", { n: count(n) }),
    unanswered: (/** @type {number} */ n) => t("Not answered: {n}", { n: count(n) }),
    help: (/** @type {number} */ n) => t("Need a look: {n}", { n: count(n) }),
    hands: (/** @type {number} */ n) => t("Hands up: {n}", { n: count(n) }),
    away: (/** @type {number} */ n) => t("Away: {n}", { n: count(n) }),
  },
  orders: {
    first: t("By first name"),
    last: t("By last name"),
    help: t("Who needs help first"),
    few: t("Fewest goals first"),
    many: t("Most goals first"),
  },
};

/** The grades of the class. */
export const grading = {
  counting: {
    goals: t("Each goal"),
    questions: t("Each answer"),
    participation: t("Participation"),
    total: t("Total"),
  },
  listSays: t(
    "Canvas and Moodle find students by their ID, login or e-mail address. The first line names the columns.",
  ),
  listed: (/** @type {number} */ n, /** @type {string[]} */ unknown) =>
    unknown.length > 0
      ? t("{n:student|students} on the list. Not on it: {unknown}.", { n, unknown: list(unknown) })
      : t("{n:student|students} on the list. Everybody in the class is on it.", { n }),
  files: {
    "canvas-csv": t("Canvas"),
    "moodle-csv": t("Moodle"),
    "totals-csv": t("A spreadsheet"),
    reports: t("Reports for students"),
  },
  gradebook: t("Gradebook that Canvas exported (recommended for Canvas)"),
  saved: (/** @type {string} */ name) => t("{name} is saved. It contains names.", { name }),
  leftOut: t("Please check:"),
  sameRun: (/** @type {string[]} */ names) =>
    t("{names} handed in the same run, event for event.", { names: list(names) }),
};

/** The dialog that moves the class to another scenario. */
export const moving = {
  offer: (
    /** @type {string} */ lesson,
    /** @type {number} */ minutes,
    /** @type {number} */ goals,
    /** @type {number} */ questions,
  ) => {
    const details = clauses([
      t("{n} min", { n: count(minutes) }),
      t("{goals:goal|goals}", { goals }),
      questions > 0 && t("{questions:prediction|predictions}", { questions }),
    ]);
    return t("{lesson}: {details}.", { lesson, details });
  },
  followers: (
    /** @type {number} */ n,
  ) => (n === 0
    ? t("Nobody is following. New members join the new scenario.")
    : t("{n:student who is|students who are} following will move at once.", { n })),
  moved: (/** @type {string} */ title) => t("The class is now at {title}.", { title }),
};

/** Practice problems in a lecture. */
export const lecture = {
  problem: t("Practice problem"),
  pose: t("Pose a problem"),
  backToAnswers: t("Back to the answers"),
  backToScenario: t("Back to the scenario"),
};

export const inLab = {
  handUp: t("Your hand is up."),
  hands: (/** @type {number} */ n) => t("{n:hand|hands}", { n }),
  voteClosed: t("The vote is closed"),
  dashboard: t("Dashboard"),
};
