"""What default homework and the course plans grade has no shortcut, and too many problems to print in advance."""
# ruff: noqa: T201

import json
import os
from collections import Counter
from dataclasses import replace
from functools import cache
from statistics import mean
from typing import NamedTuple

import pytest
import yaml

from app.common.data import data_folder
from app.teaching.grading.exercises import exercises_for
from raft_core.practice import TYPES, ProblemKey, for_challenge, pose
from raft_core.practice.documents import to_json
from tests.catalogue import built_in_lessons
from tests.practice.shortcuts import SHORTCUTS
from tests.practice.test_standard import MAX_SCORE, Case

PRINTED, GRADED = 500, 200
SECRET = 10**12


class Graded(NamedTuple):
    type: str
    level: int
    topic: str = ""
    is_quiz: bool = False

    def __str__(self):
        return "-".join(filter(None, [self.type, str(self.level), self.topic, "quiz" if self.is_quiz else ""]))


SMALLEST_POOLS = (
    Graded("after-the-partition", 1),
    Graded("choose-a-read", 1, is_quiz=True),
    Graded("quick-check", 3, "etcd"),
)
"""The exercises that are measured unless ORBITAL_ALL_LEVELS is set. All of them take about ten minutes."""


def graded_exercises():
    lessons = built_in_lessons()
    found = {
        Graded(each.type, each.level, each.topic)
        for lesson in lessons.working
        for each in exercises_for(lesson.scenarios, lessons)
    }
    for path in data_folder("lessons").glob("plans/*.yaml"):
        for assignment in yaml.safe_load(path.read_text(encoding="utf-8"))["assignments"]:
            for each in assignment["options"].get("exercises", ()):
                found.add(Graded(each["type"], each["level"], is_quiz=assignment["kind"] == "quiz"))
    return sorted(found)


def situation(problem):
    """Return what identifies a problem's first part, which is all that a quiz asks."""
    return json.dumps(to_json((problem.question, problem.picture)))


@cache
def printed(name, level):
    return {situation(pose(ProblemKey(name, level, seed))) for seed in range(1, PRINTED + 1)}


def draw(graded, number):
    key = ProblemKey(graded.type, graded.level, SECRET + 1_000 * number)
    case = Case.from_key(for_challenge(key, graded.topic) if graded.topic else key)
    return replace(case, parts=case.parts[:1]) if graded.is_quiz else case


def test_no_introductory_level_is_graded():
    assert not [each for each in graded_exercises() if TYPES[each.type].levels[each.level - 1].is_introductory]


@pytest.mark.slow
@pytest.mark.parametrize("graded", graded_exercises() if os.getenv("ORBITAL_ALL_LEVELS") else SMALLEST_POOLS, ids=str)
def test_exercise_has_no_shortcut_and_a_large_pool(graded):
    cases = [draw(graded, number) for number in range(GRADED)]
    known = mean(situation(case.parts[0]) in printed(graded.type, graded.level) for case in cases)
    scores = {
        shortcut.__name__: mean(case.accepts(lambda part, _, respond=shortcut: respond(part)) for case in cases)
        for shortcut in SHORTCUTS.get(graded.type, ())
    }
    [(commonest, _)] = Counter(case.solutions for case in cases).most_common(1)
    scores["the_same_answer"] = mean(case.accepts_copy(commonest) for case in cases)
    print(f"{graded}: {known:.1%} are printed; shortcuts score {scores}")
    assert known < 0.2
    assert max(scores.values()) <= MAX_SCORE
