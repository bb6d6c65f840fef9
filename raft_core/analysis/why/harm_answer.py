"""The answer about a harm: the decisions that caused it, and the actions without which it does not happen."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Final

from raft_core.analysis.facts.action_sentences import name_variants
from raft_core.analysis.facts.reach import count
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.status.model import WrongAnswer
from raft_core.analysis.status.severity import is_unsafe
from raft_core.analysis.why.commits import find_commit
from raft_core.analysis.why.conditions import Reruns
from raft_core.analysis.why.decision import DecisionSearch
from raft_core.analysis.why.elections import find_transfer, trace_term, trace_variant
from raft_core.analysis.why.entries import list_holders, name_entry, trace_append, trace_lack
from raft_core.analysis.why.faults import find_cut, find_stop, find_stopped_disk
from raft_core.analysis.why.harm_texts import Causes, Harmed, HarmQuestions
from raft_core.analysis.why.harms import LOST, find_operation, harm_of
from raft_core.analysis.why.history import History, SearchLimitError
from raft_core.analysis.why.model import CausalMoment, Harm, WhyAnswer
from raft_core.analysis.why.moments import (
    action_at,
    evidence_ends,
    explain_departure,
    moment_at,
    victory_of,
)
from raft_core.analysis.why.texts import Moments, Questions
from raft_core.analysis.why.wait_answer import find_origin
from raft_core.analysis.work import SharedWork, Work
from raft_core.check import Finding
from raft_core.check.texts import Found
from raft_core.ids import ServerId, server_name, server_names, server_number
from raft_core.machine import in_short, name_request
from raft_core.node import Node
from raft_core.phrase import Phrase, Phrases, translatable
from raft_core.role import Leader
from raft_core.sim.intervention import ChangeClock, ChangeDisk, DelayMessage, DuplicateMessage, ForceNewCluster, Wipe
from raft_core.sim.world import World

MAX_ACTIONS: Final = 4
"""The number of actions that are listed although the limit on work did not allow a run without them."""
MAX_EVENTS: Final = 3
MAX_CONSEQUENCES: Final = 2
MAX_CHAIN_LENGTH: Final = 12
ASSUMPTIONS: Final = {Wipe: Causes.lost_disk, ForceNewCluster: Causes.forced, ChangeClock: Causes.clock}


def explain_harm(run: Run, harm: Harm) -> Work[WhyAnswer | None]:
    """Explain a harm. Return None only for a stall that no changed rule has caused."""
    work = _find_causes(run, harm)
    return work if harm.is_stall and not harm.finding else run.cache.setdefault(harm, SharedWork(work)).join()


def _find_causes(run: Run, harm: Harm) -> Work[WhyAnswer | None]:
    # A write that a leader lacks has the cause of that violation, so that both questions lead to one decision.
    root = harm_of(run, harm.finding) if harm.finding and harm.is_confirmed_write else harm
    history, reruns = History(run, harm.position), Reruns(run, harm.position)
    search, decision = DecisionSearch(reruns, root), None
    question, last = _describe_harm(history, harm)
    request = find_operation(history.world(harm.position), harm.wrong) if harm.wrong else None
    if request is not None and request.read == "local":
        says = Causes.local_read(server_name(request.server))
        cause = replace(find_origin(history, request), servers=(request.server,))
    elif decision := (yield from search.find_decision()):
        says, cause = explain_departure(history, decision)
    elif harm.is_stall and harm.finding is None:
        return None
    elif (record := (yield from search.find_assumption())) and isinstance(
        action := record.intervention, (Wipe, ForceNewCluster, ChangeClock)
    ):
        says = ASSUMPTIONS[type(action)](server_name(action.server))
        cause = action_at(history, record.position, action.server)
    else:
        says, cause = Causes.unknown(), evidence_ends(history, harm.position, *last.servers)
    causes = [cause]
    for name in (yield from reruns.list_needed_rules(harm, decision.variants)) if decision else ():
        if other := (yield from DecisionSearch(reruns, harm, (name,)).find_decision()):
            also, moment = explain_departure(history, other)
            causes.append(moment)
        else:
            also = Causes.rule_needed(name_variants([name]))
        says = Causes.also(first=says, second=also)
    moments = yield from _list_moments(history, reruns, harm, causes, last)
    return WhyAnswer(question, says, moments, harm, cause.position)


def _list_moments(
    history: History, reruns: Reruns, harm: Harm, causes: list[CausalMoment], last: CausalMoment
) -> Work[list[CausalMoment]]:
    """Return the causes, the harm, the events between and the needed actions, in the order in which they happened."""
    traced = yield from history.search(lambda: list(_until_limit(_trace_setup(history, harm, causes[0], last))))
    events = [moment for moment in traced if moment.kind == "event"]
    events += _list_consequences(history, min(each.position for each in causes), events)
    actions: dict[int, CausalMoment] = {}
    for moment in (*causes, *traced):
        if moment.directive:
            actions.setdefault(moment.position, moment)
    needed = yield from reruns.judge_actions(harm)
    origins = [moment for position, moment in actions.items() if position not in needed][:MAX_ACTIONS]
    origins += [actions.get(position) or action_at(history, position) for position in needed if needed[position]]
    if not origins:
        settings = [moment for moment in traced if moment.kind == "setting"]
        origins = settings[:1] or (trace_variant(history, causes[0].position) if causes[0].instead else [])
    return sorted(dict.fromkeys([*origins, *causes, *events, last]), key=lambda moment: moment.position)


def _until_limit(moments: Iterator[CausalMoment]) -> Iterator[CausalMoment]:
    """Yield moments until the search gives up. A cause is reported even if the actions before it lie too far back."""
    with suppress(SearchLimitError):
        yield from moments


def _describe_harm(history: History, harm: Harm) -> tuple[Phrase, CausalMoment]:
    """Return the question about a harm, and the moment at which it was done."""
    position, command = harm.position, harm.command
    if harm.wrong is not None:
        return _describe_wrong_answer(history, harm.wrong)
    if finding := harm.finding:
        return _describe_violation(history, harm, finding)
    if command is not None:
        return Questions.waiting(name_request(command)), moment_at(
            history, position, Moments.still_waits(command.client_id)
        )
    committed = history.status.committed_index_at(position)
    says = Harmed.stalled(committed) if committed else Harmed.stalled_at_start()
    return Questions.stall(), moment_at(history, position, says)


def _describe_violation(history: History, harm: Harm, finding: Finding) -> tuple[Phrase, CausalMoment]:
    question, says, command = getattr(HarmQuestions, finding.property)(), translatable(finding.says), harm.command
    if command is not None and harm.is_confirmed_write:
        question, leader = Questions.write_lost(in_short(command)), server_name(finding.servers[0])
        says = Harmed.lost(client=command.client_id, entry=in_short(command), servers=leader)
    elif command is not None and finding.property == "linearizability":
        question = HarmQuestions.impossible(client=command.client_id, request=name_request(command))
    elif says.key == Found.commit_index_too_low.key:
        question = HarmQuestions.late_commit(says.values["server"])
    elif finding.property == "election_safety" and not is_unsafe(finding):
        # A leader without a majority violates Election Safety even if it has no rival.
        question = HarmQuestions.leader_term()
    return question, moment_at(history, harm.position, says, *finding.servers)


def _describe_wrong_answer(history: History, wrong: WrongAnswer) -> tuple[Phrase, CausalMoment]:
    request = find_operation(history.world(history.position), wrong)
    client, entry, servers = wrong.client, in_short(request.command), list(map(server_number, wrong.servers))
    asked = name_request(request.command)
    if wrong.kind in LOST:
        members = history.world(history.position).members()
        servers = [each.id for each in members if each.node.name not in wrong.holders]
        question, says = (
            Questions.write_lost(entry),
            Harmed.lost(client=client, entry=entry, servers=server_names(servers)),
        )
    elif wrong.kind == "twice":
        question, says = HarmQuestions.twice(asked), Harmed.twice(request=asked, servers=server_names(servers))
    elif wrong.kind == "denied":
        question, says = (
            HarmQuestions.denied(asked),
            Harmed.denied(client=client, request=asked, index=wrong.indices[0]),
        )
    else:
        question = Questions.stale(client) if wrong.kind == "stale" else HarmQuestions.contradicted(request.command.key)
        value, servers = Phrases.none() if request.result is None else str(request.result), [request.server]
        says = Harmed.read(client=client, key=request.command.key, value=value, server=server_name(request.server))
    return question, moment_at(history, history.position, says, *servers)


def _trace_setup(history: History, harm: Harm, cause: CausalMoment, last: CausalMoment) -> Iterator[CausalMoment]:
    """Yield the moments that made a harm possible, the most telling first."""
    if harm.index:
        yield from _trace_entry(history, harm.index, last.servers)
    elif harm.wrong and harm.wrong.missed:
        yield from _trace_missed_write(history, harm.wrong.missed.index, last.servers[0])
    elif harm.wrong and harm.wrong.kind == "twice":
        for index in harm.wrong.indices:
            yield from trace_append(history, index, history.committed_log.term_at(index))
    elif harm.wrong and harm.wrong.kind == "denied":
        yield find_origin(history, find_operation(history.world(history.position), harm.wrong))
    yield from _trace_trigger(history, cause.position)
    for server in cause.servers:
        if (crashed := history.find_last_crash(server)) > cause.position:
            yield action_at(history, crashed, server)
    for moment in (cause, last):
        for server in moment.servers:
            yield from _trace_faults(history, server, moment.position)
    if not harm.index and not harm.is_stall:
        yield from _trace_trigger(history, last.position)
    for server in (*cause.servers, *last.servers):
        if (term := history.node(server, history.position).current_term) > 1:
            yield from _only_actions(trace_term(history, server, term - 1, history.position))


def _list_consequences(history: History, cause: int, events: list[CausalMoment]) -> list[CausalMoment]:
    """Return the first violation of each property since the position of a cause, in steps that have no moment yet."""
    told, first = {moment.position for moment in events}, dict[str, Finding]()
    for each in history.run.checks.findings:
        # A write that is not on disk makes no difference unless its server crashes.
        is_idle = each.property == "durability" and history.find_last_crash(each.servers[0]) < each.position
        if cause < each.position < history.position and each.position not in told and not is_idle:
            told.add(each.position)
            first.setdefault(each.property, each)
    chosen = list(first.values())[: min(MAX_CONSEQUENCES, max(0, MAX_EVENTS - len(events)))]
    return [moment_at(history, each.position, translatable(each.says), *each.servers) for each in chosen]


def _trace_entry(history: History, index: int, servers: tuple[ServerId, ...]) -> Iterator[CausalMoment]:
    """Yield where an entry was when it was committed, and why a server that leads, or could, lacks it."""
    term, entry = history.committed_log.term_at(index), name_entry(history.committed_log, index)
    if (commit := find_commit(history, index, term)) is None:
        return
    (leader, committed), newest = commit, history.newest_period(history.position)
    world = history.world(committed)
    if holders := list_holders(world, index, term, entry):
        says = Harmed.committed(leader=server_name(leader), entry=entry, servers=server_names(holders))
        yield moment_at(history, committed, says, *holders, index=index)
    lacking = [each for each in world.members() if each.id not in holders and each.node.log.base_index < index]
    winner = next((each for each in lacking if newest and each.id == newest.leader), None)
    if winner and newest and committed < newest.elected < history.position:
        log = history.node(winner.id, newest.elected).log
        if log.base_index < index and log.term_at(index) != term:
            says = Moments.elected_without(leader=winner.node.name, entry=entry)
            yield replace(victory_of(history, newest), says=says)
    rivals = [each for each in lacking if each.node.log.term_at(index) > term]
    rival = next((each for each in rivals if _could_win(world, each.node)), None)
    if rival is not None:
        says = Harmed.rival(server=rival.node.name, term=rival.node.log.term_at(index), index=index, entry=entry)
        yield moment_at(history, committed, says, rival.id, index=index)
        yield from _only_actions(trace_append(history, index, rival.node.log.term_at(index)))
    if holders and (server := winner or rival or next((each for each in lacking if each.id in servers), None)):
        yield from _only_actions(trace_lack(history, server.id, holders[0], committed, index))


def _could_win(world: World, candidate: Node) -> bool:
    """Return whether a quorum would accept a server's log (5.4.1)."""
    ends = {each.id: (each.node.log.last_term, each.node.log.last_index) for each in world.members()}
    return count(world, candidate, [server for server, end in ends.items() if end <= ends[candidate.id]]).is_reached


