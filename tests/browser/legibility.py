"""A check of every visible text on a page, in HTML and SVG: is it overprinted, covered, cut off or too small?

These are not faults:

- Text that scrolling brings into view, also from under a sticky header. Scrolling sideways needs a scroll bar.
- Text behind an open menu, dialog, tooltip or toast, which the user can close, and text that is inert.
- Text that is clipped completely, as for screen readers, or has less than 30 % opacity.
- The ellipsis at the end of the page's title, in the top bar of a tabbed layout.
- A line across a text, such as the playhead, and a cover with less than 50 % opacity.

The values of form fields and the pseudo-elements of style sheets are not measured.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from playwright.sync_api import Page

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
COMES_TO_REST: Final = """async () => {
  for (let before, since, frames; !(frames > 3 && performance.now() - since > 250); frames++) {
    await new Promise(requestAnimationFrame);
    if (document.querySelector('#time .play [href="#i-pause"]')) return false;
    const now = document.body.outerHTML;
    if (now !== before || document.querySelector("[aria-busy]")) [before, since, frames] = [now, performance.now(), 0];
  }
  return true;
}"""


def illegible(page: Page) -> list[str]:
    """Describe each text that cannot be read in the current frame."""
    found: list[str] = page.evaluate(MEASURE, MIN_TEXT_PX)
    return found


def illegible_at_rest(page: Page) -> list[str]:
    """Describe each text that cannot be read once the page has stopped changing, or none if the run is playing."""
    page.evaluate(FINISH_ANIMATIONS)
    if not illegible(page):
        return []
    # Waiting before every check would double the time of a walk.
    if not page.evaluate(COMES_TO_REST):
        return []
    page.evaluate(FINISH_ANIMATIONS)
    return illegible(page)


class Frames:
    """The checked frames of a walk, with all their faults. With a `folder`, each frame is also saved there."""

    def __init__(self, folder: Path | None = None) -> None:
        self.folder = folder
        self.scale = 1 if folder else 0.25
        """The device scale factor for the walk's pages. Painting is a walk's largest cost."""
        self.faults: dict[str, str] = {}
        """The first frame with each fault."""
        self.count = self.with_fault = 0

    def check_moving(self, page: Page, name: str) -> None:
        self._record(page, name, illegible(page))

    def check_at_rest(self, page: Page, name: str) -> None:
        self._record(page, name, illegible_at_rest(page))

    def save(self, page: Page, name: str) -> None:
        """Save a screenshot, if there is a folder for them."""
        if self.folder:
            page.screenshot(path=self.folder / f"{name}.png")

    def report(self) -> str:
        """List every fault once, and the share of frames that have one."""
        share = f"{self.with_fault} of {self.count} frames ({self.with_fault / max(1, self.count):.1%}) have a fault"
        return "\n".join([*(f"{frame}: {fault}" for fault, frame in self.faults.items()), share])

    def _record(self, page: Page, name: str, faults: list[str]) -> None:
        self.count += 1
        self.with_fault += bool(faults)
        name = f"{self.count:03} {name}"
        for fault in faults:
            self.faults.setdefault(fault, name)
        stem = name.replace(" ", "-")
        self.save(page, stem)
        if self.folder and faults:
            (self.folder / f"{stem}.txt").write_text("".join(f"{each}\n" for each in faults), encoding="utf-8")
