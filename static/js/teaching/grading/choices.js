// The controls that choose which scenarios count, and what the traces earn that this server has not signed.

/** @import { ScenarioColumn, UploadGrades } from "../../generated/uploads.js" */

import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { openDialog } from "../shared/dialog.js";
import { checkbox, field, fieldRow } from "../shared/fields.js";
import { muted } from "../shared/templates.js";

/**
 * @typedef {object} Choices
 * @property {string[]} scenarios empty for those that most students handed in
 * @property {string} unsigned what those traces earn: "nothing", "percent", or everything because they are "unchecked".
 *   It is empty until the instructor has chosen, and they earn nothing meanwhile.
 * @property {string} percent
 * @property {string} problems the percentage for generated problems, or empty for the server's default
 * @property {Record<string, string>} joins the bundle whose student each bundle of files counts for, by their numbers
 */

/**
 * @param {URLSearchParams} fields
 * @returns {Choices}
 */
export const choicesIn = (fields) => ({
  scenarios: fields.getAll("scenario"),
  unsigned: fields.has("unsigned")
    ? "percent"
    : { ignore: "unchecked", check: "nothing" }[fields.get("signatures") ?? ""] ?? "",
  percent: fields.get("unsigned") ?? "100",
  problems: fields.get("problems") ?? "",
  joins: Object.fromEntries(fields.getAll("join").map((pair) => pair.split("-"))),
});

/**
 * Return the choices as the query that the server's routes take.
 * @param {Choices} choices
 */
export function queryOf({ scenarios, unsigned, percent, problems, joins }) {
  const fields = new URLSearchParams(scenarios.map((id) => ["scenario", id]));
  if (unsigned === "percent") fields.set("unsigned", percent);
  if (unsigned === "unchecked") fields.set("signatures", "ignore");
  if (unsigned === "nothing") fields.set("signatures", "check");
  if (problems) fields.set("problems", problems);
  for (const pair of Object.entries(joins)) fields.append("join", pair.join("-"));
  return fields.toString();
}

/**
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function scenarioChoices({ scenarios, is_export }, choices, onChoice) {
  if (is_export) return muted(t("This lecture or homework archive determines what counts, just as on the server."));
  const counted = scenarios.filter(({ counts }) => counts).map(({ id }) => id);
  const ticked = choices.scenarios.length > 0 ? choices.scenarios : counted;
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
export function problemChoices({ has_attempts, problem_percent }, choices, onChoice) {
  if (!has_attempts) return null;
  const state = { percent: choices.problems || String(problem_percent) };
  function change() {
    choices.problems = String(Math.min(100, Math.max(0, Number(state.percent))));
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
    "Files from the static site or from a student's own computer don't have this server's signature. Edited files don't have it either, and the server can't tell which is which. The replay still proves what the cluster did, but it can't verify the name, the answers or the times.",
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
        unchecked: t("all their points"),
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
export function signatureChoices({ has_unsigned, is_export }, choices, onChoice) {
  if (is_export || !(has_unsigned || choices.unsigned === "unchecked")) return null;
  return html`
    <section class="unsigned card">
      <h2>${t("Some files are unsigned")}</h2>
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
export function askBeforeDownload({ has_unsigned, is_export }, choices, onChoice, download) {
  if (is_export || !has_unsigned || choices.unsigned) return void download();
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
