// Compares a decision of a student's program with what Figure 2 does for the same state and input.

import { t } from "../../words/translate.js";
import { html } from "../../page/html.js";
import { decisions } from "./why_rules.js";

/** @import { Compared, Played } from "../../generated/frames.js" */
/** @import { Step } from "../../generated/state.js" */

/**
 * @param {Played} played
 * @param {string} program its name, or "" for the learner's own
 * @param {Step|null|undefined} step
 */
export function drawPlayed(played, program, step) {
  const alone = played.compared.length === 0 && played.verdicts.length === 0;
  const note = (/** @type {string} */ says) => html`<p class="why-bare muted">${says}</p>`;
  // Expand the raw lines only for the program's author.
  const open = !program && !alone;
  return html`
    ${played.compared.length > 0 && compared(played.compared, program)}
    ${decisions(played.verdicts, t("How the paper decides"), "")}
    ${alone && note(whyNotCompared(step))}
    <h3>${program || t("Your program")}</h3>
    ${played.waits && note(t("This answer takes effect once the program's data is on disk."))}
    <details class="playedlines" ?open="${open}">
      <summary>${t("What the program read and printed")}</summary>
      ${line(t("It was told"), played.told)}
      ${line(t("It answered"), played.said)}
      ${line(t("It printed to stderr"), played.stderr)}
    </details>
  `;
}

/**
 * Explain why a step has no comparison: the behaviour goes beyond Figure 2.
 * @param {Step|null|undefined} step
 */
function whyNotCompared(step) {
  const has = (/** @type {string} */ kind) => step?.events.some((event) => event.kind === kind);
  const aboutPreVotes = step?.events.some((event) => "message" in event && event.message.type.startsWith("PreVote"));
  if (has("PreVoteStarted") || aboutPreVotes) {
    return t(
      "Figure 2 has no pre-votes: a server that times out starts a new term immediately. This program first asks whether it could win (dissertation §9.6).",
    );
  }
  const resigns = step?.events.some((event) => event.kind === "RoleChanged" && event.old === "leader");
  return resigns && has("SteppedDown") && !has("TermChanged")
    ? t(
      "In Figure 2, a leader steps down only when it sees a newer term. This leader didn't see a newer term. Many programs also step down when no majority answers (CheckQuorum, dissertation §6.2).",
    )
    : t("The lab doesn't compare this event with the paper.");
}

/**
 * Return whether the program differs from the reference. The reference is empty if the program reported too little to
 * compare.
 * @param {Compared} row
 */
const isDifferent = ({ yours, reference }) => reference !== "" && yours !== reference;

/**
 * @param {Compared[]} rows
 * @param {string} program
 */
function compared(rows, program) {
  const headings = [t("After this"), program || t("Your program"), t("The paper")];
  const body = rows.map((row) =>
    html`
      <tr class="${isDifferent(row) && "differs"}">
        <th scope="row">${row.what}</th>
        <td>${row.yours}</td>
        <td>${row.reference || t("not told")}</td>
      </tr>
    `
  );
  const way = rows.some(isDifferent) ? "differs" : "agrees";
  const verdict = {
    differs: program ? t("{program} and the paper differ", { program }) : t("Your program and the paper differ"),
    agrees: program
      ? t("{program} and the paper agree on all compared values", { program })
      : t("Your program and the paper agree on all compared values"),
  }[way];
  return html`
    <h3>${verdict}</h3>
    <table class="played">
      <thead>
        <tr>${headings.map((text) => html`<th scope="col">${text}</th>`)}</tr>
      </thead>
      <tbody>${body}</tbody>
    </table>
  `;
}

/**
 * Show a program's raw text under a heading, or nothing if it is empty.
 * @param {string} name
 * @param {string} text
 */
function line(name, text) {
  return text && html`
    <h4 class="ruleh">${name}</h4>
    <pre class="said" tabindex="0">${text}</pre>
  `;
}