def _trace_missed_write(history: History, index: int, reader: ServerId) -> Iterator[CausalMoment]:
    """Yield the write that a read has missed, and how far the server that answered had got with it."""
    yield from _trace_entry(history, index, (reader,))
    node, log = history.node(reader, history.position), history.committed_log
    if node.commit_index < index <= node.log.last_index and history.is_committed(node.log, index):
        says = Harmed.unaware(server=node.name, entry=name_entry(log, index))
        yield moment_at(history, history.position, says, reader, index=index)


def _trace_trigger(history: History, position: int) -> Iterator[CausalMoment]:
    """Yield the action from which a chain of messages and disk writes led to a step, and those that held it up."""
    for _ in range(MAX_CHAIN_LENGTH):
        cause = history.step(position).cause
        if cause.intervention is not None:
            yield action_at(history, position, *filter(None, [cause.server]))
            return
        if cause.timer or not 0 < cause.position < position:
            return
        for record in history.records:
            action = record.intervention
            is_meanwhile = cause.flight and cause.position <= record.position < position
            if is_meanwhile and isinstance(action, (DelayMessage, DuplicateMessage)) and action.target == cause.server:
                yield action_at(history, record.position, cause.server)
        position = cause.position


def _trace_faults(history: History, server: ServerId, position: int) -> Iterator[CausalMoment]:
    """Yield the faults that a server is under at a position, and those that keep the others from it."""
    for record in reversed(history.records):
        action = record.intervention
        if record.position <= position and isinstance(action, (ChangeDisk, ChangeClock)) and action.server == server:
            yield action_at(history, record.position, server)
            break
    role = history.node(server, position).role
    if isinstance(role, Leader) and role.leases_void:
        yield find_transfer(history, position)
    for other in history.world(position).members():
        yield from (
            find_cut(history, server, other.id, position)
            or find_cut(history, other.id, server, position)
            or find_stop(history, other.id, position)
            or find_stopped_disk(history, other.id, position)
        )


def _only_actions(moments: list[CausalMoment]) -> Iterator[CausalMoment]:
    return (moment for moment in moments if moment.directive)
