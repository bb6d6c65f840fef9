"""The lab's own Raft as a program that speaks docs/reference/program-protocol.md, with fixed members and PreVote.

The host holds back each answer until its write is durable, so a write counts as complete as soon as it is issued.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable
from dataclasses import fields
from typing import Any, Final

from raft_core.configuration import Configuration
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId, server_number
from raft_core.log import COMMAND, NOOP, Entry, Log
from raft_core.machine import Command, Machine
from raft_core.messages import MESSAGE_TYPES, Message
from raft_core.node import Durable, Node
from raft_core.protocol.clients import on_command
from raft_core.protocol.dispatch import after_commit, receive
from raft_core.protocol.durability import on_write_completed
from raft_core.protocol.leadership import on_heartbeat_timer
from raft_core.protocol.pre_votes import on_election_timer
from raft_core.protocol.snapshots import take_snapshot
from raft_core.reaction import Reaction
from raft_core.role import ROLE_NAMES, Leader
from raft_core.rules import RAFT
from raft_core.settings import Settings
from raft_core.sim.starting import on_start
from raft_core.snapshot import Snapshot

TYPES: Final = {kind.type_name: kind for kind in MESSAGE_TYPES}
NOT_SENT: Final = ("source", "target", "sessions", "configuration")
"""The host names the sender and the receiver, requests need no sessions, and the members never change."""
DATA: Final = "data"
"""The only key of the lab's state machine. In a snapshot, it has the state of the host's machine."""

Json = dict[str, Any]


class BuiltInProgram:
    """One server. On disk, each entry has its index as its key, so that a write does not grow with the log."""

    def __init__(self, start: Json) -> None:
        self._members = Configuration(tuple(map(server_number, start["servers"])))
        self._settings = Settings(
            election_timeout=tuple(start["election_timeout"]), heartbeat=start["heartbeat"], pre_vote=True
        )
        self._node = Node(server_number(start["you"]), self._load(start["disk"]))

    def answer(self, told: Json) -> Json:
        """Handle an input, and return the answer."""
        node, is_start = self._node, "start" in told
        disk, applied = node.disk, 0 if is_start else node.last_applied
        reaction = Reaction(node, RAFT, self._settings, told["now"], 0, [], [], None)
        self._handle(reaction, told)
        answer: Json = {"term": node.current_term, "vote": _name(node.voted_for), "role": ROLE_NAMES[node.role.kind]}
        answer |= {"commit": node.commit_index, "send": [_encode(message) for message in reaction.sends]}
        if node.disk is not disk:
            answer["write"] = _changes(disk, node.disk)
        if node.disk is not disk or is_start:
            first = 1 + max(node.log.base_index, 0 if is_start else disk.log.agreement_with(node.log))
            entries = node.log.entries(first, node.log.last_index)
            answer["log"] = {"from": first, "entries": [_encode_entry(entry) for entry in entries]}
            answer["snapshot"] = {"index": node.snapshot.index, "term": node.snapshot.term}
        if node.snapshot.index > applied:
            applied = node.snapshot.index
            answer["restore"] = {"index": applied, "data": node.snapshot.values[DATA]}
        due = enumerate(node.log.entries(applied + 1, node.last_applied), applied + 1)
        answer["apply"] = [{"index": index, **_encode_entry(entry)} for index, entry in due]
        if reaction.timer_wanted:
            answer["timers"] = self._timers()
        if "request" in told and not isinstance(node.role, Leader):
            answer["not_leader"] = _name(node.leader_id)
        return answer | {"wants": ["snapshot"]} if is_start else answer

    def _handle(self, reaction: Reaction, told: Json) -> None:
        if "start" in told:
            _react(reaction, on_start, None)
        elif "timer" in told:
            _react(reaction, on_election_timer if told["timer"] == "election" else on_heartbeat_timer, None)
        elif "receive" in told:
            _react(reaction, receive, self._decode(server_number(told["receive"]["from"]), told["receive"]["message"]))
        elif "request" in told:
            _react(reaction, on_command, _command(told["request"]))
        elif "snapshot" in told and told["snapshot"]["index"] == self._node.last_applied:
            self._node.machine = Machine.holding({DATA: told["snapshot"]["data"]}, {})
            _react(reaction, take_snapshot, None)

    def _timers(self) -> Json:
        if isinstance(self._node.role, Leader):
            return {"election": None, "heartbeat": self._settings.heartbeat}
        return {"election": self._settings.election_timeout, "heartbeat": None}

    def _load(self, disk: Json) -> Durable:
        index, term, values = disk.get("snapshot", (0, 0, {}))
        log = Log(index, term)
        while entry := disk.get(str(log.last_index + 1)):
            log.append(_decode_entry(entry))
        snapshot = Snapshot(index, term, values, {}, self._members)
        return Durable(disk.get("term", 0), disk.get("vote", NOBODY), log, snapshot)

    def _decode(self, sender: ServerId, sent: Json) -> Message:
        values = {name: value for name, value in sent.items() if name != "type"}
        if "entries" in values:
            values["entries"] = [_decode_entry(entry) for entry in values["entries"]]
        if "pairs" in values:
            values |= {"pairs": tuple(map(tuple, values["pairs"])), "sessions": {}, "configuration": self._members}
        return TYPES[sent["type"]](source=sender, target=self._node.id, **values)


def _react[X](reaction: Reaction, handle: Callable[[Reaction, X], None], input_: X) -> None:
    """Run a handler with all that follows from it, as `World.react` does."""
    handle(reaction, input_)
    while reaction.commit_advanced or reaction.node.is_dirty:
        if reaction.commit_advanced:
            reaction.commit_advanced = False
            after_commit(reaction)
        else:
            on_write_completed(reaction, reaction.issue_write())
    reaction.release()


def _changes(old: Durable, new: Durable) -> Json:
    """Return the keys of the disk that differ between two states."""
    changes: Json = {"term": new.current_term, "vote": new.voted_for}
    kept = old.log.agreement_with(new.log)
    if new.snapshot is not old.snapshot:
        changes["snapshot"] = new.snapshot.index, new.snapshot.term, new.snapshot.values
        kept = old.log.base_index
    changes |= dict.fromkeys(map(str, range(max(kept, old.log.base_index) + 1, old.log.last_index + 1)))
    written = range(max(kept, new.log.base_index) + 1, new.log.last_index + 1)
    return changes | {str(index): _encode_entry(new.log.entry(index)) for index in written}


def _name(server: ServerId) -> str | None:
    return None if server == NOBODY else SERVER_NAMES[server]


def _command(text: str) -> Command:
    """Return a command that the lab's state machine ignores. Its text tells it from all others."""
    return Command("other", "", client_id=text, text=text)


def _encode_entry(entry: Entry) -> Json:
    return {"term": entry.term, "command": entry.data.text} if isinstance(entry.data, Command) else {"term": entry.term}


def _decode_entry(entry: Json) -> Entry:
    text = entry.get("command")
    return Entry(entry["term"], NOOP, None) if text is None else Entry(entry["term"], COMMAND, _command(text))


def _encode(message: Message) -> Json:
    values = {field.name: getattr(message, field.name) for field in fields(message) if field.name not in NOT_SENT}
    if "entries" in values:
        values["entries"] = [_encode_entry(entry) for entry in values["entries"]]
    return {"to": SERVER_NAMES[message.target], "message": {"type": message.type_name, **values}}


def main() -> None:
    """Answer each line of stdin."""
    program = None
    for line in sys.stdin:
        told = json.loads(line)
        if "start" in told or program is None:
            program = BuiltInProgram(told["start"])
        sys.stdout.write(json.dumps(program.answer(told), separators=(",", ":")) + "\n")
        sys.stdout.flush()
