"""The choice of the question that fits a step or a server, and its answer."""

from collections.abc import Iterator
from dataclasses import replace

from raft_core import event as happened
from raft_core.causes.elections import (
    trace_candidacy,
    trace_election,
    trace_end,
    trace_term,
    trace_variant,
    trace_victory,
)
from raft_core.causes.entries import explain_commit, explain_deletion, explain_snapshot, trace_lack
from raft_core.causes.faults import explain_loss, find_missing_majority, find_obstacles, find_stop, find_stopped_disk
from raft_core.causes.history import History, Reign, find_event, leads
from raft_core.causes.model import Answer, select_moments
from raft_core.causes.moments import evidence_ends, moment_at, victory_of
from raft_core.causes.texts import Answers, Moments, Questions
from raft_core.descriptions.table import tell
from raft_core.diagnosis.reach import leaders_of
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.phrase import Phrase
from raft_core.protocol.reasons import Because
from raft_core.role import FOLLOWER, LEADER
from raft_core.rules.objections import Objections
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch


def ask_why(session: Session, branch: Branch, position: int, server: ServerId = NOBODY) -> Answer | None:
    """Explain the most important thing that happened at a position, or else how `server` stands there.

    Return None if nothing but routine happened, or if the servers do not run the built-in protocol.
    """
    if session.timeline.start.external is not None:
        return None
    history = History(session, branch, position)
    answer = next(_explain_step(history, history.step(position), server), None) if position else None
    if answer is None and server != NOBODY:
        answer = _explain_server(history, server)
    return answer and replace(answer, moments=select_moments(answer.moments))


def _explain_step(history: History, step: Step, server: ServerId) -> Iterator[Answer]:
    """Yield the answers about a step's events, the most important first."""
    if deleted := find_event(step, happened.EntriesTruncated, server):
        yield explain_deletion(history, deleted)
    if installed := find_event(step, happened.SnapshotInstalled, server):
        yield explain_snapshot(history, installed)
    won = find_event(step, happened.BecameLeader, server)
    if won and (reign := history.reign(won.term)) and reign.leader == won.server:
        yield _explain_victory(history, reign)
    if (left := find_event(step, happened.RoleChanged, server)) and left.old == "leader":
        reign = history.reign(history.node(left.server, step.position - 1).current_term)
        if reign and reign.leader == left.server and find_event(step, happened.SteppedDown, left.server):
            yield _explain_step_down(history, reign, step)
    if stood := find_event(step, happened.ElectionStarted, server) or find_event(step, happened.PreVoteStarted, server):
        says = trace_election(history, stood.server, step.position)[0]
        moments = trace_candidacy(history, stood.server, step.position)
        question = Questions.stands if isinstance(stood, happened.ElectionStarted) else Questions.asks_for_pre_votes
        yield Answer(question(server_name(stood.server)), says, moments)
    if refused := find_event(step, happened.VoteRefused, server):
        yield _explain_refusal(history, refused)
    if (committed := find_event(step, happened.CommitAdvanced, server)) and _leads(history, committed.server):
        yield explain_commit(history, committed)
    if (done := find_event(step, happened.ClientCompleted, server)) and (answer := _explain_request(history, done)):
        yield answer
    lost = find_event(step, happened.MessageDropped)
    if lost and len(step.events) == 1 and server == NOBODY:
        says = tell(lost) or Answers.unknown()
        yield Answer(Questions.lost(), says, explain_loss(history, lost, step.position))


def _explain_server(history: History, server: ServerId) -> Answer | None:
    """Explain why a server leads, has not won, or has not caught up."""
    position, name = history.position, server_name(server)
    world, node = history.world(position), history.node(server, position)
    leaders = leaders_of(world)
    if not world.server(server).up:
        return None
    if node.role.kind == LEADER:
        reign = history.reign(node.current_term)
        if reign is None or reign.leader != server:
            return None
        return _explain_victory(history, reign) if leaders[0].id == server else _explain_old_leader(history, reign)
    if node.role.kind != FOLLOWER and (faults := find_missing_majority(history, server, position)):
        asks = moment_at(history, position, Moments.still_asks(name), server)
        return Answer(Questions.not_won(name), Answers.no_majority(name), [*faults, asks])
    if leaders and (leader := leaders[0].node).commit_index > node.log.last_index:
        says = Answers.entries_missing(server=name, leader=leader.name)
        return Answer(Questions.behind(name), says, trace_lack(history, server, leader.id, position))
    return None


def _explain_victory(history: History, reign: Reign) -> Answer:
    name = server_name(reign.leader)
    won = find_event(history.step(reign.elected), happened.BecameLeader) if reign.elected else None
    says = Answers.voted_for(servers=server_names(won.votes), server=name) if won else Moments.set_up()
    return Answer(Questions.leads(name), says, [*trace_victory(history, reign), victory_of(history, reign)])


def _explain_old_leader(history: History, reign: Reign) -> Answer | None:
    if (newest := history.newest_reign(history.position)) is None or newest.term == reign.term:
        return None
    name, successor = server_name(reign.leader), server_name(newest.leader)
    moments = find_obstacles(history, newest.leader, reign.leader, newest.elected, history.position)
    says = Answers.unaware(server=name, leader=successor, term=newest.term)
    return Answer(
        Questions.still_leads(name), says, [*(moments or trace_victory(history, newest)), victory_of(history, newest)]
    )


def _explain_step_down(history: History, reign: Reign, step: Step) -> Answer:
    moments = trace_end(history, reign, step.position)
    node, says = history.node(reign.leader, step.position), moments[-1].says
    if node.current_term > reign.term:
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
    newest = history.newest_reign(position)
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
