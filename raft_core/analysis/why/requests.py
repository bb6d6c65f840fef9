"""The questions about a client's request."""

from collections.abc import Iterator
from dataclasses import replace

from raft_core.analysis.facts.durations import format_time
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import has_connected_majority, most_up_to_date
from raft_core.analysis.why.commits import explain_commit, explain_uncommitted, find_commit
from raft_core.analysis.why.counts import describe_quorum
from raft_core.analysis.why.elections import find_transfer, trace_end, trace_victory
from raft_core.analysis.why.entries import find_entry, name_entry, trace_append, trace_overtaking, trace_unsafe
from raft_core.analysis.why.faults import describe_missing_majority, find_missing_majority, find_unanswered
from raft_core.analysis.why.history import History, leads
from raft_core.analysis.why.model import CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import action_at, moment_at, victory_of
from raft_core.analysis.why.servers import explain_stall
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.descriptions.table import tell
from raft_core.descriptions.texts import Events
from raft_core.event import ClientCompleted, ClientInvoked, ClientRedirected, ClientRetried
from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.machine import name_request
from raft_core.phrase import Phrase
from raft_core.role import Leader
from raft_core.sim.client import Operation


def find_request(history: History, client: str) -> tuple[str, int] | None:
    """Return the client and the serial number of a request that begins or ends in the last step. "" is any client."""
    for event in history.step(history.position).events if history.position else ():
        if isinstance(event, ClientInvoked) and client in ("", event.client):
            return event.client, event.serial
        if isinstance(event, ClientCompleted) and client in ("", event.client):
            return event.client, history.world(history.position).clients[event.client].recent[0].command.serial_number
    return None


def explain_request(history: History, client: str, serial: int) -> Iterator[WhyAnswer | None]:
    """Yield the answers about a request at the end of a history, the most important first."""
    ended = history.find_end(client, serial)
    last = ended or history.position
    if ended:
        operation = history.world(last).clients[client].recent[0]
        for event in history.step(last).events:
            if isinstance(event, ClientCompleted) and event.client == client:
                answer = explain_end(history.until(last), event)
                yield answer and replace(answer, decided_at=last)
    elif pending := history.world(last).clients[client].pending:
        operation = pending
        says, moments = _trace_wait(history, operation, last)
        waits = moment_at(history, last, Moments.still_waits(client), *filter(None, [operation.server]))
        yield WhyAnswer(Questions.waiting(name_request(operation.command)), says, [*moments, waits], operation)
    else:
        return
    yield _explain_write(history, operation, last)
    yield _explain_duration(history, operation, last)
    if operation.to != NOBODY and operation.outcome in ("timeout", "refused"):
        says = Answers.one_target(server_name(operation.to))
        yield WhyAnswer(Questions.not_retried(client), says, [find_origin(history, operation)], operation)
    for step in history.steps(_find_invocation(history, operation), last):
        if (retried := find_event(step, ClientRetried)) and retried.client == client:
            yield explain_retry(history.until(step.position), retried)
        if (redirected := find_event(step, ClientRedirected)) and redirected.client == client:
            yield explain_redirect(history.until(step.position), redirected)


def explain_end(history: History, event: ClientCompleted) -> WhyAnswer | None:
    """Explain why a request was refused or got no answer in the last step, or what a read returned."""
    position, server = history.position, event.server
    operation = history.world(position).clients[event.client].recent[0]
    if server == NOBODY or history.find_node(server) is None:
        return None
    name, request = server_name(server), name_request(operation.command)
    ended = moment_at(history, position, tell(event) or Answers.unknown(), server)
    if event.outcome == "timeout":
        says, moments = _trace_wait(history, operation, position)
        return WhyAnswer(Questions.unanswered(request), says, [*moments, ended], operation)
    if event.outcome == "refused":
        question = Questions.request_refused(server=name, request=request)
        if end := _trace_lost_leadership(history, operation, position):
            return WhyAnswer(question, Answers.leader_ended_first(name), [*end, ended], operation)
        says, moments = _trace_leadership(history, operation, server)
        return WhyAnswer(question, says, [*moments, ended], operation)
    if operation.command.op != "get":
        return None
    return _explain_value(history, operation, server, ended)


