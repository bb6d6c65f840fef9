"""Tests for the replay of imported logs, and the findings reported for each kind of fault."""

from __future__ import annotations

import pytest

from raft_core.observe.observed import JUDGED
from raft_core.observe.verdict import build_verdict
from raft_core.sim.world import World
from tests.importing.logs import (
    CLUSTER,
    GOOD,
    Line,
    ask,
    broken,
    entry,
    got,
    log,
    name_events,
    observed,
    replay,
    text_of,
)

ELECTED: tuple[Line, ...] = (
    CLUSTER,
    {"node": "n1", "term": 1, "role": "candidate", "vote": "n1"},
    {"node": "n2", "term": 1, "vote": "n1"},
    {"node": "n1", "role": "leader", "log": log(1, entry(1, "put x 1"))},
    {"node": "n2", "log": log(1, entry(1, "put x 1"))},
)
COMMITTED: tuple[Line, ...] = (*ELECTED, {"node": "n1", "commit": 1})


def stand(node: str, term: int) -> Line:
    return {"node": node, "term": term, "role": "candidate", "vote": node}


FAULTS = {
    "two leaders": ([*ELECTED, stand("n3", 1), {"node": "n3", "role": "leader"}], "election_safety"),
    "a vote is lost in a restart": (
        [*ELECTED, {"node": "n2", "start": True, "term": 1, "vote": None}, {"node": "n2", "vote": "n3"}],
        "one_vote_per_term",
    ),
    "a leader lacks a committed entry": (
        [*COMMITTED, stand("n3", 2), {"node": "n3", "role": "leader", "log": log(1, entry(2, "put x 2"))}],
        "leader_completeness",
    ),
    "two commands at one index": (
        [*COMMITTED, {"node": "n2", "log": log(1, entry(1, "put x 9")), "commit": 1}],
        "log_matching state_machine_safety",
    ),
    "a commit without copies": ([*ELECTED[:-1], {"node": "n2", "log": log(1)}, COMMITTED[-1]], "commit_backing"),
    "an old entry is committed by counting": (
        [*ELECTED, {"node": "n1", "role": "follower"}, stand("n1", 2), {"node": "n1", "role": "leader"}, COMMITTED[-1]],
        "own_term_commit",
    ),
    "a leader truncates its log": ([*ELECTED, {"node": "n1", "log": log(1)}], "leader_append_only"),
    "a leader becomes a candidate": ([*ELECTED, stand("n1", 2)], "leader_term"),
    "a term decreases": ([*ELECTED, {"node": "n2", "term": 0}], "monotonic_term"),
    "a commit index decreases": ([*COMMITTED, *({"node": "n2", "commit": n} for n in (1, 0))], "monotonic_commit"),
    "a commit index exceeds the log": ([*COMMITTED, {"node": "n2", "commit": 7}], "monotonic_commit"),
}


def worlds(*lines: Line) -> list[World]:
    return [seen.world for seen in replay(text_of(*lines))]


def test_correct_run_has_no_findings() -> None:
    run = observed(*GOOD)
    assert run.findings == []
    assert run.judged == JUDGED


def test_final_world_matches_the_log() -> None:
    last = worlds(*GOOD)[-1]
    n1, n2, n3 = (server.node for server in last.members())
    assert (n1.role_name, n1.current_term, n1.commit_index, n1.last_applied) == ("leader", 1, 2, 2)
    assert (n2.role_name, n2.voted_for_name, n2.leader_id) == ("follower", "S1", 1)
    assert (n3.role_name, n3.current_term) == ("follower", 0)
    assert n1.machine.values == {"x": "1"}
    assert n1.log.entry(2) is n2.log.entry(2)


def test_messages_are_in_flight_between_send_and_receive_lines() -> None:
    steps = worlds(*GOOD)
    flying = [[(flight.message.type_name, flight.deliver_at_us) for flight in world.flights()] for world in steps]
    assert flying[0] == [("RequestVote", 20_000), ("RequestVote", -1)]
    assert ("RequestVoteReply", 40_000) in flying[1]
    assert ("RequestVote", 20_000) not in flying[1]


