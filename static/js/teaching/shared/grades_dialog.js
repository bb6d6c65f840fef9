// The grades dialog: scores, matching members to the class list, and exports for learning platforms.

import { at } from "../../page/base.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { el, setText } from "../../page/elements.js";
import { list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { count } from "../../words/numbers.js";
import { ask, saveFile, withErrorIn } from "../../api/client.js";
import { listNotes, readTable, tableChooser, tableInput } from "./table_files.js";
import { createConfirmButton } from "./confirm_button.js";
import { changedValues } from "./form.js";
import { deletionNotice } from "./retention.js";
import { button, muted } from "./parts.js";
import { render } from "../../page/html.js";
import { showDialog } from "./dialog.js";

/** @typedef {{student: string, lesson: string, score: number, possible: number, id: string, listed: boolean, problems: string[]}} Total */
/** @typedef {{id: string, title: string, possible: number}} Graded */
/** @typedef {{students: number, unknown: string[], entries: {entry: string, name: string}[], members: {member: string, name: string, entry: string|null}[]}} ClassList */
/** @typedef {{lessons: Graded[], students: Total[], same_runs: string[][], notes: string[], list: ClassList, expires_at: number, weights: Record<string, number>, missing: string[], requests: {member: string, name: string}[]}} Totals */

const WEIGHT_LABELS = {
  goals: t("Each goal"),
  questions: t("Each answer"),
  participation: t("Participation"),
  total: t("Total"),
};

const FILE_LABELS = {
  "canvas-csv": t("Canvas"),
  "moodle-csv": t("Moodle"),
  "totals-csv": t("A spreadsheet"),
  reports: t("Reports for students"),
};

const COUNTING = /** @type {const} */ (["goals", "questions", "participation", "total"]);
const PLATFORMS = /** @type {const} */ (["canvas-csv", "moodle-csv", "totals-csv", "reports"]);

/**
 * Return the points entered. Empty fields are omitted, so that the lesson's values apply.
 * @param {Record<string, HTMLInputElement>} fields
 */
export function pointsOf(fields) {
  const typed = Object.keys(fields).filter((name) => fields[name].value.trim() !== "");
  return Object.fromEntries(typed.map((name) => [name, Number(fields[name].value)]));
}

/** @param {Totals} totals @param {string} lesson */
function table({ students, missing }, lesson) {
  const rows = students.filter((one) => one.lesson === lesson).sort((a, b) => a.student.localeCompare(b.student));
  const row = (/** @type {string} */ name, /** @type {string} */ id, /** @type {HTMLElement} */ points) =>
    el("tr", {}, el("th", { scope: "row", title: name }, name), el("td", {}, id), points);
  const cells = [
    ...rows.map(({ student, id, score, possible }) =>
      row(
        student,
        id,
        el("td", { class: "num" }, t("{score} of {possible}", { score: count(score), possible: count(possible) })),
      )
    ),
    ...missing.map((name) => row(name, "", el("td", { class: "num muted" }, t("did not take part")))),
  ];
  const head = el("tr", {}, ...[t("Student"), t("ID"), t("Points")].map((title) => el("th", { scope: "col" }, title)));
  return el("table", {}, el("thead", {}, head), el("tbody", {}, ...cells));
}

/**
 * Create the fields in which the presenter matches members who used another name or joined twice.
 * @param {ClassList} list
 * @param {(member: string, entry: string|null) => void} identify
 */
function identities({ students, entries, members }, identify) {
  return members.map(({ member, name, entry }) => {
    const known = entries.filter((one) => students > 0 || one.name !== name).map((one) =>
      el("option", { value: one.entry }, one.name)
    );
    const pick = el(
      "select",
      { class: "input", id: `grade-${member}` },
      el("option", { value: "" }, students > 0 ? t("not on the list") : t("a student of their own")),
      ...known,
    );
    pick.value = entry ?? "";
    pick.addEventListener("change", () => identify(member, pick.value || null));
    return el("div", { class: "grade-i" }, el("label", { for: `grade-${member}` }, t("{name} is", { name })), pick);
  });
}

/** Create a labelled number field. @param {string} name @param {string} label */
function field(name, label, placeholder = t("as in the lesson")) {
  const input = el("input", {
    class: "input",
    id: `grade-${name}`,
    type: "number",
    min: "0",
    step: "any",
    placeholder,
  });
  return { input, node: el("div", {}, el("label", { for: `grade-${name}` }, label), input) };
}

/** Put a label beside a control, which must have an ID. @param {string} label @param {HTMLElement} control @param {...Node} more */
const labelled = (label, control, ...more) =>
  el("div", { class: "grade-f" }, el("label", { for: control.id }, label), control, ...more);

/** @param {string[]} names */
const describeSameRun = (names) => t("{names} handed in the same run, event for event.", { names: list(names) });

/** @param {number} n @param {string[]} unknown */
const describeClassList = (n, unknown) =>
  unknown.length > 0
    ? t("{n:student|students} on the list. Not on it: {unknown}.", { n, unknown: list(unknown) })
    : t("{n:student|students} on the list. Everybody in the class is on it.", { n });

/** Open the grades dialog. @param {string} of the API path of the class or homework @param {boolean} [hasProblems] */
export async function openGrades(of, hasProblems = false) {
  await Promise.all([fetchSheet("class_move"), fetchSheet("class_grades")]);
  if (document.querySelector(".gradec")) return;
  const lesson = el("select", { class: "input", id: "grade-lesson" });
  const lessons = labelled(t("Lesson"), lesson);
  lessons.hidden = true;
  const counting = [
    ...(hasProblems ? [{ name: "problems", ...field("problems", t("Generated problems, in percent"), "0") }] : []),
    ...COUNTING.map((name) => ({ name, ...field(name, WEIGHT_LABELS[name]) })),
  ];
  const isClass = of.startsWith("/classes/");
  const askedOnly = el("input", { type: "checkbox", id: "grade-asked" });
  const fields = Object.fromEntries(counting.map(({ name, input }) => [name, input]));
  const place = el("div", { class: "grade-t", tabindex: "0", role: "group", "aria-label": t("Grades") });
  const status = el("p", { class: "muted", role: "status" });
  const deletion = el("p", { class: "muted" });
  const trouble = el("div", { class: "move-t", role: "alert" });
  const list = el("textarea", {
    class: "input",
    id: "grade-list",
    rows: "5",
    placeholder: t("Name, ID, Email"),
    "aria-describedby": "grade-list-says",
  });
  const listSays = el(
    "p",
    { class: "muted", id: "grade-list-says" },
    t(
      "Canvas and Moodle find students by their ID, login or e-mail address. The first line names the columns.",
    ),
  );
  const people = el("div");
  const requests = el("div", { class: "grade-r" });
  const keep = button(t("Save the list"), () => busy(t("Saving the list."), saveList));
  const gradebook = tableInput({ id: "grade-book" });
  const column = el("input", {
    class: "input",
    id: "grade-column",
    maxlength: "200",
    placeholder: t("the title of this class or homework"),
  });
  const zeros = el("input", { type: "checkbox" });
  const zerosLabel = el(
    "label",
    { class: "grade-a", hidden: true },
    zeros,
    t("Give 0 points to listed students who did not take part"),
  );
  const update = el("button", { class: "btn", type: "submit" }, t("Update"));
  const replaying = t("Replaying every run to grade it. This can take a minute.");
  const files = PLATFORMS.map((form) => button(FILE_LABELS[form], () => busy(replaying, () => download(form))));
  const details = el("a", {
    class: "btn",
    href: at(`/api${of}/gradebook?names=1`),
    download: "",
    title: t("Every run replayed and graded: a line for each goal and question, with names"),
  }, t("Every goal and question"));
  /** @type {Totals|null} */
  let known = null;

  const chosen = () => known && known.lessons.length > 1 ? { lesson: lesson.value } : {};

  /** @returns {Record<string, number|null>} */
  const enteredWeights = () => ({
    ...Object.fromEntries(counting.map(({ name }) => [name, null])),
    ...pointsOf(fields),
    asked_only: askedOnly.checked ? 1 : null,
  });
  let shownWeights = enteredWeights();

  /** Fill in the saved weights, except where the user has typed since. @param {Record<string, number>} saved */
  function showWeights(saved) {
    const typed = changedValues(shownWeights, enteredWeights());
    for (const { name, input } of counting) if (!(name in typed)) input.value = String(saved[name] ?? "");
    if (!("asked_only" in typed)) askedOnly.checked = Boolean(saved.asked_only);
    shownWeights = {
      ...enteredWeights(),
      ...Object.fromEntries(Object.keys(typed).map((name) => [name, saved[name] ?? null])),
    };
  }

  /** Save the weights that the user has changed, so that every later export uses them too. */
  async function saveWeights() {
    const entered = enteredWeights();
    const changes = changedValues(shownWeights, entered);
    if (Object.keys(changes).length === 0) return;
    await ask("PATCH", `${of}/weights`, changes);
    shownWeights = entered;
  }

  /** Disable the buttons during a request, because grading can be slow. @param {string} says @param {() => Promise<void>} does */
  async function busy(says, does) {
    const buttons = [keep, update, ...files];
    for (const each of buttons) each.disabled = true;
    setText(status, says);
    await withErrorIn(trouble, does);
    if (status.textContent === says) setText(status, "");
    for (const each of buttons) each.disabled = false;
  }

  /** @param {string[]} notes */
  const tell = (notes) =>
    notes.length > 0 &&
    render([el("b", {}, t("Please check:")), el("ul", {}, ...notes.map((note) => el("li", {}, note)))], trouble);

  const draw = () => {
    if (!known) return;
    place.replaceChildren(
      known.students.length + known.missing.length > 0
        ? table(known, lesson.value)
        : muted(t("There is nobody to grade yet.")),
    );
  };

  /** @param {ClassList} now */
  const showList = (now) => {
    setText(
      listSays,
      now.students > 0 ? describeClassList(now.students, now.unknown) : t(
        "Canvas and Moodle find students by their ID, login or e-mail address. The first line names the columns.",
      ),
    );
    people.replaceChildren(...identities(now, identify));
  };

  /** @param {string} member @param {string|null} entry */
  const identify = (member, entry) =>
    busy(t("Saving the list."), async () => {
      await ask("PUT", `${of}/members/${encodeURIComponent(member)}/entry`, { entry });
      await grade();
    });

  /** Create the buttons that answer a student's request for deletion. @param {Totals["requests"][number]} request */
  function requestRow({ member, name }) {
    const decide = (/** @type {"POST"|"DELETE"} */ method, /** @type {string} */ route) => () =>
      void busy("", async () => {
        await ask(method, `${of}/members/${encodeURIComponent(member)}/${route}`, {});
        await grade();
      });
    return el(
      "p",
      {},
      el("b", {}, t("{name} asks you to delete all their work.", { name })),
      createConfirmButton(t("Approve"), t("Click again to delete it"), decide("POST", "forget")),
      button(t("Decline"), decide("DELETE", "request"), { class: "btn ghost" }),
    );
  }

  const grade = () =>
    busy(replaying, async () => {
      await saveWeights();
      known = /** @type {Totals} */ (await ask("POST", `${of}/grades`, { form: "totals" }));
      showWeights(known.weights);
      const before = lesson.value;
      lesson.replaceChildren(...known.lessons.map((one) => el("option", { value: one.id }, one.title)));
      if (known.lessons.some((one) => one.id === before)) lesson.value = before;
      lessons.hidden = known.lessons.length < 2;
      showList(known.list);
      requests.replaceChildren(...known.requests.map(requestRow));
      zerosLabel.hidden = known.missing.length === 0;
      setText(deletion, deletionNotice(known.expires_at));
      draw();
      setText(
        status,
        t("{n:student|students} graded.", { n: known.students.filter((one) => one.lesson === lesson.value).length }),
      );
      const problems = known.students.flatMap(({ student, problems }) =>
        problems.map((problem) => `${student}, ${problem}`)
      );
      tell([
        ...problems,
        ...known.notes,
        ...known.same_runs.map(describeSameRun),
      ]);
    });

  async function saveList() {
    showList(await ask("PUT", `${of}/list`, { text: list.value }));
    setText(status, t("The list is saved."));
    await grade();
  }

  /** @param {typeof PLATFORMS[number]} form */
  async function download(form) {
    const book = form === "canvas-csv" ? gradebook.files?.[0] : undefined;
    await saveWeights();
    const file = await ask("POST", `${of}/grades`, {
      form,
      column: column.value,
      missing: zeros.checked ? "zero" : "omit",
      ...chosen(),
      ...(book ? { gradebook: await readTable(book) } : {}),
    });
    saveFile(file);
    setText(status, t("{name} is saved. It contains names.", { name: file.name }));
    tell(file.notes);
  }

  lesson.addEventListener("change", draw);
  const node = el(
    "form",
    {},
    el("h2", {}, t("Grades")),
    lessons,
    requests,
    place,
    status,
    deletion,
    trouble,
    el(
      "fieldset",
      { class: "grade-c" },
      el("legend", {}, t("What counts")),
      ...counting.map((one) => one.node),
      isClass &&
        el(
          "label",
          { class: "grade-a" },
          askedOnly,
          t("Count only the questions and generated problems that the class was asked"),
        ),
      update,
    ),
    el(
      "details",
      { class: "grade-l" },
      el("summary", {}, t("Class list")),
      el("label", { for: "grade-list" }, t("Paste the list of your students from a spreadsheet or a CSV file")),
      list,
      listSays,
      tableChooser(list),
      listNotes(list),
      people,
      keep,
    ),
    el("h3", {}, t("Save for")),
    labelled(t("Column in Canvas or Moodle"), column, zerosLabel),
    el("div", { class: "grade-s" }, ...files, isClass && details),
    labelled(t("Gradebook that Canvas exported (recommended for Canvas)"), gradebook),
    el("div", { class: "ways" }, button(t("Close"), () => dialog.close())),
  );
  node.addEventListener("submit", (event) => {
    event.preventDefault();
    grade();
  });
  const dialog = showDialog("movec gradec", node);
  await grade();
}
