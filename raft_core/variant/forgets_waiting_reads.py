"""A leader does not check its waiting reads again when the quorum shrinks."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.marks import Marking
from raft_core.node import Node
from raft_core.quorum import Tally
from raft_core.role import Leader
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _is_forgotten(node: Node, tally: Tally) -> bool:
    """Return whether a round was started before the latest configuration committed, and no follower has answered it."""
    reads = node.role.reads if isinstance(node.role, Leader) else ()
    is_older = any(read.round == tally.subject and read.index < node.configuration_index for read in reads)
    return is_older and tally.in_favour == [node.id]


def _mark(node: Node, tally: Tally) -> Marking:
    marking = markings.confirmations(node, tally)
    return marking._replace(label=None) if tally.is_reached and _is_forgotten(node, tally) else marking


def _change(rules: Rules) -> Rules:
    clause = Clause[Node, Tally](
        "quorum",
        "diss. 6.4",
        "Has a reply completed the quorum?",
        lambda node, tally: tally.is_reached and not _is_forgotten(node, tally),
        "{tally.words}: {tally.who}",
        "{tally.words}: {tally.who}",
        instead=(
            (
                lambda node, tally, confirmed: tally.is_reached and not confirmed,
                "{node.name} alone is a quorum now, but it counts again only when a reply arrives",
            ),
        ),
        marks=_mark,
    )
    return replace(rules, confirms_read=with_clause(rules.confirms_read, clause))


VARIANT: Final = Variant(
    name="forgets_waiting_reads",
    ids=("V-13",),
    title="Does not release a waiting read when the quorum shrinks",
    story=(
        "A read waits for a reply from a voter that is down. Once that voter is removed, the leader alone is a "
        "majority. But it checks its waiting reads only when a reply arrives, and no reply ever comes."
    ),
    citation="diss. 6.4",
    violates=("liveness",),
    smallest_cluster=2,
    rules=_change,
)
