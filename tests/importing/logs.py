"""Helpers that build JSON Lines logs like those of a student's Raft implementation."""

from __future__ import annotations

import gzip
import json
import re
from base64 import b64decode
from typing import Any

from raft_core.observe.observed import Observed
from raft_core.observe.read import read_log
from raft_core.observe.verdict import judged

Line = dict[str, Any]
CLUSTER: Line = {"cluster": ["n1", "n2", "n3"]}


def text_of(*lines: Line) -> str:
    return "".join(json.dumps(line) + "\n" for line in lines)


def entry(term: int, command: str | None = None) -> Line:
    return {"term": term} if command is None else {"term": term, "command": command}


def log(first: int, *entries: Line) -> Line:
    return {"from": first, "entries": list(entries)}


def ask(number: str, to: str, kind: str, **fields: object) -> Line:
    return {"id": number, "to": to, "type": kind, **fields}


def got(number: str, sender: str, kind: str, **fields: object) -> Line:
    return {"id": number, "from": sender, "type": kind, **fields}


GOOD: tuple[Line, ...] = (
    CLUSTER,
    {
        "node": "n1",
        "time": 0.10,
        "term": 1,
        "role": "candidate",
        "vote": "n1",
        "send": [ask("1", "n2", "RequestVote"), ask("2", "n3", "RequestVote")],
    },
    {
        "node": "n2",
        "time": 0.12,
        "receive": got("1", "n1", "RequestVote"),
        "term": 1,
        "vote": "n1",
        "send": ask("3", "n1", "RequestVoteReply", granted=True),
    },
    {
        "node": "n1",
        "time": 0.14,
        "receive": got("3", "n2", "RequestVoteReply", granted=True),
        "role": "leader",
        "log": log(1, entry(1)),
        "send": [ask("4", to, "AppendEntries", prev_index=0, prev_term=0, entries=1) for to in ("n2", "n3")],
    },
    {
        "node": "n2",
        "time": 0.16,
        "receive": got("4", "n1", "AppendEntries"),
        "log": log(1, entry(1)),
        "send": ask("5", "n1", "AppendEntriesReply", success=True, match=1),
    },
    {"node": "n1", "time": 0.18, "receive": got("5", "n2", "AppendEntriesReply"), "commit": 1},
    {"node": "n1", "time": 0.20, "log": log(2, entry(1, "put x 1"))},
    {"node": "n2", "time": 0.22, "log": log(2, entry(1, "put x 1")), "commit": 1},
    {"node": "n1", "time": 0.24, "commit": 2},
    {"node": "n2", "time": 0.26, "commit": 2},
)
"""A correct run: an election, a no-op and one write, each replicated to two of three nodes before it commits."""


def observed(*lines: Line) -> Observed:
    """Build a log from `lines` and replay it to its end."""
    return judged(read_log(text_of(*lines)))


def replay(text: str) -> list:
    """Return the step and the world after each line of a log."""
    return list(Observed(read_log(text)).play())


def name_events(*seen) -> list[str]:
    return [type(event).__name__ for each in seen for event in each.step.events]


def read_recording(page: str) -> list[Line]:
    packed = re.search(r'id="recording">([^<]+)<', page)[1]
    return [json.loads(line) for line in gzip.decompress(b64decode(packed)).splitlines()]


def broken(*lines: Line) -> list[str]:
    return [finding.property for finding in observed(*lines).findings]
