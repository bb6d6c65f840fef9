// The debugger's templates: the input and effects of a handler, the server's variables, and the controls.

/** @import { View } from "./debugger.js" */
/** @import { Entry, Log } from "./log_columns.js" */
/** @import { Trace, Value, Variables } from "./trace.js" */

import { iconButton } from "../../page/buttons.js";
import { classes, html, icon, live, repeat } from "../../page/html.js";
import { logCell } from "../../page/symbols.js";
import { t } from "../../words/translate.js";
import { compareLogs, parseLog } from "./log_columns.js";
import { compareItems, textOf, variablesAt } from "./trace.js";

/** @typedef {{view: View|null, cursor: number|null, isFolded: boolean, isWaiting: boolean, isEdited: boolean}} State */

/**
 * @typedef {object} Actions
 * @property {(server: string) => void} choose
 * @property {(cursor: number|null) => void} moveTo
 * @property {(variable: string) => void} goToChange
 * @property {(name: string) => void} reveal scroll to a function
 * @property {() => void} fold
 */

/** The starter's variables that only repeat the settings of the start. */
const SETTINGS = ["me", "servers", "election_timeout", "heartbeat"];
const PYTHON_CONSTANTS = { None: null, True: true, False: false };

/**
 * Format parsed JSON as Python shows it.
 * @param {unknown} value
 * @returns {string}
 */
function python(value) {
  const constant = Object.entries(PYTHON_CONSTANTS).find(([, each]) => each === value);
  if (constant) return constant[0];
  if (typeof value === "string") return `'${value}'`;
  if (Array.isArray(value)) return `[${value.map(python).join(", ")}]`;
  if (typeof value !== "object" || !value) return String(value);
  return `{${Object.entries(value).map(([key, item]) => `'${key}': ${python(item)}`).join(", ")}}`;
}

/**
 * Return a sentence on an input, and its fields.
 * @param {Trace["input"]} input
 * @returns {[string, object]}
 */
function describe({ start, timer, receive, request, snapshot, change }) {
  if (start) return [t("The server starts"), { servers: start.servers, disk: start.disk }];
  if (timer !== undefined) return [t("The {timer} timer expires", { timer }), {}];
  if (request !== undefined) return [t("A client's request"), { command: request }];
  if (snapshot) return [t("A snapshot to store"), snapshot];
  if (change) return [t("A change of membership"), { servers: change }];
  const { type, ...fields } = receive.message;
  return [t("{type} from {server}", { type: type ?? t("A message"), server: receive.from }), fields];
}

/**
 * Return the calls to protocol.py that an answer stands for, each as a name and its arguments.
 * @param {Record<string, any>} answer
 */
function effectsOf({ write, send = [], timers, apply = [], restore, not_leader }) {
  const named = (/** @type {object} */ fields) =>
    Object.entries(fields).map(([name, value]) => `${name}=${python(value)}`);
  return /** @type {[string, string[]][]} */ ([
    ...send.map((/** @type {any} */ { to, message }) => ["send", [python(to), ...named(message)]]),
    ...timers ? [["set_timer", named(timers)]] : [],
    ...restore ? [["restore", [python(restore.index), "…"]]] : [],
    ...apply.map((/** @type {any} */ { index, ...entry }) => ["apply", [python(index), ...named(entry)]]),
    ...not_leader === undefined ? [] : [["not_leader", [python(not_leader)]]],
    ...write ? [["save", named(write)]] : [],
  ]);
}

/**
 * Draw a log as cells below their indices. An entry that was removed is below the one that replaced it.
 * @param {Log} before
 * @param {Log} after
 */
function logCells(before, after) {
  const cell = (/** @type {Entry} */ { term, text }) =>
    html`<span title="${text}">${logCell(term, null, `T${term}`)}</span>`;
  const columns = compareLogs(before, after).map((column) => {
    if (!column) return html`<span>…</span>`;
    const { index, entry, removed, isChanged } = column;
    const current = entry && (isChanged ? html`<ins>${cell(entry)}</ins>` : cell(entry));
    return html`<span><small>${index}</small>${current}${removed && html`<del>${cell(removed)}</del>`}</span>`;
  });
  return html`<span class="debug-log">${columns}</span>`;
}

