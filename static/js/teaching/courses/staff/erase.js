// The dialog that erases a student, and asks about the participants of lectures who only have the same name.

/** @import { NameMatch, Student } from "../../../generated/people.js" */

import { shownDate } from "../../../words/dates.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { openDialog } from "../../shared/dialog.js";
import { checkbox, fieldset } from "../../shared/fields.js";
import { hint, muted } from "../../shared/templates.js";
import { api } from "../page.js";

/** @param {NameMatch} match */
const describe = ({ name, lecture, joined, is_removed, has_work }) =>
  clauses([
    t("{name} joined “{lecture}” on {date}", { name, lecture, date: shownDate(joined) }),
    is_removed && t("was removed"),
    has_work && t("has answers or runs"),
  ]);

/** @param {Student} student */
export async function openErase({ id, label: name }) {
  /** @type {NameMatch[]} */
  const matches = (await api("GET", `/students/${id}/name-matches`)).name_matches;
  /** @type {Record<string, boolean>} */
  const confirmed = {};
  openDialog(t("Erase {name}?", { name }), {
    fields: () => [
      muted(t(
        "Their roster entry and all their work will be permanently deleted. Their name remains only on changes they made as a presenter and in text that someone else typed, such as a comment. To keep the work, mark them as dropped instead.",
      )),
      matches.length > 0 && fieldset(
        t("Is this the same person?"),
        hint(t("Only the name matches. Anyone you select is erased too, and the others are kept.")),
        matches.map((each) => checkbox(describe(each), confirmed, each.member)),
      ),
    ],
    submit: t("Erase the student"),
    destructive: true,
    onSubmit() {
      const members = matches.filter(({ member }) => confirmed[member]).map(({ member }) => ["member", member]);
      return api("DELETE", `/students/${id}?${new URLSearchParams(members)}`);
    },
    onDone: () => location.replace("#students"),
  });
}
