"""Detection of a server that keeps using a configuration after removing it from its log.

A program does not report whom it counts, so this mistake shows only later, in whom it asks for votes.
"""

from typing import Final

from raft_core.configuration import Configuration
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.messages import PreVote, RequestVote
from raft_core.node import Node
from raft_core.programs.disk_audit import nested_values
from raft_core.programs.exchange import Compared, Deviation, Exchange

_RULE: Final = (
    "When a configuration is removed from the log, a server goes back to the previous one (dissertation 4.1)."
)
_SNAPSHOT_RULE: Final = "A snapshot stores the configuration as of its last entry, and not a later one (7)."


class RemovedConfigurations:
    """The answer with which each server last removed a configuration."""

    def __init__(self) -> None:
        self._removals: dict[ServerId, Exchange] = {}
        # The snapshots that were taken during a change. A server may have the removed configuration from there.
        self._snapshots: dict[ServerId, Exchange] = {}

    def note(self, exchange: Exchange) -> Deviation | None:
        """Record an answer, and return the earlier one that it shows to be wrong, if any."""
        was, node = exchange.before, exchange.after
        index = was.configurations[-1][0]
        if was.snapshot.index < node.snapshot.index < index:
            self._snapshots[node.id] = exchange
        if exchange.moment.starts or node.configurations[-1][0] > index:
            self._removals.pop(node.id, None)
        elif node.configurations[-1][0] < index:
            self._removals[node.id] = exchange
        removal = self._removals.get(node.id)
        asked = {message.target for message in exchange.sent if isinstance(message, PreVote | RequestVote)}
        if removal is None or not asked or asked != _peers(removal.before) or asked >= _peers(node):
            return None
        del self._removals[node.id]
        if node.id in self._snapshots:
            return _blame_snapshot(self._snapshots[node.id])
        index = removal.before.configurations[-1][0]
        row = Compared("configuration", _format(removal.before.configuration), _format(node.configuration))
        differs = (
            f"Your program removed the configuration {row.yours} at index {index}, but used it in a later election"
        )
        return Deviation(removal, row, differs, _RULE, "configuration", index)


def _blame_snapshot(exchange: Exchange) -> Deviation | None:
    """Return a deviation if the answer visibly saved the newest configuration, and not that of its snapshot."""
    node = exchange.after
    lists = [value for value in nested_values(exchange.moment.answer.write) if isinstance(value, list)]
    saved = [", ".join(sorted(map(str, each))) for each in lists]
    row = Compared("snapshot", _format(node.configuration), _format(node.snapshot.configuration))
    if row.yours not in saved or row.reference in saved:
        return None
    index = node.snapshot.index
    differs = f"Your program saved the servers {row.yours} with it, but at index {index} they are {row.reference}"
    return Deviation(exchange, row, differs, _SNAPSHOT_RULE, "configuration", index)


def _peers(node: Node) -> set[ServerId]:
    return set(node.configuration.voters) - {node.id}


def _format(configuration: Configuration) -> str:
    return ", ".join(sorted(SERVER_NAMES[voter] for voter in configuration.voters))
