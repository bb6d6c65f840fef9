"""Detection of a server that keeps using a configuration after removing it from its log, or after a snapshot.

A program does not report whom it counts, so this mistake shows only later, in whom it asks for votes.
"""

from typing import Final

from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.messages import InstallSnapshot, Message, PreVote, RequestVote
from raft_core.node import Node
from raft_core.programs.disk_audit import nested_values
from raft_core.programs.exchange import Compared, Deviation, Exchange
from raft_core.programs.log_comparison import describe_voters
from raft_core.programs.requirements import SENT

_RULE: Final = (
    "When a configuration is removed from the log, a server goes back to the previous one (dissertation 4.1)."
)
_SNAPSHOT_RULE: Final = "A snapshot stores the configuration as of its last entry, not an earlier or later one (7)."
SNAPSHOT_SERVERS: Final = "snapshot's servers"
SERVERS_SENT: Final = SNAPSHOT_SERVERS + SENT
_LOAD_RULE: Final = "Does it save the servers with its snapshot, and load them when it starts (7)?"
_INSTALL_RULE: Final = "InstallSnapshot carries the configuration, which a follower uses from then on (7)."


class RemovedConfigurations:
    """The answer with which each server last removed a configuration."""

    def __init__(self) -> None:
        self._removals: dict[ServerId, Exchange] = {}
        # The snapshots that were taken during a change. A server may have the removed configuration from there.
        self._snapshots: dict[ServerId, Exchange] = {}
        # The answer with which each server last loaded a snapshot, and the peers that it knew without that.
        self._loads: dict[ServerId, tuple[Exchange, set[ServerId]]] = {}
        # For each server whose snapshot visibly has the wrong servers, the answer in which they first appeared.
        self._origins: dict[ServerId, Deviation | None] = {}
        # The same for each InstallSnapshot, by `id()`. Keeping the message keeps that unique.
        self._sent_origins: dict[int, tuple[Message, Deviation]] = {}

    def note(self, exchange: Exchange) -> Deviation | None:
        """Record an answer, and return the earlier one that it shows to be wrong, if any."""
        was, node = exchange.before, exchange.after
        index = was.configurations[-1][0]
        self._note_origin(exchange)
        if was.snapshot.index < node.snapshot.index < index:
            self._snapshots[node.id] = exchange
        if node.configurations[-1][0] > index or self._restarts_with_removed_servers(exchange):
            self._removals.pop(node.id, None)
        elif node.configurations[-1][0] < index and not exchange.moment.starts:
            self._removals[node.id] = exchange
        removal = self._removals.get(node.id)
        asked = {message.target for message in exchange.sent if isinstance(message, PreVote | RequestVote)}
        if removal is None and (unloaded := self._find_unloaded(exchange, asked)):
            return unloaded
        if removal is None or not asked or asked != _peers(removal.before) or asked >= _peers(node):
            return None
        del self._removals[node.id]
        if node.id in self._snapshots:
            return _blame_snapshot(self._snapshots[node.id])
        index = removal.before.configurations[-1][0]
        row = Compared(
            "configuration", describe_voters(removal.before.configuration), describe_voters(node.configuration)
        )
        differs = (
            f"Your program removed the configuration {row.yours} at index {index}, but used it in a later election"
        )
        return Deviation(removal, row, differs, _RULE, "configuration", index)

    def _restarts_with_removed_servers(self, exchange: Exchange) -> bool:
        """Return whether a server may get the removed configuration from its `start` input, and not from its disk."""
        removal = self._removals.get(exchange.after.id)
        if removal is None or not exchange.moment.starts:
            return False
        return describe_voters(removal.before.configuration) == ", ".join(sorted(exchange.input["start"]["servers"]))

    def _note_origin(self, exchange: Exchange) -> None:
        """Follow wrong servers from the snapshot that was taken with them to those who install it."""
        node = exchange.after
        if node.snapshot is not exchange.before.snapshot and not exchange.moment.starts:
            _, received = self._sent_origins.get(id(exchange.cause), (None, None))
            self._origins[node.id] = received or _find_wrong_servers(
                exchange, exchange.moment.answer.write, SNAPSHOT_SERVERS
            )
        for message in exchange.sent:
            if isinstance(message, InstallSnapshot) and (
                sent := _find_wrong_servers(exchange, message.payload, SERVERS_SENT)
            ):
                self._sent_origins[id(message)] = message, self._origins.get(node.id) or sent

    def _find_unloaded(self, exchange: Exchange, asked: set[ServerId]) -> Deviation | None:
        """Return the answer that loaded a snapshot, if its server asks for votes as if that had no configuration."""
        node = exchange.after
        if exchange.moment.answer.restore is not None:
            first = {SERVER_NAMES.index(name) for name in exchange.input.get("start", {}).get("servers", ())}
            self._loads[node.id] = exchange, first - {node.id} if exchange.moment.starts else _peers(exchange.before)
        if not asked or node.id not in self._loads or node.configurations[-1][0] > node.snapshot.index:
            return None
        load, earlier = self._loads.pop(node.id)
        if asked == _peers(node):
            return None
        if (origin := self._origins.get(node.id)) or asked != earlier:
            return origin
        names, since = _names(asked), "its restart from a snapshot" if load.moment.starts else "that snapshot"
        differs = f"Since {since}, {node.name} has asked {names} for votes"
        if missing := _peers(node) - asked:
            differs += f", but not {_names(missing)}"
        else:
            differs += f", although the snapshot no longer has {_names(asked - _peers(node))}"
        row = Compared(SNAPSHOT_SERVERS, _names(asked | {node.id}), describe_voters(node.configuration))
        return Deviation(load, row, differs, _LOAD_RULE if load.moment.starts else _INSTALL_RULE, "configuration")


