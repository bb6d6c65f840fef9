// The controls that choose which scenarios and problems count, and what the work earns that can't be verified.

/** @import { OpenChoice, ScenarioColumn, UploadGrades } from "../../generated/uploads.js" */

import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { openDialog } from "../shared/dialog.js";
import { checkbox, field, fieldRow } from "../shared/fields.js";
import { muted } from "../shared/templates.js";

/**
 * The instructor's choices. Each is empty until they have made it.
 * @typedef {object} Choices
 * @property {string[]} scenarios
 * @property {string} unsigned what unverified work earns: "all", "nothing", or a `percent`. Meanwhile it earns nothing.
 * @property {string} percent
 * @property {string} problems the percentage for generated problems
 * @property {string} layout
 * @property {Record<string, string>} joins the bundle whose student each bundle of files counts for, by their numbers
 * @property {Record<string, string>} names "accept" or "refuse", by the ID of a doubt about the name in a puzzle's run
 */

/** @type {Record<string, string>} */
const PERCENTS = { all: "100", nothing: "0" };

/**
 * @param {URLSearchParams} fields
 * @returns {Choices}
 */
export function choicesIn(fields) {
  const percent = fields.get("unsigned");
  return {
    scenarios: fields.getAll("scenario"),
    unsigned: percent === null ? "" : Object.keys(PERCENTS).find((name) => PERCENTS[name] === percent) ?? "percent",
    percent: percent ?? "100",
    problems: fields.get("problems") ?? "",
    layout: fields.get("layout") ?? "",
    joins: Object.fromEntries(fields.getAll("join").map((pair) => pair.split("-"))),
    names: Object.fromEntries(["accept", "refuse"].flatMap((says) => fields.getAll(says).map((id) => [id, says]))),
  };
}

/**
 * Return the choices as the query that the server's routes take.
 * @param {Choices} choices
 */
export function queryOf({ scenarios, unsigned, percent, problems, layout, joins, names }) {
  const fields = new URLSearchParams(scenarios.map((id) => ["scenario", id]));
  if (unsigned) fields.set("unsigned", PERCENTS[unsigned] ?? percent);
  if (problems) fields.set("problems", problems);
  if (layout) fields.set("layout", layout);
  for (const pair of Object.entries(joins)) fields.append("join", pair.join("-"));
  for (const [id, decision] of Object.entries(names)) fields.append(decision, id);
  return fields.toString();
}

/**
 * Return the server's reasons to ask for a choice. There are none once it's made.
 * @param {UploadGrades} grades
 * @param {OpenChoice["choice"]} name
 */
export const reasonsFor = ({ open_choices }, name) =>
  open_choices.flatMap(({ choice, says }) => choice === name ? says : []);

/**
 * Ask whether the scenarios and problems count that nobody has handed in.
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function unusedChoices(grades, choices, onChoice) {
  const [scenarios, problems] = [reasonsFor(grades, "scenarios"), reasonsFor(grades, "problems")];
  /** @param {boolean} counts */
  function choose(counts) {
    const ticked = grades.scenarios.filter((each) => each.counts && (counts || each.students > 0));
    if (scenarios.length > 0) choices.scenarios = counts ? ["all"] : ticked.map(({ id }) => id);
    if (problems.length > 0) choices.problems = String(counts ? grades.problem_percent : 0);
    onChoice();
  }
  return scenarios.length + problems.length > 0 && html`
    <section class="open-choice card">
      <h2>${t("Did you assign all of this?")}</h2>
      ${[...scenarios, ...problems].map((says) => html`<p>${says}</p>`)}
      <div class="ways">
        ${button(t("Count only what was handed in"), () => choose(false))}
        ${button(t("Count everything"), () => choose(true))}
      </div>
    </section>
  `;
}

