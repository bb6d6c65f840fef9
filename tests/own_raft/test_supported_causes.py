"""Mistakes that are easily blamed on correct code: each report says only what its run supports."""

import json
import sys
from dataclasses import replace

import pytest

from app.checking.own_raft.advice import is_supported
from app.checking.own_raft.console import Console
from app.checking.own_raft.stage import STAGES
from app.checking.own_raft.timer_lengths import TimerLengths
from app.checking.own_raft.trial import schedules_break
from app.checking.own_raft.verdict import of_schedule
from app.cli import main
from raft_core.programs.answer import read_answer
from raft_core.programs.moment import ProgramState
from raft_core.settings import Settings
from tests.own_raft.faults import fault, source
from tests.own_raft.in_process import InProcessCluster
from tests.own_raft.scripts import SEED, STAGE_BY_NAME, failure, script
from tests.own_raft.sweep import PLAIN
from tests.own_raft.test_sweep import FAULTS

pytestmark = pytest.mark.slow
REFUSES_WITHOUT_A_HINT = "match=self.before_term(before))", "match=self.before_term(before) or before)"


def program(*changes):
    return PLAIN.build(fault("", "", *changes))


def test_a_leader_that_cannot_go_back_to_an_empty_log_fails_replication_with_the_refusals():
    check = failure(program(*REFUSES_WITHOUT_A_HINT), "with an empty log catches up")
    assert "S3 has refused the last 10 requests from S2, all with prevLogIndex 2." in check.says
    assert (check.rule, "repeated refusals" in check.causes) == ("", True)


def test_a_stalled_schedule_cites_no_rule_of_elections_and_no_unrelated_step():
    wrong, stage = program(*REFUSES_WITHOUT_A_HINT), STAGES[-1]
    check = of_schedule(wrong, "", 1, schedules_break(wrong, stage, 1, range(50)), shrinks=False, stage=stage)
    assert "has refused the last" in check.says
    assert (check.property, check.figure_2, check.step) == ("liveness", "", None)


def test_slow_heartbeats_are_reported_with_the_silence_before_the_election():
    check = failure(program("heartbeat=self.heartbeat", "heartbeat=self.election_timeout"), "keeps its office")
    assert "started an election. The heartbeat interval is 50 ms." in check.says


def test_a_vote_that_was_saved_but_not_loaded_is_not_said_to_be_missing_from_the_disk():
    check = failure(program('disk.get("vote")', "None"), "a vote is kept")
    assert check.says.endswith("but it no longer has that vote.")
    assert "did not load it" in check.cause.says


def test_a_snapshot_that_a_restart_has_lost_is_not_blamed_on_a_later_handler():
    check = failure(program("self.save(snapshot=snapshot, log=log)", "self.save(log=log)"), "shortened log is on disk")
    assert "was asked to take a snapshot" in check.cause.says
    assert check.figure_2 == check.cause.says


def test_a_replay_does_not_compare_a_program_with_the_snapshot_that_it_has_lost(tmp_path, capsys):
    wrong = PLAIN.source(fault("", "", "self.save(snapshot=snapshot, log=log)", "self.save(log=log)"))
    (tmp_path / "raft.py").write_text(wrong, encoding="utf-8")
    (tmp_path / "found.raft").write_text(failure(InProcessCluster(wrong), "shortened log is on disk").script)
    main(["test", "--replay", str(tmp_path / "found.raft"), sys.executable, str(tmp_path / "raft.py")])
    replayed = capsys.readouterr().out
    assert "durability: S1 came back" in replayed
    assert "its own state says" not in replayed


def test_a_commit_by_the_old_voters_names_the_latest_configuration_and_the_replies():
    counts_old = "servers = self.servers()\n        held", "servers = self.configuration(self.commit)[1]\n        held"
    check = failure(program(*counts_old), "a leader that leaves does not count")
    assert "uses the latest configuration in its log, committed or not" in check.cause.says
    assert "matchIndex has to be 3 for S2, 2 for S3." in check.cause.says


