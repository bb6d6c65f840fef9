"""Work on a scenario from before and after its move to another edition earns what it would have in one edition."""

from itertools import permutations

import pytest

from app.lab.offline.work_results import replay_trace, summarize_scenario
from app.learning.judging.compile import assignment_of
from app.learning.lesson_tools.trial import right
from app.learning.lessons.history import LessonHistory
from app.teaching.grading.judge import Grader
from app.teaching.grading.sheet import sheet_of
from raft_core.trace.read import read_trace
from tests.app.curious import wrong_choice
from tests.catalogue import built_in_lessons
from tests.grading.sessions import HANDED_IN, changed, record_solution

SCENARIOS = [
    ("the-raft-algorithm", "0ecc6e63bd22", "an-election"),
    ("why-consensus-is-hard", "eceb364f7b27", "the-runbook"),
    ("why-consensus-is-hard", "eceb364f7b27", "the-november-storm"),
    ("raft-in-practice", "7acfd15cd221", "compaction"),
]
"""Each with its revision in 0.11.0. The second and third have other conditions in edition 3."""


def skip(_question):
    return None


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "revision", "scenario"), SCENARIOS)
def test_the_first_answer_counts_across_the_upgrade(lesson, revision, scenario):
    new, old = built_in_lessons().lesson(lesson), LessonHistory(built_in_lessons).find(lesson, revision)
    assignment = assignment_of(new, revisions=[old])

    def play(version, choose, created):
        trace = record_solution(lesson, version.scenario(scenario), "Ada", choose, created)
        for number in range(trace.count('"type":"answer"')):
            trace = changed(trace, "answer", number, answered_s=created)
        return changed(trace, "header", revision=version.revision.id)

    def score(*traces):
        results = [Grader({lesson: assignment}).grade("run", each.encode()) for each in traces]
        assert all(each.verified for each in results)
        runs = [replay_trace(assignment, index, read_trace(each)) for index, each in enumerate(traces)]
        points = sheet_of("Ada", assignment, results).score
        assert summarize_scenario(assignment, new.scenario(scenario), runs, (), is_signed=True)["points"] == points
        return points

    scores = set()
    for first, second in permutations((right, wrong_choice, skip), 2):
        later = play(new, second, HANDED_IN + 60)
        expected = score(play(new, first, HANDED_IN), later)
        assert score(play(old, first, HANDED_IN), later) == expected
        scores.add(expected)
    assert len(scores) > 1


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "revision", "scenario"), SCENARIOS)
def test_homework_with_one_revision_takes_a_file_from_the_other_edition(lesson, revision, scenario):
    both = built_in_lessons().lesson(lesson), LessonHistory(built_in_lessons).find(lesson, revision)

    def grade(assigned, played, choose):
        trace = record_solution(lesson, played.scenario(scenario), "Ada", choose)
        trace = changed(trace, "header", revision=played.revision.id)
        result = Grader({lesson: assignment_of(assigned)}).grade("run", trace.encode())
        return result.status, result.claims, result.score

    for assigned, played in permutations(both):
        for choose in (right, wrong_choice):
            assert grade(assigned, played, choose) == grade(assigned, assigned, choose)
