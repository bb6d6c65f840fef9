"""A practice problem in a lecture, from the choice of its type to the return to the scenario."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from app.common.security import Signer
from app.teaching.lectures.problems import problem_key
from raft_core.practice import TYPES, ProblemKey, pose
from tests.browser.classes import STANDS, answer, open_class, present, student
from tests.browser.conftest import NewContext, Server

TYPE = TYPES["who-can-win"]


def posed_key(server: Server, dashboard: Page) -> ProblemKey:
    """Derive the key of the current problem as the server does, because no browser receives it."""
    head = dashboard.request.get(f"{server.url}/api/classes/{dashboard.url.partition('#')[2]}").json()["head"]
    return problem_key(Signer(server.data), head["id"], head["problem"]["question"], TYPE.name, 1)


def send(page: Page, servers: list[str]) -> None:
    for name in servers:
        page.locator(f'.problem-picture input[value="{name}"]').check()
    page.get_by_role("button", name="Send my answer").click()
    expect(page.get_by_text("Your answer was sent.")).to_be_visible()


def test_class_answers_a_problem_and_watches_the_consequence(new_context: NewContext, server: Server) -> None:
    dashboard = open_class(new_context(viewport={"width": 1280, "height": 720}).new_page(), server)
    ada = student(new_context, server, dashboard.code, "Ada", on_a_phone=True)
    ben = student(new_context, server, dashboard.code, "Ben")
    answer(ada, STANDS)
    projector = present(dashboard.page).page
    projector.keyboard.press("Shift+P")

    projector.get_by_role("button", name="Pose a problem").click()
    projector.get_by_label("Type of problem").select_option(TYPE.name)
    expect(projector.get_by_role("dialog")).to_contain_text("Each student answers once")
    projector.get_by_label("Count it in the grade").uncheck()
    projector.get_by_role("button", name="Show it to the class").click()
    expect(ada.page.locator(".class-problem footer .chip")).to_have_text("Not graded")
    overlay = projector.locator(".problem-overlay")
    expect(overlay.locator(".problem")).to_have_attribute("data-state", "read-only")
    expect(overlay).to_contain_text(dashboard.code)

    problem = pose(posed_key(server, dashboard.page))
    responses = [problem.respond_with(each) for each in TYPE.levels[0].misconceptions]
    # The seed is random, and in some problems the wrong rules happen to work.
    responses += [{"answer": [name]} for name in problem.fields[0].options]
    wrong = next(each for each in responses if not problem.is_correct(each))
    verdict = problem.judge(wrong)
    ada.page.set_viewport_size({"width": 360, "height": 480})
    expect(ada.page.get_by_role("button", name="Send my answer")).to_be_in_viewport(ratio=1)
    ada.page.set_viewport_size({"width": 390, "height": 844})
    send(ada.page, wrong["answer"])
    expect(overlay).to_contain_text("1 of 2")
    ada.page.reload()
    expect(ada.page.locator(".problem-picture input:checked")).to_have_count(len(wrong["answer"]))
    send(ben.page, problem.solution["answer"])
    expect(overlay).to_contain_text("2 of 2")

    overlay.get_by_role("button", name="Close the vote").click()
    expect(dashboard.page.locator("[data-group]")).to_have_count(2)
    for page in (projector, ada.page, ben.page):
        expect(page.locator(".problem-verdict, [data-group]")).to_have_count(0)
    overlay.get_by_role("button", name="Reveal to class").click()
    expect(ada.page.locator(".problem-verdict")).to_have_attribute("data-verdict", "wrong")
    expect(ben.page.locator(".problem-verdict")).to_have_attribute("data-verdict", "correct")
    group = overlay.locator("[data-correct=false]")
    group.locator(".group-choice").click()
    expect(group).to_contain_text(verdict.misconception.title if verdict.misconception else "Other mistakes")
    expect(overlay.locator(".problem-picture input:checked")).to_have_count(len(wrong["answer"]))
    expect(overlay).not_to_contain_text(re.compile("Ada|Ben"))

    group.locator("[data-does=play]").first.click()
    for page in (projector, ada.page, ben.page):
        expect(page.locator(".demonstration")).to_contain_text(verdict.demonstrations[0].caption)
    # Nobody presses Watch, and the phone still moves beyond the start.
    expect(ada.page.locator(".demonstration-story li").first).to_be_attached()
    projector.get_by_role("button", name="Back to the answers").click()
    expect(projector.locator(".demonstration")).to_have_count(0)
    expect(ada.page.locator(".problem-verdict")).to_have_attribute("data-verdict", "wrong")

    overlay.get_by_role("button", name="Another like this").click()
    # A page that is still loading the problem when it is dismissed gets status 404, which the browser logs.
    for page in (ada.page, ben.page):
        expect(page.locator(".problem")).to_have_attribute("data-state", "open")
    for page in (projector, dashboard.page):
        expect(page.locator(".problem")).to_have_attribute("data-state", "read-only")
    overlay.get_by_role("button", name="Back to the scenario").click()
    expect(ada.page.locator(".problem-overlay")).to_be_hidden()
    expect(ada.lab.lesson.get_by_role("radio", name=STANDS)).to_be_checked()
    expect(dashboard.poll).to_contain_text("1 of 2")
