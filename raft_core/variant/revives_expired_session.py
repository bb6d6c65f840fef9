"""Sessions expire after a few entries, and a late retry silently starts a new one."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.all_servers import ApplyProgress
from raft_core.variant.base import Variant

ENTRIES: Final = 3
"""The number of applied entries after which a session expires."""


def _pick(node: Node, moment: ApplyProgress) -> "tuple[str, ...]":
    return tuple([name for name, session in node.machine.sessions.items() if moment.applied - session.index >= ENTRIES])


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        forgets_sessions=choosing(
            rules.forgets_sessions, _pick, "{value}: those whose last command was too many entries ago"
        ),
    )


VARIANT: Final = Variant(
    name="revives_expired_session",
    ids=("K-m3",),
    title="Accepts a retry from an expired client session",
    story=(
        "Here, sessions expire after three entries. A server must then reject the client's retry, because it can no "
        "longer tell whether it has executed the command. This server starts a new session and executes the command "
        "twice."
    ),
    citation="diss. 6.3",
    violates=("exactly_once",),
    smallest_cluster=3,
    rules=_change,
)
