"""Requirements of the paper that a comparison with the reference cannot check, because designs differ.

A leader may send any part of its log, for example, but whatever it sends must be that part of its log.
"""

import json
from collections.abc import Iterator
from typing import Any, Final

from raft_core.configuration import Change
from raft_core.log import NOOP, Entry, Log
from raft_core.machine import Command
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    Message,
    RequestVote,
    RequestVoteReply,
)
from raft_core.node import Node
from raft_core.programs import program_messages as fields
from raft_core.programs.disk_audit import nested_values
from raft_core.programs.exchange import Compared, Exchange
from raft_core.programs.log_comparison import compare_logs, describe_place, describe_snapshot, describe_voters
from raft_core.programs.player import MANUAL_TIMERS, Player
from raft_core.programs.texts import describe_data, describe_values
from raft_core.role import LEADER

SENT: Final = " sent"
"""The suffix of a value that is part of an outgoing message."""
DATA_SENT: Final = "data" + SENT
APPLIED: Final = "next applied index"
_INSTALL: Final = (
    "A follower installs a snapshot from the current leader if it ends after commitIndex. It keeps the later entries "
    "if it has the snapshot's last entry, and otherwise discards its log (Figure 13)."
)
_TAKE: Final = "A snapshot has the index and term of the last entry that it replaces. All later entries stay (7)."
_APPEND: Final = "Apart from a leader's requests, a log changes only when its leader appends in its own term (5.3)."
_CHANGE: Final = (
    "A leader refuses a change until the previous one and an entry from its own term are committed (dissertation 4.1)."
)
_REQUEST: Final = (
    "AppendEntries has the index and term of an entry in the leader's log, the entries right after that one, and the "
    "leader's commitIndex (Figure 2)."
)


def compare_requirements(exchange: Exchange, player: Player) -> list[Compared]:
    """Return the comparisons of the snapshot, and any other requirement that an answer does not meet."""
    if "log" not in player.tells:
        return []
    rows = list(_check_applying(exchange, player))
    if "role" in player.tells:
        rows += [*_check_own_entries(exchange), *_check_change(exchange), *_check_first_role(exchange)]
    for message in exchange.sent:
        rows.extend(_check_message(exchange, message, player))
    return [*_compare_snapshot(exchange), *{row.what: row for row in rows if row.differs}.values()]


def explain_skipped(player: Player, log: Log, first: int, last: int) -> str:
    """Return what to write if a program has skipped only no-ops and has never applied one, or else ""."""
    if "applies no-ops" in player.tells:
        return ""
    if log.base_index < first <= last <= log.last_index and all(each.kind == NOOP for each in log.entries(first, last)):
        return f"Index {first} is a no-op. Pass it to apply like any other entry, without a command."
    return ""


def _compare_snapshot(exchange: Exchange) -> Iterator[Compared]:
    was, node, cause, answer = exchange.before, exchange.after, exchange.cause, exchange.moment.answer
    yours, log = describe_snapshot(node.snapshot), was.log
    if exchange.moment.starts:
        if answer.snapshot is not None and answer.snapshot[0]:
            rule = "A server that starts with a snapshot restores its state machine from it (7)."
            restored = str(answer.restore[0]) if answer.restore else "none"
            yield Compared("restored index", restored, str(answer.snapshot[0]), rule=rule)
    elif node.snapshot is was.snapshot:
        # A program may adopt a snapshot in a later answer, so `Duties` watches for those that it never does.
        yield from _check_commit_by_snapshot(exchange)
    elif isinstance(cause, InstallSnapshot):
        index, term = cause.last_included_index, cause.last_included_term
        if cause.term < was.current_term or index < was.last_applied:
            index, term = was.snapshot.index, was.snapshot.term
        elif log.term_at(index) != term:
            log = Log(index, term)
        yield Compared("snapshot", yours, describe_place(index, term), rule=_INSTALL)
        yield compare_logs(node.log, _after(log, index), _INSTALL)
    elif answer.restore is None and cause is None:
        index = node.snapshot.index
        yield Compared("snapshot", yours, describe_place(index, log.term_at(index)), rule=_TAKE)
        yield compare_logs(node.log, _after(log, index), _TAKE)


