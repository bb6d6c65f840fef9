// The dialog for a new roster. Before anything is saved, it shows the table and who would leave or return.

/** @import { Choices } from "../../shared/roster_table.js" */
/** @import { Place, RosterPreview } from "../../../generated/roster.js" */

import { ApiError } from "../../../api/client.js";
import { html, repeat } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { createRosterField } from "../../shared/roster_field.js";
import { tick } from "../../shared/roster_table.js";
import { openDialog } from "../../shared/dialog.js";
import { checkbox } from "../../shared/fields.js";
import { FieldError } from "../../shared/form.js";
import { api, say } from "../page.js";
import { sendWithPreview } from "./effects.js";

/**
 * Return a checkbox for each student whom the roster may drop or enrol again.
 * @param {RosterPreview} preview
 * @param {Choices} choices
 * @param {(changes: Choices) => void} choose
 */
function placeTicks({ places }, { dropped = {} }, choose) {
  if (places.length === 0) return null;
  /**
   * @param {unknown} label
   * @param {Place[]} group
   */
  function changeTick(label, group) {
    const isChanged = group.every((place) => (dropped[place.student] ?? place.dropped) !== place.was_dropped);
    return tick(label, isChanged, (isOn) => {
      const decided = group.map(({ student, was_dropped }) => [student, was_dropped !== isOn]);
      choose({ dropped: { ...dropped, ...Object.fromEntries(decided) } });
    });
  }
  /** @param {Place} place */
  function placeTick(place) {
    const { name, says, was_dropped } = place;
    const action = was_dropped ? t("Enroll {name} again", { name }) : t("Drop {name}", { name });
    return changeTick(html`${action}<span class="muted">${` · ${says}`}</span>`, [place]);
  }
  const absent = places.filter(({ was_dropped }) => !was_dropped);
  return html`
    <div class="list-places" role="group" aria-label="${t("Places in the course")}">
      <b>${t("Places in the course")}</b>
      ${absent.length > 1 &&
        changeTick(t("Drop all {n} who are left out or not in this list", { n: absent.length }), absent)}
      ${repeat(places, ({ student }) => student, placeTick)}
    </div>
  `;
}

/**
 * @param {import("./view.js").Context} context
 * @param {{listed: boolean}[]} students those who are in the course
 */
export function uploadRoster({ course, refresh }, students) {
  const form = { closesJoining: course.self_enrol && !students.some(({ listed }) => listed) };
  const list = createRosterField({
    id: "roster-text",
    label: t("Roster"),
    hint: t("Students who are already in the course keep their work."),
    fetchPreview: (request) => api("PUT", "/roster", { dropped: {}, ...request, preview: true }),
    effects: placeTicks,
  });
  const { dialog } = openDialog(t("Upload a roster"), {
    fields: () => [
      list.node,
      course.self_enrol && checkbox(t("From now on, let only students on the roster join"), form, "closesJoining"),
    ],
    submit: t("Save the roster"),
    async onSubmit() {
      const { text, choices, preview } = list.confirmed();
      if (!preview) throw new FieldError("roster-text", t("Paste a list, or choose a file."));
      try {
        if (!await sendWithPreview("PUT", "/roster", { dropped: {}, ...choices, text, version: preview.version })) {
          return false;
        }
      } catch (error) {
        if (error instanceof ApiError && error.code === "stale_preview") list.refresh();
        throw error;
      }
      if (form.closesJoining) await api("PATCH", "", { self_enrol: false });
      say(t("Saved."));
    },
    onDone: refresh,
  });
  dialog.classList.add("roster-dialog");
}
