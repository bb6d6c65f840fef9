"""A clock for a page that moves only when a test advances it, so that every machine sees the same frames.

Playwright's own clock leaves animations running, and cannot be removed from a context that other tests reuse.
"""

from __future__ import annotations

from collections.abc import Callable
from time import monotonic
from typing import Final, Self

from playwright.sync_api import Page

from tests.browser.conftest import TIMEOUT_MS

FRAME_MS: Final = 40
INSTALL: Final = """(FRAME_MS) => {
  const real = {
    now: performance.now.bind(performance),
    frame: requestAnimationFrame.bind(window),
    cancel: cancelAnimationFrame.bind(window),
    wait: setTimeout.bind(window),
    clear: clearTimeout.bind(window),
  };
  const timers = new Map();
  let [now, lastId] = [Math.ceil(performance.now()), 1e9];
  performance.now = () => now;
  window.setTimeout = (call, delay = 0) => (timers.set(++lastId, { call, due: now + delay }), lastId);
  window.requestAnimationFrame = (call) => setTimeout(() => call(performance.now()));
  window.clearTimeout = (id) => timers.delete(id) || real.clear(id);
  window.cancelAnimationFrame = (id) => timers.delete(id) || real.cancel(id);
  Object.defineProperty(Event.prototype, "timeStamp", { get: () => performance.now() });

  // The lab starts animations at times of `performance.now`, but their timeline stands still.
  const { get, set } = Object.getOwnPropertyDescriptor(Animation.prototype, "startTime");
  const lag = () => performance.now() - document.timeline.currentTime;
  Object.defineProperty(Animation.prototype, "startTime", {
    get() { return get.call(this) === null ? null : get.call(this) + lag(); },
    set(time) { set.call(this, time - lag()); },
  });

  window.advanceClock = async (ms, frame_ms = FRAME_MS) => {
    for (const end = now + ms; now < end;) {
      now += frame_ms;
      for (const each of document.getAnimations()) {
        if (each.playState === "running") each.currentTime += frame_ms * each.playbackRate;
      }
      for (const [id, { call, due }] of [...timers]) if (due <= now && timers.delete(id)) await call();
      // Resize observers and the events of animations need real frames.
      if (end - now < 3 * FRAME_MS) await new Promise(real.frame);
    }
  };

  window.resumeClock = () => {
    const ahead = now - real.now();
    performance.now = () => real.now() + ahead;
    window.setTimeout = real.wait;
    window.requestAnimationFrame = (call) => real.frame(() => call(performance.now()));
    for (const [id, { call, due }] of timers) real.wait(() => timers.delete(id) && call(), due - now);
  };
}"""


class PageClock:
    """The stopped clock of a loaded page, with its timers and animations. It runs again after a `with` block.

    A room on the server keeps its own time, so only a replay shows the same steps on every machine.
    """

    def __init__(self, page: Page) -> None:
        self._page = page
        self._session = page.context.new_cdp_session(page)
        self._session.send("Animation.setPlaybackRate", {"playbackRate": 0})
        page.evaluate(INSTALL, FRAME_MS)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._session.send("Animation.setPlaybackRate", {"playbackRate": 1})
        self._page.evaluate("resumeClock()")

    def advance(self, milliseconds: int = FRAME_MS, frame_ms: int = FRAME_MS) -> None:
        self._page.evaluate("(times) => advanceClock(...times)", [milliseconds, frame_ms])

    def advance_until[Result](self, condition: Callable[[], Result], step_ms: int = FRAME_MS) -> Result:
        """Advance in steps until a function returns a true value, and return that."""
        deadline = monotonic() + TIMEOUT_MS / 1000
        while not (result := condition()):
            assert monotonic() < deadline, "the condition was not met"
            self.advance(step_ms)
        return result
