"""The goals about elections and leaders."""

from collections import defaultdict
from typing import Final

from raft_core import event as happened
from raft_core.analysis.facts.reach import count, counted_voters, leaders_of, reach_of, working_servers
from raft_core.analysis.facts.removal import removed_servers
from raft_core.analysis.goals.watch import GoalWatch, events_of
from raft_core.check import Checks
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.node import Node
from raft_core.phrase import Text, Texts
from raft_core.role import Candidate
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.units import parse_percent

TOTAL_LOSS: Final = parse_percent("100%")


class ElectionMisses(Texts):
    """The near misses of the goals about elections."""

    gave_way = Text(
        "{old} no longer led when {new} was elected. The old leader must stay up and not hear the new term."
    )
    one_won = Text("{candidates} both stood in term {term}, but {winner} got a majority.")
    not_all_voted = Text("{candidates} stand in term {term}, but {servers} can still vote.")
    too_few_running = Text("Nobody can win term {term}, but only because a majority isn't running.")
    no_longer_voter = Text("{leader} was elected, but none of the votes that it counted came from a longer log.")
    longer_refused = Text("{voter} has a longer log than {candidate}, but refused its vote.")
    not_elected_yet = Text("{voter} has a longer log and voted for {candidate}, but {candidate} hasn't won yet.")
    own_fault = Text("{leader} stepped down, but it had lost contact with a majority before.")
    asked_to = Text("{leader} stepped down, but it was asked to.")
    crashed = Text("{leader} no longer leads, but it crashed and didn't step down.")
    by_member = Text("{leader} stepped down, but the new term didn't come from a server whose removal is committed.")
    unheard = Text("{server} was removed and stands for election, but no leader has stepped down because of that.")


class TwoLeaders(GoalWatch):
    """The judge of `two_leaders`."""

    def __init__(self) -> None:
        self._latest = NOBODY

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        leaders = leaders_of(world)
        if len(leaders) == 1:
            if self._latest not in (NOBODY, leaders[0].id):
                self.missing = ElectionMisses.gave_way(old=server_name(self._latest), new=leaders[0].node.name)
            self._latest = leaders[0].id
        return len(leaders) > 1


class _WithCandidates(GoalWatch):
    """A judge that records the candidates of each term."""

    def __init__(self) -> None:
        self._stood: defaultdict[int, list[ServerId]] = defaultdict(list)

    def _add_candidates(self, step: Step | None) -> None:
        for event in events_of(step, happened.ElectionStarted):
            self._stood[event.term].append(event.server)


class SplitVote(_WithCandidates):
    """The judge of `split_vote`."""

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        self._add_candidates(step)
        for event in events_of(step, happened.BecameLeader):
            if len(stood := self._stood[event.term]) > 1:
                winner = server_name(event.server)
                self.missing = ElectionMisses.one_won(candidates=server_names(stood), term=event.term, winner=winner)
        standing = [each.node for each in world.members() if each.up and isinstance(each.node.role, Candidate)]
        term = max((node.current_term for node in standing), default=0)
        rivals = [node for node in standing if node.current_term == term]
        return len(rivals) > 1 and not checks.leader_of(term) and self._is_split(world, rivals, term)

    def _is_split(self, world: World, rivals: list[Node], term: int) -> bool:
        votes = {each.id: each.node.voted_for for each in world.members() if each.node.current_term == term}
        for candidate in self._stood[term]:
            supporters = [voter for voter, vote in votes.items() if vote == candidate]
            if count(world, world.server(candidate).node, supporters).is_reached:
                return False
        running = [each for each in working_servers(world) if each in counted_voters(world, rivals[0])]
        if undecided := [each for each in running if not votes.get(each)]:
            names = server_names([node.id for node in rivals])
            self.missing = ElectionMisses.not_all_voted(candidates=names, term=term, servers=server_names(undecided))
            return False
        if not count(world, rivals[0], running).is_reached:
            self.missing = ElectionMisses.too_few_running(term)
            return False
        return True


