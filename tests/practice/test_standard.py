"""The requirements that every problem type meets.

Generating the sample takes most of the time, so one test per type checks all of them. `oracles/<type>.py` must define
`confirm(problem)`, which checks the solution by a method that shares no logic with the generator. `pytest -s` prints
the scores of the simulated students.
"""
# ruff: noqa: T201

import json
import pickle
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, field
from importlib import import_module
from statistics import mean

import pytest

from app.data import data_folder
from raft_core import parse, run
from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Phrase
from raft_core.practice import (
    LEVELS,
    MISCONCEPTIONS,
    TYPES,
    MalformedResponseError,
    Problem,
    ProblemKey,
    Verdict,
    pose,
    solve,
    submit,
)
from raft_core.practice.documents import to_json
from raft_core.practice.fields import guess_response, parse_response
from raft_core.practice.pictures import LogsPicture
from raft_core.variant import VARIANTS

SEEDS = 200
GUESSES = 6
REPLAYED = 9
"""The number of problems per type whose demonstrations are parsed and run again. Recording ran all the others."""


@dataclass
class Case:
    key: ProblemKey
    parts: list[Problem]
    verdicts: list[Verdict]
    mistaken: dict = field(default_factory=dict)

    @classmethod
    def of(cls, key):
        parts, verdicts = zip(*solve(pose(key)), strict=True)
        return cls(key, list(parts), list(verdicts))

    @property
    def shown(self):
        return json.dumps([to_json((part.question, part.picture, part.fields)) for part in self.parts])

    @property
    def solutions(self):
        return json.dumps([part.solution for part in self.parts])

    def accepts(self, respond):
        """Return whether a student gets every part right. `respond` receives a part and its number."""
        with suppress(MalformedResponseError, IndexError):
            return all(
                part.is_correct(parse_response(part.fields, as_sent(respond(part, number))))
                for number, part in enumerate(self.parts)
            )
        return False

    def accepts_copy(self, solutions):
        return self.accepts(lambda _, number: json.loads(solutions)[number])

    def wrong_response(self, misconception):
        """Return the first part that a student with a misconception gets wrong, with the response, or None."""
        if misconception not in self.mistaken:
            given = (
                (part, parse_response(part.fields, as_sent(part.respond_with(misconception)))) for part in self.parts
            )
            self.mistaken[misconception] = next((pair for pair in given if not pair[0].is_correct(pair[1])), None)
        return self.mistaken[misconception]

    def first_mistake(self, misconception):
        wrong = self.wrong_response(misconception)
        return wrong and wrong[0].judge(wrong[1])


def as_sent(response):
    return json.loads(json.dumps(response))


def replay(demonstration):
    assert isinstance(demonstration.title, Phrase)
    assert isinstance(demonstration.caption, Phrase)
    outcome = run(parse(demonstration.script))
    assert outcome.passed, (outcome.failure, demonstration.script)
    assert outcome.held, f"a demonstration must expect what it claims:\n{demonstration.script}"
    assert demonstration.start <= outcome.branch.last_position


def check_verdict(verdict):
    assert verdict.explanation
    assert all(isinstance(sentence, Phrase) for sentence in verdict.explanation), "plain strings cannot be translated"
    assert verdict.demonstrations or verdict.next_part is not None
    assert verdict.correct or verdict.next_part is None


def check_problems_differ(cases):
    assert len({case.shown for case in cases}) >= 180


def check_problems_are_reproducible(cases):
    for case in cases[: len(LEVELS)]:
        again = Case.of(case.key)
        assert (again.shown, again.solutions) == (case.shown, case.solutions)


def check_problems_are_small(cases):
    for part in (part for case in cases for part in case.parts):
        assert isinstance(part.question, Phrase)
        assert part.picture.lines()
        if isinstance(part.picture, LogsPicture):
            assert len(part.picture.rows) <= 7
            assert all(len(row.log) <= 8 and max(row.log, default=0) < 10 for row in part.picture.rows)


def check_solutions_are_right(cases):
    oracle = import_module(f"tests.practice.oracles.{cases[0].key.type.replace('-', '_')}")
    for case in cases:
        oracle.confirm(case.parts[0])
        assert case.accepts(lambda part, _: part.solution), case.key
        for part, verdict in zip(case.parts, case.verdicts, strict=True):
            assert verdict.correct, case.key
            check_verdict(verdict)
            assert all(each.describe(part.solution[each.name]) for each in part.fields if each.name in part.solution)


