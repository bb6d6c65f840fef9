"""A suggested pattern takes only the server that printed a line for its node."""

import json

import pytest

from app.lab.offline.log_reading import read_first
from raft_core.observe.pattern import pattern_from
from raft_core.observe.suggest import preview, suggested

MESSAGES = (
    "started in term 1",
    "vote request from {peer}2 in term 2",
    "voted for {peer}2 in term 2",
    "{peer}3 is unreachable",
    "state changed to Leader, term 3",
    "sending heartbeat -> {peer}3 and {peer}2",
)
PEERS = ("S", "node ", "peer ", "server-", "n")


def log(header, peer):
    return "".join(f"{header.format(second=i)}{says.format(peer=peer)}\n" for i, says in enumerate(MESSAGES))


def read(text):
    pattern = pattern_from("\n".join(suggested(text)))
    return [pattern.read(line) for line in text.splitlines()]


@pytest.mark.parametrize("peer", PEERS)
@pytest.mark.parametrize(
    "header",
    [
        "10:00:0{second} INFO [raft-1] ",
        "S1 ",
        "2024/01/01 10:00:0{second} Node 1: ",
        "level=info node=1 msg=",
        "[1] ",
        "[main] DEBUG RaftNode - Server 1 ",
        "Peer 1 ",
    ],
)
def test_the_writer_is_found_among_its_peers(header, peer):
    lines = read(log(header, peer))
    assert {line["node"] for line in lines} == {"1"}
    assert (lines[2]["vote"], lines[4]["role"], lines[4]["term"]) == ("2", "leader", 3)


@pytest.mark.parametrize("peer", [*PEERS, "peer=", "to="])
@pytest.mark.parametrize("header", ["", "10:00:0{second} INFO raft: ", "Jan  2 10:00:0{second} [warn] "])
def test_nothing_is_suggested_if_the_lines_name_only_peers(header, peer):
    assert suggested(log(header, peer)) == []


def test_the_receiver_of_every_line_is_not_the_writer():
    assert suggested("".join(f"sent heartbeat to S{number % 2} in term 3\n" for number in range(9))) == []


def test_a_line_without_the_writer_is_not_given_to_a_peer():
    *own, other = read(log("10:00:0{second} S1 ", "S") + "10:00:09 lost the connection to S3\n")
    assert ({line["node"] for line in own}, other) == ({"1"}, None)


@pytest.mark.parametrize(
    ("documents", "node"),
    [
        ([{"peer": 2, "host": "a"}, {"host": "a"}], ["node = host"]),
        ([{"peer": 2, "msg": "x"}, {"currentTerm": 2}], []),
        ([{"to": {"id": 2}, "currentTerm": 2}], []),
    ],
)
def test_the_field_of_a_peer_is_not_suggested_for_json(documents, node):
    assert suggested("\n".join(map(json.dumps, documents)))[:1] == node


def test_the_command_and_the_lab_show_how_three_lines_are_read(import_log):
    text = log("S1 ", "S")
    expected = [
        ("S1 started in term 1", "node 1, term 1"),
        ("S1 voted for S2 in term 2", "node 1, term 2, vote 2"),
        ("S1 state changed to Leader, term 3", "node 1, term 3, role leader"),
    ]
    assert preview(text, suggested(text)) == read_first(text.encode()).preview == expected
    code, out, _ = import_log(text)
    assert code == 2
    assert "".join(f"  > {line}\n  = {found}\n" for line, found in expected) in out
