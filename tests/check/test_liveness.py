"""Tests for bounded liveness: an undisturbed cluster must make progress in time, and a disturbed one need not."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import pytest

from raft_core.check import Checks, Finding
from raft_core.explain import Clause, Judgement, with_clause
from raft_core.rules import RAFT, Rules
from raft_core.script import parse
from raft_core.script.run import run
from raft_core.settings import TIMINGS
from raft_core.sim.intervention import Crash, Restart, carry_out
from raft_core.sim.setup import initial_world
from raft_core.sim.step import happen
from raft_core.sim.world import World

NEVER_HELD: Final = "premise never held"


def verdicts(text: str) -> dict[str, str]:
    outcome = run(parse(text))
    assert outcome.passed, outcome.transcript[-3:]
    assert not outcome.session.checks(outcome.branch).findings
    return outcome.session.checks(outcome.branch).liveness


def run_under(rules: Rules, text: str, until_s: int) -> tuple[World, Checks]:
    """Run a cluster with custom rules and no interventions."""
    world = initial_world(parse(text).scenario, lambda _: rules)
    checks = Checks(world)
    run_until(world, checks, until_s)
    return world, checks


def run_until(world: World, checks: Checks, until_s: int) -> None:
    while world.next_us() <= until_s * 1_000_000:
        checks.fold(world, happen(world))


def liveness(checks: Checks) -> list[Finding]:
    return [finding for finding in checks.findings if finding.property == "liveness"]


def silenced[A, B](rule: Judgement[A, B]) -> Judgement[A, B]:
    """Return the rule with its last clause replaced by one that always fails."""
    never: Clause[A, B] = Clause(rule.clauses[-1].name, "5.2", "", lambda one, other: False, "", "")
    return with_clause(rule, never)


NOBODY_WINS: Final = replace(RAFT, wins_election=silenced(RAFT.wins_election))
NOBODY_COMMITS: Final = replace(RAFT, may_commit=silenced(RAFT.may_commit))


@pytest.mark.parametrize("preset", TIMINGS)
@pytest.mark.slow
def test_undisturbed_cluster_elects_and_commits_with_every_preset(preset: str) -> None:
    text = f"cluster S1 S2 S3 S4 S5 timing={preset}\nrun until leader != none\nclient c1 put x 1\nrun 30s"
    assert verdicts(text) == {"L-1": "held", "L-2": "held", "L-3": NEVER_HELD}


@pytest.mark.slow
@pytest.mark.parametrize(
    "disturbance",
    [
        "crash S1\ncrash S2\ncrash S3",
        "partition S1 S2 | S3 S4 | S5",
        "cut S1-S2\ncut S3-S4\ncut S1-S5\ncut S2-S5",
        "set network=manual",
        "set timers=manual",
        "set loss=10%",
        "set latency=150ms",
        "clock S2 rate=1.5",
        "pause S1\npause S2\npause S3",
    ],
)
def test_premise_never_holds_for_a_disturbed_cluster(disturbance: str) -> None:
    assert set(verdicts(f"cluster S1 S2 S3 S4 S5\n{disturbance}\nrun 60s").values()) == {NEVER_HELD}


def test_connected_majority_satisfies_the_premise() -> None:
    assert verdicts("cluster S1 S2 S3 S4 S5\ncrash S4\npartition S1 S2 S3 | S5\nrun 5s")["L-1"] == "held"


def test_disruptive_server_voids_the_premise_unless_pre_vote_is_on() -> None:
    # S5 can only reach S1, and keeps starting elections (dissertation 4.2.3).
    partial = "cut S5-S2\ncut S5-S3\ncut S5-S4\nrun 20s"
    assert verdicts(f"cluster S1 S2 S3 S4 S5\n{partial}")["L-1"] == NEVER_HELD
    settled = "pre_vote=on check_quorum=on leader_stickiness=on"
    assert verdicts(f"cluster S1 S2 S3 S4 S5 {settled}\n{partial}")["L-1"] == "held"


@pytest.mark.slow
def test_star_topology_elects_a_leader_with_pre_vote_and_check_quorum() -> None:
    star = "\n".join(f"cut S{one}-S{other}" for one in range(2, 6) for other in range(one + 1, 6))
    held = verdicts(f"cluster S1 S2 S3 S4 S5 pre_vote=on check_quorum=on\n{star}\nrun 60s")
    assert held == {"L-1": NEVER_HELD, "L-2": NEVER_HELD, "L-3": "held"}
    assert set(verdicts(f"cluster S1 S2 S3 S4 S5\n{star}\nrun 60s").values()) == {NEVER_HELD}


def test_failure_to_elect_is_reported_with_its_times(transcript) -> None:
    _, checks = run_under(NOBODY_WINS, "cluster S1 S2 S3", until_s=40)
    assert checks.liveness["L-1"] == "violated"
    transcript.add(*(finding.says for finding in liveness(checks)))
    assert liveness(checks)[0].servers == (1, 2, 3)


def test_fault_restarts_the_deadline() -> None:
    # No candidate can win, but a crash or restart every 15 seconds keeps resetting the deadline.
    world, checks = run_under(NOBODY_WINS, "cluster S1 S2 S3 S4 S5", until_s=15)
    for beat, act in enumerate((Crash(5), Restart(5)) * 4, 2):
        checks.fold(world, carry_out(world, act, world.time_us))
        run_until(world, checks, until_s=15 * beat)
    assert not liveness(checks)
    run_until(world, checks, until_s=15 * 11)
    assert len(liveness(checks)) == 1


def test_entry_that_never_commits_is_reported(transcript) -> None:
    _, checks = run_under(NOBODY_COMMITS, "cluster S1 S2 S3", until_s=10)
    assert checks.liveness["L-1"] == "held"
    assert checks.liveness["L-2"] == "violated"
    transcript.add(liveness(checks)[0].says)


def test_copy_has_equal_but_independent_verdicts() -> None:
    world, checks = run_under(RAFT, "cluster S1 S2 S3", until_s=2)
    twin = checks.copy()
    assert twin.liveness == checks.liveness == {"L-1": "held", "L-2": "held", "L-3": NEVER_HELD}
    assert twin.liveness is not checks.liveness
    assert not liveness(twin)
    assert world.position > 0
