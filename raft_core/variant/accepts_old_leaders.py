"""A follower accepts entries from a leader of an earlier term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, accepts_entries=without(rules.accepts_entries, "current_term"))


VARIANT: Final = Variant(
    name="accepts_old_leaders",
    ids=("L-01",),
    title="Accepts AppendEntries from an earlier term",
    story=(
        "A follower must reject an AppendEntries whose term is below its currentTerm. This one accepts it. So an old "
        "leader, or one of its delayed messages, can delete entries that a newer leader has committed."
    ),
    citation="5.1",
    violates=("monotonic_commit", "leader_completeness"),
    smallest_cluster=3,
    rules=_change,
)
