"""Tests for findings about membership, snapshots, leases, votes and replicas."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import pytest

from raft_core.check import Checks, Finding
from raft_core.event import Event, RoleChanged
from raft_core.explain import Clause, choosing, with_clause
from raft_core.explore import run_schedule
from raft_core.node import Node
from raft_core.quorum import Tally
from raft_core.rules import RAFT, Rules
from raft_core.script import parse
from raft_core.script.run import run
from raft_core.sim.intervention import Intervention, InvokeClient, carry_out
from raft_core.sim.setup import initial_world
from raft_core.sim.step import BY_TIMER, Cause, Step, happen
from raft_core.sim.world import World

STEPS: Final = 120
BY_HAND: Final = "cluster S1 S2 S3 network=manual timers=manual fsync=0us"
LEASED: Final = """leader_stickiness=on
    timeout S1
    deliver S1>S2 RequestVote; deliver S2>S1 RequestVoteReply
    settle; heartbeat S1; settle"""
"""The end of a `cluster` line, and the steps after which S1 has a lease."""


def play(rules: Rules, *acts: Intervention, servers: str = "S1 S2 S3") -> tuple[World, Checks]:
    """Run a cluster with custom rules: elect a leader, then apply each intervention and run further."""
    world = initial_world(parse(f"cluster {servers} seed=1").scenario, lambda _: rules)
    checks = Checks(world)
    for act in (None, *acts):
        if act is not None and act.refusal(world) is None:
            checks.fold(world, carry_out(world, act, world.time_us))
        for _ in range(STEPS):
            world.next_us()
            checks.fold(world, happen(world))
    return world, checks


def says(text: str, name: str) -> list[str]:
    """Run a script and return the messages of its findings for one property."""
    outcome = run(parse(text))
    assert outcome.passed, outcome.transcript[-3:]
    return words(outcome.session.checks(outcome.branch).findings, name)


def words(findings: list[Finding], name: str) -> list[str]:
    return [finding.says for finding in findings if finding.property == name]


def test_leader_that_fails_to_commit_is_reported(transcript) -> None:
    never = Clause[Node, Tally]("majority", "5.3", "", lambda node, tally: False, "", "")
    may_commit = with_clause(RAFT.may_commit, never)
    _, checks = play(replace(RAFT, may_commit=may_commit), InvokeClient("c1", "put", "x", "1"))
    transcript.add(words(checks.findings, "commit_backing")[0])
    assert not play(RAFT, InvokeClient("c1", "put", "x", "1"))[1].findings


def test_replica_that_loses_a_session_is_reported(transcript) -> None:
    forgets = choosing(RAFT.forgets_sessions, lambda node, _: ("c1",) if node.id == 3 else (), "{value}")
    _, checks = play(
        replace(RAFT, forgets_sessions=forgets), *[InvokeClient("c1", "put", "x", str(n)) for n in range(3)]
    )
    transcript.add(*words(checks.findings, "state_machine_safety"))


def test_server_that_differs_from_its_earlier_state_is_named_once(transcript) -> None:
    text = """
        cluster S1 S2 S3 seed=7 variant=votes_for_any_log
        timeout S1
        run until S1.commit = 1 and converged
        isolate S3; client c1 put a7 1; run until S2.kv.a7 = 1
        partition S1 | S2 S3; run until S3.role = leader
        heal; run until S1.log = S3.log and S2.log = S3.log
        timeout S1; run until S1.role = leader
        client c1 put b 2; run until S2.kv.b = 2
        crash S1; restart S1; run 3s
    """
    transcript.add(*says(text, "state_machine_safety"))


def test_consecutive_configurations_must_have_overlapping_majorities(transcript) -> None:
    text = f"""{BY_HAND} variant=changes_many_at_once
        timeout S3
        deliver S3>S1 RequestVote; deliver S1>S3 RequestVoteReply
        settle; heartbeat S3; settle
        reconfigure S2 S3 S4
        deliver S3>S2 AppendEntries
        crash S3
        timeout S2
        deliver S2>S4 RequestVote; deliver S4>S2 RequestVoteReply
        settle; heartbeat S2; settle
        expect S2.commit = 3
    """
    transcript.add(*says(text, "configuration"))


@pytest.mark.parametrize(
    ("old", "new", "is_legal"),
    [
        ("candidate", "leader", True),
        ("leader", "follower", True),
        ("pre_candidate", "candidate", True),
        ("follower", "leader", False),
        ("pre_candidate", "leader", False),
        ("leader", "candidate", False),
    ],
)
def test_roles_change_as_in_figure_4(old: str, new: str, is_legal: bool) -> None:
    world = initial_world(parse("cluster S1 S2 S3").scenario, lambda _: RAFT)
    checks = Checks(world)
    events: list[Event] = [RoleChanged(1, old, new, 1)]
    checks.fold(world, Step(1, 0, Cause(BY_TIMER, 1, 0), events))
    assert (checks.findings == []) == is_legal


def test_election_with_votes_never_cast_is_reported(transcript) -> None:
    text = f"""{BY_HAND} variant=counts_old_votes
        timeout S1
        deliver S1>S2 RequestVote
        timeout S1
        deliver S2>S1 RequestVoteReply
        expect violated.election_safety
    """
    transcript.add(*says(text, "election_safety"))


def test_vote_lost_in_a_crash_is_reported(transcript) -> None:
    text = f"""{BY_HAND} variant=forgets_vote
        timeout S1
        deliver S1>S3 RequestVote
        crash S3; restart S3
        deliver S1>S3 RequestVote all
        timeout S2
        deliver S2>S3 RequestVote
        expect violated.one_vote_per_term
    """
    transcript.add(*says(text, "one_vote_per_term"))


def test_election_during_an_unused_lease_is_reported(transcript) -> None:
    stands = """
        run 160ms
        heartbeat S1
        deliver S1>S3 AppendEntries; deliver S3>S1 AppendEntriesReply
        drop S1>S2 all
        timeout S2
        deliver S2>S3 RequestVote
    """
    votes = "deliver S3>S2 RequestVoteReply; expect violated.lease_exclusion"
    transcript.add(*says(f"{BY_HAND} variant=votes_under_lease {LEASED}{stands}{votes}", "lease_exclusion"))
    assert says(f"{BY_HAND} {LEASED}{stands}expect S2.role = candidate and violations = 0", "lease_exclusion") == []


def test_manually_fired_timer_does_not_violate_a_lease() -> None:
    text = f"""{BY_HAND} {LEASED}
        run 160ms
        heartbeat S1
        deliver S1>S2 AppendEntries; deliver S2>S1 AppendEntriesReply
        drop S1>S3 all
        timeout S2
        deliver S2>S3 RequestVote; deliver S3>S2 RequestVoteReply
        expect S2.role = leader and violations = 0
    """
    assert says(text, "lease_exclusion") == []


def test_leadership_transfer_ends_the_lease() -> None:
    text = f"""{BY_HAND} {LEASED}
        transfer S2
        deliver S1>S2 TimeoutNow
        deliver S2>S3 RequestVote; deliver S3>S2 RequestVoteReply
        expect S1.role = leader and S2.role = leader and violations = 0
    """
    assert says(text, "lease_exclusion") == []


def test_risky_states_are_warnings_not_findings(transcript) -> None:
    text = """
        cluster S1 S2 S3 network=manual timers=manual
        server S1 term=3 log=1,2 commit=2
        server S2 term=3 log=1
        server S3 term=3 log=1,3
        timeout S1
        expect violations = 0
    """
    outcome = run(parse(text))
    assert outcome.passed
    checks, world = outcome.session.checks(outcome.branch), outcome.session.world(outcome.branch)
    transcript.add(*(warning.says for warning in checks.warnings(world)))
    assert checks.findings == []


def test_cluster_that_starts_from_a_snapshot_has_no_findings() -> None:
    text = """
        cluster S1 S2 S3 S4 snapshot_every=3 seed=2
        server S1 term=3 snapshot=5@3 log=3 commit=6
        server S2 term=3 snapshot=5@3 log=3
        server S3 term=3 log=1,1,2
        server S4 term=1
        client c1 append x 1
        run until c1.last = ok within 5s
        client c2 append x 2
        run until c2.last = ok within 5s
        crash S1
        run 1s
        restart S1
        run 2s
        expect S4.kv.x = 12 and S3.kv.e5 = t3 and violations = 0
    """
    assert says(text, "snapshot") == []


def test_configuration_is_known_when_compacted_in_the_same_step() -> None:
    # Index 2 adds S4 and is compacted as soon as it commits. Index 3 then needs three of four servers.
    text = f"""{BY_HAND} snapshot_every=1 max_append_entries=1
        timeout S1
        deliver S1>S2 RequestVote; deliver S2>S1 RequestVoteReply
        drop S1>S3 RequestVote
        deliver S1>S2 AppendEntries; deliver S2>S1 AppendEntriesReply
        deliver S1>S3 AppendEntries; deliver S3>S1 AppendEntriesReply
        expect S1.commit = 1
        add S4
        client c1 put x 1 to=S1
        deliver S1>S3 AppendEntries; deliver S3>S1 AppendEntriesReply
        deliver S1>S2 AppendEntries; drop S2>S1 AppendEntriesReply
        deliver S1>S2 AppendEntries; deliver S2>S1 AppendEntriesReply
        expect S1.commit = 2 and S1.snapshot = "2@1" and S1.match.S2 = 3 and violations = 0
    """
    assert says(text, "commit_backing") == []


SCHEDULES: Final = 200
BLOCKS: Final = 4


@pytest.mark.slow
@pytest.mark.parametrize("block", range(BLOCKS))
def test_correct_protocol_has_no_findings_under_membership_changes(block: int) -> None:
    seeds = range(700_000 + block * SCHEDULES // BLOCKS, 700_000 + (block + 1) * SCHEDULES // BLOCKS)
    outcomes = [run_schedule(seed, steps=300, strategy="faults") for seed in seeds]
    assert [(outcome.seed, outcome.findings) for outcome in outcomes if outcome.findings] == []
    done = {type(deed.intervention).__name__ for outcome in outcomes for deed in outcome.deeds}
    assert done >= {"ChangeMembership", "TakeSnapshot", "TransferLeadership", "InvokeClient", "Crash", "ChangeClock"}
    assert any(outcome.scenario.settings.leader_stickiness for outcome in outcomes)
