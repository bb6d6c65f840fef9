// The notice that shows how far Python has loaded, how long a press has to wait for it, or why it cannot run.

/** @import { Python } from "./python.js" */

import { classes, createRenderer, html } from "../page/html.js";
import { t } from "../words/translate.js";
import { DOWNLOADED } from "./download.js";

/** The time that Python takes to start after its download, on a typical laptop. */
const START_S = 5;

/** @param {Python} python */
function describe({ status, waitingSince_ms }) {
  if (status.type === "failed") {
    return t("The simulator couldn't be started. Check your connection and reload the page.");
  }
  if (status.type === "unsaved") return t("This browser doesn't let the lab save data, so a reload may lose your run.");
  if (waitingSince_ms !== null) return t("Waiting for the simulator…");
  // At 0, a worker has not answered yet. It may be busy starting for another page.
  const isDownloading = status.type === "loading" && status.percent > 0 && status.percent < DOWNLOADED;
  return isDownloading ? t("Downloading the simulator…") : t("Starting the simulator…");
}

/** An estimate of when Python will answer, from the speed of its download. */
export class Estimate {
  /** @type {{percent: number, at_s: number}|null} */
  #first = null;
  #percent = 0;
  #ready_s = 0;

  /**
   * @param {number} percent
   * @param {number} at_s
   */
  note(percent, at_s) {
    if (percent <= this.#percent || this.#percent >= DOWNLOADED) return;
    this.#percent = percent;
    const first = this.#first ??= { percent, at_s };
    if (percent >= DOWNLOADED) this.#ready_s = at_s + START_S;
    else if (percent > first.percent) {
      this.#ready_s = at_s + START_S + (DOWNLOADED - percent) * (at_s - first.at_s) / (percent - first.percent);
    }
  }

  /**
   * Say how long is left, or else how long the wait has taken.
   * @param {number} since_s
   * @param {number} now_s
   */
  describe(since_s, now_s) {
    const left = Math.ceil(this.#ready_s - now_s);
    if (left > 0) return t("about {seconds} s left", { seconds: left });
    return t("{seconds} s so far", { seconds: Math.floor(now_s - since_s) });
  }
}

/**
 * Show a worker's status while the page needs the worker.
 * @param {Python} python
 */
export function showLoading(python) {
  const draw = createRenderer(document.body);
  const estimate = new Estimate();
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;
  document.querySelector(".python-status")?.remove();
  python.onChange = () => {
    const { status, waitingSince_ms } = python;
    const now_s = performance.now() / 1000;
    const isLoading = status.type === "loading";
    if (isLoading) estimate.note(status.percent, now_s);
    const wait = isLoading && waitingSince_ms !== null && estimate.describe(waitingSince_ms / 1000, now_s);
    // The time is outside of the status, so that a screen reader does not announce every second.
    const notice = html`
      <div class="${classes("python-status", wait && "waiting")}" title="${status.type === "failed" && status.says}"
        ?hidden="${!python.isNeeded || status.type === "ready"}">
        <span role="status">${describe(python)}</span>
        <span class="num" ?hidden="${!wait}">${wait}</span>
        <progress max="100" value="${isLoading && status.percent}" aria-label="${t("Downloading the simulator…")}"
          ?hidden="${!isLoading}"></progress>
      </div>
    `;
    draw(notice);
    document.documentElement.dataset.python = status.type;
    if (!isLoading) dispatchEvent(new Event(python.isReady ? "python-ready" : "python-failed"));
    clearTimeout(timer);
    if (wait) timer = setTimeout(() => python.onChange(), 1000);
  };
  python.onChange();
}
