// The editor's three questions, and the server's answers to them (docs/reference/starting-states.md).

import { button } from "../../page/buttons.js";
import { html, icon } from "../../page/html.js";
import { termChip } from "../../page/symbols.js";
import { t } from "../../words/translate.js";
import { voteTable } from "../vote_table.js";
import { differingCommands } from "./draft.js";

/**
 * @typedef {keyof typeof QUESTIONS} Question
 * @typedef {[string, string|number][]} Places servers, each with the index of an entry or the name of a field
 * @typedef {{term: number, position: number, says: string}} Caption describes the steps after `position`
 * @typedef {"possible"|"impossible"|"undecided"} Verdict
 * @typedef {{says: string, assumptions: string[]}} Summary
 * @typedef {{says: string, run: string, story: Caption[]}} Run
 * @typedef {{says: string, term?: number, cluster_size?: number}} Hint
 * @typedef {{server: string, can_win: boolean, voters: string[], can_win_now: boolean, voters_now: string[]}} Candidate
 * @typedef {Summary & {candidates: Candidate[], ranking: string[][]}} Election
 * @typedef {Summary & {index: number, places: Places, losses: (Run & {places: Places})[], undecided: Places}} Safety
 * @typedef {object} Answer
 * @property {string|null} script
 * @property {{places: Places, reasons: {says: string}[]}|null} contradiction
 * @property {number[]} [terms] each row's term, with the defaults filled in
 * @property {Record<string, string>} [false_leaders] why a server that is marked as a leader can't be one
 * @property {Verdict} [verdict]
 * @property {string} [says]
 * @property {string[]} [assumptions]
 * @property {string|null} [run]
 * @property {Caption[]} [story]
 * @property {Hint[]} [hints]
 * @property {{server: string, verdict: Verdict}[]} [followers]
 * @property {Election|null} [electable]
 * @property {Safety|null} [safety]
 * @typedef {{watch: ((run: Run) => void)|null, follow: (hint: Hint) => void}} AnswerActions
 */

/** The questions, by the field of the request that asks them. */
export const QUESTIONS = {
  find_run: t("How could this happen?"),
  find_electable: t("Who can be elected?"),
  find_safe: t("Which entries are safe?"),
};

const FOLLOWER_LABELS = {
  possible: html`<span class="chip ok">${t("possible given S1")}</span>`,
  impossible: html`<span class="chip bad">${t("impossible given S1")}</span>`,
  undecided: html`<span class="chip">${t("not decided")}</span>`,
};

/**
 * Return the answer to all questions if the rows' commands violate Log Matching, or else null. The server only gets terms.
 * @param {import("./draft.js").Row[]} rows
 * @returns {Answer|null}
 */
export function answerAboutCommands(rows) {
  const [one, other] = differingCommands(rows) ?? [];
  if (!one) return null;
  const says = t(
    "At index {index}, {id} has “{command}” and {other} has “{otherCommand}”, both from term {term}. A term has only one leader, and that leader creates only one entry per index (Log Matching, §5.3).",
    { ...one, other: other.id, otherCommand: other.command },
  );
  const places = /** @type {Places} */ ([one, other].map(({ id, index }) => [id, index]));
  return { script: null, contradiction: { places, reasons: [{ says }] } };
}

/**
 * Return whether an answer has something that the learner must see before starting.
 * @param {Answer|null} answer
 */
export const hasWarning = (answer) =>
  Boolean(answer?.contradiction) || Object.keys(answer?.false_leaders ?? {}).length > 0;

/**
 * Return what an answer says about a server's row of the table.
 * @param {Answer|null} answer
 * @param {string} id
 */
export function marksOf(answer, id) {
  const { contradiction, safety, electable, followers } = answer ?? {};
  const own = (/** @type {Places} */ places = []) => places.filter(([server]) => server === id).map(([, part]) => part);
  // If the logs are only impossible together, calling each one possible would mislead.
  const follower = followers?.some(({ verdict }) => verdict !== "possible") &&
    followers.find(({ server }) => server === id);
  const candidate = electable?.candidates.find(({ server }) => server === id);
  const chance = candidate?.can_win_now
    ? html`<span class="chip ok">${t("can win")}</span>`
    : candidate?.can_win && html`<span class="chip">${t("can win after a restart")}</span>`;
  return {
    invalid: [...own(contradiction?.places), ...answer?.false_leaders?.[id] ? ["leads"] : []],
    safe: own(safety?.places),
    unsafe: own(safety?.losses.flatMap(({ places }) => places)),
    label: follower ? FOLLOWER_LABELS[follower.verdict] : chance,
  };
}

