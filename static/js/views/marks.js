// Says what a mark on the stage, in the logs or on the timeline means, when it is pointed at, tapped or focused. Most marks let
// pointer events pass to a larger click target, so they are found by their boxes.

import { html, mount, render } from "../page/html.js";
import { place } from "../page/placement.js";
import { t } from "../words/translate.js";
import { MEANINGS } from "./picture_key.js";

const { servers, network, messages, logs } = MEANINGS;

/**
 * The selector and the meaning of each mark. A mark comes before the larger one that it lies on.
 * @type {[string, string][]}
 */
const MARKS = [
  [".meter[data-blocked]", servers.blocked],
  [".meter-slot[data-stand='no']", servers.refused],
  [".meter", servers.meter],
  [".strip-cell[data-look='writing']", logs.writing],
  [".strip-cell[data-look='committed'], .strip-commit", logs.committed],
  [".strip-cell[data-look='compacted']", logs.snapshot],
  [".strip-cell", logs.stored],
  [".memory", servers.memory],
  [".disk", servers.disk],
  [".own-clock", servers.clock],
  [".loss", network.loss],
  [".msg.unsent .shape", messages.unsent],
  [".msg.reply .shape", messages.reply],
  [".msg .shape", messages.request],
  [".node:is(.down, .disklost) > .body, .rg.down", servers.down],
  [".node.learner > .body", servers.learner],
  [".node.leader > .body, .rg.leader", servers.leader],
  [".node.precandidate > .body, .rg.pre_candidate", servers.precandidate],
  [".node.candidate > .body, .rg.candidate", servers.candidate],
  [".node > .body, .rg", servers.follower],
  [".node.culprit > .halo", servers.culprit],
  [".node.leader > .timer-track:not(.none)", servers.beat],
  [".node > .timer-track:not(.none)", t("the ring: the time until this server starts an election")],
  [".link:is(.cut, .oneway) .xmark", network.cut],
  [".client-wire > :not(.wire)", network.wire],
  [".region:not(.main) .region-edge", network.region],
  [".mx-row > .front", logs.frontier],
  [".mk.match", t("matchIndex: the leader knows the logs match up to here")],
  [".mk.next", t("nextIndex: the leader will send entries starting here")],
  [".mx-removed > .cell", t("an entry that this log has lost")],
  [".cell.doomed", logs.doomed],
  [".cell.overwritten", logs.overwritten],
  [".cell:is(.conflict, .differs)", logs.conflict],
  [".cell.writing", logs.writing],
  [".cell.repeat", logs.repeat],
  [".cell.cfg", logs.configuration],
  [".cell:is(.committed, .applied)", logs.committed],
  [".cell.stored", logs.stored],
  [".snap", logs.snapshot],
  [".pointed.vacant", t("this log has no entry here")],
  [".mx-band", logs.band],
  [".vflag", t("a safety property was broken here")],
  [".lane.lf .tr > *", t("a fault: a crash, a cut link or a slow disk")],
  [".lane.ll .band", t("a leader and its term. Overlapping bars mean two servers each think they're the leader.")],
];

/** The time for which the pointer must rest, and that for which a tapped mark is explained. */
const [REST_MS, SHOWN_MS] = [500, 4000];
/** The distance by which a thin mark may be missed. */
const REACH = 3;
/** A finger that moves farther than this has dragged something. */
const MAX_TAP = 12;

/**
 * Return the mark at a point, and its meaning.
 * @param {Element} pane
 * @param {{clientX: number, clientY: number}} point
 */
function markAt(pane, { clientX: x, clientY: y }) {
  for (const [selector, says] of MARKS) {
    for (const node of pane.querySelectorAll(selector)) {
      const box = node.getBoundingClientRect();
      const isHit = x > box.left - REACH && x < box.right + REACH && y > box.top - REACH && y < box.bottom + REACH;
      if (isHit && box.width > 0) return { says: [says], box: new DOMRect(x - 8, y - 12, 16, 28) };
    }
  }
  return null;
}

/**
 * Return the meanings of the marks of the focused server, message, link or entry.
 * @param {Element} focused
 */
function marksOf(focused) {
  const cell = document.getElementById(focused.getAttribute("aria-activedescendant") ?? "");
  const thing = cell ?? (focused.matches(".hit") ? focused.parentElement : null);
  const parts = thing
    ? [thing, ...thing.querySelectorAll("*"), ...cell?.parentElement?.querySelectorAll(".front") ?? []]
    : [];
  const says = parts.filter((part) => part.getClientRects().length > 0)
    .flatMap((part) => MARKS.find(([selector]) => part.matches(selector))?.[1] ?? []);
  return thing && says.length > 0 ? { says: [...new Set(says)], box: thing.getBoundingClientRect() } : null;
}

/**
 * Explain the marks in some panes.
 * @param {HTMLElement[]} panes
 */
export function explainMarks(panes) {
  const tip = mount(html`<div class="marktip" role="tooltip" hidden></div>`);
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;

  /** @param {{says: string[], box: DOMRect}|null} mark */
  function show(mark) {
    clearTimeout(timer);
    tip.hidden = !mark || document.querySelector("[role=menu]:not([hidden]), dialog[open]") !== null;
    if (!mark || tip.hidden) return;
    render(mark.says.map((says) => html`<p>${says}</p>`), tip);
    if (!tip.isConnected) document.body.append(tip);
    place(tip, mark.box);
  }

  /** @param {() => Parameters<typeof show>[0]} find */
  function showSoon(find) {
    show(null);
    timer = setTimeout(() => show(find()), REST_MS);
  }

  let touched = { x: 0, y: 0 };
  addEventListener("pointerdown", ({ clientX: x, clientY: y }) => touched = { x, y }, { capture: true, passive: true });
  for (const pane of panes) {
    pane.addEventListener("pointermove", (event) => {
      if (event.pointerType !== "touch") showSoon(() => event.buttons ? null : markAt(pane, event));
    });
    pane.addEventListener("pointerleave", ({ pointerType }) => pointerType !== "touch" && show(null));
    pane.addEventListener("pointerup", (event) => {
      if (event.pointerType !== "touch" || Math.hypot(event.clientX - touched.x, event.clientY - touched.y) > MAX_TAP) {
        return;
      }
      const mark = markAt(pane, event);
      // The tap may open a menu, which says more.
      requestAnimationFrame(() => {
        show(mark);
        timer = setTimeout(() => show(null), SHOWN_MS);
      });
    });
    pane.addEventListener("keyup", ({ key }) => {
      if (key === "Tab" || key.startsWith("Arrow")) showSoon(() => marksOf(document.activeElement ?? pane));
    });
  }
  for (const type of ["pointerdown", "keydown", "wheel"]) {
    addEventListener(type, () => show(null), { capture: true, passive: true });
  }
}
