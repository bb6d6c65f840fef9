// The message that arrived in the step that the Why tab explains. What a server has compared is marked in the logs.

import { drawMessage } from "./message_card.js";

/**
 * @import { Step } from "../../generated/state.js"
 * @import { Why } from "../../generated/frames.js"
 * @import { ViewModel } from "../../types/view.js"
 */

/**
 * Draw the message that a step delivered or dropped, with the logs as they were before the step.
 * @param {Why} why
 * @param {Step} step
 * @param {ViewModel} vm
 */
export function drawArrived(why, step, vm) {
  // A cut drops whatever is on its links, and is not about any one of those messages.
  if (step.events.some(({ kind }) => kind === "LinkCut")) return null;
  const before = vm.stateAt?.(why.position - 1);
  const id = (step.cause.message ?? step.events.find((event) => event.kind === "MessageDropped")?.message)?.id;
  const message = before?.messages.find((each) => each.id === id);
  if (!before || !message || (why.server !== null && why.server !== message.to && step.cause.message)) return null;
  const isExternal = Boolean(vm.played || vm.recorded?.imported);
  return drawMessage(message, before.servers[message.from].log, before.servers[message.to].log, null, isExternal);
}
