// Text of graded problems.

import { count } from "./en.js";
import { t, tc } from "./translate.js";

/** @param {number} points */
export const shownPoints = (points) => count(Math.round(points * 100) / 100);

export const graded = {
  exercise: (/** @type {string} */ title, /** @type {number} */ level) => t("{title} (level {level})", { title, level }),
  quizProblem: (/** @type {number} */ number, /** @type {string} */ title) => t("Problem {number}: {title}", { number, title }),
  oneTry: t("You have one attempt."),
  tries: (/** @type {number} */ needed, /** @type {number} */ tries) => t("Solve {needed} of at most {tries} problems. One mistake costs nothing.", { needed, tries }),
  mastery: (/** @type {number} */ needed, /** @type {number} */ window) => t("Get {needed} of your last {window} right.", { needed, window }),
  worth: (/** @type {number} */ points) => t("Possible points: {points}", { points: shownPoints(points) }),
  earned: (/** @type {number} */ earned, /** @type {number} */ points) => t("Points: {earned} of {points}", { earned: shownPoints(earned), points: shownPoints(points) }),
  answered: (/** @type {number} */ done, /** @type {number} */ all) => t("{done} of {all:problem|problems} answered.", { done, all }),
  results: {
    right: (/** @type {number} */ number) => t("Problem {number}: correct", { number }),
    wrong: (/** @type {number} */ number) => t("Problem {number}: not correct", { number }),
    sent: (/** @type {number} */ number) => t("Problem {number}: answered", { number }),
  },
  start: tc("exercise", "Start"),
  resume: tc("exercise", "Continue"),
  review: tc("exercise", "Review"),
  submit: t("Submit my answer"),
  next: t("Next problem"),
  nextExercise: (/** @type {string} */ title) => t("Next: {title}", { title }),
  nextScenario: t("Next scenario"),
  overview: t("Back to the overview"),
  allExercises: t("All problems of this assignment"),
  complete: t("You have completed this exercise."),
  noTries: t("This exercise has no more problems. You keep the points that you earned."),
  counts: t("Your problems are different from everybody else's. Each answer is saved at once, and the first one counts."),
  held: t("You will see the results when the quiz closes."),
  closed: t("This assignment is closed. You can review your answers."),
  trouble: /** @type {Record<string, [string, string]>} */ ({
    not_a_student: [t("This browser does not know who you are"), t("Open the link that your instructor gave you, or your personal link.")],
    not_identified: [t("This browser does not know who you are"), t("Open the link that your instructor gave you, or your personal link.")],
  }),
};

/** The reminder in the public copy of an assigned scenario. */
export const assigned = {
  doesNotCount: (/** @type {string} */ title) => t("This copy does not count for your homework “{title}”.", { title }),
  open: t("Open the homework"),
};

/** The weights and the score of a homework. */
export const scoring = {
  weights: t("What counts"),
  parts: {
    problems: t("Your own challenges and practice problems"),
    questions: t("Questions in the scenarios"),
    goals: t("Goals in the scenarios"),
    participation: t("Taking part in the scenarios"),
  },
  share: (/** @type {number} */ points, /** @type {number} */ percent) => t("{points} ({percent}%)", { points: shownPoints(points), percent: count(Math.round(percent)) }),
  total: t("Total points"),
  firstAnswer: t("The first answer to a question counts. Answers to problems count at once, without handing in."),
  score: (/** @type {number} */ points, /** @type {number} */ possible) => t("Your score: {points} of {possible}", { points: shownPoints(points), possible: shownPoints(possible) }),
  grading: t("Computing your score…"),
  seeScore: t("See your score"),
  report: t("See your report"),
  toProblems: t("Solve the graded problems"),
  columns: { goals: t("Goals met"), answers: t("Right answers"), problems: t("Problem points"), points: tc("results", "Points") },
  outOf: (/** @type {number} */ points, /** @type {number} */ possible) => t("{points} of {possible}", { points: shownPoints(points), possible: shownPoints(possible) }),
  answered: (/** @type {number} */ answered) => t("{answered:question|questions} answered", { answered }),
  pending: t("grading…"),
  problemShare: t("Generated problems, in percent"),
  askedOnly: t("Count only the questions and generated problems that the class was asked"),
};
