"""A follower appends entries without checking prevLogIndex and prevLogTerm."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, accepts_entries=without(without(rules.accepts_entries, "prev_log_index"), "prev_log_term"))


VARIANT: Final = Variant(
    name="skips_consistency_check",
    ids=("L-02",),
    title="Ignores prevLogIndex and prevLogTerm",
    story=(
        "A follower must reject AppendEntries unless its log has an entry at prevLogIndex whose term is prevLogTerm. "
        "This follower skips that consistency check. It appends new entries even if earlier ones are missing, or come "
        "from another leader."
    ),
    citation="5.3",
    violates=("log_matching",),
    smallest_cluster=3,
    rules=_change,
)
