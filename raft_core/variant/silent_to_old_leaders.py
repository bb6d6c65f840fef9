"""A server does not reply to a leader of an older term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _never(node: Node, request: AppendEntries) -> bool:
    return False


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        answers_old_leader=with_clause(
            rules.answers_old_leader,
            Clause("always", "5.1", "Is its term current?", _never, "it is", "{node.name} stays silent"),
        ),
    )


VARIANT: Final = Variant(
    name="silent_to_old_leaders",
    ids=("V-04",),
    title="Does not reply to AppendEntries from an earlier term",
    story=(
        "A server rejoins with a higher term. The others have a leader, so they ignore its vote requests. Only its "
        "reply to AppendEntries would tell that leader about the higher term. Without that reply, the server never "
        "follows a leader again. etcd fixed this in pull request 5468."
    ),
    citation="5.1",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
