"""Tests for the text of findings, their deduplication, and their consistency across ways of running."""

from __future__ import annotations

from typing import Final

import pytest

from raft_core.check import PROPERTIES, Checks, Finding
from raft_core.explore import run_schedule
from raft_core.script import parse
from raft_core.script.run import run, run_silently
from raft_core.session import Session
from raft_core.sim.intervention import carry_out
from raft_core.sim.setup import initial_world
from raft_core.sim.step import happen
from raft_core.variant import VARIANTS, rules_for
from tests.variants.scripts import SCRIPTS

VIOLATORS: Final = {
    "election_safety": "votes_twice",
    "leader_append_only": "leader_drops_its_tail",
    "log_matching": "checks_index_only",
    "leader_completeness": "loses_log_tail",
    "state_machine_safety": "votes_for_any_log",
    "leader_term": "never_steps_down",
    "one_vote_per_term": "votes_twice",
    "durability": "ack_before_fsync",
    "commit_backing": "match_when_sent",
    "own_term_commit": "counts_old_terms",
    "monotonic_commit": "commit_goes_back",
    "monotonic_term": "forgets_term",
    "monotonic_match": "match_index_goes_back",
    "apply_order": "skips_in_batches",
    "configuration": "overlapping_changes",
    "snapshot": "mixes_snapshots",
    "lease_exclusion": "votes_under_lease",
    "exactly_once": "forgets_sessions",
    "linearizability": "calls_unknown_refused",
}
"""For each property, a variant whose script violates it."""


def findings_of(name: str) -> list[Finding]:
    outcome = run(parse(SCRIPTS[name].read_text(encoding="utf-8"), name))
    return outcome.session.checks(outcome.branch).findings


@pytest.mark.parametrize("name", VIOLATORS)
def test_finding_has_message_position_and_sorted_servers(name: str, transcript) -> None:
    finding = next(finding for finding in findings_of(VIOLATORS[name]) if finding.property == name)
    transcript.add(finding.says)
    assert finding.position > 0
    assert finding.servers == tuple(sorted(finding.servers))


def test_every_safety_property_has_a_violating_variant() -> None:
    # tests/own_raft covers the `program` property.
    watched = set(PROPERTIES) - {"liveness", "program"}
    assert set(VIOLATORS) == watched


@pytest.mark.parametrize("variant", VARIANTS)
@pytest.mark.slow
def test_property_is_reported_once_per_set_of_servers(variant: str) -> None:
    about = [(finding.property, finding.servers) for finding in findings_of(variant)]
    assert len(about) == len(set(about))


def in_place(seed: int, variant: str) -> list[Finding]:
    """Return the findings of a schedule as the explorer runs it, changing one world in place."""
    return list(run_schedule(seed, (variant,)).findings)


def recorded(seed: int, variant: str) -> tuple[Session, list[Finding]]:
    """Replay the schedule's interventions in a session, which keeps its worlds, and return the findings."""
    outcome = run_schedule(seed, (variant,))
    session = Session(outcome.scenario)
    branch = session.main
    for deed in outcome.deeds:
        while branch.last_position < deed.position - 1:
            due_us = session.timeline.next_due_us(branch)
            assert session.advance(branch, due_us) is not None
        session.intervene(branch, deed.intervention)
    while branch.last_position < outcome.steps:
        assert session.advance(branch, session.timeline.next_due_us(branch)) is not None
    return session, session.checks(branch).findings


@pytest.mark.slow
@pytest.mark.parametrize("variant", ["votes_twice", "ack_before_fsync", "match_when_sent", "forgets_sessions"])
def test_session_and_explorer_report_the_same_findings(variant: str) -> None:
    for seed in range(12):
        assert recorded(seed, variant)[1] == in_place(seed, variant)


def test_copied_checks_continue_like_the_original() -> None:
    outcome = run_schedule(7, ("loses_log_tail",), steps=150)
    world = initial_world(outcome.scenario, rules_for)
    checks = Checks(world)
    deeds = {deed.position: deed for deed in outcome.deeds}
    copies = [checks]
    while world.position < outcome.steps:
        deed = deeds.get(world.position + 1)
        step = carry_out(world, deed.intervention, deed.time_us) if deed is not None else happen(world)
        if world.position % 10 == 0:
            copies.append(checks.copy())
        for each in copies:
            each.fold(world, step)
    for each in copies:
        assert each.findings == list(outcome.findings)
        assert each.committed_machine.values == checks.committed_machine.values
        assert (each.elections, each.leaders_elected, each.max_term) == (
            checks.elections,
            checks.leaders_elected,
            checks.max_term,
        )
        assert each.linearizable == checks.linearizable


def test_fork_before_a_violation_has_no_findings() -> None:
    script = parse(SCRIPTS["votes_twice"].read_text(encoding="utf-8"), "votes_twice")
    outcome = run(script)
    session, last = outcome.session, outcome.branch.last_position
    broken = session.checks(outcome.branch).findings[0].position
    new_branch = session.fork(outcome.branch, broken - 1)
    assert session.checks(new_branch).findings == []
    assert session.findings(outcome.branch, broken - 1) == []
    assert session.findings(outcome.branch, last) == session.checks(outcome.branch).findings


def test_wiped_server_may_vote_again_but_election_safety_is_still_checked() -> None:
    text = """
        cluster S1 S2 S3 network=manual timers=manual fsync=0us
        timeout S1
        timeout S2
        deliver S1>S3 RequestVote
        deliver S3>S1 RequestVoteReply
        crash S3
        wipe S3
        restart S3
        deliver S2>S3 RequestVote
        deliver S3>S2 RequestVoteReply
        expect not violated.one_vote_per_term and not violated.monotonic_term
        expect violated.election_safety and violations = 1
    """
    assert run_silently(parse(text)).passed


def test_initially_committed_entries_are_known() -> None:
    text = """
        cluster S1 S2 S3
        server S1 term=2 log=1,2 commit=2
        expect committed.e1 = t1 and committed.e2 = t2 and max_term = 2
        client c1 get e2 read=log
        run until c1.last = ok within 5s
    """
    outcome = run(parse(text.replace("server S1", "server S2 term=2 log=1,2\n        server S1")))
    assert outcome.passed, outcome.transcript[-2:]
    assert outcome.session.checks(outcome.branch).linearizable == "yes"
