"""Interventions on a server's process, clock and timers."""

from dataclasses import dataclass

from raft_core.configuration import Configuration
from raft_core.event import (
    ClockChanged,
    DiskWiped,
    ServerPaused,
    ServerRestarted,
    ServerResumed,
    SettingChanged,
)
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.log import Log
from raft_core.node import Durable, Node
from raft_core.protocol.durability import on_write_completed
from raft_core.role import LEADER, NEVER
from raft_core.sim.intervention.base import Intervention, Refusal, missing_server, not_running
from raft_core.sim.intervention.texts import Refused
from raft_core.sim.starting import on_restart
from raft_core.sim.step import Cause, expire, release_inputs, stop
from raft_core.sim.world import World
from raft_core.snapshot import Snapshot
from raft_core.units import format_range


@dataclass(slots=True, frozen=True)
class _OnServer(Intervention):
    """An intervention whose only field is a server."""

    server: ServerId

    @property
    def name(self) -> str:
        return SERVER_NAMES[self.server]


class Crash(_OnServer):
    """Stop a server. It loses its volatile state and all writes that are not yet durable."""

    @property
    def directive(self) -> str:
        return f"crash {self.name}"

    def refusal(self, world: World) -> Refusal | None:
        return missing_server(world, self.server) or _stopped(world, self.server)

    def carry_out(self, world: World) -> None:
        stop(world, self.server)


class Restart(_OnServer):
    """Start a stopped server from its persistent state."""

    @property
    def directive(self) -> str:
        return f"restart {self.name}"

    def refusal(self, world: World) -> Refusal | None:
        missing = missing_server(world, self.server)
        if missing is None and world.server(self.server).up:
            return Refusal("already_up", Refused.up_already(self.name))
        return missing

    def carry_out(self, world: World) -> None:
        server = world.own(self.server)
        server.up = True
        server.wiped = False
        world.events.append(ServerRestarted(self.server))
        world.react(self.server, on_restart, None)


class Wipe(_OnServer):
    """Erase the disk of a stopped server, including its configuration."""

    @property
    def directive(self) -> str:
        return f"wipe {self.name}"

    def refusal(self, world: World) -> Refusal | None:
        missing = missing_server(world, self.server)
        if missing is None and world.server(self.server).up:
            return Refusal("still_up", Refused.up_keeps_disk(self.name))
        return missing

    def carry_out(self, world: World) -> None:
        server = world.own(self.server)
        node = server.node
        server.wiped = True
        fresh = Node(node.id, Durable(0, NOBODY, Log(), Snapshot.beginning(Configuration(()))))
        fresh.timer_draws, fresh.writes_issued = node.timer_draws, node.writes_issued
        server.node = fresh
        if server.external is not None:
            server.external = server.external.stopped(wiped=True)
        world.events.append(DiskWiped(self.server))


class Pause(_OnServer):
    """Suspend a server's process without losing any state."""

    @property
    def directive(self) -> str:
        return f"pause {self.name}"

    def refusal(self, world: World) -> Refusal | None:
        refusal = missing_server(world, self.server) or _stopped(world, self.server)
        if refusal is None and world.server(self.server).paused:
            return Refusal("already_paused", Refused.paused_already(self.name))
        return refusal

    def carry_out(self, world: World) -> None:
        world.own(self.server).paused = True
        world.events.append(ServerPaused(self.server))


class Resume(_OnServer):
    """Resume a paused server. It handles its expired timers and queued messages."""

    @property
    def directive(self) -> str:
        return f"resume {self.name}"

    def refusal(self, world: World) -> Refusal | None:
        missing = missing_server(world, self.server)
        if missing is None and not world.server(self.server).paused:
            return Refusal("not_paused", Refused.not_paused(self.name))
        return missing

    def carry_out(self, world: World) -> None:
        server = world.own(self.server)
        server.paused = False
        finished, server.finished = server.finished, ()
        world.events.append(ServerResumed(self.server))
        for write in finished:
            world.react(self.server, on_write_completed, write)
        release_inputs(world, self.server)


class ExpireElectionTimer(_OnServer):
    """Fire a server's election timer immediately."""

    @property
    def directive(self) -> str:
        return f"timeout {self.name}"

    def refusal(self, world: World) -> Refusal | None:
        refusal = missing_server(world, self.server) or not_running(world, self.server) or _blocked(world, self.server)
        if refusal is None and world.server(self.server).node.role.kind == LEADER:
            return Refusal("leads", Refused.leader_has_no_election_timer(self.name), "5.2")
        return refusal

    def carry_out(self, world: World) -> Cause:
        return expire(world, self.server)


class ExpireHeartbeatTimer(_OnServer):
    """Fire a leader's heartbeat timer immediately."""

    @property
    def directive(self) -> str:
        return f"heartbeat {self.name}"

    def refusal(self, world: World) -> Refusal | None:
        refusal = missing_server(world, self.server) or not_running(world, self.server) or _blocked(world, self.server)
        if refusal is None and world.server(self.server).node.role.kind != LEADER:
            role = world.server(self.server).node.role_words
            return Refusal("does_not_lead", Refused.only_leaders_send_heartbeats(server=self.name, role=role), "5.2")
        return refusal

    def carry_out(self, world: World) -> Cause:
        return expire(world, self.server)


@dataclass(slots=True, frozen=True)
class ChangeClock(Intervention):
    """Set a server's clock rate, as a percentage of real time."""

    server: ServerId
    percent: int

    @property
    def directive(self) -> str:
        whole, rest = divmod(self.percent, 100)
        return f"clock {SERVER_NAMES[self.server]} rate={f'{whole}.{rest:02}'.rstrip('0').rstrip('.')}"

    def refusal(self, world: World) -> Refusal | None:
        return missing_server(world, self.server)

    def carry_out(self, world: World) -> None:
        server = world.own(self.server)
        server.set_clock(self.percent, world.time_us)
        world.events.append(ClockChanged(self.server, self.percent))
        world.alarms[self.server] = NEVER
        world.set_alarm(server)


@dataclass(slots=True, frozen=True)
class ChangeElectionTimeout(Intervention):
    """Give a server its own range of election timeouts, from the next time that it starts its timer."""

    server: ServerId
    election_timeout: tuple[int, int]

    @property
    def directive(self) -> str:
        return f"timer {SERVER_NAMES[self.server]} election_timeout={format_range(self.election_timeout)}"

    def refusal(self, world: World) -> Refusal | None:
        return missing_server(world, self.server)

    def carry_out(self, world: World) -> None:
        world.own(self.server).election_timeout = self.election_timeout
        key = f"{SERVER_NAMES[self.server]}.election_timeout"
        world.events.append(SettingChanged(key, format_range(self.election_timeout)))


def _blocked(world: World, server: ServerId) -> Refusal | None:
    if not world.is_blocked(world.server(server)):
        return None
    return Refusal("blocked", Refused.blocked_by_disk(SERVER_NAMES[server]))


def _stopped(world: World, server: ServerId) -> Refusal | None:
    if world.server(server).up:
        return None
    return Refusal("not_running", Refused.stopped_already(SERVER_NAMES[server]))
