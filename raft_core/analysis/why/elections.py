"""Why a server stands for election, wins or loses, and why a leader's time ends."""

from dataclasses import replace
from typing import Final

from raft_core.analysis.facts.action_sentences import name_variants
from raft_core.analysis.facts.durations import election_timeout_of, format_time
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.faults import (
    find_heal,
    find_missing_majority,
    find_obstacles,
    find_removal,
    find_unanswered,
)
from raft_core.analysis.why.history import History, LeaderPeriod, is_leader
from raft_core.analysis.why.model import CausalMoment
from raft_core.analysis.why.moments import action_at, evidence_ends, moment_at, victory_of
from raft_core.analysis.why.texts import Answers, Moments, join_sentences
from raft_core.descriptions.table import tell
from raft_core.descriptions.texts import Events
from raft_core.event import ElectionStarted, PreVoteStarted, SteppedDown
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.messages import PreVoteReply, TimeoutNow
from raft_core.phrase import Phrase
from raft_core.protocol.reasons import Because
from raft_core.sim.intervention import ChangeClock, SetSetting, TransferLeadership
from raft_core.sim.step import BY_TIMER
from raft_core.sim.world import World

MAX_DEPTH: Final = 6
"""The number of leaders that an explanation goes back through."""


def trace_election(
    history: History, server: ServerId, position: int, depth: int = 0
) -> tuple[Phrase, list[CausalMoment]]:
    """Return why a server began to ask for votes or pre-votes at a position, and the moments before that."""
    step, name = history.step(position), server_name(server)
    message = step.cause.flight.message if step.cause.flight is not None else None
    if isinstance(message, PreVoteReply):
        began = history.node(server, position - 1).timer_armed_at_position
        asks = (each.position for each in history.steps(began, position) if find_event(each, PreVoteStarted, server))
        if asked := max(asks, default=0):
            return trace_election(history, server, asked, depth)
    elif isinstance(message, TimeoutNow):
        return Answers.handed_over(server_name(message.source)), [find_transfer(history, position, server)]
    elif step.cause.intervention is not None:
        return Answers.timer_by_hand(name), [action_at(history, position, server)]
    elif step.cause.kind == BY_TIMER and depth < MAX_DEPTH:
        return _trace_timeout(history, server, step.cause.position, position, depth)
    return Answers.unknown(), [evidence_ends(history, position, server)]


def find_transfer(history: History, position: int, *servers: ServerId) -> CausalMoment:
    """Return the latest request for a transfer of leadership up to a position."""
    requests = (each.position for each in history.records if isinstance(each.intervention, TransferLeadership))
    return action_at(history, max((at for at in requests if at <= position), default=0), *servers)


def candidacy_at(history: History, server: ServerId, position: int) -> list[CausalMoment]:
    """Return the moment at which a server asks for votes or pre-votes."""
    step = history.step(position)
    event = find_event(step, ElectionStarted, server) or find_event(step, PreVoteStarted, server)
    says = tell(event) if event else None
    return [replace(moment_at(history, position, says, server), has_why=True)] if says else []


def list_candidates(world: World, term: int) -> list[ServerId]:
    """Return the servers that are in a term and have voted for themselves in it."""
    return [one.id for one in world.members() if (one.node.current_term, one.node.voted_for) == (term, one.id)]


def trace_term(history: History, server: ServerId, term: int, position: int, depth: int = 0) -> list[CausalMoment]:
    """Return the moments up to the election that first took a server above a term."""
    candidate, stood = history.find_candidate(server, term, position)
    if candidate != NOBODY:
        return [*trace_election(history, candidate, stood, depth + 1)[1], *candidacy_at(history, candidate, stood)]
    is_given = stood == 0 or history.step(stood).cause.intervention is not None
    return [action_at(history, stood, server) if is_given else evidence_ends(history, stood, server)]


def trace_victory(history: History, period: LeaderPeriod, depth: int = 0) -> list[CausalMoment]:
    """Return the moments before a leader won its election."""
    return trace_term(history, period.leader, period.term - 1, period.elected, depth)


