// A title and advice for each error code of the homework API.

import { t } from "../../words/translate.js";

/** @type {Record<string, [string, string]>} */
export const HOMEWORK_ERRORS = {
  unknown_code: [t("This link doesn't match any homework"), t("Ask your instructor for the current one.")],
  not_listed: [t("This isn't on the roster"), t("Check it for typos.")],
  identity_taken: [
    t("Someone is already using this name"),
    t("If that's you, open your personal link or ask your instructor for a new one."),
  ],
  homework_closed: [t("This homework is closed"), t("Ask your instructor.")],
  bad_file: [
    t("This trace isn't from this homework"),
    t("Choose a file that ends in .trace.jsonl, or a page that the lab saved."),
  ],
  unreadable_file: [
    t("This trace is truncated or damaged and wasn't handed in"),
    t("Save it again and choose the new file."),
  ],
  not_yours: [t("Someone else recorded this"), t("Hand in your own work.")],
  bad_ticket: [t("This link doesn't work"), t("Ask your instructor for another one.")],
  files_limit: [t("You've handed in too many files"), t("What you've already handed in still counts.")],
};
