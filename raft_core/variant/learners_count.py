"""Learners count towards majorities."""

from dataclasses import replace
from typing import Final

from raft_core.configuration import Configuration
from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, configuration: Configuration) -> "tuple[tuple[ServerId, ...], ...]":
    return tuple([tuple(sorted({*voters, *configuration.learners})) for voters in configuration.majorities])


def _change(rules: Rules) -> Rules:
    return replace(rules, majorities=choosing(rules.majorities, _pick, "{value}: voters and learners alike"))


VARIANT: Final = Variant(
    name="learners_count",
    ids=("E-19",),
    title="Counts learners toward a majority",
    story=(
        "A learner receives entries but has no vote. A leader that counts learners can commit an entry that isn't on a "
        "majority of the voters, and the next leader may lack that entry. hashicorp/raft tests for this "
        "(TestCommitment_match_nonVoting)."
    ),
    citation="diss. 4.2.1",
    violates=("commit_backing",),
    smallest_cluster=2,
    rules=_change,
)