/**
 * @param {Answer} answer
 * @param {AnswerActions} act
 */
function contradictionTemplate({ contradiction, hints = [] }, act) {
  const offers = hints.map((hint) =>
    html`
      <li><span>${hint.says}</span>${button(t("Try that"), () => act.follow(hint), {
        look: "sm",
        subject: hint.says,
      })}</li>
    `
  );
  return contradiction && html`
    <h3 class="start-no">${icon("cross")}${t("Raft can't reach this state.")}</h3>
    ${contradiction.reasons.map(({ says }) => html`<p>${says}</p>`)}
    ${offers.length > 0 && html`<ul class="start-offers">${offers}</ul>`}
  `;
}

/**
 * @param {Answer} answer
 * @param {AnswerActions} act
 */
function originTemplate({ verdict, says = "", run, story = [] }, act) {
  if (verdict === "undecided") {
    return html`
      <h3>${icon("help")}${t("The lab can't tell.")}</h3>
      <p>${says}</p>
    `;
  }
  if (!run) return null;
  const watch = () => act.watch?.({ says: t("This run starts with empty logs and ends with yours."), run, story });
  const terms = story.map(({ term, says }) => html`<li>${termChip(term)}<span>${says}</span></li>`);
  return html`
    <div class="start-bar">
      <h3 class="start-yes">${icon("check")}${t("Raft can reach these logs.")}</h3>
      ${story.length > 0 && act.watch && button(t("Watch the run"), watch, { look: "primary", icon: "play" })}
    </div>
    ${story.length > 0
      ? html`<ol class="start-story">${terms}</ol>`
      : html`<p>${t("Every cluster starts with empty logs.")}</p>`}
  `;
}

/** @param {Answer} answer */
const falseLeadersTemplate = ({ false_leaders = {} }) =>
  Object.entries(false_leaders).map(([id, says]) =>
    html`
      <h3 class="start-no">${icon("cross")}${t("{id} can't start as the leader.", { id })}</h3>
      <p>${says}${" "}${t("If you go on, it starts as a follower.")}</p>
    `
  );

/** @param {Election} election */
function electionTemplate({ says, candidates, ranking }) {
  const down = candidates.filter(({ voters_now }) => voters_now.length === 0).map(({ server }) => server);
  const caption = t("Each row shows who would vote for a candidate. It needs {count:vote|votes}.", {
    count: Math.floor(candidates.length / 2) + 1,
  });
  return html`
    <p class="start-summary">${says}</p>
    <p>
      ${t("From least to most up to date, by last term and then by length:")}${" "}
      <b>${ranking.map((group) => group.join(" = ")).join(" < ")}</b>
    </p>
    ${voteTable(candidates, { caption, later: t("After a restart"), down })}
  `;
}

/**
 * @param {Safety} safety
 * @param {AnswerActions} act
 */
function safetyTemplate({ says, losses, undecided }, act) {
  const offers = losses.map((loss) =>
    html`
      <li><span>${loss.says}</span>${act.watch && button(t("Watch the run"), () => act.watch?.(loss), {
        look: "sm",
        icon: "play",
        subject: loss.says,
      })}</li>
    `
  );
  return html`
    <p class="start-summary">${says}</p>
    ${offers.length > 0 && html`<ul class="start-offers">${offers}</ul>`}
    ${undecided.length > 0 && html`<p>${t("The search was inconclusive for the unmarked entries.")}</p>`}
  `;
}

/**
 * @param {Answer} answer
 * @param {AnswerActions} act
 */
export function answerTemplate(answer, act) {
  const { electable, safety } = answer;
  const { assumptions = [] } = electable ?? safety ?? answer;
  return [
    (electable === null || safety === null) &&
    html`<p class="start-summary">${t("Correct the marked fields first.")}</p>`,
    falseLeadersTemplate(answer),
    contradictionTemplate(answer, act),
    originTemplate(answer, act),
    electable && electionTemplate(electable),
    safety && safetyTemplate(safety, act),
    assumptions.length > 0 && html`<p class="start-assumed"><b>${t("Assumptions")}</b>${assumptions.join(" ")}</p>`,
  ];
}
