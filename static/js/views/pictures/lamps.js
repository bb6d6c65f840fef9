// The figure for FLP: a lamp for each server whose entry can still be committed first, and the message that is due.

/** @import { Lamps, State } from "../../generated/state.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { moveItems } from "../../input/move_menus.js";
import { button } from "../../page/buttons.js";
import { classes, html, render } from "../../page/html.js";
import { lampsIn, oldestMessage } from "../../raft/lamps.js";
import { exampleOrigin } from "../../state/branches.js";
import { list } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";
import { wordingsOf } from "../stage/wordings.js";

/** The number of other moves after which the oldest message must be delivered. */
const MAX_PASSED = 2;

/**
 * Say where a server's entry is, and whether it has won or why it has lost.
 * @param {string} id
 * @param {State} state
 * @param {Lamps} lamps
 */
function describeEntry(id, { servers }, { lit, authors }) {
  const holders = Object.keys(servers).filter((holder) => authors[servers[holder].log.entries[0]?.term] === id);
  if (!lit.includes(id)) {
    const [[first], [candidate = id]] = [servers[id].log.entries, holders];
    if (first && holders.length === 0) {
      return t("out: {id} stored {author}'s entry first", { id, author: authors[first.term] });
    }
    const ids = list(Object.keys(servers).filter((other) => other !== candidate));
    return t("out: {ids} are ahead and wouldn't vote for {id}", { ids, id: candidate });
  }
  if (holders.some((holder) => servers[holder].commit_index > 0)) return t("committed");
  if (holders.length === 0) return t("not written yet");
  const ids = list(holders);
  return lit.length === 1 ? t("on {ids}: decided, but nobody knows yet", { ids }) : t("on {ids}", { ids });
}

/**
 * Return for how many moves the oldest message has been the oldest.
 * @param {ViewModel} vm
 * @param {number} id
 */
function countPassed({ position, stateAt }, id) {
  let passed = 0;
  while (passed <= MAX_PASSED && position > passed && oldestMessage(stateAt?.(position - passed - 1))?.id === id) {
    passed++;
  }
  return passed;
}

/**
 * Return the number of messages that have arrived in the step on screen.
 * @param {ViewModel} vm
 */
function countDelivered({ began, figure, steps, position: shown }) {
  const start = figure?.start ?? began?.findLast((position) => position <= shown) ?? 0;
  return steps.filter(({ position }) => start < position && position <= shown)
    .flatMap(({ events }) => events).filter(({ kind }) => kind === "MessageDelivered").length;
}

/**
 * Say what the oldest message would do, and how long it can wait.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {Lamps} lamps
 */
function dueMessage(vm, state, { lit, settles }) {
  const oldest = oldestMessage(state);
  if (lit.length < 2 || vm.figure || vm.awaitsAnswer) return null;
  if (!oldest) return html`<p>${t("No messages are in flight. Let a timer expire.")}</p>`;
  const [{ from, to, type }, left] = [oldest, MAX_PASSED - countPassed(vm, oldest.id)];
  const leavesGap = type === "AppendEntries" && (oldest.prev_log_index ?? 0) > state.servers[to].log.entries.length;
  return html`
    <p class="${classes("lamps-due", settles && "warns")}">
      ${t("Oldest, from {from} to {to}: “{says}”", { from, to, says: wordingsOf(oldest, state)[0] ?? type })}<br>
      ${settles && html`<b>${t("Delivering it now would settle it in favor of {id}.", { id: settles })}</b>${" "}`}
      ${leavesGap && html`${t("It doesn't decide anything: {id} is missing the previous entry.", { id: to })}${" "}`}
      ${left > 0 ? t("It can wait for {n:more move|more moves}.", { n: left }) : t("It must be delivered next.")}
    </p>
  `;
}

/**
 * Draw the game's moves. The projector needs them here, because it has no room for those of the lesson panel.
 * @param {ViewModel} vm
 * @param {Send} send
 */
function projectedMoves(vm, send) {
  const moves = [...moveItems("oldest", vm), ...moveItems("timeout", vm)].map(({ says, script = "" }) =>
    button(says, () => send({ type: "directive", text: script }))
  );
  return html`<div class="lamps-moves">${moves}${button(tc("puzzle", "Undo"), () => send({ type: "undo" }))}</div>`;
}

/**
 * @param {ViewModel} vm
 * @param {State} state
 * @param {Lamps} lamps
 * @param {Send} send
 */
function lampsFigure(vm, state, lamps, send) {
  const ids = Object.keys(state.servers);
  const origin = exampleOrigin(vm);
  const mayAct = vm.role === "control" && !vm.recorded && !vm.held;
  const isOver = ids.some((id) => state.servers[id].commit_index > 0);
  const until = ids.map((id) => `${id}.commit > 0`).join(" or ");
  const lamp = (/** @type {string} */ id) => {
    const isLit = lamps.lit.includes(id);
    const show = () => send({ type: "show_example", text: `example decide ${id}; play until ${until}` });
    const mayShow = isLit && mayAct && !isOver && !origin && !vm.awaitsAnswer && !vm.playing;
    return html`
      <li class="${classes(isLit && "lit")}" data-target="${id}" data-solid>
        <i data-target="${isLit && "lit"}" role="img" aria-label="${isLit ? t("Lamp on") : t("Lamp off")}"></i>
        <span><b>${t("{id}'s entry", { id })}</b>${" "}<small>${describeEntry(id, state, lamps)}</small></span>
        ${mayShow && button(t("Show how"), show, { look: "sm ghost", icon: "play", subject: id })}
      </li>
    `;
  };
  const back = () => origin && send({ type: "branch", branch: origin });
  return html`
    <header>
      <h2>${t("Whose entry can still be first?")}</h2>
      ${!origin && html`<p>${t("Delivered: {n}", { n: countDelivered(vm) })}</p>`}
    </header>
    <p class="lamps-rules">${t(
      "A leader needs two votes. A server refuses a candidate whose log is behind its own.",
    )}</p>
    <ul>${ids.map(lamp)}</ul>
    ${vm.projector && mayAct && !origin && vm.gestures?.includes("deliver") && projectedMoves(vm, send)}
    <div role="status">
      ${origin
        ? html`<p>${t("This is one way your run could continue.")}</p>${
          mayAct && button(t("Back to your run"), back, { look: "primary", icon: "stepb" })
        }`
        : dueMessage(vm, state, lamps)}
    </div>
  `;
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export const createLamps = (root, send) => ({
  update(vm) {
    const lamps = vm.state && lampsIn(vm.state);
    const content = vm.state && lamps
      ? lampsFigure(vm, vm.state, lamps, send)
      : html`<p>${t("The lamps need three servers with manually controlled messages and timers.")}</p>`;
    render(html`<div class="lamps">${content}</div>`, root);
  },
});
