"""A leader's attempt to commit a test write."""

from raft_core.analysis.facts.reach import count, counted_voters
from raft_core.analysis.stalls.case import DiagnosedWorld
from raft_core.analysis.stalls.exchange import (
    PeerResponse,
    RequestRound,
    Transmission,
    find_refusal,
    list_notes,
    list_transmissions,
    merge_responses,
    unanswered,
    unheard,
)
from raft_core.analysis.stalls.grouping import describe_count
from raft_core.analysis.stalls.texts import Attempts, cite
from raft_core.analysis.stalls.trial import AUTOMATIC, MAX_TRIAL_STEPS, CureTrial
from raft_core.analysis.work import Work
from raft_core.event import MatchAdvanced
from raft_core.explain import Verdict
from raft_core.ids import ServerId, server_name
from raft_core.listener import Listener
from raft_core.machine import Command
from raft_core.messages import AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply
from raft_core.role import LEADER, NEVER
from raft_core.sim.step import happen


def try_write(case: DiagnosedWorld, leader: ServerId) -> Work[RequestRound]:
    """Give a running leader a write on a copy of the cluster, and describe how far it gets in an election timeout.

    The run itself may contain no write, and heartbeats show neither a stopped disk nor a follower that lags.
    """
    node = case.world.server(leader).node
    verdict = case.world.rules.accepts_command.explain(node, Command("put", "test"))
    if not verdict.holds and (clause := verdict.deciding):
        return RequestRound(
            leader, Attempts.no_writes(server=node.name, reason=clause.says, citation=cite(clause.citation)), (), ()
        )
    write = _Write(case, leader)
    yield from write.play()
    responses = [write.response_of(voter) for voter in counted_voters(case.world, node) if voter != leader]
    holders = [each.servers[0] for each in responses if each.result == "agreed"]
    notes = list_notes(node, write.steps)
    if write.world.server(leader).node.durable_index >= write.index:
        holders.append(leader)
    elif not notes:
        notes.append(Attempts.own_disk(node.name))
    tally = count(case.world, node, holders)
    says = Attempts.write(server=node.name, count=describe_count(tally))
    return RequestRound(leader, says, merge_responses(responses), tuple(notes))


class _Write:
    """The `steps` after a leader has appended a test write at `index`, and the `world` at their end."""

    def __init__(self, case: DiagnosedWorld, leader: ServerId) -> None:
        self._leader = leader
        trial = CureTrial(case.world, case.now_us, [AUTOMATIC])
        self.world = world = trial.world
        world.is_recorded = True
        self.steps = [trial.send_write(leader)]
        self.index = world.server(leader).node.log.last_index
        self._verdicts: dict[int, list[Verdict]] = {}
        self._transmissions: list[Transmission] = []
        self._until_us = world.time_us + trial.timeout_us

    def play(self) -> Work[None]:
        """Take the steps of an election timeout, or until the leader steps down."""
        world, leader = self.world, self._leader
        world.listener = listener = Listener()
        while world.server(leader).node.role.kind == LEADER and len(self.steps) < MAX_TRIAL_STEPS:
            if not NEVER < world.next_us() <= self._until_us:
                break
            listener.begin()
            self.steps.append(happen(world))
            self._verdicts[world.position] = listener.verdicts
            yield
        self._transmissions = list_transmissions(self.steps, world)

    def response_of(self, voter: ServerId) -> PeerResponse:
        """Return whether a follower has acknowledged the write, or else what became of the last request to it."""
        leader, name = self._leader, server_name(voter)
        matches = (event for step in self.steps for event in step.events if isinstance(event, MatchAdvanced))
        if any((each.server, each.follower) == (leader, voter) and each.match_index >= self.index for each in matches):
            return PeerResponse((voter,), "agreed", Attempts.stored(name))
        request = self._last(leader, voter, (AppendEntries, InstallSnapshot))
        if (request is None or request.is_pending) and not self.world.server(voter).up:
            return unheard((voter,), Attempts.down(name))
        if request is None:
            text = Attempts.disk if self.world.server(leader).node.waiting else Attempts.unsent
            return unheard((voter,), text(server_name(leader)))
        if request.delivered is None:
            return unheard((voter,), request.obstacle)
        if refusal := find_refusal(voter, request.delivered, self._verdicts[request.delivered.position]):
            return refusal
        server = self.world.server(voter)
        reply = None if server.node.waiting else self._last(voter, leader, (AppendEntriesReply, InstallSnapshotReply))
        if reply is None or reply.delivered is None:
            return unanswered(leader, server, Attempts.received, reply)
        return PeerResponse((voter,), "unanswered", Attempts.answered(name))

    def _last(self, source: ServerId, target: ServerId, kinds: tuple[type, ...]) -> Transmission | None:
        """Return the last message of some kinds on a link, preferably one that has arrived or was lost."""
        sent = [
            each
            for each in self._transmissions
            if (each.message.source, each.message.target) == (source, target) and isinstance(each.message, kinds)
        ]
        return min(reversed(sent), key=lambda each: each.is_pending, default=None)
