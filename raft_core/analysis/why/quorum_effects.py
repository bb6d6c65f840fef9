"""Descriptions of the effect of a quorum that was too small, because the rule itself only returns a number."""

from raft_core.analysis.why.decision_texts import Decided, Instead
from raft_core.event import BecameLeader, ClientCompleted, CommitAdvanced, ReadServed
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.role import Leader
from raft_core.sim.step import Step
from raft_core.sim.world import World


def describe_effect(world: World, step: Step, node: Node, did: Phrase, instead: Phrase) -> tuple[Phrase, Phrase]:
    """Return a decision in terms of its effect, and Raft's. `world` and `node` are those after the step."""
    voters = node.configuration.voters
    if did.key != Decided.required_fewer.key or node.configuration.is_joint or len(voters) != did.values["voters"]:
        return did, instead
    events = [event for event in step.events if getattr(event, "server", None) == node.id]
    for event in events:
        if isinstance(event, BecameLeader) and 2 * len(event.votes) <= len(voters):
            return Decided.won_with_few(count=len(event.votes), voters=len(voters)), instead
        if isinstance(event, ReadServed) and event.how == "index":
            instead = Instead.because(did=instead.values["did"], section="§8", reason=instead.values["reason"])
            return Decided.read_with_few(), instead
        if isinstance(event, CommitAdvanced) and isinstance(node.role, Leader):
            match = node.match_table(node.log.last_index)
            if 2 * (count := sum(match[voter] >= event.new for voter in voters)) <= len(voters):
                return _describe_commit(world, step, node, event.new, count), instead
    return did, instead


def _describe_commit(world: World, step: Step, leader: Node, index: int, count: int) -> Phrase:
    voters = len(leader.configuration.voters)
    ended = (world.clients[event.client].recent[0] for event in step.events if isinstance(event, ClientCompleted))
    if not any(each.outcome == "ok" and each.index == index and each.command.op != "get" for each in ended):
        return Decided.committed_with_few(index=index, count=count, voters=voters)
    holders = [each.id for each in world.members() if each.node.log.term_at(index) == leader.log.term_at(index)]
    return (
        Decided.confirmed_alone() if holders == [leader.id] else Decided.confirmed_with_few(count=count, voters=voters)
    )