/**
 * Draw the variable `log`, or return null if it has no entries to draw.
 * @param {Variables} before
 * @param {Variables} after
 */
function logVariable(before, after) {
  const [old, fresh] = [before, after].map(({ log = ["[", "]"], last_included_index = ["0"] }) =>
    parseLog(log, Number(last_included_index[0]))
  );
  return old && fresh && old.size + fresh.size > 0 ? logCells(old, fresh) : null;
}

/**
 * Show a field of an input. A request's entries are numbered like the log.
 * @param {Record<string, any>} values
 * @param {string} name
 */
function inputField(values, name) {
  const value = values[name];
  const isEntries = name === "entries" && Array.isArray(value) && value.length > 0;
  const log = isEntries && parseLog(["[", ...value.map(python), "]"], values.prevLogIndex);
  return log ? logCells(log, log) : python(value);
}

/** @param {[string, unknown][]} pairs */
const fields = (pairs) =>
  html`<dl class="debug-fields" lang="en">${
    pairs.map(([name, text]) =>
      html`
        <div>
          <dt>${name}</dt>
          <dd>${text}</dd>
        </div>
      `
    )
  }</dl>`;

/**
 * @param {Trace} trace
 * @param {number|null} cursor
 */
function inputAndEffects({ input, answer, printed, lines }, cursor) {
  const [says, values] = describe(input);
  const line = cursor === null ? null : lines[cursor];
  const effects = effectsOf(answer ?? {});
  const locals = line && html`
    <h3>${t("Local variables of {name}", { name: line.function })}</h3>
    ${fields(Object.entries(line.locals).map(([name, value]) => [name, textOf(value)]))}
  `;
  return html`
    <h3>${t("Input")}${" "}<b class="debug-input">${says}</b></h3>
    ${fields(Object.keys(values).map((name) => [name, inputField(values, name)]))}
    ${line && Object.keys(line.locals).length > 0 && locals}
    ${answer &&
      html`<h3>${t("Effects")}${" "}${effects.length === 0 && html`<b>${t("Nothing is sent, saved or set")}</b>`}</h3>`}
    ${effects.map(([name, values]) => html`<p class="debug-effect" lang="en"><b>${name}</b>(${values.join(", ")})</p>`)}
    ${printed && html`
      <h3>${t("What your code printed")}</h3>
      <pre lang="en">${printed}</pre>
    `}
  `;
}

/**
 * Show a value with what it replaced, or a collection with its removed and added items.
 * @param {Value|undefined} before
 * @param {Value} after
 */
function change(before, after) {
  if (!before) return html`<ins>${textOf(after)}</ins>`;
  if (before.length === 1 || after.length === 1 || before[0] !== after[0]) {
    const [old, fresh] = [textOf(before), textOf(after)];
    return old === fresh ? fresh : html`<del>${old}</del> → <ins>${fresh}</ins>`;
  }
  const items = compareItems(before.slice(1, -1), after.slice(1, -1)).map(({ text, kind }, i) => [
    i > 0 && ", ",
    kind === "same" ? text : kind === "added" ? html`<ins>${text}</ins>` : html`<del>${text}</del>`,
  ]);
  return html`${after[0]}${items.map(([comma, item]) => html`${comma}${item}`)}${after.at(-1)}`;
}

/**
 * List the server's variables. Those that the handler changes come first, and stay in place while the user steps
 * through its lines.
 * @param {Trace} trace
 * @param {number|null} cursor
 * @param {Actions} actions
 */
function variables(trace, cursor, { goToChange }) {
  const values = variablesAt(trace, cursor);
  const differs = (/** @type {string} */ name, /** @type {Value|undefined} */ value) =>
    String(trace.before[name]) !== String(value);
  const rank = (/** @type {string} */ name) =>
    SETTINGS.includes(name) ? 3 : !differs(name, trace.after[name]) ? 2 : name === "log" ? 0 : 1;
  const show = (/** @type {string} */ name) =>
    name === "log" && logVariable(trace.before, values) ||
    html`<span>${change(trace.before[name], values[name])}</span>`;
  const row = (/** @type {string} */ name) =>
    html`
      <button type="button" class="${classes(
        "debug-variable",
        differs(name, values[name]) && "changed",
      )}" data-variable="${name}"
        title="${t("Go to the line that last changed it")}" @click="${() => goToChange(name)}">
        <b>${name}</b>${show(name)}
      </button>
    `;
  return html`
    <h3>${t("Variables")}${" "}<span>${t("Click one to go to its last change")}</span></h3>
    <div class="debug-variables" lang="en">
      ${repeat(Object.keys(values).sort((one, other) => rank(one) - rank(other)), (name) => name, row)}
    </div>
  `;
}

