"""The widgets of the problems about linearizability and reads."""

from itertools import count

from playwright.sync_api import expect

from raft_core.practice import ProblemKey, pose
from tests.browser.practice import ProblemPage


def open_problem(page, server, name, answer):
    seed = next(seed for seed in count() if pose(ProblemKey(name, 1, seed)).solution["answer"] == answer)
    return ProblemPage(page, server.url, name, level=1, seed=seed)


def test_moments_are_tapped_dragged_and_moved_by_keys(page, server):
    problem = open_problem(page, server, "is-it-linearizable", answer=True)
    problem.fill(problem.part.solution)
    first, end = problem.part.fields[1].spans["c2"]
    dot = problem.picture.locator('[data-client="c2"] .moment')
    dot.drag_to(problem.picture.locator('[data-client="c2"] .history-label'))
    expect(dot).to_have_attribute("aria-valuenow", str(first))
    page.keyboard.press("End")
    page.keyboard.press("ArrowRight")
    expect(dot).to_have_attribute("aria-valuenow", str(end - 1))
    for _ in range(end - 1 - problem.part.solution["moments"]["c2"]):
        page.keyboard.press("ArrowLeft")
    assert problem.check() == "correct"


def test_an_impossible_read_is_clicked_after_a_change_of_mind(page, server):
    problem = open_problem(page, server, "is-it-linearizable", answer=False)
    problem.fill({"answer": True})
    problem.fill(problem.part.solution)
    expect(problem.picture.locator(".moment")).to_have_count(0)
    assert problem.check() == "correct"


def test_a_wrong_time_is_corrected_and_the_bars_change_to_real_time(page, server):
    problem = open_problem(page, server, "choose-a-read", answer="index")
    expect(problem.picture.locator(".lease-gap")).to_have_count(0)
    problem.fill({**problem.part.solution, "ms": 7})
    assert problem.check() == "wrong"
    expect(problem.field("ms")).to_contain_text(f"{problem.part.solution['ms']} ms")
    expect(problem.picture.locator(".lease-gap")).to_have_count(len(problem.part.solution["early"]))
