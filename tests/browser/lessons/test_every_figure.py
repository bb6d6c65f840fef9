"""Every built-in figure is opened directly: in the lab, on the projector and on a phone."""

import pytest

from tests.browser.class_states import ask
from tests.browser.figures import FAULTS, figure_faults
from tests.browser.lab import Lab
from tests.browser.lecture_hall import MAX_PRESSES, SKIP_TIME, UNTIL
from tests.catalogue import built_in_lessons

SCENARIOS = {
    f"{lesson.number}.{scenario.number}-{scenario.id}": (lesson, scenario)
    for lesson in built_in_lessons().working
    for scenario in lesson.scenarios
}
SIZES = {"lab": (1440, 900), "projector": (1280, 720), "phone": (390, 844)}
READY = """() => {
  const line = document.querySelector(".clicker");
  return line && (line.dataset.move !== "wait" || line.textContent.includes("Finish"));
}"""


def press(page, key):
    page.evaluate("window.skipped_ms += 5000")
    page.keyboard.press(key)


def present_last_step(context, server, lesson, scenario):
    """Open a lecture at its last step, and play that to its end."""
    ask(context.request, server.url, "/api/instructor", {"key": server.instructor_key})
    wanted = {"title": "Tuesday group", "name": "Dr. Okafor", "lesson": lesson.id, "scenario": scenario.id}
    opened, page = ask(context.request, server.url, "/api/classes", wanted), context.new_page()
    page.add_init_script(SKIP_TIME)
    page.goto(f"{server.url}/lab?class={opened['class']}&step={scenario.steps[-1].id}")
    page.evaluate(UNTIL, [{"step": len(scenario.steps), "isReady": True}, 60_000])
    for _ in range(MAX_PRESSES):
        page.wait_for_function(READY, polling=30)
        if page.get_attribute(".clicker", "data-move") == "leave":
            return page
        press(page, "PageDown")
    raise AssertionError(f"the last step does not end: {page.text_content('.clicker')}")


def turn_to(page, step):
    """Go to a step's number with the clicker."""
    for _ in range(MAX_PRESSES):
        at = page.evaluate(UNTIL, [{"isReady": True}, 60_000])["step"]
        if at == step:
            return
        press(page, "PageUp" if at > step else "PageDown")
    raise AssertionError(f"the clicker does not reach step {step}")


@pytest.mark.parametrize("name", SCENARIOS)
def test_every_note_points_at_something_visible_at_every_size(new_context, server, frames, name):
    lesson, scenario = SCENARIOS[name]
    page = present_last_step(new_context(device_scale_factor=frames.scale), server, lesson, scenario)
    numbers, faults = [number for number, step in enumerate(scenario.steps, 1) if step.figure], []
    for size, (width, height) in SIZES.items():
        if size == "phone":
            page.keyboard.press("Shift+P")
        page.set_viewport_size({"width": width, "height": height})
        if size == "projector":
            page.keyboard.press("Shift+P")
            page.locator(".slide").wait_for()
        numbers.reverse()
        for number in numbers:
            turn_to(page, number)
            faults += [f"step {number}, {size}: {fault}" for fault in figure_faults(page, number)]
            if frames.folder:
                page.screenshot(path=frames.folder / f"{number}-{size}.png")
    assert not faults, "\n".join(faults)


PLANTED = {
    "lacks its target": "document.querySelector('.mx-removed').remove()",
    "is out of view": "document.getElementById('logs').style.cssText = 'flex: none; height: 90px'",
    "is covered": """{
      const [note, target] = ['.figure-note.floats', '#logs [data-noted]'].map((each) => document.querySelector(each));
      const [from, to] = [note, target].map((each) => each.getBoundingClientRect());
      note.style.translate = `${to.left - from.left}px ${to.top - from.top}px`;
    }""",
    "a line crosses": """{
      const [line, text] = ['.note-lines path', '#logs .mx-g > b'].map((each) => document.querySelector(each));
      const [origin, { left, top, height }] = [line.getScreenCTM(), text.getBoundingClientRect()];
      line.setAttribute('d', `M${left - origin.e},${top + height / 2 - origin.f}h60`);
    }""",
    "leaves its pane": "document.querySelector('.note-lines path').setAttribute('d', 'M20,-20h900')",
}


def test_the_check_finds_a_missing_cut_off_or_covered_target_and_a_line_across_text(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-election-restriction&step=restriction")
    lab.lesson.get_by_role("group", name="Step 2 of").wait_for()
    lab.lesson.get_by_role("button", name="Back").click()
    assert figure_faults(page, 1) == []
    for fault, plant in reversed(PLANTED.items()):
        # Only a missing target needs the notes to be drawn again, which would repair the other faults.
        wait = "await new Promise((resolve) => setTimeout(resolve, 50));" * (fault == "lacks its target")
        found = page.evaluate(f"async () => {{ {plant}; {wait} return {FAULTS}(); }}")
        assert any(fault in each for each in found), found
