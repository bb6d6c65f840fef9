"""Every scenario is played in the browser with its buttons, alternating right and wrong answers.

Each has a window of its own, in which the text, the question and the main button must be in view. From 1280x720 up,
each question, verdict and conclusion must be visible without scrolling when it appears. The walk also
checks each step's word and control counts, which `pytest -s` prints, that every text is legible, and that every note
of a figure finds what it points at. It also runs the checks of `lessons sheets` on every question and figure, and
checks every figure in a small window, to which a large one is resized for that moment.
tests/lessons/test_the_course.py covers every wrong answer without a browser, and test_rounds.py plays Invent Raft.
"""

from __future__ import annotations

import re
import sys

import pytest
from playwright.sync_api import expect

from app.learning.lesson_tools.trial import Chooser, right
from app.learning.lessons import Lesson, Scenario
from tests.browser.conftest import NewContext, Server
from tests.browser.figures import ESSENTIALS, PHONE, built_in_figure_faults
from tests.browser.legibility import Frames
from tests.browser.step_limits import table
from tests.browser.walk import Walk
from tests.browser.windows import SMALL, Windows
from tests.catalogue import built_in_lessons
from tests.lessons.wrong import wrong

LESSONS = built_in_lessons().working
EVERY = [
    pytest.param(
        lesson,
        scenario,
        id=f"{lesson.number}.{scenario.number}-{scenario.id}",
        marks=[pytest.mark.smoke("lab")] if scenario is LESSONS[0].scenarios[0] else [],
    )
    for lesson in LESSONS
    for scenario in lesson.scenarios
    if not scenario.is_round
]


def by_turns(scenario: Scenario) -> Chooser:
    """Return a chooser that alternates right and wrong answers, starting differently in consecutive scenarios."""
    wrongly = wrong(scenario, scenario.number)
    turns = {question.id: number for number, question in enumerate(scenario.questions, scenario.number)}
    return lambda question: (wrongly if turns[question.id] % 2 == 0 else right)(question)


@pytest.mark.parametrize(("lesson", "scenario"), EVERY)
def test_a_scenario_can_be_completed_and_links_to_the_next(
    new_context: NewContext, server: Server, lesson: Lesson, scenario: Scenario, frames: Frames, windows: Windows
) -> None:
    window = windows.draw()
    small = window if window.is_small else windows.draw(*SMALL)
    page = new_context(*window, device_scale_factor=frames.scale).new_page()

    def check_figure(number: int) -> None:
        has_essentials = (scenario.id, number, "phone") in ESSENTIALS
        for name, size in ({"small": small, "phone": PHONE} if has_essentials else {"small": small}).items():
            size.apply(page)
            walk.faults += built_in_figure_faults(page, scenario.id, number, name)
            frames.save(page, f"{number}-{name}")
        window.apply(page)

    url = f"{server.url}/lab?lesson={lesson.id}&scenario={scenario.id}"
    walk = Walk(page, url, scenario, by_turns(scenario), frames)
    walk.take(check_figure)
    sys.stdout.write(f"{table(walk.counts)}\n")
    assert [excess for each in walk.counts for excess in each.excess()] == []
    assert not frames.faults, frames.report()
    assert walk.faults == []
    walk.expect_the_end()
    if scenario.id == "the-hasty-disk":
        # A reload stays on the last step.
        page.reload()
        walk.lab.ready()
        walk.expect_step()
    assert set(walk.verdicts.values()) == {True, False} or len(scenario.questions) < 2
    # Only the URL matters here, since test_challenges.py has the pages that follow.
    page.route(
        re.compile(r"/(lab\?|chapter/|challenge/|recap/)"),
        lambda route: route.fulfill(body="<!doctype html><title>next</title>"),
    )
    is_last = lesson.after(scenario) is None
    onward = "Solve the problem" if scenario.challenge else "Lesson recap" if is_last else "Next scenario"
    walk.press(f"Read why ({scenario.reading_minutes} min)" if scenario.reading else onward)
    expect(page).to_have_title("next")
