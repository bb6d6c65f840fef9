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
from raft_core.observe.services.summary import Summary
from raft_core.observe.verdict import check_run
from tests.importing.services import PREFIXES, etcd, explain, report

CASES = Path(__file__).parents[1] / "cases" / "service-logs"
A, B = "5a11c0de00000001", "6b22c0de00000002"
OWN, THEIRS = "[logterm: 3, index: 9, vote: 0]", f"{B} [logterm: 3, index: 7] at term 4"
ETCD = [
    "etcdserver: alarm NOSPACE raised by peer b",
    "etcdserver: alarm CORRUPT raised by peer b",
    "etcdserver: alarm disarmed &{Alarms:[]}",
    'failed to apply request error="etcdserver: no space"',
    "rafthttp: request cluster ID mismatch (got c1 want c2)",
    "wal: sync duration of 1.2s, expected less than 1s",
    "etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 9ms, to b)",
    f"{A} became candidate at term 0",
    f"{A} became pre-candidate at term 4",
    f"{A} became leader at term 4",
    f"newRaft {A} [peers: [], term: 4, commit: 1]",
    f"{A} switched to configuration voters=(10 11)&&(10 12)",
    f"{A} is starting a new election at term 4",
    f"{A} [logterm: 4, index: 9] sent MsgPreVote request to {B} at term 4",
    f"{A} [logterm: 4, index: 9] sent vote request to {B} at term 4",
    f"{A} {OWN} cast MsgPreVote for {THEIRS}",
    f"{A} {OWN} cast MsgVote for {THEIRS}",
    f"{A} {OWN} rejected MsgVote from {THEIRS}",
    f"{A} {OWN} ignored MsgVote from {THEIRS}: lease is not expired",
    f"{A} received MsgVoteResp rejection from {B} at term 4",
    f"{A} received vote from {B} at term 4",
    f"{A} has received 2 MsgVoteResp votes and 0 vote rejections",
    f"raft.node: {A} changed leader from {A} to {B} at term 5",
    f"raft.node: {A} lost leader {B} at term 5",
    f"{A} [term: 4] received a MsgApp message with higher term from {B} [term: 6]",
    f"{A} [term: 4] ignored a MsgApp message with lower term from {B} [term: 3]",
    f"{A} stepped down to follower since quorum is not active",
    f"{A} is unpromotable and can not campaign",
    f"{A} cannot campaign at term 4 since there are still 1 pending configuration changes",
    f"{A} [term 4] starts to transfer leadership to {B}",
    f"{A} [term 4] received MsgTimeoutNow from {B}",
    "tocommit(8) is out of range [lastIndex(0)]",
]
HASHICORP = [
    'entering candidate state: node="Node at n:1 [Candidate]" term=0',
    "Node at n:1 [Candidate] entering Candidate state in term 5",
    'entering leader state: leader="Node at n:1 [Leader]"',
    'entering follower state: follower="Node at n:1 [Follower]" leader-address= leader-id=',
    'Node at n:1 [Follower] entering Follower state (Leader: "y:1")',
    "election won: term=5 tally=2",
    'initial configuration: index=1 servers="[{Suffrage:Voter ID:n Address:n:1}]"',
    "updating configuration: command=AddVoter server-id=x",
    'Heartbeat timeout from "y:1" reached, starting election',
    "Election timeout reached, restarting election",
    "rejecting vote request since we have a leader: from=x:1 leader=y:1",
    "rejecting pre-vote request since our last term is greater: candidate=x:1",
    "Rejecting vote request from x:1 since our last index is greater (9, 7)",
    "rejecting vote request since node is not in configuration: from=x:1",
    "failed to contact quorum of nodes, stepping down",
    "failed to contact: server-id=id2 time=2.5s",
    'failed to make requestVote RPC: target="{Voter id2 x:1}" error=EOF term=5',
    'failed to heartbeat to: peer=x:1 error="no route"',
    "Failed to AppendEntries to {Voter id2 x:1}: EOF",
    "peer {Voter id y:1} has newer term, stopping replication",
    "lost leadership because received a requestVote with a newer term",
    "no known peers, aborting election",
    "not part of stable configuration, aborting election",
]
TIKV = [
    '["became leader at term 6"]',
    '["starting a new election"] [term=4]',
    '["broadcasting vote request"] [to="[12, 13]"] [type=MsgRequestPreVote]',
    '["received votes response"] [type=MsgRequestVoteResponse] [from=12] [vote=false]',
    '["received votes response"] [type=MsgRequestPreVoteResponse] [from=12] [vote=true]',
]
KNOWN = [*ETCD, *HASHICORP, *(f"{line} [raft_id=11] [region_id=10]" for line in TIKV)]
NOTABLE = ["core: leadership lost", "the election won't end", "[ERR] disk is slow", "W | overloaded", "panic: <b>"]
OTHERS = ["updating configuration of the proxy", "# a remark", '{"level":"info","ts', '{"start":"now","term":"x"}']
NEW_PREFIXES = ["", "May 07 21:40:06  etcd: ", "#7 0.31 ", "host.log:12:", "<14>1 from=relay term=9 - ", "节点一\t"]


