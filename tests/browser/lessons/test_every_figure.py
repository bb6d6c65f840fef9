"""Every built-in figure is opened directly, on the projector and in a small window that is drawn from a seed.

test_every_scenario.py checks the same notes in the lab, so only the rounds of Invent Raft are checked there too.
"""

import pytest

from tests.browser.class_states import ask
from tests.browser.conftest import TIMEOUT_MS
from tests.browser.figures import FAULTS, figure_faults
from tests.browser.lab import Lab
from tests.browser.lecture_hall import SKIP_TIME
from tests.browser.windows import LARGE, SMALL, Window
from tests.catalogue import built_in_lessons

SCENARIOS = {
    f"{lesson.number}.{scenario.number}-{scenario.id}": (lesson, scenario)
    for lesson in built_in_lessons().working
    for scenario in lesson.scenarios
}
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
PRESS_UNTIL = """async ([wanted, timeout]) => {
  for (const until = performance.now() + timeout; performance.now() < until; await new Promise(requestAnimationFrame)) {
    const line = document.querySelector(".clicker");
    const step = Number(document.querySelector("#lesson .steps")?.ariaLabel.match(/\\d+/)[0]);
    if (!line?.dataset.move || !step) continue;
    if (line.dataset.move === "wait" && !line.textContent.includes("Finish")) continue;
    if (step === wanted || line.dataset.move === wanted) return null;
    window.skipped_ms += 5000;
    const key = step > wanted ? "PageUp" : "PageDown";
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  }
  return document.querySelector("#lesson").innerText;
}"""


def press_until(page, wanted):
    """Press the clicker until a step's number is shown, or the next move is of a kind."""
    assert page.evaluate(PRESS_UNTIL, [wanted, TIMEOUT_MS]) is None


def present_last_step(context, server, lesson, scenario):
    """Open a lecture at its last step, and play that to its end."""
    ask(context.request, server.url, "/api/instructor", {"key": server.instructor_key})
    wanted = {"title": "Tuesday group", "name": "Dr. Okafor", "lesson": lesson.id, "scenario": scenario.id}
    opened, page = ask(context.request, server.url, "/api/classes", wanted), context.new_page()
    page.add_init_script(SKIP_TIME)
    page.goto(f"{server.url}/lab?class={opened['class']}&step={scenario.steps[-1].id}")
    page.get_by_role("group", name=f"Step {len(scenario.steps)} of").wait_for()
    press_until(page, "leave")
    return page


@pytest.mark.parametrize("name", SCENARIOS)
def test_every_note_points_at_something_visible_at_every_size(new_context, server, frames, windows, name):
    lesson, scenario = SCENARIOS[name]
    page = present_last_step(new_context(device_scale_factor=frames.scale), server, lesson, scenario)
    numbers, faults = [number for number, step in enumerate(scenario.steps, 1) if step.figure], []
    sizes = {"lab": windows.draw(*LARGE)} if scenario.is_round else {}
    sizes |= {"projector": PROJECTOR, "small": windows.draw(*SMALL)}
    if any((scenario.id, number, "phone") in ESSENTIALS for number in numbers):
        sizes["phone"] = PHONE
    for size, window in sizes.items():
        if size == "small":
            page.keyboard.press("Shift+P")
        window.apply(page)
        if size == "projector":
            page.keyboard.press("Shift+P")
            page.locator(".slide").wait_for()
        numbers.reverse()
        for number in numbers:
            if size == "phone" and (scenario.id, number, size) not in ESSENTIALS:
                continue
            press_until(page, number)
            faults += [f"step {number}, {window}: {fault}" for fault in figure_faults(page, number)]
            faults += [
                f"step {number}, {size}: {essential} is missing"
                for essential in ESSENTIALS.get((scenario.id, number, size), [])
                if not page.locator(essential).first.is_visible()
            ]
            if frames.folder:
                page.screenshot(path=frames.folder / f"{number}-{size}.png")
    assert not faults, "\n".join(faults)


PLANTED = {
    "lacks its target": """{
      document.querySelector('.mx-removed').style.display = 'none';
      document.dispatchEvent(new Event('scroll'));
    }""",
    "is out of view": "document.getElementById('logs').style.cssText = 'flex: none; height: 90px'",
    "is covered": """{
      const [note, target] = ['.figure-note.floats', '#logs [data-noted]'].map((each) => document.querySelector(each));
      note.style.translate = '';
      const [from, to] = [note, target].map((each) => each.getBoundingClientRect());
      note.style.translate = `${to.left - from.left}px ${to.top - from.top}px`;
    }""",
    "the log of S4 is covered": """{
      const [note, entry] = ['.figure-note.floats', '#cell-S4-1'].map((each) => document.querySelector(each));
      note.style.translate = '';
      const [from, to] = [note, entry].map((each) => each.getBoundingClientRect());
      note.style.translate = `${to.right - from.right}px ${to.top - from.top}px`;
    }""",
    "a line crosses": """{
      const [line, text] = ['.note-lines path', '#logs .mx-g > b'].map((each) => document.querySelector(each));
      const [origin, { left, top, height }] = [line.getScreenCTM(), text.getBoundingClientRect()];
      line.setAttribute('d', `M${left - origin.e},${top + height / 2 - origin.f}h60`);
    }""",
    "leaves its pane": "document.querySelector('.note-lines path').setAttribute('d', 'M20,-20h900')",
}


def test_the_check_finds_a_missing_cut_off_or_covered_target_and_a_line_across_text(page, server):
    lab = Lab(page).open(
        f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-election-restriction&step=restriction"
    )
    lab.lesson.get_by_role("group", name="Step 2 of").wait_for()
    lab.lesson.get_by_role("button", name="Back", exact=True).click()
    assert figure_faults(page, 1) == []
    for fault, plant in reversed(PLANTED.items()):
        # Only a missing target needs the notes to be drawn again, which would repair the other faults.
        wait = "await new Promise((resolve) => setTimeout(resolve));" * (fault == "lacks its target")
        found = page.evaluate(f"async () => {{ {plant}; {wait} return {FAULTS}(); }}")
        assert any(fault in each for each in found), found
