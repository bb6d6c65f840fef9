"""The question about the most important thing that happened in a step."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from raft_core import event as happened
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.commits import explain_catching_up, explain_commit, explain_late_commit
from raft_core.analysis.why.entries import explain_deletion, explain_rejection, list_deleted
from raft_core.analysis.why.faults import explain_loss
from raft_core.analysis.why.history import History, leads
from raft_core.analysis.why.model import WhyAnswer
from raft_core.analysis.why.requests import explain_client_loss, explain_end, explain_redirect, explain_retry
from raft_core.analysis.why.snapshots import explain_compaction, explain_installation
from raft_core.analysis.why.texts import Answers, Questions
from raft_core.analysis.why.votes import (
    explain_candidacy,
    explain_refusal,
    explain_step_down,
    explain_victory,
    explain_vote,
)
from raft_core.descriptions.table import tell
from raft_core.event import Event
from raft_core.ids import NOBODY, ServerId, server_name

SUBJECTS: Final[tuple[type[Event], ...]] = (
    happened.BecameLeader,
    happened.SteppedDown,
    happened.ElectionStarted,
    happened.PreVoteStarted,
    happened.SnapshotInstalled,
    happened.VoteRefused,
    happened.CandidateIgnored,
    happened.VoteGranted,
    happened.EntriesRejected,
    happened.ClientRetried,
    happened.CommitAdvanced,
    happened.ClientCompleted,
    happened.ClientRedirected,
    happened.ClientMessageLost,
    happened.SnapshotTaken,
    happened.MessageDropped,
)
"""The events that have a question, in the headline's order. Only a deletion of entries matters more."""


def explain_step(history: History, server: ServerId) -> Iterator[WhyAnswer]:
    """Yield the answers about the step that ends a history. Unless `server` is NOBODY, only its events count."""
    if history.position == 0:
        return
    step = history.step(history.position)
    if deletion := find_event(step, happened.EntriesTruncated, server):
        for index in list_deleted(history, deletion):
            yield replace(explain_deletion(history, deletion, index), about=deletion, decided_at=step.position)
        return
    for kind in SUBJECTS:
        # A message that is lost beside others that are sent is routine.
        is_routine = kind is happened.MessageDropped and len(step.events) > 1
        # The server in a retry is only its target.
        is_foreign = kind is happened.ClientRetried and server != NOBODY
        event = None if is_routine or is_foreign else find_event(step, kind, server)
        if event and (answer := _explain_event(history, event)):
            is_by_leader = answer.question.key == Questions.committed.key
            if (
                isinstance(event, happened.CommitAdvanced)
                and is_by_leader
                and (late := explain_late_commit(history, event))
            ):
                yield replace(late, about=event, decided_at=step.position)
            yield replace(answer, about=answer.about or event, decided_at=step.position)
            return


def _explain_event(history: History, event: Event) -> WhyAnswer | None:
    position = history.position
    match event:
        case happened.SnapshotInstalled():
            return explain_installation(history, event)
        case happened.SnapshotTaken():
            return explain_compaction(history, event)
        case happened.BecameLeader() if (period := history.period_of(event.term)) and period.leader == event.server:
            return explain_victory(history, period)
        case happened.SteppedDown():
            return explain_step_down(history, event.server)
        case happened.ElectionStarted() | happened.PreVoteStarted():
            return explain_candidacy(history, event.server)
        case happened.VoteRefused() | happened.CandidateIgnored():
            return explain_refusal(history, event)
        case happened.VoteGranted():
            return explain_vote(history, event)
        case happened.EntriesRejected():
            return explain_rejection(history, event)
        case happened.CommitAdvanced(server=server, new=index):
            node = history.node(server, position)
            if leads(history.world(position), server, node.current_term):
                return explain_commit(history, server, node.log, index)
            return explain_catching_up(history, event)
        case happened.MessageDropped(message=message):
            question = Questions.lost(source=server_name(message.source), target=server_name(message.target))
            return WhyAnswer(question, tell(event) or Answers.unknown(), explain_loss(history, event, position))
    return _explain_client_event(history, event)


def _explain_client_event(history: History, event: Event) -> WhyAnswer | None:
    match event:
        case happened.ClientCompleted():
            return explain_end(history, event)
        case happened.ClientRetried():
            return explain_retry(history, event)
        case happened.ClientRedirected():
            return explain_redirect(history, event)
        case happened.ClientMessageLost():
            return explain_client_loss(history, event)
    return None
