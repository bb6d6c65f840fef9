"""The reason why a server has not won an election. The status and the answers to "Why?" both put it into words."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Literal, TypeAlias

from raft_core.analysis.facts.reach import count, leaders_of, most_up_to_date, reach_of, reaches_quorum
from raft_core.ids import NOBODY, ServerId
from raft_core.node import Node
from raft_core.role import Leader, PreCandidate
from raft_core.settings import breaks_rule
from raft_core.sim.server import Server
from raft_core.sim.world import World

FailureKind: TypeAlias = Literal["no_majority", "leader_heard", "log_too_old", "split_vote", "refused", "late_votes"]


@dataclass(slots=True, frozen=True)
class ElectionFailure:
    """The reason for a candidate's missing votes.

    `servers` has the leader that the voters still hear, a voter with a newer log, or the candidates of a split vote.
    """

    kind: FailureKind
    servers: tuple[ServerId, ...] = ()

    @property
    def could_have_won(self) -> bool:
        """Whether the state of the cluster did not rule out a victory."""
        return self.kind in ("split_vote", "refused", "late_votes")


def classify_election(
    world: World, candidate: Node, rivals: Collection[ServerId], *, was_refused: bool
) -> ElectionFailure:
    """Return why a server lacks votes or pre-votes. `rivals` are all who competed for them, including itself.

    The reasons that another attempt would not remove come first.
    """
    if not reaches_quorum(world, world.server(candidate.id)):
        return ElectionFailure("no_majority")
    if leader := _find_heard_leader(world, candidate):
        return ElectionFailure("leader_heard", (leader,))
    if voter := _find_newer_log(world, candidate):
        return ElectionFailure("log_too_old", (voter,))
    if len(rivals) > 1:
        return ElectionFailure("split_vote", tuple(sorted(rivals)))
    return ElectionFailure("refused" if was_refused else "late_votes")


def _find_heard_leader(world: World, candidate: Node) -> ServerId:
    """Return the leader that too many voters have just heard for a server to get their pre-votes or votes."""
    settings, leader = world.settings, next((one.id for one in leaders_of(world)), NOBODY)
    is_protected = isinstance(candidate.role, PreCandidate) or settings.leader_stickiness
    if leader == NOBODY or not is_protected or breaks_rule(settings):
        return NOBODY
    # During a transfer of leadership, voters do support another server.
    if isinstance(role := world.server(leader).node.role, Leader) and role.transfer_to != NOBODY:
        return NOBODY

    def hears_leader(one: Server) -> bool:
        silence_us = one.local_us(world.time_us) - one.node.leader_heard_at_us
        return one.id == leader or (one.node.leader_id == leader and silence_us < settings.election_timeout[0])

    willing = [one.id for one in world.members() if one.runs and not hears_leader(one)]
    return NOBODY if count(world, candidate, willing).is_reached else leader


def _find_newer_log(world: World, candidate: Node) -> ServerId:
    """Return the reachable voter with the newest log, if too few voters could accept a candidate's."""
    voters = [one for one in world.members() if candidate.configuration.is_voter(one.id)]
    own = candidate.log.last_term, candidate.log.last_index
    willing = [one.id for one in voters if (one.node.log.last_term, one.node.log.last_index) <= own]
    if breaks_rule(world.settings) or count(world, candidate, willing).is_reached:
        return NOBODY
    reach = reach_of(world, candidate.id)
    refusing = [one for one in voters if one.id in reach and one.id not in willing]
    return most_up_to_date(refusing).id if refusing else NOBODY
