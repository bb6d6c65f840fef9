"""The causes of an entry in a log, of its absence and of its deletion."""

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.departures import describe_departures
from raft_core.analysis.why.elections import trace_end, trace_term, trace_variant, trace_victory
from raft_core.analysis.why.faults import find_heal, find_obstacles
from raft_core.analysis.why.history import History, LeaderPeriod
from raft_core.analysis.why.model import CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import action_at, evidence_ends, explain_departure, moment_at, victory_of
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.descriptions.table import tell
from raft_core.event import EntriesRejected, EntriesTruncated, ServerAdded
from raft_core.ids import ServerId, server_name, server_names
from raft_core.log import ABSENT, COMMAND, Log
from raft_core.machine import Command, in_short
from raft_core.messages import AppendEntries
from raft_core.phrase import Phrase
from raft_core.rules.objections import Objections
from raft_core.sim.intervention import ChangeMembership, ForceNewCluster, InvokeClient, Wipe
from raft_core.sim.setup import seeded_entry
from raft_core.sim.world import World

MAX_ENTRIES_READ: Final = 1_000


def command_at(log: Log, index: int) -> Command | None:
    """Return the command of an entry, if the log has the entry and it has one."""
    data = log.entry(index).data if log.base_index < index <= log.last_index else None
    return data if isinstance(data, Command) else None


def find_entry(
    log: Log, matches: Callable[[Command], bool], last: int | None = None, limit: int | None = MAX_ENTRIES_READ
) -> int:
    """Return the highest index up to `last` whose command matches, or 0 if none of the last `limit` does."""
    last = log.last_index if last is None else min(last, log.last_index)
    indices = range(last, max(log.base_index, last - (limit or last)), -1)
    return next((index for index in indices if (command := command_at(log, index)) and matches(command)), 0)


def name_entry(log: Log, index: int) -> str:
    """Return an entry's command, or its index if it has none or only fills a starting state."""
    command = command_at(log, index)
    is_shown = command != seeded_entry(index, log.term_at(index)).data
    return in_short(command) if command and is_shown else Moments.entry(index)


def trace_lack(
    history: History, server: ServerId, holder: ServerId, position: int, index: int = 0
) -> list[CausalMoment]:
    """Return why a server lacks an entry that another one has at a position, by default the first."""
    own, other = history.node(server, position).log, history.node(holder, position).log
    indices = range(max(own.base_index, min(own.last_index, other.base_index)) + 1, other.last_index + 1)
    differing = (each for each in indices if each > own.last_index or own.term_at(each) != other.term_at(each))
    if not (index := index or next(differing, 0)):
        return [evidence_ends(history, position, server, holder)]
    lacks = Moments.lacks(server=server_name(server), entry=name_entry(other, index), holder=server_name(holder))
    if own.base_index < index <= own.last_index:
        lacks = Moments.differs(index=index, server=server_name(server), holder=server_name(holder))
    last = moment_at(history, position, lacks, server, holder, index=index)
    # A snapshot has only the term of its last entry.
    known = max(index, other.base_index)
    author = find_author(history, known, other.term_at(known))
    appended = find_append(history, author, index) if author else 0
    if emptied := _find_empty_start(history, server, appended, position):
        return [action_at(history, emptied, server), last]
    if author is None:
        return [_without_author(history, known, other.term_at(known), position), last]
    return [*_trace_missed(history, author, server, appended, position), last]


def list_deleted(history: History, event: EntriesTruncated) -> list[int]:
    """Return the indices of the commands that a follower has deleted in the last step, or else the first index."""
    before = history.node(event.server, history.position - 1).log
    indices = range(event.first_index, event.last_index + 1)
    return [index for index in indices if before.entry(index).kind == COMMAND] or [event.first_index]


