"""All servers use the same election timeout, without randomization."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, limits: "tuple[int, int]") -> "tuple[int, int]":
    return (limits[0], limits[0])


def _change(rules: Rules) -> Rules:
    return replace(
        rules, election_timeout=choosing(rules.election_timeout, _pick, "exactly {value} µs, like every other server")
    )


VARIANT: Final = Variant(
    name="equal_timeouts",
    ids=("V-01",),
    title="Uses a fixed election timeout instead of a random one",
    story=(
        "All servers time out together and vote for themselves, so the vote is split term after term. In the paper's "
        "experiment, an election without randomness took more than ten seconds. With 5 ms of randomness, the median "
        "was 0.3 s (section 9.3)."
    ),
    citation="5.2",
    violates=("liveness",),
    smallest_cluster=2,
    rules=_change,
)
