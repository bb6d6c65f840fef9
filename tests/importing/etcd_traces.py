"""Helpers that build state traces in the format of etcd's raft library."""

from __future__ import annotations

import json
from typing import Any


class Trace:
    """A builder for the trace of three etcd nodes that start together."""

    def __init__(self) -> None:
        self.lines: list[str] = []
        self.nodes: dict[str, dict[str, Any]] = {}
        self.ts = 1_718_271_672.0
        for node in "123":
            self.nodes[node] = {
                "term": 0,
                "vote": "0",
                "commit": 0,
                "role": "StateFollower",
                "log": 0,
                "conf": [[], []],
            }
            self.event("InitState", node)
            self.event("BecomeFollower", node, term=1)
            self.event("ApplyConfChange", node, commit=3, log=3)
            self.event("Bootstrap", node, conf=[["1", "2", "3"], []])

    def event(self, name: str, node: str, msg: dict[str, Any] | None = None, **changes: object) -> None:
        now = self.nodes[node]
        now.update(changes)
        event: dict[str, Any] = {
            "name": name,
            "nid": node,
            "state": {"term": now["term"], "vote": now["vote"], "commit": now["commit"]},
            "role": now["role"],
            "log": now["log"],
            "conf": now["conf"],
        }
        if msg is not None:
            event["msg"] = msg
        self.ts += 0.001
        zap = {"level": "debug", "ts": round(self.ts, 6), "caller": "x/y.go:42", "msg": "trace", "tag": "trace"}
        self.lines.append(json.dumps({**zap, "event": event}))

    def elect(self, node: str, voter: str, term: int) -> None:
        """Log an election that `node` wins with the vote of `voter`."""
        self.event("BecomeCandidate", node, term=term, vote=node, role="StateCandidate")
        now = self.nodes[node]
        ask = message("MsgVote", term, node, voter, index=now["log"], logTerm=1)
        self.event("SendRequestVoteRequest", node, ask)
        self.event("SendRequestVoteResponse", node, message("MsgVoteResp", term, node, node))
        self.event("ReceiveRequestVoteRequest", voter, ask)
        self.event("BecomeFollower", voter, term=term, vote="0", role="StateFollower")
        yes = message("MsgVoteResp", term, voter, node)
        self.event("SendRequestVoteResponse", voter, yes)
        self.event("Ready", voter, vote=node)
        self.event("ReceiveRequestVoteResponse", node, yes)
        self.event("BecomeLeader", node, role="StateLeader")
        self.event("Replicate", node)
        own = message("MsgAppResp", term, node, node, index=now["log"] + 1)
        self.event("SendAppendEntriesResponse", node, own, log=now["log"] + 1)

    def replicate(self, node: str, to: str, first: int, before_term: int, entries: int = 1) -> None:
        """Log the replication of entries from a leader to a follower, and the acknowledgement."""
        now = self.nodes[node]
        fields = {"index": first - 1, "logTerm": before_term, "entries": entries, "commit": now["commit"]}
        append = message("MsgApp", now["term"], node, to, **fields)
        self.event("SendAppendEntriesRequest", node, append)
        self.event("ReceiveAppendEntriesRequest", to, append)
        if self.nodes[to]["term"] < now["term"]:
            self.event("BecomeFollower", to, term=now["term"], vote="0", role="StateFollower")
        last = first + entries - 1
        self.event("SendAppendEntriesResponse", to, message("MsgAppResp", now["term"], to, node, index=last), log=last)
        self.event("ReceiveAppendEntriesResponse", node, message("MsgAppResp", now["term"], to, node, index=last))

    @property
    def text(self) -> str:
        return "\n".join(self.lines) + "\n"


def message(kind: str, term: int, source: str, target: str, **fields: object) -> dict[str, Any]:
    empty = {"entries": 0, "logTerm": 0, "index": 0, "commit": 0, "vote": "0", "reject": False, "rejectHint": 0}
    return {"type": kind, "term": term, "from": source, "to": target, **empty, **fields}


def good() -> Trace:
    trace = Trace()
    trace.elect("2", "3", 2)
    trace.replicate("2", "3", 4, 1)
    trace.event("Commit", "2", commit=4)
    trace.event("Replicate", "2")
    trace.event("SendAppendEntriesResponse", "2", message("MsgAppResp", 2, "2", "2", index=5), log=5)
    trace.replicate("2", "1", 4, 1, entries=2)
    trace.event("Commit", "2", commit=5)
    beat = message("MsgHeartbeat", 2, "2", "1", commit=5)
    trace.event("SendAppendEntriesRequest", "2", beat)
    trace.event("ReceiveAppendEntriesRequest", "1", beat)
    trace.event("Commit", "1", commit=5)
    trace.event("SendAppendEntriesResponse", "1", message("MsgHeartbeatResp", 2, "1", "2"))
    return trace
