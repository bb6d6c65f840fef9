"""The result of one request and its reply."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal, TypeAlias

from raft_core.analysis.stalls.grouping import merge_sentences
from raft_core.analysis.stalls.texts import Attempts, cite
from raft_core.event import (
    MessageDelivered,
    MessageDropped,
    MessageDuplicated,
    MessageSent,
    MessageWaiting,
    SteppedDown,
)
from raft_core.explain import Verdict
from raft_core.ids import ServerId, server_name, server_names
from raft_core.messages import Message
from raft_core.node import Node
from raft_core.phrase import Phrase, Text
from raft_core.sim.server import Server
from raft_core.sim.step import Step
from raft_core.sim.world import World

Result: TypeAlias = Literal["agreed", "refused", "unheard", "unanswered", "late"]
_TEMPORARY: Final = (Attempts.in_flight.key, Attempts.disk.key)
_REFUSING_RULES: Final = {
    "hears_candidate": Attempts.ignored,
    "answers_pre_vote": Attempts.ignored,
    "may_grant_pre_vote": Attempts.refused,
    "may_grant_vote": Attempts.refused,
    "accepts_entries": Attempts.refused,
}


@dataclass(slots=True, frozen=True)
class PeerResponse:
    """The result of a request at some servers. It `is_pending` if a message was on its way, or not sent yet."""

    servers: tuple[ServerId, ...]
    result: Result
    says: Phrase
    is_pending: bool = False


@dataclass(slots=True, frozen=True)
class RequestRound:
    """A server's request for votes or for copies of an entry, and the responses of the other voters."""

    server: ServerId
    says: Phrase
    responses: tuple[PeerResponse, ...]
    notes: tuple[Phrase, ...]


@dataclass(slots=True)
class Transmission:
    """A message, the step that sent it, and either the step that delivered it or the `obstacle`."""

    message: Message
    sent: Step
    obstacle: Phrase
    delivered: Step | None = None

    @property
    def is_pending(self) -> bool:
        """Whether the message is still on its way."""
        return self.delivered is None and self.obstacle == Attempts.in_flight()


def list_transmissions(steps: Iterable[Step], world: World) -> list[Transmission]:
    """Return the messages of the steps up to a world, in order. A duplicate counts as its original."""
    # Recomputed steps have other message objects, so only the numbers identify them.
    by_number: dict[int, Transmission] = {}
    transmissions = []
    for step in steps:
        for event in step.events:
            if isinstance(event, MessageSent):
                by_number[event.number] = Transmission(event.message, step, Attempts.in_flight())
                transmissions.append(by_number[event.number])
            elif (known := by_number.get(getattr(event, "number", 0))) is None:
                continue
            elif isinstance(event, MessageDuplicated):
                by_number[event.copy] = known
            elif isinstance(event, MessageDelivered):
                known.delivered = known.delivered or step
            elif isinstance(event, MessageWaiting):
                target = world.server(event.message.target)
                is_blocked = world.settings.blocking_disk and not target.paused
                known.obstacle = describe_disk(target) if is_blocked else Attempts.paused(target.node.name)
            elif isinstance(event, MessageDropped):
                known.obstacle = _describe_loss(event)
    return transmissions


def _describe_loss(event: MessageDropped) -> Phrase:
    if event.reason == "cut":
        return Attempts.cut(server_name(event.message.source))
    if event.reason == "down":
        return Attempts.down(server_name(event.message.target))
    return Attempts.lost() if event.reason == "loss" else Attempts.dropped()


def describe_disk(server: Server) -> Phrase:
    """Say why a server has not sent a message that must wait for its disk."""
    return (Attempts.disk_stopped if server.disk else Attempts.disk)(server.node.name)


def unheard(servers: tuple[ServerId, ...], obstacle: Phrase) -> PeerResponse:
    """Return the response of servers that a request did not reach."""
    is_pending = obstacle.key in _TEMPORARY
    text = Attempts.not_yet_heard if is_pending else Attempts.never_heard
    return PeerResponse(servers, "unheard", text(servers=server_names(servers), obstacle=obstacle), is_pending)


def unanswered(asker: ServerId, voter: Server, answer: Text, reply: Transmission | None) -> PeerResponse:
    """Return the response of a server whose reply did not arrive. A reply that was not sent waits for the disk."""
    obstacle = reply.obstacle if reply else describe_disk(voter)
    if obstacle.key == Attempts.cut.key:
        obstacle = Attempts.cut_back()
    says = Attempts.but(answer=answer(voter.node.name), server=server_name(asker), obstacle=obstacle)
    return PeerResponse((voter.id,), "unanswered", says, obstacle.key in _TEMPORARY)


def find_refusal(voter: ServerId, step: Step, verdicts: Sequence[Verdict]) -> PeerResponse | None:
    """Return the response of a server that refused the request which a step delivered, in the words of its rule."""
    for verdict in verdicts:
        if verdict.rule in _REFUSING_RULES and not verdict.holds and (clause := verdict.deciding):
            answer = _REFUSING_RULES[verdict.rule](servers=server_name(voter), citation=cite(clause.citation))
            objections = (getattr(event, "objection", None) for event in step.events)
            reason = next(filter(None, objections), None) or Attempts.reason(clause.says)
            return PeerResponse((voter,), "refused", Attempts.with_reason(answer=answer, reason=reason))
    return None


def merge_responses(responses: Sequence[PeerResponse]) -> tuple[PeerResponse, ...]:
    """Merge the responses of single servers that have the same result and reason. Those who did not hear come last."""
    obstacles: dict[ServerId, Phrase] = {}
    heard: dict[ServerId, PeerResponse] = {}
    for response in responses:
        if response.result == "unheard" and isinstance(obstacle := response.says.values["obstacle"], Phrase):
            obstacles[response.servers[0]] = obstacle
        else:
            heard[response.servers[0]] = response
    answers = merge_sentences({server: response.says for server, response in heard.items()})
    return (
        *(replace(heard[servers[0]], servers=servers, says=says) for says, servers in answers.items()),
        *(unheard(servers, obstacle) for obstacle, servers in merge_sentences(obstacles).items()),
    )


def list_notes(node: Node, steps: Iterable[Step]) -> list[Phrase]:
    """Return what else decided a server's attempt: a joint configuration, or that it stepped down."""
    old, new = node.configuration.outgoing_voters, node.configuration.voters
    notes = [Attempts.joint(new=server_names(new), old=server_names(old))] if old else []
    events = (event for step in steps for event in step.events)
    if end := next((event for event in events if isinstance(event, SteppedDown) and event.server == node.id), None):
        notes.append(Attempts.stepped_down(server=node.name, reason=end.reason))
    return notes