def lines_in(text):
    return sorted([line for run in read_runs(text).runs for line in run.lines], key=lambda line: line.number)


def meaning(line):
    return line.explanation, line.values.get("server")


def test_lines_are_explained_with_their_values(transcript):
    lines = lines_in("\n".join(KNOWN))
    assert len(lines) == len(KNOWN)
    transcript.add(*map(explain, lines))


@pytest.mark.parametrize("prefix", [*PREFIXES, *NEW_PREFIXES])
@pytest.mark.slow
def test_no_prefix_changes_the_meaning_of_a_line(prefix):
    for plain in lines_in("\n".join(KNOWN)):
        for form in (plain.text, json.dumps({"msg": plain.text}), f"level=info msg={json.dumps(plain.text)}"):
            assert meaning(*lines_in(prefix + form)) == meaning(plain)


@pytest.mark.parametrize("seed", range(10))
def test_any_mix_of_lines_is_shown_completely_and_each_explanation_cites_its_line(seed):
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
    cited = re.findall(r"  line (\d+), 2024-03-01T10:00:(\d\d)Z.*\n    (?!>)(.*)", stated)
    assert cited
    for number, second, explanation in cited:
        assert int(second) == int(number) - 1
        # What a restart has lost follows from earlier lines.
        own = re.sub(r"\S+ (?:restarted|has no vote) [^.]*, so it lost [^.]*\. ", "", explanation)
        assert alone[texts[int(second)]].startswith(own)


def test_summary_keeps_unknown_lines_about_leaders_elections_and_errors(transcript):
    said = report(etcd("a became leader at term 2", *["tick"] * 30, *NOTABLE))
    assert all(text in "\n".join(said) for text in NOTABLE)
    assert "tick" not in "\n".join(said)
    transcript.add(said[-2])


def test_summary_of_a_short_excerpt_keeps_everything():
    assert "    > INFO: tick" in report(etcd("a became leader at term 2", "tick"))


def test_repeated_lines_are_folded_for_each_peer(transcript):
    asks = [f"1 [logterm: 1, index: 1] sent vote request to {peer} at term {term}" for term in "567" for peer in "23"]
    transcript.add(*report(etcd(*asks)))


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
def test_summary_says_when_attempts_repeat_without_an_answer(then, is_unanswered, transcript):
    asks = [f"1 [logterm: 1, index: 1] sent MsgVote request to {peer} at term 5" for peer in "23"]
    notes = Summary(read_runs(etcd(*[*asks, then] * 3)).runs[0]).notes
    assert len(notes) == is_unanswered
    transcript.add(*notes)


def test_summary_counts_the_kinds_that_it_has_no_room_for(transcript):
    said = report(etcd("a became leader at term 2", *[f"error {'x' * length}" for length in range(50)]))
    transcript.add(said[said.index("") + 1])


@pytest.mark.parametrize(
    "shutdown",
    [
        "N | pkg/osutil: received terminated signal, shutting down...",
        "received signal; shutting down signal=terminated",
        "agent: Caught: signal=terminated",
        "etcd.service: Main process exited, code=killed, status=9/KILL",
    ],
)
def test_long_report_begins_with_one_screen_that_has_the_shutdowns(shutdown, transcript):
    errors = [f"error {'x' * length}" for length in range(20)]
    elections = [f"a became leader at term {term}" for term in range(2, 22)]
    said = report(etcd(*elections, *errors, shutdown, "closed etcd server"))
    *screen, _ = said[: said.index("")]
    assert len(screen) <= 20
    transcript.add(screen[1], screen[-2])
    assert screen[-1].endswith(shutdown)
    assert f"    > INFO: {shutdown}" in said


