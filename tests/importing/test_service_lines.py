"""Tests that each line of a service's log is explained from its own text, and that none is lost."""

import json
import random
import re
from html import unescape
from pathlib import Path

import pytest

from app.cli import main
from app.lab.offline.imported_log import page_of_import, page_of_recording
from raft_core.observe.files import join_files
from raft_core.observe.observation import LogError
from raft_core.observe.read import read_runs
from raft_core.observe.services import read
from raft_core.observe.verdict import check_run
from tests.importing.services import PREFIXES, etcd, report

CASES = Path(__file__).parents[1] / "cases" / "service-logs"
A, B = "5a11c0de00000001", "6b22c0de00000002"
OWN, THEIRS = "[logterm: 3, index: 9, vote: 0]", f"{B} [logterm: 3, index: 7] at term 4"
ETCD = {
    "etcdserver: alarm NOSPACE raised by peer b": "Writes fail until space is freed",
    "etcdserver: alarm CORRUPT raised by peer b": "data differs",
    "etcdserver: alarm disarmed &{Alarms:[]}": "was disarmed",
    'failed to apply request error="etcdserver: no space"': "for lack of space",
    "rafthttp: request cluster ID mismatch (got c1 want c2)": "its peer belong to different clusters, so",
    "wal: sync duration of 1.2s, expected less than 1s": "took 1.2s.",
    "etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 9ms, to b)": "heartbeat late",
    f"{A} became candidate at term 0": "only after an overflow",
    f"{A} became pre-candidate at term 4": "Became pre-candidate in term 4.",
    f"{A} became leader at term 4": "Became leader in term 4.",
    f"newRaft {A} [peers: [], term: 4, commit: 1]": "Started in term 4.",
    f"{A} switched to configuration voters=(10 11)&&(10 12)": "the voters a, b, c.",
    f"{A} is starting a new election at term 4": "Started an election",
    f"{A} [logterm: 4, index: 9] sent MsgPreVote request to {B} at term 4": f"Asked {B} for its pre-vote.",
    f"{A} [logterm: 4, index: 9] sent vote request to {B} at term 4": f"Asked {B} for its vote.",
    f"{A} {OWN} cast MsgPreVote for {THEIRS}": f"Gave its pre-vote to {B}",
    f"{A} {OWN} cast MsgVote for {THEIRS}": f"Voted for {B} in term 4.",
    f"{A} {OWN} rejected MsgVote from {THEIRS}": f"Refused its vote to {B}, because its own last entry was more",
    f"{A} {OWN} ignored MsgVote from {THEIRS}: lease is not expired": f"Ignored the vote request of {B}",
    f"{A} received MsgVoteResp rejection from {B} at term 4": f"Was refused a vote by {B}.",
    f"{A} received vote from {B} at term 4": f"Received the vote of {B}.",
    f"{A} has received 2 MsgVoteResp votes and 0 vote rejections": "Counted its votes.",
    f"raft.node: {A} changed leader from {A} to {B} at term 5": f"Named {B} as the leader of term 5.",
    f"raft.node: {A} lost leader {B} at term 5": f"No longer regarded {B}",
    f"{A} [term: 4] received a MsgApp message with higher term from {B} [term: 6]": f"higher term, 6, from {B}",
    f"{A} [term: 4] ignored a MsgApp message with lower term from {B} [term: 3]": "in an earlier term",
    f"{A} stepped down to follower since quorum is not active": "not heard from a majority",
    f"{A} is unpromotable and can not campaign": "a learner",
    f"{A} cannot campaign at term 4 since there are still 1 pending configuration changes": "membership change",
    f"{A} [term 4] starts to transfer leadership to {B}": f"hand over to {B}",
    f"{A} [term 4] received MsgTimeoutNow from {B}": f"Was told by {B}",
    "tocommit(8) is out of range [lastIndex(0)]": "index 8, but its log ends at index 0",
}
HASHICORP = {
    'entering candidate state: node="Node at n:1 [Candidate]" term=0': "only after an overflow",
    "Node at n:1 [Candidate] entering Candidate state in term 5": "Became candidate for term 5.",
    'entering leader state: leader="Node at n:1 [Leader]"': "Became leader.",
    'entering follower state: follower="Node at n:1 [Follower]" leader-address= leader-id=': "Became follower.",
    'Node at n:1 [Follower] entering Follower state (Leader: "y:1")': "and named y:1 as the leader.",
    "election won: term=5 tally=2": "Won the election of term 5.",
    'initial configuration: index=1 servers="[{Suffrage:Voter ID:n Address:n:1}]"': "Started with the voters n:1.",
    "updating configuration: command=AddVoter server-id=x": "membership change",
    'Heartbeat timeout from "y:1" reached, starting election': "no heartbeat arrived",
    "Election timeout reached, restarting election": "Did not win",
    "rejecting vote request since we have a leader: from=x:1 leader=y:1": "to x:1, because it had a leader, y:1 (",
    "rejecting pre-vote request since our last term is greater: candidate=x:1": "pre-vote to x:1, because its own log",
    "Rejecting vote request from x:1 since our last index is greater (9, 7)": "its vote to x:1, because its own log",
    "rejecting vote request since node is not in configuration: from=x:1": "wasn't a voter",
    "failed to contact quorum of nodes, stepping down": "not heard from a majority",
    "failed to contact: server-id=id2 time=2.5s": "response from id2",
    'failed to make requestVote RPC: target="{Voter id2 x:1}" error=EOF term=5': "request to x:1 failed.",
    'failed to heartbeat to: peer=x:1 error="no route"': "heartbeat to x:1 failed.",
    "Failed to AppendEntries to {Voter id2 x:1}: EOF": "request to x:1 failed.",
    "peer {Voter id y:1} has newer term, stopping replication": "higher term from y:1",
    "lost leadership because received a requestVote with a newer term": "in every role",
    "no known peers, aborting election": "didn't know any peers",
    "not part of stable configuration, aborting election": "wasn't a voter",
}
TIKV = {
    '["became leader at term 6"]': "Became leader in term 6.",
    '["starting a new election"] [term=4]': "Started an election",
    '["broadcasting vote request"] [to="[12, 13]"] [type=MsgRequestPreVote]': "Asked 12 and 13 for pre-votes.",
    '["received votes response"] [type=MsgRequestVoteResponse] [from=12] [vote=false]': "Was refused a vote by 12.",
    '["received votes response"] [type=MsgRequestPreVoteResponse] [from=12] [vote=true]': "a pre-vote from 12.",
}
KNOWN = ETCD | HASHICORP | {f"{line} [raft_id=11] [region_id=10]": says for line, says in TIKV.items()}
NOTABLE = ["core: leadership lost", "the election won't end", "[ERR] disk is slow", "W | overloaded", "panic: <b>"]
OTHERS = ["updating configuration of the proxy", "# a remark", '{"level":"info","ts', '{"start":"now","term":"x"}']
NEW_PREFIXES = ["", "May 07 21:40:06  etcd: ", "#7 0.31 ", "host.log:12:", "<14>1 from=relay term=9 - ", "节点一\t"]


