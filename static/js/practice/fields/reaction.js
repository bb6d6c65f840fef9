// The widget for a server's whole reaction: its card, which starts in the current state and is edited in place.

import { html } from "../../page/html.js";
import { button } from "../../page/buttons.js";
import { enumeration } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { toggled } from "../../views/answers/option.js";
import { outcomeTag } from "./outcome.js";
import { keyRow, numberList, stepper } from "./reaction/controls.js";
import { drawLog, formatLog } from "./reaction/log.js";
import { blankMessage, drawMessage, formatMessage, withField } from "./reaction/message.js";

/**
 * @import { Widget, WidgetContext } from "../types.js"
 * @typedef {object} State
 * @property {"follower"|"candidate"|"leader"} role
 * @property {number} current_term
 * @property {string|null} voted_for
 * @property {number[]} log
 * @property {number} commit_index
 * @property {string[]} votes
 * @property {Record<string, number>} match_index
 * @typedef {{state: State, saved: string[], message: import("./reaction/message.js").Outgoing}} Reaction
 * @typedef {Reaction & {hasOwnTerm?: boolean}} Draft the message's term follows currentTerm until the student sets it
 * @typedef {{server: string, servers: string[], initial: State, entries: number[], messages: string[],
 *   max_term: number, max_index: number}} ReactionField
 * @typedef {keyof State|"saved"|"message"} Aspect
 */

const ROLE_LABELS = {
  follower: tc("server card", "follower"),
  candidate: tc("server card", "candidate"),
  leader: tc("server card", "leader"),
};

/** @type {Record<Aspect, string>} */
const LABELS = {
  role: tc("server card", "role"),
  current_term: "currentTerm",
  voted_for: "votedFor",
  log: "log",
  commit_index: "commitIndex",
  votes: tc("server card", "votes from"),
  match_index: "matchIndex",
  saved: t("Write to disk first"),
  message: tc("server card", "Send"),
};
/** @type {Aspect[]} */
const SAVABLE = ["role", "current_term", "voted_for", "log", "commit_index"];

/** @type {Record<Aspect, (reaction: Reaction) => string>} */
const FORMATS = {
  role: ({ state }) => ROLE_LABELS[state.role],
  current_term: ({ state }) => String(state.current_term),
  voted_for: ({ state }) => state.voted_for ?? tc("server card", "none"),
  log: ({ state }) => formatLog(state.log),
  commit_index: ({ state }) => String(state.commit_index),
  votes: ({ state }) => enumeration(state.votes) || tc("server card", "none"),
  match_index: ({ state }) => Object.entries(state.match_index).map(([peer, index]) => `${peer}=${index}`).join(" "),
  saved: ({ saved }) =>
    enumeration(SAVABLE.filter((name) => saved.includes(name)).map((name) => LABELS[name])) ||
    tc("server card", "nothing"),
  message: ({ message }) => formatMessage(message),
};

/**
 * @param {ReactionField} field
 * @param {WidgetContext} context
 * @returns {Widget}
 */
export function drawReaction(field, context) {
  const { initial, messages } = field;
  const { disabled, verdict, value, solution } = context;
  /** @type {Reaction} */
  const start = { state: initial, saved: [], message: blankMessage(messages[0] ?? "none", initial.current_term) };
  /** @type {Draft} */
  const draft = value ?? solution ?? start;
  const reaction = toReaction(field, draft);
  const { role } = draft.state;
  const isBlank = disabled && draft === start;
  const { wrong = [] } = /** @type {{wrong?: string[]}} */ (value && verdict?.picture || {});

  /**
   * Draw a labelled row. After a wrong answer, it says what its value should be.
   * @param {[Aspect, unknown]} row
   */
  function drawRow([aspect, control]) {
    if (!(aspect in initial) && (isBlank || messages.length === 0)) return null;
    const format = FORMATS[aspect];
    const isHidden = (aspect === "votes" && role !== "candidate") || (aspect === "match_index" && role !== "leader");
    const isWrong = wrong.includes(aspect) || (aspect === "message" && wrong.includes("decision"));
    const label = aspect === "message" && messages.length === 1 ? `${LABELS.message} ${messages[0]}` : LABELS[aspect];
    const before = aspect in initial && format(start);
    const was = before && before !== format(reaction) && t("was {value}", { value: before });
    const expected = isWrong && t("should be {value}", { value: format(solution) });
    return html`
      <div class="card-row" role="group" aria-label="${label}" data-aspect="${aspect}"
        data-outcome="${isWrong && "wrong"}" ?hidden="${isHidden}">
        <span class="card-label"><span>${label}</span><small class="card-was">${was}</small></span>
        ${control}
        ${expected && html`<p class="card-expected">${outcomeTag("wrong")}${expected}</p>`}
      </div>
    `;
  }

  const reset = !disabled &&
    button(tc("server card", "Start over"), () => context.change(start), { icon: "restart", "data-does": "reset" });
  const linesOnPaper = [t("Changes to your state"), ...messages.length > 0 ? [LABELS.saved, LABELS.message] : []];
  const view = html`
    <div class="server-card">
      <p class="card-title"><b>${t("{server} (you)", { server: field.server })}</b>${reset}</p>
      <fieldset class="card-body" ?disabled="${disabled}">${drawControls(field, context, draft).map(drawRow)}</fieldset>
      ${isBlank && html`<div class="card-blanks">${linesOnPaper.map((label) => html`<p>${label}</p>`)}</div>`}
    </div>
  `;
  const isComplete = !Object.values(draft.message.fields).includes(null);
  return { view, answer: isComplete ? reaction : undefined, focus: ".card-fields input" };
}