def _check_commit_by_snapshot(exchange: Exchange) -> Iterator[Compared]:
    """Check a follower that raises its commitIndex instead of installing a snapshot."""
    was, node, cause = exchange.before, exchange.after, exchange.cause
    if not isinstance(cause, InstallSnapshot) or not cause.last_included_term or node.commit_index <= was.commit_index:
        return
    index, term = cause.last_included_index, cause.last_included_term
    if was.commit_index < index <= min(node.commit_index, node.log.last_index) and node.log.term_at(index) != term:
        rule = (
            f"The snapshot ends at index {index} in term {term}, but this log has term {node.log.term_at(index)} "
            "there. Only a log that has the same index and term may be kept (Figure 13, step 6)."
        )
        yield Compared("last committed index", str(node.commit_index), str(was.commit_index), rule=rule, index=index)


def _after(log: Log, index: int) -> Log:
    rest = log.copy()
    if log.base_index <= index <= log.last_index:
        rest.discard_until(index)
    return rest


def _check_own_entries(exchange: Exchange) -> Iterator[Compared]:
    """Check a change of the log that no leader has asked for."""
    was, node = exchange.before, exchange.after
    if exchange.moment.answer.log is None or node.snapshot is not was.snapshot:
        return
    kind = exchange.input_kind
    if kind not in ("request", "change", "snapshot", "RequestVote") and not kind.endswith("Reply"):
        return
    expected, rule = was.log.copy(), _TAKE if kind == "snapshot" else _APPEND
    if isinstance(exchange.cause, Change) and was.role.kind == LEADER and not may_change_members(was):
        if node.configuration is was.configuration:
            return
        rule = _CHANGE
    elif LEADER in (was.role.kind, node.role.kind):
        for entry in node.log.entries(was.log.last_index + 1, node.log.last_index):
            expected.append(Entry(node.current_term, entry.kind, entry.data))
    yield compare_logs(node.log, expected, rule)


def _check_change(exchange: Exchange) -> Iterator[Compared]:
    """Check that a leader has appended the configuration that it was asked for."""
    was, node = exchange.before, exchange.after
    if exchange.input_kind == "change" and node.configurations[-1][0] > was.log.last_index:
        yours = describe_voters(node.configuration)
        rule = "The new configuration has exactly the servers of the change (dissertation 4.1)."
        yield Compared("configuration", yours, ", ".join(sorted(exchange.input["change"])), rule=rule)


def _check_first_role(exchange: Exchange) -> Iterator[Compared]:
    node = exchange.after
    if exchange.moment.starts and node.role.kind == LEADER and len(node.configuration.voters) > 1:
        yield Compared("role", "leader", "follower", rule="A server starts as a follower, even after a crash (5.2).")


def may_change_members(leader: Node) -> bool:
    """Return whether a leader has committed its latest configuration and an entry of its own term."""
    commit = leader.commit_index
    return leader.configurations[-1][0] <= commit and leader.log.term_at(commit) == leader.current_term


def _check_applying(exchange: Exchange, player: Player) -> Iterator[Compared]:
    node, answer = exchange.after, exchange.moment.answer
    if answer.apply:
        first, due = answer.apply[0].index, (answer.restore[0] if answer.restore else exchange.before.last_applied) + 1
        rule = "A server applies each entry once, in log order (Figure 2, All Servers)."
        if node.snapshot.index and due == node.snapshot.index + 1:
            rule += " Restoring a snapshot sets lastApplied to its index (Figure 13)."
        elif due == 1:
            rule += " lastApplied is 0 after every start (Figure 2, State)."
        skipped = explain_skipped(player, node.log, due, first - 1)
        yield Compared(APPLIED, str(first), str(due), rule=skipped or rule, index=due)
        if node.last_applied > node.commit_index:
            rule = "A server applies only committed entries (Figure 2, All Servers)."
            yield Compared("lastApplied", str(node.last_applied), f"at most {node.commit_index}", rule=rule)


