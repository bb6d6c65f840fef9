"""A clock for a page that moves only when a test advances it, so that every machine sees the same frames.

Playwright's own clock leaves animations running, and cannot be removed from a context that other tests reuse.
"""

from __future__ import annotations

from typing import Final

from playwright.sync_api import Page

INSTALL: Final = """() => {
  const FRAME_MS = 40;
  const real = { frame: requestAnimationFrame.bind(window), clear: clearTimeout.bind(window) };
  const timers = new Map();
  let [now, lastId] = [Math.ceil(performance.now()), 1e9];
  performance.now = () => now;
  window.setTimeout = (call, delay = 0) => (timers.set(++lastId, { call, due: now + delay }), lastId);
  window.requestAnimationFrame = (call) => setTimeout(() => call(now));
  window.clearTimeout = window.cancelAnimationFrame = (id) => timers.delete(id) || real.clear(id);

  // The lab starts animations at times of `performance.now`, but their timeline stands still.
  const { get, set } = Object.getOwnPropertyDescriptor(Animation.prototype, "startTime");
  const lag = () => now - document.timeline.currentTime;
  Object.defineProperty(Animation.prototype, "startTime", {
    get() { return get.call(this) === null ? null : get.call(this) + lag(); },
    set(time) { set.call(this, time - lag()); },
  });

  window.advanceClock = async (ms) => {
    for (const end = now + ms; now < end;) {
      now += FRAME_MS;
      for (const each of document.getAnimations()) {
        if (each.playState === "running") each.currentTime += FRAME_MS * each.playbackRate;
      }
      for (const [id, { call, due }] of [...timers]) if (due <= now && timers.delete(id)) await call();
      // Resize observers and the events of animations need real frames.
      if (end - now < 3 * FRAME_MS) await new Promise(real.frame);
    }
  };
}"""


class PageClock:
    """The stopped clock of a loaded page, with its timers and animations."""

    def __init__(self, page: Page) -> None:
        self._page = page
        page.context.new_cdp_session(page).send("Animation.setPlaybackRate", {"playbackRate": 0})
        page.evaluate(INSTALL)

    def advance(self, milliseconds: int) -> None:
        self._page.evaluate("(ms) => advanceClock(ms)", milliseconds)
