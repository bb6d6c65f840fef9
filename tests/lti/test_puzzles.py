"""A link can open a puzzle, whose score the platform gets once its explanation is marked."""

import time

import pytest

from app.teaching.lti.content import pack_handout, parse_content
from raft_core.practice.puzzles.authored import read_puzzle
from tests.courses.puzzles import FILE, Attempt, mark
from tests.lti.launches import Browser
from tests.lti.students import assignment_api, course_api, launch, wait_for_score, wait_until_sent
from tests.lti.test_deep_linking import choose


@pytest.mark.parametrize("value", ["split_vote", pack_handout(read_puzzle(FILE).handout)])
def test_the_parameter_names_a_ready_puzzle_or_carries_a_handout(value):
    content = parse_content({"opens": "puzzle", "puzzle": value}, None)
    assert content.parameters == {"opens": "puzzle", "puzzle": value}
    assert content.default_title(None) in ("A split vote", "Two leaders")
    for bad in ("", "nothing", "é", value * 1000):
        assert parse_content({"opens": "puzzle", "puzzle": bad}, None) is None


@pytest.mark.slow
def test_the_platform_gets_an_authors_file_without_its_solution(lab, school):
    browser = Browser(lab, school)
    item = choose(browser, opens="puzzle", puzzle="", puzzle_file=FILE.replace("\n", "\r\n"))
    assert (item["title"], item["custom"]["puzzle"]) == ("Two leaders", pack_handout(read_puzzle(FILE).handout))
    school.link("puzzle", item["title"], item["custom"])
    assert "/lab?course=" in browser.launch("ada", "puzzle").headers["location"]
    assert browser.assignment.options["task"] == "Depose S1."


@pytest.mark.slow
def test_no_score_is_sent_until_the_explanation_is_marked(served, school):
    school.link("puzzle", "Puzzle", {"opens": "puzzle", "puzzle": pack_handout(read_puzzle(FILE).handout)}, maximum=100)
    teacher, ada = launch(served, school, "okafor", "puzzle"), launch(served, school, "ada", "puzzle")
    page = ada.ask("GET", f"{course_api(served)}/me")
    path = f"{course_api(served)}/me/assignments/{page['grades'][0]['assignment']['id']}"
    Attempt(ada, path, page["student"]["id"]).enter().solve().explain("Their terms differ.")
    courses = served.context.courses
    # The link has no due date, and the student doesn't hand in.
    courses.clock = lambda: time.time() + 3_601
    served.run(courses.tick())
    served.run(courses.gradebook(courses.all[0]).settle())
    wait_until_sent(served)
    assert school.scores == []
    mark(teacher, assignment_api(served, "ada"), 3, "Nearly.")
    score = wait_for_score(school, 9)
    assert (score["scoreMaximum"], score["comment"]) == (10, "Nearly.")
