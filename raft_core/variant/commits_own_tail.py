"""A follower limits commitIndex to the end of its own log instead of the last new entry."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.marks import Marking
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _up_to_own_last_index(node: Node, request: AppendEntries) -> int:
    return max(node.commit_index, min(request.leader_commit, node.log.last_index))


def _mark(node: Node, request: AppendEntries, _: int) -> Marking:
    return Marking(None, (markings.leader_commit(request), markings.own_end(node)))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        follower_commit_index=choosing(
            rules.follower_commit_index,
            _up_to_own_last_index,
            "up to {value}: leaderCommit is {request.leader_commit}, and its own log ends at {node.log.last_index}",
            marks=_mark,
        ),
    )


VARIANT: Final = Variant(
    name="commits_own_tail",
    ids=("C-11",),
    title="Advances commitIndex past the last new entry",
    story=(
        "A follower must set commitIndex to min(leaderCommit, index of last new entry). This follower uses the last "
        "index of its own log instead. Its later entries may come from an earlier leader, and it applies those "
        "instead of the committed ones."
    ),
    citation="5.3",
    violates=("state_machine_safety",),
    smallest_cluster=3,
    rules=_change,
)