STARTS = '        self.answer["log"] = {"from": self.snapshot["index"] + 1, "entries": self.log}\n'
STEPS_DOWN = '        self.leader = None\n        self.become("follower")'
CHECKS_PREVIOUS = "        if before > self.last_index() or ("
SUCCEEDS = '        if reply["success"]:'
WAITS = "election=self.election_timeout, heartbeat=None"
MISTAKES = {
    "commits its log when it starts": (
        (STARTS, f"{STARTS}        self.commit_until(self.last_index())\n"),
        ("a restart commits no stale entry", "A saved entry isn't necessarily committed", "refuses to vote"),
    ),
    "commits when it is elected": (
        ("dict.fromkeys(self.peers(), 0)", "dict.fromkeys(self.peers(), self.last_index() + 1)"),
        ("a command reaches everybody", "every matchIndex is 0", "It showed"),
    ),
    "lowers commitIndex when it steps down": (
        (STEPS_DOWN, f'        self.commit = self.answer["commit"] = 0\n{STEPS_DOWN}'),
        ("a longer log is not", "lowered commitIndex", "It showed"),
    ),
    "commits before it checks the request": (
        (CHECKS_PREVIOUS, f'        self.commit_until(min(asked["commit"], self.last_index()))\n{CHECKS_PREVIOUS}'),
        ("a longer log is not", "a request that it refuses", "A leader commits"),
    ),
    "compares logs by currentTerm": (
        ("mine = self.term_at(self.last_index()),", "mine = self.term - 1,"),
        ("a minority waits", "hasn't voted for any other server", "clears votedFor"),
    ),
    "drops a request of a newer term": (
        ('self.enter(message["term"])\n', 'return self.enter(message["term"])\n'),
        ("another leads after a crash", "It didn't reply", "last entry"),
    ),
    "starts with its log applied": (
        (STARTS, f"{STARTS}        self.applied = self.last_index()\n"),
        ("all crash at once", "lastApplied is 0 after every start", "is a no-op"),
    ),
    "replies with the request's term": (
        ('"AppendEntriesReply", success=False, match=0)', '"AppendEntriesReply", success=False, term=asked["term"])'),
        ("a newer term in a reply deposes", "carries its sender's currentTerm", "nextIndex"),
    ),
    "keeps the data of its first snapshot": (
        ('"data": data}', '"data": self.snapshot.get("data", data)}'),
        ("a follower passes its snapshot on", "was asked to take a snapshot. Its snapshot data", "Your program sent"),
    ),
    "needs a majority of the first servers": (
        ("set(servers)) > len(servers):", "set(servers)) > len(self.first_servers):"),
        ("an installed snapshot brings", "the voters are S1, S2, S3 and S4", "InstallSnapshot carries"),
    ),
    "sends heartbeats to one follower": (
        ("self.peers():\n                self.replicate", "self.peers()[:1]:\n                self.replicate"),
        ("a candidate follows the leader", "It never happened that", "This check tests"),
    ),
    "ignores the reply to a snapshot": (
        ('"InstallSnapshotReply": self.on_append_entries_reply', '"InstallSnapshotReply": lambda *_: None'),
        ("a follower passes its snapshot on", "acknowledged 4, yet the next request was a snapshot", "timer run out"),
    ),
    "sends its snapshot in place of the entry after it": (
        ('if before < self.snapshot["index"]:', 'if before <= self.snapshot["index"] > 0:'),
        ("a follower needs a snapshot", "more snapshots up to that index", "Probable cause"),
    ),
    "credits the reply to a snapshot with its newest one": (
        FAULTS["reply_acks_newest_snapshot"].changes[0],
        ("only its snapshot", "InstallSnapshotReply of term 1 from S3. S3 acknowledged 2, yet the next", "nothing in"),
    ),
    "credits the reply to a snapshot with its whole log": (
        (
            SUCCEEDS,
            f'        if "Snapshot" in reply["type"]:\n            reply["match"] = self.last_index()\n{SUCCEEDS}',
        ),
        ("only its snapshot", "matchIndex has to be 3 for S2, 2 for S3.", "0 for S3"),
    ),
    "does not reply to an old snapshot": (
        ('"data"]}\n        self.send(leader', '"data"]}\n            self.send(leader'),
        ("a repeated snapshot gets a reply", "sent no reply to S1", "nextIndex"),
    ),
    "starts matchIndex at its last index": (
        ("dict.fromkeys(self.peers(), 0)", "dict.fromkeys(self.peers(), self.last_index())"),
        ("a leader goes back", "So its matchIndex has to be 0", "decrements nextIndex"),
    ),
    "does not count its own vote": (
        ("None, {self.me}", "None, set()"),
        ("another leads after a crash", "One of these votes is S3's own", "Why nothing more happens"),
    ),
    "keeps its vote in a new term": (
        ("self.vote_for(None)", "self.vote_for(self.vote)"),
        ("another leads after a crash", "the paper votedFor in the new term: none", "last entry"),
    ),
    "does not load the term of its snapshot": (
        ("self.log = disk", 'self.snapshot = self.snapshot | {"term": 0}\n        self.log = disk'),
        ("a restart keeps the last term", "loads both when it starts", "granted the vote"),
    ),
    "stands again in the same term": (
        ("self.term += 1", 'self.term += self.role != "candidate"'),
        ("two rounds make no majority", "even if the server is already a candidate", "configuration"),
    ),
    "starts as the leader that it was": (
        ('self.role, self.leader = "follower", None', 'self.role = "leader" if self.vote == self.me else "follower"'),
        ("all crash at once", "A server starts as a follower", "It showed"),
    ),
    "never removes a server": (
        ('self.term, "servers": servers})', 'self.term, "servers": sorted({*servers, *now})})'),
        ("a removed leader resigns", "exactly the servers of the change", "steps down"),
    ),
    "installs a snapshot with its own old data": (
        ("self.keep_snapshot(last, ", 'self.keep_snapshot(last | {"data": self.snapshot.get("data", "")}, '),
        ("a follower passes its snapshot on", "from S1. Its snapshot data is now", "Your program sent"),
    ),
    "takes a snapshot with the servers of the previous one": (
        ("self.term_at(index), self.configuration(index)[1]", 'self.term_at(index), self.snapshot["servers"]'),
        ("an installed snapshot brings", "to take a snapshot. Your program saved the servers", "role is leader"),
    ),
    "sends a snapshot with the first servers": (
        ("last=self.snapshot)", 'last=self.snapshot | {"servers": self.first_servers})'),
        ("an installed snapshot brings", "Your program sent the servers S1, S2, S3 with", "role is leader"),
    ),
    "has a fixed election timeout": (
        (WAITS, "election=200_000, heartbeat=None"),
        ("somebody leads", "the same election timeouts in each of the terms 1 to 6: 200, 200,", "heartbeats"),
    ),
    "has an election timeout in the wrong unit": (
        (WAITS, "election=[150_000_000, 300_000_000], heartbeat=None"),
        ("somebody leads", "set the election timer to 150000 to 300000 ms, not to 150", "the same election"),
    ),
    "gives its heartbeat in milliseconds": (
        ("heartbeat=self.heartbeat)", "heartbeat=50)"),
        ("somebody leads", "to 0.05 ms, not to 50 ms. Times are in microseconds", "refused"),
    ),
}
"""For each mistake, the change, a script that it fails, and words that the report must and must not have."""


