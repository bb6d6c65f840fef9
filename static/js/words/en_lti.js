// Text of the notices about a course's learning platform.

import { list } from "./en.js";
import { t } from "./translate.js";

const MAX_NAMES = 8;

export const platform = {
  warnings: {
    past_due: (/** @type {string} */ title) => t("“{title}” was already due when it was added", { title }),
    copied: (/** @type {string} */ title) => t("“{title}” was copied from another course", { title }),
    invalid_due: (/** @type {string} */ title) => t("The due date in the link to “{title}” cannot be read", { title }),
    no_column: (/** @type {string} */ title) => t("“{title}” has no column in the platform's gradebook", { title }),
  },
  warningAdvice: {
    past_due: t("All work counts as late. If the link comes from an earlier term, change the due date."),
    copied: t("Its due date had passed, so it has none now. Set a new one."),
    invalid_due: t("The assignment has none now. Set one here, or write it in the link as 2027-01-15T23:59+01:00."),
    no_column: t("Its grades stay on this page."),
  },
  refused(/** @type {string} */ title, /** @type {string[]} */ students) {
    const shown = students.length > MAX_NAMES
      ? [...students.slice(0, MAX_NAMES), t("{n} more", { n: students.length - MAX_NAMES })]
      : students;
    return t("“{title}”: not sent to the gradebook for {names}", { title, names: list(shown) });
  },
  refusals: /** @type {Record<string, string>} */ ({
    rejected: t(
      "The platform rejects the score. The user may not be a student of the course, or the assignment may be closed or out of attempts.",
    ),
    forbidden: t("The platform does not let the lab write grades. Ask its administrator to allow that."),
    no_column: t("The gradebook has no column for this link. Make the activity graded, and open it once."),
    unknown_site: t(
      "The gradebook is at an address that is not registered. Ask the operator of this server to add it.",
    ),
    higher_grade: t(
      "The gradebook has a higher grade, which the lab does not replace. Clear it there to send this score.",
    ),
    restored: t("This work was restored from a backup, so the gradebook may have a newer grade."),
    no_points: t("The work has no points, so the gradebook keeps the grade that it has."),
    edited_grade: t("The grade was changed by hand in the platform. Sending the score again replaces it."),
  }),
  resend: t("Send again"),
};
