"""A configuration takes effect when it is committed, not when it is appended."""

from dataclasses import replace
from typing import Final

from raft_core.configuration import Configuration
from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, _: None) -> Configuration:
    return node.committed_configuration


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        effective_configuration=choosing(
            rules.effective_configuration, _pick, "the latest committed one: {value.words}"
        ),
    )


VARIANT: Final = Variant(
    name="etcd_configuration",
    ids=("M-04",),
    title="Uses a new configuration only once it is committed",
    story=(
        "A server must use a configuration as soon as the entry is in its log. This server waits for the commit, so it "
        "counts the old voters for later entries. After a restart, its commitIndex is lost, and it reverts to an old "
        "configuration. etcd waits too, but adds three safeguards: it saves commitIndex, doesn't start a change until "
        "the last one is applied, and doesn't start an election until committed changes are applied."
    ),
    citation="diss. 4.1",
    violates=("commit_backing", "election_safety"),
    smallest_cluster=1,
    rules=_change,
)
