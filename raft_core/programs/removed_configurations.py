"""Detection of a server that keeps using a configuration after removing it from its log.

A program does not report whom it counts, so this mistake shows only later, in whom it asks for votes.
"""

from typing import Final

from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.messages import PreVote, RequestVote
from raft_core.node import Node
from raft_core.programs.exchange import Compared, Deviation, Exchange

_RULE: Final = (
    "When a configuration is removed from the log, a server goes back to the previous one (dissertation 4.1)."
)


class RemovedConfigurations:
    """The answer with which each server last removed a configuration."""

    def __init__(self) -> None:
        self._removals: dict[ServerId, Exchange] = {}
        # The servers that took a snapshot during a change. They may have the removed configuration from there.
        self._ambiguous: set[ServerId] = set()

    def note(self, exchange: Exchange) -> Deviation | None:
        """Record an answer, and return the earlier one that it shows to be wrong, if any."""
        was, node = exchange.before, exchange.after
        index = was.configurations[-1][0]
        if was.snapshot.index < node.snapshot.index < index:
            self._ambiguous.add(node.id)
        if exchange.moment.starts or node.configurations[-1][0] > index:
            self._removals.pop(node.id, None)
        elif node.configurations[-1][0] < index and node.id not in self._ambiguous:
            self._removals[node.id] = exchange
        removal = self._removals.get(node.id)
        asked = {message.target for message in exchange.sent if isinstance(message, PreVote | RequestVote)}
        if removal is None or not asked or asked != _peers(removal.before) or asked >= _peers(node):
            return None
        del self._removals[node.id]
        index = removal.before.configurations[-1][0]
        row = Compared("configuration", _names(removal.before), _names(node))
        differs = (
            f"Your program removed the configuration {row.yours} at index {index}, but used it in a later election"
        )
        return Deviation(removal, row, differs, _RULE, "configuration", index)


def _peers(node: Node) -> set[ServerId]:
    return set(node.configuration.voters) - {node.id}


def _names(node: Node) -> str:
    return ", ".join(SERVER_NAMES[voter] for voter in node.configuration.voters)
