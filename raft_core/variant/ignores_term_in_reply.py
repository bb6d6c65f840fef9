"""A leader ignores a newer term in a follower's reply."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, choosing, with_clause
from raft_core.marks import Marking
from raft_core.messages import AppendEntriesReply, InstallSnapshotReply, Message
from raft_core.node import Node
from raft_core.role import Leader
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _reads_term(node: Node, message: Message) -> bool:
    return not (isinstance(node.role, Leader) and isinstance(message, (AppendEntriesReply, InstallSnapshotReply)))


def _observed_term(node: Node, message: Message) -> int:
    return max(node.current_term, message.term) if _reads_term(node, message) else node.current_term


def _mark(node: Node, message: Message) -> Marking:
    return markings.terms(node, message) if _reads_term(node, message) else markings.role(node, message)


def _change(rules: Rules) -> Rules:
    clause = Clause(
        "newer_term",
        "5.1",
        "Does it notice the newer term?",
        lambda node, message: _reads_term(node, message) and message.term > node.current_term,
        "{message.term} > {node.current_term}",
        "{node.name} is the leader and ignores term {message.term} in a reply",
        marks=_mark,
    )
    return replace(
        rules,
        steps_down=with_clause(rules.steps_down, clause),
        observed_term=choosing(rules.observed_term, _observed_term, rules.observed_term.says.text),
    )


VARIANT: Final = Variant(
    name="ignores_term_in_reply",
    ids=("V-12",),
    title="Ignores a higher term in a reply while it is the leader",
    story=(
        "A server that returns with a higher term rejects the leader's entries, and the leader never learns why. With "
        "PreVote or leader stickiness, that server can't force an election either, so it never rejoins. One more "
        "failure can then stop all writes."
    ),
    citation="5.1",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