def printed(check):
    return "\n".join(Console((), (), None).failure(STAGES[-1], replace(check, script=None)))


@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_report_leads_to_the_mistake_and_not_to_correct_code(mistake):
    change, (name, true, misleading) = MISTAKES[mistake]
    report = printed(failure(InProcessCluster(source(fault("", "", *change))), name))
    assert true in report
    assert misleading not in report


def test_a_scripts_rule_is_left_out_if_the_scripts_for_other_rules_show_the_same_wrong_count():
    commits_alone = InProcessCluster(
        source(fault("", "", "held[(len(held) - 1) // 2]", "held[-1 if any(held[:-1]) else 0]"))
    )
    stage, scene = script("a reply acknowledges only its request")
    assert not is_supported(commits_alone, stage, scene, "AppendEntriesReply: commitIndex", SEED)
    takes_own_log = program('max(self.match.get(peer, 0), reply["match"])\n', "self.last_index()\n")
    assert "matchIndex to the last entry of its request" in failure(takes_own_log, scene.name).cause.says


@pytest.mark.parametrize(
    ("change", "stage", "cause"),
    [
        (('            entries = entries[self.snapshot["index"] - before :]\n', ""), "snapshots", "log differs"),
        ((STEPS_DOWN, f"        self.replace_after(self.commit, [])\n{STEPS_DOWN}"), "replication", "log differs"),
    ],
    ids=["entries behind a snapshot", "entries dropped in a newer term"],
)
def test_a_damaged_log_is_blamed_before_what_follows_from_it(change, stage, cause):
    wrong, stage = InProcessCluster(source(fault("", "", *change))), STAGE_BY_NAME[stage]
    check = of_schedule(wrong, "", 1, schedules_break(wrong, stage, 1, range(200)), shrinks=False, stage=stage)
    assert cause in check.cause.says


@pytest.mark.parametrize(("sent", "is_reported"), [([], False), ([{"to": "S2", "message": {}}], True)])
def test_a_short_timer_is_reported_unless_it_only_makes_a_program_look_at_its_clock(sent, is_reported):
    text = json.dumps({"timers": {"election": 10_000}, "send": sent}).encode()
    lengths = TimerLengths()
    lengths.note(Settings(), ProgramState(None, b'{"timer":"election"}', text, read_answer(text.decode())))
    assert any("always set to 10 ms" in sentence for sentence in lengths.describe()) == is_reported