def trace_end(history: History, period: LeaderPeriod, position: int, depth: int = 0) -> list[CausalMoment]:
    """Return the moments up to and including the end of a leader's period, which is at `position`."""
    step, leader = history.step(position), period.leader
    event = find_event(step, SteppedDown, leader)
    if event is None or event.reason == Because.forced():
        is_by_hand = step.cause.intervention is not None
        return [action_at(history, position, leader) if is_by_hand else evidence_ends(history, position, leader)]
    if event.reason == Because.no_quorum_heard():
        began_us = step.time_us - history.world(position).settings.election_timeout[1]
        began = history.find_start(lambda world: world.time_us >= began_us, position, period.elected)
        causes = find_unanswered(history, leader, began, position - 1)
    elif history.node(leader, position).current_term > period.term:
        causes = trace_term(history, leader, period.term, position, depth)
        # The first election has the cause, but the leader may have heard only of a later one.
        if (seen := history.node(leader, position).current_term) > period.term + 1:
            candidate, stood = history.find_candidate(leader, seen - 1, position)
            if candidate != NOBODY:
                causes = [*(each for each in causes if each.kind != "event"), *candidacy_at(history, candidate, stood)]
        if (flight := step.cause.flight) is not None:
            since = max(moment.position for moment in causes)
            causes += find_heal(history, flight.message.source, leader, since, position)
    else:
        causes = find_removal(history, leader, leader, position) or trace_variant(history, position)
    says = Events.stepped_down(server=server_name(leader), reason=event.reason)
    end = replace(moment_at(history, position, says, leader), has_why=True)
    return [*(causes or [evidence_ends(history, position, leader)]), end]


def trace_variant(history: History, position: int) -> list[CausalMoment]:
    """Return the change of rules that is in force at a position, if there is one."""
    variant = history.world(position).settings.variant
    if not variant:
        return []
    if at := history.find_action((SetSetting,), lambda world: world.settings.variant == variant, position):
        return [action_at(history, at)]
    return [moment_at(history, 0, Moments.variant(name_variants(variant)), kind="setting")]


def _trace_timeout(
    history: History, server: ServerId, armed: int, position: int, depth: int
) -> tuple[Phrase, list[CausalMoment]]:
    """Return why no heartbeat restarted a server's election timer between two positions."""
    node, newest = history.node(server, position - 1), history.newest_period(position)
    if newest is None:
        drawn = _trace_duration(history, server, armed)
        failures = _trace_failures(history, server, 0, armed, position)
        moments = failures if len(failures) > 1 else [drawn, *failures]
        return _with_clocks(history, server, position, Answers.no_leader_yet(node.name), moments)
    is_new = newest.elected > armed and (newest.ended is None or newest.ended > position)
    if is_new and not find_obstacles(history, newest.leader, server, newest.elected, position - 1):
        says = Answers.heartbeat_on_its_way(leader=server_name(newest.leader), server=node.name)
        return says, [*trace_victory(history, newest, depth + 1), victory_of(history, newest)]
    moments = _trace_silence(history, newest, server, armed, position, depth)
    followed = history.period_of(node.current_term)
    if followed and followed.term < newest.term and followed.leader != server:
        moments += _trace_silence(history, followed, server, armed, position, depth)
    moments += _trace_failures(history, server, newest.term, armed, position)
    if not any(moment.kind != "event" for moment in moments):
        moments.append(evidence_ends(history, armed, server))
    if newest.leader == server:
        return Answers.led_itself(node.name), moments
    if (
        newest.ended is not None
        and newest.ended < position
        and not is_leader(history.world(position - 1), newest.leader)
    ):
        says = Answers.leader_gone(leader=server_name(newest.leader), server=node.name)
        return _with_clocks(history, server, position, says, moments)
    waited = format_time(history.world(position).time_us - node.timer_armed_at_us)
    return Answers.leader_unheard(leader=server_name(newest.leader), server=node.name, time=waited), moments


def _with_clocks(
    history: History, server: ServerId, position: int, says: Phrase, moments: list[CausalMoment]
) -> tuple[Phrase, list[CausalMoment]]:
    """Add the clocks that made a server the first to time out at a position, if they did."""
    world = history.world(position)
    if not (slower := _list_slower_clocks(world, server)):
        return says, moments
    changed = [each for each in (server, *slower) if world.server(each).clock_percent != 100]
    clocks = [_find_clock(history, each, position) for each in changed]
    faster = Answers.faster_clock(server=server_name(server), servers=server_names(slower))
    return join_sentences([says, faster]), [*clocks, *moments]


