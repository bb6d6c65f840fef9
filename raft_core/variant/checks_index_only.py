"""A follower checks prevLogIndex but not prevLogTerm."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, accepts_entries=without(rules.accepts_entries, "prev_log_term"))


VARIANT: Final = Variant(
    name="checks_index_only",
    ids=("L-03",),
    title="Checks prevLogIndex but not prevLogTerm",
    story=(
        "The follower accepts AppendEntries whenever it has some entry at prevLogIndex, even one from another term. It "
        "appends the new entries after that entry. Two logs then share an entry but differ at an earlier index."
    ),
    citation="5.3",
    violates=("log_matching",),
    smallest_cluster=3,
    rules=_change,
)
