"""One-sentence descriptions of a step's effect and of its cause."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from raft_core import event as happened
from raft_core.analysis.facts.action_sentences import describe_line, describe_links
from raft_core.analysis.status.model import WrongAnswer, is_reported_stale
from raft_core.descriptions.steps import main_event
from raft_core.descriptions.table import TABLE, filled, text_for
from raft_core.descriptions.texts import Details, Events
from raft_core.descriptions.values import is_heartbeat, message_name, opening
from raft_core.event import Event
from raft_core.ids import ServerId, server_name, server_names
from raft_core.messages import AppendEntries, InstallSnapshot, Message
from raft_core.phrase import Phrase, Text, Texts
from raft_core.sim.step import AFTER_REMOVAL, BY_CLIENT, BY_INTERVENTION, BY_TIMER, BY_WRITE, START, Step
from raft_core.sim.world import World


class Steps(Texts):
    """Texts for the causes of steps, and for effects that have no event."""

    begins = Text("The cluster starts.")
    sent = Text("{source} sent {message} to {to}.")
    sent_heartbeat = Text("{source} sent a heartbeat to {to}.")
    sent_heartbeats = Text("{source} sent heartbeats to {to}.")
    sent_after_write = Text("{source} finished writing to disk and sent its {message} to {to}.")
    answers = Text("{source} received {sender}'s {request} and answered with {message}.")
    sent_on_request = Text("{source} received {sender}'s {request} and sent {message} to {to}.")
    after_removal = Text("The membership change request also asked for this shutdown.")
    is_stopped = Text("{server} is stopped.")
    arrived = Text("{message} from {source} arrived at {target}.")
    timer = Text("{server}'s {timer} timer expired.")
    written = Text("{server}'s disk write completed.")
    background_write = Text("The next background write was due.")
    client_waited = Text("{client} waited too long for an answer.")


class Timers(Texts):
    """Display names of the simulator's timers."""

    election = Text("election")
    heartbeat = Text("heartbeat")
    check_quorum = Text("check-quorum")
    transfer = Text("transfer")


FAULTS: Final = (
    *(happened.LinkCut, happened.LinkHealed, happened.LinkChanged, happened.SettingChanged),
    *(happened.DiskChanged, happened.DiskWiped, happened.ServerRestarted, happened.ClientMoved),
)
"""The events about which their action says more."""


def about(step: Step, server: ServerId | None = None) -> Event | None:
    """Return the event described by the headline of a step, or of one server's part in it.

    Return None if the headline describes sent messages or the step's cause instead.
    """
    actor = step.cause.server
    own = [event for event in step.events if server is None or getattr(event, "server", actor) == server]
    event = main_event(own)
    if isinstance(event, happened.WriteCompleted | happened.MessageDuplicated) and _sent(step, server):
        return None
    return event


def headline(step: Step, server: ServerId | None = None, action: Phrase | None = None) -> str:
    """Summarize a step, or one server's part in it, in one sentence. `action` is the sentence of the step's action."""
    if step.cause.intervention and any(isinstance(each, FAULTS) for each in step.events):
        return action or describe_line(step)
    event = about(step, server)
    if isinstance(event, happened.LinkCut):
        # An imported log can show a partition, but has no actions.
        return describe_links([step])
    return event_sentence(step, event) if event is not None else _sending(step, server) or cause_sentence(step, action)


def event_text(step: Step, event: Event) -> Text | None:
    """Return the text that describes one of a step's events, or None if its type has none."""
    if isinstance(event, happened.CommitAdvanced) and not _is_request(step):
        return Events.committed
    if isinstance(event, happened.ServerCrashed) and step.cause.who == AFTER_REMOVAL:
        return Events.shut_down
    telling = TABLE.get(type(event))
    return text_for(telling.sentence, event) if telling is not None else None


def event_sentence(step: Step, event: Event) -> str:
    """Describe one of a step's events."""
    return filled(event_text(step, event), event) or cause_sentence(step)


DETAILED: Final = frozenset(
    {
        happened.BecameLeader,
        happened.VoteCounted,
        happened.ClientCompleted,
        happened.VoteRefused,
        happened.PreVoteAnswered,
        happened.EntriesRejected,
    }
)
"""The types of events that can have a detail."""


