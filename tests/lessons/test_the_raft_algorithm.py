"""Tests for lesson 2, using other seeds and alternative solutions."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import combinations

import pytest

from app.learning.lesson_tools.rehearsal import play_detours, rehearse
from app.learning.lesson_tools.trial import solve
from app.learning.lessons import Scenario
from app.learning.lessons.acts import read_act
from app.learning.lessons.conditions import operand
from raft_core.script import View, parse_predicate
from tests.catalogue import built_in_lessons
from tests.lessons.samples import Room

SECOND = 1_000_000
LESSON = built_in_lessons().lesson("the-raft-algorithm")
SCENARIOS = [scenario.id for scenario in LESSON.scenarios]
SERVERS = ("S1", "S2", "S3", "S4", "S5")


class SeededRoom(Room):
    """A room for one scenario, optionally with a different seed."""

    def __init__(self, scenario: str, seed: int | None = None) -> None:
        chosen = LESSON.scenario(scenario)
        if seed is not None:
            chosen = replace(chosen, setup=re.sub(r"seed=\d+", f"seed={seed}", chosen.setup))
        super().__init__(chosen)

    def holds(self, text: str) -> bool:
        """Evaluate a predicate on the current state."""
        return parse_predicate(text).holds(View(self.session.world(self.branch), self.session.checks(self.branch)))

    def until(self, text: str, within_s: int = 120) -> None:
        """Advance time in small increments until a predicate holds."""
        for _ in range(10 * within_s):
            if self.holds(text):
                return
            self.run(SECOND // 10)
        raise AssertionError(f"{text} was not reached")

    def until_step(self, number: int) -> None:
        """Advance time until `number` steps are done."""
        for _ in range(1200):
            if self.progress.step >= number:
                return
            self.run(SECOND // 10)
        missing = [goal.id for goal in self.progress.scenario.goals if not self.progress.mark(goal.id).met]
        raise AssertionError(f"step {number} does not begin; {missing} are missing")

    def leader(self) -> str:
        """Return the leader with the highest term."""
        return next(name for name in SERVERS if self.holds(f"leader = {name}"))

    def verdicts(self) -> list[bool | None]:
        """Return whether each of the author's answers was correct."""
        return [answer.correct for answer in self.progress.answers.given.values()]


def scenario_of(name: str) -> Scenario:
    return LESSON.scenario(name)


def stored_by_three(chief: str) -> str:
    """Return a predicate that holds when three of the five servers have the leader's last index."""
    same = [f"{name}.last_index = {chief}.last_index" for name in SERVERS]
    return f"(({') or ('.join(' and '.join(three) for three in combinations(same, 3))}))"


@pytest.mark.parametrize("name", SCENARIOS)
def test_scenario_is_short_and_has_enough_goals_and_questions(name: str) -> None:
    scenario = scenario_of(name)
    assert 5 <= scenario.minutes <= 12
    assert len(scenario.goals) >= 5
    assert len(scenario.questions) >= 3
    assert all(question.aim for question in scenario.questions)
    # Without a conclusion, the explanation of the question stands beside the figure.
    assert all(step.acts and (step.reveal or step.question) and step.notes for step in scenario.steps)


@pytest.mark.parametrize("seed", range(8))
@pytest.mark.slow
def test_split_votes_can_be_completed_with_any_seed(seed: int) -> None:
    room = SeededRoom("split-votes", seed)
    room.do(*[f"restart S{number}" for number in (5, 3, 1, 2, 4)])
    room.until_step(1)
    room.run(700_000)
    room.do("timeout S3")
    room.until("leader = S3 and quiet")
    room.do("client c1 put x 7")
    room.until_step(2)
    old = room.leader()
    room.do("set variant=none", f"crash {old}")
    room.until_step(3)
    room.do(f"restart {old}")
    room.run(2 * SECOND)
    room.until("leaders = 1")
    rivals = [name for name in SERVERS if name != room.leader()]
    room.do(*[f"timeout {name}" for name in rivals[:2]])
    room.until_step(4)
    rivals = [name for name in SERVERS if name != room.leader()]
    room.do(*[f"timeout {name}" for name in rivals])
    room.until("leader = none")
    room.do("client c2 put x 8")
    room.until_step(5)
    assert room.progress.is_complete
    assert room.verdicts() == [True] * 5


def test_write_path_works_with_other_crashes_and_disk_speeds() -> None:
    room = SeededRoom("the-path-of-one-write", 99)
    room.do("timeout S1")
    room.until("leader = S1")
    room.do("client c2 put y 5")
    room.until_step(1)
    room.do("restart S5", "heartbeat S1")
    room.until_step(2)
    room.do("disk S2 fsync=3s", "crash S5", "crash S4", "client c2 put y 6")
    room.run(2 * SECOND)
    room.do("crash S2", "restart S2", "heartbeat S1")
    room.until_step(4)
    room.do("disk S2 fsync=600ms", "restart S4", "restart S5", "disk S1 fsync=12s", "heartbeat S1")
    room.run(6 * SECOND)
    room.until("S1.durable = S1.last_index")
    room.do("client c3 put y 7")
    room.until_step(5)
    room.do("client c3 put y 8")
    room.until("c3.last = ok")
    room.do("crash S1", "timeout S2")
    room.until_step(6)
    assert room.verdicts() == [True] * 4


