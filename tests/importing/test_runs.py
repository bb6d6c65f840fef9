"""Tests for logs mixed with test runner output, where each test is a separate run."""

from __future__ import annotations

import json

import pytest

from raft_core.observe.read import LogFile, read_runs
from raft_core.observe.verdict import RunVerdict, build_verdict, judged, reading_notes
from tests.importing.logs import CLUSTER, GOOD, Line, text_of


def election(leader: str, term: int = 1, nodes: str = "012") -> list[str]:
    """Return the lines of a correct election, as the Go example in the docs prints them."""
    rest = [node for node in nodes if node != leader]
    return [
        json.dumps({"node": leader, "term": term, "role": "candidate", "vote": leader}),
        *[json.dumps({"node": node, "term": term, "role": "follower", "vote": leader}) for node in rest],
        json.dumps({"node": leader, "role": "leader"}),
    ]


PASSED = "  ... Passed --   3.1  3   60   15000    0"
FIRST = ["Test (3A): initial election (reliable network)...", *election("0"), PASSED]
SECOND = ["Test (3A): election after network failure ...", *election("1"), PASSED]
END = ["PASS", "ok  \t6.5840/raft\t0.002s"]


def verdicts(*lines: str, **options: bool) -> list[RunVerdict]:
    return [build_verdict(judged(run)) for run in read_runs("\n".join(lines), **options).runs]


def list_findings(verdict: RunVerdict) -> list[str]:
    """Return the line and the property of each finding."""
    return [": ".join(finding.split(": ")[:2]) for finding in verdict.findings]


def headings(*lines: str) -> list[str]:
    return [verdict.heading for verdict in verdicts(*lines)]


def test_runner_lines_are_skipped_and_counted(transcript) -> None:
    file = read_runs("\n".join([*FIRST, *END]))
    (run,) = file.runs
    assert (len(run.lines), file.passed_over) == (4, 4)
    transcript.add(*reading_notes(file))


def test_each_test_is_a_separate_run(transcript) -> None:
    first, second = verdicts(*FIRST, *SECOND, *END)
    assert (first.findings, first.lines) == ([], second.lines)
    transcript.add(first.heading, second.heading, *first.lines)


def test_findings_do_not_carry_over_to_the_next_test(transcript) -> None:
    second_leader = json.dumps({"node": "2", "term": 1, "role": "leader", "vote": "2"})
    first, second = verdicts(*FIRST[:-1], second_leader, PASSED, *SECOND, *END)
    assert "line 6: election_safety" in list_findings(first)
    assert second.findings == []
    transcript.add(*first.findings)


def test_startup_lines_before_a_title_belong_to_that_test() -> None:
    made = [json.dumps({"node": node, "start": True, "term": 0}) for node in "012"]
    assert headings(*made, *FIRST, *made, *SECOND) == [
        "Test (3A): initial election (reliable network), lines 1 to 8",
        "Test (3A): election after network failure, lines 10 to 17",
    ]


@pytest.mark.parametrize(
    ("title", "named"),
    [
        ("=== RUN   TestReElection3A", "TestReElection3A"),
        ("---- elects_again stdout ----", "elects_again"),
        ("_________ test_elects_again _________", "test_elects_again"),
    ],
)
def test_titles_of_other_runners_are_recognized(title: str, named: str) -> None:
    assert headings(*FIRST, title, *election("1")) == [
        "Test (3A): initial election (reliable network), lines 2 to 5",
        f"{named}, lines 8 to 11",
    ]


def test_subtest_continues_the_run_of_its_parent() -> None:
    lines = ["=== RUN   TestRaft", *election("0"), "=== RUN   TestRaft/again", *election("1", term=2)]
    assert headings(*lines) == ["TestRaft, lines 2 to 10"]


def test_go_test_json_output_gives_the_same_result() -> None:
    wrapped = [json.dumps({"Action": "output", "Output": f"{line}\n"}, separators=(",", ":")) for line in FIRST]
    assert [verdict.lines for verdict in verdicts(*wrapped)] == [verdict.lines for verdict in verdicts(*FIRST)]


def test_logger_prefix_is_ignored() -> None:
    lines = [f"2024/02/03 12:00:01 {line}" for line in election("0")]
    assert verdicts(*lines)[0].sums_up == verdicts(*FIRST)[0].sums_up


def test_unmarked_cluster_reset_starts_a_new_run(transcript) -> None:
    file = read_runs("\n".join([*election("0"), *election("1")]))
    assert [judged(run).findings for run in file.runs] == [[], []]
    transcript.add(*reading_notes(file))


def test_one_run_option_disables_splitting() -> None:
    (verdict,) = verdicts(*election("0"), *election("1"), is_one_run=True)
    assert any("one_vote_per_term" in finding for finding in verdict.findings)


def test_double_vote_in_first_term_does_not_start_a_new_run(transcript) -> None:
    said: list[Line] = [
        {"node": "0", "term": 1, "role": "candidate", "vote": "0"},
        {"node": "1", "term": 1, "role": "follower", "vote": "0"},
        {"node": "2", "term": 1, "role": "candidate", "vote": "2"},
        {"node": "1", "term": 1, "role": "follower", "vote": "2"},
        {"node": "0", "term": 1, "role": "leader", "vote": "0"},
        {"node": "2", "term": 1, "role": "leader", "vote": "2"},
    ]
    (verdict,) = verdicts(*text_of(*said).splitlines())
    assert "line 4: one_vote_per_term" in list_findings(verdict)
    transcript.add(*verdict.findings)


def test_one_server_losing_its_term_does_not_start_a_new_run() -> None:
    (verdict,) = verdicts(*election("0"), *election("0", term=2), *election("1", nodes="1"), *election("2", term=3))
    assert any("monotonic_term" in finding for finding in verdict.findings)


def test_cluster_line_starts_a_new_run() -> None:
    assert len(verdicts(*text_of(*GOOD, *GOOD, CLUSTER).splitlines())) == 2


def test_concatenated_per_node_files_are_one_run() -> None:
    files = [[CLUSTER, *[line for line in GOOD if line.get("node") == node]] for node in ("n1", "n2")]
    (verdict,) = verdicts(*[line for file in files for line in text_of(*file).splitlines()])
    assert verdict.sums_up == verdicts(*text_of(*GOOD).splitlines())[0].sums_up


def test_truncated_last_line_is_skipped() -> None:
    file: LogFile = read_runs("\n".join([*election("0"), '{"node":"1","te']))
    assert len(file.runs[0].lines) == 4


def test_other_loggers_are_skipped_before_and_after_the_log() -> None:
    zap = '{"level":"info","ts":1,"msg":"starting"}'
    file = read_runs("\n".join([zap, *election("0"), zap]))
    assert (file.runs[0].form, file.passed_over) == ("JSON lines", 2)


def test_more_than_nine_nodes_are_checked(transcript) -> None:
    nodes = "abcdefghijklmnopq"
    second = json.dumps({"node": "q", "term": 1, "role": "leader", "vote": "q"})
    (good,) = verdicts(*election("a", nodes=nodes))
    (bad,) = verdicts(*election("p", nodes=nodes), second)
    assert good.findings == []
    assert "line 19: election_safety" in list_findings(bad)
    transcript.add(*bad.findings)