def check_demonstrations_replay(cases):
    guesser = SeededRandom(1)
    shown = set()
    for case in cases[:REPLAYED]:
        part = case.parts[-1]
        guess = guess_response(part.fields, guesser)
        verdicts = [*case.verdicts, submit(part, as_sent(guess))]
        assert verdicts[-1].correct == part.is_correct(guess)
        mistakes = TYPES[case.key.type].levels[case.key.level - 1].misconceptions
        for verdict in filter(None, [*verdicts, *map(case.first_mistake, mistakes)]):
            check_verdict(verdict)
            shown.update(verdict.demonstrations)
            # Verdicts are computed in worker processes.
            pickle.dumps(to_json((verdict.explanation, verdict.marks, verdict.picture, verdict.demonstrations)))
    for demonstration in shown:
        replay(demonstration)


def check_guessing_fails(cases):
    guesser, scores = SeededRandom(2), []
    for number, level in enumerate(TYPES[cases[0].key.type].levels, 1):
        own = [case for case in cases if case.key.level == number]
        blind = mean(
            case.accepts(lambda part, _: guess_response(part.fields, guesser)) for case in own for _ in range(GUESSES)
        )
        # This student knows what answers usually look like, and repeats the answers to other problems.
        educated = mean(
            case.accepts_copy(own[at - back].solutions) for at, case in enumerate(own) for back in (1, 2, 3)
        )
        score = max(blind, educated)
        mastered = mean(
            level.is_mastered([guesser.below(10_000) < score * 10_000 for _ in range(100)]) for _ in range(200)
        )
        print(f"level {number}: guessing {blind:.0%}, copying {educated:.0%}, masters in {mastered:.0%} of the runs")
        assert number == 1 or mastered <= 0.1, f"guessing masters level {number}"
        scores.append(blind)
    assert mean(scores) < 0.3


def check_fixed_answers_fail(cases):
    for number in LEVELS:
        own = [case for case in cases if case.key.level == number]
        for solutions, _ in Counter(case.solutions for case in own).most_common(2):
            assert mean(case.accepts_copy(solutions) for case in own) <= 0.6, (number, solutions)


def check_misconceptions_fail_and_are_named(cases):
    for number, level in enumerate(TYPES[cases[0].key.type].levels, 1):
        assert level.misconceptions
        own = [case for case in cases if case.key.level == number]
        for misconception in level.misconceptions:
            score = mean(case.wrong_response(misconception) is None for case in own)
            print(f"level {number}: {misconception.name} {score:.0%}")
            assert score <= 0.6, (number, misconception.name)
            verdicts = filter(None, (case.first_mistake(misconception) for case in own[:12]))
            [(named, _)] = Counter(verdict.misconception for verdict in verdicts).most_common(1)
            assert named == misconception, f"{misconception.name} is not recognised at level {number}"


@pytest.mark.slow
@pytest.mark.parametrize("name", TYPES)
def test_type_meets_the_standard(name):
    cases = [Case.of(ProblemKey(name, LEVELS[seed % len(LEVELS)], seed)) for seed in range(SEEDS)]
    check_problems_differ(cases)
    check_problems_are_reproducible(cases)
    check_problems_are_small(cases)
    check_solutions_are_right(cases)
    check_demonstrations_replay(cases)
    check_guessing_fails(cases)
    check_fixed_answers_fail(cases)
    check_misconceptions_fail_and_are_named(cases)


@pytest.mark.parametrize("misconception", [each for each in MISCONCEPTIONS.values() if each.harm], ids=lambda m: m.name)
def test_misconception_does_harm(misconception):
    replay(misconception.harm)


def test_misconceptions_have_unique_names_and_real_variants():
    for level in (level for each in TYPES.values() for level in each.levels):
        for misconception in level.recognised:
            assert MISCONCEPTIONS[misconception.name] is misconception
            assert misconception.variant in {"", *VARIANTS}


def test_linked_scenarios_exist():
    scenarios = {path.parent.name.partition("-")[2] for path in data_folder("lessons").glob("*/*/scenario.md")}
    assert {each.scenario for each in [*TYPES.values(), *MISCONCEPTIONS.values()]} <= scenarios
