"""A scenario ends with a challenge, and a lesson with a recap."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
from playwright.sync_api import Page, expect

from raft_core.practice import ProblemKey, pose
from tests.browser.axe import violations
from tests.browser.class_states import ask
from tests.browser.conftest import KINDS, Server
from tests.browser.lab import Lab


@pytest.fixture(scope="module")
def short_course(chromium: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """Start a server whose only lesson has a recap, and one scenario with a question and a challenge."""
    assert chromium.exists()
    folder = tmp_path_factory.mktemp("challenges")
    lesson = folder / "lessons" / "01-every-kind"
    shutil.copytree(KINDS / lesson.name, lesson, ignore=shutil.ignore_patterns("0[2-9]-*"))
    scenario, about = lesson / "01-pick-a-server" / "scenario.md", lesson / "lesson.md"
    scenario.write_text(
        scenario.read_text("utf-8").replace("minutes:", "challenge: {type: who-votes}\nminutes:"), "utf-8"
    )
    about.write_text(about.read_text("utf-8") + "\n::: recap\nVoters compare logs.\n:::\n", "utf-8")
    running = Server(folder, "--lessons-dir", lesson.parent, "--only-lessons-dir")
    yield running
    running.stop()


def play(page: Page, *, skip: bool, pick: str = "1") -> Lab:
    """Play the scenario to its end, and either skip its question or pick a server. The first is right."""
    lab = Lab(page)
    lab.ready()
    expect(lab.lesson.get_by_role("button", name="Skip")).to_be_enabled()
    if not skip:
        page.keyboard.press(pick)
    lab.lesson.get_by_role("button", name="Skip" if skip else "Lock in answer").click()
    page.keyboard.press("3")
    page.keyboard.press("e")
    lab.play.click()
    lab.lesson.get_by_role("button", name="Go on").click()
    expect(lab.lesson.locator(".next.ready")).to_be_visible()
    return lab


def answer(page: Page, *, rightly: bool) -> None:
    """Answer the challenge that the server has drawn."""
    expect(page.locator(".problem")).to_have_attribute("data-state", "open")
    seed = int(parse_qs(urlsplit(page.url).query)["seed"][0])
    problem = pose(ProblemKey("who-votes", 1, seed))
    right = problem.solution["answer"]
    wrong = [name for name in problem.fields[0].options if name not in right] or right[:1]
    for name in right if rightly else wrong:
        page.locator(f'.problem input[value="{name}"]').check()
    page.locator("[data-does=check]").click()
    expect(page.locator(".problem-verdict")).to_have_attribute("data-verdict", "correct" if rightly else "wrong")


def test_a_scenario_is_done_after_its_question_and_its_challenge(page: Page, short_course: Server) -> None:
    page.goto(short_course.url)
    entry = page.locator("[data-scenario]")
    entry.get_by_role("link").first.click()
    play(page, skip=True).lesson.get_by_role("button", name="Solve the problem").click()
    answer(page, rightly=False)
    expect(page.locator("#completion")).to_contain_text("Solve one problem")
    page.get_by_role("link", name="Try another problem").click()
    answer(page, rightly=True)
    expect(
        page.get_by_text("full credit now requires 2 right answers in your first 3 problems. You have 1.")
    ).to_be_visible()
    expect(page.locator("#completion")).to_contain_text("solved the problem. You also need to replay the scenario")
    assert violations(page) == []
    attempts = page.evaluate("JSON.parse(localStorage['orbital-raft.practice']).attempts")
    assert [each["correct"] for each in attempts] == [False, True]

    page.goto(short_course.url)
    expect(entry).to_contain_text("Seen. Replay it to answer 1 skipped question")
    page.get_by_role("link", name="Recap and missed questions").click()
    expect(page.get_by_text("Voters compare logs.")).to_be_visible()
    missed = page.locator(".missed")
    expect(missed).to_contain_text(re.compile("skipped.*Which server refuses.*Right answer: S1.*Only S1 has a log"))
    assert violations(page) == []

    missed.get_by_role("link", name="Replay the scenario from its start").click()
    play(page, skip=False)
    page.goto(short_course.url)
    expect(entry).to_contain_text("Done, 2 min")
    page.get_by_role("link", name="Recap and missed questions").click()
    expect(page.locator("#summary")).to_contain_text("1 of 1 scenario done")
    expect(missed).to_contain_text("answered only after its outcome was shown · Missing points: 1")


def test_a_wrong_answer_stays_in_view_and_the_recap_asks_again(page: Page, short_course: Server) -> None:
    page.goto(f"{short_course.url}/lab?lesson=every-kind&scenario=pick-a-server")
    lab = play(page, skip=False, pick="2")
    expect(lab.lesson.locator(".predict.left .feedback")).to_be_in_viewport(ratio=1)
    page.reload()
    expect(lab.lesson.get_by_text("S2 has nothing that S3 lacks")).to_be_visible()

    page.goto(f"{short_course.url}/recap/every-kind")
    missed = page.locator(".missed")
    expect(missed).to_contain_text(re.compile("When it was asked: Term 2. Nobody leads.*Someone answers: “S3”"))
    expect(missed.get_by_role("row", name=re.compile("^S1"))).to_contain_text("term 2")
    expect(missed).not_to_contain_text(re.compile("Right answer|Only S1"))
    assert violations(page) == []
    points = "Object.values(JSON.parse(localStorage['orbital-raft.progress']).scenarios)[0].points"
    before = page.evaluate(points)
    missed.get_by_role("button", name="That's wrong").click()
    expect(missed.locator(".missed-verdict")).to_be_focused()
    page.reload()
    expect(missed).to_contain_text(re.compile("Now you've got it.*Right answer: S1.*You said: “S2”"))
    assert page.evaluate(points) == before


def test_a_problem_from_a_link_does_not_solve_the_challenge(page: Page, short_course: Server) -> None:
    page.goto(f"{short_course.url}/challenge/every-kind/pick-a-server?seed=7")
    expect(page.locator("#note")).to_contain_text("doesn't count")
    answer(page, rightly=True)
    expect(page.locator("#completion")).to_contain_text("Solve one problem")


def play_homework(page: Page, server: Server, **settings: object) -> Lab:
    """Set the lesson as homework, and play its scenario as a student."""
    url = server.url
    ask(page.request, url, "/api/instructor", {"key": server.instructor_key})
    code = ask(page.request, url, "/api/homework", {"title": "Week 3", "lesson": "every-kind", **settings})["code"]
    own = ask(page.request, url, "/api/homework/begin", {"code": code, "identity": "Amara", "sure": True})
    page.goto(f"{url}/lab?homework={own['homework']}&scenario=pick-a-server")
    return play(page, skip=False)


def test_homework_leads_to_its_graded_challenge(page: Page, short_course: Server) -> None:
    lab = play_homework(page, short_course)
    expect(lab.lesson.get_by_role("link", name="Optional problem (no points)")).to_be_hidden()
    for link in page.locator(".topbar a").all():
        assert "/homework#" in link.get_attribute("href")
    lab.lesson.get_by_role("button", name="Solve the graded problems").click()
    expect(page.get_by_text("Get 2 right out of at most 3 problems")).to_be_visible()
    assert "seed" not in page.url


def test_homework_without_problems_offers_the_challenge_without_points(page: Page, short_course: Server) -> None:
    lab = play_homework(page, short_course, weights={"problems": 0})
    expect(lab.lesson.get_by_role("button", name="Solve the problem")).to_have_count(0)
    with page.expect_popup() as opened:
        lab.lesson.get_by_role("link", name="Optional problem (no points)").click()
    expect(opened.value.get_by_text("isn't worth any points")).to_be_visible()
    expect(opened.value.locator(".problem")).to_have_attribute("data-state", "open")
    expect(opened.value.get_by_role("link", name="Lesson recap")).to_have_count(0)


@pytest.mark.smoke("challenge")
def test_the_first_challenge_is_one_easy_part_and_a_longer_one_says_so(page: Page, server: Server) -> None:
    page.goto(f"{server.url}/challenge/first-steps/your-first-cluster")
    expect(page.locator(".problem-question")).to_have_text(re.compile(r"^This cluster has \d servers"))
    problem = pose(ProblemKey("quick-check", 1, int(parse_qs(urlsplit(page.url).query)["seed"][0])))
    for name in (str(problem.solution["needed"]), "Yes" if problem.solution["answer"] else "No"):
        page.get_by_role("radio", name=name, exact=True).check()
    page.locator("[data-does=check]").click()
    expect(page.locator(".just-mastered")).to_have_text("You've solved the problem.")
    page.goto(f"{server.url}/challenge/the-raft-algorithm/an-election")
    expect(page.locator(".problem-question .chip")).to_have_text("Part 1 of 2")
