"""A follower installs a snapshot that is older than its state."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, installs_snapshot=without(rules.installs_snapshot, "ahead"))


VARIANT: Final = Variant(
    name="installs_old_snapshot",
    ids=("S-m4",),
    title="Installs a snapshot that is older than its state",
    story=(
        "A delayed or duplicated InstallSnapshot arrives after the follower has committed later entries. Installing it "
        "moves commitIndex and the state machine backward. Seen in NuRaft (pull request 407); etcd tests for this "
        "(TestRestoreIgnoreSnapshot)."
    ),
    citation="7",
    violates=("monotonic_commit",),
    smallest_cluster=3,
    rules=_change,
)