def lines_in(text):
    return sorted([line for run in read_runs(text).runs for line in run.lines], key=lambda line: line.number)


def meaning(line):
    return line.explanation, line.values.get("server")


def test_lines_are_explained_with_their_values():
    lines = lines_in("\n".join(KNOWN))
    for line, says in zip(lines, KNOWN.values(), strict=True):
        assert says in line.explanation


@pytest.mark.parametrize("prefix", [*PREFIXES, *NEW_PREFIXES])
@pytest.mark.slow
def test_no_prefix_changes_the_meaning_of_a_line(prefix):
    for plain in lines_in("\n".join(KNOWN)):
        for form in (plain.text, json.dumps({"msg": plain.text}), f"level=info msg={json.dumps(plain.text)}"):
            assert meaning(*lines_in(prefix + form)) == meaning(plain)


@pytest.mark.parametrize("seed", range(10))
def test_any_mix_of_lines_is_shown_completely_and_each_role_cites_its_line(seed):
    alone = {line.text: line.explanation for line in lines_in("\n".join(KNOWN))}
    texts = random.Random(seed).choices([*KNOWN, *NOTABLE, *OTHERS], k=60)  # noqa: S311 - test data
    log = "\n".join(f"2024-03-01T10:00:{second:02}Z {text}" for second, text in enumerate(texts))
    assert [(line.text, line.explanation) for line in lines_in(log)] == [(text, alone.get(text, "")) for text in texts]
    runs = read_runs(log).runs
    printed = [line for run in runs for line in check_run(run, with_all_lines=True).stated]
    assert sorted(line.removeprefix("    > ") for line in printed if line.startswith("    > ")) == sorted(texts)
    rows = re.findall(r'id="line-(\d+)".*?<code>(.*?)</code>', "".join(page_of_import(run, "") for run in runs))
    assert {int(number): unescape(text) for number, text in rows} == dict(enumerate(texts, 1))
    assert not any("<" in text for _, text in rows)
    stated = "\n".join(line for run in runs for line in check_run(run).stated)
    roles = re.findall(r"  line (\d+), 2024-03-01T10:00:(\d\d)Z.*\n    Became ([\w-]+)", stated)
    assert roles
    for number, second, role in roles:
        assert int(second) == int(number) - 1
        assert re.search(rf"\b{role}\b", texts[int(second)], re.IGNORECASE)


