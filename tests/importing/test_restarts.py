"""A server that restarts with less than it had stored is reported, and the violation that follows is counted."""

import json

import pytest

from app.cli import main

A, B, C = "a7a7a7a7", "b8b8b8b8", "c9c9c9c9"


def start(term, index=40, commit=30, name=A):
    state = f"term: {term}, commit: {commit}, applied: 0, lastindex: {index}, lastterm: 5"
    return [f"{name} became follower at term {term}", f"newRaft {name} [peers: [{name},{B},{C}], {state}]"]


def vote(candidate, name=A):
    cast = f"{name} [logterm: 5, index: 40, vote: 0] cast MsgVote for {candidate} [logterm: 5, index: 40] at term 8"
    return [f"{name} became follower at term 8", cast]


def two_leaders(name):
    wins = [f"{name} became candidate at term 8", f"{name} became leader at term 8"]
    return [*vote(B, name), f"raft.node: {name} elected leader {B} at term 8", *start(7, name=name), *wins]


def hashicorp(term):
    return [
        f'entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term={term}',
        f"election won: term={term} tally=2",
    ]


def tikv(says, fields):
    return f'[INFO] [raft.rs:1] ["{says}"] {fields} [raft_id=4] [region_id=2]'


HASHICORP_START = "initial configuration: index=1 servers=[{Suffrage:Voter ID:a Address:10.0.0.1:8300}]"
LOGS = {
    "two leaders": (two_leaders(A), "lost its saved term and vote", "election_safety"),
    "a term alone": ([*vote(B), *start(7)], "lost its saved term and vote", ""),
    "a leader's term": ([f"{A} became leader at term 8", *start(7)], "lost its saved term", "monotonic_term"),
    "two votes": ([*vote(B), *start(8), *vote(C)], "lost its saved vote", "one_vote_per_term"),
    "a candidate's own vote": ([f"{A} became candidate at term 8", *start(8), *vote(C)], "lost its saved vote", ""),
    "a leader's own vote": (
        [f"{A} became leader at term 8", *start(8), *vote(C)],
        "lost its saved vote",
        "one_vote_per_term",
    ),
    "a shorter log": ([*vote(B), *start(8, index=35)], "lost saved entries", ""),
    "committed entries": ([*start(8), *start(9, index=20, commit=20)], "lost saved entries", ""),
    "an empty disk": ([*vote(B), *start(0, index=0, commit=0)], "lost its saved term", ""),
    "hashicorp": ([*hashicorp(8), HASHICORP_START, *hashicorp(8)], "restarted in term 7", "monotonic_term"),
    "raft-rs": (
        [tikv("became follower at term 8", "[term=8]"), tikv("newRaft", '["last index"=5] [commit=5] [term=7]')],
        "lost its saved term",
        "",
    ),
}


def check(tmp_path, capsys, lines, *options):
    stamp = "[2024/03/01 10:00:{:02}.000 +00:00] {}" if "raft.rs" in lines[0] else "2024-03-01 10:00:{:02} I | raft: {}"
    (log := tmp_path / "log").write_text("\n".join(stamp.format(at, line) for at, line in enumerate(lines)))
    return main(["import", str(log), *options]), " ".join(capsys.readouterr().out.split())


@pytest.mark.parametrize("name", LOGS)
def test_lost_state_needs_action_and_its_violation_is_counted(name, tmp_path, capsys):
    lines, loss, violation = LOGS[name]
    status, report = check(tmp_path, capsys, lines)
    assert loss in report
    assert "Needs action" in report
    assert "Ambiguous" not in report
    assert (status, violation in report) == (bool(violation), True)


def test_a_restart_that_keeps_everything_is_normal(tmp_path, capsys):
    status, report = check(tmp_path, capsys, [*start(7), *vote(B), *start(8), *start(8, index=44)])
    assert (status, "Needs action" in report) == (0, False)


@pytest.mark.parametrize("prefixes", [("[shard-a] ", "[shard-b] "), ("", "")], ids=["labeled", "unlabeled"])
@pytest.mark.parametrize(
    ("first", "second"),
    [
        (start(8, name="1"), start(3, name="1")),
        (start(8, name="1"), start(8, index=20, commit=20, name="1")),
        (vote(B, "1"), [*start(8, name="1"), *vote(B, "1")]),
    ],
    ids=["term", "entries", "vote"],
)
def test_namesakes_in_two_raft_groups_have_lost_nothing(first, second, prefixes, tmp_path, capsys):
    lines = [prefix + line for prefix, group in zip(prefixes, (first, second), strict=True) for line in group]
    status, report = check(tmp_path, capsys, lines)
    assert (status, "so it lost" in report, "Needs action" in report) == (0, False, False)


def test_asking_for_pre_votes_is_no_vote(tmp_path, capsys):
    status, report = check(tmp_path, capsys, [f"{A} became pre-candidate at term 8", *start(8), *vote(C)])
    assert (status, "Needs action" in report) == (0, False)


def test_a_short_name_is_one_server_only_if_the_members_are_given(tmp_path, capsys):
    assert check(tmp_path, capsys, two_leaders("1"))[0] == 0
    assert check(tmp_path, capsys, two_leaders("1"), "--members", f"1,{B},{C}")[0] == 1


@pytest.mark.parametrize(
    ("after", "violation"),
    [({"term": 7}, "monotonic_term"), ({"term": 8, "vote": "c"}, "one_vote_per_term")],
)
def test_json_lines_show_lost_state_too(after, violation, tmp_path, capsys):
    lines = [{"cluster": ["a", "b", "c"]}, {"node": "a", "term": 8, "vote": "b"}, {"node": "a", "start": True, **after}]
    (log := tmp_path / "log.jsonl").write_text("\n".join(map(json.dumps, lines)))
    assert main(["import", str(log)]) == 1
    assert violation in capsys.readouterr().out


@pytest.mark.parametrize(("match", "status"), [(2, 1), (1, 0)])
def test_a_restart_may_lose_only_entries_that_were_not_acknowledged(match, status, tmp_path, capsys):
    reply = {"type": "AppendEntriesReply", "to": "b", "term": 8, "success": True, "match": match}
    lines = [
        {"cluster": ["a", "b", "c"]},
        {"node": "a", "term": 8, "log": {"from": 1, "entries": [{"term": 8}, {"term": 8}]}, "send": reply},
        {"node": "a", "start": True, "term": 8, "log": {"from": 2, "entries": []}},
    ]
    (log := tmp_path / "log.jsonl").write_text("\n".join(map(json.dumps, lines)))
    assert main(["import", str(log)]) == status
    assert ("durability: a had acknowledged index 2" in capsys.readouterr().out) == bool(status)
