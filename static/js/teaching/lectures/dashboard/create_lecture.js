// The Teach page's form that starts a lecture.

import { at } from "../../../page/base.js";
import { t } from "../../../words/translate.js";
import { ask } from "../../../api/client.js";
import { dashboardOf, labOf } from "../../shared/addresses.js";
import { byId, FieldError, input, listenToForm } from "../../shared/form.js";
import { offerSavedRosters } from "../../shared/saved_rosters.js";
import { createRosterField } from "../../shared/roster_field.js";
import { watchInstructor } from "../../shared/instructor.js";

const roster = createRosterField({
  id: "students",
  label: t("Roster"),
  hint: t(
    "Copy it from a spreadsheet or CSV file, with column names on the first line. Students then choose their name from the list.",
  ),
});

/** Whether this browser has authenticated with the instructor key. */
let known = false;

watchInstructor((isKnown) => {
  known = isKnown;
  const field = input("key").closest(".field");
  if (field instanceof HTMLElement) field.hidden = known;
  if (known) void offerSavedRosters(roster.setText);
});

async function open() {
  const [lesson, scenario] = input("lesson").value.split("/");
  const name = input("presenter").value.trim();
  const title = input("title").value.trim();
  if (!title) throw new FieldError("title", t("Enter a name for the lecture."));
  if (!name) throw new FieldError("presenter", t("Enter a name for the class to see."));
  if (!known) {
    const key = input("key").value.trim();
    if (!key) throw new FieldError("key", t("Enter the instructor key."));
    await ask("POST", "/instructor", { key });
    known = true;
  }
  const { text: students, choices } = roster.confirmed();
  const opened = await ask("POST", "/classes", {
    title,
    name,
    students,
    choices,
    ...(lesson ? { lesson, scenario } : {}),
  });
  // "Present from here" on a scenario's page names a step, which only that scenario has.
  const wanted = new URLSearchParams(location.search);
  const step = wanted.get("lesson") === lesson && wanted.get("scenario") === scenario && wanted.get("step");
  location.assign(step ? labOf(opened.class, { step }) : dashboardOf(opened.class));
}

listenToForm(/** @type {HTMLFormElement} */ (byId("open")), t("Opening"), {
  bad_instructor_key: "key",
  bad_name: "presenter",
  bad_list: "students",
}, open);
byId("lists").after(roster.node);
// A presenter who comes from a step has chosen the scenario, and only has to fill in the rest.
if (new URLSearchParams(location.search).has("step")) input("title").focus();

/** Point the link under the list of scenarios at the page of the chosen one. */
function linkToScenario() {
  const [link, place] = [/** @type {HTMLAnchorElement} */ (byId("all-steps")), input("lesson").value];
  link.hidden = place === "";
  link.href = at(`/scenario/${place}`);
}

input("lesson").addEventListener("change", linkToScenario);
linkToScenario();
