"""A leader counts acknowledgements from an earlier term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, counts_as_match=without(rules.counts_as_match, "same_term"))


VARIANT: Final = Variant(
    name="believes_old_acks",
    ids=("L-11",),
    title="Counts AppendEntries replies from an earlier term",
    story=(
        "A server becomes leader a second time, and now has different entries at the same indexes. It raises "
        "matchIndex on a delayed reply from its earlier term. The leader then commits entries that the follower has "
        "never received."
    ),
    citation="5.1",
    violates=("commit_backing",),
    smallest_cluster=5,
    rules=_change,
)