def explain_redirect(history: History, event: ClientRedirected) -> WhyAnswer | None:
    """Explain why a server has turned a request away in the last step."""
    operation = history.world(history.position).clients[event.client].operation
    if operation is None or operation.to != NOBODY:
        return None
    says, moments = _trace_leadership(history, operation, event.server)
    redirected = moment_at(history, history.position, tell(event) or says, event.server)
    request, name = name_request(operation.command), server_name(event.server)
    question = Questions.redirected(request) if event.leader else Questions.turned_away(server=name, request=request)
    return WhyAnswer(question, says, [*moments, redirected], operation, history.position)


def explain_retry(history: History, event: ClientRetried) -> WhyAnswer | None:
    """Explain why a client has sent its request again in the last step, unless it was only looking for a leader."""
    before = history.position - 1
    operation = history.world(before).clients[event.client].pending
    if operation is None or operation.server == NOBODY:
        return None
    says, moments = _trace_wait(history, operation, before)
    retried = moment_at(history, history.position, tell(event) or says, event.server)
    question = Questions.retried(client=event.client, server=server_name(operation.server))
    return WhyAnswer(question, says, [*moments, retried], operation)


def _trace_wait(history: History, operation: Operation, position: int) -> tuple[Phrase, list[CausalMoment]]:
    """Return why the server that was asked last has not answered by a position."""
    server, world = operation.server, history.world(position)
    if server == NOBODY or world.servers[server] is None:
        moments = _trace_leadership(history.until(position), operation, NOBODY)[1]
        return Answers.no_leader_found(operation.command.client_id), moments
    if faults := find_missing_majority(history, server, position):
        says, client = describe_missing_majority(history, server, position), world.clients[operation.command.client_id]
        if operation.to != NOBODY or not client.retry:
            return says, faults
        # Another server would not help either.
        if not has_connected_majority(world):
            stall = None if world.server(server).runs else explain_stall(history.until(position))
            return (stall.says, list(stall.moments)) if stall else (says, faults)
        return Answers.client_waits(reason=says, client=client.name, time=format_time(client.timeout_us)), faults
    node, asked = world.server(server).node, min(operation.attempt_at_position, position)
    if end := _trace_lost_leadership(history, operation, position):
        return Answers.leader_ended_first(node.name), end
    faults = find_unanswered(history, server, asked, position, by_timers=False)
    moments = faults or [find_origin(history, operation)]
    is_leader = leads(world, server, node.current_term)
    needs = Answers.needs_quorum(leader=node.name, quorum=describe_quorum(world, node))
    return needs if is_leader else Answers.no_reply(node.name), moments


def _trace_lost_leadership(history: History, operation: Operation, position: int) -> list[CausalMoment]:
    """Return why the server that was asked last has stopped leading between the request and a position, if it has."""
    server, asked = operation.server, min(operation.attempt_at_position, position)
    period = history.period_of(history.node(server, asked).current_term)
    if period and period.leader == server and period.ended and asked < period.ended <= position:
        return trace_end(history, period, period.ended)
    return []


def _trace_leadership(history: History, operation: Operation, server: ServerId) -> tuple[Phrase, list[CausalMoment]]:
    """Return why a server takes no request: another one leads, or none, or it is handing its leadership over."""
    position, newest = history.position, history.newest_period(history.position)
    world = history.world(position)
    if server != NOBODY and leads(world, server, history.node(server, position).current_term):
        role = history.node(server, position).role
        if isinstance(role, Leader) and role.transfer_to:
            says = Answers.hands_over(leader=server_name(server), target=server_name(role.transfer_to))
            return says, [find_transfer(history, position, server, role.transfer_to)]
        return Answers.takes_no_requests(server_name(server)), [find_origin(history, operation)]
    says = Answers.not_the_leader(server_name(server))
    if newest is not None and newest.ended is None:
        return says, [*trace_victory(history, newest), victory_of(history, newest)]
    moments = trace_end(history, newest, newest.ended) if newest and newest.ended else []
    if running := [one for one in world.members() if one.runs]:
        moments += find_missing_majority(history, most_up_to_date(running).id, position)
    return says, moments or [find_origin(history, operation), moment_at(history, position, Moments.no_leader_yet())]


