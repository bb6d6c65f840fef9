// The student's page for an assignment: identification, the scenarios, and submission.

/** @import { Own, Task } from "./documents.js" */

import { at } from "../../page/base.js";
import { ApiError, ask as askServer, onRejection, readText, withErrorIn } from "../../api/client.js";
import { byId, listenToForm } from "../shared/form.js";
import { createConfirmButton } from "../shared/confirm_button.js";
import { enterThroughCourse, linkToCourse } from "../shared/way_back.js";
import { el } from "../../page/elements.js";
import { drawExercise } from "../../practice/exercises.js";
import { forgetAssigned, rememberAssigned } from "../../room/assigned.js";
import { HOMEWORK_ERRORS } from "./errors.js";
import { count, shownPoints } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { shownDate } from "../../words/dates.js";
import { drawWeights } from "./weights.js";
import { button, emptyPage, hint, muted } from "../shared/parts.js";
import { identityForm } from "../shared/identity_form.js";

const IDENTITY_HINTS = {
  name: t("As your instructor knows you. It is signed into your work."),
  id: t("As your university knows you. It is signed into your work."),
  email: t("The one that your university knows. It is signed into your work."),
};

const BACK = "back=";
const page = byId("homework");

/** @param {"GET"|"POST"|"PUT"} method @param {string} path @param {Record<string, unknown>} [body] */
const ask = (method, path, body) => askServer(method, `/homework${path}`, body, HOMEWORK_ERRORS);

/** @param {string} title @param {string} says */
const showError = (title, says) => page.replaceChildren(emptyPage(title, says));

/** Create the page header and set the document title. @param {Task} task */
function head({ title, lesson, due, open, late_per_day }) {
  const facts = [
    due === null ? t("No due date") : t("Due {date}", { date: shownDate(due) }),
    late_per_day > 0 && due !== null
      ? t("Late work loses {percent}% of its points for each day.", { percent: count(late_per_day) })
      : "",
  ];
  document.title = `${title} | Orbital Raft`;
  return el(
    "header",
    {},
    el("p", { class: "eyebrow" }, lesson.title),
    el("h1", {}, title),
    muted(open ? facts.filter(Boolean).join(". ") : t("This homework is closed.")),
  );
}

/**
 * Show the form that identifies a student who begins, or who has chosen the wrong name.
 * @param {Task & {names: string[], you: string|null}} task @param {string} code
 */
function askWho(task, code) {
  const { asks, names, you } = task;
  const form = identityForm({
    asks,
    names,
    says: IDENTITY_HINTS[asks],
    submit: t("Begin"),
    confirmation: (identity) => t("Press Begin again to continue as {identity}.", { identity }),
    send(identity, isConfirmed, isPicked) {
      // A student who declined all names in the picker needs no warning.
      const body = { identity, sure: isConfirmed || (names.length > 0 && !isPicked) };
      return you === null ? ask("POST", "/begin", { code, ...body }) : ask("PUT", `/${task.homework}/identity`, body);
    },
    onDone: showOwn,
  });
  form.id = "begin";
  if (you !== null) {
    const says = t("The name {identity} becomes free again. Your work so far moves to the name that you choose.", {
      identity: you,
    });
    form.prepend(el("p", {}, says));
    form.append(button(t("Cancel"), start));
  }
  form.prepend(head(task));
  page.replaceChildren(form);
}

/** @param {Own} own */
function scenarios({ homework, scenarios: all, taken, exercises }) {
  const items = all.map(({ id, title, minutes }) => {
    const known = taken[id];
    const href = at(`/lab?${new URLSearchParams({ homework, scenario: id })}`);
    const state = known
      ? t("{met} of {all:goal|goals} met", { met: count(known.met), all: known.goals })
      : [t("not started"), minutes > 0 ? t("{n} min", { n: count(minutes) }) : ""].filter(Boolean).join(", ");
    const problems = exercises.filter(({ scenario }) => scenario === id).map((each) =>
      drawExercise(at(`/homework/${homework}/problems`), each)
    );
    const row = el(
      "div",
      { class: "hw-r" },
      el("div", {}, el("b", {}, title), el("span", { class: "faint" }, state)),
      el("a", {
        class: known ? "btn" : "btn primary",
        href,
        "aria-label": `${known ? t("Continue") : t("Start")}: ${title}`,
      }, known ? t("Continue") : t("Start")),
    );
    return el("li", {}, row, ...problems);
  });
  return el("section", { "aria-label": t("Scenarios") }, el("ol", { class: "hw-s" }, ...items));
}

/** Create the line with the score, and fetch the score if it is not computed yet. @param {Own} own */
function score({ homework, points }) {
  const line = el("p", { class: "hw-p", role: "status" }, t("Computing your score…"));
  const report = el("a", { href: at(`/api/homework/${homework}/report`) }, t("See your report"));
  const show = (/** @type {Own["points"]} */ known) =>
    line.replaceChildren(
      ...(known
        ? [
          el(
            "b",
            {},
            t("Your score: {points} of {possible}", {
              points: shownPoints(known.points),
              possible: shownPoints(known.possible),
            }),
          ),
          report,
        ]
        : []),
    );
  if (points) show(points);
  else ask("GET", `/${homework}/score`).then((own) => show(own.points), (error) => line.replaceChildren(error.message));
  return line;
}

