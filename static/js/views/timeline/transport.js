// The playback controls around the lanes: step, play, speed, clock, branch and live edge.

import { mayAnnotate } from "../../state/view_model.js";
import { SPEEDS } from "../../input/keys.js";
import { button, iconButton } from "../../page/buttons.js";
import { guard, html, icon, mount, render } from "../../page/html.js";
import { createPopup } from "../../page/popup.js";
import { timeDecimals } from "../../raft/times.js";
import { count, seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { createPicker } from "./branches.js";
import { createFollowing } from "./following.js";

/**
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { Forks } from "./branches.js"
 */

/** @typedef {number|"auto"} Speed */

/** @param {Speed} speed */
const speedName = (speed) => speed === "auto" ? t("Auto") : `${speed}×`;

/**
 * @param {Speed} current
 * @param {(speed: Speed) => void} choose
 */
function speedMenu(current, choose) {
  const items = [/** @type {const} */ ("auto"), ...SPEEDS.toReversed()].map((speed) =>
    html`
      <li
        role="menuitemradio"
        aria-checked="${String(speed === current)}"
        tabindex="-1"
        title="${speed === "auto" && t("Slows down when something happens")}"
        @click="${() => choose(speed)}"
      >
        ${icon("check")}<span>${speedName(speed)}</span>
      </li>
    `
  );
  return html`<ul role="none">${items}</ul>`;
}

/**
 * @param {Partial<ViewModel>} vm
 * @param {Send} send
 */
function stepButtons({ playing, held, mayPass, live, inAssignment }, send) {
  // Recorded steps can still be replayed while a question is open.
  const waits = held && !mayPass && live && !playing;
  const onward = { "aria-disabled": (waits || inAssignment?.follows) && "true" };
  const label = playing ? t("Pause") : waits ? t("Answer the question before you play") : t("Play");
  const verb = playing ? "pause" : "play";
  const play = { look: "primary icon play", icon: verb, "aria-label": label, title: label, ...onward };
  /**
   * @param {string} name
   * @param {string} says
   * @param {"step"|"interesting"} type
   * @param {1|-1} by
   */
  const move = (name, says, type, by) =>
    iconButton(name, says, () => send({ type, by }), { look: name, ...(by > 0 && onward) });
  return [
    move("previ", t("Back to previous interesting event"), "interesting", -1),
    move("stepb", t("Back one event"), "step", -1),
    button(null, () => send({ type: verb }), play),
    move("stepf", t("Forward one event"), "step", 1),
    move("nexti", t("Forward to next interesting event"), "interesting", 1),
  ];
}

/**
 * @param {ViewModel} vm
 * @param {Send} send
 */
const runButtons = ({ branches, compare, live, recorded }, send) => [
  button(html`<span>${t("Compare")}</span>`, () => send({ type: "compare", branch: "previous" }), {
    look: "ghost compare",
    icon: "compare",
    title: t("Compare with the previous branch (M)"),
    hidden: branches.length < 2,
    "aria-pressed": String(Boolean(compare)),
  }),
  button(html`<span>${recorded ? t("End") : t("Latest")}</span>`, () => send({ type: "live" }), {
    look: "live",
    icon: "live",
    title: !recorded && t("Go to the latest moment of the run"),
    "aria-pressed": String(live),
  }),
];

/** @param {Send} send */
const noteButton = (send) =>
  button(html`<span>${t("Add a note")}</span>`, () => send({ type: "add_note" }), {
    look: "ghost add-note",
    icon: "note",
    title: t("Add a note to this moment (Shift+N)"),
  });

/** @param {ViewModel} vm */
const clock = ({ time_us, layout, position }) =>
  html`
    <span class="clock">
      <b>${seconds(time_us, Math.max(timeDecimals(), layout?.folded.includes("timeline") ? 1 : 3))}</b>
      <span class="faint">${t("s")}</span>
      <span class="faint ev">${guard([position], () => t("event {position}", { position: count(position) }))}</span>
    </span>
  `;

/** @param {Send} send */
export function createTransport(send) {
  const start = mount(html`<div class="transport"></div>`);
  const end = mount(html`<div class="transport end"></div>`);
  const picker = createPicker(send);
  const following = createFollowing(send);
  /** @type {Speed} */
  let speed = "auto";

  /** @param {Partial<ViewModel>} vm */
  function controls(vm) {
    const speedButton = button(speedName(speed), () => popup.toggle(), {
      look: "ghost speed",
      "aria-label": t("Speed: {speed}", { speed: speedName(speed) }),
      "aria-haspopup": "menu",
      "aria-expanded": "false",
    });
    // The presenter resumes by closing the vote, not by answering.
    const reason = vm.inAssignment?.vote?.closes ? t("Waiting for the vote") : t("Waiting for your answer");
    return html`
      <div class="tgroup" role="group" aria-label="${t("Transport")}">${stepButtons(vm, send)}</div>
      ${speedButton}${following.node}
      <span class="held" ?hidden="${!vm.held}">${icon("lock")}<span>${reason}</span></span>
    `;
  }

  /** @param {Speed} value */
  function choose(value) {
    popup.close();
    send({ type: "speed", value });
  }

  render(guard([], () => controls({})), start);
  const popup = createPopup(
    start.querySelector(".speed"),
    "speedm",
    document.getElementById("overlay") ?? document.body,
  );
  popup.onopen = () => popup.fill(t("Speed"), speedMenu(speed, choose));

  return {
    start,
    end,
    /**
     * @param {ViewModel} vm
     * @param {Forks} forks
     */
    update(vm, forks) {
      const { playing, held, live, inAssignment } = vm;
      speed = vm.auto ? "auto" : vm.speed;
      if (vm.pending) start.setAttribute("aria-busy", "true");
      else start.removeAttribute("aria-busy");
      picker.update(vm, forks);
      following.update(vm);
      render(
        guard(
          [playing, held, vm.mayPass, live, speed, inAssignment?.follows, inAssignment?.vote?.closes],
          () => controls(vm),
        ),
        start,
      );
      const buttons = guard([live, vm.branches.length, !vm.compare, !vm.recorded], () => runButtons(vm, send));
      const mayNote = mayAnnotate(vm) && !vm.lesson && !vm.projector &&
        (vm.edge.position > 0 || Boolean(vm.notes?.length));
      render([guard([mayNote], () => mayNote && noteButton(send)), clock(vm), picker.node, buttons], end);
    },
  };
}
