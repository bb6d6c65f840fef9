"""A leader treats entries as replicated as soon as it has sent them."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.leaders import known_match
from raft_core.variant.base import Variant


def _what_is_sent(node: Node, request: AppendEntries) -> int:
    return max(known_match(node, request.target), request.prev_log_index + len(request.entries))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        match_index_when_sent=choosing(
            rules.match_index_when_sent, _what_is_sent, "matchIndex becomes {value}: the entries are assumed to arrive"
        ),
    )


VARIANT: Final = Variant(
    name="match_when_sent",
    ids=("L-09",),
    title="Raises matchIndex as soon as it sends entries",
    story=(
        "The leader doesn't wait for the followers' replies. If its AppendEntries are lost, it commits an entry that "
        "no other server has, and answers the client. The other servers can then elect a leader that lacks the entry."
    ),
    citation="5.3",
    violates=("commit_backing", "leader_completeness"),
    smallest_cluster=3,
    rules=_change,
)
