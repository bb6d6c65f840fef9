// The picture of a cluster's metrics. After the verdict, it plays their response to the treatment.

import { el, setAttribute, setText } from "../../page/elements.js";
import { MetricBoard } from "../../views/inspector/metric_board.js";
import { formatSeconds } from "../../views/inspector/metric_labels.js";
import { t } from "../../words/translate.js";

/**
 * @import { Reading } from "../../types/state.js"
 * @import { PictureView } from "../types.js"
 * @typedef {{readings: Reading[], treated_at_us: number|null, evidence: string[], symptoms: string[]}} MetricsPicture
 */

const FRAME_MS = 160;
/** The share of the picture that must be on the screen before it plays. On a phone, the verdict is far below it. */
const VISIBLE = .5;

/** @param {Reading[]} readings */
const spanOf = (readings) => ({ from_us: readings[0].time_us, to_us: readings[readings.length - 1].time_us });

/** @param {MetricsPicture} picture @returns {PictureView} */
export function drawMetrics(picture) {
  const { readings, treated_at_us } = picture;
  const board = new MetricBoard();
  const servers = new Map(Object.keys(readings[0].servers).map((id) => [id, board.slot(id)]));
  const node = el("div", { class: "incident" }, board.node);
  if (treated_at_us === null) {
    board.show({ readings, span: spanOf(readings) });
    return { node, servers };
  }
  const playback = createPlayback(board, picture, treated_at_us);
  node.append(playback.node);
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ intersectionRatio }) => intersectionRatio >= VISIBLE)) return;
    observer.disconnect();
    playback.play();
  }, { threshold: VISIBLE });
  observer.observe(node);
  playback.node.addEventListener("click", () => {
    // Do not play over what the student has chosen to look at.
    observer.disconnect();
    node.scrollIntoView({ block: "nearest" });
  });
  return {
    node,
    servers,
    destroy() {
      observer.disconnect();
      playback.stop();
    },
  };
}

/** Create the switch between the metrics before and after the treatment. @param {MetricBoard} board @param {MetricsPicture} picture @param {number} treated_at_us */
function createPlayback(board, { readings, evidence, symptoms }, treated_at_us) {
  const first = readings.findLastIndex(({ time_us }) => time_us <= treated_at_us);
  const last = readings.length - 1;
  const span = spanOf(readings);
  const before = el(
    "button",
    { class: "btn sm", type: "button", on: { click: () => showOnly(first) } },
    t("Before the treatment"),
  );
  const after = el("button", { class: "btn sm", type: "button", on: { click: play } }, t("After the treatment"));
  const status = el("span");
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;

  const stop = () => clearTimeout(timer);

  /** @param {number} at */
  function showOnly(at) {
    stop();
    const marked = at === first ? evidence : at === last ? symptoms : [];
    board.show({ readings: readings.slice(0, at + 1), span, marked, changes_us: [readings[first].time_us] });
    setAttribute(before, "aria-pressed", String(at === first));
    setAttribute(after, "aria-pressed", String(at > first));
    const note = marked.length === 0
      ? ""
      : at === first
      ? t("The marked values reveal the cause.")
      : t("The marked values are not healthy.");
    setText(
      status,
      at === first
        ? note
        : `${t("{time} later.", { time: formatSeconds(readings[at].time_us - readings[first].time_us) })} ${note}`,
    );
  }

  /** @param {number} at */
  function playFrom(at) {
    showOnly(at);
    if (at < last) timer = setTimeout(() => playFrom(at + 1), FRAME_MS);
  }

  function play() {
    const isCalm = document.documentElement.dataset.motion === "reduce" ||
      matchMedia("(prefers-reduced-motion: reduce)").matches;
    playFrom(isCalm ? last : first + 1);
  }

  showOnly(first);
  return { node: el("p", { class: "incident-phase" }, before, after, status), play, stop };
}
