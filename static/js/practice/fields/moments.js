// The widget for the moments at which operations take effect: one dot on each bar of a history, numbered in their order.

import { el, setProperty } from "../../page/elements.js";
import { t } from "../../words/translate.js";

/**
 * @import { OperationPlace, Widget, WidgetContext } from "../types.js"
 * @typedef {Record<string, number>} Moments the slot of each client's operation
 */

/**
 * @param {{spans: Record<string, [number, number]>}} field
 * @param {WidgetContext} context
 * @returns {Widget}
 */
export function createMoments({ spans }, context) {
  const places = /** @type {Map<string, OperationPlace>} */ (context.picture.operations);
  if (context.disabled) return showMoments(places, context);

  /** @type {Moments} */
  const moments = {
    ...Object.fromEntries(Object.entries(spans).map(([client, [start]]) => [client, start])),
    ...context.value,
  };
  const order = el("p", { class: "history-order" });
  const controls = [...places].map(([client, { track, name, slots }]) => {
    const [first, last] = [spans[client][0], spans[client][1] - 1];
    const moveTo = (/** @type {number} */ slot) => {
      moments[client] = Math.min(last, Math.max(first, slot));
      update();
    };
    const range = { "aria-valuemin": first, "aria-valuemax": last };
    const dot = el("span", {
      class: "moment num",
      role: "slider",
      tabindex: 0,
      "aria-label": t("The moment at which {operation}", { operation: name }),
      ...range,
    });
    dot.addEventListener("keydown", (event) => {
      const now = moments[client];
      const slot = {
        ArrowLeft: now - 1,
        ArrowDown: now - 1,
        ArrowRight: now + 1,
        ArrowUp: now + 1,
        Home: first,
        End: last,
      }[event.key];
      if (slot === undefined) return;
      event.preventDefault();
      moveTo(slot);
    });
    const area = el("span", { class: "moment-area" }, dot);
    listenToPointer(area, (x) => {
      const { left, width } = area.getBoundingClientRect();
      moveTo(Math.floor((x - left) / width * slots));
      dot.focus({ preventScroll: true });
    });
    track.append(area);
    return { client, dot, area };
  });

  function update() {
    const clients = inOrder(places, moments);
    for (const { client, dot } of controls) {
      const rank = clients.indexOf(client) + 1;
      placeDot(dot, moments[client], rank);
      dot.setAttribute("aria-valuenow", String(moments[client]));
      dot.setAttribute("aria-valuetext", t("time {time}, number {rank} in the order", { time: moments[client], rank }));
    }
    order.textContent = t("Your order: {order}", {
      order: clients.map((client) => places.get(client)?.name.replaceAll(" ", "\u00a0")).join(" → "),
    });
    context.change({ ...moments });
  }
  update();

  const hasUnknown = [...places.values()].some(({ isUnknown }) => isUnknown);
  return {
    node: el(
      "div",
      {},
      el(
        "p",
        { class: "problem-hint" },
        t("Drag each dot, tap its bar, or use the arrow keys."),
        hasUnknown && ` ${t("If a write never took effect, put it last.")}`,
      ),
      order,
    ),
    focus: () => controls[0].dot.focus(),
    destroy: () => controls.forEach(({ area }) => area.remove()),
  };
}

/** Report taps and horizontal drags. A vertical swipe scrolls and changes nothing. @param {HTMLElement} area @param {(x: number) => void} report */
function listenToPointer(area, report) {
  const DRAG_PX = 4;
  /** @type {{x: number, dragging: boolean}|null} */
  let press = null;
  area.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    press = { x: event.clientX, dragging: false };
    area.setPointerCapture(event.pointerId);
  });
  area.addEventListener("pointermove", ({ clientX }) => {
    if (!press) return;
    press.dragging ||= Math.abs(clientX - press.x) > DRAG_PX;
    if (press.dragging) report(clientX);
  });
  area.addEventListener("pointerup", ({ clientX }) => {
    if (press) report(clientX);
    press = null;
  });
  area.addEventListener("pointercancel", () => press = null);
}

/** Show the student's moments, and the solution's if they were wrong. @param {Map<string, OperationPlace>} places @param {WidgetContext} context */
function showMoments(places, { value, solution, verdict }) {
  const isCorrected = solution !== undefined && !(verdict?.correct && value);
  /** @param {Moments} moments @param {string|null} outcome @param {string|null} lane */
  const draw = (moments, outcome, lane) =>
    inOrder(places, moments).map((client, i) => {
      const dot = el("span", { class: "moment num", "data-outcome": outcome, "data-lane": lane });
      placeDot(dot, moments[client], i + 1);
      places.get(client)?.track.append(dot);
      return dot;
    });
  const dots = [
    ...(value ? draw(value, verdict?.correct ? "right" : null, isCorrected ? "upper" : null) : []),
    ...(isCorrected ? draw(solution, "solution", value ? "lower" : null) : []),
  ];
  return {
    node: el("p", { class: "problem-hint", hidden: !isCorrected }, t("The dashed dots show a valid order.")),
    destroy: () => dots.forEach((dot) => dot.remove()),
  };
}

/** Return the clients in the order of their moments, like `MomentsField.order`. @param {Map<string, unknown>} places @param {Moments} moments */
function inOrder(places, moments) {
  return [...places.keys()].sort((a, b) => moments[a] - moments[b]);
}

/** @param {HTMLElement} dot @param {number} slot @param {number} rank */
function placeDot(dot, slot, rank) {
  setProperty(dot, "--at", String(slot));
  dot.textContent = String(rank);
}