def _list_slower_clocks(world: World, server: ServerId) -> list[ServerId]:
    """Return the voters whose clocks are so much slower than a server's that it is likely to time out before them."""
    own = world.server(server)
    rivals = [
        one for one in world.members() if one.runs and one.id != server and one.node.configuration.is_voter(one.id)
    ]
    longest_us = election_timeout_of(world, own)[1]
    slower = [
        one.id
        for one in rivals
        if one.clock_percent < own.clock_percent and longest_us <= sum(election_timeout_of(world, one)) // 2
    ]
    # One slow clock doesn't decide among the servers with normal ones.
    return slower if own.clock_percent > 100 or len(slower) == len(rivals) else []


def _find_clock(history: History, server: ServerId, position: int) -> CausalMoment:
    """Return the action that gave a server's clock the rate that it has at a position."""
    percent = history.world(position).server(server).clock_percent

    def has_rate(world: World) -> bool:
        return (found := world.servers[server]) is not None and found.clock_percent == percent

    return action_at(history, history.find_action((ChangeClock,), has_rate, position), server)


def _trace_duration(history: History, server: ServerId, armed: int) -> CausalMoment:
    """Return the draw or the setting that gave the timer its duration, which a server started at a position."""
    world, name = history.world(armed), server_name(server)
    low, high = find_timeout_range(world, server)
    if low < high:
        return moment_at(history, armed, Moments.drew_timeout(name), server, kind="draw")
    return moment_at(history, armed, Moments.fixed_timeout(server=name, time=format_time(low)), server, kind="setting")


def find_timeout_range(world: World, server: ServerId) -> tuple[int, int]:
    """Return the range from which a server draws its election timeout, by its own clock and the run's rules."""
    found = world.server(server)
    return world.rules.election_timeout.pick(found.node, found.election_timeout or world.settings.election_timeout)


def _trace_silence(
    history: History, period: LeaderPeriod, server: ServerId, armed: int, position: int, depth: int
) -> list[CausalMoment]:
    """Return why one leader's heartbeats did not reach a server, or were not accepted."""
    ended = period.ended if period.ended is not None and period.ended < position else None
    first, last = max(armed, period.elected), (ended or position) - 1
    has_overlap = first <= last and period.leader != server
    obstacles = find_obstacles(history, period.leader, server, first, last) if has_overlap else []
    if obstacles:
        is_outsider = server not in history.node(period.leader, last).configuration.members
        text = Moments.sends_nothing if is_outsider else Moments.unheard
        says = text(leader=server_name(period.leader), server=server_name(server))
        is_crash = ended is not None and history.step(ended).cause.intervention is not None
        end = trace_end(history, period, ended, depth) if ended is not None and is_crash else []
        return [*obstacles, *end, moment_at(history, last, says, period.leader, server)]
    if ended is not None:
        return trace_end(history, period, ended, depth + 1)
    is_ahead = history.node(server, position - 1).current_term > period.term
    return trace_term(history, server, period.term, position - 1, depth) if is_ahead else []


def _trace_failures(history: History, server: ServerId, led_term: int, armed: int, position: int) -> list[CausalMoment]:
    """Return why the elections since the last leader's have had no winner, if there were any."""
    node = history.node(server, position - 1)
    given_term = max(one.node.current_term for one in history.world(0).members())
    first, last = max(led_term, given_term) + 1, node.current_term
    if first > last:
        return []
    is_candidate = node.voted_for == server
    faults = find_unanswered(history, server, armed, position - 1) if is_candidate else []
    faults = faults or find_missing_majority(history, server, position - 1)
    says = Moments.no_winner(first) if first == last else Moments.no_winners(first=first, last=last)
    rivals = list_candidates(history.world(position - 1), last)
    if not faults and first == last and len(rivals) > 1:
        says = Moments.split(rivals=server_names(rivals), term=last)
    elif is_candidate:
        rivals = [server]
    failure = moment_at(history, position - 1, says, *(rivals or [server]))
    return [*faults, replace(failure, has_why=bool(rivals))]
