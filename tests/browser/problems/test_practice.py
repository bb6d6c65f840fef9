"""The practice pages and the problem component in a browser."""

import json
import re
from urllib.parse import parse_qs, urlsplit

from playwright.sync_api import expect

from app.learning.practice.documents import part_document, verdict_document
from app.learning.practice.syllabus import syllabus_document
from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice import TYPES, Problem, ProblemKey, Verdict, pose
from raft_core.practice.fields import ChoiceField, EntryField, FieldOption, IndexField
from raft_core.practice.misconceptions.elections import COMPARES_LENGTHS
from raft_core.practice.pictures import Fact, LogRow, LogsPicture, MessageCard
from raft_core.practice.problem import Mark
from tests.browser.axe import violations
from tests.browser.lab import Lab
from tests.browser.practice import ProblemPage

SAVED = "JSON.parse(localStorage.getItem('orbital-raft.practice'))"
MOUNT = """async ([problem, verdicts]) => {
  const { mountProblem } = await import("/static/js/practice/problem.js");
  const submit = async (answers) => {
    globalThis.sent = answers.map(({ response }) => response);
    return verdicts[answers.length - 1];
  };
  mountProblem(document.getElementById("problem"), problem, { submit });
}"""
MASTERY = """async ([syllabus, histories]) => {
  const { levelProgress, outcomeStanding } = await import("/static/js/practice/mastery.js");
  const levelsOf = (attempts, type) => [1, 2, 3].filter((level) => levelProgress(attempts, type, level).mastered);
  return histories.map((attempts) => [
    syllabus.types.flatMap((type) => levelsOf(attempts, type).map((level) => [type.name, level])),
    syllabus.outcomes.map(({ number }) => number).filter((each) => outcomeStanding(attempts, syllabus, each).mastered),
  ]);
}"""


class Sample(Problem):
    """A fixed part with the given form."""

    question = "A question"
    picture = LogsPicture(
        (
            LogRow("S1", (1, 1, 2, 2, 3, 3, 7, 7), "leader", (Fact("currentTerm", 7), Fact("commitIndex", 2))),
            LogRow("S2", (1, 3, 2), "learner", (Fact("matchIndex", 1),)),
            LogRow("S3", ()),
        ),
        MessageCard("RequestVote", "S2", (Fact("term", 8), Fact("lastLogIndex", 3), Fact("lastLogTerm", 2))),
    )

    def __init__(self, fields, solution):
        self.fields, self.solution = fields, solution

    def judge(self, response):
        raise NotImplementedError

    def respond_with(self, misconception):
        raise NotImplementedError


def mount_two_parts(page, server):
    """Show a problem with an index and then a choice with evidence. The first verdict is right, the second wrong."""
    first = Sample((IndexField(label="Move the line", highest=8),), {"answer": 4})
    possible = ChoiceField(label="Possible?", options=(FieldOption(True, "Yes"), FieldOption(False, "No")))
    proof = EntryField(name="proof", label="Click the proof", lengths={"S1": 8, "S2": 3}, only_if=("answer", False))
    second = Sample((possible, proof), {"answer": False, "proof": {"server": "S2", "index": 3}})
    verdicts = [
        verdict_document(first, Verdict(True, ("Because.",), next_part=second)),
        verdict_document(second, Verdict(False, ("Because.",), marks=(Mark("S2", "the term decreases", 3),))),
    ]
    problem = ProblemPage(page, server.url, "who-can-win")
    page.evaluate(MOUNT, [part_document(first), verdicts])
    return problem


def solve_drawn_problem(page):
    """Answer the problem that the server drew, and wait for the verdict."""
    expect(page.locator(".problem")).to_have_attribute("data-state", "open")
    query = {name: int(value) for name, (value,) in parse_qs(urlsplit(page.url).query).items()}
    part = pose(ProblemKey("who-can-win", **query))
    for name in part.solution["answer"]:
        page.locator(f'.problem input[value="{name}"]').check()
    page.get_by_role("button", name="Check my answer").click()
    expect(page.locator(".problem-verdict")).to_be_focused()


def test_a_wrong_answer_is_diagnosed_and_shown_in_the_lab(new_context, server):
    page = new_context(390, 844, has_touch=True, is_mobile=True, color_scheme="dark").new_page()
    problem = ProblemPage(page, server.url, "who-can-win", level=2, seed=7)
    wrong = problem.part.respond_with(COMPARES_LENGTHS)
    demonstration = problem.part.judge(wrong).demonstrations[0]
    expect(page.locator("#note")).to_contain_text("doesn't count")
    problem.fill(wrong)
    assert problem.check() == "wrong"
    expect(problem.verdict).to_contain_text(COMPARES_LENGTHS.feedback)
    expect(problem.verdict.get_by_role("link")).to_have_attribute("href", re.compile("/handbook/election-restriction$"))

    problem.show_me()
    panel = page.locator(".demonstration")
    expect(panel).to_contain_text(demonstration.caption)
    expect(panel.get_by_role("button", name="Play")).to_be_focused()
    for shown in (panel.locator(".narr"), panel.get_by_role("link"), page.locator("#cell-S5-3")):
        expect(shown).to_be_in_viewport(ratio=0.99)
    assert Lab(page).event() == demonstration.start
    page.keyboard.press("Enter")
    expect(panel).to_have_attribute("data-state", "ended")
    expect(Lab(page).play).to_be_visible()

    panel.get_by_role("link", name="Back to the problem").click()
    expect(problem.verdict).to_contain_text(COMPARES_LENGTHS.feedback)
    assert page.evaluate(SAVED) is None


