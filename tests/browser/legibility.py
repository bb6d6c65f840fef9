"""A check of every visible text on a page, in HTML and SVG: is it overprinted, covered, cut off or too small?

These are not faults:

- Text that scrolling brings into view, also from under a sticky header. Scrolling sideways needs a scroll bar.
- Text behind an open menu, dialog or tooltip, and text that is inert.
- Text that is clipped completely, as for screen readers, or has less than 30 % opacity.
- A line across a text, such as the playhead, and a cover with less than 50 % opacity.

The values of form fields and the pseudo-elements of style sheets are not measured.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from playwright.sync_api import Page

from app.cli.sheets.reader import SETTLED

MIN_TEXT_PX: Final = {"screen": 11, "projector": 18}
MEASURE: Final = Path(__file__).with_suffix(".js").read_text(encoding="utf-8")
FINISH_ANIMATIONS: Final = """async () => {
  await document.fonts.ready;
  // A view is drawn again one frame after its size has changed.
  for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
  for (const each of document.getAnimations()) {
    const ends = Number.isFinite(each.effect.getComputedTiming().endTime);
    if (ends && each.playState === "running") each.finish();
  }
}"""


def illegible(page: Page) -> list[str]:
    """Describe each text that cannot be read in the current frame."""
    found: list[str] = page.evaluate(MEASURE, MIN_TEXT_PX)
    return found


def illegible_at_rest(page: Page) -> list[str]:
    """Describe each text that cannot be read once a paused page has stopped changing."""
    page.evaluate(FINISH_ANIMATIONS)
    if not illegible(page):
        return []
    # Waiting before every check would double the time of a walk.
    page.locator("body").evaluate(SETTLED)
    page.evaluate(FINISH_ANIMATIONS)
    return illegible(page)
