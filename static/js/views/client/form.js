// The form for any request: another client, key or value, compare-and-set, each kind of read, and a chosen server.

/** @import { State } from "../../generated/state.js" */

import { clientNames, quoted } from "../../input/next_request.js";
import { button } from "../../page/buttons.js";
import { html, live } from "../../page/html.js";
import { t } from "../../words/translate.js";

const KINDS = [
  ["write", t("Write")],
  ["cas", t("CAS"), t("Compare and set: write the new value only if the old one matches")],
  ["read", t("Read")],
];
const WRITES = [["put", t("set to")], ["append", t("append")], ["delete", t("delete")]];
const READS = [["index", t("By read index")], ["lease", t("Using the lease")], ["log", t("Through the log")], [
  "local",
  t("Local, may be stale"),
]];

/**
 * The values of the form's fields, by name.
 * @typedef {typeof FIRST_DRAFT} Draft
 */
export const FIRST_DRAFT = {
  client: "c1",
  kind: "write",
  key: "x",
  how: "put",
  expected: "1",
  value: "1",
  read: "index",
  to: "",
};

/**
 * Return the key that the form names. The buttons of the card and the servers' menus use it too.
 * @param {Draft} draft
 */
export const keyOf = ({ key }) => key.trim() || "x";

/**
 * Return a request in Raft script, without its client and server.
 * @param {Draft} draft
 */
export function operationOf(draft) {
  const [key, value] = [quoted(keyOf(draft)), quoted(draft.value.trim() || "1")];
  if (draft.kind === "read") return `get ${key} read=${draft.read}`;
  if (draft.kind === "cas") return `cas ${key} ${quoted(draft.expected.trim() || "0")} ${value}`;
  return draft.how === "delete" ? `delete ${key}` : `${draft.how} ${key} ${value}`;
}

/** @param {Draft} draft */
export const hasNumber = ({ value }) => /^\d+$/.test(value);

/**
 * Increment the value, so that the next request's log entry differs from the last one.
 * @param {Draft} draft
 */
export function advance(draft) {
  if (draft.kind === "read" || !hasNumber(draft)) return;
  if (draft.kind === "cas") draft.expected = draft.value;
  draft.value = String(Number(draft.value) + 1);
}

/**
 * @param {Draft} draft
 * @param {State} state
 * @param {(changes: Partial<Draft>) => void} change
 */
export function requestFields(draft, state, change) {
  const edit = (/** @type {{target: HTMLInputElement}} */ { target }) => change({ [target.name]: target.value });

  /**
   * @param {keyof Draft} name
   * @param {string} label
   */
  const field = (name, label) =>
    html`
      <input class="input mono" name="${name}" aria-label="${label}" autocomplete="off" spellcheck="false"
        maxlength="40" .value="${live(draft[name])}" @input="${edit}">
    `;

  /**
   * @param {keyof Draft} name
   * @param {string} label
   * @param {string[][]} choices
   */
  function select(name, label, choices) {
    const options = choices.map(([value, says]) =>
      html`<option value="${value}" .selected="${value === draft[name]}">${says}</option>`
    );
    return html`<select class="input" name="${name}" aria-label="${label}" @change="${edit}">${options}</select>`;
  }

  const kinds = KINDS.map(([kind, says, title]) =>
    html`
      <button type="button" value="${kind}" title="${title}" aria-pressed="${String(kind === draft.kind)}"
        @click="${() => change({ kind })}">${says}</button>
    `
  );
  const servers = Object.keys(state.servers).map((id) => [id, t("Only {id}, no redirect", { id })]);
  return html`
    <div>
      ${select("client", t("Client"), clientNames(state).map((id) => [id, id]))}
      <div class="seg opseg" role="group" aria-label="${t("Operation")}">${kinds}</div>
    </div>
    <div class="kv">
      ${field("key", t("Key"))}
      ${select("how", t("How to write"), WRITES)}
      ${field("expected", t("Expected value"))}
      <span>→</span>
      ${field("value", t("Value"))}
      ${select("read", t("How to read"), READS)}
    </div>
    <div>
      ${select("to", t("Server"), [["", t("Find the leader")], ...servers])}
      ${button(t("Send"), null, { look: "go", type: "submit" })}
    </div>
  `;
}
