"""A follower checks only the first of several new entries for a conflict."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.marks import Marking
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.rules.append_entries import Merge
from raft_core.variant.base import Variant


def _by_the_first(node: Node, request: AppendEntries) -> Merge:
    log, first = node.log, request.prev_log_index + 1
    if log.term_at(first) != request.entries[0].term:
        return Merge(request.prev_log_index, 0)
    return Merge(log.last_index, min(len(request.entries), log.last_index - request.prev_log_index))


def _mark(node: Node, request: AppendEntries, _: Merge) -> Marking:
    first = markings.new_entries(node, request, 1)
    return first._replace(label=markings.Compares.first_only(first.label or ""))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        merged_log=choosing(
            rules.merged_log,
            _by_the_first,
            "it's kept up to {value.keep}; only the first of the new entries was compared",
            marks=_mark,
        ),
    )


VARIANT: Final = Variant(
    name="checks_first_entry_only",
    ids=("L-16",),
    title="Checks only the first new entry for a conflict",
    story=(
        "If the first entry of an AppendEntries matches its log, the follower assumes that the others match too. It "
        "keeps a conflicting second entry and appends the leader's later entries after it. If the first entry is "
        "already in its snapshot, it appends all the entries again."
    ),
    citation="5.3",
    violates=("log_matching", "state_machine_safety"),
    smallest_cluster=3,
    rules=_change,
)
