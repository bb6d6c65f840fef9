"""Tests that the scenarios of lesson 1 work with other seeds and alternative solutions."""

from __future__ import annotations

import random
import re
from dataclasses import replace

import pytest

from app.learning.lesson_tools.trial import do_nothing, solve
from app.learning.lessons.conditions import operand
from app.learning.lessons.lab_moves import plan_lab_moves
from raft_core.analysis.stalls.valence import Valence
from raft_core.script import View, parse_predicate
from tests.catalogue import built_in_lessons
from tests.lessons.samples import Room

SECOND = 1_000_000
TIMEOUT_US = 300 * SECOND
SCENARIOS = [
    "the-runbook",
    "the-november-storm",
    "two-generals",
    "you-are-the-network",
    "the-adversary-loses",
    "one-log-three-views",
]
SEEDS = range(6)
LESSON = built_in_lessons().lesson("why-consensus-is-hard")


class Learner(Room):
    """A simulated learner who uses a different seed, gives the author's answers, and pauses at random."""

    def __init__(self, name: str, seed: int) -> None:
        scenario = LESSON.scenario(name)
        self.chance = random.Random(seed)  # noqa: S311 - this is a test
        super().__init__(replace(scenario, setup=re.sub(r"seed=\d+", f"seed={seed}", scenario.setup)))

    def holds(self, predicate: str) -> bool:
        world = self.session.world(self.branch)
        return parse_predicate(predicate).holds(View(world, self.session.checks(self.branch)))

    def value(self, name: str) -> object:
        return operand(name).value(View(self.session.world(self.branch), self.session.checks(self.branch)))

    def until(self, predicate: str) -> None:
        """Advance until a predicate holds."""
        until_us = self.branch.now_us + TIMEOUT_US
        while not self.holds(predicate):
            assert self.session.advance(self.branch, until_us) is not None, predicate
            self.observe()

    def hesitate(self) -> None:
        self.run(self.chance.randrange(SECOND // 2, 2 * SECOND))

    def leader(self) -> str:
        """Wait for a leader, and return the one with the highest term."""
        self.until("leader != none")
        members = [server.node for server in self.session.world(self.branch).members() if server.up]
        return max((node for node in members if node.role_name == "leader"), key=lambda node: node.current_term).name

    def write(self, client: str, command: str) -> None:
        """Send a command and retry until it succeeds. It can fail while there is no leader."""
        self.do(f"client {client} {command}")
        self.until(f"{client}.last != pending")
        while not self.holds(f"{client}.last = ok"):
            self.hesitate()
            self.do(f"client {client} {command}")
            self.until(f"{client}.last != pending")

    def has_succeeded(self) -> bool:
        """Return whether all steps are done and all answers were correct."""
        return self.progress.is_complete and all(answer.correct for answer in self.progress.answers.given.values())


def test_scenarios_are_in_order_and_have_enough_goals_and_questions() -> None:
    assert [scenario.id for scenario in LESSON.scenarios] == SCENARIOS
    assert all(len(scenario.goals) >= 5 and len(scenario.questions) >= 3 for scenario in LESSON.scenarios)
    assert all(5 <= scenario.minutes <= 12 for scenario in LESSON.scenarios)
    assert all(question.aim for scenario in LESSON.scenarios for question in scenario.questions)


@pytest.mark.parametrize("name", SCENARIOS)
def test_doing_nothing_reaches_no_goal(name: str) -> None:
    scenario = LESSON.scenario(name)
    progress = do_nothing(scenario).progress
    # The step after a detour begins together with it.
    assert (progress.step, progress.points) == (int(scenario.steps[0].is_detour), 0)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", ["the-runbook", "the-november-storm"])
@pytest.mark.slow
def test_the_runbook_goes_wrong_under_every_seed(name: str, seed: int) -> None:
    scenario = LESSON.scenario(name)
    progress = solve(replace(scenario, setup=re.sub(r"seed=\d+", f"seed={seed}", scenario.setup))).progress
    assert progress.points == progress.possible_points


@pytest.mark.parametrize("seed", SEEDS)
def test_timed_out_write_may_commit_or_be_lost_with_any_seed(seed: int) -> None:
    learner = Learner("two-generals", seed)
    while not learner.holds("leader = S1"):
        learner.do("timeout S1")
        learner.run(SECOND)
    learner.write("c1", "put x 1")
    learner.do("cut S2>S1", "cut S3>S1", "client c1 put x 2")
    learner.until("c1.last = timeout")
    learner.hesitate()
    while not learner.holds("committed.x = 2"):
        learner.do("timeout S2" if learner.chance.random() < 0.5 else "timeout S3")
        learner.run(2 * SECOND)
    learner.do("heal")
    learner.until("converged")
    learner.hesitate()
    old = learner.leader()
    learner.do(f"isolate {old}", "client c1 put x 3")
    learner.until(f"c1.last = timeout and leader != {old}")
    learner.do("heal")
    learner.until("converged")
    learner.hesitate()
    old = learner.leader()
    learner.do("client c2 append list a", f"pause {old}")
    learner.until("c2.last = ok")
    learner.hesitate()
    learner.do(f"resume {old}")
    learner.until("converged and leaders = 1")
    learner.write("c2", "get list")
    assert learner.has_succeeded()


def start_game(seed: int) -> Learner:
    learner = Learner("you-are-the-network", seed)
    learner.do("timeout S1", "deliver S1>S2", "deliver S1>S3", "deliver S2>S1", "deliver S3>S1")
    learner.do("timeout S2", "timeout S3")
    while not learner.holds("quiet"):
        learner.do(oldest_delivery(learner))
    return learner


def oldest_delivery(learner: Learner) -> str:
    message = learner.session.world(learner.branch).held[0].message
    return f"deliver S{message.source}>S{message.target}"


def let_lab_move(learner: Learner, step: int) -> None:
    """Press the only action of a step."""
    (act,) = LESSON.scenario("you-are-the-network").steps[step].acts
    view = View(learner.session.world(learner.branch), learner.session.checks(learner.branch))
    learner.session.plan(learner.branch, plan_lab_moves(act.lines[0], view, learner.branch.now_us), "lesson")
    learner.until(act.until)


@pytest.mark.parametrize("seed", range(12))
def test_the_lab_can_go_on_from_any_game_that_heeds_the_warnings(seed: int) -> None:
    learner = start_game(seed)
    while learner.progress.step == 2:
        world = learner.session.world(learner.branch)
        others = [server.node.name for server in world.members() if server.node.role_name != "leader"]
        if world.held and Valence(world, learner.session.checks(learner.branch)).settled_by(world.held[0]):
            learner.do(f"timeout S{world.held[0].message.target}")
        elif not world.held or (
            learner.holds("passed_over < 2 and delivered < 19") and learner.chance.random() < seed / 12
        ):
            learner.do(f"timeout {learner.chance.choice(others)}")
        else:
            learner.do(oldest_delivery(learner))
    let_lab_move(learner, 3)
    let_lab_move(learner, 4)
    assert learner.progress.is_complete
    assert learner.progress.points == learner.progress.possible_points


def test_a_split_vote_alone_does_not_win_the_game() -> None:
    learner = start_game(1)
    learner.do("timeout S1", "timeout S2", "timeout S3")
    while not learner.holds("quiet"):
        learner.do(oldest_delivery(learner))
    assert learner.holds("delivered = 28")
    assert not learner.progress.mark("defused").met


def test_twelve_deliveries_do_not_win_the_game_unless_a_deciding_message_was_held_back() -> None:
    learner = start_game(1)
    for timeouts, deliveries in ((("timeout S2", "timeout S3"), 8), (("timeout S2",), 4)):
        learner.do(*timeouts)
        for _ in range(deliveries):
            learner.do(oldest_delivery(learner))
    assert learner.holds("delivered = 28 and outcomes > 1")
    assert not learner.progress.mark("defused").met


@pytest.mark.parametrize("moves", [["timeout S1"] * 4, ["timeout S1", "drop S1>S2"]])
def test_the_game_is_lost_by_an_unfair_network(moves: list[str]) -> None:
    learner = start_game(1)
    learner.do(*moves[:-1])
    assert learner.progress.mark("fair").lost_at is None
    learner.do(moves[-1])
    assert learner.progress.mark("fair").lost_at is not None


@pytest.mark.parametrize("seed", SEEDS)
def test_random_timeouts_and_bounded_latency_restore_progress(seed: int) -> None:
    learner = Learner("the-adversary-loses", seed)
    learner.do("restart S1", "restart S2", "restart S3")
    learner.until("max_term > 3")
    learner.do("set election_timeout=2s..4s")
    learner.leader()
    learner.write("c1", "put x 1")
    learner.do("set latency=3s..5s", "client c1 put x 2")
    learner.until("leaders = 0 and c1.last != pending")
    learner.run(10 * SECOND)
    assert learner.holds("leaders = 0")
    learner.do("set latency=200ms..500ms")
    learner.run(20 * SECOND)
    learner.write("c1", "put x 3")
    learner.write("c1", "put p1 free")
    for requests in (("cas p1 free c2", "cas p1 free c3"), ("get p1", "get p1")):
        learner.do(f"client c2 {requests[0]}", f"client c3 {requests[1]}")
        learner.until("c2.last = ok and c3.last = ok")
    assert learner.has_succeeded()


@pytest.mark.parametrize("seed", SEEDS)
def test_one_log_three_views_can_be_completed_with_any_seed(seed: int) -> None:
    learner = Learner("one-log-three-views", seed)
    learner.leader()
    learner.write("c3", "put p1 free")
    learner.do("client c1 cas p1 free c1", "client c2 cas p1 free c2")
    learner.until("c1.last = ok and c2.last = ok")
    learner.run(3 * SECOND)
    learner.write("c2", "cas p1 c1 c2")
    learner.write("c2", "put dish west")
    learner.write("c1", "put dish east")
    old_token = learner.value("modified.p1")
    learner.write("c2", f"fence dish {old_token}:north")
    learner.write("c1", "cas p1 c2 c1")
    learner.write("c1", f"fence dish {learner.value('modified.p1')}:south")
    learner.write("c2", f"fence dish {old_token}:west")
    learner.write("c3", "put t7 open")
    learner.hesitate()
    old = learner.leader()
    learner.do("client c1 cas t7 open commit", f"crash {old}", "client c2 cas t7 open abort")
    learner.until("c1.last = ok and c2.last = ok")
    learner.do(f"restart {old}")
    learner.hesitate()
    learner.do("client c3 append seq c", "client c1 append seq a", "client c2 append seq b")
    learner.until("c1.last = ok and c2.last = ok and c3.last = ok and converged")
    assert learner.has_succeeded()
    assert learner.holds("violations = 0")
