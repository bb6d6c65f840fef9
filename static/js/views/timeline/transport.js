// The playback controls around the lanes: step, play, speed, clock, branch and live edge.

import { t } from "../../words/translate.js";
import { count, seconds } from "../../words/numbers.js";
import { SPEEDS } from "../../input/keys.js";
import { el, icon, setAttribute, setHidden, setText } from "../../page/elements.js";
import { createPopup } from "../../page/popup.js";
import { createPicker } from "./branches.js";

/**
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { Forks } from "./branches.js"
 */

/**
 * @param {string} name
 * @param {string} label
 * @param {() => void} act
 */
function button(name, label, act) {
  return el("button", {
    class: `btn ghost icon ${name}`,
    type: "button",
    "aria-label": label,
    title: label,
    on: { click: act },
  }, icon(name));
}

/** @param {number|"auto"} speed */
const speedName = (speed) => speed === "auto" ? t("Auto") : `${speed}×`;

/** @param {Send} send */
function createSpeed(send) {
  const node = el("button", {
    class: "btn ghost speed",
    type: "button",
    "aria-haspopup": "menu",
    "aria-expanded": "false",
  });
  const popup = createPopup(node, "speedm", document.getElementById("overlay") ?? document.body);
  /** @type {number|"auto"} */
  let current = "auto";
  node.addEventListener("click", () => popup.toggle());
  popup.onopen = () => {
    const items = [/** @type {const} */ ("auto"), ...SPEEDS.toReversed()].map((value) => {
      const click = () => {
        popup.close();
        send({ type: "speed", value });
      };
      const attributes = {
        role: "menuitemradio",
        "aria-checked": String(value === current),
        tabindex: -1,
        title: value === "auto" ? t("Slows down while something happens") : null,
        on: { click },
      };
      return el("li", attributes, icon("check"), el("span", {}, speedName(value)));
    });
    popup.fill(t("Speed"), el("ul", { role: "none" }, ...items));
  };
  return {
    node,
    /** @param {number|"auto"} speed */
    update(speed) {
      current = speed;
      setText(node, speedName(speed));
      setAttribute(node, "aria-label", t("Speed: {speed}", { speed: speedName(speed) }));
    },
  };
}

/** @param {Send} send */
export function createTransport(send) {
  /** @type {ViewModel|null} */
  let vm = null;
  let shown = "";
  const toggle = () => send({ type: vm?.playing ? "pause" : "play" });
  const playIcon = icon("play");
  const play = el("button", { class: "btn primary icon play", type: "button", on: { click: toggle } }, playIcon);
  const onward = [
    button("stepf", t("Forward one event"), () => send({ type: "step", by: 1 })),
    button("nexti", t("Forward to next interesting event"), () => send({ type: "interesting", by: 1 })),
  ];
  const group = el(
    "div",
    { class: "tgroup", role: "group", "aria-label": t("Transport") },
    button("previ", t("Back to previous interesting event"), () => send({ type: "interesting", by: -1 })),
    button("stepb", t("Back one event"), () => send({ type: "step", by: -1 })),
    play,
    ...onward,
  );
  const speed = createSpeed(send);
  const heldFor = el("span");
  const held = el("span", { class: "held", hidden: true }, icon("lock"), heldFor);
  const clock = el("b");
  const event = el("span", { class: "faint ev" });
  const picker = createPicker(send);
  const edge = el("span");
  const live = el(
    "button",
    { class: "btn live", type: "button", on: { click: () => send({ type: "live" }) } },
    icon("live"),
    edge,
  );
  const compare = el(
    "button",
    {
      class: "btn ghost compare",
      type: "button",
      title: t("Compare with the previous branch (M)"),
      on: { click: () => send({ type: "compare", branch: "previous" }) },
    },
    icon("compare"),
    el("span", {}, t("Compare")),
  );
  const start = el("div", { class: "transport" }, group, speed.node, held);
  const end = el(
    "div",
    { class: "transport end" },
    el("span", { class: "clock" }, clock, el("span", { class: "faint" }, t("s")), event),
    picker.node,
    compare,
    live,
  );

  return {
    start,
    end,
    /**
     * @param {ViewModel} next
     * @param {Forks} forks
     */
    update(next, forks) {
      vm = next;
      setText(clock, seconds(next.time_us, next.layout?.folded.includes("timeline") ? 1 : 3));
      picker.update(next, forks);
      setAttribute(start, "aria-busy", next.pending ? "true" : null);
      setHidden(compare, next.branches.length < 2);
      setAttribute(compare, "aria-pressed", String(Boolean(next.compare)));
      // The presenter resumes by closing the vote, not by answering.
      setText(heldFor, next.inClass?.vote?.closes ? t("Waiting for the vote") : t("Waiting for your answer"));
      const follows = Boolean(next.inClass?.follows);
      const look = `${follows} ${next.position} ${next.playing} ${next.held} ${next.auto || next.speed} ${next.live}`;
      if (look === shown) return;
      shown = look;
      setText(event, t("event {position}", { position: count(next.position) }));
      setAttribute(/** @type {Element} */ (playIcon.firstChild), "href", next.playing ? "#i-pause" : "#i-play");
      // Recorded steps can still be replayed while a question is open.
      const waits = next.held && next.live && !next.playing;
      for (const one of [play, ...onward]) setAttribute(one, "aria-disabled", waits || follows ? "true" : null);
      const label = next.playing ? t("Pause") : waits ? t("Play, once you have answered the question") : t("Play");
      setAttribute(play, "aria-label", label);
      setAttribute(play, "title", label);
      setHidden(held, !next.held);
      speed.update(next.auto ? "auto" : next.speed);
      setAttribute(live, "aria-pressed", String(next.live));
      setText(edge, next.recorded ? t("End") : t("Latest"));
      setAttribute(live, "title", next.recorded ? null : t("Go to the latest moment of the run"));
    },
  };
}
