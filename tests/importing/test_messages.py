"""Tests for the table of known messages, the ratings, and the sentences that begin a report."""

import json
import re
from html import unescape
from itertools import cycle

import pytest

from app.cli import main
from app.lab.offline.log_reading import page_of, read_first
from raft_core.observe.files import join_files
from raft_core.observe.read import read_runs
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.services.message import RATINGS, WRITERS
from raft_core.observe.services.opening import leader_lines
from tests.importing.services import etcd, example_lines, explain, report

A, B = "5a11c0de00000001", "6b22c0de00000002"


def zap(message, **fields):
    named = {name.replace("_", "-"): value for name, value in fields.items()}
    return json.dumps({"level": "warn", "caller": "etcdserver/server.go:1", "msg": message, **named})


def test_every_wording_finds_its_own_message_and_has_a_complete_explanation():
    for message, text in example_lines():
        line = ServiceLine.parse(1, text, "")
        assert line.message is message, text
        assert message.rating in RATINGS
        assert message.writer in WRITERS
        assert line.explanation.endswith(".")
        assert not set(line.explanation) & set("{}[]")


RATED = {
    "normal": [
        "failed to get previous log: log not found",
        "initiating automatic transition out of joint configuration voters=(1)",
        zap("sending database snapshot to client"),
        zap("successfully sent database snapshot to client"),
        "compacting logs: from=1 to=5",
        "[INFO] raft: Added peer node-2, starting replication",
        f'msg="{A} became leader at term 3" raft_id={A}',
        f"I0313 10:33:44.46 22 log.go:34] 3 received MsgPreVoteResp from {B} at t>",
    ],
    "watch": [
        "[ERR] raft: Failed to get log at index 5: log not found",
        '{"@message":"failed to install snapshot","error":"EOF","id":"2-9"}',
        "not initiating automatic transition out of joint configuration voters=(1)",
        'raft: failed to heartbeat to: peer=x:1 error="connection refused"',
        'raft: failed to take snapshot: error="failed to open snapshot"',
        '[ERROR] agent: Coordinate update error: error="No cluster leader"',
        f"W | rafthttp: health check for peer {B} could not connect: EOF",
        zap("prober detected unhealthy status", remote_peer_id=B),
        zap("peer became inactive (message send to peer failed)", peer_id=B)[:-1],
        zap("apply request took too long", error="auth: permission denied"),
    ],
    "action": [
        "[WARN] raft: InstallSnapshot to {Voter x x:1} rejected",
        "[ERR] raft: Failed to get log at 5: log not found",
        "raft: restore committed logs enabled but log store does not support it",
        '{"@message":"failed to install snapshot","error":"bad"}',
        'raft: failed to heartbeat to: peer=x:1 error="x509: expired"',
        zap("failed to open snapshot backend"),
        "E | etcdserver: publish error: etcdserver: request timed out",
    ],
}


@pytest.mark.parametrize("rating", RATED)
def test_a_single_line_is_rated_and_explained(rating, transcript):
    for text in RATED[rating]:
        (line,) = read_runs(text).runs[0].lines
        _, heading, explanation, *_ = report(text)
        assert (line.rating, explanation.strip()) == (rating, line.explanation), text
        assert f": {line.label}" in heading
        transcript.add(explain(line))


@pytest.mark.parametrize(
    "text",
    [
        "[ERROR] agent.server.rpc: failed to accept connection: error=EOF",
        '{"@message":"failed to restore snapshot","@module":"agent.http"}',
        "I200313 10:33:44 store.go:7 [n1,r5/1] applying snapshot of type RAFT",
        'level=error msg="failed to create snapshot: etcdserver: too slow"',
        'level=error msg="Failed to take snapshot of etcd"',
        "[ERROR] agent: dial tcp 192.0.2.1:80: connection refused",
    ],
)
def test_the_same_words_from_another_part_of_a_service_are_not_explained(text):
    assert ServiceLine.parse(1, text, "").message is None


def test_no_message_is_explained_as_its_negation():
    for (message, text), negation in zip(example_lines(), cycle(["not", "Never", "no longer", "didn't"])):
        negated = re.sub(r"(raft: (?:5a\w+ )?|etcdserver: )", rf"\1{negation} ", text, count=1)
        assert ServiceLine.parse(1, negated, "").message is not message, negated


