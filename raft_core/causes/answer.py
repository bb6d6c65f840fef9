"""The choice of the question that fits a step or a server, and its answer."""

from dataclasses import replace
from typing import Final

from raft_core import event as happened
from raft_core.causes.elections import (
    candidacy_at,
    trace_election,
    trace_end,
    trace_term,
    trace_variant,
    trace_victory,
)
from raft_core.causes.entries import explain_commit, explain_deletion, explain_snapshot, trace_lack
from raft_core.causes.faults import explain_loss, find_missing_majority, find_obstacles, find_stop, find_stopped_disk
from raft_core.causes.history import History, LeaderPeriod, SearchLimitError, find_event, leads
from raft_core.causes.model import Answer, select_moments
from raft_core.causes.moments import evidence_ends, moment_at, victory_of
from raft_core.causes.texts import Answers, Moments, Questions
from raft_core.descriptions.table import tell
from raft_core.diagnosis.reach import leaders_of
from raft_core.event import Event
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.phrase import Phrase, Text
from raft_core.protocol.reasons import Because
from raft_core.role import FOLLOWER, LEADER
from raft_core.rules.objections import Objections
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

SUBJECTS: Final[tuple[type[Event], ...]] = (
    happened.EntriesTruncated,
    happened.SnapshotInstalled,
    happened.BecameLeader,
    happened.SteppedDown,
    happened.ElectionStarted,
    happened.PreVoteStarted,
    happened.VoteRefused,
    happened.CommitAdvanced,
    happened.ClientCompleted,
    happened.MessageDropped,
)
"""The events that have a question, the most important first."""


def ask_why(session: Session, branch: Branch, position: int, server: ServerId = NOBODY) -> Answer | None:
    """Explain the most important thing that happened at a position, or else the state of `server` there.

    Return None if nothing but routine happened, if the servers do not run the built-in protocol, or if the cause lies
    behind hundreds of similar actions.
    """
    if session.timeline.start.external is not None:
        return None
    try:
        answer = _explain(History(session, branch, position), server)
    except SearchLimitError:
        return None
    return answer and replace(answer, moments=select_moments(answer.moments))


def _explain(history: History, server: ServerId) -> Answer | None:
    for event in _list_subjects(history.step(history.position), server) if history.position else ():
        if answer := _explain_event(history, event):
            return replace(answer, event=event)
    return _explain_server(history, server) if server != NOBODY else None


def _list_subjects(step: Step, server: ServerId) -> list[Event]:
    """Return the events of a step that can be asked about, the most important first."""
    subjects: list[Event] = [event for kind in SUBJECTS if (event := find_event(step, kind, server))]
    # A message that is lost beside others that are sent is routine.
    return [event for event in subjects if len(step.events) == 1 or not isinstance(event, happened.MessageDropped)]


def _explain_event(history: History, event: Event) -> Answer | None:
    match event:
        case happened.EntriesTruncated():
            return explain_deletion(history, event)
        case happened.SnapshotInstalled():
            return explain_snapshot(history, event)
        case happened.BecameLeader() if (period := history.period_of(event.term)) and period.leader == event.server:
            return _explain_victory(history, period)
        case happened.SteppedDown():
            return _explain_step_down(history, event.server)
        case happened.ElectionStarted():
            return _explain_candidacy(history, event.server, Questions.stands)
        case happened.PreVoteStarted():
            return _explain_candidacy(history, event.server, Questions.asks_for_pre_votes)
        case happened.VoteRefused():
            return _explain_refusal(history, event)
        case happened.CommitAdvanced() if _leads(history, event.server):
            return explain_commit(history, event)
        case happened.ClientCompleted():
            return _explain_request(history, event)
        case happened.MessageDropped(message=message):
            question = Questions.lost(source=server_name(message.source), target=server_name(message.target))
            return Answer(question, tell(event) or Answers.unknown(), explain_loss(history, event, history.position))
    return None


def _explain_candidacy(history: History, server: ServerId, question: Text) -> Answer:
    says, moments = trace_election(history, server, history.position)
    return Answer(question(server_name(server)), says, [*moments, *candidacy_at(history, server, history.position)])


def _explain_server(history: History, server: ServerId) -> Answer | None:
    """Explain why a server leads, has not won, or has not caught up."""
    position, name = history.position, server_name(server)
    world, node = history.world(position), history.node(server, position)
    leaders = leaders_of(world)
    if not world.server(server).up:
        return None
    if node.role.kind == LEADER:
        period = history.period_of(node.current_term)
        if period is None or period.leader != server:
            return None
        return _explain_victory(history, period) if leaders[0].id == server else _explain_old_leader(history, period)
    if node.role.kind != FOLLOWER and (faults := find_missing_majority(history, server, position)):
        asks = moment_at(history, position, Moments.still_asks(name), server)
        return Answer(Questions.not_won(name), Answers.no_majority(name), [*faults, asks])
    if leaders and (leader := leaders[0].node).commit_index > node.log.last_index:
        says = Answers.entries_missing(server=name, leader=leader.name)
        return Answer(Questions.behind(name), says, trace_lack(history, server, leader.id, position))
    return None


