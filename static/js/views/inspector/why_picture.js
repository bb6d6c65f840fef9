// The illustration of a decision, drawn with log cells: both log tails for a vote, and the message that arrived.

import { t } from "../../words/translate.js";
import { classes } from "../../page/html.js";
import { logCell, termChip } from "../../page/symbols.js";
import { cellAt, lastIndex, termAt } from "../logs/model.js";
import { COLUMNS, drawLogRows } from "./log_rows.js";
import { drawMessage } from "./message_card.js";

/**
 * @import { Step } from "../../generated/state.js"
 * @import { Why } from "../../generated/frames.js"
 * @import { ViewModel } from "../../types/view.js"
 */

/**
 * @param {Why} why
 * @param {Step|null} step
 * @param {ViewModel} vm
 */
export function drawPictures(why, step, vm) {
  return step && [drawArrived(why, step, vm), drawVote(why, step, vm)];
}

/**
 * @param {Why} why
 * @param {string} rule
 * @param {string} name
 * @returns {number|null} the value that the server compared in a rule
 */
function operand(why, rule, name) {
  for (const verdict of why.verdicts) {
    if (verdict.rule !== rule) continue;
    for (const clause of verdict.clauses) {
      const value = clause.operands[name];
      if (typeof value === "number") return value;
    }
  }
  return null;
}

/**
 * @param {Why} why
 * @param {Step} step
 * @param {ViewModel} vm
 */
function drawVote(why, step, vm) {
  const decided = step.events.find((event) => event.kind === "VoteRefused" || event.kind === "VoteGranted");
  if (!decided || !("candidate" in decided)) return null;
  const theirs = end(why, "request.last_log_term", "request.last_log_index");
  const own = end(why, "node.log.last_term", "node.log.last_index");
  if (!theirs || !own || theirs.index + own.index === 0) return null;
  const last = Math.max(theirs.index, own.index, COLUMNS);
  const rows = [
    { server: decided.candidate, does: t("asks"), cell: tail(vm, decided.candidate, theirs) },
    { server: decided.server, does: t("decides"), cell: tail(vm, decided.server, own) },
  ];
  return drawLogRows(last - COLUMNS + 1, rows, voteCaption(theirs, own));
}

/**
 * @param {Why} why
 * @param {string} term
 * @param {string} index
 */
function end(why, term, index) {
  const of = (/** @type {string} */ name) => operand(why, "may_grant_vote", name);
  const [atTerm, atIndex] = [of(term), of(index)];
  return atTerm === null || atIndex === null ? null : { term: atTerm, index: atIndex };
}

/**
 * Return a renderer for the cells at the end of a log. Earlier entries are drawn only if the current log has the same
 * last entry, so that the picture never shows a log from another time.
 * @param {ViewModel} vm
 * @param {string} id
 * @param {{term: number, index: number}} at
 * @returns {(index: number) => unknown}
 */
function tail(vm, id, at) {
  const server = vm.state?.servers[id];
  const known = server && lastIndex(server) === at.index && termAt(server, at.index) === at.term ? server : null;
  return (index) => {
    if (index < 1 || index > at.index) return null;
    const cell = known ? cellAt(known, null, index) : null;
    if (!cell) {
      return index === at.index
        ? logCell(at.term, "stored lastc")
        : known && index <= known.log.snapshot.index
        ? logCell(0, "gone")
        : null;
    }
    return logCell(cell.entry.term, classes(cell.look.split(" ")[1], index === at.index && "lastc"));
  };
}

/**
 * @param {{term: number, index: number}} theirs
 * @param {{term: number, index: number}} own
 */
function voteCaption(theirs, own) {
  if (theirs.term !== own.term) {
    const older = theirs.term < own.term ? t(" is older than ") : t(" is newer than ");
    return [
      termChip(theirs.term),
      older,
      termChip(own.term),
      t(". The index only breaks ties, so {theirs} and {own} aren't compared.", {
        theirs: theirs.index,
        own: own.index,
      }),
    ];
  }
  return [
    t("Both logs end in "),
    termChip(own.term),
    t(", so length decides: {theirs} {sign} {own}.", {
      theirs: theirs.index,
      sign: theirs.index >= own.index ? "≥" : "<",
      own: own.index,
    }),
  ];
}

/**
 * Draw the message that a step delivered or dropped, with the logs as they were before the step.
 * @param {Why} why
 * @param {Step} step
 * @param {ViewModel} vm
 */
function drawArrived(why, step, vm) {
  // A cut drops whatever is on its links, and is not about any one of those messages.
  if (step.events.some(({ kind }) => kind === "LinkCut")) return null;
  const before = vm.stateAt?.(why.position - 1);
  const id = (step.cause.message ?? step.events.find((event) => event.kind === "MessageDropped")?.message)?.id;
  const message = before?.messages.find((each) => each.id === id);
  if (!before || !message || (why.server !== null && why.server !== message.to && step.cause.message)) return null;
  const isExternal = Boolean(vm.played || vm.recorded?.imported);
  return drawMessage(message, before.servers[message.from].log, before.servers[message.to].log, null, isExternal);
}
