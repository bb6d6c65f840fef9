"""Tests for the core path: the scenarios that Next follows. The others are under "Going deeper"."""

import re
from pathlib import Path

import pytest

from app.learning.lessons import load
from app.learning.lessons.document import lesson_document
from app.learning.lessons.front_matter import OUTCOMES
from app.learning.lessons.history import LessonHistory
from app.learning.lessons.render import plain_html
from tests.catalogue import built_in_lessons
from tests.lessons.samples import SCENARIO, only_lesson, replaced, write_lesson

CORE = [scenario for lesson in built_in_lessons().working for scenario in lesson.core]
PLANNING_STEPS = [step for scenario in CORE for step in scenario.steps if step.solution]
RELEASED = {
    "first-steps": "27441ac1c82c",
    "why-consensus-is-hard": "3b9fd1c92fdc",
    "the-raft-algorithm": "7c2dede507e1",
    "raft-in-practice": "5085c768715e",
    "capstone": "6f2846bf49b6",
}
"""The revisions of release 24dce098, which had no core path."""
REWRITTEN = {"you-are-the-network"}
"""The scenarios whose steps have all been replaced since."""
REMOVED = {
    "one-log-three-views": {"what-it-says", "no-answer", "in-order", "moved-on", "from-the-past"},
    "log-repair": {"how-often", "can-f-win", "committed", "alike", "f-leads"},
    "only-your-own-term": {"repaired"},
    "five-properties": {"no-check", "mismatch"},
    "handing-over": {"s3-leads", "serviced", "back"},
    "dials-each-pass": {"behind", "caught-up"},
    "the-careless-voter": {"whole-again", "old-leader"},
    "hold-the-line": {"ended", "all-kept", "careful"},
}
"""The goals and questions that were removed with a step or an action. Their points have gone to others."""
OUTCOMES_PAGE = (Path(__file__).parents[2] / "docs/instructors/outcomes.md").read_text(encoding="utf-8")
QUOTES = {
    "what consensus is": "they all permanently agree on one of those values",
    "what linearizable means": "indistinguishable from one",
    "why linearizable operations need it": "a linearizable compare-and-set has solved consensus",
    "why automatic failover needs it": "needs consensus to choose one leader",
    "what FLP assumes": "no limit to how long it may take",
    "what FLP states": "no deterministic consensus protocol can guarantee that it will ever decide",
    "how Raft gets around it": "it assumes partial synchrony",
    "from the request to the answer": "Each running follower wrote the entry to disk, then acknowledged it",
    "the followers' state machines": "applies the entries up to that index in order",
    "a follower's disk": "to disk before it responds",
    "the leader's disk": "counts itself only once its own disk has the entry",
    "the restriction in code": "a voter handles RequestVote",
    "why safety depends on it": "every leader must already have every committed entry",
    "leader stability": "the share of time with a leader",
    "election frequency": "Election frequency is high",
    "commit latency": "Commit latency is the time",
    "snapshot rate": "logs are compacted too early",
    "what a lease assumes": "bounded clock drift",
    "read-index or a lease": "Choose a lease only if",
    "which side continues": "only a side with a majority of all servers makes progress",
    "entries after healing": "uncommitted entries that conflict",
    "odd sizes": "That's why odd sizes are preferred",
}
"""The words with which a lesson states each part of an outcome."""
ROWS = re.findall(r"^\| (\d) \| ([^|]+) \| (\S+) \| (\S+) `(\S+)` \|$", OUTCOMES_PAGE, re.MULTILINE)
CLAUSES = [(outcome, stated, QUOTES[part], asked, question) for outcome, part, stated, asked, question in ROWS]


def core_step(place):
    """Return the step at a place such as 2.4/5. Its scenario must be on the core path."""
    lesson, scenario, step = map(int, re.split("[./]", place))
    (found,) = (each for each in built_in_lessons().working[lesson].core if each.number == scenario)
    return found.steps[step - 1]


def next_of(lesson, scenario):
    return lesson_document(lesson, lesson.scenario(scenario))["scenario"]["next"]


def test_the_core_path_takes_just_under_three_hours():
    assert 165 <= sum(scenario.minutes for scenario in CORE) <= 170
    assert sum(len(scenario.steps) for scenario in CORE) <= 105


def test_the_learner_presses_at_most_two_thirds_of_the_prescribed_buttons():
    steps = [step for scenario in CORE for step in scenario.steps if not step.solution and step.playback.begins_us != 0]
    assert 3 * sum(step.html.count("data-by-itself") for step in steps) >= sum(len(step.acts) for step in steps)
    # A step that needed nothing from the learner would be over before it is read.
    idle = [step for step in steps if step.question is None and step.html.count("data-by-itself") == len(step.acts) > 0]
    assert idle == []