def test_summary_keeps_unknown_lines_about_leaders_elections_and_errors():
    said = "\n".join(report(etcd("a became leader at term 2", *["tick"] * 30, *NOTABLE)))
    assert all(text in said for text in NOTABLE)
    assert "tick" not in said
    assert "30 lines are not in this summary" in said


def test_summary_of_a_short_excerpt_keeps_everything():
    assert "    > INFO: tick" in report(etcd("a became leader at term 2", "tick"))


def test_repeated_lines_are_folded_for_each_peer():
    asks = [f"1 [logterm: 1, index: 1] sent vote request to {peer} at term {term}" for term in "567" for peer in "23"]
    said = report(etcd(*asks))
    assert [line.partition("):")[0] for line in said if line.startswith("  line")] == [
        "  line 1, 2024/03/01 10:00:00 (3 times, last at line 5, 2024/03/01 10:00:04, in term 7",
        "  line 2, 2024/03/01 10:00:01 (3 times, last at line 6, 2024/03/01 10:00:05, in term 7",
    ]
    assert not any("not in this summary" in line for line in said)


@pytest.mark.parametrize(
    ("own", "kind", "cited"),
    [
        ("logterm: 3, index: 7, vote: c", "MsgVote", ["5.2"]),
        ("logterm: 3, index: 10, vote: 0", "MsgVote", ["5.4.1"]),
        ("logterm: 4, index: 1, vote: c", "MsgVote", ["5.2", "5.4.1"]),
        ("logterm: 2, index: 9, vote: 0", "MsgVote", []),
        (f"logterm: 3, index: 7, vote: {B}", "MsgVote", []),
        ("logterm: 3, index: 7, vote: c", "MsgPreVote", []),
    ],
)
def test_refusal_cites_only_the_rules_that_its_line_proves(own, kind, cited):
    [line] = lines_in(f"{A} [{own}] rejected {kind} from {THEIRS}")
    assert re.findall(r"\(([\d.]+)\)", line.explanation) == cited


@pytest.mark.parametrize(
    ("then", "is_unanswered"),
    [
        ("1 received MsgVoteResp from 1 at term 5", True),
        ("1 received MsgVoteResp from 2 at term 5", False),
        ("1 received MsgVoteResp rejection from 2 at term 5", False),
        ("1 became leader at term 5", False),
    ],
)
def test_summary_says_when_attempts_repeat_without_an_answer(then, is_unanswered):
    asks = [f"1 [logterm: 1, index: 1] sent MsgVote request to {peer} at term 5" for peer in "23"]
    notes = [line for line in report(etcd(*[*asks, then] * 3)) if "no answer" in line]
    assert (
        notes == ["1 asked for votes 3 times in a row (line 1 to line 7), and the log shows no answer"] * is_unanswered
    )