/** @param {Own} own */
function handingIn(own) {
  const { homework, handed_in, ahead, files, due, open } = own;
  const begun = Object.keys(own.taken).length > 0 || own.exercises.some(({ results }) => results.length > 0);
  const state = handed_in === null
    ? t("Nothing is handed in yet.")
    : [t("Handed in {date}.", { date: shownDate(handed_in) }), ahead ? t("You have done more since then.") : ""].filter(
      Boolean,
    ).join(
      " ",
    );
  const trouble = el("div", { class: "trouble", role: "alert" });
  const submit = el(
    "button",
    { class: ahead ? "btn primary big" : "btn big", type: "submit" },
    handed_in === null ? t("Hand in") : t("Hand in again"),
  );
  const advice = handed_in === null && due !== null
    ? t("Whatever you have done by the due date is handed in automatically.")
    : t("Everything you have done is handed in together. You can hand in again.");
  const form = el(
    "form",
    { class: "hw-h", id: "hand-in" },
    el(
      "p",
      { role: "status" },
      el("b", {}, state),
      " ",
      files > 0 && t("{n:recording|recordings} handed in as a file.", { n: files }),
    ),
    handed_in !== null && score(own),
    hint(advice),
    trouble,
    submit,
  );
  listenToForm(form, t("Handing in"), {}, async () => showOwn(await ask("POST", `/${homework}/hand-in`, {})));
  submit.disabled = !begun || !open;
  return form;
}

/** @param {Own} own */
function otherWays({ homework, open, course }) {
  const trouble = el("div", { class: "trouble", role: "alert" });
  const file = el("input", {
    type: "file",
    id: "file",
    accept: ".jsonl,.json,.html,.txt",
    "aria-describedby": "file-says",
    disabled: !open,
  });
  file.addEventListener("change", async () => {
    const chosen = file.files?.[0];
    if (!chosen) return;
    await withErrorIn(
      trouble,
      async () => showOwn(await ask("POST", `/${homework}/files`, { text: await readText(chosen) })),
    );
    file.value = "";
  });
  const copied = el("p", { class: "field-h", role: "status" });
  const copy = async () => {
    const { token } = await ask("GET", `/${homework}/link`);
    const link = `${location.origin}${at("/homework")}#${BACK}${homework}.${token}`;
    const done = await navigator.clipboard.writeText(link).then(() => true, () => false);
    copied.replaceChildren(
      done
        ? t("The link is copied.")
        : el("span", {}, t("This browser blocks copying. Here is the link:"), " ", el("code", {}, link)),
    );
  };
  const erasing = el("p", { class: "field-h", role: "status" }, t("Once you have begun, your instructor must agree."));
  async function forget() {
    if ((await ask("POST", `/${homework}/forget`, {})).requested) {
      erasing.textContent = t("You have asked your instructor to delete your work. It counts until they agree.");
      return;
    }
    forgetAssigned(homework);
    showError(t("Your work is deleted."), "");
  }
  const tryToForget = () => onRejection(forget, (error) => erasing.textContent = error.whole);
  const erase = createConfirmButton(t("Delete my work"), t("Click again to delete everything"), tryToForget);
  return [
    el(
      "details",
      { class: "hw-o" },
      el("summary", {}, t("Other ways to hand in")),
      el("p", {}, t("For Gradescope, download your signed work and upload it there.")),
      el("a", { class: "btn", href: at(`/api/homework/${homework}/traces`), download: "" }, t("Download my work")),
      el(
        "div",
        { class: "field" },
        el("label", { for: "file" }, t("Hand in a recording from another computer")),
        file,
        el(
          "p",
          { class: "field-h", id: "file-says" },
          t("A file that ends in .trace.jsonl, or a page that the lab saved. It counts as not signed."),
        ),
      ),
      trouble,
    ),
    // In a course, the student's own page has these.
    course ? "" : el(
      "details",
      { class: "hw-o" },
      el("summary", {}, t("Continue on another device")),
      el("p", {}, t("Your personal link opens your work anywhere. Keep it to yourself.")),
      button(t("Copy my personal link"), copy),
      copied,
      erase,
      erasing,
    ),
  ];
}

/** Create the line with the student's name, which they can correct until they hand in. @param {Own} own */
function identityLine({ you, code, open, course, handed_in }) {
  const correct = () => ask("POST", "/look", { code }).then((task) => askWho(task, code), start);
  const notMe = open && !course && handed_in === null && button(t("This is not me"), correct, { class: "btn sm" });
  return el("p", { class: "hw-you" }, t("You are {identity}.", { identity: you }), " ", notMe);
}

/** @param {Own} own */
function showOwn(own) {
  // Put the public code in the URL, so that the page can be reloaded and its link shared.
  history.replaceState(null, "", `#${own.code}`);
  linkToCourse(own.course, false);
  page.replaceChildren(
    head(own),
    identityLine(own),
    scenarios(own),
    handingIn(own),
    own.shares ? drawWeights(own.shares) : "",
    ...otherWays(own),
  );
  const { homework: id, title, lesson, due } = own;
  if (own.open) {
    rememberAssigned({
      id,
      title,
      lesson: lesson.id,
      scenarios: own.scenarios.map((each) => each.id),
      href: location.href,
    }, due);
  } else forgetAssigned(id);
}

async function start() {
  const given = decodeURIComponent(location.hash.slice(1));
  if (!given) return showError(t("Open the link of the homework"), t("Your instructor has it."));
  try {
    if (given.startsWith(BACK)) {
      // Remove the personal link from the address bar, where others could read it.
      history.replaceState(null, "", location.pathname);
      const [id, ...token] = given.slice(BACK.length).split(".");
      return showOwn(await ask("POST", `/${id}/back`, { token: token.join(".") }));
    }
    const task = await ask("POST", "/look", { code: given });
    if (task.you === null && task.course) return enterThroughCourse(task.course, task.homework);
    if (task.you === null) return askWho(task, given);
    showOwn(await ask("GET", `/${task.homework}`));
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    showError(error.message, error.then);
  }
}

addEventListener("hashchange", () => void start());
// Refresh the progress when the student returns from the lab.
addEventListener("pageshow", ({ persisted }) => void (persisted && start()));
await start();
