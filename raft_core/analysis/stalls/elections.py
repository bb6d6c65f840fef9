"""The latest requests for votes and pre-votes in a run."""

from collections.abc import Iterator
from itertools import islice
from typing import Final

from raft_core.analysis.facts.durations import format_time
from raft_core.analysis.facts.reach import count, counted_voters
from raft_core.analysis.stalls.exchange import (
    PeerResponse,
    RequestRound,
    Transmission,
    describe_disk,
    find_refusal,
    list_notes,
    list_transmissions,
    merge_responses,
    unanswered,
    unheard,
)
from raft_core.analysis.stalls.grouping import describe_count
from raft_core.analysis.stalls.texts import Attempts
from raft_core.analysis.work import Work
from raft_core.event import BecameLeader, ElectionStarted, PreVoteStarted
from raft_core.ids import ServerId, server_name, server_names
from raft_core.messages import PreVote, PreVoteReply, RequestVote, RequestVoteReply
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Timeline

RECENT_STEPS: Final = 1_000
MAX_UNFINISHED: Final = 8
"""The number of a server's attempts that are searched for one whose messages have all arrived or were lost."""


def list_attempts(timeline: Timeline, branch: Branch, position: int) -> Work[list[RequestRound]]:
    """Return each server's latest attempt since the last won election, within `RECENT_STEPS` before a position."""
    steps: list[Step] = []
    for earlier in range(position, max(0, position - RECENT_STEPS), -1):
        step = timeline.step(branch, earlier)
        if step is None or any(isinstance(event, BecameLeader) for event in step.events):
            break
        steps.append(step)
        yield
    return (yield from Elections(timeline, branch, position, steps[::-1]).latest_attempts())


class Elections:
    """The attempts that began in some steps, which end at a position."""

    def __init__(self, timeline: Timeline, branch: Branch, position: int, steps: list[Step]) -> None:
        self._timeline, self._branch, self._steps = timeline, branch, steps
        self._transmissions = list_transmissions(self._steps, timeline.world(branch, position))
        self._starts = [
            (step, event)
            for step in self._steps
            for event in step.events
            if isinstance(event, (ElectionStarted, PreVoteStarted))
        ]

    def latest_attempts(self) -> Work[list[RequestRound]]:
        """Return each server's latest finished attempt, or else its latest one. The newest candidate comes first."""
        found = []
        for server in dict.fromkeys(start.server for _, start in reversed(self._starts)):
            attempts = islice(self._attempts_of(server), MAX_UNFINISHED)
            latest = next(attempts)
            found.append(latest if _is_finished(latest) else next(filter(_is_finished, attempts), latest))
            yield
        return found

    def _attempts_of(self, server: ServerId) -> Iterator[RequestRound]:
        """Yield a server's attempts, the latest first, without the pre-votes that led to an election."""
        end, stood_in = self._steps[-1].position + 1, 0
        for step, start in reversed(self._starts):
            if start.server == server:
                if start.term != stood_in:
                    yield self._describe(step, start, end)
                end, stood_in = step.position, start.term if isinstance(start, ElectionStarted) else stood_in

    def _describe(self, step: Step, start: ElectionStarted | PreVoteStarted, end: int) -> RequestRound:
        """Describe the attempt that a step began. The server's next one begins at the position `end`."""
        world = self._timeline.world(self._branch, step.position)
        node, is_pre_vote = world.server(start.server).node, isinstance(start, PreVoteStarted)
        asked = [voter for voter in counted_voters(world, node) if voter != node.id]
        requests: dict[ServerId, Transmission] = {}
        for each in self._sent_since(step, node.id, PreVote if is_pre_vote else RequestVote):
            if each.message.term == start.term:
                requests.setdefault(each.message.target, each)
        responses = [
            self._follow(requests[voter], step)
            if voter in requests
            else unheard((voter,), describe_disk(world.server(node.id)))
            for voter in asked
        ]
        tally = count(world, node, [node.id, *(each.servers[0] for each in responses if each.result == "agreed")])
        says = (Attempts.pre_votes if is_pre_vote else Attempts.votes)(
            time=format_time(step.time_us),
            server=node.name,
            servers=server_names(asked),
            term=start.term,
            count=describe_count(tally),
        )
        notes = list_notes(node, (later for later in self._steps if step.position < later.position < end))
        if tally.is_reached and not is_pre_vote:
            notes.append(Attempts.own_disk(node.name))
        return RequestRound(node.id, says, merge_responses(responses), tuple(notes))

    def _follow(self, request: Transmission, start: Step) -> PeerResponse:
        """Return what became of a request, and of the vote that it got."""
        message, arrival = request.message, request.delivered
        candidate, voter = message.source, message.target
        if arrival is None:
            return unheard((voter,), request.obstacle)
        if refusal := find_refusal(voter, arrival, self._timeline.explain(self._branch, arrival.position)):
            return refusal
        replies = self._sent_since(arrival, voter, PreVoteReply if isinstance(message, PreVote) else RequestVoteReply)
        reply = next(
            (one for one in replies if (one.message.target, one.message.term) == (candidate, message.term)), None
        )
        if reply is None or reply.delivered is None:
            server = self._timeline.world(self._branch, arrival.position).server(voter)
            return unanswered(candidate, server, Attempts.agreed, reply)
        node = self._timeline.world(self._branch, reply.delivered.position).server(candidate).node
        if voter in node.votes and node.current_term + isinstance(message, PreVote) == message.term:
            return PeerResponse((voter,), "agreed", Attempts.counted(server_name(voter)))
        took = format_time(reply.delivered.time_us - start.time_us)
        return PeerResponse((voter,), "late", Attempts.not_counted(servers=server_name(voter), time=took))

    def _sent_since(self, step: Step, source: ServerId, kind: type) -> Iterator[Transmission]:
        for each in self._transmissions:
            if each.sent.position >= step.position and each.message.source == source and isinstance(each.message, kind):
                yield each


def _is_finished(attempt: RequestRound) -> bool:
    return not any(response.is_pending for response in attempt.responses)