/**
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function scenarioChoices({ scenarios, is_export }, choices, onChoice) {
  if (is_export) return muted(t("This lecture or homework archive determines what counts, just as on the server."));
  const counted = scenarios.filter(({ counts }) => counts).map(({ id }) => id);
  const ticked = choices.scenarios.some((id) => id !== "all") ? choices.scenarios : counted;
  /** @param {ScenarioColumn} scenario */
  function tick({ id, title, students }) {
    const state = { counts: ticked.includes(id) };
    const note = students > 0 && html`<span class="faint">${t("{students:student|students}", { students })}</span>`;
    return checkbox(html`${title}${" "}${note}`, state, "counts", {
      id: `counts-${id}`,
      // Without any scenario, there would be nothing to grade.
      disabled: state.counts && ticked.length === 1,
      onInput() {
        choices.scenarios = state.counts ? [...ticked, id] : ticked.filter((other) => other !== id);
        onChoice();
      },
    });
  }
  return [...new Set(scenarios.map(({ lesson }) => lesson))].map((lesson) =>
    html`
      <fieldset class="counted">
        <legend>${t("Scenarios of {lesson} that count", { lesson })}</legend>
        ${scenarios.filter((each) => each.lesson === lesson).map(tick)}
      </fieldset>
    `
  );
}

/**
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function problemChoices({ has_problems, problem_percent }, choices, onChoice) {
  if (!has_problems) return null;
  const state = { percent: choices.problems || String(problem_percent) };
  function change() {
    choices.problems = state.percent && String(Math.min(100, Math.max(0, Number(state.percent))));
    onChoice();
  }
  return fieldRow(field(t("Percentage of the points for generated problems"), state, "percent", {
    id: "problem-percent",
    type: "number",
    max: 100,
    hint: t(
      "The scenarios make up the rest. Homework uses 80% because students can meet a scenario's goals just by pressing its buttons.",
    ),
    onChange: change,
  }));
}

const explainUnsigned = () =>
  muted(t(
    "Work from the static site or a student's own computer doesn't have this server's signature, and neither do answers to problems from version 0.11.0. Edited files don't have it either, and the server can't tell which is which. The replay still proves what the cluster did, but it can't verify the name, the answers or the times.",
  ));

/**
 * @param {Pick<Choices, "unsigned"|"percent">} state
 * @param {() => unknown} onChoice
 */
function unsignedFields(state, onChoice) {
  function changePercent() {
    state.percent = String(Math.min(100, Math.max(0, Number(state.percent))));
    onChoice();
  }
  return fieldRow(
    field(t("Unsigned files earn"), state, "unsigned", {
      choices: {
        ...(!state.unsigned && { "": t("Choose…") }),
        all: t("all their points"),
        percent: t("a percentage of their points"),
        nothing: t("no points"),
      },
      required: true,
      onInput: onChoice,
    }),
    state.unsigned === "percent" &&
      field(t("Percentage"), state, "percent", { type: "number", max: 100, required: true, onChange: changePercent }),
  );
}

/**
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function signatureChoices(grades, choices, onChoice) {
  if (!grades.has_unsigned) return null;
  return html`
    <section class="open-choice unsigned card">
      <h2>${t("Some files are unsigned")}</h2>
      ${reasonsFor(grades, "unsigned").map((says) => html`<p>${says}</p>`)}
      ${explainUnsigned()}
      ${unsignedFields(choices, onChoice)}
    </section>
  `;
}

/**
 * Start a download. If the instructor has yet to choose what unsigned files earn, ask that first.
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 * @param {() => unknown} download
 */
export function askBeforeDownload(grades, choices, onChoice, download) {
  if (choices.unsigned || reasonsFor(grades, "unsigned").length === 0) return void download();
  const state = { unsigned: "", percent: choices.percent };
  openDialog(t("What should unsigned files earn?"), {
    fields: (draw) => [explainUnsigned(), unsignedFields(state, draw)],
    submit: t("Continue"),
    async onSubmit() {
      Object.assign(choices, state);
      await onChoice();
    },
    onDone: download,
  });
}
