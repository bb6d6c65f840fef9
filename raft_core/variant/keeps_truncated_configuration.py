"""A server keeps using a configuration after its entry is truncated from the log."""

from dataclasses import replace
from typing import Final

from raft_core.configuration import Configuration
from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, keep: int) -> "tuple[tuple[int, Configuration], ...]":
    return node.configurations


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        configurations_after_truncation=choosing(
            rules.configurations_after_truncation, _pick, "all of them, although the log now ends at {keep}"
        ),
    )


VARIANT: Final = Variant(
    name="keeps_truncated_configuration",
    ids=("M-05",),
    title="Keeps using a configuration whose entry was deleted",
    story=(
        "A server uses the latest configuration in its log, committed or not. If a new leader overwrites that entry, "
        "the server must revert to the previous configuration. This one doesn't, so it uses the wrong voters to count "
        "majorities."
    ),
    citation="diss. 4.1",
    violates=("configuration", "leader_completeness"),
    smallest_cluster=4,
    rules=_change,
)