def explain_deletion(history: History, event: EntriesTruncated, index: int) -> WhyAnswer:
    """Explain why a follower has deleted an entry in the last step."""
    position, server = history.position, event.server
    before = history.node(server, position - 1).log
    entry, term, name = name_entry(before, index), before.term_at(index), server_name(server)
    question = Questions.deleted(server=name, entry=entry)
    flight = history.step(position).cause.flight
    after = history.node(server, position).log
    is_conflict = after.term_at(event.first_index) not in (ABSENT, before.term_at(event.first_index))
    is_replaced = is_conflict and flight is not None and isinstance(flight.message, AppendEntries)
    if not is_replaced and (departures := describe_departures(history.run, position)):
        says, decision = explain_departure(history, departures[0])
        return WhyAnswer(question, says, [*trace_variant(history, position), decision])
    if flight is None:
        return WhyAnswer(question, Answers.unknown(), [evidence_ends(history, position, server)])
    sender = flight.message.source
    says = Answers.replaced(leader=server_name(sender), index=event.first_index)
    command = command_at(before, index)
    theirs = history.node(sender, position).log
    twin = find_entry(theirs, lambda each: each == command) if command and command.client_id else 0
    if twin and theirs.term_at(twin) > term:
        says = Answers.replaced_by_twin(leader=server_name(sender), index=event.first_index, entry=entry)
    elif index > event.first_index:
        says = Answers.replaced_after(index=event.first_index, leader=server_name(sender))
    moments = trace_overtaking(history, term, index, entry)
    since = max(moment.position for moment in moments)
    replaced = Moments.replaced(server=name, leader=server_name(sender), index=event.first_index)
    last = moment_at(history, position, replaced, server, sender, index=event.first_index)
    moments += find_heal(history, sender, server, since, position) or [last]
    if history.is_committed(before, index):
        moments += trace_unsafe(history)
        says = Answers.replaced_although_committed(leader=server_name(sender), index=event.first_index)
    return WhyAnswer(question, says, moments)


def explain_rejection(history: History, event: EntriesRejected) -> WhyAnswer | None:
    """Explain why a server has refused an AppendEntries request in the last step."""
    position, server, says = history.position, event.server, getattr(event, "objection", None)
    if not isinstance(says, Phrase):
        return None
    if says.key == Objections.old_term.key:
        moments = trace_term(history, server, history.node(server, position).current_term - 1, position)
    else:
        moments = trace_lack(history, server, event.leader, position)
    question = Questions.rejected(server=server_name(server), leader=server_name(event.leader))
    return WhyAnswer(
        question, says, [*moments, moment_at(history, position, tell(event) or says, server, event.leader)]
    )


def trace_unsafe(history: History) -> list[CausalMoment]:
    """Return the ways in which the run has left Raft, which alone can lose a committed entry."""
    actions = [each.position for each in history.records if isinstance(each.intervention, (Wipe, ForceNewCluster))]
    return [*trace_variant(history, history.position), *(action_at(history, at) for at in actions[-1:])]


def trace_append(history: History, index: int, term: int) -> list[CausalMoment]:
    """Return the request or the election because of which a leader appended an entry."""
    if (period := find_author(history, index, term)) is None:
        return [_without_author(history, index, term, history.position)]
    appended = find_append(history, period, index)
    log = history.node(period.leader, appended).log
    says = Moments.appended(leader=server_name(period.leader), entry=name_entry(log, index))
    last = moment_at(history, appended, says, period.leader, index=index)
    if appended == period.elected:
        return [*trace_victory(history, period), last]
    data = log.entry(index).data if index > log.base_index else None
    for record in reversed(history.records):
        action = record.intervention
        is_request = isinstance(action, InvokeClient) and isinstance(data, Command) and action.client == data.client_id
        is_change = isinstance(action, ChangeMembership) and not isinstance(data, Command)
        if record.position <= appended and (is_request or is_change):
            return [action_at(history, record.position, period.leader), last]
    return [moment_at(history, appended, Moments.background_write(), period.leader, kind="setting"), last]


