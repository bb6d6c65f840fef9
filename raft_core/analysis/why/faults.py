"""The faults that kept one server's messages from another, and the actions that caused them."""

from collections.abc import Iterator
from dataclasses import replace

from raft_core.analysis.facts.action_sentences import Links
from raft_core.analysis.facts.durations import format_time, fsync_us, latency_us, timing_of
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import count, reach_of, reaches_quorum
from raft_core.analysis.why.counts import describe_share
from raft_core.analysis.why.history import Condition, History, Kinds
from raft_core.analysis.why.model import CausalMoment
from raft_core.analysis.why.moments import action_at, evidence_ends, moment_at
from raft_core.analysis.why.texts import Answers, Moments
from raft_core.event import ConfigurationAppended, MessageDelayed, MessageDropped, MessageWaiting
from raft_core.ids import ServerId, server_name
from raft_core.phrase import Phrase
from raft_core.sim.intervention import (
    ChangeClock,
    ChangeDisk,
    ChangeElectionTimeout,
    ChangeLink,
    ChangeMembership,
    Crash,
    CutLink,
    ForceNewCluster,
    HealEverything,
    HealLink,
    Isolate,
    Partition,
    Pause,
    Restart,
    Resume,
    SetSetting,
    StopDisk,
)
from raft_core.sim.server import Server
from raft_core.sim.world import World

CUTS: Kinds = (CutLink, Isolate, Partition)
HEALS: Kinds = (HealLink, HealEverything, Partition)
TIMINGS: Kinds = (ChangeLink, ChangeDisk, ChangeClock, ChangeElectionTimeout, SetSetting)


def find_obstacles(
    history: History, source: ServerId, target: ServerId, first: int, last: int, *, by_timers: bool = True
) -> list[CausalMoment]:
    """Return why messages did not get from one server to another between two positions.

    A fault of the link or of the target counts only if a message ran into it. With `by_timers`, a message is also late
    if the servers' own election timers are too short for it.
    """
    stops = [
        record.position
        for record in history.records
        if first < record.position <= last and record.intervention in (Crash(source), Pause(source))
    ]
    found = [moment for at in (first, *stops) for moment in find_stop(history, source, at)]
    found += _find_losses(history, source, target, first, last)
    found += find_removal(history, source, target, last)
    return list(dict.fromkeys(found)) or find_delays(history, source, target, last, by_timers=by_timers)


def find_setting(history: History, key: str, set_up: Phrase) -> CausalMoment:
    """Return the action that gave a setting its last value, or else the set-up with its own sentence."""
    value = getattr(history.world(history.position).settings, key)
    at = history.find_action((SetSetting,), lambda world: getattr(world.settings, key) == value, history.position)
    return action_at(history, at) if at else moment_at(history, 0, set_up, kind="setting")


def find_stop(history: History, server: ServerId, position: int) -> list[CausalMoment]:
    """Return the action because of which a server is down or paused at a position, if it is."""

    def is_stopped(world: World) -> bool:
        return (found := world.servers[server]) is not None and not found.runs

    if not is_stopped(history.world(position)):
        return []
    removal = history.find_action((ChangeMembership, ForceNewCluster), lambda each: server in each.shutdowns, position)
    return [action_at(history, max(removal, history.find_action((Crash, Pause), is_stopped, position)), server)]


def find_stopped_disk(history: History, server: ServerId, position: int) -> list[CausalMoment]:
    """Return the action because of which a server's disk takes no writes at a position, if it takes none."""

    def is_stopped(world: World) -> bool:
        return (found := world.servers[server]) is not None and bool(found.disk)

    if not is_stopped(history.world(position)):
        return []
    return [action_at(history, history.find_action((StopDisk,), is_stopped, position), server)]


def find_cut(history: History, source: ServerId, target: ServerId, position: int) -> list[CausalMoment]:
    """Return the action because of which a link is cut at a position, if it is."""
    if not history.world(position).network.is_cut(source, target):
        return []
    at = history.find_action(CUTS, lambda world: world.network.is_cut(source, target), position)
    # Dragging two servers away isolates the first, and then replaces that with a partition.
    for record in history.records:
        is_next = at and record.position == at + 1 <= position and record.time_us == history.world(at).time_us
        if (
            is_next
            and isinstance(record.intervention, Partition)
            and history.world(at + 1).network.is_cut(source, target)
        ):
            at += 1
    cut = action_at(history, at)
    if at and not history.world(position).network.is_cut(target, source):
        # The action may have cut the other direction too, which has been healed since.
        return [replace(cut, says=Links.cut(source=server_name(source), target=server_name(target)))]
    return [cut]


