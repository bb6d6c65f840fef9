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
from functools import cached_property
from importlib import import_module
from itertools import accumulate
from statistics import mean

import pytest

from app.common.data import data_folder
from app.learning.practice.service import SEARCHED_SEEDS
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
    topics,
)
from raft_core.practice.documents import to_json
from raft_core.practice.fields import guess_response, parse_response
from raft_core.practice.pictures import LogsPicture
from raft_core.practice.series import Series
from raft_core.variant import VARIANTS
from tests.practice.replays import replay_all
from tests.practice.shortcuts import SHORTCUTS

SEEDS = 200
GUESSES = 6
JUDGED_WRONG = 9
"""The number of problems per type that also get a verdict on a guess, and on the answer of each wrong rule."""
MAX_SCORE = 0.6
RARELY_EXPOSED = {"be-the-server": {"lowers-match-index"}}
"""The wrong rules that score over `MAX_SCORE` on random problems. Only targeted problems keep them below it."""
SESSION = 30
"""The number of problems that a simulated student solves in a row."""


@dataclass
class Case:
    key: ProblemKey
    parts: list[Problem]
    verdicts: list[Verdict]
    mistaken: dict = field(default_factory=dict)
    judged: dict = field(default_factory=dict)

    @classmethod
    def from_key(cls, key):
        parts, verdicts = zip(*solve(pose(key)), strict=True)
        return cls(key, list(parts), list(verdicts))

    @cached_property
    def shown(self):
        return json.dumps([to_json((part.question, part.picture, part.fields)) for part in self.parts])

    @cached_property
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
        if misconception not in self.judged:
            wrong = self.wrong_response(misconception)
            self.judged[misconception] = wrong and wrong[0].judge(wrong[1])
        return self.judged[misconception]


def as_sent(response):
    return json.loads(json.dumps(response))


def replay(demonstration):
    outcome = run(parse(demonstration.script))
    assert outcome.passed, (outcome.failure, demonstration.script)
    assert outcome.held, f"a demonstration must expect what it claims:\n{demonstration.script}"
    assert demonstration.start <= outcome.branch.last_position
    return outcome.branch.last_position


def check_verdict(verdict):
    assert verdict.explanation
    assert all(isinstance(sentence, Phrase) for sentence in verdict.explanation), "plain strings cannot be translated"
    assert verdict.demonstrations or verdict.next_part is not None
    assert verdict.correct or verdict.next_part is None


def check_problems_differ(cases):
    assert len({case.shown for case in cases}) >= 180


def check_problems_are_reproducible(cases):
    for case in cases[: len(LEVELS)]:
        again = Case.from_key(case.key)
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
        first = case.parts[0]
        assert first.parts == len(case.parts)
        for problem in first.problems if isinstance(first, Series) else [first]:
            oracle.confirm(problem)
        assert case.accepts(lambda part, _: part.solution), case.key
        for part, verdict in zip(case.parts, case.verdicts, strict=True):
            assert verdict.correct, case.key
            check_verdict(verdict)
            assert all(each.describe(part.solution[each.name]) for each in part.fields if each.name in part.solution)


def check_every_part_has_hints(cases):
    for part in (part for case in cases for part in case.parts):
        hints = part.hints()
        assert (
            len({each for each in (hints.where_to_look, hints.rule, hints.first_step) if isinstance(each, Phrase)}) == 3
        )
    assert len({part.hints().first_step for case in cases for part in case.parts}) > 3, "hints are about the problem"


def check_wrong_answers_are_judged(cases):
    guesser = SeededRandom(1)
    for case in cases[:JUDGED_WRONG]:
        part = case.parts[-1]
        guess = guess_response(part.fields, guesser)
        case.judged["guess"] = submit(part, as_sent(guess))
        assert case.judged["guess"].correct == part.is_correct(guess)
        mistakes = TYPES[case.key.type].levels[case.key.level - 1].misconceptions
        for verdict in filter(None, [*case.verdicts, case.judged["guess"], *map(case.first_mistake, mistakes)]):
            check_verdict(verdict)
            # Verdicts are computed in worker processes.
            pickle.dumps(to_json((verdict.explanation, verdict.marks, verdict.picture, verdict.demonstrations)))


