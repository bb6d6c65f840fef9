"""Tests for importing etcd's state trace, as `state_trace.go` writes it inside zap log lines."""

from __future__ import annotations

import json

import pytest

from raft_core.observe.observed import Observed
from raft_core.observe.read import read_log
from raft_core.observe.verdict import judged
from tests.importing.etcd_traces import Trace, good, message
from tests.importing.logs import name_events, replay


def play(trace: Trace) -> Observed:
    return judged(read_log(trace.text))


def test_correct_trace_is_fully_read_without_findings() -> None:
    trace = good()
    run = Observed(read_log(trace.text))
    seen = list(run.play())
    assert run.form == "etcd's state trace"
    assert len(seen) == len(trace.lines)
    assert run.findings == []
    one, two, three = (server.node for server in seen[-1].world.members())
    assert (two.role_name, two.current_term, two.commit_index) == ("leader", 2, 5)
    terms = [[entry.term for entry in node.log.entries(1, 9)] for node in (one, two, three)]
    assert terms == [[1, 1, 1, 2, 2], [1, 1, 1, 2, 2], [1, 1, 1, 2]]
    assert one.log.entry(5) is two.log.entry(5)
    assert one.leader_id == 2
    assert seen[-1].step.time_us == pytest.approx(1_000 * (len(trace.lines) - 1), abs=10)


def test_messages_are_tracked_except_those_to_self() -> None:
    kinds = name_events(*replay(good().text))
    assert kinds.count("MessageSent") == 8
    assert kinds.count("MessageDelivered") == 7, "the last one is still in the air"
    assert "MessageDropped" not in kinds


def test_conflicting_entries_are_replaced() -> None:
    trace = good()
    trace.event("Replicate", "2")
    trace.event("SendAppendEntriesResponse", "2", message("MsgAppResp", 2, "2", "2", index=6), log=6)
    trace.elect("1", "3", 3)
    trace.replicate("1", "3", 5, 2, entries=2)
    trace.replicate("1", "2", 6, 2)
    run = play(trace)
    assert [entry.term for entry in run.end.server(2).node.log.entries(4, 9)] == [2, 2, 3]
    assert run.findings == []


def test_two_leaders_in_a_term_are_reported() -> None:
    trace = good()
    trace.event("BecomeCandidate", "1", term=2, vote="1", role="StateCandidate")
    trace.event("BecomeLeader", "1", role="StateLeader")
    assert [finding.property for finding in play(trace).findings] == ["election_safety"]


def test_commit_without_majority_is_reported_unless_configuration_changes() -> None:
    trace = Trace()
    trace.elect("2", "3", 2)
    trace.event("Commit", "2", commit=4)
    assert [finding.property for finding in play(trace).findings] == ["commit_backing"]
    trace.event("ChangeConf", "2")
    assert "commit_backing" not in play(trace).judged
    assert play(trace).findings == []


def test_second_init_state_implies_a_crash() -> None:
    trace = good()
    trace.event("InitState", "1", role="StateFollower", commit=3)
    assert name_events(replay(trace.text)[-1])[:2] == ["ServerCrashed", "ServerRestarted"]
    assert play(trace).findings == []


def test_unrelated_logger_lines_are_skipped() -> None:
    trace = good()
    trace.lines.insert(3, '{"level":"info","ts":1718271672.1,"caller":"raft/raft.go:800","msg":"1 is starting"}')
    assert play(trace).findings == []
    bare = [json.dumps(json.loads(line)["event"]) for line in good().lines]
    assert Observed(read_log("\n".join(bare))).form == "etcd's state trace"