def find_client_cut(history: History, client: str, server: ServerId) -> CausalMoment:
    """Return the latest action that cut a client off from a server."""

    def is_cut(world: World) -> bool:
        return client in world.clients and server in world.clients[client].unreached

    return action_at(history, history.find_action((*CUTS, ChangeMembership), is_cut, history.position))


def find_return(history: History, server: ServerId, leader: ServerId, first: int) -> list[CausalMoment]:
    """Return the latest action after a position that let a server hear from a leader again, if there is one."""
    starts = [each.position for each in history.records if each.intervention in (Restart(server), Resume(server))]
    if starts and starts[-1] > first:
        return [action_at(history, starts[-1], server)]
    return find_heal(history, leader, server, first, history.position)


def find_heal(history: History, source: ServerId, target: ServerId, first: int, last: int) -> list[CausalMoment]:
    """Return the latest action that healed a link between two positions, if there is one."""
    at = history.find_action(HEALS, lambda world: not world.network.is_cut(source, target), last)
    return [action_at(history, at)] if at > first else []


def find_removal(history: History, leader: ServerId, server: ServerId, position: int) -> list[CausalMoment]:
    """Return the request that took a server out of a leader's configuration, if it is not in it."""
    if server in history.node(leader, position).configuration.members:
        return []
    for record in reversed(history.records):
        if record.position <= position and isinstance(record.intervention, ChangeMembership):
            change = find_event(history.step(record.position), ConfigurationAppended)
            was_member = change and server in history.node(change.server, record.position - 1).configuration.members
            if change and was_member and server not in (*change.voters, *change.learners):
                return [action_at(history, record.position, server)]
    return []


def find_missing_majority(history: History, server: ServerId, position: int) -> list[CausalMoment]:
    """Return all the faults that together keep a server from a quorum at a position, if they do."""
    world = history.world(position)
    if reaches_quorum(world, world.server(server)):
        return []
    if own := find_stop(history, server, position) or find_stopped_disk(history, server, position):
        return own
    configuration, reach = history.node(server, position).configuration, reach_of(world, server)
    absent = [one for one in world.members() if configuration.is_voter(one.id) and one.id not in reach]
    return list(
        dict.fromkeys(moment for other in absent for moment in find_separation(history, server, other, position))
    )


def describe_missing_majority(history: History, server: ServerId, position: int) -> Phrase:
    """Say whether a server without a quorum lacks the others, or cannot work itself."""
    found = history.world(position).server(server)
    name = found.node.name
    if not found.runs:
        return Answers.is_paused(name) if found.up else Answers.is_down(name)
    if found.disk:
        return Answers.disk_stopped(name)
    share = describe_share(history.world(position), found.node, reach_of(history.world(position), server))
    text = Answers.no_joint_majority if found.node.configuration.is_joint else Answers.no_majority
    return text(server=name, share=share)


def find_unanswered(
    history: History, server: ServerId, first: int, last: int, *, by_timers: bool = True
) -> list[CausalMoment]:
    """Return why a server heard from too few voters between two positions. `by_timers` is as in `find_obstacles`."""
    if standing := find_missing_majority(history, server, last):
        return standing
    configuration = history.node(server, last).configuration
    voters = [one.id for one in history.world(first).members() if configuration.is_voter(one.id) and one.id != server]
    faults = {
        voter: _find_losses(history, server, voter, first, last)
        or _find_losses(history, voter, server, first, last)
        or find_delays(history, voter, server, last, by_timers=by_timers)
        for voter in voters
    }
    undisturbed = [server, *(voter for voter in voters if not faults[voter])]
    if count(history.world(last), history.node(server, last), undisturbed).is_reached:
        return find_stop(history, server, first)
    return list(dict.fromkeys(moment for moments in faults.values() for moment in moments))


def find_missing_reply(history: History, server: ServerId, other: Server, first: int) -> list[CausalMoment]:
    """Return the faults that keep a server from getting a reply to what it sent at a position."""
    last = history.position
    return (
        find_separation(history, server, other, last)
        or _find_losses(history, server, other.id, first, last)
        or _find_losses(history, other.id, server, first, last)
        or find_delays(history, other.id, server, last, by_timers=False)
    )