def test_candidate_counts_received_votes() -> None:
    events = [event for seen in replay(text_of(*GOOD)) for event in seen.step.events]
    (led,) = [event for event in events if type(event).__name__ == "BecameLeader"]
    assert getattr(led, "votes", None) == [1, 2]


@pytest.mark.parametrize("name", FAULTS)
def test_a_fault_is_reported_with_its_line(name, transcript):
    lines, properties = FAULTS[name]
    run = observed(*lines)
    assert " ".join(dict.fromkeys(finding.property for finding in run.findings)) == properties
    transcript.add(*build_verdict(run).findings)


def test_restart_is_not_a_violation() -> None:
    crash: Line = {"node": "n1", "stop": True}
    back: Line = {"node": "n1", "start": True, "role": "follower"}
    assert broken(*COMMITTED, crash, back, {"node": "n1", "commit": 1}) == []
    # A killed process logs no stop line.
    assert broken(*COMMITTED, back, {"node": "n1", "commit": 1}) == []


def test_reported_applied_index_is_checked() -> None:
    applied = [{**line, "applied": line["commit"]} if "commit" in line else line for line in COMMITTED]
    assert broken(*applied) == []
    assert broken(*applied, {"node": "n1", "applied": 1}, {"node": "n2", "commit": 1, "applied": 2}) == ["apply_order"]


def test_snapshot_counts_as_the_entries_it_replaces() -> None:
    lines = (
        *COMMITTED,
        {"node": "n1", "snapshot": {"index": 1, "term": 1}},
        {"node": "n1", "log": log(2, entry(1, "put x 2"))},
        {"node": "n3", "term": 1, "snapshot": {"index": 1, "term": 1}, "log": log(2, entry(1, "put x 2"))},
        {"node": "n1", "commit": 2},
        {"node": "n3", "commit": 2},
    )
    assert broken(*lines) == []


def test_newer_term_without_a_role_implies_follower() -> None:
    last = worlds(*ELECTED, {"node": "n1", "term": 2})[-1]
    assert last.server(1).node.role_name == "follower"


def test_unreceived_message_is_lost_if_its_target_keeps_logging() -> None:
    beat = ask("9", "n2", "AppendEntries", entries=0)
    lines: tuple[Line, ...] = (*GOOD, {"node": "n1", "time": 0.3, "send": beat})
    later: Line = {"node": "n2", "time": 0.4}
    assert "AppendEntries" in [flight.message.type_name for flight in worlds(*lines)[-1].held]
    assert name_events(replay(text_of(*lines, later))[-2]) == ["MessageSent", "MessageDropped"]


def test_message_to_stopped_server_is_dropped() -> None:
    crash: Line = {"node": "n2", "time": 0.3, "stop": True}
    beat: Line = {"node": "n1", "time": 0.4, "send": ask("9", "n2", "AppendEntries", entries=0)}
    *_, last = replay(text_of(*GOOD, crash, beat))
    sent, dropped = last.step.events
    assert dropped.reason == "down"
    assert sent.number not in [flight.number for flight in last.world.held]


def test_lines_are_ordered_by_time_and_causality() -> None:
    shuffled = (CLUSTER, *sorted(GOOD[1:], key=lambda line: str(line["node"])))
    assert observed(*shuffled).findings == []
    assert [line.line for line in observed(*shuffled).lines] != sorted(range(2, 2 + len(GOOD[1:])))
    # The clock of n2 is 100 ms behind.
    late = [{**line, "time": line["time"] - 0.1} if line.get("node") == "n2" else line for line in GOOD]
    assert observed(*late).findings == []