def trace_overtaking(history: History, term: int, index: int, entry: str) -> list[CausalMoment]:
    """Return how a leader was elected that lacks an entry."""
    author = find_author(history, index, term)
    successor = history.next_period(term)
    while successor and history.node(successor.leader, successor.elected).log.term_at(index) == term:
        successor = history.next_period(successor.term)
    if author is None or successor is None:
        return [_without_author(history, index, term, history.position - 1)]
    appended = find_append(history, author, index)
    lacking = Moments.elected_without(leader=server_name(successor.leader), entry=entry)
    if appended > successor.elected:
        late = Moments.appended_late(leader=server_name(author.leader), entry=entry)
        unaware = find_obstacles(history, successor.leader, author.leader, successor.elected, appended)
        return [
            *(unaware or trace_victory(history, successor)),
            victory_of(history, successor),
            moment_at(history, appended, late, author.leader, index=index),
        ]
    spread = max(appended, min(successor.elected, author.ended or successor.elected) - 1)
    holders = list_holders(history.world(spread), index, term, entry)
    is_minority = 2 * len(holders) <= len(history.world(spread).members())
    copies = (Moments.only_on if is_minority else Moments.stored)(entry=entry, servers=server_names(holders))
    return [
        *_trace_missed(history, author, successor.leader, appended, successor.elected),
        moment_at(history, spread, copies, *holders, index=index),
        replace(victory_of(history, successor), says=lacking),
    ]


def _trace_missed(
    history: History, author: LeaderPeriod, server: ServerId, appended: int, position: int
) -> list[CausalMoment]:
    """Return why the entry that a leader appended had not reached a server by a position."""
    ended = author.ended if author.ended is not None and author.ended <= position else None
    last = max(appended, (ended or position + 1) - 1)
    if server != author.leader and (obstacles := find_obstacles(history, author.leader, server, appended, last)):
        return obstacles
    if ended is not None:
        return trace_end(history, author, ended)
    says = Moments.on_its_way(leader=server_name(author.leader), server=server_name(server))
    world = history.world(appended)
    link = world.network.link(author.leader, server)
    low, high = link.effective_settings(world.settings)[0] if link else world.settings.latency
    return [moment_at(history, appended, says, author.leader, server, kind="draw" if low < high else "setting")]


def find_author(history: History, index: int, term: int) -> LeaderPeriod | None:
    """Return the period in which an entry was appended. Under a changed rule, a term can have a second leader."""
    for period in history.list_periods(term):
        log = history.node(period.leader, history.position if period.ended is None else period.ended - 1).log
        if index <= log.base_index or log.term_at(index) == term:
            return period
    return None


def _without_author(history: History, index: int, term: int, position: int) -> CausalMoment:
    """Return the set-up if it contains an entry, and otherwise the end of the evidence."""
    holders = list_holders(history.world(0), index, term)
    return action_at(history, 0, *holders) if holders else evidence_ends(history, position)


def find_append(history: History, period: LeaderPeriod, index: int) -> int:
    """Return the position at which a leader's log first reached an index."""
    last = history.position if period.ended is None else period.ended - 1
    return history.find_start(
        lambda world: world.server(period.leader).node.log.last_index >= index, last, period.elected
    )


def _find_empty_start(history: History, server: ServerId, first: int, last: int) -> int:
    """Return the position at which a server was created or lost its disk between two positions, or 0."""
    for record in reversed(history.records):
        if first <= record.position <= last and record.intervention is not None:
            is_wipe = isinstance(record.intervention, Wipe) and record.intervention.server == server
            is_change = isinstance(record.intervention, ChangeMembership)
            added = find_event(history.step(record.position), ServerAdded, server) if is_change else None
            if is_wipe or added is not None:
                return record.position
    return 0


def list_holders(world: World, index: int, term: int, entry: str = "") -> list[ServerId]:
    """Return the servers whose logs have an entry. Its name tells apart those of two leaders in the same term."""
    logs = {server.id: server.node.log for server in world.members() if server.node.log.term_at(index) == term}
    is_command = entry not in ("", Moments.entry(index))
    return [
        server
        for server, log in logs.items()
        if not is_command or index <= log.base_index or name_entry(log, index) == entry
    ]