def _explain_victory(history: History, period: LeaderPeriod) -> Answer:
    name = server_name(period.leader)
    won = find_event(history.step(period.elected), happened.BecameLeader) if period.elected else None
    says = Answers.voted_for(servers=server_names(won.votes), server=name) if won else Moments.set_up()
    return Answer(Questions.leads(name), says, [*trace_victory(history, period), victory_of(history, period)])


def _explain_old_leader(history: History, period: LeaderPeriod) -> Answer | None:
    if (newest := history.newest_period(history.position)) is None or newest.term == period.term:
        return None
    name, successor = server_name(period.leader), server_name(newest.leader)
    moments = find_obstacles(history, newest.leader, period.leader, newest.elected, history.position)
    says = Answers.unaware(server=name, leader=successor, term=newest.term)
    return Answer(
        Questions.still_leads(name), says, [*(moments or trace_victory(history, newest)), victory_of(history, newest)]
    )


def _explain_step_down(history: History, server: ServerId) -> Answer | None:
    """Explain why a leader has stepped down. A candidate that does so is routine."""
    position = history.position
    period = history.period_of(history.node(server, position - 1).current_term)
    if period is None or (period.leader, period.ended) != (server, position):
        return None
    moments = trace_end(history, period, position)
    node, says = history.node(server, position), moments[-1].says
    if node.current_term > period.term:
        says = Answers.newer_term(server=node.name, term=node.current_term)
    elif says.values.get("reason") == Because.no_quorum_heard():
        says = Answers.no_quorum_heard(node.name)
    elif not node.configuration.is_voter(node.id):
        says = Answers.removed_itself(node.name)
    return Answer(Questions.stepped_down(node.name), says, moments)


def _explain_refusal(history: History, event: happened.VoteRefused) -> Answer:
    position, voter, candidate = history.position, event.server, event.candidate
    question = Questions.refused(server=server_name(voter), candidate=server_name(candidate))
    objection = getattr(event, "objection", None)
    says = objection if isinstance(objection, Phrase) else Answers.unknown()
    node = history.node(voter, position)
    if says.key in (Objections.older_log.key, Objections.shorter_log.key):
        moments = trace_lack(history, candidate, voter, position)
    elif says.key == Objections.voted.key:
        rivals = Moments.rivals(one=server_name(node.voted_for), other=server_name(candidate), term=node.current_term)
        moments = [
            *trace_term(history, node.voted_for, event.term - 1, position),
            moment_at(history, position, rivals, node.voted_for, candidate),
        ]
    elif says.key == Objections.old_term.key:
        moments = trace_term(history, voter, event.term, position)
    else:
        moments = trace_variant(history, position) or [evidence_ends(history, position, voter)]
    return Answer(question, says, [*moments, moment_at(history, position, tell(event) or says, voter, candidate)])


def _explain_request(history: History, event: happened.ClientCompleted) -> Answer | None:
    """Explain a request that was refused, got no answer, or read an old value."""
    position, server = history.position, event.server
    operation = history.world(position).clients[event.client].recent[0]
    newest = history.newest_period(position)
    if server == NOBODY or history.world(position).servers[server] is None:
        return None
    name, words = server_name(server), operation.command.words
    ended = moment_at(history, position, tell(event) or Answers.unknown(), server)
    if event.outcome == "timeout":
        faults = find_missing_majority(history, server, position)
        if not faults:
            return None
        is_stopped = find_stop(history, server, position) or find_stopped_disk(history, server, position)
        says = Answers.asked_stopped(name) if is_stopped else Answers.no_majority(name)
        return Answer(Questions.unanswered(words), says, [*faults, ended])
    if event.outcome == "refused" and not _leads(history, server):
        says = Answers.not_the_leader(name)
        if newest is None:
            return None
        if newest.ended is None:
            moments = [*trace_victory(history, newest), victory_of(history, newest)]
        else:
            moments = trace_end(history, newest, newest.ended)
        return Answer(Questions.request_refused(server=name, request=words), says, [*moments, ended])
    if operation.is_stale and newest and newest.leader != server:
        own, other = history.node(server, position).log, history.node(newest.leader, position).log
        if own.term_at(other.last_index) != other.last_term:
            rules = [] if operation.read == "local" else trace_variant(history, position)
            moments = [*rules, *trace_lack(history, server, newest.leader, position), ended]
            return Answer(Questions.stale(event.client), Answers.old_state(name), moments)
    return None


def _leads(history: History, server: ServerId) -> bool:
    return leads(history.world(history.position), server, history.node(server, history.position).current_term)
