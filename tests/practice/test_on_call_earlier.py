"""The problems of `on-call` in the generators 1 to 4."""

from functools import cache

import pytest

from raft_core import parse
from raft_core.explore.seeded_random import SeededRandom
from raft_core.metrics import reading_document
from raft_core.practice import TYPES, submit
from raft_core.practice.released.incidents.causes import CAUSES
from raft_core.practice.released.incidents.problem import ALL_CAUSES, BASIC_CAUSES, create_incident
from raft_core.practice.released.incidents.treatments import TREATMENTS
from raft_core.script.run import run_silently
from tests.practice.oracles.on_call_earlier import classify

pytestmark = pytest.mark.slow


@cache
def incident(cause):
    random = SeededRandom(4)
    while (problem := create_incident(random, CAUSES[cause], 2)) is None or problem.solution["answer"] != cause:
        pass
    return problem


def answer(cause, **changes):
    problem = incident(cause)
    return submit(problem, {**problem.solution, **changes})


@pytest.mark.parametrize("cause", CAUSES)
def test_the_screen_shows_the_cause_until_it_is_treated(cause):
    solution = incident(cause).solution
    untreated, treated = answer(cause, treatment="nothing"), answer(cause)
    assert classify(incident(cause).picture.readings[-1]) == (cause, solution["servers"])
    assert untreated.correct == (cause == "nothing")
    assert bool(untreated.picture.symptoms) == (cause != "nothing")
    assert treated.correct
    if cause != "removed-server":  # It stays on the screen, as a server that is down.
        assert classify(treated.picture.readings[-1]) == ("nothing", [])


@pytest.mark.parametrize(
    ("cause", "treatment", "is_cure"),
    [
        ("removed-server", "pre-vote", True),
        ("removed-server", "longer-timeouts", False),
        ("cannot-catch-up", "fewer-snapshots", True),
        ("slow-network", "repair-network", True),
        ("short-timeouts", "repair-network", False),
        ("hanging-disk", "shut-down", False),
        ("nothing", "pre-vote", False),
    ],
)
def test_the_simulator_decides_which_treatments_cure(cause, treatment, is_cure):
    assert answer(cause, treatment=treatment).correct == is_cure


@pytest.mark.parametrize("cause", [name for name in CAUSES if name != "nothing"])
def test_a_restart_cures_nothing_and_is_recognised(cause):
    verdict = answer(cause, treatment="restart")
    assert (verdict.correct, verdict.misconception.name) == (False, "restarts-first")


def test_a_treatment_that_only_hides_a_symptom_leaves_the_others():
    verdict = answer("flapping-link", treatment="pre-vote")
    [server] = incident("flapping-link").solution["servers"]
    assert not verdict.correct
    assert f"{server}.lost_in_percent" in verdict.picture.symptoms
    assert verdict.picture.readings[-1]["cluster"]["elections"] == 0


def test_a_treatment_goes_to_the_chosen_server_even_if_that_is_the_wrong_one():
    problem = incident("slow-disk")
    [faulty] = problem.solution["servers"]
    verdict = answer("slow-disk", servers=["S2" if faulty == "S1" else "S1"])
    assert verdict.picture.symptoms == (f"{faulty}.fsync_ms",)


def test_a_cure_does_not_make_a_wrong_diagnosis_right():
    verdict = answer("slow-disk", answer="hanging-disk")
    assert (verdict.correct, verdict.picture.symptoms) == (False, ())


def test_shutting_down_every_server_can_be_watched():
    verdict = answer("nothing", treatment="shut-down")
    assert {each["role"] for each in verdict.picture.readings[-1]["servers"].values()} == {"down"}


def test_the_lab_shows_the_same_numbers_as_the_problem():
    verdict = answer("flapping-link", treatment="restart")
    session = run_silently(parse(verdict.demonstrations[0].script)).session
    in_lab = [reading_document(each) for each in session.readings(session.main, 0, session.main.last_position)]
    assert in_lab[-len(verdict.picture.readings) :] == list(verdict.picture.readings)


@pytest.mark.parametrize("cause", [name for name in CAUSES if name != "nothing"])
def test_every_treatment_that_makes_the_screen_healthy_is_accepted(cause):
    for treatment in TREATMENTS.keys() - {"nothing", "restart", "shut-down"}:
        verdict = answer(cause, treatment=treatment)
        if all(
            classify(each) == ("nothing", []) and each["cluster"]["commits"] for each in verdict.picture.readings[-8:]
        ):
            assert verdict.correct or any(each["cluster"]["elections"] for each in verdict.picture.readings[-4:])


@pytest.mark.parametrize(
    ("cause", "changes"),
    [
        ("slow-network", {"answer": "short-timeouts"}),
        ("slow-network", {"servers": ["S1", "S2", "S3", "S4", "S5"], "treatment": "repair-network"}),
        ("cannot-catch-up", {"answer": "frequent-snapshots", "treatment": "fewer-snapshots"}),
        ("cannot-catch-up", {"answer": "frequent-snapshots", "servers": [], "treatment": "fewer-snapshots"}),
    ],
)
def test_another_true_description_of_the_fault_is_accepted(cause, changes):
    assert answer(cause, **changes).correct


def test_the_verdict_on_a_follower_that_cannot_catch_up_mentions_its_link():
    assert "round trip" in " ".join(answer("cannot-catch-up", treatment="repair-network").explanation)
    assert "few" not in " ".join(incident("cannot-catch-up").picture.lines())


def test_a_challenge_finds_its_key_by_the_same_topics_in_all_versions():
    earlier = [tuple(each.name for each in causes) for causes in (BASIC_CAUSES, ALL_CAUSES, ALL_CAUSES)]
    assert [level.topics for level in TYPES["on-call"].levels] == earlier