def test_summary_counts_the_kinds_that_it_has_no_room_for():
    said = report(etcd("a became leader at term 2", *[f"error {'x' * length}" for length in range(50)]))
    assert "without 10 lines of further kinds" in said[said.index("") + 1]


@pytest.mark.parametrize(
    "shutdown",
    [
        "N | pkg/osutil: received terminated signal, shutting down...",
        "received signal; shutting down signal=terminated",
        "agent: Caught: signal=terminated",
        "etcd.service: Main process exited, code=killed, status=9/KILL",
    ],
)
def test_long_report_begins_with_one_screen_that_has_the_shutdowns(shutdown):
    errors = [f"error {'x' * length}" for length in range(20)]
    elections = [f"a became leader at term {term}" for term in range(2, 22)]
    said = report(etcd(*elections, *errors, shutdown, "closed etcd server"))
    *screen, _ = said[: said.index("")]
    assert len(screen) <= 20
    assert screen[1].endswith("no property could be checked")
    assert screen[-2].endswith("Became leader in term 21.")
    assert screen[-1].endswith(shutdown)
    assert f"    > INFO: {shutdown}" in said


def test_many_runs_are_listed_first_with_those_that_have_findings(tmp_path, capsys):
    line = '[INFO] ["became leader at term 6"] [raft_id={}] [region_id={}]\n'
    log = tmp_path / "log"
    log.write_text("".join(line.format(1, region) for region in range(1, 31)) + line.format(2, 30))
    assert main(["import", str(log)]) == 1
    screen = capsys.readouterr().out.partition("\n\n")[0].splitlines()
    assert (screen[0], len(screen)) == ("30 runs, 1 with findings:", 12)
    assert screen[1].startswith("  30. region 30")


def test_log_over_the_limit_loses_ordinary_lines_first_and_says_so(monkeypatch):
    monkeypatch.setattr(read, "MAX_LINES", 3)
    log = etcd("a became leader at term 2", "error", "tick", "tick", "tick")
    assert [line.number for line in lines_in(log)] == [1, 2, 5]
    assert report(log)[-1].endswith("cut the log to see the other 2")


def test_line_has_no_server_if_its_file_has_several():
    one, two = (f"Node at {name}:1 [Follower] entering Follower state" for name in "xy")
    refusal = "Rejecting vote request from x:1 since we have a leader: z:1"
    assert lines_in(f"{two}\n{refusal}")[-1].server == "y:1"
    assert lines_in(f"{one}\n{refusal}")[-1].server == ""
    assert lines_in(f"{one}\n{two}\nelection won: tally=2")[-1].server == ""


def test_journals_are_merged_over_the_new_year():
    files = [("a", f"Jan  1 00:00:01 h etcd: {A} became leader at term 3"), ("b", "Dec 31 23:59:59 i etcd: bye")]
    assert [line.time[:3] for line in read_runs(join_files(files)).runs[0].lines] == ["Dec", "Jan"]


@pytest.mark.parametrize("line", ["W | rafthttp: slow", "[WARN]  storage.raft: slow", "[ERR] raft: Failed to read"])
def test_log_of_a_known_service_needs_no_known_message(line):
    assert report(line)[-1].endswith("1 line, 0 recognised: no property could be checked")


@pytest.mark.parametrize("line", ["node 1 became leader at term 2", "raft/raft.go:7: S1 became leader at term 2"])
def test_students_log_with_similar_words_still_asks_for_a_pattern(line):
    with pytest.raises(LogError) as error:
        read_runs(line)
    assert error.value.wants_pattern


def test_command_and_lessons_write_a_page_without_a_verdict(tmp_path, capsys):
    log, page = tmp_path / "log", tmp_path / "page.html"
    log.write_text(etcd("a became leader at term 2", *["tick"] * 30) + '{"msg":"\\ud800","ts":1e300}')
    assert main(["import", str(log), "--all-lines", "--members", "a,b", "--one-run", "--out", str(page)]) == 0
    said = capsys.readouterr().out
    assert said.count("tick") == 30
    assert "no line is known to come from b" in said
    for text in (said, page.read_text(encoding="utf-8"), page_of_recording(log, "etcd")):
        assert "no property could be checked" in text
        assert not re.search(r"\bholds?\b|no findings|quorum", text)


