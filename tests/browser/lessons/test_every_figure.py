"""The built-in figures that no walk shows in a size are opened directly, in a lecture.

test_every_scenario.py checks the figures in the lab and in a small window, except for the rounds of Invent Raft.
test_clicker.py checks those of the scenarios that it presents on the projector.
"""

import pytest

from tests.browser.class_states import ask
from tests.browser.conftest import TIMEOUT_MS
from tests.browser.figures import FAULTS, PROJECTOR, built_in_figure_faults, figure_faults
from tests.browser.lab import Lab
from tests.browser.lecture_hall import PRESENTED, SKIP_TIME
from tests.browser.windows import LARGE, SMALL
from tests.catalogue import built_in_lessons

SCENARIOS = {
    f"{lesson.number}.{scenario.number}-{scenario.id}": (lesson, scenario)
    for lesson in built_in_lessons().working
    for scenario in lesson.scenarios
    if f"{lesson.id}/{scenario.id}" not in PRESENTED
}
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
    """Open a lecture on the projector at its last step, and play that to its end."""
    ask(context.request, server.url, "/api/instructor", {"key": server.instructor_key})
    wanted = {"title": "Tuesday group", "name": "Dr. Okafor", "lesson": lesson.id, "scenario": scenario.id}
    opened, page = ask(context.request, server.url, "/api/classes", wanted), context.new_page()
    page.add_init_script(SKIP_TIME)
    page.goto(f"{server.url}/lab?class={opened['class']}&step={scenario.steps[-1].id}&mode=projector")
    page.locator(f'#lesson .steps[aria-label^="Step {len(scenario.steps)} of"]').wait_for(state="attached")
    page.locator(".slide").wait_for()
    press_until(page, "leave")
    return page


@pytest.mark.parametrize("name", SCENARIOS)
def test_every_note_points_at_something_visible_at_every_size(new_context, server, frames, windows, name):
    lesson, scenario = SCENARIOS[name]
    page = present_last_step(new_context(*PROJECTOR, device_scale_factor=frames.scale), server, lesson, scenario)
    numbers, faults = [number for number, step in enumerate(scenario.steps, 1) if step.figure], []
    sizes = {"projector": PROJECTOR}
    if scenario.is_round:
        sizes |= {"lab": windows.draw(*LARGE), "small": windows.draw(*SMALL)}
    for size, window in sizes.items():
        if size == "lab":
            page.keyboard.press("Shift+P")
            page.locator(".slide").wait_for(state="hidden")
        window.apply(page)
        numbers.reverse()
        for number in numbers:
            press_until(page, number)
            faults += built_in_figure_faults(page, scenario.id, number, size)
            frames.save(page, f"{number}-{size}")
    assert not faults, "\n".join(faults)


REDRAWN = """{
  const isLost = () => document.querySelector('.figure-note[data-lost]');
  for (let left = 100; left > 0 && !isLost(); left--) await new Promise((resolve) => setTimeout(resolve, 10));
}"""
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
        wait = REDRAWN * (fault == "lacks its target")
        found = page.evaluate(f"async () => {{ {plant}; {wait} return {FAULTS}(); }}")
        assert any(fault in each for each in found), found
