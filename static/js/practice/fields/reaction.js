// The widget for a server's whole reaction: its card, which starts in the current state and is edited in place.

import { el, icon } from "../../page/elements.js";
import { t, tc } from "../../words/translate.js";
import { outcomeTag } from "./outcome.js";
import { createKeys, createNumberList, createStepper } from "./reaction/controls.js";
import { createLog, formatLog } from "./reaction/log.js";
import { blankMessage, createMessage, formatMessage } from "./reaction/message.js";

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
 * @typedef {{server: string, servers: string[], initial: State, entries: number[], messages: string[], max_term: number, max_index: number}} ReactionField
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
  votes: ({ state }) => state.votes.join(", ") || tc("server card", "none"),
  match_index: ({ state }) => Object.entries(state.match_index).map(([peer, index]) => `${peer}=${index}`).join(" "),
  saved: ({ saved }) =>
    SAVABLE.filter((name) => saved.includes(name)).map((name) => LABELS[name]).join(", ") ||
    tc("server card", "nothing"),
  message: ({ message }) => formatMessage(message),
};

/**
 * @param {ReactionField} field
 * @param {WidgetContext} context
 * @returns {Widget}
 */
export function createReaction(field, context) {
  const { initial, messages } = field;
  /** @type {Reaction} */
  const start = { state: initial, saved: [], message: blankMessage(messages[0] ?? "none", initial.current_term) };
  const body = el("fieldset", { class: "card-body", disabled: context.disabled });
  const open = (/** @type {Reaction} */ reaction) =>
    body.replaceChildren(...createRows(field, context, start, reaction));
  const on = { click: () => open(start) };
  const reset = !context.disabled &&
    el(
      "button",
      { class: "btn", type: "button", "data-does": "reset", on },
      icon("restart"),
      tc("server card", "Start over"),
    );
  const title = el("p", { class: "card-title" }, el("b", {}, t("{server} (you)", { server: field.server })), reset);
  const shown = context.value ?? context.solution;
  open(shown ?? start);
  const blanks = context.disabled && !shown && createBlanks(messages.length > 0);
  return {
    node: el("div", { class: "server-card" }, title, body, blanks),
    focus: () => /** @type {HTMLElement|null} */ (body.querySelector(".card-fields input"))?.focus(),
  };
}

/** Create the lines on which a student answers on paper. @param {boolean} canAct */
function createBlanks(canAct) {
  const labels = canAct
    ? [t("Changes to your state"), t("Write to disk first"), tc("server card", "Send")]
    : [t("Changes to your state")];
  return el("div", { class: "card-blanks" }, ...labels.map((label) => el("p", {}, label)));
}

/**
 * @param {ReactionField} field
 * @param {WidgetContext} context
 * @param {Reaction} start
 * @param {Reaction} shown
 */
function createRows(field, context, start, shown) {
  const { id, disabled } = context;
  const { initial, servers, entries, max_index } = field;
  const peers = servers.filter((name) => name !== field.server);
  // The draft keeps votes and matchIndex while another role is selected, so that a slip loses nothing.
  const draft = structuredClone(shown);
  draft.state.match_index = Object.fromEntries(peers.map((peer) => [peer, shown.state.match_index[peer] ?? 0]));

  /** @template {keyof State} K @param {K} name @returns {(value: State[K]) => void} */
  const setter = (name) => (value) => {
    draft.state[name] = value;
    update();
  };
  /** @template {keyof State} K @param {K} name @param {[State[K], string][]} options */
  const radios = (name, options) =>
    createKeys("radio", `${id}-${name}`, options, [draft.state[name]], ([value]) => setter(name)(value));
  /** @template T @param {T[]} values @returns {[T, string][]} */
  const plain = (values) => values.map((value) => [value, String(value ?? tc("server card", "none"))]);

  const message = createMessage(field, id, draft.message, draft.state.current_term, (next) => {
    draft.message = next;
    update();
  });
  /** @type {Partial<Record<Aspect, HTMLElement>>} */
  const controls = {
    role: radios("role", /** @type {[State["role"], string][]} */ (Object.entries(ROLE_LABELS))),
    current_term: createStepper(LABELS.current_term, draft.state.current_term, field.max_term, (term) => {
      message.followTerm(term);
      setter("current_term")(term);
    }).node,
    voted_for: radios("voted_for", plain([null, ...servers])),
    votes: createKeys("checkbox", `${id}-votes`, plain(peers), draft.state.votes, setter("votes")),
    log: createLog({ initial: initial.log, entries, length: max_index, disabled }, draft.state.log, setter("log")),
    commit_index: radios("commit_index", plain([...Array(max_index + 1).keys()])),
    match_index: el(
      "div",
      { class: "card-fields" },
      ...peers.map((peer) =>
        createNumberList(
          peer,
          draft.state.match_index[peer],
          max_index,
          (index) => setter("match_index")({ ...draft.state.match_index, [peer]: index }),
        )
      ),
    ),
  };
  const isBlank = disabled && shown === start;
  if (field.messages.length > 0 && !isBlank) {
    controls.saved = createKeys(
      "checkbox",
      `${id}-saved`,
      SAVABLE.map((name) => [String(name), LABELS[name]]),
      draft.saved,
      (saved) => {
        draft.saved = saved;
        update();
      },
    );
    controls.message = message.node;
  }
  const rows = Object.entries(controls).map(([aspect, control]) =>
    createRow(/** @type {Aspect} */ (aspect), control, field, context)
  );

  function update() {
    const { role, votes, match_index } = draft.state;
    const state = {
      ...draft.state,
      votes: role === "candidate" ? votes : [],
      match_index: role === "leader" ? match_index : {},
    };
    const reaction = { ...draft, state };
    for (const { aspect, node, was } of rows) {
      node.hidden = (aspect === "votes" && role !== "candidate") || (aspect === "match_index" && role !== "leader");
      const before = aspect in initial ? FORMATS[aspect](start) : "";
      was.textContent = before && before !== FORMATS[aspect](reaction) ? t("was {value}", { value: before }) : "";
    }
    if (!disabled) context.change(Object.values(draft.message.fields).includes(undefined) ? undefined : reaction);
  }
  update();
  return rows.map(({ node }) => node);
}

/**
 * Create a labelled row. After a wrong answer, it says what its value should be.
 * @param {Aspect} aspect
 * @param {HTMLElement} control
 * @param {ReactionField} field
 * @param {WidgetContext} context
 */
function createRow(aspect, control, { messages }, { verdict, value, solution }) {
  const { wrong = [] } = /** @type {{wrong?: string[]}} */ (value && verdict?.picture || {});
  const isWrong = wrong.includes(aspect) || (aspect === "message" && wrong.includes("decision"));
  const label = aspect === "message" && messages.length === 1
    ? `${tc("server card", "Send")} ${messages[0]}`
    : LABELS[aspect];
  const was = el("small", { class: "card-was" });
  const node = el(
    "div",
    {
      class: "card-row",
      role: "group",
      "aria-label": label,
      "data-aspect": aspect,
      "data-outcome": isWrong && "wrong",
    },
    el("span", { class: "card-label" }, el("span", {}, label), was),
    control,
    isWrong &&
      el(
        "p",
        { class: "card-expected" },
        outcomeTag("wrong"),
        t("should be {value}", { value: FORMATS[aspect](solution) }),
      ),
  );
  return { aspect, node, was };
}