/**
 * Show the controls that step through a handler's lines. One place past the last line is the whole handler.
 * @param {Trace} trace
 * @param {number|null} cursor
 * @param {Actions} actions
 */
function stepper({ lines }, cursor, { moveTo }) {
  const [count, at] = [lines.length, cursor ?? lines.length];
  const go = (/** @type {number} */ to) => moveTo(to === count ? null : to);
  const says = cursor === null
    ? t("{count:line|lines} ran", { count })
    : t("{number} of {count}", { number: cursor + 1, count });
  const button = (/** @type {string} */ label, /** @type {string} */ look, /** @type {number} */ by) =>
    iconButton(look, label, () => go((at + by + count + 1) % (count + 1)), { look: "sm" });
  return html`
    <div class="debug-stepper">
      ${button(t("Previous line"), "chevl", -1)}
      <input type="range" min="0" max="${count}" .value="${live(String(at))}" aria-label="${t(
        "Line",
      )}" aria-valuetext="${says}"
        @input="${(/** @type {any} */ event) => go(Number(event.target.value))}">
      ${button(t("Next line"), "chevr", 1)}
      <span>${says}</span>
    </div>
  `;
}

/**
 * Return what the user should know about the trace on show, or why there is none.
 * @param {State} state
 */
function remark({ view, isWaiting, isEdited }) {
  if (isWaiting) return t("The debugger is waiting for the tests to finish. Press Stop to debug now.");
  if (!view) return "";
  const { server, trace } = view;
  if (!server) return t("No code ran in this step. Move forward in the timeline, or choose a server.");
  if (!trace) return t("{server} isn't running.", { server });
  if (view.differs) {
    return t(
      "Given the same inputs again, your code behaved differently. Does it use global variables or random numbers?",
    );
  }
  if (trace.is_cut) return t("The handler ran for too long to show all its lines.");
  if (!view.isActing) {
    return t("{server} did nothing in this step. This is the last input that it handled.", { server });
  }
  return isEdited ? t("This run used your code from before the edit.") : "";
}

/**
 * @param {Trace} trace
 * @param {number|null} cursor
 * @param {Actions} actions
 */
function details(trace, cursor, actions) {
  const functions = [...new Set(trace.lines.map((line) => line.function))].map((name) =>
    html`<button type="button" @click="${() => actions.reveal(name)}">${name}</button>`
  );
  return html`
    <nav class="debug-calls" lang="en" aria-label="${t("Functions that ran")}">${functions}</nav>
    <div class="debug-body">
      <div tabindex="0">${inputAndEffects(trace, cursor)}</div>
      <div>${variables(trace, cursor, actions)}</div>
    </div>
  `;
}

/**
 * @param {State} state
 * @param {Actions} actions
 */
export function debuggerPanel(state, actions) {
  const { view, cursor, isFolded } = state;
  const trace = isFolded ? null : view?.trace;
  const says = !isFolded && remark(state);
  const servers = (view?.servers ?? []).map((server) =>
    html`<button type="button" aria-pressed="${String(server === view?.server)}" @click="${() =>
      actions.choose(server)}">${server}</button>`
  );
  return html`
    <div class="debug-bar" data-position="${view?.position}">
      <h2>
        <button type="button" aria-expanded="${String(!isFolded)}" @click="${actions.fold}">${icon(
          isFolded ? "chevr" : "chevd",
        )}${t("Debugger")}</button>
      </h2>
      ${!isFolded && servers.length > 0 &&
        html`<div class="seg sm" role="group" aria-label="${t("Server")}">${servers}</div>`}
      ${trace && trace.lines.length > 0 && stepper(trace, cursor, actions)}
    </div>
    ${trace && details(trace, cursor, actions)}
    ${says && html`<p class="debug-remark">${says}</p>`}
  `;
}