def check_demonstrations_replay(cases):
    """Replay the demonstrations of every verdict that the other checks have produced."""
    replayed = set()
    for case in cases:
        verdicts = filter(None, [*case.verdicts, *case.judged.values()])
        shown = {each for verdict in verdicts for each in verdict.demonstrations} - replayed
        assert all(isinstance(each.title, Phrase) and isinstance(each.caption, Phrase) for each in shown)
        lengths = replay_all({each.script for each in shown})
        assert all(each.start <= lengths[each.script] for each in shown)
        replayed |= shown
    print(f"replayed {len(replayed)} demonstrations")
    # The lab's own runner is several times slower, so it only confirms that the two agree.
    for case in cases[: len(LEVELS)]:
        demonstration = case.verdicts[-1].demonstrations[0]
        assert replay(demonstration) == replay_all([demonstration.script])[demonstration.script]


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
        assert mastered <= 0.1, f"guessing masters level {number}"
        scores.append(blind)
    assert mean(scores) < 0.3


def check_fixed_answers_fail(cases):
    for number in LEVELS:
        own = [case for case in cases if case.key.level == number]
        for solutions, _ in Counter(case.solutions for case in own).most_common(2):
            assert mean(case.accepts_copy(solutions) for case in own) <= MAX_SCORE, (number, solutions)


def check_shortcuts_fail(cases):
    name = cases[0].key.type
    for number, level in enumerate(TYPES[name].levels, 1):
        own = [case for case in cases if case.key.level == number]
        for shortcut in SHORTCUTS.get(name, ()):
            score = mean(case.accepts(lambda part, _, respond=shortcut: respond(part)) for case in own)
            print(f"level {number}: {shortcut.__name__} scores {score:.0%}")
            assert score <= MAX_SCORE or level.is_introductory, (number, shortcut.__name__)


def is_exposed(cases, misconception):
    """Return whether a wrong rule scores at most `MAX_SCORE`. It stops once enough answers are wrong."""
    wrong = accumulate(case.wrong_response(misconception) is not None for case in cases)
    return any(len(cases) - count <= MAX_SCORE * len(cases) for count in wrong)


def practise(cases, misconception, random):
    """Return the results of a student with a wrong rule, whose problems target what the last verdict named."""
    results, target = [], None
    for _ in range(SESSION):
        drawn = [random.pick(cases) for _ in range(SEARCHED_SEEDS if target else 1)]
        case = next((each for each in drawn if target and each.wrong_response(target)), drawn[-1])
        verdict = case.first_mistake(misconception)
        results.append(verdict is None)
        target = verdict and (verdict.misconception or target)
    return results


def check_every_misconception_fails(cases):
    """Check each wrong rule on all levels that cover it."""
    name = cases[0].key.type
    levels = dict(enumerate(TYPES[name].levels, 1))
    too_good = set()
    for misconception in dict.fromkeys(each for level in levels.values() for each in level.recognised):
        numbers = [number for number, level in levels.items() if misconception in level.recognised]
        own = [case for case in cases if case.key.level in numbers]
        if is_exposed(own, misconception):
            continue
        too_good.add(misconception.name)
        random, pools = SeededRandom(3), [[case for case in own if case.key.level == number] for number in numbers]
        score = mean(case.wrong_response(misconception) is None for case in own)
        targeted = mean(mean(practise(pool, misconception, random)) for pool in pools for _ in range(50))
        print(f"{misconception.name}: {score:.0%} on random problems, {targeted:.0%} on targeted ones")
        assert targeted <= MAX_SCORE, misconception.name
    assert too_good == RARELY_EXPOSED.get(name, set())


def check_misconceptions_fail_and_are_named(cases):
    for number, level in enumerate(TYPES[cases[0].key.type].levels, 1):
        assert level.misconceptions
        own = [case for case in cases if case.key.level == number]
        for misconception in level.misconceptions:
            assert is_exposed(own, misconception), (number, misconception.name)
            verdicts = filter(None, (case.first_mistake(misconception) for case in own[:12]))
            [(named, _)] = Counter(verdict.misconception for verdict in verdicts).most_common(1)
            assert named == misconception, f"{misconception.name} is not recognised at level {number}"


@pytest.mark.slow
@pytest.mark.parametrize("name", TYPES)
def test_type_meets_the_standard(name):
    cases = [Case.from_key(ProblemKey(name, LEVELS[seed % len(LEVELS)], seed)) for seed in range(SEEDS)]
    check_problems_differ(cases)
    check_problems_are_reproducible(cases)
    check_problems_are_small(cases)
    check_solutions_are_right(cases)
    check_every_part_has_hints(cases)
    check_wrong_answers_are_judged(cases)
    check_guessing_fails(cases)
    check_fixed_answers_fail(cases)
    check_shortcuts_fail(cases)
    check_misconceptions_fail_and_are_named(cases)
    check_every_misconception_fails(cases)
    check_demonstrations_replay(cases)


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
    assert {value for name, value in vars(topics).items() if name.isupper()} <= scenarios