def _explain_value(history: History, read: Operation, server: ServerId, ended: CausalMoment) -> WhyAnswer:
    """Explain a read by the last write of its key that the server had applied."""
    node, key = history.node(server, history.position), read.command.key
    log, last = node.log, read.index or node.last_applied
    written = find_entry(log, lambda command: command.key == key and command.op != "get", last)
    question = Questions.read(client=read.command.client_id, key=key)
    if not written:
        says = Answers.no_value(server=node.name, key=key) if read.result is None else Answers.own_state(node.name)
        return WhyAnswer(question, says, [find_origin(history, read), ended], read)
    says = Answers.last_write(entry=name_entry(log, written), key=key, server=node.name)
    return WhyAnswer(question, says, [*trace_append(history, written, log.term_at(written)), ended], read)


def _explain_duration(history: History, read: Operation, last: int) -> WhyAnswer | None:
    """Explain why a read had to wait for other servers, or did not."""
    if read.read == "local" and read.outcome == "ok" and read.completed_at_us == read.invoked_at_us:
        question = Questions.quick_read(name_request(read.command))
        return WhyAnswer(question, Answers.read_locally(), [find_origin(history, read)], read)
    is_slow = read.command.op == "get" and read.outcome == "ok" and read.completed_at_us > read.invoked_at_us
    if not is_slow or read.read in ("local", "lease") or history.world(last).settings.variant:
        return None
    says = Answers.read_confirmed() if read.read == "index" else Answers.read_logged()
    ended = moment_at(history, last, Events.answered(client=read.command.client_id, server=server_name(read.server)))
    return WhyAnswer(Questions.slow_read(name_request(read.command)), says, [find_origin(history, read), ended], read)


def _explain_write(history: History, operation: Operation, last: int) -> WhyAnswer | None:
    """Explain what has become of the entry that a write had when it ended at `last`, or has while it is pending."""
    command = operation.command
    nodes = sorted((one.node for one in history.world(last).members()), key=lambda node: -node.log.last_term)
    found = next(((node.log, at) for node in nodes if (at := find_entry(node.log, lambda each: each == command))), None)
    if found is None or command.op == "get":
        return None
    log, index = found
    term, newest = log.term_at(index), history.newest_period(history.position)
    if operation.outcome == "ok" and newest and newest.term > term:
        successor = history.node(newest.leader, newest.elected)
        is_missing = index > successor.log.base_index and successor.log.term_at(index) != term
        if is_missing and not find_entry(successor.log, lambda each: each == command):
            entry = name_entry(log, index)
            moments = [*trace_unsafe(history), *trace_overtaking(history, term, index, entry)]
            return WhyAnswer(Questions.write_lost(entry), Answers.elected_without(successor.name), moments, command)
    if history.is_committed(log, index):
        commit = find_commit(history, index, term)
        return commit and explain_commit(history.until(commit[1]), commit[0], log, index)
    # A confirmed write has another entry that is committed, or else an answer about its harm.
    return None if operation.outcome == "ok" else explain_uncommitted(history, log, index)


def _find_invocation(history: History, operation: Operation) -> int:
    client, serial = operation.command.client_id, operation.command.serial_number
    return history.find_start(
        lambda world: client in world.clients and world.clients[client].serial_number >= serial, history.position
    )


def find_origin(history: History, operation: Operation) -> CausalMoment:
    """Return the action that made a request, or else the background load."""
    position = _find_invocation(history, operation)
    if history.step(position).cause.intervention is None:
        return moment_at(history, position, Moments.background_write(), kind="setting")
    return action_at(history, position)
