// The Safety tab: the properties that are checked after every event, and any violations.

import { isUnsafe, propertyName, propertySummary } from "../../raft/properties.js";
import { count, seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { classes, html, icon, render } from "../../page/html.js";
import { countUpTo, createFold } from "../fold.js";
import { begin as beginWatch, closest, take as watchStep } from "./closest_model.js";
import { listSafetyNotes } from "./safety_notes.js";

/**
 * @import { State, Step } from "../../generated/state.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 * @typedef {Map<string, "warning"|"broken">} Verdicts the properties that have findings
 */

/**
 * The paper names six; a log can be checked for five of them.
 * @type {Record<number, string>}
 */
const NUMBER_WORDS = { 5: t("five"), 6: t("six") };

const CLOSE_CALLS = {
  vote: (/** @type {import("./closest_model.js").Call} */ { server, had, needed, index }) =>
    t(
      "{server} got {had} of the {needed} votes it needed, but its log was missing committed entry {index}. The election restriction stopped it at",
      { server, had, needed, index: count(index) },
    ),
  entry: (/** @type {import("./closest_model.js").Call} */ { server, had, needed, index, term }) =>
    t(
      "Entry {index} from term {term} was on {had} of the {needed} servers needed to commit it when {server} removed it at",
      { index: count(index), term, had, needed, server },
    ),
};

/** The six properties named in the paper. `FINER` lists the supporting invariants. */
const NAMED = [
  "election_safety",
  "leader_append_only",
  "log_matching",
  "leader_completeness",
  "state_machine_safety",
  "linearizability",
];
const FINER = [
  "one_vote_per_term",
  "durability",
  "commit_backing",
  "own_term_commit",
  "leader_term",
  "monotonic_term",
  "monotonic_commit",
  "monotonic_match",
  "apply_order",
  "exactly_once",
  "configuration",
  "snapshot",
  "lease_exclusion",
  "liveness",
];

/**
 * Running totals of what has been checked, up to a position.
 * @typedef {object} Amounts
 * @property {number} position
 * @property {number} terms
 * @property {number} leaders
 * @property {number} committed
 * @property {number} applies
 * @property {number} operations
 * @property {number} open
 */

/** @returns {Amounts[]} */
const begin = () => [{ position: 0, terms: 0, leaders: 0, committed: 0, applies: 0, operations: 0, open: 0 }];

/**
 * @param {Amounts[]} list
 * @param {Step} step
 */
function takeAmounts(list, step) {
  const last = list[list.length - 1];
  const next = { ...last, position: step.position };
  for (const event of step.events) {
    if (event.kind === "BecameLeader") next.leaders++;
    else if (event.kind === "CommitAdvanced") next.committed = Math.max(next.committed, event.new);
    else if (event.kind === "EntriesApplied") next.applies += event.last_index - event.first_index + 1;
    else if (event.kind === "ClientInvoked") next.open++;
    else if (event.kind === "ClientCompleted") {
      next.open--;
      next.operations++;
    }
    if ("term" in event && event.term > next.terms) next.terms = event.term;
    if (event.kind === "TermChanged") next.terms = Math.max(next.terms, event.new);
  }
  const grown = /** @type {(keyof Amounts)[]} */ (["terms", "leaders", "committed", "applies", "operations", "open"]);
  if (grown.some((key) => next[key] !== last[key])) list.push(next);
}

/**
 * @param {number} done
 * @param {number} open
 */
const describeOperations = (done, open) =>
  open > 0 ? t("{done:operation|operations}, {open} open", { done, open }) : t("{done:operation|operations}", { done });

/**
 * Describe how much has been checked for a property.
 * @param {string} property
 * @param {Amounts} amounts
 * @param {State} state
 */
function amountOf(property, amounts, state) {
  const servers = Object.keys(state.servers).length;
  switch (property) {
    case "election_safety":
      return t("{n:term|terms}", { n: amounts.terms });
    case "leader_append_only":
      return t("{n:leader|leaders}", { n: amounts.leaders });
    case "log_matching":
      return t("{n:pair|pairs} of logs", { n: servers * (servers - 1) / 2 });
    case "leader_completeness":
      return t("{n:entry|entries}", { n: amounts.committed });
    case "state_machine_safety":
      return t("{n:apply|applies}", { n: amounts.applies });
    case "linearizability":
      return describeOperations(amounts.operations, amounts.open);
  }
  return "";
}

export class SafetyTab {
  #fold = createFold(begin, takeAmounts);
  /** @type {State|null} */
  #origin = null;
  #watch = createFold(() => beginWatch(this.#origin), watchStep);

  /**
   * @param {HTMLElement} node
   * @param {Send} send
   */
  constructor(node, send) {
    this.node = node;
    this.send = send;
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const { state } = vm;
    if (!state) return;
    if (vm.recorded?.imported?.judged.length === 0) {
      render(
        html`<p class="saf-h">${t("Nothing could be checked: the log shows no terms and no entries.")}</p>`,
        this.node,
      );
      return;
    }
    this.#origin = vm.origin ?? null;
    const list = this.#fold.sync(vm.branch, vm.steps);
    const amounts = list[Math.max(0, countUpTo(list, vm.position, (each) => each.position) - 1)];
    const call = closest(this.#watch.sync(`${vm.branch} ${vm.origin?.position}`, vm.steps), vm.position);
    /** @type {Verdicts} */
    const broken = new Map(vm.violations.map(({ property }) => [property, "warning"]));
    for (const { property } of vm.violations.filter(isUnsafe)) broken.set(property, "broken");
    if (state.linearizable === "no") broken.set("linearizability", "broken");
    const named = checkedProperties(vm, NAMED).map((name) =>
      item(name, broken, vm.isPreview ? "" : amountOf(name, amounts, state))
    );
    const finer = checkedProperties(vm, FINER).map((name) => item(name, broken, ""));
    const content = html`
      <div class="viols">${listSafetyNotes(vm).map((note) => block(note, this.send))}</div>
      ${summary(vm, broken)}
      <ul class="props">${named}</ul>
      <details class="f2m" ?open="${FINER.some((name) => broken.has(name))}">
        <summary>${t("More checks")}</summary>
        <ul class="props">${finer}</ul>
      </details>
      <div class="near" ?hidden="${broken.size > 0 || vm.isPreview}">
        <h3>${t("Closest call")}</h3>
        <p>${call ? closeCall(call, this.send) : t("No close calls yet.")}</p>
      </div>
    `;
    render(content, this.node);
  }
}

/**
 * @param {number} position
 * @param {Send} send
 */
const selectEvent = (position, send) =>
  send({ type: "select", selection: { kind: "event", id: String(position), position } });

/**
 * @param {ViewModel} vm
 * @param {Verdicts} broken
 */
function summary(vm, broken) {
  const of = checkedProperties(vm, NAMED).length;
  const holding = of - NAMED.filter((property) => broken.get(property) === "broken").length;
  const whole = broken.size === 0
    ? t("All {number} properties hold", { number: NUMBER_WORDS[of] ?? of })
    : t("The {number} main properties hold, but a stricter check failed", { number: NUMBER_WORDS[of] ?? of });
  const failed = vm.failedTest?.branch === vm.branch ? vm.failedTest.says : vm.recorded?.imported?.failed;
  if (failed && broken.size === 0) {
    return html`<p class="saf-h"><b>${t("This run ends in a failed test")}</b><span lang="en">${failed}</span></p>`;
  }
  return html`
    <p class="saf-h">
      <b>${holding === of ? whole : t("{holding} of {of} main properties hold", { holding, of })}</b>
      <span class="faint">${t("checked after every event, {events} so far", { events: count(vm.position) })}</span>
    </p>
  `;
}

/**
 * @param {import("./closest_model.js").Call} call
 * @param {Send} send
 */
function closeCall(call, send) {
  const time = t("{seconds} s", { seconds: seconds(call.time_us) });
  return html`
    ${CLOSE_CALLS[call.kind](call)}${" "}
    <button type="button" class="evlink num" @click="${() => selectEvent(call.position, send)}">${time}</button>
  `;
}

/**
 * Return the block of a note, with buttons that jump to it and explain it.
 * @param {import("./safety_notes.js").SafetyNote} note
 * @param {Send} send
 */
function block({ title, says, isHarm, position, time_us }, send) {
  const go = () => send({ type: "seek", position, evidence: true });
  const why = () => {
    go();
    selectEvent(position, send);
  };
  const place = t("Go to {seconds} s, event {position}", { seconds: seconds(time_us), position: count(position) });
  return html`
    <div class="${classes("violation", !isHarm && "warning")}">
      ${icon(isHarm ? "alert" : "flag")}
      <div>
        <b>${title}</b>
        <p>${says}</p>
        <div class="vf">
          <button type="button" @click="${go}">${place}</button>
          <button type="button" @click="${why}">${t("Why")}</button>
        </div>
      </div>
    </div>
  `;
}

/**
 * Return the properties that apply to this run. An imported log supports only some of them.
 * @param {ViewModel} vm
 * @param {string[]} properties
 */
function checkedProperties({ recorded }, properties) {
  const supported = recorded?.imported?.judged;
  return supported ? properties.filter((property) => supported.includes(property)) : properties;
}

/**
 * @param {string} property
 * @param {Verdicts} broken
 * @param {string} amount
 */
function item(property, broken, amount) {
  const verdict = broken.get(property);
  const spoken = { holds: t(", holds"), warning: t(", no harm, but a warning"), broken: t(", broken") };
  return html`
    <li class="${verdict}">
      ${icon({ holds: "check", warning: "flag", broken: "alert" }[verdict ?? "holds"])}
      <div>
        <b>${propertyName(property)}<span class="vh">${spoken[verdict ?? "holds"]}</span></b>
        <span class="muted">${propertySummary(property)}</span>
      </div>
      ${amount && html`<span class="num faint">${amount}</span>`}
    </li>
  `;
}
