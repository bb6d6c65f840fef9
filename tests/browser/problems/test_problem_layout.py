"""Practice problems fit a window of 1280 by 720 pixels, on a student's page and on the projector.

The tests take one problem of each of the largest types. ORBITAL_ALL_LEVELS=1 takes three of every type and level.
"""

import json
import os
from functools import cache
from itertools import product

from playwright.sync_api import expect

from app.learning.practice.documents import part_document, verdict_document
from raft_core.practice import TYPES, ProblemKey, pose
from raft_core.practice.problem import solve
from tests.browser.classes import open_class, present
from tests.browser.legibility import illegible
from tests.browser.practice import ProblemPage

LARGEST = [("on-call", 3, 1), ("find-the-bug", 2, 5), ("trace-a-write", 3, 3), ("choose-timeouts", 3, 1)]
ALL = product([name for name in TYPES if name != "puzzle"], (1, 2, 3), (11, 12, 13))
KEYS = [ProblemKey(*each) for each in (ALL if os.environ.get("ORBITAL_ALL_LEVELS") else LARGEST)]
RULE = {"scenario": {"title": "What the disk must remember", "path": "/handbook/persistence"}}
SHOW_ON_PAGE = """async (state) => {
  const { mountProblem } = await import("/static/js/practice/problem.js");
  const { nextLink } = await import("/static/js/practice/page/footer.js");
  const [part, results] = JSON.parse(state);
  const place = document.getElementById("problem");
  const help = place.querySelector(".problem-help");
  mountProblem(place, part, { results, submit() {}, hints() {}, showMe() {}, footer: () => nextLink("", "Next") });
  place.prepend(help);
  const boxes = place.querySelectorAll(".problem-part > *, .problem-form > *, .code-lines");
  return Math.max(...[...boxes].map((each) => each.getBoundingClientRect().bottom)) + scrollY - innerHeight;
}"""
SHOW_ON_PROJECTOR = """async (state) => {
  const { mountProblem } = await import("/static/js/practice/problem.js");
  const [part, results] = JSON.parse(state);
  const body = document.querySelector(".class-problem-body");
  body.querySelector(".class-problem-groups").hidden = results.length === 0;
  mountProblem(body.querySelector(".class-problem-place"), part, { results });
  dispatchEvent(new Event("resize"));
  const boxes = body.querySelectorAll(".problem-question, .problem-picture, .problem-field");
  const bottom = Math.max(...[...boxes].map((each) => each.getBoundingClientRect().bottom));
  return bottom - body.getBoundingClientRect().bottom;
}"""


@cache
def states(key):
    """Return each part of a problem before the answer, and then with the longest verdict on a misconception."""
    found = []
    for part, _ in solve(pose(key)):
        responses = [part.respond_with(each) for each in TYPES[key.type].levels[key.level - 1].misconceptions]
        judged = [(each, part.judge(each)) for each in (part.solution, *responses)]
        response, verdict = max(judged, key=lambda each: (not each[1].correct, len("".join(each[1].explanation))))
        result = {"response": response, "verdict": verdict_document(part, verdict) | RULE}
        found += [json.dumps([part_document(part), results]) for results in ([], [result])]
    return found


def test_a_problem_with_its_answer_and_feedback_needs_no_scrolling(new_context, server):
    page = new_context(1280, 720, reduced_motion="reduce").new_page()
    ProblemPage(page, server.url, "who-can-win")
    page.evaluate("Promise.all([...document.fonts].map((font) => font.load()))")
    overflows = {key: max(page.evaluate(SHOW_ON_PAGE, each) for each in states(key)) for key in KEYS}
    assert {key: pixels for key, pixels in overflows.items() if pixels > 0} == {}


def test_a_projected_problem_and_its_answer_fit_with_large_text(new_context, server):
    dashboard = open_class(new_context(viewport={"width": 1280, "height": 720}).new_page(), server)
    page = present(dashboard.page).page
    page.keyboard.press("Shift+P")
    page.get_by_role("button", name="Pose a problem").click()
    page.get_by_role("button", name="Show it to the class").click()
    expect(page.locator(".projected .problem")).to_be_visible()
    faults = []
    for key in KEYS:
        for name, state in zip(("posed", "revealed"), states(key), strict=False):
            if (pixels := page.evaluate(SHOW_ON_PROJECTOR, state)) > 0:
                faults.append(f"{key} {name}: {pixels} px too high")
            faults += [f"{key} {name}: {each}" for each in illegible(page)]
    assert not faults, "\n".join(faults)
