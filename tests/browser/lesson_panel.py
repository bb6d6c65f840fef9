"""Waits for a state of the lesson panel in one call to the page, and requires it to be visible without scrolling.

A chain of locators would cost a round trip and a scan of the accessibility tree for each condition, and would scroll
to whatever it clicks.
"""

from __future__ import annotations

from typing import Final, TypedDict, Unpack

from playwright.sync_api import Error, Page

from tests.browser.conftest import TIMEOUT_MS

EXPECT: Final = """async ([wanted, timeout]) => {
  const panel = document.getElementById("lesson");
  const one = (selector) => panel.querySelector(selector);
  const all = (selector) => [...panel.querySelectorAll(selector)];
  const plain = (text) => (text ?? "").replace(/\\s+/g, " ").trim();
  const isDrawn = (node) => Boolean(node?.checkVisibility({ visibilityProperty: true }));
  const centreOf = (node) => {
    const { x, y, width, height } = node.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  };
  function* inView(name, node, text = "") {
    if (!isDrawn(node)) return yield `${name} is not shown`;
    if (!plain(node.innerText).includes(plain(text))) yield `${name} says "${node.innerText}", not "${text}"`;
    const [box, view] = [node, one(".lesson-body")].map((each) => each.getBoundingClientRect());
    const cut = Math.max(view.top - box.top, box.bottom - Math.min(view.bottom, innerHeight));
    // A smaller window must show the start of it, or offer to read on.
    const mayScroll = innerWidth < 1280 || innerHeight < 720;
    const begins = box.top < view.bottom - 10 && box.bottom > view.top + 10;
    const isReachable = mayScroll && (begins || isDrawn(one(".lesson-nav > .more")));
    if (cut > 1 && !isReachable) yield `${name} is cut off by ${cut.toFixed()} px`;
  }
  // The main button has a copy below a text that scrolls.
  const control = () => all("button").findLast((each) => isDrawn(each) && plain(each.textContent) === wanted.control);
  function* problems() {
    const step = one(".steps[role=group]");
    if (!isDrawn(step) || step.ariaLabel !== wanted.step) return yield `the panel is at "${step?.ariaLabel}"`;
    if (one("[aria-busy]")) yield "a request is pending";
    const box = one(".predict[role=group][aria-labelledby=question]");
    const heading = one(".predict-h");
    if (wanted.asks) yield* inView("the question", box, wanted.asks);
    if (wanted.headings && !wanted.headings.includes(heading.textContent)) yield `it says "${heading.textContent}"`;
    if (wanted.verdict) yield* inView("the verdict", heading, wanted.verdict);
    const feedback = one(".predict > .feedback");
    if (wanted.verdict && isDrawn(feedback)) yield* inView("the feedback", feedback);
    if (wanted.figure) {
      const notes = [...document.querySelectorAll(".figure-note")];
      if (!notes.some(isDrawn)) yield "the figure has no note";
      // A small window has a switch to the view that has no room.
      const lost = one(".other-view") ? [] : notes.filter((note) => note.hasAttribute("data-lost"));
      for (const note of lost) yield `"${note.textContent}" points at nothing`;
    }
    if (wanted.conclusion) yield* inView("the conclusion", one(".reveal"), wanted.conclusion);
    for (const title of wanted.goals ?? []) {
      const goals = all(".goals > li, .attack-goal");
      const goal = goals.find(({ textContent }) => plain(textContent).includes(plain(`Met: ${title}`)));
      const isCollapsed = isDrawn(one(".sofar[aria-expanded=false]"));
      if (!goal || !(isDrawn(goal) || isCollapsed)) yield `"${title}" is not shown as met`;
    }
    if (wanted.control === undefined) return;
    const found = control();
    if (!found || found.matches(":disabled, [aria-disabled=true]")) return yield `cannot press ${wanted.control}`;
    const { x, y } = centreOf(found);
    if (!found.contains(document.elementFromPoint(x, y))) yield `${wanted.control} is covered`;
  }
  for (const until = performance.now() + timeout; ; await new Promise(requestAnimationFrame)) {
    const found = [...problems()];
    if (found.length === 0) return { problems: [], ...(wanted.control === undefined ? {} : centreOf(control())) };
    if (performance.now() > until) return { problems: found };
  }
}"""

AIM: Final = """(label) => {
  window.hasMissed = false;
  const check = (event) => {
    window.hasMissed = event.target.closest("button")?.textContent.replace(/\\s+/g, " ").trim() !== label;
    if (window.hasMissed) {
      event.preventDefault();
      event.stopPropagation();
    }
  };
  addEventListener("click", check, { capture: true, once: true });
}"""
"""Cancels the next click unless it hits a button, so that a miss chooses no other answer."""
MAX_CLICKS: Final = 3


class Wanted(TypedDict, total=False):
    """The conditions to wait for. Question, verdict, feedback and conclusion must be in view."""

    asks: str
    headings: list[str]
    verdict: str
    figure: bool
    conclusion: str
    goals: list[str]


def expect_panel(page: Page, step: str, control: str | None = None, **wanted: Unpack[Wanted]) -> tuple[float, float]:
    """Wait until the panel shows a step in the wanted state, and return the centre of `control`.

    `control` is the label of a button, which must be enabled and uncovered.
    """
    asked = {"step": step, **wanted} if control is None else {"step": step, "control": control, **wanted}
    found = page.evaluate(EXPECT, [asked, TIMEOUT_MS])
    assert found["problems"] == [], f"{step}: {'; '.join(found['problems'])}"
    return found.get("x", 0), found.get("y", 0)


def press_control(page: Page, step: str, control: str, **wanted: Unpack[Wanted]) -> None:
    """Wait for a state of the panel, and click a button where it is.

    A moment after scrolling, the panel aligns its top line. A button that moves then is aimed at again.
    """
    for _ in range(MAX_CLICKS):
        page.evaluate(AIM, control)
        page.mouse.click(*expect_panel(page, step, control, **wanted))
        if not _has_missed(page):
            return
    raise AssertionError(f"{step}: {control} keeps moving")


def _has_missed(page: Page) -> bool:
    try:
        return bool(page.evaluate("window.hasMissed"))
    except Error as error:
        # Only a click that has hit its button leaves the page.
        if "context was destroyed" not in error.message:
            raise
        return False
