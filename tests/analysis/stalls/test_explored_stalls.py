"""Diagnoses of states from the explorer's schedules agree with their runs, and their advice works as a script."""

from collections import Counter

import pytest

from raft_core.analysis.facts.durations import timing_of
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.stalls.answer import diagnose
from raft_core.analysis.stalls.texts import Attempts, Cures
from raft_core.analysis.stalls.trial import TRIAL_TIMEOUTS
from raft_core.event import BecameLeader, CandidateIgnored, PreVoteAnswered, TransferEnded, VoteGranted, VoteRefused
from raft_core.explore import run_schedule
from raft_core.script import parse_directive
from raft_core.session import Session
from raft_core.sim.intervention import InvokeClient, Refusal

WAIT = "set timers=auto network=auto"
FOREVER = 10**15
SCHEDULES_PER_CASE = 10


def replay(seed):
    """Return the timeline of one of the explorer's schedules, and its branch."""
    schedule = run_schedule(seed)
    session, deeds = Session(schedule.scenario), {deed.position: deed.intervention for deed in schedule.deeds}
    branch = session.main
    for position in range(1, schedule.steps + 1):
        session.intervene(branch, deeds[position]) if position in deeds else session.advance(branch, FOREVER)
    return session, branch


def commits_after(script, timeline, branch, position, must_confirm=False):
    """Return whether a server applies a new write after a script, on a real branch.

    With `must_confirm`, that must happen in the write's own term, because a later leader answers no client.
    """
    fork = timeline.fork(branch, position)
    for line in filter(None, script.split("; ")):
        assert not isinstance(timeline.intervene(fork, parse_directive(line)), Refusal), line
    until_us = fork.now_us + TRIAL_TIMEOUTS * timing_of(timeline.edge(fork)).longest_timeout_us
    leaders = [server.id for server in leaders_of(timeline.edge(fork))]

    def has_applied(node):
        return node.machine.read("new") == str(node.current_term) if must_confirm else node.machine.read("new")

    while not any(has_applied(server.node) for server in timeline.edge(fork).members()):
        if leaders:
            term = str(timeline.edge(fork).server(leaders[-1]).node.current_term)
            timeline.intervene(
                fork, InvokeClient(f"c{1000 + fork.last_position}", "put", "new", term, to=leaders.pop())
            )
        elif step := timeline.advance(fork, until_us):
            leaders = [event.server for event in step.events if isinstance(event, (BecameLeader, TransferEnded))]
        else:
            return False
    return True


def check_election(attempt, events):
    """Compare an attempt with the voters' own events."""
    is_vote = attempt.says.key == Attempts.votes.key
    kinds = (VoteGranted, VoteRefused, CandidateIgnored) if is_vote else PreVoteAnswered
    asked = (attempt.server, attempt.says.values["term"])
    decisions = [event for event in events if isinstance(event, kinds) and (event.candidate, event.term) == asked]
    for response, server in [(each, server) for each in attempt.responses for server in each.servers]:
        own = [event for event in decisions if event.server == server]
        grants = {getattr(event, "granted", isinstance(event, VoteGranted)) for event in own}
        if response.result != "unheard":
            assert (response.result != "refused") in grants
        elif is_vote:
            assert not grants


def check_schedule(seed):
    """Check the stalls of a schedule, and count their kinds."""
    (session, branch), seen = replay(seed), Counter()
    timeline = session.timeline
    for position in range(20, branch.last_position, 37):
        world, diagnosis = timeline.world(branch, position), diagnose(session, branch, position)
        if not diagnosis.is_stalled:
            assert commits_after(WAIT, timeline, branch, position), (seed, position)
            continue
        assert diagnosis.cures, (seed, position)
        for cure in diagnosis.cures:
            assert commits_after(cure.script, timeline, branch, position), (seed, position, cure)
        if any(caveat.key == Cures.waiting_fails.key for caveat in diagnosis.caveats):
            assert not commits_after(WAIT, timeline, branch, position, must_confirm=True), (seed, position)
        for attempt in diagnosis.attempts:
            if "term" in attempt.says.values:
                check_election(attempt, [event for step in branch.steps[:position] for event in step.events])
        changed = any(server.node.configuration_index for server in world.members())
        seen.update(stalls=1, lasting=len(diagnosis.caveats), pre_vote=world.settings.pre_vote, changed=changed)
    return seen


@pytest.mark.slow
@pytest.mark.ci_sample("0", "10")
@pytest.mark.parametrize("first", range(0, 1_200, SCHEDULES_PER_CASE))
def test_diagnosis_agrees_with_the_run_and_its_cures_work(first):
    assert sum(check_schedule(seed)["stalls"] for seed in range(first, first + SCHEDULES_PER_CASE)) > 0
