"""The problem type `on-call`. The standard test checks that `oracles/on_call.py` can name every cause."""

from functools import cache

import pytest

from raft_core import parse
from raft_core.explore.seeded_random import SeededRandom
from raft_core.metrics.sample import as_in_etcd, mean_of, values_of
from raft_core.practice import submit
from raft_core.practice.outages.causes import CAUSES
from raft_core.practice.outages.problem import create_outage
from raft_core.script.run import run_silently

pytestmark = pytest.mark.slow


@cache
def incident(cause, level=2):
    random = SeededRandom(4)
    while (problem := create_outage(random, CAUSES[cause], level)) is None or (
        "old values" in problem.question and cause == "leader-disk"
    ):
        pass
    return problem


def answer(cause, action=None, **changes):
    """Judge the solution with changes. In an action, {faulty} and {other} stand for servers."""
    problem = incident(cause)
    last = problem.picture.samples[-1]["servers"]
    faulty = problem.solution["servers"]
    other = next(name for name in last if name not in faulty and last[name]["state"] != "leader")
    action = (action or problem.solution["action"]).format(faulty=(*faulty, "")[0], other=other)
    return submit(problem, {**problem.solution, "action": action, **changes})


@pytest.mark.parametrize("cause", CAUSES)
def test_the_fault_stays_hidden_until_the_verdict_marks_its_evidence(cause):
    posed, verdict = incident(cause).picture, answer(cause, "nothing")
    assert (posed.markers, posed.notes, posed.healthy) == ((), (), {})
    assert verdict.correct == (cause == "nothing")
    assert verdict.picture.samples[: len(posed.samples)] == posed.samples
    assert len(verdict.picture.markers) == (cause != "nothing")
    assert len({note.chart for note in verdict.picture.notes}) in (2, 3)
    assert all(note.chart in verdict.picture.chosen and note.time_us <= posed.now_us for note in verdict.picture.notes)


@pytest.mark.parametrize("cause", CAUSES)
def test_the_verdict_says_where_etcd_prevents_the_fault(cause):
    verdict = answer(cause, "nothing")
    is_deaf = any("can't hear any leader" in each or "no reply reaches it" in each for each in verdict.explanation)
    is_prevented = is_deaf or cause in ("removed-server", "flapping-link", "short-timeouts", "cannot-catch-up")
    assert verdict.explanation[-1].startswith("etcd itself") == is_prevented
    assert "etcd itself" not in incident(cause).question


def test_only_the_first_level_shows_healthy_values():
    assert incident("slow-disk", 1).picture.healthy["disk"] < 5_000


@pytest.mark.parametrize(
    ("cause", "action", "is_cure"),
    [
        ("leader-disk", "transfer {other}", True),
        ("leader-disk", "remove {faulty}", True),
        ("leader-disk", "replace-disk {other}", False),
        ("leader-disk", "longer-timeouts", False),
        ("slow-disk", "restart {faulty}", False),
        ("hanging-disk", "remove {faulty}", True),
        ("hanging-disk", "remove {other}", False),
        ("flapping-link", "pre-vote", True),
        ("flapping-link", "repair-links all", True),
        ("flapping-link", "repair-links {other}", False),
        ("removed-server", "pre-vote", True),
        ("removed-server", "longer-timeouts", False),
        ("cannot-catch-up", "fewer-snapshots", True),
        ("short-timeouts", "repair-links all", False),
        ("nothing", "pre-vote", False),
    ],
)
def test_the_simulator_decides_which_actions_cure(cause, action, is_cure):
    assert answer(cause, action).correct == is_cure


def test_a_wrong_action_does_what_it_really_would():
    verdict = answer("slow-disk", "transfer {faulty}")
    assert mean_of(incident("slow-disk").picture.samples, "latency") < 20
    assert mean_of(verdict.picture.samples[-4:], "latency") > 200
    assert verdict.picture.markers[-1].says.startswith("Move leadership to S")


def test_a_cure_that_leaves_the_fault_says_so():
    verdict = answer("leader-disk", "transfer {other}")
    assert "still needs a repair" in " ".join(verdict.explanation)
    assert max(values_of(verdict.picture.samples[-4:], "latency")) < 20


def test_a_cure_does_not_make_a_wrong_diagnosis_right():
    verdict = answer("slow-disk", answer="hanging-disk")
    assert not verdict.correct
    assert "even though your diagnosis was wrong" in " ".join(verdict.explanation)


def test_the_stage_shows_the_same_run():
    verdict = answer("leader-disk", "remove {faulty}")
    session = run_silently(parse(verdict.demonstrations[0].script)).session
    in_lab = [as_in_etcd(each.sample) for each in session.readings(session.main, 0, session.main.last_position)]
    assert in_lab[-len(verdict.picture.samples) :] == list(verdict.picture.samples)
