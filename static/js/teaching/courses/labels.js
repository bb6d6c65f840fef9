// Labels for the enumerated values in a course's documents.

import { t } from "../../words/translate.js";

/** @type {Record<string, string>} */
export const GRADE_STATUSES = {
  none: t("Not started"),
  started: t("Started"),
  missing: t("Missing"),
  grading: t("Being graded"),
  graded: t("Graded"),
  failed: t("Not graded yet"),
  handed_in: t("Handed in"),
  excused: t("Excused"),
};

/** @type {Record<string, string>} */
export const KIND_LABELS = {
  lecture: t("Lecture"),
  homework: t("Homework"),
  puzzle: t("Puzzle"),
  practice: t("Practice set"),
  quiz: t("Quiz"),
  project: t("Project"),
};

export const IDENTITY_OPTIONS = {
  identifier: t("their roster identifier"),
  name: t("their name"),
  id: t("their student ID"),
  email: t("their email address"),
};

/** @type {Record<string, string>} */
export const STAFF_ROLES = { owner: t("Owner"), assistant: t("Assistant") };

export const IDENTIFIER_LABELS = { sis_id: t("Student ID"), login: t("Login"), email: t("Email address") };

/** @type {Record<string, string>} */
export const KIND_SUMMARIES = {
  lecture: t("You present, and the class votes on questions."),
  homework: t("A lesson and the generated problems that go with it."),
  puzzle: t("Students reach a goal in the lab and explain their run."),
  practice: t("Students keep trying until they master the levels you choose."),
  quiz: t("One attempt per problem. Feedback appears after it closes."),
  project: t("Students write their own Raft and pass its test stages."),
};
