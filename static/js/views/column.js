// The splitter between the stage and the column beside it. Drag it or use the arrow keys to resize; double-click to reset.

/** @import { View } from "../types/view.js" */

import { html, mount } from "../page/html.js";
import { scale } from "../page/projector.js";
import { setData, showLayout } from "../page/shell.js";
import { panelOf } from "../state/layout.js";
import { t } from "../words/translate.js";

const MIN_COLUMN_PX = 320;
const MIN_STAGE_PX = 340;
const KEY_PX = 24;

/** @param {HTMLElement} column */
function createSplitter(column) {
  const node = mount(
    html`<div class="split" role="separator" tabindex="0" aria-orientation="vertical" aria-label="${
      t("Width of the logs")
    }"></div>`,
  );
  let from = { x: 0, width: 0 };

  const maxWidth = () =>
    Math.max(MIN_COLUMN_PX, (document.getElementById("stage")?.offsetWidth ?? 0) + column.offsetWidth - MIN_STAGE_PX);

  function updateAria() {
    const now = column.offsetWidth;
    node.setAttribute("aria-valuemin", String(Math.min(now, MIN_COLUMN_PX)));
    node.setAttribute("aria-valuemax", String(Math.max(now, maxWidth())));
    node.setAttribute("aria-valuenow", String(now));
  }

  /** @param {number|null} wanted the width, or null for the default */
  function resize(wanted) {
    const width = wanted === null ? null : Math.round(Math.max(MIN_COLUMN_PX, Math.min(maxWidth(), wanted)));
    column.style.setProperty("--chosen-w", width === null ? null : `${width}px`);
  }

  node.addEventListener("pointerdown", (event) => {
    node.setPointerCapture(event.pointerId);
    from = { x: event.clientX, width: column.offsetWidth };
  });
  node.addEventListener("pointermove", (event) => {
    if (node.hasPointerCapture(event.pointerId)) resize(from.width + (from.x - event.clientX) / scale());
  });
  node.addEventListener("dblclick", () => resize(null));
  node.addEventListener("keydown", (event) => {
    const by = { ArrowLeft: KEY_PX, ArrowRight: -KEY_PX }[event.key];
    if (by === undefined && event.key !== "Home") return;
    resize(by === undefined ? null : column.offsetWidth + by);
    event.preventDefault();
    event.stopPropagation();
  });
  new ResizeObserver(updateAria).observe(column);
  return node;
}

/**
 * Create the view that arranges the page's panels. It must be updated before those that measure them.
 * @param {HTMLElement} column
 * @returns {View}
 */
export function createColumn(column) {
  column.querySelector(".insp")?.append(createSplitter(column));
  return {
    update({ layout, lesson, recorded, failedTest, state, targets, subjects, evidence }) {
      // Until the step is known, keep the layout that the page was served with.
      if (!layout || !state || (lesson && !targets && document.body.id !== "compact")) return;
      showLayout(layout);
      setData(document.body, "why", layout.asksWhy ? "asked" : null);
      setData(document.body, "subjects", subjects?.join(" ") || null);
      setData(document.body, "evidence", evidence?.map(panelOf).join(" ") || null);
      setData(document.body, "lesson", lesson || recorded || failedTest ? null : "none");
    },
  };
}
