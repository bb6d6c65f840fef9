"""The cause of what keeps happening: elections that repeat, and entries that a follower refuses."""

from bisect import bisect_right
from collections.abc import Sequence
from operator import itemgetter
from typing import Final

from raft_core import event as happened
from raft_core.analysis.facts.reach import leaders_of, reaches_quorum
from raft_core.analysis.stalls.election_failure import classify_election
from raft_core.analysis.status.model import Availability, Trouble, names_of
from raft_core.check import Checks
from raft_core.event import Event
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId, server_number
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.role import PROBE, Candidate, Leader, PreCandidate
from raft_core.settings import breaks_rule
from raft_core.sim.step import Step
from raft_core.sim.world import World

RECENT_STEPS: Final = 400
"""The number of steps to look back, which covers several elections among nine servers."""
STARTS: Final = (happened.ElectionStarted, happened.PreVoteStarted)
ANSWERS: Final = (happened.VoteRefused, happened.PreVoteAnswered)
ATTEMPTS: Final = frozenset({*STARTS, *ANSWERS, happened.BecameLeader, happened.EntriesRejected})


class Attempts:
    """A branch's elections and refusals, and the positions of the user's changes and timeouts."""

    def __init__(self) -> None:
        self._events: list[tuple[int, Event]] = []
        self.changes = [0]
        self.timeouts = [0]

    def fork(self, position: int) -> "Attempts":
        """Return a copy that ends at a position."""
        twin = Attempts()
        twin._events = [each for each in self._events if each[0] <= position]
        twin.changes = [each for each in self.changes if each <= position]
        twin.timeouts = [each for each in self.timeouts if each <= position]
        return twin

    def add(self, step: Step) -> None:
        """Record a step's elections and refusals."""
        self._events += [(step.position, event) for event in step.events if type(event) in ATTEMPTS]

    def find_trouble(self, world: World, checks: Checks) -> Trouble | None:
        """Return the cause of what has repeated since the user last changed the cluster, or None."""
        since = max(self.changes[-1], world.position - RECENT_STEPS)
        events = [event for _, event in self._events[bisect_right(self._events, since, key=itemgetter(0)) :]]
        if not _has_repeats(events):
            return None
        standing = [server for server in world.members() if isinstance(server.node.role, (Candidate, PreCandidate))]
        candidates = [server.node for server in standing if server.runs and not server.disk]
        for node in sorted(candidates, key=lambda node: -node.current_term):
            if trouble := self._explain_election(world, checks, node, events, is_by_hand=self.timeouts[-1] > since):
                return trouble
        return _explain_refusals(world, events)

    def _explain_election(
        self, world: World, checks: Checks, node: Node, events: Sequence[Event], *, is_by_hand: bool
    ) -> Trouble | None:
        """Explain why a candidate stands again, or return None if this is a first attempt."""
        start = happened.ElectionStarted if isinstance(node.role, Candidate) else happened.PreVoteStarted
        own = [place for place, event in enumerate(events) if type(event) is start and event.server == node.id]
        winners = [event.server for event in events if isinstance(event, happened.BecameLeader)]
        leader = next((each.id for each in leaders_of(world)), winners[-1] if winners else NOBODY)
        term, is_repeated = node.current_term - isinstance(node.role, Candidate), len(own) > 1
        had_leader = checks.leader_of(node.current_term) or checks.leader_of(term)
        objection = _find_objection(node, events[own[-2] : own[-1]]) if is_repeated else None
        rivals = set() if had_leader else self._list_candidates(term)
        failure = classify_election(world, node, rivals, was_refused=objection is not None)
        if is_repeated and failure.kind == "no_majority":
            return Trouble("no_majority", [node.name])
        # While there are leaders, it matters more why the server stands at all than why it loses.
        if is_repeated and leader and world.network.is_cut(leader, node.id):
            return Trouble("cannot_hear", [node.name], SERVER_NAMES[leader])
        if had_leader and winners:
            return Trouble("late_heartbeats", [node.name]) if len(winners) > 1 and not is_by_hand else None
        if failure.kind == "split_vote":
            return Trouble("split_vote", names_of(failure.servers), term=term)
        if objection:
            return Trouble("refused", [node.name], reason=objection.document())
        return Trouble("late_votes", [node.name]) if is_repeated else None

    def _list_candidates(self, term: int) -> set[ServerId]:
        events = [event for _, event in self._events[-RECENT_STEPS:]]
        return {each.server for each in events if isinstance(each, happened.ElectionStarted) and each.term == term}


def _has_repeats(events: Sequence[Event]) -> bool:
    """Return whether there is more to some events than the elections of one term."""
    terms = {event.term for event in events if type(event) is happened.ElectionStarted}
    return len(terms) > 1 or not {happened.PreVoteStarted, happened.EntriesRejected}.isdisjoint(map(type, events))


def _find_objection(node: Node, events: Sequence[Event]) -> Phrase | None:
    """Return the reason that the last voter gave for refusing a candidate."""
    answers = (event for event in reversed(events) if isinstance(event, ANSWERS) and event.candidate == node.id)
    return next(filter(None, (getattr(event, "objection", None) for event in answers)), None)


def _explain_refusals(world: World, events: Sequence[Event]) -> Trouble | None:
    """Name a follower that has refused the leader's entries at several indices, and has accepted none since."""
    leaders = leaders_of(world)
    refusals = [event for event in events if isinstance(event, happened.EntriesRejected)]
    if not (refusals and leaders and isinstance(role := leaders[0].node.role, Leader)):
        return None
    leader = leaders[0].node
    for follower, progress in role.progress.items():
        refused = [each for each in refusals if (each.server, each.leader) == (follower, leader.id)]
        if progress.mode == PROBE and len({each.prev_log_index for each in refused}) > 1:
            # The leader keeps probing until the reply arrives, but a follower that has the entry refuses no more.
            server = world.server(follower)
            if server.up and server.node.log.agreement_with(leader.log) < progress.next_index - 1:
                return Trouble("log_repair", [server.node.name], leader.name)
    return None


def find_unaware(world: World, removed: list[ServerId], availability: Availability) -> Trouble | None:
    """Name the removed servers that still count themselves as voters, and whose requests reach the working members."""
    members = [one.id for one in world.members() if one.node.name in availability.group and one.id not in removed]
    nodes = [server.node for server in map(world.server, removed) if server.runs and not server.disk]
    unaware = [
        node
        for node in nodes
        if node.configuration.is_voter(node.id)
        and not isinstance(node.role, Leader)
        and node.id not in world.shutdowns
        and any(node.configuration.is_voter(one) and not world.network.is_cut(node.id, one) for one in members)
    ]
    if not unaware:
        return None
    settings, names = world.settings, [node.name for node in unaware]
    has_leaders = reaches_quorum(world, world.server(server_number(availability.informed)))
    # Only a cluster that can have a leader, and has no defence, is disrupted (dissertation 4.2.3).
    if not has_leaders or settings.leader_stickiness or settings.pre_vote or breaks_rule(settings):
        return Trouble("unaware", names)
    has_stood = any(node.current_term > node.log.last_term for node in unaware)
    return Trouble("disrupts" if has_stood else "will_disrupt", names)
