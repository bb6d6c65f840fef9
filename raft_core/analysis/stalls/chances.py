"""The answer to "Who can be elected?" for a running cluster, with its links, configurations and rules."""

from dataclasses import dataclass, replace

from raft_core.analysis.facts.reach import count, counted_voters, leaders_of, reach_of
from raft_core.analysis.stalls.grouping import describe_count, group_sentences
from raft_core.analysis.stalls.texts import Stalls, cite
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.role import FOLLOWER, LEADER, Follower
from raft_core.rules.candidates import BY_HAND
from raft_core.sim.server import Server
from raft_core.sim.world import World


@dataclass(slots=True, frozen=True)
class Chance:
    """A server's prospects in a new term. `voters` would accept its log, and it reaches `voters_now` of them."""

    server: ServerId
    voters: tuple[ServerId, ...]
    voters_now: tuple[ServerId, ...]
    can_win: bool
    says: Phrase


def list_chances(world: World, *, recovers: bool) -> list[Chance]:
    """Return every server's chance. Servers with the same prospects share a sentence."""
    chances = [find_chance(world, server, recovers=recovers) for server in world.members()]
    sentences = group_sentences({chance.server: chance.says for chance in chances})
    return [replace(chance, says=sentences[chance.server]) for chance in chances]


def find_chance(world: World, server: Server, *, recovers: bool) -> Chance:
    """Return who would vote for a server in a term in which nobody has voted yet.

    `recovers` says whether running timers would end the stall. If not, the server's timer is not to blame.
    """
    node, reach = server.node, reach_of(world, server.id)
    voters = tuple(list_voters(world, node))
    if says := describe_fault(server) or _why_not_stand(world, node):
        return Chance(node.id, voters, (), False, says)
    now = tuple(voter for voter in voters if voter in reach)
    # A changed rule may give a leader another quorum than the one that elects it.
    candidate = node.copy()
    candidate.role = Follower()
    if count(world, candidate, now).is_reached:
        return Chance(node.id, voters, now, True, _why_not_yet(world, node, now, recovers=recovers))
    counted = counted_voters(world, candidate)
    asked = [voter for voter in reach if voter in counted and voter not in voters]
    refusing = {voter: why for voter in asked if (why := _objection(world, node, voter))}
    if refusing and count(world, candidate, reach).is_reached:
        says = Stalls.is_refused(server=node.name, servers=server_names(list(refusing)), reason=refusing[min(refusing)])
    elif others := [other for other in reach if other != node.id and other in counted]:
        votes = describe_count(count(world, candidate, now))
        says = Stalls.reaches_too_few(server=node.name, servers=server_names(others), count=votes)
    elif others := [other for other in reach if other != node.id]:
        says = Stalls.reaches_no_voter(server=node.name, servers=server_names(others))
    else:
        says = Stalls.alone(node.name)
    return Chance(node.id, voters, now, False, says)


def list_voters(world: World, node: Node) -> list[ServerId]:
    """Return the voters that would accept a server's log in a new term, whether or not it reaches them."""
    electors = [voter for voter in counted_voters(world, node) if world.servers[voter] is not None]
    return [voter for voter in electors if voter == node.id or _objection(world, node, voter) is None]


def describe_fault(server: Server) -> Phrase | None:
    """Return why a server does not work, or None if it does."""
    if not server.runs:
        return (Stalls.paused if server.up else Stalls.down)(server.node.name)
    return Stalls.disk_stopped(server.node.name) if server.disk else None


def _objection(world: World, candidate: Node, voter: ServerId) -> str | None:
    """Return the reason for which a voter would refuse, or None if it would not."""
    node, rules = world.server(voter).node.copy(), world.rules
    term = max(node.current_term, candidate.current_term) + 1
    request = RequestVote(candidate.id, voter, term, candidate.log.last_index, candidate.log.last_term)
    node.voted_for, node.current_term = rules.vote_in_new_term.pick(node, request), term
    return None if rules.may_grant_vote.holds(node, request) else rules.may_grant_vote.objection(node, request) or ""


def _why_not_stand(world: World, node: Node) -> Phrase | None:
    verdict = world.rules.may_campaign.explain(node, BY_HAND)
    if verdict.holds or verdict.deciding is None or node.role.kind == LEADER:
        return None
    return Stalls.may_not_stand(
        server=node.name, reason=verdict.deciding.says, citation=cite(verdict.deciding.citation)
    )


def _why_not_yet(world: World, node: Node, voters: tuple[ServerId, ...], *, recovers: bool) -> Phrase:
    """Say what holds back a server whose log and links would let it win."""
    if node.role.kind == LEADER:
        return Stalls.leads(node.name)
    settings = world.settings
    if settings.timers == "auto" and (leader := _leader_heard(world, node.id)):
        return Stalls.follows(server=node.name, leader=server_name(leader))
    loyal = [voter for voter in voters if voter != node.id and _leader_heard(world, voter)]
    if (settings.pre_vote or settings.leader_stickiness) and not count(world, node, {*voters} - {*loyal}).is_reached:
        name = server_name(_leader_heard(world, loyal[0]))
        return Stalls.voters_follow(server=node.name, servers=server_names(loyal), leader=name)
    if node.role.kind == FOLLOWER and recovers:
        return Stalls.waits(node.name)
    return Stalls.could_win(server=node.name, servers=server_names(voters))


def _leader_heard(world: World, server: ServerId) -> ServerId:
    """Return the leader whose heartbeats a server accepts, which may be itself, or NOBODY."""
    node = world.server(server).node
    for leader in leaders_of(world):
        is_followed = (node.leader_id, node.current_term) == (leader.id, leader.node.current_term)
        is_addressed = server == leader.id or server in leader.node.configuration.members
        if is_followed and is_addressed and leader.runs and not world.network.is_cut(leader.id, server):
            return leader.id
    return NOBODY
