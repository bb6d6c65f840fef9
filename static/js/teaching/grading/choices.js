// The controls that choose which scenarios count, and what the traces earn that this server has not signed.

/** @import { ScenarioColumn, UploadGrades } from "../../generated/uploads.js" */

import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { checkbox, field, fieldRow } from "../shared/fields.js";
import { muted } from "../shared/templates.js";

/**
 * @typedef {object} Choices
 * @property {string[]} scenarios empty for those that were handed in
 * @property {string} unsigned what those traces earn: "nothing", "percent", or everything because they are "unchecked"
 * @property {string} percent
 * @property {Record<string, string>} joins the bundle whose student each bundle of files counts for, by their numbers
 */

/**
 * @param {URLSearchParams} fields
 * @returns {Choices}
 */
export const choicesIn = (fields) => ({
  scenarios: fields.getAll("scenario"),
  unsigned: fields.get("signatures") === "ignore" ? "unchecked" : fields.has("unsigned") ? "percent" : "nothing",
  percent: fields.get("unsigned") ?? "100",
  joins: Object.fromEntries(fields.getAll("join").map((pair) => pair.split("-"))),
});

/**
 * Return the choices as the query that the server's routes take.
 * @param {Choices} choices
 */
export function queryOf({ scenarios, unsigned, percent, joins }) {
  const fields = new URLSearchParams(scenarios.map((id) => ["scenario", id]));
  if (unsigned === "percent") fields.set("unsigned", percent);
  if (unsigned === "unchecked") fields.set("signatures", "ignore");
  for (const pair of Object.entries(joins)) fields.append("join", pair.join("-"));
  return fields.toString();
}

/**
 * @param {UploadGrades} grades
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function scenarioChoices({ scenarios, is_export }, choices, onChoice) {
  if (is_export) return muted(t("This archive of a lecture or homework says what counts, as on the server."));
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
export function signatureChoices({ has_unsigned, is_export }, choices, onChoice) {
  if (is_export || !(has_unsigned || choices.unsigned === "unchecked")) return null;
  function changePercent() {
    choices.percent = String(Math.min(100, Math.max(0, Number(choices.percent))));
    onChoice();
  }
  return html`
    <section class="unsigned card">
      <h2>${t("Some traces were not signed by this server")}</h2>
      ${muted(t(
        "A student has either edited such a trace, or saved it somewhere else: on their own computer, on another server or on the static site. The server cannot tell which. The replay still proves what the cluster did, but not the name, the answers or the times.",
      ))}
      ${fieldRow(
        field(t("These traces earn"), choices, "unsigned", {
          choices: {
            nothing: t("no points"),
            percent: t("a percentage of their points"),
            unchecked: t("all their points: do not check signatures"),
          },
          onInput: onChoice,
        }),
        choices.unsigned === "percent" &&
          field(t("Percentage"), choices, "percent", { type: "number", max: 100, onChange: changePercent }),
      )}
    </section>
  `;
}
