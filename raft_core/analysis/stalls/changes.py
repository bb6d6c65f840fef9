"""The changes that a cure can consist of."""

from collections.abc import Iterator
from math import ceil
from typing import Final

from raft_core.analysis.facts.durations import fsync_us, timing_of
from raft_core.analysis.facts.reach import leaders_of, most_up_to_date
from raft_core.analysis.facts.removal import removed_servers
from raft_core.analysis.stalls.case import DiagnosedWorld
from raft_core.analysis.stalls.texts import Cures
from raft_core.ids import ServerId, server_name
from raft_core.node import Node, configurations_in
from raft_core.phrase import Phrase
from raft_core.settings import Settings
from raft_core.sim.intervention import (
    ChangeClock,
    ChangeDisk,
    ChangeElectionTimeout,
    Crash,
    ExpireElectionTimer,
    ExpireHeartbeatTimer,
    ForceNewCluster,
    HealEverything,
    HealLink,
    Intervention,
    Restart,
    Resume,
    SetSetting,
)
from raft_core.sim.world import World
from raft_core.units import format_range

ROUND_TIMEOUT_US: Final = 50_000
ROUND_ENTRIES: Final = 100
MAX_NAMED_LINKS: Final = 2


class SuggestedChange:
    """One sentence of advice, with its interventions."""

    def __init__(self, says: Phrase, *actions: Intervention) -> None:
        self.says = says
        self.actions = actions


def merge_heals(plan: tuple[SuggestedChange, ...]) -> tuple[SuggestedChange, ...]:
    """Return a plan that heals all links instead of naming several, or else the same plan."""
    others = tuple(change for change in plan if change.says.key != Cures.heal.key)
    if len(plan) - len(others) <= MAX_NAMED_LINKS:
        return plan
    return (*others, SuggestedChange(Cures.heal_all(), HealEverything()))


def list_repairs(world: World) -> Iterator[SuggestedChange]:
    """Yield the repair of every fault."""
    settings = world.settings
    for server in world.members():
        name = server.node.name
        if not server.up:
            yield SuggestedChange(Cures.restart(name), Restart(server.id))
        if server.paused:
            yield SuggestedChange(Cures.resume(name), Resume(server.id))
        if server.disk or fsync_us(world, server) > settings.fsync[1]:
            yield SuggestedChange(Cures.disk(name), ChangeDisk(server.id, settings.fsync))
        if server.clock_percent != 100:
            yield SuggestedChange(Cures.clock(name), ChangeClock(server.id, 100))
    for one, other in sorted({(min(link), max(link)) for link in world.network.changed}):
        yield SuggestedChange(Cures.heal(one=server_name(one), other=server_name(other)), HealLink(one, other))
    if settings.loss:
        yield change_setting(Cures.loss(), "loss", "0%")


def list_timeouts(world: World) -> Iterator[SuggestedChange]:
    """Yield election timeouts that meet Raft's timing requirement (5.6), unless the present ones do."""
    timing, servers = timing_of(world), world.members()
    low, high, one_way = timing.shortest_timeout_us, timing.longest_timeout_us, timing.latency_us + timing.fsync_us
    if world.settings.check_quorum:
        # A leader counts its replies within the cluster's timeout, even if it has one of its own.
        low = min(low, world.settings.election_timeout[0])
    needed = max(3 * one_way, 2 * timing.heartbeat_us)
    if low >= needed and high - low >= 2 * one_way:
        return
    on_fastest_clock = max(low, needed) * max(server.clock_percent for server in servers) / 100
    shortest = ceil(on_fastest_clock / ROUND_TIMEOUT_US) * ROUND_TIMEOUT_US
    new = format_range((shortest, 2 * shortest))
    own = [ChangeElectionTimeout(server.id, (shortest, 2 * shortest)) for server in servers if server.election_timeout]
    says = (
        Cures.all_timeouts(new) if own else Cures.timeouts(old=format_range(world.settings.election_timeout), new=new)
    )
    yield SuggestedChange(says, SetSetting((("election_timeout", new),)), *own)