def event_detail(world: World, event: Event, wrong_answers: Sequence[WrongAnswer] = ()) -> Phrase | None:
    """Return what can follow an event's sentence: the reason for a refusal, the votes, or a warning for a client."""
    if isinstance(event, happened.BecameLeader) and len(event.votes) > 1:
        return Details.voters(server_names(event.votes))
    if isinstance(event, happened.VoteCounted) and event.granted and event.votes <= event.needed:
        # One count would misstate a joint configuration, which needs two majorities.
        is_joint = world.server(event.server).node.configuration.outgoing_voters
        return None if is_joint else Details.count(votes=event.votes, needed=event.needed)
    return getattr(event, "objection", None) or client_note(world, event, wrong_answers)


def client_note(world: World, event: Event, wrong_answers: Sequence[WrongAnswer] = ()) -> Phrase | None:
    """Return a warning if an event completes a stale read, or a write whose outcome is unknown."""
    if not isinstance(event, happened.ClientCompleted) or event.client not in world.clients:
        return None
    operation = world.clients[event.client].recent[0]
    if is_reported_stale(wrong_answers, operation.command):
        return Details.stale(operation.command.key)
    return Details.may_still_happen() if event.outcome == "timeout" and operation.command.op != "get" else None


def _is_request(step: Step) -> bool:
    """Return whether a leader's request arrives in the step, in which case the acting server is a follower."""
    if step.cause.flight is not None:
        return isinstance(step.cause.flight.message, (AppendEntries, InstallSnapshot))
    # A server that resumes reads all the messages that have waited for it.
    return any(
        isinstance(event, happened.MessageDelivered) and isinstance(event.message, (AppendEntries, InstallSnapshot))
        for event in step.events
    )


def _sent(step: Step, server: ServerId | None) -> list[Message]:
    """Return the messages sent in a step, optionally only those from one server."""
    sent = [event.message for event in step.events if isinstance(event, happened.MessageSent)]
    return [message for message in sent if server in (None, message.source)]


def _sending(step: Step, server: ServerId | None) -> Phrase | None:
    """Return the headline for a step that only sent messages."""
    sent = _sent(step, server)
    if not sent:
        return None
    source, kind = server_name(sent[0].source), message_name(sent[0])
    # A completed disk write can release messages of several types, and several for the same server.
    targets = {message.target for message in sent if message_name(message) == kind}
    to = server_names(list(targets))
    if step.cause.kind == BY_WRITE:
        return Steps.sent_after_write(source=source, message=kind, to=to)
    if step.cause.flight is not None:
        before = step.cause.flight.message
        request, sender = message_name(before), server_name(before.source)
        if targets == {before.source}:
            return Steps.answers(source=source, request=request, sender=sender, message=kind)
        return Steps.sent_on_request(source=source, request=request, sender=sender, message=kind, to=to)
    if is_heartbeat(sent[0]):
        return (Steps.sent_heartbeats if len(targets) > 1 else Steps.sent_heartbeat)(source=source, to=to)
    return Steps.sent(source=source, message=kind, to=to)


def cause_sentence(step: Step, action: Phrase | None = None) -> str:
    """Describe the cause of a step in one sentence."""
    cause = step.cause
    flight = cause.flight
    if cause.kind == BY_INTERVENTION:
        if cause.who == AFTER_REMOVAL:
            return Steps.after_removal()
        # The sentence of a delivery ends with its effect, which is the headline.
        return action if action and flight is None else describe_line(step)
    if flight is not None:
        source, target = server_name(flight.message.source), server_name(flight.message.target)
        if any(isinstance(event, happened.MessageDropped) and event.reason == "down" for event in step.events[:1]):
            return Steps.is_stopped(target)
        return Steps.arrived(message=opening(flight.message), source=source, target=target)
    if cause.kind == BY_TIMER:
        timer: Text | None = getattr(Timers, cause.timer.replace("-", "_"), None)
        return Steps.timer(server=server_name(cause.server), timer=timer() if timer is not None else cause.timer)
    if cause.kind == BY_WRITE:
        return Steps.written(server_name(cause.server))
    if cause.kind == BY_CLIENT:
        return Steps.background_write() if cause.timer else Steps.client_waited(cause.client)
    return Steps.begins() if cause.kind == START else f"{cause.says}."
