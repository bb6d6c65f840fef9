// Homework text for students and instructors.

import { clauses, count } from "./en.js";
import { t } from "./translate.js";

/** The student's homework page. */
export const taking = {
  due: (/** @type {string} */ date) => t("Due {date}", { date }),
  noDate: t("No due date"),
  asks: { name: t("Your name"), id: t("Your student ID"), email: t("Your e-mail address") },
  asksSays: {
    name: t("As your instructor knows you. It is signed into your work."),
    id: t("As your university knows you. It is signed into your work."),
    email: t("The one that your university knows. It is signed into your work."),
  },
  pick: t("Choose your name"),
  notThere: t("My name is not on the list"),
  noIdentity: t("Say who you are."),
  trouble: /** @type {Record<string, [string, string]>} */ ({
    unknown_code: [t("No homework has this link"), t("Ask your instructor for the current one.")],
    not_listed: [t("This is not on the class list"), t("Check it for typos.")],
    identity_taken: [
      t("Someone is already working under this name"),
      t("If it is you, open your personal link, or ask your instructor for a new one."),
    ],
    homework_closed: [t("This homework is closed"), t("Ask your instructor.")],
    bad_file: [
      t("This is not a recording of this homework"),
      t("Choose a file that ends in .trace.jsonl, or a page that the lab saved."),
    ],
    unreadable_file: [
      t("This recording is cut off or damaged, and was not handed in"),
      t("Save it again, and choose the new file."),
    ],
    not_yours: [t("Somebody else recorded this"), t("Hand in your own work.")],
    bad_ticket: [t("This link does not work"), t("Ask your instructor for another one.")],
    files_limit: [t("You have handed in too many files"), t("What you have handed in so far counts.")],
  }),
  you: (/** @type {string} */ identity) => t("You are {identity}.", { identity }),
  handIn: t("Hand in"),
  handedIn: (/** @type {string} */ date) => t("Handed in {date}.", { date }),
  elsewhere: t("Continue on another device"),
  erased: t("Your work is deleted."),
};

/** The instructor's results page. */
export const results = {
  copy: t("Copy the link"),
  unsigned: t("Value of a recording that this server did not sign, in percent"),
  summary: (/** @type {number} */ handed, /** @type {number} */ came, /** @type {number} */ missing) =>
    clauses([
      t("{n} handed in", { n: count(handed) }),
      came > handed && t("{n} at work", { n: count(came - handed) }),
      missing > 0 && t("{n} not started", { n: count(missing) }),
    ]),
  unidentifiableSays: /** @type {Record<string, string>} */ ({
    id: t("This homework asks for student IDs, which their rows lack. Paste a list with an id column under Grades."),
    email: t(
      "This homework asks for e-mail addresses, which their rows lack. Paste a list with an email column under Grades.",
    ),
  }),
  never: t("not started"),
};