def explain_loss(history: History, event: MessageDropped, position: int) -> list[CausalMoment]:
    """Return the action or setting because of which a message was lost."""
    source, target = event.message.source, event.message.target
    if event.reason == "cut":
        return find_cut(history, source, target, position)
    if event.reason == "down":
        return find_stop(history, target, position)
    if event.reason == "dropped":
        return [action_at(history, position, source, target)]

    def loss_in(world: World) -> int:
        link = world.network.link(source, target)
        return link.effective_settings(world.settings)[1] if link else world.settings.loss

    loss = loss_in(history.world(position))
    if at := history.find_action((ChangeLink, SetSetting), lambda world: loss_in(world) == loss, position):
        return [action_at(history, at)]
    return [moment_at(history, 0, Moments.lossy(), source, target, kind="setting")]


def find_separation(history: History, server: ServerId, other: Server, position: int) -> list[CausalMoment]:
    """Return the first of the faults that keep two servers from exchanging messages."""
    faults = [
        *find_stop(history, other.id, position),
        *find_cut(history, server, other.id, position),
        *find_cut(history, other.id, server, position),
        *find_stopped_disk(history, other.id, position),
    ]
    return sorted(faults, key=lambda moment: moment.position)[:1]


def _find_losses(history: History, source: ServerId, target: ServerId, first: int, last: int) -> list[CausalMoment]:
    """Return the faults that one server's messages to another ran into."""
    found: dict[str, list[CausalMoment]] = {}
    for position, event in _list_mishaps(history, source, target, first, last):
        if isinstance(event, MessageDelayed) or (isinstance(event, MessageDropped) and event.reason == "dropped"):
            found[str(position)] = [action_at(history, position, source, target)]
        elif isinstance(event, MessageDropped):
            found[event.reason] = found.get(event.reason) or explain_loss(history, event, position)
        else:
            found["waits"] = found.get("waits") or find_stop(history, target, position)
    return [moment for moments in found.values() for moment in moments]


def _list_mishaps(
    history: History, source: ServerId, target: ServerId, first: int, last: int
) -> Iterator[tuple[int, MessageDropped | MessageDelayed | MessageWaiting]]:
    kinds = MessageDropped, MessageDelayed, MessageWaiting
    for step in history.steps(first, last):
        for event in step.events:
            if isinstance(event, kinds) and (event.message.source, event.message.target) == (source, target):
                yield step.position, event


def find_slowdowns(history: History, server: ServerId, other: ServerId) -> list[CausalMoment]:
    """Return the actions that have made the link to another server, or its disk, slower than it was set up."""
    usual, position = history.world(0).settings, history.position
    conditions: tuple[Condition, ...] = (
        lambda world: latency_us(world, server, other) > usual.latency[1],
        lambda world: latency_us(world, other, server) > usual.latency[1],
        lambda world: (found := world.servers[other]) is not None and fsync_us(world, found) > usual.fsync[1],
    )
    starts = {history.find_action(TIMINGS, each, position) for each in conditions if each(history.world(position))}
    return [action_at(history, at) for at in sorted(starts)]


def find_delays(
    history: History, source: ServerId, target: ServerId, position: int, *, by_timers: bool
) -> list[CausalMoment]:
    """Return why messages that are not lost come too late: a stopped disk, a manual network, or unsuitable times."""
    world = history.world(position)
    if disk := find_stopped_disk(history, source, position):
        return disk
    if world.settings.network == "manual":
        return [find_setting(history.until(position), "network", Moments.held())]

    def is_late(each: World) -> bool:
        timing = timing_of(each, [server for server in (source, target) if each.servers[server] is not None])
        timeout_us = timing.shortest_timeout_us if by_timers else each.settings.election_timeout[0]
        return timing.longest_silence_us > timeout_us

    if world.servers[target] is None or not is_late(world):
        return []
    at = history.find_action(TIMINGS, is_late, position)
    if not by_timers:
        return [action_at(history, at)] if at else []
    # The times can also become unsuitable when a server joins.
    cause = action_at(history, at) if at or is_late(history.world(0)) else evidence_ends(history, position)
    timing = timing_of(world, (source, target))
    says = Moments.too_slow(
        one=server_name(source),
        other=server_name(target),
        silence=format_time(timing.longest_silence_us),
        timeout=format_time(timing.shortest_timeout_us),
    )
    return [cause, moment_at(history, position, says, source, target)]
