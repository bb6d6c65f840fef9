"""Runs, proofs, possible leaders and safe entries for given logs."""

from itertools import islice

import pytest

from app.cli.benchmarks import given_logs as benchmark
from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice.given_logs import outlook, runs, search
from raft_core.practice.given_logs.origin import find_origin
from raft_core.practice.given_logs.outlook import find_electable, find_safe
from raft_core.practice.given_logs.runs import run_to_goal
from raft_core.practice.given_logs.search import Refutation, WantedState, find_plan
from raft_core.practice.recorder import ScriptFailedError
from raft_core.script import parse, run
from raft_core.sim.scenario import ServerStart
from tests.practice.log_model import reachable, well_formed

FIGURE_7 = "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"
FIGURE_8 = ["12 12 1 1 1", "12 12 1 1 13", "124 12 12 1 13", "124 124 124 1 13"]
# UIUC CS425/ECE428, spring 2023, homework 3, question 3. Its part (b) is impossible.
HOMEWORK = ["111 11222 11", "111 1222 1113", "1113 1222 1113", "1111 1122 1123"]
# Questions 2 and 3 of the quiz of the Raft user study.
QUIZ_2 = "1122224 1113 11222 1 112222"
QUIZ_3 = "113335 11223 112245 1166666 113322 111111"
# Every next leader has the first entry of S1, but a later one can lack it.
TRAP = "225 24 2 3 225"


def servers(text, term=None):
    logs = [tuple(map(int, word.strip("-"))) for word in text.split()]
    term = term or max(max(log, default=0) for log in logs)
    return [ServerStart(server, term, log=log) for server, log in enumerate(logs, 1)]


def logs_after(script, size):
    outcome = run(parse(script))
    assert outcome.passed
    assert not outcome.refused
    world = outcome.session.timeline.world(outcome.branch, outcome.branch.last_position)
    logs = [world.server(server).node.log for server in range(1, size + 1)]
    return [tuple(log.term_at(index + 1) for index in range(log.last_index)) for log in logs]


@pytest.mark.parametrize(
    ("text", "term", "size"),
    [
        *((text, None, len(text.split())) for text in (FIGURE_7, *FIGURE_8, *HOMEWORK, QUIZ_2, "- -")),
        (FIGURE_7, 8, 7),
        ("13 13 13 13 13", 5, 5),
        ("112 112 1144", 5, 3),
        ("113335 1166666", 7, 5),
        ("113335 111111", 7, 5),
        ("144", 7, 1),
    ],
)
def test_possible_logs_get_a_run_from_empty_logs(text, term, size):
    starts = servers(text, term)
    script = find_origin(starts, size).run.script
    assert not parse(script).scenario.starts
    assert logs_after(script, len(starts)) == [start.log for start in starts]


def test_each_term_has_a_sentence_at_its_position():
    found = find_origin(servers("112 112 1144", 5), 3).run
    assert [caption.term for caption in found.story] == [1, 2, 3, 4, 5]
    assert "(votes: all servers)" in found.story[0].says
    assert found.story[-1].says == (
        "S1 wins term 5 (votes: S1 and S2), appends nothing, and copies its log to S2 up to index 3."
    )
    outcome = run(parse(found.script))
    for caption in found.story:
        world = outcome.session.timeline.world(outcome.branch, caption.position)
        assert max(server.node.current_term for server in world.members()) == caption.term - 1


@pytest.mark.parametrize(
    ("text", "says", "hints"),
    [
        ("111 11222 113", "The leader of term 3", {"cluster_size": 5}),
        ("112 112 1144", "No server could have won term 4", {"term": 5, "cluster_size": 5}),
        ("113335 1166666", "entry 6 of S1 is from an earlier term", {"cluster_size": 3}),
    ],
)
def test_impossible_logs_get_a_reason_and_the_assumptions_to_change(text, says, hints):
    origin = find_origin(servers(text), len(text.split()))
    assert (origin.verdict, origin.run) == ("impossible", None)
    assert says in " ".join(origin.contradictions[0].sentences)
    assert {hint.setting: hint.value for hint in origin.hints} == hints


def test_every_impossible_follower_is_named():
    origin = find_origin(servers(QUIZ_3, 7), 6)
    assert sorted(max(each.entries)[0] for each in origin.contradictions) == [2, 3, 5]
    assert [each.server for each in origin.followers if each.verdict == "impossible"] == [2, 3, 5]
    assert [each.server for each in origin.followers if each.verdict == "possible"] == [4, 6]


def test_a_search_that_reaches_its_limit_claims_nothing():
    origin = find_origin(servers(FIGURE_7), 7, max_steps=12)
    assert (origin.verdict, origin.run, origin.contradictions) == ("undecided", None, ())
    assert "12 steps" in origin.says