def test_log_repair_works_with_other_deliveries_and_another_conflict() -> None:
    room = SeededRoom("log-repair")
    room.do("timeout S1")
    for follower in ("S7", "S6", "S5", "S4", "S3", "S2"):
        room.do(f"deliver S1>{follower} RequestVote", f"deliver {follower}>S1 RequestVoteReply")
    for follower in ("S2", "S4", "S3", "S5", "S6", "S7"):
        while not room.holds(f"S1.match.{follower} = S1.last_index"):
            room.do(f"deliver S1>{follower}", f"deliver {follower}>S1")
    room.do("set network=auto", "heartbeat S1")
    room.until("converged")
    room.until_step(5)
    room.do("partition S1 S7 | S2 S3 S4 S5 S6", "client c1 put x 1 to=S1", "timeout S3")
    room.until("idle")
    room.do("heal", "heartbeat S3")
    room.until_step(6)
    assert room.progress.is_complete


def before_the_bug(first_leader: str, seed: int | None = None) -> SeededRoom:
    """Return a room at the last step of "The election restriction", in which `first_leader` has repaired S5's log."""
    room = SeededRoom("the-election-restriction", seed)
    for candidate in ("S4", "S5", first_leader, "S5", "S3"):
        room.do(f"timeout {candidate}")
        room.until("idle")
    room.do("heartbeat S3")
    room.until_step(5)
    room.do("crash S4", "client c2 put x 5")
    room.until("c2.last = ok")
    room.do("crash S3", "restart S4", "timeout S4")
    room.until_step(6)
    room.until("idle")
    room.do("timeout S4")
    room.until_step(7)
    room.until("idle")
    return room


@pytest.mark.parametrize("first_leader", ["S2", "S3"])
def test_either_up_to_date_server_may_become_leader(first_leader: str) -> None:
    room = before_the_bug(first_leader, 4)
    room.do("set variant=compares_last_term_only", "timeout S4")
    room.until_step(8)
    assert room.verdicts() == [True] * 6


def test_variant_can_still_be_set_after_a_second_failed_election() -> None:
    room = before_the_bug("S2")
    room.do("timeout S4")
    room.run(2 * SECOND)
    assert room.progress.is_disturbed("what-of-the-write")
    assert room.progress.answers.given["what-of-the-write"].correct is None
    room.do("set variant=compares_last_term_only", "timeout S4")
    room.until_step(8)


@pytest.mark.parametrize("seed", range(6))
@pytest.mark.parametrize("cut", ["isolate {old}", "partition {old} {friend} | {rest}"])
@pytest.mark.slow
def test_leader_can_be_deposed_by_isolation_or_partition(cut: str, seed: int) -> None:
    room = SeededRoom("a-leader-that-does-not-know", seed)
    room.until("leader != none")
    room.do("client c1 put x 1")
    room.until("committed.x != none and converged")
    old = room.leader()
    friend, *others = [name for name in SERVERS if name != old]
    room.do(cut.format(old=old, friend=friend, rest=" ".join(others)))
    room.until_step(1)
    room.do("heal", f"isolate {old}", f"isolate {room.leader()}")
    room.until_step(2)
    room.do("heal", f"isolate {old}")
    room.run(8 * SECOND)
    new = room.leader()
    room.do(f"client c1 put y 1 to={old}", f"client c2 put x 2 to={new}")
    room.until_step(3)
    room.do(f"client c3 get x read=index to={old}")
    room.until("c3.last = timeout")
    room.do(f"client c3 get x read=local to={old}")
    room.until_step(5)
    room.do(f"client c1 get y read=local to={old}", "heal")
    room.until_step(6)
    room.until("leaders = 1 and S1.leader_id != none")
    chief = room.leader()
    room.do(f"client c1 put z 1 to={chief}")
    room.until("c1.last = pending and " + stored_by_three(chief))
    room.do(f"crash {chief}")
    room.until_step(7)
    assert room.verdicts()[:4] == [True] * 4


def test_five_properties_works_with_other_candidates_and_extra_writes() -> None:
    room = SeededRoom("five-properties", 11)
    room.do("set variant=votes_twice", "timeout S2", "timeout S1")
    room.until_step(1)
    room.run(3 * SECOND)
    room.do("set variant=none", "set variant=leader_drops_its_tail", "timeout S5")
    room.until_step(2)
    room.run(3 * SECOND)
    room.do("set variant=none", "timeout S1")
    room.until("leader = S1 and S5.log = S1.log")
    room.do("client c3 put x 9")
    room.until("c3.last = ok")
    room.run(SECOND)
    room.do("set variant=loses_log_tail", "crash S1")
    room.do(*[f"{verb} {name}" for name in ("S5", "S3", "S2") for verb in ("crash", "restart")])
    room.do("timeout S3")
    room.until_step(3)
    room.do("set variant=none", "client c2 put y 2")
    room.until("c2.last = ok")
    room.do("client c2 get x")
    room.until_step(4)
    assert room.verdicts() == [True] * 4


@pytest.mark.parametrize("seed", range(5))
def test_both_endings_of_figure_8_branch_from_the_same_moment_with_any_seed(seed: int) -> None:
    scenario = scenario_of("only-your-own-term")
    trial = play_detours(solve(replace(scenario, setup=re.sub(r"seed=\d+", f"seed={seed}", scenario.setup))))
    assert [answer.correct for answer in trial.progress.given] == [True] * 4
    logs = [
        operand("S2.log").value(View(trial.session.world(branch), trial.session.checks(branch)))
        for branch in trial.session.timeline.branches.values()
    ]
    assert logs == ["1,2,4", "1,3"]


@pytest.mark.slow
def test_log_repair_accepts_the_deletion_of_a_second_write():
    scenario = built_in_lessons().lesson("the-raft-algorithm").scenario("log-repair")
    moves = ("client c1 put x 1 to=S1", "isolate S1", "client c1 put x 2 to=S1", "timeout S2", "heal; heartbeat S2")
    last = replace(scenario.steps[-1], acts=tuple(read_act(f"{move}; play until idle") for move in moves))
    assert list(rehearse(replace(scenario, steps=(*scenario.steps[:-1], last)), seeds=1)) == []
