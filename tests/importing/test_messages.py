"""Tests for the table of known messages, the ratings, and the sentences that begin a report."""

import json
import re
from itertools import cycle

import pytest

from app.cli import main
from app.lab.offline.log_reading import page_of, read_first
from raft_core.observe.files import join_files
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.services.message import RATINGS, WRITERS
from tests.importing.services import etcd, example_lines, report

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


@pytest.mark.parametrize(
    ("text", "label", "says"),
    [
        ("failed to get previous log: log not found", "Normal. Written by a follower", "consistency check"),
        ("[WARN] raft: InstallSnapshot to {Voter x x:1} rejected", "Needs action. Written by a leader", "x:1"),
        ("[ERR] raft: Failed to get log at index 5: log not found", "Worth watching. Written by a leader", "snapshot"),
        ("[ERR] raft: Failed to get log at 5: log not found", "Needs action. Written by a server in any", "panics"),
        ("raft: restore committed logs enabled but log store does not support it", "Needs action", "Doesn't start"),
        ('{"@message":"failed to install snapshot","error":"bad"}', "Needs action. Written by a follower", "decode"),
        ('{"@message":"failed to install snapshot","error":"EOF","id":"2-9"}', "Worth watching", "try again"),
        ("not initiating automatic transition out of joint configuration voters=(1)", "Worth watching", "stays in"),
        ("initiating automatic transition out of joint configuration voters=(1)", "Normal", "Proposes"),
        (zap("sending database snapshot to client"), "Normal. Written by a server in any role", "backup"),
        (zap("successfully sent database snapshot to client"), "Normal. Written by a server in any role", "backup"),
        ("compacting logs: from=1 to=5", "Normal. Written by a server in any role (hashicorp/raft)", "Discards"),
        ("[INFO] raft: Added peer node-2, starting replication", "Normal. Written by a leader", "log to node-2"),
        ('raft: failed to heartbeat to: peer=x:1 error="connection refused"', "Worth watching", "nothing listens"),
        ('raft: failed to heartbeat to: peer=x:1 error="x509: expired"', "Needs action", "TLS handshake"),
        ('raft: failed to take snapshot: error="failed to open snapshot"', "Worth watching", "Did not finish"),
        ('[ERROR] agent: Coordinate update error: error="No cluster leader"', "Worth watching", "knew of no leader"),
        (f"W | rafthttp: health check for peer {B} could not connect: EOF", "Worth watching", f"a peer, {B},"),
        (zap("prober detected unhealthy status", remote_peer_id=B), "Worth watching", f"a peer, {B},"),
        (zap("peer became inactive (message send to peer failed)", peer_id=B)[:-1], "Worth watching", B),
        (zap("apply request took too long", error="auth: permission denied"), "Worth watching", "Took longer"),
        (zap("failed to open snapshot backend"), "Needs action. Written by a follower (etcd)", "could not install"),
        ("E | etcdserver: publish error: etcdserver: request timed out", "Needs action", "not completed in time"),
        (f'msg="{A} became leader at term 3" raft_id={A}', "Normal. Written by a leader (etcd's Raft", "majority"),
        (f"I0313 10:33:44.46 22 log.go:34] 3 received MsgPreVoteResp from {B} at t>", "Normal", f"pre-vote of {B}"),
    ],
)
def test_a_single_line_is_rated_and_explained(text, label, says):
    _, heading, explanation, *_ = report(text)
    assert f": {label}" in heading
    assert says in explanation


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
def test_a_lost_pre_vote_is_not_blamed_on_peers_that_were_down(unreached):
    failed = 'raft: failed to make requestVote RPC: target="{{Voter {0} {0}:1}}" error=EOF term=4'
    candidate = 'raft: entering candidate state: node="Node at a:1 [Candidate]" term=4'
    lost = "raft: pre-vote campaign failed, waiting for election timeout: term=4 tally=1 refused=2 votesNeeded=2"
    said = report("\n".join([failed.format("d"), candidate, *map(failed.format, unreached), lost]))
    assert any("refused it or couldn't be reached" in line for line in said)
    assert ("its requests got no answer (line 3 and line 4)" in said[0]) == (unreached == "bc")
    assert ("Nobody refused" in said[0]) == (unreached == "bc")


def test_the_report_begins_with_what_happened():
    said = report(
        etcd(
            f"{A} became leader at term 2",
            *[f"rafthttp: peer {B} became inactive"] * 2,
            f"{A} stepped down to follower since quorum is not active",
            f"{A} became candidate at term 3",
            "tick",
        )
    )
    assert said[0] == (
        f"The log shows the start of 1 election. The leader was {A} in term 2. "
        f"No line names a leader after the last attempt (line 5). Contact with {B} failed in 2 lines. "
        "Needs action (line 4, from a leader): Stepped down, because it had not heard from a majority for an election "
        "timeout (diss. 6.2). "
        "Of 6 lines, 1 needs action, 3 are worth watching, 1 is normal and 1 is not a known message."
    )


def test_the_report_of_a_healthy_log_also_says_what_happened():
    said = report("raft: failed to get previous log: 6\n" * 3 + "raft: Installed remote snapshot")
    assert said[0].startswith("Normal (line 1 and 2 like it, from a follower): Refused AppendEntries")
    assert "(line 4, from a follower): Replaced its state" in said[0]


def test_leaders_include_one_that_only_other_servers_name():
    files = {
        "b": etcd("raft.node: b elected leader a at term 2", "raft.node: b elected leader c at term 3"),
        "c": etcd("raft.node: c elected leader a at term 2", "c became leader at term 3"),
    }
    said = report(join_files(list(files.items())))
    assert said[0].startswith("The leader was a in term 2, then c in term 3.")
    listed = said[said.index("Leaders:") + 1 : said.index("b:")]
    assert [line.partition(".")[0].strip() for line in listed[1::3]] == [
        "Named a as the leader of term 2",
        "Became leader in term 3",
    ]


def test_an_uploaded_line_gets_a_page_with_its_explanation():
    page = page_of(read_first(b"failed to get previous log: log not found"), "line", 1)
    assert "Normal. Written by a follower (hashicorp/raft)." in page
    assert "does not by itself mean that data was lost" in page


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
    assert capsys.readouterr().err.endswith(f"Read it with: orbital-raft {right} file\n") == is_wrong
    assert code == 2 or not is_wrong


@pytest.mark.parametrize(
    "text",
    [
        "INFO  jepsen.core - Running\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\n",
        '[{"process": 0,\n"type": "invoke", "f": "read"}]',
        '{"client":"c1","op":"get","key":"x","invoke_us":0}',
    ],
)
def test_import_knows_every_form_of_a_history(text, tmp_path, capsys):
    (tmp_path / "file").write_text(text)
    assert main(["import", str(tmp_path / "file")]) == 2
    assert "orbital-raft check-history" in capsys.readouterr().err