class ShorterLeader(GoalWatch):
    """The judge of `shorter_leader`."""

    def __init__(self) -> None:
        self._lengths: dict[tuple[ServerId, int], int] = {}
        """The length of each candidate's log, by candidate and term."""
        self._longer: set[tuple[ServerId, ServerId, int]] = set()
        """The votes from longer logs, as voter, candidate and term."""

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        for event in step.events if step is not None else ():
            if isinstance(event, happened.ElectionStarted):
                self._lengths[event.server, event.term] = world.server(event.server).node.log.last_index
            elif isinstance(event, (happened.VoteGranted, happened.VoteRefused)):
                self._add_vote(world, event)
            elif isinstance(event, happened.BecameLeader):
                if any((voter, event.server, event.term) in self._longer for voter in event.votes):
                    return True
                self.missing = ElectionMisses.no_longer_voter(server_name(event.server))
        return False

    def _add_vote(self, world: World, vote: happened.VoteGranted | happened.VoteRefused) -> None:
        length = self._lengths.get((vote.candidate, vote.term))
        if length is not None and world.server(vote.server).node.log.last_index > length:
            is_granted = isinstance(vote, happened.VoteGranted)
            says = ElectionMisses.not_elected_yet if is_granted else ElectionMisses.longer_refused
            self.missing = says(voter=server_name(vote.server), candidate=server_name(vote.candidate))
            if is_granted:
                self._longer.add((vote.server, vote.candidate, vote.term))


def _find_deposed(step: Step | None) -> tuple[ServerId, bool]:
    """Return the leader that has stepped down in a step, or NOBODY, and whether it did so for a higher term."""
    for event in events_of(step, happened.RoleChanged):
        if event.old == "leader":
            return event.server, any(each.server == event.server for each in events_of(step, happened.TermChanged))
    return NOBODY, False


def _has_contact(world: World, leader: ServerId) -> bool:
    """Return whether a leader works, and reaches a quorum over links that are neither cut nor lose every message."""

    def is_dead(source: ServerId, target: ServerId) -> bool:
        link = world.network.link(source, target)
        return (
            source != target
            and (link.effective_settings(world.settings)[1] if link else world.settings.loss) >= TOTAL_LOSS
        )

    reached = [each for each in reach_of(world, leader) if not (is_dead(leader, each) or is_dead(each, leader))]
    return leader in reached and count(world, world.server(leader).node, reached).is_reached


class NeedlessStepDown(GoalWatch):
    """The judge of `needless_step_down`."""

    def __init__(self) -> None:
        self._excuses: dict[ServerId, Text | None] = {}
        """The current leaders, each with the text that says why its stepping down would not count."""

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        deposed, saw_term = _find_deposed(step)
        excuse = self._excuses.get(deposed)
        for crash in events_of(step, happened.ServerCrashed):
            if crash.server in self._excuses:
                self.missing = ElectionMisses.crashed(server_name(crash.server))
        transferring = [event.server for event in events_of(step, happened.TransferStarted)]
        self._excuses = {each.id: self._excuses.get(each.id) for each in leaders_of(world)}
        for leader in self._excuses:
            if leader in transferring:
                self._excuses[leader] = ElectionMisses.asked_to
            elif not _has_contact(world, leader):
                self._excuses[leader] = ElectionMisses.own_fault
        if deposed == NOBODY or step is None:
            return False
        is_by_message = step.cause.flight is not None
        if excuse is None and saw_term and is_by_message:
            return True
        # Without a higher term, a leader gives up because of CheckQuorum, or because it was removed.
        other = ElectionMisses.own_fault if step.cause.timer else ElectionMisses.asked_to
        self.missing = (excuse or other)(server_name(deposed))
        return False


class RemovedServerDeposes(_WithCandidates):
    """The judge of `removed_server_deposes`."""

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        self._add_candidates(step)
        for event in events_of(step, happened.ElectionStarted):
            if event.server in removed_servers(world):
                self.missing = ElectionMisses.unheard(server_name(event.server))
        deposed, saw_term = _find_deposed(step)
        if not saw_term or step is None or step.cause.flight is None:
            return False
        stood, sender = self._stood[world.server(deposed).node.current_term], step.cause.flight.message.source
        # A follower can pass a term on. It then counts only if no member was a candidate in that term.
        sources = [sender] if sender in stood else stood
        if sources and set(sources) <= set(removed_servers(world)):
            return True
        self.missing = ElectionMisses.by_member(server_name(deposed))
        return False