@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("k3s-two-of-three-gone", f"Asked {B} for its pre-vote"),
        ("consul-journal-cut-off-server", "had a leader, 192.0.2.15"),
        ("rqlite-term-wraps-to-zero", "only after an overflow"),
        ("etcd-leader-deposed-by-higher-term", f"higher term, 65, from {B}"),
        ("etcd-leader-deposed-plain-prefix", f"higher term, 65, from {B}"),
        ("etcd-member-lost-its-log", "lost entries that it had acknowledged"),
        ("etcd-paused-leader", "Started to hand over"),
        ("vault-leader-deposed-by-restarted-follower", "higher term from node-c"),
        ("consul-candidate-refuses-old-log", "its own log was more up to date"),
        ("follower-called-leader", "in every role"),
        ("raft-rs-terminal-log", "to 2, because it had already voted for 3 in term 6 (5.2)."),
        (
            "tikv-pre-votes-unanswered",
            "702 asked for pre-votes 3 times in a row (line 3 to line 9), and the log shows no answer",
        ),
        ("tikv-pre-votes-unanswered", "9 lines, 9 recognised"),
        ("etcd-second-member-never-started", "(4 times, last at line 14"),
    ],
)
@pytest.mark.slow
def test_reported_logs_are_explained(name, says, capsys):
    assert main(["import", *map(str, sorted(CASES.glob(f"{name}*.log")))]) == 0
    said = capsys.readouterr().out
    assert says in said
    assert ("Became leader" in said) == (name == "etcd-paused-leader")


def test_a_cluster_id_mismatch_is_explained_under_its_server():
    fields = {"local-member-id": A, "local-member-cluster-id": "c1", "remote-peer-server-name": B}
    line = {"level": "warn", "caller": "rafthttp/http.go:500", "msg": "request cluster ID mismatch", **fields}
    said = check_run(read_runs(json.dumps(line | {"remote-peer-cluster-id": "c2"})).runs[0]).lines
    assert said[0] == f"{A}:"
    assert f"its peer {B} belong to different clusters, with the IDs c1 and c2" in said[2]


@pytest.mark.parametrize(
    ("text", "server", "leader"),
    [
        (json.dumps({"caller": "etcdserver/a.go:1", "msg": "news", "local-member-id": A}), A, ""),
        (f'INFO\tetcdserver/a.go:1\tnews\t{{"local-member-id": "{A}", "current-leader-member-id": "{B}"}}', A, B),
        (f"etcdserver: news local-member-id={A} old-leader-member-id={A} new-leader-member-id={B}", A, B),
        (f"etcdserver: news local-member-id={A} leader-member-id=0", A, ""),
        (f"etcdserver: news remote-peer-id={B} local-member-cluster-id={A}", "", ""),
        (f"etcdserver: slow fdatasync took=1.2s local-member-id={A}", A, ""),
        ('[INFO] [peer.rs:7] ["news"] [leader_id=5] [peer_id=4] [region_id=2]', "4", "5"),
        ('[INFO] [peer.rs:7] ["news"] [to_peer_id=4] [leader_id=0] [region_id=2]', "", ""),
        ('[INFO]  agent.server.raft: news: node="Node at 10.0.0.1:8300 [Follower]"', "10.0.0.1:8300", ""),
        ("[INFO]  agent.server: news: leader=10.0.0.2:8300", "", "10.0.0.2:8300"),
        ("[INFO]  agent.server: news: leader=true", "", ""),
    ],
)
def test_a_line_counts_for_the_server_and_the_leader_that_it_states(text, server, leader):
    [line] = read_runs(text).runs[0].lines
    assert (line.server, line.leader) == (server, leader)
    assert (f"Named {leader} as the leader." == line.explanation) == bool(leader)
