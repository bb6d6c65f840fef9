"""Homework with graded problems, from setting it to the scores, by mouse, keyboard and touch."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from app.cli import main
from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.app.graded import parts_of, spy_on_keys
from tests.browser.axe import violations
from tests.browser.class_states import ask
from tests.browser.course_pages import StaffPage, accept_preview
from tests.browser.lab import Lab
from tests.browser.puzzle import PuzzlePage
from tests.courses.term import Term, in_days
from tests.grading.sessions import LESSON, the_scenario


@pytest.fixture
def keys(monkeypatch):
    return spy_on_keys(monkeypatch)


@pytest.fixture
def served(serve):  # noqa: F811
    """Start a server in this process, so that the test can learn the secret keys of its problems."""
    return serve()


class GradedPage(PuzzlePage):
    """The graded problem that a page shows."""

    def __init__(self, page: Page, keys) -> None:
        self.page, self.root = page, page.locator(".problem")
        self.picture, self.verdict = self.root.locator(".problem-picture"), self.root.locator(".problem-verdict")
        self.lab = page.frame_locator(".puzzle-dialog iframe")
        self.status, self.score = self.lab.locator(".puzzle-status"), self.lab.locator(".puzzle-score b")
        expect(self.root).to_have_attribute("data-state", "open")
        self.part = parts_of(keys[-1])[0]

    def boxes(self):
        return [self.root.locator(f'input[value="{name}"]') for name in self.part.solution["answer"]]


def set_homework(page, served, scenario):
    ask(page.request, served.http, "/api/instructor", {"key": served.context.lectures.instructor.fresh})
    wanted = {"title": "Week 3", "lesson": "the-raft-algorithm", "scenarios": [scenario], "weights": {"total": 100}}
    made = ask(page.request, served.http, "/api/homework", wanted)
    page.goto(f"{served.http}/homework/results#{made['homework']}")
    return served.context.homework.all[0].state.code


def begin(page, served, code):
    page.goto(f"{served.http}/homework#{code}")
    page.get_by_label("Your name").fill("Amara")
    page.keyboard.press("Enter")


@pytest.mark.smoke("graded problems")
def test_student_solves_problems_on_a_phone_and_sees_the_score(page, new_context, served, keys, watch):
    code = set_homework(page, served, "the-election-restriction")
    phone = new_context(390, 844, has_touch=True).new_page()
    begin(phone, served, code)
    expect(phone.locator(".hw-w")).to_contain_text("80 (80%)")
    expect(phone.locator(".topbar a")).to_have_count(0)
    phone.get_by_role("link", name="Start: Who can win").tap()

    problem = GradedPage(phone, keys)
    question = problem.root.inner_text()
    phone.reload()
    expect(problem.root).to_have_text(question, use_inner_text=True)
    assert violations(phone) == []
    phone.set_viewport_size({"width": 360, "height": 480})
    expect(phone.get_by_role("button", name="Submit my answer")).to_be_in_viewport(ratio=1)
    phone.set_viewport_size({"width": 390, "height": 844})
    for box in problem.boxes():
        box.tap()
    phone.get_by_role("button", name="Submit my answer").tap()
    expect(problem.verdict).to_have_attribute("data-verdict", "correct")
    problem.show_me()
    expect(phone.locator("a.brand")).to_have_attribute("href", re.compile("/homework#"))
    phone.get_by_role("link", name="Back to the problem").tap()
    expect(problem.verdict).to_have_attribute("data-verdict", "correct")
    assert all("/homework" in link.get_attribute("href") for link in phone.locator("a").all())

    phone.get_by_role("link", name="Next problem").press("Enter")
    for box in GradedPage(phone, keys).boxes():
        box.press("Space")
    phone.get_by_role("button", name="Submit my answer").press("Enter")
    expect(problem.verdict).to_be_focused()
    expect(phone.get_by_text("You've completed this type of problem.")).to_be_visible()
    phone.get_by_role("link", name="Overview").tap()
    phone.get_by_role("button", name="Hand in").tap()
    expect(phone.get_by_text("Your score: 40 of 100")).to_be_visible()
    assert violations(phone) == []

    phone.goto(f"{served.http}/lab?lesson=the-raft-algorithm&scenario=the-election-restriction")
    expect(phone.get_by_role("group", name="Homework")).to_contain_text("Work here doesn't count")
    expect(phone.get_by_role("button", name="Open the homework")).to_be_visible()

    page.reload()
    expect(page.get_by_role("row", name="Amara")).to_contain_text(re.compile(r"40 of 100\s*40 of 80\s*0 of \d"))
    assert violations(page) == []
    page.get_by_role("link", name="Gradebook").click()
    StaffPage(page).open("Assignments")
    page.get_by_role("link", name="Edit").click()
    expect(page.get_by_label("From generated problems")).to_have_value("80")
    page.get_by_label("From generated problems").fill("50")
    StaffPage(page).press("Save")
    accept_preview(page, watch, "1 student would lose points")
    expect(page.get_by_text("mean 25")).to_be_visible()
    page.get_by_role("link", name="Progress").click()
    expect(page.get_by_role("row", name="Amara")).to_contain_text("25 of 100")


def test_graded_puzzle_is_played_in_the_lab_and_saved_in_a_file(page, served, keys, watch, tmp_path):
    scenario = "a-leader-that-does-not-know"
    code = set_homework(page, served, scenario)
    overview = f"{served.http}/homework#{code}"
    begin(page, served, code)
    page.get_by_role("link", name="Start: Puzzle").click()
    puzzle = GradedPage(page, keys)
    puzzle.open_lab()
    puzzle.play(puzzle.part.solution["answer"])
    puzzle.let_messages_arrive()
    assert puzzle.check_in_lab() == "correct"
    expect(page.locator(".solving-level")).to_contain_text("Points: 80 of 80")

    def ask_for_the_file():
        page.goto(overview)
        page.get_by_text("Other ways to hand in").click()
        page.get_by_role("button", name="Download my work").click()

    ask_for_the_file()
    expect(page.locator("#file-error")).to_contain_text("Start a scenario first")
    assert "409" in watch.errors.pop()
    page.get_by_role("link", name=f"Start: {the_scenario(LESSON, scenario).title}").click()
    Lab(page).ready()
    with page.expect_download() as download:
        ask_for_the_file()
    expect(page.locator(".hw-o [role=status]").first).to_contain_text("contains all your work")
    options = "--data-dir", str(served.data_folder()), "--scenarios", scenario, "--format=totals-csv"
    assert main(["grade", str(Lab(page).save(download.value, tmp_path)), *options, f"--out={tmp_path}/out.csv"]) == 0
    points, possible = map(float, (tmp_path / "out.csv").read_text(encoding="utf-8").split(",")[-2:])
    assert points == pytest.approx(0.8 * possible)


def test_quiz_keeps_a_selection_warns_of_its_end_and_only_then_shows_results(page, served, keys):
    term = Term.create(served)
    options = {"exercises": [{"type": "who-can-win", "level": 2, "count": 2}]}
    wanted = {"kind": "quiz", "title": "Quiz 1", "options": options, "due": in_days(1)}
    quiz = term.owner.ask("POST", f"{term.path}/assignments", wanted, 201)
    ask(page.request, served.http, f"{term.path}/me", {"identity": "Ada Lovelace"})
    page.goto(served.http + ask(page.request, served.http, f"{term.mine(quiz)}/open", {})["path"])
    page.get_by_role("link", name="Start: Problem 1").click()
    problem = GradedPage(page, keys)
    problem.fill(problem.part.solution)
    expect(page.get_by_role("timer")).to_have_text(re.compile(r"2\d h \d+ min left"))
    page.reload()
    page.get_by_role("button", name="Submit my answer").click()
    expect(page.get_by_role("link", name="Next problem")).to_be_visible()
    page.reload()
    expect(page.get_by_text("Your answer was sent.")).to_be_visible()
    expect(problem.verdict).to_have_count(0)
    page.get_by_role("link", name="All problems in this assignment").click()
    expect(page.get_by_text("1 of 2 problems answered.")).to_be_visible()
    assert violations(page) == []

    def set_server_clock(seconds_left):
        served.context.courses.clock = lambda: quiz["due"] - seconds_left

    page.get_by_role("link", name="Start: Problem 2").click()
    GradedPage(page, keys)
    set_server_clock(50)
    # The page sets its own clock whenever it becomes visible.
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(page.get_by_role("alert").first).to_have_text(re.compile("It closes within 1 minute|Time is up"))
    set_server_clock(0)
    expect(page.get_by_text("You didn't submit an answer to “Problem 2")).to_be_visible()
    expect(page.get_by_text("Points: 50 of 100.")).to_be_visible()
    page.get_by_role("link", name="Review: Problem 1").click()
    expect(problem.verdict).to_have_attribute("data-verdict", "correct")
