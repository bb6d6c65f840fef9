"""Tests for the text of findings, their deduplication, and their consistency across ways of running."""

from __future__ import annotations

from dataclasses import replace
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

WORDS: Final = {
    "election_safety": ("votes_twice", "S1 and S3 both lead term 1."),
    "leader_append_only": ("leader_drops_its_tail", "S2 leads term 2 and removed index 2 from its own log."),
    "log_matching": (
        "checks_index_only",
        (
            "S2 and S1 both hold y = 1 (term 3, index 2), but their logs differ before it. "
            "S2 has x = 1 (term 1, index 1), where S1 has x = 2 (term 2, index 1)."
        ),
    ),
    "leader_completeness": (
        "loses_log_tail",
        "S3 leads term 2 and lacks x = 1 (term 1, index 2), which was committed in term 1.",
    ),
    "state_machine_safety": (
        "votes_for_any_log",
        "S3 applied no-op (term 2, index 2), but at the same index S1 applied x = 1 (term 1, index 2).",
    ),
    "leader_term": ("never_steps_down", "S1 leads term 2, but was elected in term 1."),
    "one_vote_per_term": ("votes_twice", "S2 voted for both S1 and S3 in term 1."),
    "durability": ("ack_before_fsync", "S2 acknowledged index 2 to S1 before the entry was on disk."),
    "commit_backing": (
        "match_when_sent",
        "S1 committed index 1 too early. It was on the disk of S1, but a majority is 2 servers.",
    ),
    "own_term_commit": (
        "counts_old_terms",
        "S1, the leader of term 3, committed entry 1 from term 1 by counting copies.",
    ),
    "monotonic_commit": ("commit_goes_back", "S1's commitIndex decreased from 2 to 1."),
    "monotonic_term": ("forgets_term", "S2 restarted in term 0, but its disk had term 1."),
    "monotonic_match": ("match_index_goes_back", "S1's matchIndex for S2 decreased from 3 to 2."),
    "apply_order": ("skips_in_batches", "S1 applied index 3 right after index 0."),
    "configuration": (
        "overlapping_changes",
        "S1 appended a configuration at index 3, but the one at index 2 isn't committed yet.",
    ),
    "snapshot": (
        "mixes_snapshots",
        "S3 installed a snapshot up to index 3 with the wrong keys and values.",
    ),
    "lease_exclusion": (
        "votes_under_lease",
        "S1 answered a read under its lease as leader of term 1, while S2 leads term 2.",
    ),
    "exactly_once": (
        "forgets_sessions",
        "S2 executed “append a to x” twice, at index 2 and at index 4. It was a single request from the client.",
    ),
    "linearizability": (
        "calls_unknown_refused",
        ("c2 got an impossible answer to “read x”: no ordering of the requests on x that fits their timing gives 1."),
    ),
}
"""For each property, a variant whose script violates it, and the expected message."""


def findings_of(name: str) -> list[Finding]:
    outcome = run(parse(SCRIPTS[name].read_text(encoding="utf-8"), name))
    return outcome.session.checks(outcome.branch).findings


@pytest.mark.parametrize("name", WORDS)
def test_finding_has_message_position_and_sorted_servers(name: str) -> None:
    variant, sentence = WORDS[name]
    finding = next(finding for finding in findings_of(variant) if finding.property == name)
    assert finding.says == sentence
    assert finding.position > 0
    assert finding.servers == tuple(sorted(finding.servers))


def test_every_safety_property_has_a_violating_variant() -> None:
    # tests/own_raft covers the `program` property.
    watched = set(PROPERTIES) - {"liveness", "program"}
    assert set(WORDS) == watched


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


def test_same_seed_gives_the_same_findings() -> None:
    first, second = (run_schedule(3, ("votes_twice",)) for _ in range(2))
    assert (first.findings, first.steps, first.deeds) == (second.findings, second.steps, second.deeds)
    assert replace(first.scenario) == second.scenario
