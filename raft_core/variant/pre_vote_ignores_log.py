"""A server grants a pre-vote without comparing the logs."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, may_grant_pre_vote=without(rules.may_grant_pre_vote, "up_to_date"))


VARIANT: Final = Variant(
    name="pre_vote_ignores_log",
    ids=("V-10",),
    title="Grants a pre-vote without comparing the logs",
    story=(
        "A server whose log is behind passes the pre-vote, raises the term, and then loses the real vote. If its "
        "timer is the fastest, it keeps interrupting the servers that could win (pull request 134 of ClickHouse's "
        "NuRaft)."
    ),
    citation="diss. 9.6",
    violates=("liveness",),
    smallest_cluster=2,
    rules=_change,
)
