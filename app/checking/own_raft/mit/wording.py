"""Results in the terms of the 6.5840 lab, whose students know RPCs, the persister and applyCh."""

from __future__ import annotations

import json
from base64 import b64decode
from collections.abc import Iterator, Mapping
from typing import Any, Final

from app.checking.own_raft.process import shown
from app.checking.own_raft.processes import MAX_SHOWN_INPUT
from app.checking.own_raft.profile import REASONS
from app.checking.own_raft.wording import Values, Wording
from app.checking.own_raft.wrong_step import WrongStep
from raft_core.programs import failures

LAB_REASONS: Final = {
    "candidate": "no field in your Raft struct was recognized as the role",
    "vote": "no field in your Raft struct was recognized as votedFor",
    "log": "no field in your Raft struct was recognized as the log",
    "commit": "no field in your Raft struct was recognized as commitIndex",
    "vote replies": "no field in your RequestVote reply was recognized as VoteGranted",
    "append replies": "no field in your AppendEntries reply was recognized as Success",
    "snapshot": "Snapshot() did not shorten the log or save a snapshot in a trial run",
    "change": "the lab has no membership changes",
}
STATE: Final = {"term": "currentTerm", "role": "role", "vote": "votedFor", "commit": "commitIndex"}
TIMERS: Final = {"election": "the election timeout", "heartbeat": "the heartbeat interval", "clock": "a Sleep or timer"}


class LabWording(Wording):
    """The terms of the 6.5840 lab."""

    reasons = REASONS | LAB_REASONS

    def __init__(self) -> None:
        self.table = {
            failures.WITH_INPUT: _with_occasion,
            failures.WITH_ANSWER: _with_occasion,
            failures.FLOODS: _name_last_message,
            failures.OWN_ERROR: "{error}",
            failures.NO_SNAPSHOT: "Snapshot() was called and had no effect.",
            failures.REPORT_SNAPSHOT: "passes the state and the snapshot to the persister",
            failures.RESTORE_AT_START: (
                "Make must read the snapshot's index and term back, and continue applying after that index (7)."
            ),
            failures.SEND_SNAPSHOT: (
                "The leader has dropped the entries that S1 needs; it has to send its snapshot with InstallSnapshot, "
                "and S1 must send it on applyCh (7)."
            ),
        }

    def exchange(self, line: bytes, answer: bytes) -> list[tuple[str, str]]:
        """Return what happened to a peer, and what it did."""
        return [_input(json.loads(line)), *_effects(json.loads(answer))]

    def step(self, step: WrongStep) -> list[tuple[str, str]]:
        event, *effects = self.exchange(step.inputs[-1], step.answer or b"{}")
        return step.rows(event, effects)


def _with_occasion(values: Values) -> str:
    """Add a sentence that names the input during which a solution crashed or hung."""
    verb, event = _input(json.loads(values["line"]))
    return f"{values['failure']} The last event: it {verb} {shown(event.encode(), MAX_SHOWN_INPUT)}."


def _name_last_message(values: Values) -> str:
    return str(failures.FLOODS(limit=values["limit"], message=json.loads(values["message"])["type"]))


def _input(line: Mapping[str, Any]) -> tuple[str, str]:
    match line:
        case {"start": {"disk": disk}}:
            return "ran", f"Make, with {_persister(disk)} in the persister"
        case {"request": command}:
            return "ran", f"Start({json.dumps(command, ensure_ascii=False)})"
        case {"snapshot": {"index": index}}:
            return "ran", f"Snapshot({index}, ...)"
        case {"receive": {"from": source, "message": message}}:
            return "received", f"from {source}: {_rpc(message)}"
    return "waited", f"until the end of {TIMERS.get(line.get('timer', ''), 'a timer')}"


def _effects(answer: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    if state := [f"{name} {_or_none(answer[key])}" for key, name in STATE.items() if key in answer]:
        yield "state", ", ".join(state)
    if log := answer.get("log"):
        yield "log", f"from index {log['from']}: [{' '.join(map(_entry, log['entries']))}]"
    if "write" in answer:
        yield "persists", _persister(answer["write"])
    if "restore" in answer:
        yield "applyCh", f"the snapshot up to index {answer['restore']['index']}"
    for entry in answer.get("apply", ()):
        yield "applyCh", f"index {entry['index']}: {entry.get('command', 'a no-op')}"
    for sent in answer.get("send", ()):
        yield "sends", f"to {sent['to']}: {_rpc(sent['message'])}"
    if "not_leader" in answer:
        yield "returns", "isLeader false"
    if "error" in answer:
        yield "mistake", answer["error"]


def _rpc(message: Mapping[str, Any]) -> str:
    name = message.get("method") or f"the reply to {message['type'].removesuffix('Reply')}"
    return f"{name} {message.get('text', '')}".rstrip()


def _entry(entry: Mapping[str, Any]) -> str:
    command = json.dumps(entry["command"], ensure_ascii=False) if "command" in entry else "nil"
    return f"{{Term:{entry['term']} Command:{command}}}"


def _persister(disk: Mapping[str, str | None]) -> str:
    """Describe a persister's contents. Only the solution can decode its state, but the snapshots are the adapter's."""
    state, snapshot = (b64decode(disk.get(name) or "") for name in ("state", "snapshot"))
    saved = f"{len(state):,} bytes of state" if state else "no state"
    if not snapshot:
        return f"{saved} and no snapshot"
    try:
        return f"{saved} and the snapshot up to index {json.loads(snapshot)['index']}"
    except (ValueError, LookupError, TypeError):
        return f"{saved} and a damaged snapshot"


def _or_none(value: object) -> object:
    return "none" if value is None else value