/** @param {ReactionField} field */
const peersOf = ({ server, servers }) => servers.filter((name) => name !== server);

/**
 * Leave out what the chosen role does not have. A draft keeps votes and matchIndex, so that a slip loses nothing.
 * @param {ReactionField} field
 * @param {Draft} draft
 * @returns {Reaction}
 */
function toReaction(field, { state, saved, message }) {
  const followers = state.role === "leader" ? peersOf(field) : [];
  const match_index = Object.fromEntries(followers.map((peer) => [peer, state.match_index[peer] ?? 0]));
  return { state: { ...state, votes: state.role === "candidate" ? state.votes : [], match_index }, saved, message };
}

/**
 * @param {ReactionField} field
 * @param {WidgetContext} context
 * @param {Draft} draft
 * @returns {[Aspect, unknown][]}
 */
function drawControls(field, { id, disabled, change }, draft) {
  const { initial, servers, entries, max_index } = field;
  const { state, saved, message } = draft;
  const peers = peersOf(field);
  const update = (/** @type {Partial<Draft>} */ changes) => change({ ...draft, ...changes });
  const set = (/** @type {Partial<State>} */ changes) => update({ state: { ...state, ...changes } });
  /**
   * @param {keyof State} name
   * @param {[unknown, string][]} options
   */
  const radios = (name, options) =>
    keyRow("radio", `${id}-${name}`, options, [state[name]], (value) => set({ [name]: value }));
  /**
   * @template T
   * @param {T[]} values
   * @returns {[T, string][]}
   */
  const plain = (values) => values.map((value) => [value, String(value ?? tc("server card", "none"))]);

  const setTerm = (/** @type {number} */ term) =>
    update({
      state: { ...state, current_term: term },
      message: draft.hasOwnTerm ? message : withField(message, "term", term),
    });
  const toggleVote = (/** @type {string} */ peer) => set({ votes: toggled(peers, state.votes, peer) });
  const toggleSaved = (/** @type {string} */ name) => update({ saved: toggled(SAVABLE, saved, name) });
  const matches = peers.map((peer) => {
    const setIndex = (/** @type {number} */ index) => set({ match_index: { ...state.match_index, [peer]: index } });
    return numberList(peer, state.match_index[peer] ?? 0, max_index, setIndex);
  });
  return [
    ["role", radios("role", Object.entries(ROLE_LABELS))],
    ["current_term", stepper(LABELS.current_term, state.current_term, field.max_term, setTerm)],
    ["voted_for", radios("voted_for", plain([null, ...servers]))],
    ["votes", keyRow("checkbox", `${id}-votes`, plain(peers), state.votes, toggleVote)],
    ["log", drawLog({ initial: initial.log, entries, length: max_index, disabled }, state.log, (log) => set({ log }))],
    ["commit_index", radios("commit_index", plain([...Array(max_index + 1).keys()]))],
    ["match_index", html`<div class="card-fields">${matches}</div>`],
    ["saved", keyRow("checkbox", `${id}-saved`, SAVABLE.map((name) => [name, LABELS[name]]), saved, toggleSaved)],
    ["message", drawMessage(field, id, draft, update)],
  ];
}
