"""Plays the steps of a scenario that come before the one that a test is about."""

from __future__ import annotations

from playwright.sync_api import ElementHandle, Page

from app.cli.sheets.reader import POLL_MS, Input, Reader
from tests.browser.lab import Lab


class FastReader(Reader):
    """A reader who plays each action at a speed, whichever the step has set. A page draws less often at a high one."""

    def __init__(self, page: Page, speed: int = 5) -> None:
        super().__init__(page)
        self._speed = speed

    def press(self, wanted: Input) -> None:
        if wanted == "action":
            Lab(self.page).play_at(self._speed)
        super().press(wanted)


def open_step(lab: Lab, address: str, step: str, number: int) -> Lab:
    """Open a scenario at a step, which is quicker than playing the earlier ones."""
    opened = lab.open(f"{address}&step={step}").lesson.get_by_role("group", name=f"Step {number} of")
    skip = lab.page.get_by_role("button", name="Skip anyway")
    opened.or_(skip).first.wait_for()
    if skip.is_visible():
        skip.click()
    opened.wait_for()
    return lab


def read_on(lab: Lab, *, steps: int = 0, twice: bool = False) -> int:
    """Play a scenario from the current step to its end, or for `steps` steps, and return the number of steps played.

    With `twice`, press each action's button a second time to replay it.
    """
    reader, read = FastReader(lab.page), 1
    while True:
        wanted = reader.next_input()
        if wanted == "end" or (wanted == "next" and read == steps):
            lab.page.keyboard.press("0")
            return read
        if wanted == "answer":
            reader.answer()
            continue
        button = lab.next_action.element_handle() if twice and wanted == "action" else None
        reader.press(wanted)
        if button is not None:
            _press_again(lab, button)
        read += wanted == "next"


def _press_again(lab: Lab, button: ElementHandle) -> None:
    """Wait until an action is done, then press its button again. At a figure, *Watch it again* takes its place."""
    lab.page.wait_for_function("button => button.matches('.done, .next')", arg=button, polling=POLL_MS)
    again = lab.lesson.get_by_role("button", name="Watch it again")
    lab.settle(lab.lesson)
    if again.is_visible():
        again.click()
    elif button.is_visible() and button.evaluate("button => button.matches('.done')"):
        button.click()