def test_no_reachable_state_is_refuted_when_the_search_for_its_run_fails(monkeypatch):
    monkeypatch.setattr(search, "MAX_SPARE_TERMS", 0)
    assert find_origin(servers("112 112 1144", 5), 3).verdict == "undecided"
    for logs in islice(benchmark.reachable_logs(SeededRandom(3), 5, 8, 10), 200):
        assert (
            search._Search(WantedState(logs, (8,) * 5), search.Model.UPPER_BOUND, search.MAX_STEPS).find_moves()
            is not None
        )


def test_a_run_that_is_too_long_for_a_script_is_not_offered(monkeypatch):
    monkeypatch.setattr(runs, "MAX_DIRECTIVES", 100)
    assert find_origin(servers(FIGURE_7), 7).verdict == "undecided"


def test_the_cluster_keeps_working_after_a_run():
    script = find_origin(servers(FIGURE_8[2]), 5).run.script
    assert logs_after(script + "set timers=auto; run until converged", 5) == [(1, 2, 4)] * 5


def test_a_plan_that_the_simulator_does_not_confirm_is_not_offered():
    with pytest.raises(ScriptFailedError):
        run_to_goal(WantedState(((1,), ()), (1, 1)), find_plan(WantedState(((1,), (1,)), (1, 1))))


@pytest.mark.slow
@pytest.mark.parametrize(("terms", "entries"), [((4, 4, 4), 4), ((3, 4, 5), 2), ((3, 3, 4, 4), 2), ((3,) * 5, 2)])
def test_the_search_decides_every_small_state_as_brute_force_does(terms, entries):
    possible, found = reachable(terms, entries, loses_tail=True), set()
    for state in sorted(well_formed(terms, entries)):
        goal = WantedState(tuple(log for _, log in state), terms)
        if not isinstance(plan := find_plan(goal), Refutation):
            found.add(state)
            if len(found) % 100 == 0:
                assert run_to_goal(goal, plan).logs == goal.logs
    assert found == possible
    assert terms != (4, 4, 4) or len(found) == 6_101


@pytest.mark.slow
def test_servers_without_a_row_are_treated_as_brute_force_does():
    possible = {state[:at] + state[at + 1 :] for state in reachable((4, 4, 4), 3) for at in range(3)}
    for state in well_formed((4, 4), 3):
        plan = find_plan(WantedState(tuple(log for _, log in state), (4, 4, 4)))
        assert isinstance(plan, Refutation) == (state not in possible)


def test_each_possible_winner_has_its_voters():
    winners = {each.server: each.voters for each in find_electable(servers(QUIZ_2), 5).candidates if each.can_win}
    assert winners == {1: (1, 2, 3, 4, 5), 2: (2, 3, 4, 5), 5: (3, 4, 5)}


@pytest.mark.parametrize(("text", "index"), [(QUIZ_2, 2), (FIGURE_8[2], 1), (FIGURE_8[3], 3), (FIGURE_7, 9), (TRAP, 0)])
def test_every_entry_is_safe_or_lost_in_a_run(text, index):
    starts = servers(text)
    safety = find_safe(starts, len(starts))
    assert (safety.index, safety.undecided) == (index, frozenset())
    lost = {place for loss in safety.losses for place in loss.entries}
    assert lost ^ safety.entries == {(start.server, at + 1) for start in starts for at in range(len(start.log))}
    for loss in safety.losses:
        for log in logs_after(loss.run.script, len(starts)):
            assert all(log[:at] != starts[server - 1].log[:at] for server, at in loss.entries)


def test_an_entry_without_a_proof_or_a_run_is_undecided(monkeypatch):
    monkeypatch.setattr(outlook, "MAX_LOSS_STATES", 1)
    safety = find_safe(servers(TRAP), 5)
    assert not safety.entries
    assert {index for _, index in safety.undecided} == {1}


def test_the_logs_of_long_histories_get_a_plan():
    for logs in islice(benchmark.reachable_logs(SeededRandom(2), 5, 12, 10), 200):
        assert not isinstance(find_plan(WantedState(logs, (12,) * 5)), Refutation)


def test_the_benchmark_reports_both_kinds_of_state(monkeypatch, capsys):
    monkeypatch.setattr(benchmark, "SIZES", [(5, 8, 10, 4)])
    assert benchmark.main() == 0
    *_, reached, perturbed = (line.split() for line in capsys.readouterr().out.splitlines())
    assert reached[1:5] == ["reachable", "4", "0", "0"]
    assert (perturbed[1], perturbed[4]) == ("perturbed", "0")
