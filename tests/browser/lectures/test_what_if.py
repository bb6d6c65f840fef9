"""Lectures whose presenter changes the run between two steps."""

import pytest
from playwright.sync_api import expect

from tests.app.classmates import LESSON, act
from tests.app.line import Line
from tests.browser.figures import figure_faults
from tests.browser.lab import Lab
from tests.browser.lecture_hall import LectureHall
from tests.grading.sessions import the_scenario


class WhatIfHall(LectureHall):
    def try_out(self, *lines):
        """Act on the branch that follows the scenario's detour."""
        with self._connect(self.document()["me"]["room"]) as connection:
            line = Line(connection)
            branch = line.until("welcome")["branch"]
            for each in lines:
                assert act(line, each, branch)["type"] == "accepted"


@pytest.fixture
def hall(new_context, server):
    """Return a lecture on the election restriction, in which all logs were made equal after the second step."""
    with WhatIfHall(new_context, server, LESSON, the_scenario(LESSON, "the-election-restriction")) as hall:
        hall.advance_to("close")
        hall.advance_to("turn")
        hall.try_out("timeout S2", "run until S5.log = S2.log and S4.log = S2.log and quiet")
        expect(hall.lab.locator(".clicker")).to_contain_text("Restore the lesson")
        yield hall


def test_page_down_restores_the_lessons_run_before_the_next_step(hall):
    hall.press(hall.lab)
    assert not hall.until(hall.lab, step=3, move="act")["problems"]
    hall.advance_to("close")
    expect(hall.phone.locator(".disturbed")).to_be_hidden()
    hall.vote(2)
    hall.advance_to("turn")
    expect(Lab(hall.phone).lesson).to_contain_text("You were right")


def test_a_vote_on_the_changed_run_is_not_marked_wrong(hall):
    lesson = Lab(hall.lab).lesson
    lesson.locator(".btn.next.ready").click()
    lesson.get_by_role("button", name="Let S5 ask for votes").click()
    expect(hall.phone.locator(".predict.open")).to_contain_text("shorter logs")
    hall.vote(0)
    hall.post("/vote", {"question": "is-longest-best", "seconds": 0})
    hall.hurry()
    expect(lesson.locator(".disturbed")).to_contain_text("doesn't answer the question")
    hall.advance_to("act")
    hall.advance_to("turn")
    expect(hall.phone.locator(".feedback", has_text="your vote isn't graded")).to_be_visible()
    expect(hall.phone.locator(".predict.wrong")).to_have_count(0)


def test_a_phone_shows_the_chart_that_a_question_is_about(new_context, server):
    lesson = "raft-in-practice"
    with LectureHall(new_context, server, lesson, the_scenario(lesson, "dials-slow-and-stable")) as hall:
        hall.advance_to("close")
        expect(hall.phone.locator("[data-chart=disk]")).to_be_in_viewport(ratio=1)


def test_a_presenter_jumps_skips_a_vote_tries_something_and_looks_back(new_context, server):
    with LectureHall(new_context, server, LESSON, the_scenario(LESSON, "the-election-restriction")) as hall:
        lab = Lab(hall.lab)
        lab.lesson.get_by_role("link", name="Step 6: A closer case").click()
        assert not hall.until(hall.projector, step=6, move="act")["problems"]
        hall.advance_to("close")
        expect(Lab(hall.phone).logs).to_be_in_viewport()
        hall.press(hall.projector, "Shift+PageDown")
        hall.advance_to("turn")
        assert figure_faults(hall.phone, 6) == []

        # The next step's question is open already, but does not hold up the presenter.
        lab.server("S2").click()
        hall.lab.keyboard.press("e")
        expect(hall.lab.locator(".clicker")).to_contain_text("Restore the lesson")
        lab.play.click()
        lab.leader(above=8)
        hall.press(hall.lab)
        assert not hall.until(hall.lab, step=7, move="close")["problems"]
        hall.check(hall.lab)
        expect(hall.projector.locator(".slide pre")).to_be_in_viewport(ratio=1)
        hall.vote(2)
        hall.advance_to("turn")

        for key, step in (("PageUp", 6), ("PageUp", 5), ("PageDown", 6), ("PageDown", 7)):
            hall.press(hall.lab, key)
            assert hall.check(hall.lab)["step"] == step
            assert [figure_faults(page, step) for page in hall.pages] == [[], [], []]
            expect(lab.lesson.locator(".disturbed")).to_be_hidden()
        expect(Lab(hall.phone).lesson).to_contain_text("You were right")

        wall = Lab(hall.projector)
        wall.server("S2").click()
        hall.projector.get_by_role("menuitem", name="Why?").click()
        expect(wall.inspector.get_by_role("tabpanel")).to_be_in_viewport()
        expect(wall.logs.get_by_role("rowheader", name="S5")).to_be_in_viewport(ratio=0.99)
