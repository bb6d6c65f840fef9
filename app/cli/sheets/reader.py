"""A learner who follows the lesson panel in a browser: answers each question, and presses the highlighted button."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, Literal

from playwright.sync_api import Locator, Page

from app.learning.lessons.questions.base import Question
from app.learning.lessons.questions.repair_answer import rule_of

Input = Literal["answer", "action", "resume", "hint", "next", "end"]

NEXT_INPUT: Final = """() => {
  const has = (selector) => document.querySelector(`#lesson ${selector}`) !== null;
  if (has("[aria-busy]") || has(".act:is(.sent, .goes)")) return null;
  if (has(".predict.open .predict-f")) return "answer";
  if (has("button.act.next")) return "action";
  if (has(":is(.btn.resume:not([hidden]), .tested.chosen .primary)")) return "resume";
  if (has(".btn.next.ready")) return has(".steps > .c:last-child") ? "end" : "next";
  if (has(":is(.move-count:not([hidden]), .moves)") &&
    has(":is(.hints, .lesson-nav) > .hintb:not([hidden])")) return "hint";
  return null;
}"""
POLL_MS: Final = 50
"""Playwright's default, which is every animation frame, would keep the browser drawing."""
BUTTONS: Final = {
    "action": "button.act.next",
    "resume": ".btn.resume:not([hidden]), .tested.chosen .primary",
    "hint": ":is(.hints, .lesson-nav) > .hintb",
    "next": ".btn.next.ready",
}
NEXT_FRAME: Final = "new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))"
SETTLED: Final = """async (panel) => {
  const look = () => [panel, ...panel.querySelectorAll(".lesson-body")].map((one) => one.scrollTop) + panel.outerHTML;
  for (let before, since, frames; !(frames > 3 && performance.now() - since > 250); frames++) {
    await new Promise(requestAnimationFrame);
    const now = look();
    if (now !== before || panel.querySelector("[aria-busy]")) [before, since, frames] = [now, performance.now(), 0];
  }
}"""
"""Resolves once a panel has stopped changing for longer than the delay after which the lesson adjusts its scrolling."""


def controls_to_change(panel: Locator, rule: str) -> Iterator[Locator]:
    """Yield each switch or radio button of a form that must be pressed to build a rule."""
    for number, option in enumerate(rule_of(rule).split("+")):
        blank = panel.locator("[data-blank][role=switch], [data-blank][role=radiogroup]").nth(number)
        if (when_on := blank.get_attribute("value")) is None:
            control, wanted = blank.locator(f'input[value="{option}"]'), True
        else:
            control, wanted = blank, option == when_on
        if control.is_checked() != wanted:
            yield control


class Reader:
    """The controls of a lab's lesson panel, in any language."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.panel = page.locator("#lesson")
        self._box = self.panel.locator(".predict.open")

    def next_input(self) -> Input:
        """Wait until the panel expects something of the learner, and return what."""
        self.page.evaluate(NEXT_FRAME)
        wanted: Input = self.page.wait_for_function(NEXT_INPUT, polling=POLL_MS).json_value()
        return wanted

    def press(self, wanted: Input) -> None:
        """Press the button for an input."""
        self._click(self.panel.locator(BUTTONS[wanted]))

    def answer(self, question: Question | None = None) -> None:
        """Give the right answer to a question, or else any answer."""
        self.choose(rule_of(question.right_choice) if question is not None else None)
        self._click(self._box.locator(".predict-f > .primary:enabled"))

    def choose(self, choice: str | None = None, *, nth: int = 0) -> None:
        """Enter `choice`, or else the `nth` possible answer to the open question, without locking it in."""
        controls = self._box.locator(".rule-form, .numberf input, ol.order, .picked, label:has(> input[type=radio])")
        kind = controls.first.evaluate("control => control.localName")
        if kind == "input":
            controls.fill(choice or str(nth + 1))
        elif kind == "ol":
            shown = self._order()
            self._sort(choice.split(",") if choice else [shown.pop((nth + 1) % len(shown)), *shown])
        elif kind == "div":
            for control in controls_to_change(self._box, choice) if choice else ():
                self._click(control)
        elif kind == "p":
            cell = f"#cell-{choice.replace(':', '-')}" if choice else f"#logs .cell.pickable >> nth={nth}"
            self._click(self.page.locator(cell))
        else:
            self._click(self._box.locator(f'label:has(> [value="{choice}"])') if choice else controls.nth(nth))

    def _order(self) -> list[str]:
        items: list[str] = self._box.locator("[data-item]").evaluate_all("all => all.map((one) => one.dataset.item)")
        return items

    def _sort(self, wanted: list[str]) -> None:
        for place, item in enumerate(wanted):
            for _ in range(self._order().index(item) - place):
                self._click(self._box.locator(f'[data-item="{item}"] .up'))

    def _click(self, control: Locator) -> None:
        control.click()