def test_drawn_problems_count_once_and_lead_to_mastery(page, server):
    earlier = [{"type": "who-can-win", "level": 1, "seed": seed, "correct": True} for seed in (1, 2)]
    page.goto(f"{server.url}/practice")
    page.evaluate(
        "(text) => localStorage.setItem('orbital-raft.practice', text)", json.dumps({"version": 1, "attempts": earlier})
    )
    page.reload()
    page.get_by_role("link", name="Continue with “Who can win?”, level 1").click()
    solve_drawn_problem(page)
    page.reload()
    expect(page.locator(".problem-verdict")).to_be_visible()
    assert len(page.evaluate(SAVED)["attempts"]) == 3

    page.get_by_role("link", name="Next problem").click()
    solve_drawn_problem(page)
    expect(page.get_by_text("You've mastered level 1.")).to_be_visible()
    page.goto(server.url)
    expect(page.locator('[data-outcome-number="3"]')).to_contain_text(re.compile(r"1 of \d+ levels mastered"))
    page.locator("[data-does=forget]").dblclick()
    expect(page.get_by_text("This browser has forgotten your progress.")).to_be_visible()
    assert page.evaluate(SAVED) is None


def test_a_problem_with_two_parts_is_answered_by_keyboard(page, server):
    problem = mount_two_parts(page, server)
    press = page.keyboard.press
    page.get_by_role("button", name="Check my answer").press("Enter")
    expect(problem.root.get_by_role("alert")).to_have_text("Answer this first: Move the line")
    for key in ("End", *["ArrowLeft"] * 4, "Tab", "Enter"):
        press(key)
    expect(problem.verdict).to_be_focused()
    for key in ("Tab", "Enter", "Tab", "ArrowDown", "Shift+Tab"):
        press(key)
    page.get_by_role("radio", name="S1, index 1").focus()
    for key in ("ArrowRight", "ArrowDown"):
        press(key)
    assert violations(page) == []
    assert problem.check() == "wrong"
    assert page.evaluate("sent") == [{"answer": 4}, {"answer": False, "proof": {"server": "S2", "index": 2}}]
    expect(problem.picture.locator(".entry-pick[data-outcome]")).to_have_text(["wrong", "answer"])


def test_the_line_follows_taps_and_drags_on_a_phone(new_context, server):
    page = new_context(390, 844, has_touch=True, is_mobile=True, color_scheme="dark").new_page()
    problem = mount_two_parts(page, server)
    line = page.get_by_role("slider")
    cell = problem.picture.locator('[data-server="S1"] .cell').nth(5).bounding_box()
    page.touchscreen.tap(cell["x"] + 3, cell["y"] + 10)
    expect(line).to_have_attribute("aria-valuenow", "6")
    assert violations(page) == []
    line.locator(".index-handle").drag_to(problem.picture.locator(".logs-name").first, force=True)
    expect(line).to_have_attribute("aria-valuenow", "0")
    assert page.evaluate("document.documentElement.scrollWidth") == 390


def test_the_browser_follows_each_levels_rule_for_mastery(page, server):
    rng = SeededRandom(1)
    histories = [
        [
            {
                "type": rng.pick(list(TYPES)),
                "level": rng.between(1, 3),
                "seed": n,
                "version": 2,
                "correct": rng.happens(skill),
            }
            for n in range(length * len(TYPES))
        ]
        for skill in (30, 60, 80, 100)
        for length in (10, 25, 60)
    ]
    expected = []
    for history in histories:
        levels = {
            (name, number)
            for name, each in TYPES.items()
            for number, level in enumerate(each.levels, 1)
            if level.is_mastered([one["correct"] for one in history if (one["type"], one["level"]) == (name, number)])
        }
        unfinished = [each for name, each in TYPES.items() if not {(name, 1), (name, 2), (name, 3)} <= levels]
        expected.append((levels, set(range(1, 7)).difference(*(each.outcomes for each in unfinished))))
    page.goto(f"{server.url}/practice")
    found = page.evaluate(MASTERY, json.loads(json.dumps([syllabus_document(), histories])))
    assert [({tuple(each) for each in levels}, set(outcomes)) for levels, outcomes in found] == expected
    assert {bool(outcomes) for _, outcomes in expected} == {True, False}


def test_a_problem_and_its_feedback_fit_a_laptop_and_the_replay_lists_the_commit(page, server):
    page.set_viewport_size({"width": 1280, "height": 720})
    problem = ProblemPage(page, server.url, "commit-index", level=2, seed=548278936)
    expect(problem.root.locator("[data-does=check]")).to_be_in_viewport(ratio=1)
    problem.fill({"answer": 6})
    assert problem.check() == "wrong"
    expect(problem.picture).to_be_in_viewport(ratio=1)
    expect(problem.verdict).to_be_in_viewport(ratio=1)
    problem.show_me()
    expect(page.locator(".demonstration")).to_have_attribute("data-state", "ready")
    expect(page.get_by_text("S3 is the leader.").first).to_be_visible()
    page.locator("[data-does=watch]").click()
    story = page.locator(".demonstration-story li")
    expect(story).to_contain_text(
        ["S1's log matches its own", "S2's log matches its own", "S3 committed"], timeout=60_000
    )
