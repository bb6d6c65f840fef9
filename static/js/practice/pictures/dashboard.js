// The picture of an incident. After the verdict, the charts continue, and notes mark what revealed the cause.

import { html, mount } from "../../page/html.js";
import { ETCD_CHARTS } from "../../views/metrics/charts.js";
import { Dashboard } from "../../views/metrics/dashboard.js";
import { relativeClock } from "../../views/metrics/numbers.js";
import { Notes } from "../../views/figure/notes.js";

/**
 * @import { Shown } from "../../views/metrics/dashboard.js"
 * @import { PictureView } from "../types.js"
 */

const FRAME_MS = 80;

const prefersCalm = () =>
  document.documentElement.dataset.motion === "reduce" || matchMedia("(prefers-reduced-motion: reduce)").matches;

/**
 * @param {Shown & {now_us: number}} picture
 * @returns {PictureView}
 */
export function drawDashboard({ now_us, ...shown }) {
  const { samples } = shown;
  const span = { from_us: samples[0].time_us, to_us: samples[samples.length - 1].time_us };
  const clock = relativeClock(now_us, span.to_us === now_us);
  const dashboard = new Dashboard();
  const below = mount(html`<div class="figure-notes"></div>`);
  const node = mount(html`<div class="incident">${dashboard.node}${below}</div>`);
  const rings = (shown.notes ?? []).map((note, i) => ({ ...note, target: `ring-${i}` }));
  const find = (/** @type {string} */ target) => ({ nodes: [...node.querySelectorAll(`[data-target="${target}"]`)] });
  const notes = new Notes(below, () => [dashboard.node], find);
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;

  /** @param {number} count */
  const show = (count) =>
    dashboard.show({ charts: ETCD_CHARTS, ...shown, notes: rings, samples: samples.slice(0, count), span, clock });
  /** @param {number} count */
  function playFrom(count) {
    show(count);
    if (count < samples.length) timer = setTimeout(() => playFrom(count + 1), FRAME_MS);
  }

  const first = prefersCalm() ? samples.length : samples.findLastIndex(({ time_us }) => time_us <= now_us) + 1;
  // On a phone, the verdict is far below the charts, so time waits until they are on the screen.
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    playFrom(first);
  });
  show(first);
  notes.show(rings.flatMap(({ says, target }) => says ? [{ says, targets: [target] }] : []));
  if (first < samples.length) observer.observe(node);
  return {
    draw: () => node,
    destroy() {
      notes.show(null);
      observer.disconnect();
      clearTimeout(timer);
    },
  };
}
