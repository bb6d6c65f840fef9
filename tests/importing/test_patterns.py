"""Tests for reading free-form logs with patterns, and for the suggested patterns."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from raft_core.observe.observation import LogError
from raft_core.observe.observed import Observed
from raft_core.observe.pattern import PatternError, pattern_from
from raft_core.observe.read import read_runs
from raft_core.observe.verdict import build_verdict, judged
from tests.importing.logs import name_events
from tests.importing.services import report

LAB = r"""
Test (3A): election after network failure ...
2024/02/03 12:00:01 [S0 T0] started
2024/02/03 12:00:01 [S1 T1] starting election
2024/02/03 12:00:01 [S0 T1] voted for S1
2024/02/03 12:00:02 [S1 T1] became leader
2024/02/03 12:00:03 [S2 T2] starting election
--- FAIL: TestReElection3A (10.01s)
"""
ETCD = r"""
2022-01-01 10:00:00.000001 I | raft: a1 is starting a new election at term 58
2022-01-01 10:00:00.000002 I | raft: a1 became candidate at term 59
2022-01-01 10:00:01.000005 I | raft: c3 [logterm: 58, index: 20, vote: 0] rejected MsgVote from a1 at term 59
"""


def run_of(text: str, *pattern: str) -> Observed:
    (run,) = read_runs(text, pattern_from("\n".join(pattern))).runs
    return judged(run)


def says(text: str, *pattern: str) -> str:
    with pytest.raises(LogError) as error:
        run_of(text, *pattern)
    return str(error.value)


def last_states(run: Observed) -> dict[str, tuple[int, str]]:
    world = list(run.play())[-1].world
    return {
        name: (world.server(number).node.current_term, world.server(number).node.role_name)
        for name, number in run.servers.items()
    }


def test_debug_output_is_read_with_several_expressions() -> None:
    pattern = (r"\[S(?<node>\d+) T(?<term>\d+)\]", "became (?<role>leader)", "(?P<candidate>starting election)")
    run = run_of(LAB, *pattern, r"voted for S(?<vote>\d)", "^(?<time>[0-9/]+ [0-9:]+)")
    assert last_states(run) == {"0": (1, "follower"), "1": (1, "leader"), "2": (2, "candidate")}
    assert (run.form, run.title, run.now_us) == ("own pattern", "Test (3A): election after network failure", 2_000_000)
    assert run.findings == []


def test_two_leaders_are_reported_in_a_plain_text_log(transcript) -> None:
    text = LAB + "2024/02/03 12:00:04 [S2 T1] became leader\n"
    run = run_of(text.replace("[S2 T2]", "[S2 T1]"), r"\[S(?<node>\d+) T(?<term>\d+)\]", "became (?<role>leader)")
    assert run.findings[0].property == "election_safety"
    transcript.add(build_verdict(run).findings[0])


def test_properties_without_data_are_skipped() -> None:
    run = run_of(
        "S1 leads T1, commit 5\nS1 leads T1, commit 4\n", r"S(?<node>\d)", r"T(?<term>\d)", r"commit (?<commit>\d)"
    )
    assert run.findings == []
    assert set(run.judged) == {"monotonic_term"}


def test_json_fields_can_be_mapped_by_path() -> None:
    entries = [{"Term": 0, "Command": None}, {"Term": 1, "Command": "x 1"}]
    line = {"me": 3, "state": {"currentTerm": 2, "role": 2, "log": entries, "votedFor": -1}, "msg": "hello"}
    pattern = ("node = me", "term = state.currentTerm", "role = state.role", "role 2 = candidate", "log = state.log")
    run = run_of(json.dumps(line), *pattern, "vote = state.votedFor")
    world = list(run.play())[-1].world
    node = world.server(1).node
    assert (list(run.servers), node.current_term, node.role_name) == (["3"], 2, "candidate")
    assert [(entry.term, entry.words) for entry in node.log.entries(1, 9)] == [(1, "x 1")]


def test_go_formatted_logs_and_single_entries_are_parsed() -> None:
    whole = run_of(
        "S1 [{Term:0 Command:<nil>} {Term:1 Command:7} {Term:2 Command:x 1}]", r"S(?<node>\d) (?<log>\[.*\])"
    )
    single = run_of(
        "S1 T1 puts 7 at 1\nS1 T2 puts x 1 at 2", r"S(?<node>\d) T(?<term>\d) puts (?<command>.*) at (?<index>\d)"
    )
    for run in (whole, single):
        log = list(run.play())[-1].world.server(1).node.log
        assert [(entry.term, entry.words) for entry in log.entries(1, 9)] == [(1, "7"), (2, "x 1")]


def test_sent_and_received_messages_are_matched() -> None:
    text = "S1 sends RequestVoteArgs to S2\nS2 gets RequestVote from S1\n"
    pattern = (r"^S(?<node>\d)", r"sends (?<send>\w+) to S(?<to>\d)", r"gets (?<receive>\w+) from S(?<from>\d)")
    assert name_events(*run_of(text, *pattern).play()) == ["MessageSent", "MessageDelivered"]


def test_shiviz_group_names_are_accepted() -> None:
    run = run_of('n1 {"n1":1} became leader', r"(?<host>\S*) (?<clock>{.*}) (?<event>.*)", "(?<leader>became leader)")
    assert last_states(run) == {"n1": (0, "leader")}


def test_suggested_pattern_reads_plain_text_log() -> None:
    with pytest.raises(LogError) as error:
        read_runs(LAB)
    assert error.value.wants_pattern
    run = run_of(LAB, *error.value.pattern)
    assert "candidate" in [role for _, role in last_states(run).values()]
    assert run.findings == []


def test_etcd_text_log_shows_who_denied_the_vote(transcript) -> None:
    """Diagnose a log like the one in etcd issue 13346, whose author asks why no leader is elected."""
    transcript.add(*report(ETCD))


def test_field_mapping_is_suggested_for_unknown_json() -> None:
    with pytest.raises(LogError) as error:
        read_runs('{"server":1,"raft":{"currentTerm":2,"state":"Leader"},"msg":"hello"}')
    assert list(error.value.pattern) == ["node = server", "term = raft.currentTerm", "role = raft.state"]


def test_log_without_server_names_gets_advice(transcript) -> None:
    with pytest.raises(LogError) as error:
        read_runs("hello\nworld")
    assert (error.value.wants_pattern, list(error.value.pattern)) == (True, [])
    transcript.add(error.value.says)


@pytest.mark.parametrize("line", [r"S(?<nod>\d)", r"S(?<node>\d", r"S\d", r"T(?<term>\d)", "nod = id"])
def test_invalid_pattern_is_reported(line, transcript) -> None:
    with pytest.raises(PatternError) as error:
        pattern_from(line)
    transcript.add(str(error.value))


def test_invalid_value_is_reported_with_line_and_advice(transcript) -> None:
    text, node = "S1 is 2\nS1 is 1\n", r"S(?<node>\d)"
    for field in (r"is (?<role>\d)", r"(?<to>1) is (?<send>\d)", r"(?<term>is)", r"(?<time>is)"):
        transcript.add(says(text, node, field))
    transcript.add(says(text, r"X(?<node>\d)"))


def test_command_accepts_the_pattern_that_it_suggested(import_log, transcript) -> None:
    code, out, err = import_log(LAB)
    assert code == 2
    Path("pattern").write_text("".join(f"{line}\n" for line in out.splitlines() if line.startswith("    ")), "utf-8")
    code, out, _ = import_log(LAB, "--pattern-file", "pattern")
    assert code == 0
    transcript.add(err, out)
    assert import_log(LAB, "--pattern", r"S(?<node>\d)", "--pattern", r"T(?<term>\d)")[0] == 0
    assert import_log(LAB, "--pattern", r"S(?<nod>\d)")[0] == 2
