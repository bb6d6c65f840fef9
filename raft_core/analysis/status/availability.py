"""Whether a leader can be elected and a write can commit, judged from one world.

`tests/analysis/status/test_availability.py` tries each verdict in the simulator.
"""

from collections.abc import Iterable

from raft_core.analysis.facts.reach import count, find_informed, leaders_of, working_servers
from raft_core.analysis.stalls.chances import list_voters
from raft_core.analysis.status.connections import Connectivity
from raft_core.analysis.status.model import Availability, Leadership, Obstacle, Verdict, names_of
from raft_core.ids import ServerId
from raft_core.messages import AppendEntries, InstallSnapshot
from raft_core.node import Node
from raft_core.quorum import majority
from raft_core.role import Candidate, Leader
from raft_core.rules.candidates import BY_TIMER
from raft_core.settings import breaks_rule
from raft_core.sim.world import World


def judge_leadership(world: World, leader: Node) -> Leadership:
    """Return the votes that a leader needed, and whether its links leave it a quorum."""
    # Under some variants, a candidate needs another quorum than a leader.
    candidate = leader.copy()
    candidate.role = Candidate([], [])
    votes_needed = count(world, candidate, ()).needed[::-1]
    is_cut = world.network.is_cut
    listeners = [server.id for server in world.members() if server.up and not is_cut(leader.id, server.id)]
    repliers = [server for server in listeners if not is_cut(server, leader.id)]
    if count(world, leader, repliers).is_reached:
        return Leadership(votes_needed, None, [])
    if count(world, leader, listeners).is_reached:
        return Leadership(votes_needed, "replies", names_of(repliers))
    return Leadership(votes_needed, "listeners", names_of(listeners))


