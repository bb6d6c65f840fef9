// The list of what the clients asked and were told, in the order of their requests.

/** @import { Outcome } from "../../raft/outcomes.js" */
/** @import { Operation, State, Step } from "../../generated/state.js" */

import { classes, html, icon, repeat } from "../../page/html.js";
import { placedClients } from "../../raft/client_sides.js";
import { missedWrite } from "../../raft/harm.js";
import { abridged, describeWait, describeWrite, isHarmed, outcomesOf } from "../../raft/outcomes.js";
import { seconds } from "../../words/numbers.js";
import { t, tc } from "../../words/translate.js";
import { countUpTo } from "../fold.js";

/** The rows of the largest figure. The style sheet hides the least important ones in the others. */
const MAX_ROWS = 4;

/** @param {Operation} operation */
export function describeRequest(operation) {
  const key = abridged(operation.key);
  if (operation.op === "delete") return t("Delete {key}", { key });
  if (operation.op === "append") return t("Append {value} to {key}", { key, value: abridged(operation.value ?? "") });
  if (operation.op === "cas") {
    const [expected, value] = [operation.expected ?? t("none"), operation.value ?? ""].map(abridged);
    return t("If {key} is {expected}, set {value}", { key, expected, value });
  }
  if (operation.op === "fence") {
    const [token, ...value] = (operation.value ?? "").split(":");
    return t("Write {write}, token {token}", { write: describeWrite({ ...operation, value: value.join(":") }), token });
  }
  if (operation.op !== "get") return t("Write {write}", { write: describeWrite(operation) });
  return {
    log: t("Read {key} by log", { key }),
    local: t("Read {key} locally", { key }),
    index: t("Read {key} by read-index", { key }),
    lease: t("Read {key} by lease", { key }),
  }[operation.read ?? "log"];
}

/**
 * @param {Outcome} outcome
 * @param {State} state
 */
export function describeAnswer({ kind, note, operation, wrong, lackingLeader }, state) {
  if (lackingLeader) return t("OK, but lost on {id}", { id: lackingLeader });
  if (kind === "pend" || kind === "redirected") {
    return operation.server ? describeWait(operation, state) : tc("client", "waits");
  }
  const [id, other] = wrong?.servers ?? [];
  // Beside logs that still have the write, "lost" alone would look wrong.
  const isHeld = kind === "disputed" || (kind === "gone" && Boolean(wrong?.holders.length));
  if (isHeld && id && !other) return t("OK, but lost on {id}", { id });
  const value = abridged(String(operation.result ?? t("none")));
  return {
    ok: t("OK"),
    unk: t("no answer"),
    refusal: t("refused"),
    denied: t("refused, but done"),
    gone: t("OK, but lost"),
    disputed: t("OK, but disputed"),
    twice: t("ran twice"),
    read: value,
    stale: t("{value}, stale", { value }),
    contradicted: t("{value}, in conflict", { value }),
    differs: note,
  }[kind];
}

/**
 * Return the recent outcomes, the newest first. Requests made during a pause have the same time, so their steps decide.
 * @param {State} state
 * @param {Step[]} steps
 */
export function latestOutcomes(state, steps) {
  /** @param {Outcome} outcome */
  function positionOf({ client, operation: { serial, invoked_at_us } }) {
    const [from, to] = [invoked_at_us - 1, invoked_at_us].map((us) => countUpTo(steps, us, (step) => step.time_us));
    return steps.slice(from, to).find(({ delta }) => delta.clients?.[client]?.operation?.serial === serial)?.position;
  }
  return outcomesOf(state, Infinity).sort((one, two) =>
    two.operation.invoked_at_us - one.operation.invoked_at_us || (positionOf(two) ?? 0) - (positionOf(one) ?? 0)
  );
}

/**
 * Return the outcomes to list, the most important first: those that a figure names or else the newest, then the wrong
 * answer with the write that it missed.
 * @param {Outcome[]} outcomes the newest first
 * @param {Outcome|undefined} wrong the answer that the headline is about
 * @param {Outcome[]} named
 */
function mostImportant(outcomes, wrong, named) {
  const harmed = outcomes.filter(({ key }) => key === wrong?.key)
    .flatMap((outcome) => [outcome, (outcome.kind === "stale" && missedWrite(outcome, outcomes)) || outcome]);
  if (wrong?.kind === "contradicted") harmed.push(...outcomes.filter(({ kind }) => kind === wrong.kind));
  return [...new Set([...named.length > 0 ? named : outcomes.slice(0, 1), ...harmed, ...outcomes])].slice(0, MAX_ROWS);
}

/** @param {Outcome} outcome */
function mark(outcome) {
  if (isHarmed(outcome)) return icon("alert");
  return outcome.kind === "pend" ? html`<i class="spin"></i>` : outcome.kind === "ok" && icon("check");
}

/**
 * @param {Outcome[]} outcomes the newest first
 * @param {State} state
 * @param {{isPlain: boolean, isRound?: boolean, hasNotes: boolean, wrong?: Outcome, named?: Outcome[],
 *   hasTimes?: boolean, choose: (outcome: Outcome) => void}} options
 *   `isPlain` leaves out the kind of a read while there is only one. In a round, the learner's rule decides the kind.
 *   `hasTimes` adds how long each answer took
 */
export function outcomeList(outcomes, state, { isPlain, isRound, hasNotes, wrong, named = [], hasTimes, choose }) {
  const ranked = mostImportant(outcomes, wrong, named);
  const hasNames = outcomes.some(({ client }) => client !== outcomes[0].client) || placedClients(state).size > 0;
  const hasServers = named.length > 0 || new Set(ranked.map(({ operation }) => operation.server)).size > 1;
  const hasKinds = !isPlain ||
    new Set(outcomes.flatMap(({ operation: { op, read } }) => op === "get" ? [read] : [])).size > 1;
  /** @param {Outcome} outcome */
  function item(outcome) {
    const { kind, client, note, operation } = outcome;
    const { op, key, server, read } = operation;
    const isBare = op === "get" && (isRound || !hasKinds) && read !== "lease";
    const answer = describeAnswer(outcome, state);
    const details = [
      hasServers && server && operation.outcome !== "pending" && t("at {id}", { id: server }),
      hasTimes && kind === "ok" && operation.completed_at_us !== null &&
      t("took {seconds} s", { seconds: seconds(operation.completed_at_us - operation.invoked_at_us, 1) }),
      hasNotes && !isHarmed(outcome) && note !== answer && note,
    ];
    return html`
      <li class="${classes(kind, isHarmed(outcome) && "harmed")}" data-client="${client}" data-rank="${ranked.indexOf(
        outcome,
      )}" title="${note}">
          ${hasNames && html`<span class="cname">${client}</span>${" "}`}
          <span class="casked">
            <span>${isBare ? t("Read {key}", { key: abridged(key) }) : describeRequest(operation)}</span>
            ${details.map((text) => text ? html`${" "}<small>${text}</small>` : null)}
          </span>
          ${" "}<button type="button" @click="${() => choose(outcome)}">${mark(outcome)}${answer}</button>
      </li>
    `;
  }
  const rows = outcomes.filter((outcome) => ranked.includes(outcome)).reverse();
  return html`<ol class="outcomes" aria-label="${t("Latest outcomes")}">${repeat(rows, ({ key }) => key, item)}</ol>`;
}
