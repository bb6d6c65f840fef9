"""The questions about a client's request."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from raft_core.analysis.facts.durations import format_time
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.commits import explain_commit, explain_uncommitted, find_commit
from raft_core.analysis.why.elections import find_transfer, trace_end
from raft_core.analysis.why.entries import find_entry, name_entry, trace_append, trace_overtaking, trace_unsafe
from raft_core.analysis.why.faults import find_client_cut
from raft_core.analysis.why.history import History, leads
from raft_core.analysis.why.model import CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import moment_at
from raft_core.analysis.why.texts import Answers, Moments, Questions, Waits, join_sentences
from raft_core.analysis.why.wait_answer import explain_wait, find_invocation, find_origin, trace_leadership, trace_wait
from raft_core.analysis.why.waits import SEPARATIONS, find_wait, find_wait_at
from raft_core.descriptions.table import tell
from raft_core.descriptions.texts import Events
from raft_core.event import ClientCompleted, ClientInvoked, ClientMessageLost, ClientRedirected, ClientRetried
from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.machine import name_request
from raft_core.phrase import Phrase
from raft_core.role import Leader
from raft_core.settings import breaks_rule
from raft_core.sim.client import Operation

MAX_ATTEMPTS: Final = 40
"""The number of a request's attempts that are added up. Each needs two worlds."""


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
        operation, wait = pending, find_wait(history.world(last), pending)
        says, moments = explain_wait(history, operation, wait)
        waits = moment_at(history, last, Moments.still_waits(client), *filter(None, [wait.server]))
        yield WhyAnswer(Questions.waiting(name_request(operation.command)), says, [*moments, waits], operation)
    else:
        return
    yield _explain_write(history, operation, last)
    yield _explain_retries(history, operation, last) or _explain_duration(history, operation, last)
    if operation.to != NOBODY and operation.outcome in ("timeout", "refused"):
        says = Answers.one_target(server_name(operation.to))
        yield WhyAnswer(Questions.not_retried(client), says, [find_origin(history, operation)], operation)
    for step in history.steps(find_invocation(history, operation), last):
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
        says, moments = _explain_attempt(history, operation, server)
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
    """Explain why a client has sent its request again in the last step."""
    before = history.until(history.position - 1)
    world = before.world(before.position)
    if (operation := world.clients[event.client].pending) is None:
        return None
    if operation.server == NOBODY:
        question = Questions.sent_again(event.client)
        says, moments = Waits.backoff_ended(event.client), trace_leadership(before, operation)
    else:
        question = Questions.retried(client=event.client, server=server_name(operation.server))
        says, moments = explain_wait(before, operation, find_wait_at(world, operation.command, operation.server))
    retried = moment_at(history, history.position, tell(event) or says, event.server)
    return WhyAnswer(question, says, [*moments, retried], operation)


def explain_client_loss(history: History, event: ClientMessageLost) -> WhyAnswer:
    """Explain why a request or its reply was lost in the last step."""
    client, name = event.client, server_name(event.server)
    source, target = (client, name) if event.what == "request" else (name, client)
    says, cut = tell(event) or Answers.unknown(), find_client_cut(history, client, event.server)
    moments = [cut, moment_at(history, history.position, says, event.server)]
    return WhyAnswer(Questions.lost(source=source, target=target), says, moments)


def _explain_attempt(history: History, operation: Operation, server: ServerId) -> tuple[Phrase, list[CausalMoment]]:
    """Return why a server had not answered a request that has timed out in the last step."""
    wait = find_wait_at(history.world(history.position), operation.command, server)
    if wait.kind not in SEPARATIONS and (end := _trace_lost_leadership(history, operation, history.position)):
        return Answers.leader_ended_first(server_name(server)), end
    return explain_wait(history, operation, wait)


def _explain_retries(history: History, operation: Operation, last: int) -> WhyAnswer | None:
    """Explain where the time went of a request that was answered at `last`, after its client had tried again."""
    if operation.outcome != "ok" or not operation.retries:
        return None
    client, world = operation.command.client_id, history.world(last)
    waited_us: Counter[ServerId] = Counter()
    causes: dict[ServerId, list[CausalMoment]] = {}
    ended = last
    for _ in range(MAX_ATTEMPTS):
        attempt = history.world(ended - 1).clients.get(client)
        if attempt is None or (pending := attempt.pending) is None or pending.command != operation.command:
            break
        began, asked = pending.attempt_at_position, pending.server
        # Unless a timer has ended the last attempt, it is the one that was answered.
        if ended < last or find_event(history.step(last), ClientRetried) is not None:
            waited_us[asked] += history.world(ended).time_us - history.world(began).time_us
            if asked not in causes:
                before = history.until(ended - 1)
                then = before.world(before.position)
                wait = find_wait_at(then, pending.command, asked) if asked else find_wait(then, pending)
                causes[asked] = trace_wait(before, pending, wait)
        ended = began
    else:
        return None
    parts = [
        Waits.waited_for(client=client, server=server_name(server), time=format_time(time_us))
        if server != NOBODY
        else Waits.searched(client=client, time=format_time(time_us))
        for server, time_us in reversed(waited_us.items())
    ]
    time = format_time(world.time_us - operation.invoked_at_us)
    if rest_us := world.time_us - operation.invoked_at_us - waited_us.total():
        parts.append(Waits.last_attempt(format_time(rest_us)))
    ends = (each for each in history.step(last).events if isinstance(each, ClientCompleted) and each.client == client)
    answered = moment_at(history, last, tell(next(ends)) or Answers.unknown(), operation.server)
    moments = [moment for found in causes.values() for moment in found] or [find_origin(history, operation)]
    question = Questions.slow(request=name_request(operation.command), time=time)
    return WhyAnswer(question, join_sentences(parts), [*moments, answered], operation)


def _trace_lost_leadership(history: History, operation: Operation, position: int) -> list[CausalMoment]:
    """Return why the server that was asked last has stopped leading between the request and a position, if it has."""
    server, asked = operation.server, min(operation.attempt_at_position, position)
    period = history.period_of(history.node(server, asked).current_term)
    if period and period.leader == server and period.ended and asked < period.ended <= position:
        return trace_end(history, period, period.ended)
    return []


def _trace_leadership(history: History, operation: Operation, server: ServerId) -> tuple[Phrase, list[CausalMoment]]:
    """Return why a server takes no request: another one leads, or none, or it is handing its leadership over."""
    position = history.position
    world = history.world(position)
    if leads(world, server, history.node(server, position).current_term):
        role = history.node(server, position).role
        if isinstance(role, Leader) and role.transfer_to:
            says = Answers.hands_over(leader=server_name(server), target=server_name(role.transfer_to))
            return says, [find_transfer(history, position, server, role.transfer_to)]
        return Answers.takes_no_requests(server_name(server)), [find_origin(history, operation)]
    return Answers.not_the_leader(server_name(server)), trace_leadership(history, operation)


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
    if not is_slow or read.read in ("local", "lease") or breaks_rule(history.world(last).settings):
        return None
    first = find_wait_at(history.world(find_invocation(history, read)), read.command, read.server)
    says = Answers.read_confirmed() if read.read == "index" else Answers.read_logged()
    if first.kind in ("own_entry", "own_commit"):
        says = Waits.waited_for_own_term(server_name(first.server))
    elif first.kind in ("paused", "blocked"):
        says = Waits.waited_for_server(server_name(first.server))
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