def _names(servers: set[ServerId]) -> str:
    return " and ".join(", ".join(SERVER_NAMES[each] for each in sorted(servers)).rsplit(", ", 1))


def _find_wrong_servers(exchange: Exchange, content: object, what: str) -> Deviation | None:
    """Return a deviation if a write or a message has lists of servers, and none is that of the server's snapshot."""
    snapshot = exchange.after.snapshot
    lists = [each for each in nested_values(content) if isinstance(each, list) and each]
    found = [", ".join(sorted(each)) for each in lists if all(name in SERVER_NAMES for name in each)]
    if not found or (own := describe_voters(snapshot.configuration)) in found:
        return None
    verb = "sent" if what == SERVERS_SENT else "saved"
    differs = (
        f"Your program {verb} the servers {found[0]} with its snapshot, but at index {snapshot.index} they are {own}"
    )
    row = Compared(what, found[0], own)
    rule = _INSTALL_RULE if isinstance(exchange.cause, InstallSnapshot) else _SNAPSHOT_RULE
    return Deviation(exchange, row, differs, rule, "wrong servers in a snapshot", snapshot.index)


def _blame_snapshot(exchange: Exchange) -> Deviation | None:
    """Return a deviation if the answer visibly saved the newest configuration, and not that of its snapshot."""
    node = exchange.after
    lists = [value for value in nested_values(exchange.moment.answer.write) if isinstance(value, list)]
    saved = [", ".join(sorted(map(str, each))) for each in lists]
    row = Compared(SNAPSHOT_SERVERS, describe_voters(node.configuration), describe_voters(node.snapshot.configuration))
    if row.yours not in saved or row.reference in saved:
        return None
    index = node.snapshot.index
    differs = f"Your program saved the servers {row.yours} with it, but at index {index} they are {row.reference}"
    return Deviation(exchange, row, differs, _SNAPSHOT_RULE, "configuration", index)


def _peers(node: Node) -> set[ServerId]:
    return set(node.configuration.voters) - {node.id}
