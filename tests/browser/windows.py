"""Window sizes that are drawn from a seed, and the check that the lab fits a window. `--window-seed` draws others."""

from __future__ import annotations

from pathlib import Path
from random import Random
from typing import Final, NamedTuple

from playwright.sync_api import Page

from app.cli.sheets.reader import SETTLED

KINDS: Final = {
    "phone": ((320, 430), (560, 850)),
    "sideways phone": ((568, 930), (320, 390)),
    "tablet": ((700, 1030), (900, 1290)),
    "half a screen": ((641, 1000), (620, 980)),
    "zoomed": ((641, 1000), (380, 620)),
    "laptop": ((1001, 1540), (560, 830)),
    "monitor": ((1280, 2560), (720, 1320)),
}
"""The ranges of the width and the height, without the browser's bars."""
SMALL: Final = ("phone", "sideways phone", "tablet", "half a screen", "zoomed")
LARGE: Final = ("laptop", "monitor")
FAULTS: Final = Path(__file__).with_suffix(".js").read_text(encoding="utf-8")


class Window(NamedTuple):
    width: int
    height: int

    def __str__(self) -> str:
        return f"{self.width}x{self.height}"

    @property
    def is_small(self) -> bool:
        """Whether the window is of one of the `SMALL` kinds."""
        return any(
            all(least <= length <= most for length, (least, most) in zip(self, KINDS[kind], strict=True))
            for kind in SMALL
        )

    def apply(self, page: Page) -> Page:
        """Resize a page."""
        if page.viewport_size != self._asdict():
            page.set_viewport_size(self._asdict())
        return page


class Windows:
    """The windows of one test. The same seed and name give the same windows."""

    def __init__(self, seed: int, name: str) -> None:
        self._random = Random(f"{seed} {name}")  # noqa: S311 - not a secret

    def draw(self, *kinds: str) -> Window:
        """Return a window of one of the kinds, or of any kind. A failed test's output has its size."""
        widths, heights = KINDS[self._random.choice(kinds or list(KINDS))]
        window = Window(self._random.randint(*widths), self._random.randint(*heights))
        print(f"window {window}")  # noqa: T201
        return window

    def draw_three(self) -> list[Window]:
        """Return a large window, a phone, and one of the shapes between them."""
        return [self.draw(*LARGE), self.draw("phone"), self.draw(*SMALL[1:])]


def window_faults(page: Page, subject: str | None = None) -> list[str]:
    """Describe what the lab's window lacks. `subject` is the view that an open question is about."""
    if not page.evaluate(FAULTS, subject):
        return []
    # A fault counts only if it is still there at rest. Waiting for that every time would double a walk's time.
    page.locator("body").evaluate(SETTLED)
    found: list[str] = page.evaluate(FAULTS, subject)
    return found