def _check_message(exchange: Exchange, message: Message, player: Player) -> Iterator[Compared]:
    """Check that a message's fields describe its sender's state."""
    node, payload, cause = exchange.after, message.payload, exchange.cause
    if not isinstance(payload, dict):
        return
    is_reply = isinstance(message, RequestVoteReply | AppendEntriesReply | InstallSnapshotReply)
    if not (is_reply or isinstance(message, RequestVote | AppendEntries | InstallSnapshot)):
        return
    if not is_reply and message.term < node.current_term and exchange.timer not in ("", *MANUAL_TIMERS):
        # A program with timers of its own may send a request that it built in an earlier term.
        return
    rule = "Every message carries its sender's currentTerm (5.1)."
    yield from _check_field(payload, fields.TERM, node.current_term, rule)
    if isinstance(message, RequestVote):
        rule = "RequestVote has the index and term of the candidate's last entry (5.4.1)."
        # A candidate that wins in the same step appends its no-op after it has sent the request.
        log = exchange.before.log if node.role.kind == LEADER else node.log
        yield from _check_field(payload, fields.PREV_INDEX, log.last_index, rule)
        yield from _check_field(payload, fields.PREV_TERM, log.last_term, rule)
    elif isinstance(message, AppendEntries):
        yield from _check_entries(node, payload)
        if "commit" in player.tells and message.leader_commit > node.commit_index:
            yield from _check_field(payload, fields.COMMIT, node.commit_index, _REQUEST)
    elif isinstance(message, InstallSnapshot):
        rule = "InstallSnapshot has the index and term of the last entry in the leader's snapshot (Figure 13)."
        yield from _check_field(payload, fields.COUNT, node.snapshot.index, rule)
        yield from _check_field(payload, ("lastIncludedTerm", "last_included_term"), node.snapshot.term, rule)
        yield from _check_snapshot_data(node, payload)
    elif isinstance(cause, InstallSnapshot) and isinstance(message, InstallSnapshotReply):
        least = cause.last_included_index if node.snapshot is not exchange.before.snapshot else 0
        if not least <= message.last_included_index <= max(cause.last_included_index, node.commit_index):
            rule = "A snapshot proves that the logs match up to its last entry, and no further (7)."
            yield from _check_field(payload, fields.MATCH, cause.last_included_index, rule)


def _check_field(payload: dict[str, Any], names: tuple[str, ...], value: int, rule: str) -> Iterator[Compared]:
    for name in names:
        if type(payload.get(name)) is int and payload[name] != value:
            yield Compared(name + SENT, str(payload[name]), str(value), rule=rule)


def _check_snapshot_data(node: Node, payload: dict[str, Any]) -> Iterator[Compared]:
    """Check the keys and values of a snapshot, if the message has them in one piece."""
    rule = "InstallSnapshot has the data of the latest snapshot that the leader took or installed (Figure 13)."
    for values in filter(None, map(describe_data, nested_values(payload))):
        yield Compared(DATA_SENT, values, describe_values(node.snapshot), rule=rule)


def _check_entries(node: Node, payload: dict[str, Any]) -> Iterator[Compared]:
    name = next((name for name in fields.PREV_INDEX if type(payload.get(name)) is int), None)
    if name is None:
        return
    # A program may keep entries that its snapshot covers, and send them.
    log, previous, entries = node.log.whole, payload[name], payload.get("entries")
    if not 0 <= previous <= log.last_index:
        yield Compared(name + SENT, str(previous), f"from 0 to {log.last_index}", rule=_REQUEST)
    elif previous >= log.base_index:
        yield from _check_field(payload, fields.PREV_TERM, log.term_at(previous), _REQUEST)
        for index, entry in enumerate(entries if isinstance(entries, list) else [], previous + 1):
            own = log.entry(index) if index <= log.last_index else None
            if own is None or not _may_be(entry, own):
                expected = f"{own.full_words} of term {own.term}" if own else "absent"
                yield Compared("entry" + SENT, json.dumps(entry), expected, rule=_REQUEST, index=index)
                return


def _may_be(sent: object, entry: Entry) -> bool:
    """Return whether an entry of a message, in any format, may stand for an entry of the log."""
    if not isinstance(sent, dict) or "term" not in sent or not sent.keys() <= {"term", "index", "command", "servers"}:
        return True
    command, data = sent.get("command"), entry.data
    name = f"{data.client_id}/{data.serial_number} " if isinstance(data, Command) else ""
    if isinstance(command, str) and "/" in command and " " in command:
        return bool(sent["term"] == entry.term and name and command.startswith(name))
    return bool(sent["term"] == entry.term and (command is not None or not name))
