"""Tests for the explanation of why a run is making no progress at the end of its log."""

from __future__ import annotations

from typing import Any

import pytest

from raft_core.observe.stuck import why_stuck
from tests.importing.logs import CLUSTER, GOOD, Line, entry, log, observed


def said(*lines: Line, cluster: Line | None = CLUSTER) -> list[str]:
    return why_stuck(observed(*([cluster] if cluster else []), *lines))


def line(node: str, term: int | None = None, role: str | None = None, **fields: Any) -> Line:
    known = {"node": node, "term": term, "role": role, **fields}
    return {name: value for name, value in known.items() if value is not None}


def one(term: int = 1) -> Line:
    return log(1, entry(term, "x 1"))


LED = (line("n1", 1, "candidate", vote="n1"), line("n2", 1, vote="n1"), line("n1", role="leader"))


def test_no_explanation_when_nothing_is_pending_or_roles_are_unknown() -> None:
    assert said(line("n1", 4), line("n2", 4)) == []
    assert why_stuck(observed(*GOOD)) == []
    assert said(*LED) == []


def test_old_term_entry_on_a_majority_is_explained() -> None:
    lines = [
        *[line(node, 1, log=one()) for node in ("n1", "n2", "n3")],
        line("n1", 3, "candidate", vote="n1"),
        *[line(node, 3, vote="n1") for node in ("n2", "n3")],
        line("n1", role="leader"),
    ]
    (sentence,) = said(*lines)
    assert sentence == (
        "Index 1 (x 1, term 1) is on n1, n2 and n3, but a leader commits by counting only entries from its own term, "
        "which is 3 (5.4.2). An entry from term 3 on a majority would commit it too."
    )
    # Once the leader has an entry of its own term, the explanation is about that entry.
    lines += [line("n1", log=log(2, entry(3, "x 2")), commit=0), line("n2", log=one())]
    assert said(*lines)[0].startswith("Index 2 (x 2, term 3) waits for 1 of n2 and n3")


def test_unreplicated_entry_lists_the_missing_servers() -> None:
    lines = [*LED, line("n1", log=one(), commit=0), line("n2", log=log(1)), line("n3", stop=True)]
    (sentence,) = said(*lines)
    assert sentence == (
        "Index 1 (x 1, term 1) waits for 1 of n2 and n3: it is known to be on n1, and a majority must have it (5.3). "
        "n2 had an empty log; n3 stopped."
    )
    assert said(*lines[:-2], line("n2", 4), line("n3", 1))[-1].endswith(
        "n2 went on to term 4 and must refuse (5.1); n3 told of no entry."
    )


def test_no_explanation_when_commits_are_not_logged() -> None:
    assert said(*LED, line("n1", log=one())) == []
    assert said(*LED, line("n1", log=one()), line("n2", log=one())) == []


def test_missed_commit_is_reported_once_the_leader_logs_again() -> None:
    lines = [*LED, line("n1", log=one(), commit=0), line("n2", log=one())]
    assert said(*lines) == []
    (sentence,) = said(*lines, line("n1", note="heartbeat"))
    assert sentence == (
        "Index 1 (x 1, term 1) is on n1 and n2, a majority, but the commitIndex of n1 is still 0 (5.3)."
    )


def test_candidate_with_outdated_log_is_explained() -> None:
    lines = [line("n2", 1, log=one()), line("n1", 5, "candidate", vote="n1"), line("n2", 5), line("n1", log=log(1))]
    (sentence,) = said(*lines)
    assert sentence == (
        "n1 is a candidate in term 5. It has 1 vote and needs 2 (5.2): n2 must refuse, with a newer "
        "last entry: term 1, index 1 (5.4.1); n3 printed nothing in term 5."
    )


def test_split_vote_lists_the_vote_counts() -> None:
    lines = [line(node, 2, "candidate", vote=node) for node in ("n1", "n2", "n3")]
    (sentence,) = said(*lines)
    assert sentence == (
        "The votes of term 2 are split: n1 has 1, n2 has 1, n3 has 1, and a leader needs 2 (5.2). Random election "
        "timeouts make that rare."
    )


def test_candidate_with_a_majority_that_does_not_lead_is_explained() -> None:
    (sentence,) = said(*LED[:2])
    assert sentence == (
        "n1 and n2 voted for n1 in term 1. That is a majority, but n1 has not reported that it leads (5.2)."
    )


@pytest.mark.parametrize(
    ("lines", "begins"),
    [
        ([line("n1", 0, "follower"), line("n2", 0)], "Nobody starts an election."),
        ([line("n1", 4, "follower"), line("n2", 4)], "Term 4 has no leader, and nobody starts an election."),
    ],
)
def test_absence_of_candidates_is_explained(lines: list[Line], begins: str) -> None:
    rule = "A server starts one when it times out without hearing from a leader (5.2)."
    assert said(*lines) == [f"{begins} {rule}"]


def test_majority_is_a_lower_bound_when_membership_is_unknown() -> None:
    (sentence,) = said(line("a", 2, "candidate"), line("b", 1), cluster=None)
    assert sentence == (
        "a is a candidate in term 2. It has 1 vote and needs at least 2 (5.2): b printed nothing in term 2."
    )


def test_no_explanation_counts_the_first_voters_after_they_have_changed() -> None:
    change = {"term": 1, "servers": ["n1", "n2"]}
    assert said(*LED, line("n1", log=log(1, change), commit=0), line("n3", log=log(1, change))) == []


def test_a_cluster_whose_servers_have_all_stopped_is_not_stuck() -> None:
    stopped = [{"node": node, "stop": True} for node in CLUSTER["cluster"]]
    assert why_stuck(observed(CLUSTER, {"node": "n1", "term": 1, "role": "leader"}, *stopped)) == []
