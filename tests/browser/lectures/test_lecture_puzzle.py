"""A presenter poses a ready puzzle, a student solves it on a phone, and the class watches the run."""

from urllib.parse import parse_qs, urlsplit

from playwright.sync_api import expect

from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.ready import ready_puzzles
from tests.browser.axe import violations
from tests.browser.classes import open_class, present, student
from tests.puzzles.runs import solution_of


def test_a_class_solves_a_puzzle(page, new_context, server):
    dashboard = open_class(page, server)
    ada, teacher = student(new_context, server, dashboard.code, "Ada", on_a_phone=True), present(page)
    page.get_by_role("button", name="Pose a problem").click()
    page.get_by_label("Type of problem").select_option(label="Puzzle")
    assert violations(page) == []
    page.get_by_role("button", name="Show it to the class").click()
    expect(teacher.page.get_by_text("Solved by 0 of 1")).to_be_visible()
    expect(ada.page.get_by_role("button", name="Solve it")).to_be_visible()

    with ada.page.expect_event("load"):
        ada.page.get_by_role("button", name="Solve it").click()
    ada.lab.ready()
    lecture = parse_qs(urlsplit(ada.page.url).query)["class"][0]
    (row,) = page.request.get(f"{server.url}/api/classes/{lecture}").json()["rows"]
    for line in solution_of(read_puzzle(ready_puzzles()["two_leaders"]), row["pseudonym"]).splitlines():
        ada.lab.command(line)
    expect(teacher.page.get_by_text("Solved by 1 of 1")).to_be_visible()

    teacher.page.get_by_role("button", name="Show a student's run").click()
    teacher.page.get_by_role("button", name="Show it to the class").click()
    expect(ada.page.get_by_text("Following")).to_be_visible()
    expect(teacher.page.get_by_role("heading", name="A student's run")).to_be_visible()
    teacher.page.get_by_role("button", name="Back to the scenario").click()
    expect(ada.page.get_by_role("button", name="Back to your variation")).to_be_visible()