def test_the_core_path_covers_the_six_outcomes():
    assert {outcome for scenario in CORE for outcome in scenario.outcomes} == set(OUTCOMES)


def test_most_core_scenarios_leave_one_plan_to_the_learner():
    assert sum(any(step.solution for step in scenario.steps) for scenario in CORE) >= 12


def test_a_planning_step_has_graded_hints_before_its_solution():
    assert [step.id for step in PLANNING_STEPS if len(step.hints) < 2] == []


@pytest.mark.parametrize("verbs", [{"cut", "isolate", "partition"}, {"crash"}, {"add", "remove", "reconfigure"}])
def test_cuts_crashes_and_membership_changes_each_occur_in_two_plans(verbs):
    plans = [{line.split()[0] for act in step.acts for line in act.lines} for step in PLANNING_STEPS]
    assert sum(bool(plan & verbs) for plan in plans) >= 2


def test_two_in_five_core_questions_are_a_pick_an_order_or_a_number():
    kinds = [question.kind for scenario in CORE for question in scenario.questions]
    assert sum(kind in ("pick", "order", "number") for kind in kinds) / len(kinds) >= 0.4


def test_the_docs_list_steps_for_every_outcome():
    assert {int(outcome) for outcome, *_ in CLAUSES} == set(OUTCOMES)
    assert len(CLAUSES) == len(re.findall(r"^\| \d \|", OUTCOMES_PAGE, re.MULTILINE))


@pytest.mark.parametrize(("stated", "quote", "asked", "question"), [clause[1:] for clause in CLAUSES])
def test_each_part_of_an_outcome_is_shown_stated_and_asked_on_the_core_path(stated, quote, asked, question):
    step = core_step(stated)
    verdict = step.question.because(None, step.question.answer) if step.question else ""
    assert step.acts
    assert quote in " ".join(f"{step.text} {verdict} {plain_html(step.reveal)}".split())
    assert core_step(asked).question.id == question


def test_the_core_path_reaches_leader_election_in_about_half_an_hour():
    before = CORE[: [scenario.id for scenario in CORE].index("an-election")]
    assert sum(scenario.minutes for scenario in before) <= 35


def test_next_leads_along_the_whole_core_path():
    lesson, visited = built_in_lessons().working[0], [CORE[0].id]
    while following := next_of(lesson, visited[-1]):
        lesson = built_in_lessons().lesson(following.get("lesson", lesson.id))
        visited.append(following["id"])
    assert visited == [scenario.id for scenario in CORE]


def test_the_core_scenarios_and_the_deeper_ones_are_each_numbered_without_gaps():
    for lesson in built_in_lessons().working:
        shown = [lesson_document(lesson, scenario)["scenario"] for scenario in lesson.scenarios]
        for is_deeper in (False, True):
            labels = [(each["number"], each["of"]) for each in shown if each["is_deeper"] == is_deeper]
            assert labels == [(number + 1, len(labels)) for number in range(len(labels))]
        assert sum(not each["is_deeper"] for each in shown) == len(lesson.core or lesson.scenarios)


def test_next_returns_to_the_core_path_from_a_deeper_scenario():
    lesson = built_in_lessons().lesson("why-consensus-is-hard")
    assert next_of(lesson, "the-november-storm")["id"] == "you-are-the-network"
    assert next_of(lesson, "one-log-three-views")["id"] == "an-election"


def test_work_of_an_earlier_revision_follows_the_current_core_path():
    released = LessonHistory(built_in_lessons).find("why-consensus-is-hard", RELEASED["why-consensus-is-hard"])
    assert next_of(released, "the-runbook")["id"] == "you-are-the-network"


@pytest.mark.slow
def test_results_saved_in_a_browser_still_name_the_goals_and_questions_of_their_scenario():
    history = LessonHistory(built_in_lessons)
    for lesson, revision in RELEASED.items():
        for old in history.find(lesson, revision).scenarios:
            now = built_in_lessons().lesson(lesson).scenario(old.id)
            before, after = ([*one.goals, *one.questions] for one in (old, now))
            # A new question must not inherit the result of the one that it replaces, so it has another ID.
            gone = {each.id for each in before} - {each.id for each in after}
            assert old.id in REWRITTEN or gone == REMOVED.get(old.id, set()), old.id
            # The browser saves a scenario's total, and keeps the best one only while the possible points stay the same.
            assert sum(each.points for each in before) == sum(each.points for each in after), old.id


def test_leaving_the_core_path_keeps_the_revision(tmp_path):
    plain = only_lesson(load(write_lesson(tmp_path / "plain")))
    marked = replaced(SCENARIO, "minutes: 3\n", "minutes: 3\npath: deeper\n")
    deeper = only_lesson(load(write_lesson(tmp_path / "deeper", scenario=marked)))
    assert (plain.core, deeper.core) == (plain.scenarios, ())
    assert deeper.revision.id == plain.revision.id
