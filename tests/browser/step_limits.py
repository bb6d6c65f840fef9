"""Limits on the words, controls and new terms that a lesson step shows at once."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from playwright.sync_api import Page

MAX_WORDS: Final = 120
"""Maximum words in the lesson panel, including headings, buttons, the question and the goals."""
MAX_CONTROLS: Final = 85
"""Maximum controls on the page, including every server and link."""
MAX_TERMS: Final = 4
AT_FIRST: Final = (160, 30)
"""Maximum words and controls on the page in the first scenario, which starts with one server."""
SOON: Final = (200, 45)
"""Maximum words and controls in later scenarios of up to five servers, while the lab's tools are hidden."""

COUNT: Final = """() => {
  // A panel that the step introduces is transparent in its first frame.
  for (const each of document.getAnimations()) if (each.animationName === "comes-in") each.finish();
  const shown = (node) => {
    const box = node.getBoundingClientRect();
    const inside = box.bottom > 0 && box.right > 0 && box.top < innerHeight && box.left < innerWidth;
    const drawn = node.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    return inside && drawn && box.width > 1 && box.height > 1;
  };
  const wordsIn = (root) => {
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    let count = 0;
    while (texts.nextNode()) {
      const { data, parentElement } = texts.currentNode;
      if (!parentElement || !shown(parentElement)) continue;
      // These repeat what has scrolled out of view.
      if (parentElement.closest(".coming-question, .pinned")) continue;
      // These labels are one word each, whether they have room for "x = 1" and "term 1", or say "x=1" and "T1".
      const isLabel = parentElement.closest(".cell > i, .mx-g > .term, .meter > .note, .band");
      const text = isLabel ? data.replace(" = ", "=").replace(/term (?=\\d)/, "T") : data;
      count += (text.match(/[\\p{L}\\d]\\S*/gu) ?? []).length;
    }
    return count;
  };
  const lesson = document.getElementById("lesson");
  const controls = "button, a[href], input, select, textarea, [role=button], [role=slider], [role=tab]";
  return {
    words: wordsIn(lesson),
    on_page: wordsIn(document.body),
    controls: [...document.querySelectorAll(controls)].filter((one) => shown(one) && !one.disabled)
      // The marks of the steps are one bar, like the timeline.
      .filter((one) => !one.matches(".steps > :not(:first-child)")).length,
    terms: [...lesson.querySelectorAll(".narr:not(.reveal) .word")].map((word) => word.textContent),
  };
}"""


@dataclass(frozen=True)
class StepCounts:
    """The counts at the start of a step. `on_page` counts all visible words, including the cluster and its logs."""

    step: str
    words: int
    on_page: int
    controls: int
    terms: tuple[str, ...]
    at_most: tuple[int, int] | None = None

    def excess(self) -> Iterator[str]:
        """Yield a message for each exceeded limit."""
        if self.words > MAX_WORDS:
            yield f"{self.step}: {self.words} words in the lesson panel, at most {MAX_WORDS}"
        if self.controls > MAX_CONTROLS:
            yield f"{self.step}: {self.controls} controls on the page, at most {MAX_CONTROLS}"
        if self.at_most is not None and (self.on_page > self.at_most[0] or self.controls > self.at_most[1]):
            found = f"{self.on_page} words and {self.controls} controls"
            yield f"{self.step}: {found} for a beginner, at most {self.at_most}"
        if len(self.terms) > MAX_TERMS:
            yield f"{self.step}: {len(self.terms)} new terms ({', '.join(self.terms)}), at most {MAX_TERMS}"


def count_step(page: Page, step: str, parts: Collection[str], first: Collection[str]) -> StepCounts:
    """Count the visible words, controls and terms. `parts` are the panels shown by now, `first` those of step 1."""
    at_most = None if not parts or "tools" in parts else AT_FIRST if tuple(first) == ("stage",) else SOON
    found = page.evaluate(COUNT)
    return StepCounts(step, found["words"], found["on_page"], found["controls"], tuple(found["terms"]), at_most)


def table(counts: Iterable[StepCounts]) -> str:
    """Format the counts as a table with one row per step."""
    lines = ["words  on page  controls  step, new terms"]
    lines += [
        f"{each.words:5}  {each.on_page:7}  {each.controls:8}  {each.step}  {', '.join(each.terms)}".rstrip()
        for each in counts
    ]
    return "\n".join(lines)
