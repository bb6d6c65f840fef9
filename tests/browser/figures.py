"""A check of the figure on a page: every note's target is visible and uncovered, and no line crosses a text or pane."""

from pathlib import Path

from playwright.sync_api import Page

from tests.browser.windows import Window

FAULTS = Path(__file__).with_suffix(".js").read_text(encoding="utf-8").partition("\n")[2].strip().removesuffix(";")
AT_REST = """async (wanted) => {
  const faults = FAULTS;
  const notes = () => document.getElementById("notes");
  const isThere = () =>
    document.body.dataset.figure && !document.querySelector("#lesson [aria-busy]") &&
    (!wanted || document.querySelector("#lesson .steps").ariaLabel.startsWith(wanted));
  const until = performance.now() + 30_000;
  // Faults count only if they last, because views move into place over several frames.
  for (let before, since, frames; performance.now() < until; frames++) {
    await new Promise(requestAnimationFrame);
    const now = isThere() && notes().innerHTML;
    if (now !== before || !now) [before, since, frames] = [now, performance.now(), 0];
    if (frames < 2 || frames % 5 !== 2) continue;
    const found = faults();
    if (found.length === 0 || (frames > 10 && performance.now() - since > 1500)) return found;
  }
  return ["no figure comes to rest"];
}""".replace("FAULTS", FAULTS)
EVIDENCE = "document.body.dataset.evidence?.match(/stage|logs|picture|inspector/g) ?? []"
SHOWN = "document.body.dataset.views.split(' ')"
MAX_SWITCHES = 3
PROJECTOR, PHONE = Window(1280, 720), Window(390, 844)
ESSENTIALS = {
    ("the-runbook", 2, "phone"): ['#stage [data-server=S1] :text("Follower")'],
    ("the-path-of-one-write", 3, "phone"): ['#stage [data-server=S1] :text("x=2")'],
    ("the-path-of-one-write", 6, "projector"): ['#stage [data-server=S2] .ballot:text("2, voted S4")'],
    ("the-election-restriction", 3, "phone"): ["#cell-S4-2:not(.clipped)", '.mx-band-h :text("future leader")'],
    ("log-repair", 3, "phone"): ["#cell-S1-1:not(.clipped)", '.mx-band-h :text("Committed")'],
    ("log-repair", 4, "projector"): ["#cell-S1-1:not(.clipped)", '.mx-band-h :text("Committed")'],
    ("a-leader-that-does-not-know", 3, "phone"): ['#stage [data-server=S5] :text("was cut off")'],
    ("what-another-server-buys", 5, "projector"): ['#stage [data-server=S3] :text("restarted")'],
    ("what-another-server-buys", 6, "phone"): ['.region-label :text("Enough")', '#stage .tag :text("Removed")'],
    ("one-server-at-a-time", 2, "phone"): ["#client [data-client=c1]", "#client [data-client=c2]", ".mx-trace"],
}
"""Selectors for facts that a figure needs although no note points at them, in the sizes that barely have room."""


def figure_faults(page: Page, step: int | None = None) -> list[str]:
    """Wait for a figure, which is that of a step's number if one is given, and describe its faults."""
    faults = page.evaluate(AT_REST, step and f"Step {step} of")
    switch = page.locator(".other-view")
    if not switch.count():
        return faults
    # The window has no room for all views, so each must be one press away.
    needed, seen = set(page.evaluate(EVIDENCE)), set(page.evaluate(SHOWN))
    for _ in range(MAX_SWITCHES):
        if needed <= seen:
            return faults
        switch.click()
        faults += page.evaluate(AT_REST, None)
        seen |= set(page.evaluate(SHOWN))
    return [*faults, *(f"the view {view} cannot be reached" for view in needed - seen)]


def built_in_figure_faults(page: Page, scenario: str, step: int, size: str) -> list[str]:
    """Describe the faults of a built-in figure, including the `ESSENTIALS` that it lacks in a size."""
    faults = figure_faults(page, step)
    essentials = ESSENTIALS.get((scenario, step, size), [])
    faults += [f"{each} is missing" for each in essentials if not page.locator(each).first.is_visible()]
    return [f"step {step}, {size} {Window(**page.viewport_size)}: {fault}" for fault in faults]