class AvailabilityJudge:
    """The judge of one world's availability."""

    def __init__(self, world: World, connections: Connectivity, removed: list[ServerId]) -> None:
        self._world = world
        self._links = connections
        self._removed = removed
        self._nodes = {server.id: server.node for server in world.members()}
        self._leaders = [server.node for server in leaders_of(world)]

    def judge(self) -> Availability:
        """Return the verdict, which is "unknown" unless it is certain."""
        world = self._world
        informed = self._leaders[0] if self._leaders else find_informed(world, self._nodes, self._removed)
        able = [leader for leader in self._leaders if self._has_quorum(leader) and not _hands_over(leader)]
        # A changed rule can stop a cluster, or let it commit, in ways that its state does not show.
        if world.external is not None or breaks_rule(world.settings):
            # Of two leaders in one term, the one with a majority matters.
            newest = [leader for leader in able if leader.current_term == informed.current_term]
            return self._result("unknown", newest[0] if newest else informed)
        for leader in able:
            if self._links.is_timely(leader.id) and not self._find_rivals(leader):
                return self._result("commits", leader)
        is_election_due = all(map(self._is_overtaken, able)) if able else not _hands_over(informed)
        if is_election_due and (winner := self._find_electable()):
            return self._result("elects", winner)
        if able:
            # An earlier leader has no election timer, and a removed server is reported as the cluster's trouble.
            others = {*self._removed, *(leader.id for leader in self._leaders)}
            return self._result("unknown", able[0], set(self._find_rivals(able[0])) - others)
        return self._judge_without_quorum(informed)

    def _result(self, verdict: Verdict, informed: Node, rivals: Iterable[ServerId] = ()) -> Availability:
        has_quorum = verdict == "commits" or (informed in self._leaders and self._has_quorum(informed))
        group = names_of(self._links.reach(informed.id))
        return Availability(verdict, informed.name, group, has_quorum, names_of(rivals))

    def _has_quorum(self, node: Node) -> bool:
        reach = self._links.reach(node.id)
        return node.id in reach and count(self._world, node, reach).is_reached

    def _find_rivals(self, leader: Node) -> list[ServerId]:
        """Return the servers that could depose a leader."""
        settings, rivals = self._world.settings, []
        for server in self._links.component(leader.id):
            node = self._nodes[server]
            is_ahead = node.current_term > leader.current_term
            if self._gets_heartbeats(node, leader):
                threatens = is_ahead
            elif node in self._leaders:
                threatens = node is not leader and (is_ahead or not settings.pre_vote)
            else:
                # With either defence, a server that hears no leader gets no further while the others hear one.
                is_ignored = settings.leader_stickiness or (settings.pre_vote and not is_ahead)
                threatens = not is_ignored and self._may_stand(node)
            if threatens and self._is_heard(node, leader):
                rivals.append(server)
        return rivals

    def _is_heard(self, node: Node, leader: Node) -> bool:
        """Return whether a server's term can get to a leader, also through other servers."""
        informed, others = [node], [self._nodes[server] for server in self._links.component(leader.id)]
        for source in informed:
            informed.extend([one for one in others if one not in informed and self._tells_term(source, one, leader)])
            if leader in informed:
                return True
        return False

    def _tells_term(self, source: Node, target: Node, leader: Node) -> bool:
        """Return whether a server can send another a request, or a reply to one of its requests."""
        is_cut = self._world.network.is_cut
        if is_cut(source.id, target.id):
            return False
        is_asked = self._may_ask(target, source) and not is_cut(target.id, source.id)
        return self._may_ask(source, target) or (is_asked and not self._gets_heartbeats(target, leader))

    def _may_ask(self, source: Node, target: Node) -> bool:
        if source in self._leaders:
            return target.id in source.configuration.members
        return source.configuration.is_voter(target.id) and self._may_stand(source)

    def _gets_heartbeats(self, node: Node, leader: Node) -> bool:
        is_addressed = node is not leader and node.id in leader.configuration.members
        return is_addressed and not self._world.network.is_cut(leader.id, node.id)

    def _may_stand(self, node: Node) -> bool:
        return node.id in self._links.reach(node.id) and self._world.rules.may_campaign.holds(node, BY_TIMER)

    def _is_overtaken(self, leader: Node) -> bool:
        # A leader sends nothing to a removed server, so it may never learn of that server's term.
        members = [server for server in self._links.component(leader.id) if server in leader.configuration.members]
        return any(self._nodes[server].current_term > leader.current_term for server in members)

    def _find_electable(self) -> Node | None:
        """Return the most up-to-date server of a group that will elect a leader that can commit, or None."""
        links = self._links
        for first in links.running:
            group = links.component(first)
            if first == group[0] and all(links.reach(server) == group for server in group) and links.is_timely(first):
                best = find_informed(self._world, group, self._removed)
                if best.id in best.configuration.voters and self._has_quorum(best):
                    return best
        return None

    def _judge_without_quorum(self, informed: Node) -> Availability:
        """Return "stuck" if no server reaches enough others, in any configuration that it could come to have."""
        if self._has_quorum(informed) and (informed in self._leaders or self._may_stand(informed)):
            return self._result("unknown", informed)
        # Only a leader changes logs. One that has stopped or stepped down may still have entries on their way.
        contenders = [node for node in self._nodes.values() if node in self._leaders or self._may_win(node)]
        senders = [self._nodes[server] for server in find_late_senders(self._world)]
        for server in self._links.running:
            sources = [node for node in contenders if node.id in self._links.component(server)]
            if any(self._may_suffice(source, self._links.reach(server)) for source in (*sources, *senders)):
                return self._result("unknown", informed)
        group, obstacle = names_of(self._links.reach(informed.id)), self._find_obstacle(informed)
        return Availability("stuck", informed.name, group, obstacle=obstacle, may_have_leader=bool(contenders))

    def _may_win(self, node: Node) -> bool:
        """Return whether a server could win an election, also with votes from servers that it no longer reaches."""
        world, voters = self._world, set(self._links.reach(node.id))
        if isinstance(node.role, Candidate) and world.server(node.id).runs:
            vote = (node.current_term, node.id)
            given = {
                *node.role.votes,
                *(one.id for one in self._nodes.values() if (one.current_term, one.voted_for) == vote),
            }
        elif self._may_stand(node):
            given = set()
        else:
            return False
        # Comparing the logs is slow, and often unnecessary.
        if not count(world, node, voters | given).is_reached:
            return False
        return count(world, node, voters.intersection(list_voters(world, node)) | given).is_reached

    def _may_suffice(self, source: Node, reach: list[ServerId]) -> bool:
        """Return whether some servers are a quorum for `source`, or at another stage of its change of members."""
        uncommitted = [each for index, each in source.configurations if index > source.commit_index]
        for configuration in (source.configuration, *uncommitted):
            for voters in (configuration.voters, *[(*configuration.voters, one) for one in configuration.learners]):
                if len(set(voters).intersection(reach)) >= majority(len(voters)):
                    return True
        return False

    def _find_obstacle(self, informed: Node) -> Obstacle:
        world = self._world
        if not count(world, informed, [server.id for server in world.members() if server.up]).is_reached:
            return "down"
        if not count(world, informed, working_servers(world)).is_reached:
            return "disks"
        reaches = [
            self._links.reach(server) for server in working_servers(world) if informed.configuration.is_voter(server)
        ]
        return "logs" if any(count(world, informed, reach).is_reached for reach in reaches) else "links"


def find_late_senders(world: World) -> set[ServerId]:
    """Return the servers that have entries in flight, although they no longer run or lead."""
    messages = [flight.message for flight in world.flights()]
    sources = {each.source for each in messages if isinstance(each, (AppendEntries, InstallSnapshot))}
    return sources - {leader.id for leader in leaders_of(world) if leader.runs}


def _hands_over(node: Node) -> bool:
    return isinstance(node.role, Leader) and bool(node.role.transfer_to)