def list_settings(case: DiagnosedWorld) -> Iterator[SuggestedChange]:
    """Yield the changes of other settings that could matter."""
    settings, usual = case.world.settings, Settings()
    if settings.variant:
        yield change_setting(Cures.variant(), "variant", "none")
    if case.followers:
        lag = case.checks.committed_index - min(case.world.server(one).node.commit_index for one in case.followers)
        if settings.snapshot_every:
            kept = ceil(2 * (lag + settings.snapshot_every) / ROUND_ENTRIES) * ROUND_ENTRIES
            yield change_setting(Cures.trailing(kept), "snapshot_trailing", kept)
        for key in ("snapshot_chunk", "max_append_entries", "max_inflight"):
            if getattr(settings, key) < (value := getattr(usual, key)):
                yield change_setting(Cures.send_more(key=key, value=value), key, value)
        return
    if not settings.check_quorum and leaders_of(case.world):
        yield change_setting(Cures.check_quorum(), "check_quorum", "on")
    if not settings.pre_vote and not any(list_timeouts(case.world)):
        yield change_setting(Cures.pre_vote(), "pre_vote", "on")
    if not settings.leader_stickiness:
        yield change_setting(Cures.stickiness(), "leader_stickiness", "on")


def list_reboots(world: World) -> Iterator[SuggestedChange]:
    """Yield a restart of each leader, and of each server that does not use the latest configuration in its log.

    A leader then forgets what a wiped follower once acknowledged, and the others read their configuration again.
    """
    leaders = leaders_of(world)
    outdated = [
        server for server in world.members() if server.up and server not in leaders and _is_outdated(server.node)
    ]
    for server in (*leaders, *outdated):
        yield SuggestedChange(Cures.reboot(server.node.name), Crash(server.id), Restart(server.id))


def _is_outdated(node: Node) -> bool:
    return node.configuration != configurations_in(node.snapshot, node.log)[-1][1]


def list_outsiders(world: World) -> list[ServerId]:
    """Return the servers that were removed, or are no members once the latest change commits."""
    latest, removed = most_up_to_date(world.members()).configuration.left().members, removed_servers(world)
    return [server.id for server in world.members() if server.id in removed or (latest and server.id not in latest)]


def list_shutdowns(world: World) -> Iterator[SuggestedChange]:
    """Yield a stop of each running outsider, which may depose leaders, or be elected by wiped servers."""
    for server in map(world.server, list_outsiders(world)):
        if server.up:
            yield SuggestedChange(Cures.shut_down(server.node.name), Crash(server.id))


def list_stops(case: DiagnosedWorld) -> Iterator[SuggestedChange]:
    """Yield a stop of each server that runs after losing its disk, so that it votes for no outdated log."""
    for server in map(case.world.server, case.wiped):
        if server.up:
            yield SuggestedChange(Cures.stop(server.node.name), Crash(server.id))


def list_last_resorts(case: DiagnosedWorld) -> Iterator[SuggestedChange]:
    """Yield a new cluster from the newest log, but only if no write commits, and disks or members are gone."""
    nodes = [server.node for server in case.world.members()]
    # The first configuration is in no entry, so a wiped server can get the whole log back and still lack it.
    has_changed = any(node.configuration_index or not node.configuration.members for node in nodes)
    if not case.followers and (case.wiped or has_changed):
        # Of servers with equal logs, one that was not removed comes first.
        removed = removed_servers(case.world)
        newest = most_up_to_date(sorted(case.world.members(), key=lambda server: server.id in removed))
        yield SuggestedChange(Cures.force(newest.name), ForceNewCluster(newest.id))


def list_timers(world: World) -> Iterator[SuggestedChange]:
    """Yield the timers that can be fired by hand, heartbeats first."""
    for text, expire in ((Cures.heartbeat, ExpireHeartbeatTimer), (Cures.timeout, ExpireElectionTimer)):
        for server in world.members():
            if expire(server.id).refusal(world) is None:
                yield SuggestedChange(text(server.node.name), expire(server.id))


def change_setting(says: Phrase, key: str, value: object) -> SuggestedChange:
    """Return the change of one setting."""
    return SuggestedChange(says, SetSetting(((key, str(value)),)))