def test_messages_without_ids_are_matched_by_type_source_and_target() -> None:
    def bare(line: Line) -> Line:
        def letters(field: object) -> object:
            if isinstance(field, list):
                return [letters(each) for each in field]
            return {key: value for key, value in field.items() if key != "id"} if isinstance(field, dict) else field

        return {key: letters(value) if key in ("send", "receive") else value for key, value in line.items()}

    run = observed(*[bare(line) for line in GOOD])
    assert run.findings == []
    steps = [seen.step for seen in replay(text_of(*[bare(line) for line in GOOD]))]
    assert [step.cause.position for step in steps if step.cause.flight is not None] == [1, 2, 3, 4]


def test_duplicate_and_unsent_messages_are_accepted() -> None:
    twice: Line = {"node": "n1", "time": 0.5, "receive": got("3", "n2", "RequestVoteReply", granted=True)}
    stray: Line = {"node": "n1", "time": 0.6, "receive": got("77", "n3", "AppendEntriesReply", success=False)}
    assert broken(*GOOD, twice, stray) == []


def test_unknown_commands_are_kept_as_text() -> None:
    last = worlds(*ELECTED[:-2], {"node": "n1", "log": log(1, {"term": 1, "command": 7})})[-1]
    assert last.server(1).node.log.entry(1).words == "7"


def test_cut_field_cuts_and_heals_links() -> None:
    away: Line = {"node": "n3", "cut": ["n1", "n2"]}
    apart, whole = worlds(*ELECTED, away, {"node": "n3", "cut": []})[-2:]
    assert apart.network.is_cut(1, 3)
    assert apart.network.is_cut(3, 2)
    assert not apart.network.is_cut(1, 2)
    assert whole.network.is_plain


def test_configuration_takes_effect_when_appended(transcript) -> None:
    members: Line = {"term": 1, "servers": ["n1", "n2", "n3", "n4"]}
    joins = (
        {"node": "n4", "start": True},
        {"node": "n1", "log": log(2, members)},
        {"node": "n2", "log": log(2, members)},
    )
    run = observed(*ELECTED, *joins, {"node": "n1", "commit": 2})
    (finding,) = run.findings
    assert finding.property == "commit_backing"
    transcript.add(finding.says)
    assert run.end.server(4).node.configuration.voters == ()


def test_a_log_that_is_reported_again_after_a_snapshot_has_lost_nothing() -> None:
    appended = {"node": "n1", "log": log(2, entry(1, "put y 2"))}
    compacted = {"node": "n1", "snapshot": {"index": 1, "term": 1}}
    assert broken(*COMMITTED, appended, compacted | {"log": log(2, entry(1, "put y 2"))}) == []
    assert "leader_append_only" in broken(*COMMITTED, appended, compacted | {"log": log(2, entry(1, "put y 3"))})


def test_a_follower_may_install_a_snapshot_of_entries_that_it_has() -> None:
    appended = [{"node": node, "log": log(2, entry(1, "put y 2"))} for node in ("n1", "n2")]
    installed = {"node": "n2", "snapshot": {"index": 1, "term": 1}}
    assert broken(*COMMITTED, *appended, installed, {"node": "n1", "commit": 2}, {"node": "n2", "commit": 2}) == []


def test_entries_are_compared_in_a_log_that_begins_with_snapshots() -> None:
    state = {"term": 1, "snapshot": {"index": 200, "term": 1}, "log": log(201, entry(1, "put x 1")), "commit": 201}
    lagging = {"node": "n3", "term": 1, "snapshot": {"index": 100, "term": 1}, "log": log(101, entry(1, "put x 0"))}
    start = CLUSTER, lagging, {"node": "n1", **state}, {"node": "n2", **state}
    assert broken(*start, {"node": "n3", "commit": 101}, {"node": "n2", "term": 2, "role": "leader"}) == []
    assert broken(*start, {"node": "n3", "term": 2, "role": "leader"}) == ["leader_completeness"]
    alone = CLUSTER, {"node": "n1", **state}, {"node": "n2", **state, "log": log(201, entry(2)), "term": 2}
    assert broken(*alone) == ["state_machine_safety"]
