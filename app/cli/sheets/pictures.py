"""Plays a scenario, and takes a screenshot wherever a learner stops to read."""

from __future__ import annotations

from base64 import b64decode
from contextlib import suppress
from pathlib import Path
from typing import Final

from playwright.sync_api import Locator, Page
from playwright.sync_api import TimeoutError as PlaywrightTimeoutError

from app.cli.sheets.faults import StepChecker
from app.cli.sheets.pages import ContactSheet, Screenshot
from app.cli.sheets.reader import POLL_MS, SETTLED, Reader
from app.cli.sheets.screen import read_screen
from app.learning.lessons.model import Step

TEXTS: Final = {
    "question": ".predict.open",
    "verdict": ".predict:is(.right, .wrong, .told):not(.left)",
    "conclusion": ".reveal",
    "figure": ".to-figure",
}
SHOWN: Final = """(texts) => Object.keys(texts).filter((kind) =>
  document.querySelector(`#lesson ${texts[kind]}:not([hidden])`))"""
VISIBLE_TEXT: Final = """(selector) => {
  const omitted = document.querySelectorAll(`${selector} :is(.vh, .act > .actmark, .rule-logs)`);
  const hidden = [...omitted].filter((one) => !one.hidden);
  for (const one of hidden) one.hidden = true;
  const text = document.querySelector(selector).innerText;
  for (const one of hidden) one.hidden = false;
  return text;
}"""
"""Returns an element's text without its pictures of logs, and without the parts that are for screen readers only."""


PAINT: Final = "(isOn) => { document.documentElement.style.opacity = isOn ? null : 0; }"
"""Turns painting on or off. Between screenshots, it would take most of the processor time."""


SPARE_INPUTS: Final = 8
"""The inputs that a step may need besides its actions and hints, such as the answer, Go on and Next."""
FIGURE_MS: Final = 5_000


class _StuckError(Exception):
    """A step whose buttons make no progress."""


class QuickReader(Reader):
    """A reader at the highest speed, which saves the frames that a real click waits for."""

    def _click(self, control: Locator) -> None:
        control.evaluate("""(control) => {
          for (const key of "=====") document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
          control.click();
        }""")


class Photographer:
    """Fills a scenario's sheet, and saves its screenshots in a folder."""

    def __init__(self, page: Page, sheet: ContactSheet, folder: Path) -> None:
        self._page, self._sheet, self._folder = page, sheet, folder
        self._reader = QuickReader(page)
        self._checker = StepChecker(sheet.scenario)
        self._devtools = page.context.new_cdp_session(page)

    def play(self) -> None:
        """Play every step with the right answers. If one cannot be completed, note that on the sheet and stop."""
        for number, step in enumerate(self._sheet.scenario.steps, 1):
            try:
                self._sheet.problem = self._play_step(number, step)
            except PlaywrightTimeoutError, _StuckError:
                self._take(number, ["stuck"])
                self._sheet.problem = f"step {number} cannot be completed with its buttons"
            if self._sheet.problem:
                return

    def _play_step(self, number: int, step: Step) -> str:
        """Play a step, and return the reason why that is impossible, if there is one."""
        if not step.acts and any(goal.required for goal in step.goals):
            self._reader.panel.locator(".narr").first.wait_for()
            self._take(number, ["start"])
            return f"step {number} has a goal, but neither actions nor a solution"
        taken: set[str] = set()
        # An action that is refused, or waits in vain, is offered again and again.
        for _ in range(len(step.acts) + len(step.hints) + SPARE_INPUTS):
            wanted = self._reader.next_input()
            if wanted in ("next", "end") and step.figure:
                self._wait_for_figure()
            shown = ["start", *self._page.evaluate(SHOWN, TEXTS)]
            if new := [kind for kind in shown if kind not in taken]:
                self._take(number, new)
                taken.update(new)
                self._check(number, step, new)
            if wanted == "answer":
                self._reader.answer(step.question)
            elif wanted != "end":
                self._reader.press(wanted)
            if wanted in ("next", "end"):
                return f"step {number} ended without its figure" if step.figure and "figure" not in taken else ""
        raise _StuckError

    def _wait_for_figure(self) -> None:
        """Give the figure a moment to appear, because a repair's step can be complete before it does."""
        with suppress(PlaywrightTimeoutError):
            self._page.wait_for_selector(
                f"#lesson {TEXTS['figure']}:not([hidden])", state="attached", timeout=FIGURE_MS
            )

    def _check(self, number: int, step: Step, kinds: list[str]) -> None:
        screen, faults = read_screen(self._page), list[str]()
        if "start" in kinds:
            self._checker.begin_step(step, screen)
        if "question" in kinds:
            faults += self._checker.check_question(step, screen)
        if "figure" in kinds:
            faults += self._checker.check_figure(step, screen)
        self._sheet.faults += [(number, fault) for fault in faults]

    def _take(self, step: int, kinds: list[str]) -> None:
        page = self._page
        page.locator("#time").evaluate(SETTLED)
        # A removed entry covers its replacement for a second, and a chart may still be loading.
        page.wait_for_function("() => !document.querySelector('#logs .struck, [aria-busy] > .times')", polling=POLL_MS)
        name = f"{step:02}-{'-'.join(kinds)}.png"
        page.evaluate(PAINT, True)
        image = self._devtools.send("Page.captureScreenshot", {"optimizeForSpeed": True})["data"]
        page.evaluate(PAINT, False)
        (self._folder / name).write_bytes(b64decode(image))
        panel, headline = (page.evaluate(VISIBLE_TEXT, part) for part in ("#lesson .lesson-body", "#headline"))
        headline += "\n" + page.evaluate(VISIBLE_TEXT, "#notes")
        self._sheet.pictures.append(Screenshot(step, kinds, name, _lines(panel), _lines(headline)))


def _lines(text: str) -> list[str]:
    return [line for line in map(str.strip, text.splitlines()) if line]