def test_pre_votes_of_raft_rs_are_not_votes():
    cast = '["[logterm: 5, index: 9, vote: 0] cast vote for {} [logterm: 5, index: 9] at term 6"] ["msg type"={}]'
    for kind, is_broken in (("MsgRequestPreVote", False), ("MsgRequestVote", True)):
        said = report("\n".join(f"{cast.format(peer, kind)} [raft_id=1] [region_id=7]" for peer in "23"))
        assert any("one_vote_per_term" in line for line in said) == is_broken


@pytest.mark.parametrize("unreached", ["", "b", "bc"])
def test_a_lost_pre_vote_is_not_blamed_on_peers_that_were_down(unreached, transcript):
    failed = 'raft: failed to make requestVote RPC: target="{{Voter {0} {0}:1}}" error=EOF term=4'
    candidate = 'raft: entering candidate state: node="Node at a:1 [Candidate]" term=4'
    lost = "raft: pre-vote campaign failed, waiting for election timeout: term=4 tally=1 refused=2 votesNeeded=2"
    said = report("\n".join([failed.format("d"), candidate, *map(failed.format, unreached), lost]))
    transcript.add(said[0], said[-3])


def test_the_report_begins_with_what_happened(transcript):
    inactive = f"rafthttp: peer {B} became inactive"
    deposed = f"{A} stepped down to follower since quorum is not active", f"{A} became candidate at term 3"
    transcript.add(report(etcd(f"{A} became leader at term 2", inactive, inactive, *deposed, "tick"))[0])


def test_the_report_of_a_healthy_log_also_says_what_happened(transcript):
    transcript.add(report("raft: failed to get previous log: 6\n" * 3 + "raft: Installed remote snapshot")[0])


def test_leaders_include_one_that_only_other_servers_name(transcript):
    files = {
        "b": etcd("raft.node: b elected leader a at term 2", "raft.node: b elected leader c at term 3"),
        "c": etcd("raft.node: c elected leader a at term 2", "c became leader at term 3"),
    }
    text = join_files(list(files.items()))
    leaders = leader_lines(read_runs(text).runs[0].lines)
    assert [(line.server, line.leader, line.values["term"]) for line in leaders] == [("b", "a", "2"), ("c", "c", "3")]
    said = report(text)
    transcript.add(*said[: said.index("b:")])


def test_an_uploaded_line_gets_a_page_with_its_explanation():
    text = "failed to get previous log: log not found"
    line, page = ServiceLine.parse(1, text, ""), unescape(page_of(read_first(text.encode()), "line", 1))
    assert line.message
    assert line.label in page
    assert line.explanation in re.sub(r"<.*?>", "", page)


FILES = {
    "run": "# raft: failed to get previous log\ncluster S1 S2 S3\n",
    "verify": '{"created":0,"format":"orbital-raft-trace","type":"header"}\n',
    "check-history": '{:process 0, :type :invoke, :f :read}\n{:type :fail, :error "etcdserver: no leader"}\n',
    "import": etcd(f"{A} became leader at term 2"),
}


@pytest.mark.parametrize("command", [["import"], ["run"], ["verify"], ["check-history"], ["export", "--format", "svg"]])
@pytest.mark.parametrize("right", FILES)
def test_a_file_for_another_command_is_sent_to_it(command, right, tmp_path, capsys, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "file").write_text(FILES[right])
    code = main([*command, "file"])
    is_wrong = command[0].replace("export", "verify") != right
    assert capsys.readouterr().err.endswith(f" orbital-raft {right} file\n") == is_wrong
    assert code == 2 or not is_wrong


@pytest.mark.parametrize(
    "text",
    [
        "INFO  jepsen.core - Running\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\n",
        '[{"process": 0,\n"type": "invoke", "f": "read"}]',
        '{"client":"c1","op":"get","key":"x","invoke_us":0}',
    ],
)
def test_import_knows_every_form_of_a_history(text, import_log):
    code, _, err = import_log(text)
    assert (code, "orbital-raft check-history" in err) == (2, True)
