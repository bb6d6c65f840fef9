"""A command is executed again when its client retries it."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, may_execute=without(rules.may_execute, "new_serial_number"))


VARIANT: Final = Variant(
    name="forgets_sessions",
    ids=("K-m1",),
    title="Executes a retried command twice",
    story=(
        "A command reaches the followers, but the leader fails before it replies, so the client sends it again. The "
        "state machine must recognize the retry by the client's serial number. This one skips that check and executes "
        "the command a second time."
    ),
    citation="8",
    violates=("exactly_once",),
    smallest_cluster=3,
    rules=_change,
)
