"""Tests that an invalid log is reported with the line number, the problem and the valid values."""

from __future__ import annotations

import contextlib
import json
import random
from typing import Any

import pytest

from app.lab.offline.imported_log import render_log
from raft_core.observe.observation import LogError
from raft_core.observe.observed import Observed
from raft_core.observe.read import read_log
from tests.importing.etcd_traces import good
from tests.importing.logs import CLUSTER, GOOD, Line, ask, entry, log, replay, text_of

NODE = '{"node":"n1","term":1}\n'
INVALID = {
    "empty": (1, ""),
    "only a comment": (1, "# nothing\n\n"),
    "unknown form": (1, "raft: became leader\nhello"),
    "broken JSON": (2, NODE + '{"node":"n{"node":"n2"}\n' + NODE),
    "deep JSON": (2, NODE + '{"a":' * 9_000 + "\n" + NODE),
    "no node": (2, NODE + '{"term":1}'),
    "unknown field": (2, NODE + '{"node":"n2","leader":true}'),
    "role": (2, NODE + '{"node":"n2","role":"boss"}'),
    "negative term": (2, NODE + '{"node":"n2","term":-1}'),
    "fractional term": (2, NODE + '{"node":"n2","term":1.5}'),
    "boolean term": (2, NODE + '{"node":"n2","term":true}'),
    "time": (2, NODE + '{"node":"n2","time":"now"}'),
    "log as a list": (2, NODE + '{"node":"n2","log":[1,2]}'),
    "log without its start": (2, NODE + '{"node":"n2","log":{"entries":[]}}'),
    "entry": (2, NODE + '{"node":"n2","log":{"from":1,"entries":[7]}}'),
    "entry without a term": (2, NODE + '{"node":"n2","log":{"from":1,"entries":[{}]}}'),
    "gap in the log": (2, NODE + '{"node":"n2","log":{"from":3,"entries":[]}}'),
    "send": (2, NODE + '{"node":"n2","send":7}'),
    "message without a type": (2, NODE + '{"node":"n2","send":{"to":"n1"}}'),
    "unknown message": (2, NODE + '{"node":"n2","send":{"to":"n1","type":"Vote"}}'),
    "message without a target": (2, NODE + '{"node":"n2","send":{"type":"PreVote"}}'),
    "message to itself": (2, NODE + '{"node":"n2","send":{"to":"n2","type":"PreVote"}}'),
    "start": (2, NODE + '{"node":"n2","start":"yes"}'),
    "only a cluster": (1, '{"cluster":["n1"]}'),
    "empty cluster": (1, '{"cluster":[]}\n' + NODE),
    "stranger": (2, '{"cluster":["n7"]}\n' + NODE),
    "too many nodes": (1000, "".join(f'{{"node":"n{number}"}}\n' for number in range(1_001))),
    "broken trace of etcd": (1, '{"event":{"nid":"1","name":"Ready"}}'),
    "another logger": (1, '{"level":"debug","caller":"x"}'),
}
"""The number of the invalid line in each log."""


@pytest.mark.parametrize("name", INVALID)
def test_invalid_line_is_reported_with_valid_values(name, transcript):
    number, text = INVALID[name]
    with pytest.raises(LogError) as error:
        replay(text)
    assert error.value.line == number
    assert len(str(error.value)) < 400
    transcript.add(str(error.value))


def test_vote_for_unknown_node_is_ignored() -> None:
    run = Observed(read_log(text_of(CLUSTER, {"node": "n1", "term": 1, "vote": "n9"})))
    assert [seen.found for seen in run.play()] == [[]]


def test_corrupted_bytes_raise_only_log_errors() -> None:
    """Import 1,000 logs, each with a few random bytes changed."""
    rng = random.Random(7)  # noqa: S311 - not for security
    text = text_of(*GOOD, {"node": "n3", "send": ask("x", "n1", "TimeoutNow"), "snapshot": {"index": 3, "term": 1}})
    answers = 0
    for _ in range(1_000):
        mangled = list(text)
        for _ in range(rng.randint(1, 4)):
            mangled[rng.randrange(len(mangled))] = rng.choice('0123456789"{}[],:ntx \n')
        try:
            replay("".join(mangled))
        except LogError as error:
            answers += error.line > 0
    assert answers > 300


VALUES: tuple[Any, ...] = (None, -1, 0, 1, 10**12, 1.5, "", "x", [], {}, True, "9999999", "2")


def change_something(rng: random.Random, line: Line) -> None:
    """Replace or delete a random value in a line."""
    inside: Any = line
    while inside:
        key = rng.choice(list(inside)) if isinstance(inside, dict) else rng.randrange(len(inside))
        deeper = inside[key]
        if not isinstance(deeper, dict | list) or not deeper or rng.random() < 0.2:
            if isinstance(inside, dict) and rng.random() < 0.2:
                del inside[key]
            else:
                inside[key] = rng.choice(VALUES)
            return
        inside = deeper


@pytest.mark.slow
@pytest.mark.parametrize("text", [text_of(*GOOD), good().text], ids=["JSON lines", "etcd"])
def test_corrupted_values_raise_only_log_errors(text: str) -> None:
    rng = random.Random(11)  # noqa: S311 - not for security
    read = 0
    for _ in range(250):
        lines = [json.loads(line) for line in text.splitlines()]
        for _ in range(rng.randint(1, 3)):
            change_something(rng, rng.choice(lines))
        if rng.random() < 0.2:
            rng.shuffle(lines)
        with contextlib.suppress(LogError):
            render_log(Observed(read_log("\n".join(map(json.dumps, lines)))), "mangled")
            read += 1
    assert 0 < read < 250


@pytest.mark.slow
def test_log_of_15000_lines_is_replayed() -> None:
    lines: list[Line] = [*GOOD]
    for number in range(3, 5_003):
        command = entry(1, f"put k{number % 7} {number}")
        lines.append({"node": "n1", "time": number, "log": log(number, command)})
        lines.append({"node": "n2", "time": number + 0.3, "log": log(number, command)})
        lines.append({"node": "n1", "time": number + 0.6, "commit": number})
    run = Observed(read_log(text_of(*lines)))
    assert sum(1 for _ in run.play()) > 15_000
    assert run.findings == []