def test_many_runs_are_listed_first_with_those_that_have_findings(import_log, transcript):
    line = '[INFO] ["became leader at term 6"] [raft_id={}] [region_id={}]\n'
    code, out, _ = import_log("".join(line.format(1, region) for region in range(1, 31)) + line.format(2, 30))
    screen = out.partition("\n\n")[0].splitlines()
    assert (code, len(screen)) == (1, 12)
    transcript.add(*screen[:2])


def test_log_over_the_limit_loses_ordinary_lines_first_and_says_so(monkeypatch, transcript):
    monkeypatch.setattr(read, "MAX_LINES", 3)
    log = etcd("a became leader at term 2", "error", "tick", "tick", "tick")
    assert [line.number for line in lines_in(log)] == [1, 2, 5]
    transcript.add(report(log)[-1])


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
def test_log_of_a_known_service_needs_no_known_message(line, transcript):
    assert [each.message for each in lines_in(line)] == [None]
    transcript.add(report(line)[-1])


@pytest.mark.parametrize("line", ["node 1 became leader at term 2", "raft/raft.go:7: S1 became leader at term 2"])
def test_students_log_with_similar_words_still_asks_for_a_pattern(line):
    with pytest.raises(LogError) as error:
        read_runs(line)
    assert error.value.wants_pattern


def test_command_and_lessons_write_a_page_without_a_verdict(import_log, transcript):
    log = etcd("a became leader at term 2", *["tick"] * 30) + '{"msg":"\\ud800","ts":1e300}'
    code, said, _ = import_log(log, "--all-lines", "--members", "a,b", "--one-run", "--out", "page.html")
    assert (code, said.count("tick")) == (0, 30)
    summary = Summary(read_runs(log, members=["a", "b"]).runs[0])
    assert summary.notes[0] in said
    transcript.add(summary.result, summary.notes[0])
    for text in (said, Path("page.html").read_text(encoding="utf-8"), page_of_recording(Path("log"), "etcd")):
        assert summary.result.rpartition(": ")[2] in text
        assert not re.search(r"\bholds?\b|no findings|quorum", text)


@pytest.mark.parametrize("name", sorted({re.sub(r"-m\d$", "", path.stem) for path in CASES.glob("*.log")}))
@pytest.mark.slow
def test_reported_logs_are_explained(name, capsys, transcript):
    paths = sorted(CASES.glob(f"{name}*.log"))
    assert main(["import", *map(str, paths)]) == 0
    said = capsys.readouterr().out
    runs = read_runs(join_files([(path.name, path.read_text(encoding="utf-8")) for path in paths])).runs
    known = [line for run in runs for line in run.lines if line.message]
    assert any(line.values.get("role") == "leader" for line in known) == (name == "etcd-paused-leader")
    shown = {line.message: explain(line) for line in reversed(known) if line.explanation in said}
    transcript.add(*reversed(shown.values()))
    for summary in map(Summary, runs):
        assert summary.result in said
        transcript.add(summary.result, *summary.notes)


def test_a_reported_log_folds_its_repeated_lines(transcript):
    lines = report((CASES / "etcd-second-member-never-started.log").read_text(encoding="utf-8"))
    transcript.add(*(line for line in lines if line.startswith("  line") and re.search(r" 14\b", line)))
    assert transcript.lines


def test_a_cluster_id_mismatch_is_explained_under_its_server(transcript):
    fields = {"local-member-id": A, "local-member-cluster-id": "c1", "remote-peer-server-name": B}
    line = {"level": "warn", "caller": "rafthttp/http.go:500", "msg": "request cluster ID mismatch", **fields}
    said = check_run(read_runs(json.dumps(line | {"remote-peer-cluster-id": "c2"})).runs[0]).lines
    assert said[0] == f"{A}:"
    transcript.add(said[2])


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
    assert bool(line.explanation and not line.message) == bool(leader)
    assert leader in line.explanation
