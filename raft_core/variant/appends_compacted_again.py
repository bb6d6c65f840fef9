"""A follower appends entries again that it has already compacted."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.rules.append_entries import Merge
from raft_core.variant.base import Variant


def _pick(node: Node, request: AppendEntries) -> Merge:
    log, index = node.log, request.prev_log_index
    for skip, entry in enumerate(request.entries):
        if log.term_at(index + 1) != entry.term:
            return Merge(index, skip)
        index += 1
    return Merge(log.last_index, len(request.entries))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        merged_log=choosing(
            rules.merged_log,
            _pick,
            "it's kept up to {value.keep}, and any entries that aren't in the log are appended",
            marks=lambda node, request, merged: markings.new_entries(node, request, merged.skip + 1),
        ),
    )


VARIANT: Final = Variant(
    name="appends_compacted_again",
    ids=("L-14",),
    title="Appends entries that are already in its snapshot",
    story=(
        "A delayed AppendEntries contains entries that the follower has since replaced with a snapshot. The follower "
        "doesn't find them in its log, so it appends them again at the wrong indexes. The model checker SandTable "
        "found this in willemt/raft."
    ),
    citation="7",
    violates=("log_matching",),
    smallest_cluster=2,
    rules=_change,
)
