"""The causes of incidents: how each is injected, what reveals it, and what cures it."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import ClassVar, Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name, server_names
from raft_core.metrics import Reading, baseline
from raft_core.phrase import Text, Texts
from raft_core.practice.outages.run import Flapping, MeteredRun
from raft_core.practice.released.incidents.symptoms import MAX_LAG, MAX_SNAPSHOTS, find_symptoms
from raft_core.script.predicate.view import leader
from raft_core.units import format_range


class CauseTexts(Texts):
    """For each cause: its label, the evidence for it, and what would show if it were the cause."""

    slow_disk = Text("A slow disk")
    slow_disk_seen = Text("Disk writes take {value} ms on {servers}, and {healthy} ms on a healthy server.")
    slow_disk_spared = Text("Commits are still fast, because a majority has fast disks.")
    slow_disk_needed = Text("Every majority includes a slow disk, so every commit waits for one.")
    slow_disk_sign = Text("A slow disk shows as a high but steady time for disk writes.")
    hanging_disk = Text("A disk that hangs")
    hanging_disk_seen = Text("A disk write of {server} has been waiting for {value} ms, and that time keeps growing.")
    hanging_disk_leader = Text("{server} still sends heartbeats, so nobody replaces it, but it cannot commit.")
    hanging_disk_follower = Text("{server} falls behind, and the others commit without it.")
    hanging_disk_sign = Text("A disk that hangs shows as a time for disk writes that grows without limit.")
    flapping_link = Text("A flapping link (down and up)")
    flapping_link_seen = Text(
        "{server} loses some messages in both directions: {lost_in}% in and {lost_out}% out. "
        "While it is cut off it starts elections, and its higher term then deposes the leader."
    )
    flapping_link_sign = Text("A flapping link loses some of a server's messages, in both directions.")
    one_way_link = Text("A one-way link")
    deaf_seen = Text("Every message to {server} is lost, but its own messages arrive.")
    deaf_leader = Text("Its heartbeats prevent elections, but it gets no replies, so it cannot commit.")
    deaf_follower = Text("It hears no leader, so it keeps starting elections that depose the leader.")
    mute_seen = Text(
        "Every message from {server} is lost, but it receives the leader's. "
        "So it starts no election, and the others commit without it."
    )
    one_way_link_sign = Text("A one-way link loses all messages in one direction, and none in the other.")
    short_timeouts = Text("Too short election timeouts")
    short_timeouts_seen = Text(
        "{count} servers start elections, although their messages arrive and their disks are fast. "
        "No server stands out, so the cause is common to all."
    )
    short_timeouts_latency = Text(
        "A round trip now takes {value} ms instead of {healthy} ms, so the timers run out before the votes arrive."
    )
    slow_network = Text("A network that is too slow for the timeouts")
    slow_network_sign = Text("A slow network shows as a long round trip on every server, and then as elections.")
    short_timeouts_heartbeat = Text("The network is as fast as ever, so the timers must run out between heartbeats.")
    short_timeouts_sign = Text("Short timeouts cause elections on several servers, none of which stands out.")
    removed_server = Text("A removed server still running")
    removed_server_seen = Text(
        "{server} starts elections and is {lag:entry|entries} behind, although its messages are not lost and its disk "
        "is fast. No leader sends it anything, because it is no longer a member (dissertation §4.2.3)."
    )
    removed_server_sign = Text("A removed server starts elections and falls ever further behind, without any loss.")
    frequent_snapshots = Text("Too frequent snapshots")
    frequent_snapshots_seen = Text(
        "The servers took {snapshots} snapshots for {commits} commits. Each one writes the whole state to disk, and "
        "leaves almost no log for a follower that misses a few entries (§7)."
    )
    frequent_snapshots_sign = Text("Too frequent snapshots show on every server, as one for every few commits.")
    cannot_catch_up = Text("A follower that cannot catch up")
    cannot_catch_up_seen = Text(
        "{server} receives one snapshot after another, and is still {lag:entry|entries} behind. By the time it has "
        "installed one, the leader has discarded the entries that follow (§7)."
    )
    cannot_catch_up_link = Text(
        "Its round trip takes {value} ms instead of {healthy} ms, which makes each transfer longer. A faster link "
        "cures this only if a transfer then takes less time than passes between two snapshots."
    )
    cannot_catch_up_sign = Text("A follower that cannot catch up keeps receiving snapshots, and stays behind.")
    nothing = Text("Nothing is wrong")
    nothing_seen = Text("The leader is stable, writes are committed at the usual rate, and no server falls behind.")
    nothing_sign = Text("In a healthy cluster, every server's metrics are near the healthy ones, too.")


@dataclass(frozen=True)
class Evidence:
    """The sentences that explain a diagnosis, and the values on the board that support it."""

    sentences: tuple[str, ...]
    cells: tuple[str, ...]


class Cause(ABC):
    """A fault that has been injected into a run. `servers` are the faulty ones, if it is not the whole cluster's.

    `sign` says how the cause shows in general. `treatment` is the usual cure; the simulator may accept others.
    """

    name: ClassVar[str]
    label: ClassVar[str]
    sign: ClassVar[str]
    treatment: ClassVar[str]

    def __init__(self, run: MeteredRun, random: SeededRandom, level: int) -> None:
        self.leader = leader(run.world)
        self.members = run.servers
        self.servers = self.inject(run, random, level)

    @abstractmethod
    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        """Start the fault, and return the faulty servers."""

    @abstractmethod
    def evidence(self, reading: Reading) -> Evidence | None:
        """Return what reveals the cause in a reading, or None if it does not show clearly."""

    @property
    def diagnoses(self) -> list[tuple[str, tuple[ServerId, ...]]]:
        """The names and faulty servers that describe the fault correctly. All servers are the same as none."""
        return [(self.name, self.servers), *([] if self.servers else [(self.name, tuple(self.members))])]

    def _follower(self, random: SeededRandom) -> ServerId:
        return random.pick([server for server in self.members if server != self.leader])

    def _cells(self, *metrics: str) -> tuple[str, ...]:
        return tuple(f"{server_name(server)}.{metric}" for server in self.servers for metric in metrics)


def _scaled(bounds: tuple[int, int], low_percent: int, high_percent: int) -> str:
    """Format a range whose ends are percentages of the upper end of `bounds`."""
    return format_range((bounds[1] * low_percent // 100, bounds[1] * high_percent // 100))


class SlowDisk(Cause):
    """One slow disk, or at level 3 just enough of them to slow down every commit."""

    name, label, sign, treatment = "slow-disk", CauseTexts.slow_disk(), CauseTexts.slow_disk_sign(), "replace-disk"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        count = (len(self.members) + 1) // 2 if level == 3 and random.happens(60) else 1
        servers = tuple(sorted(random.shuffled(self.members)[:count]))
        percent = random.between(12, 24) * 100
        fsync = _scaled(run.world.settings.fsync, percent, percent + 400)
        run.do(*(f"disk {server_name(server)} fsync={fsync}" for server in servers))
        return servers

    def evidence(self, reading: Reading) -> Evidence | None:
        value = min(reading.servers[server].fsync_ms or 0 for server in self.servers)
        healthy = baseline(reading).server.fsync_ms or 0
        seen = CauseTexts.slow_disk_seen(value=value, servers=server_names(self.servers), healthy=healthy)
        if len(self.servers) == 1:
            return Evidence((seen, CauseTexts.slow_disk_spared()), self._cells("fsync_ms"))
        return Evidence((seen, CauseTexts.slow_disk_needed()), (*self._cells("fsync_ms"), "commit_p50_ms"))


class HangingDisk(Cause):
    """A disk that completes no write."""

    name, label, sign = "hanging-disk", CauseTexts.hanging_disk(), CauseTexts.hanging_disk_sign()
    treatment = "replace-disk"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        server = self.leader if random.happens(20 * level + 10) else self._follower(random)
        run.do(f"disk {server_name(server)} hang")
        return (server,)

    def evidence(self, reading: Reading) -> Evidence | None:
        name, metrics = server_name(self.servers[0]), reading.servers[self.servers[0]]
        seen = CauseTexts.hanging_disk_seen(server=name, value=metrics.fsync_ms or 0)
        if metrics.role == "leader":
            cells = (*self._cells("fsync_ms"), "commits")
            return None if reading.cluster.commits else Evidence((seen, CauseTexts.hanging_disk_leader(name)), cells)
        if self.servers[0] == self.leader:
            return None
        return Evidence((seen, CauseTexts.hanging_disk_follower(name)), self._cells("fsync_ms", "lag"))


class FlappingLink(Cause):
    """A server that is cut off again and again, each time for longer than an election timeout."""

    name, label, sign = "flapping-link", CauseTexts.flapping_link(), CauseTexts.flapping_link_sign()
    treatment = "repair-network"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        server, timeout_us = self._follower(random), run.world.settings.election_timeout[1]
        down_us, up_us = (timeout_us * random.between(low, low + 30) // 100 for low in (105, 110))
        run.flapping = Flapping(server, down_us, up_us, run.now_us)
        return (server,)

    def evidence(self, reading: Reading) -> Evidence | None:
        server = self.servers[0]
        lost = {other: metrics.lost_in_percent or 0 for other, metrics in reading.servers.items()}
        lost_in, lost_out = lost.pop(server), reading.servers[server].lost_out_percent or 0
        is_clear = max(25, 2 * max(lost.values())) <= lost_in <= 85 and 10 <= lost_out <= 85
        if not is_clear or not reading.servers[server].elections:
            return None
        seen = CauseTexts.flapping_link_seen(server=server_name(server), lost_in=lost_in, lost_out=lost_out)
        return Evidence((seen,), self._cells("lost_in_percent", "lost_out_percent", "elections"))


class OneWayLink(Cause):
    """A server that can send but not receive, or the reverse."""

    name, label, sign = "one-way-link", CauseTexts.one_way_link(), CauseTexts.one_way_link_sign()
    treatment = "repair-network"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        server = self.leader if random.happens(25 * (level - 1)) else self._follower(random)
        is_deaf = server == self.leader or random.happens(50 if level == 1 else 75)
        run.do(*run.links(server, "cut {other}>{own}" if is_deaf else "cut {own}>{other}"))
        return (server,)

    def evidence(self, reading: Reading) -> Evidence | None:
        name, metrics = server_name(self.servers[0]), reading.servers[self.servers[0]]
        if metrics.lost_out_percent == 100:
            return Evidence((CauseTexts.mute_seen(name),), self._cells("lost_out_percent"))
        if metrics.lost_in_percent != 100:
            return None
        seen, cells = CauseTexts.deaf_seen(name), self._cells("lost_in_percent")
        if metrics.role == "leader":
            return Evidence((seen, CauseTexts.deaf_leader()), (*cells, "commits"))
        return Evidence((seen, CauseTexts.deaf_follower()), (*cells, *self._cells("elections")))


class ShortTimeouts(Cause):
    """Timeouts that were shortened."""

    name, label, sign = "short-timeouts", CauseTexts.short_timeouts(), CauseTexts.short_timeouts_sign()
    treatment = "longer-timeouts"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        percent = random.between(45, 60)
        run.do(f"set election_timeout={_scaled((0, run.world.settings.heartbeat), percent, 2 * percent)}")
        return ()

    def evidence(self, reading: Reading) -> Evidence | None:
        standing = [server for server, metrics in reading.servers.items() if metrics.elections]
        if len(standing) < 3 or any(metrics.lag > MAX_LAG for metrics in reading.servers.values()):
            return None
        seen = CauseTexts.short_timeouts_seen(len(standing))
        cells = [f"{server_name(server)}.elections" for server in standing]
        value = min(metrics.round_trip_ms or 0 for metrics in reading.servers.values())
        healthy = baseline(reading).server.round_trip_ms or 0
        if value < 3 * healthy:
            return Evidence((seen, CauseTexts.short_timeouts_heartbeat()), tuple(cells))
        cells += [f"{server_name(server)}.round_trip_ms" for server in reading.servers]
        return Evidence((seen, CauseTexts.short_timeouts_latency(value=value, healthy=healthy)), tuple(cells))


class SlowNetwork(ShortTimeouts):
    """A network that has become too slow for the timeouts. It is just as true that they are too short for it."""

    name, label, sign = "slow-network", CauseTexts.slow_network(), CauseTexts.slow_network_sign()

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        percent = random.between(50, 60)
        run.do(f"set latency={_scaled(run.world.settings.election_timeout, percent, percent + 25)}")
        # A steady stream of heartbeats hides any latency. The trouble starts with the next election.
        run.do(f"timeout {server_name(self._follower(random))}")
        return ()

    @property
    def diagnoses(self) -> list[tuple[str, tuple[ServerId, ...]]]:
        return [(name, servers) for name in (self.name, ShortTimeouts.name) for servers in ((), tuple(self.members))]


class RemovedServer(Cause):
    """A server that never learned of its removal (dissertation 4.2.3)."""

    name, label, sign = "removed-server", CauseTexts.removed_server(), CauseTexts.removed_server_sign()
    treatment = "shut-down"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        server = self._follower(random)
        run.do(f"remove {server_name(server)}")
        self.members.remove(server)
        # Its elections slow the commits down, so its lag needs longer to stand out.
        run.wait(4)
        return (server,)

    def evidence(self, reading: Reading) -> Evidence | None:
        metrics = reading.servers[self.servers[0]]
        others_lag = max(reading.servers[member].lag for member in self.members)
        if metrics.elections < 2 or metrics.lag <= MAX_LAG + 1 or 2 * others_lag > MAX_LAG:
            return None
        seen = CauseTexts.removed_server_seen(server=server_name(self.servers[0]), lag=metrics.lag)
        return Evidence((seen,), self._cells("elections", "lag"))


class FrequentSnapshots(Cause):
    """A snapshot after every second or third entry."""

    name, label, sign = "frequent-snapshots", CauseTexts.frequent_snapshots(), CauseTexts.frequent_snapshots_sign()
    treatment = "fewer-snapshots"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        run.do(f"set snapshot_every={random.between(2, 3)}")
        return ()

    def evidence(self, reading: Reading) -> Evidence | None:
        if any(each.snapshots <= MAX_SNAPSHOTS + 1 or each.lag > MAX_LAG for each in reading.servers.values()):
            return None
        cluster = reading.cluster
        seen = CauseTexts.frequent_snapshots_seen(snapshots=cluster.snapshots, commits=cluster.commits)
        return Evidence((seen,), ("snapshots", *(f"{server_name(server)}.snapshots" for server in reading.servers)))


class CannotCatchUp(Cause):
    """A follower that was down briefly, and whose snapshot transfer takes longer than the time between snapshots."""

    name, label, sign = "cannot-catch-up", CauseTexts.cannot_catch_up(), CauseTexts.cannot_catch_up_sign()
    treatment = "longer-log"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        server, settings = self._follower(random), run.world.settings
        writes = settings.load * run.window_us // 1_000_000
        run.do(f"set snapshot_every={writes * 2 // 5} snapshot_trailing=2 snapshot_chunk=1")
        # With these delays, the load's keys take about two thirds of a window to transfer.
        run.do(*run.links(server, f"link {{own}}-{{other}} latency={_scaled((0, run.window_us // 100), 190, 240)}"))
        run.do(f"crash {server_name(server)}")
        run.wait(4)
        run.do(f"restart {server_name(server)}")
        return (server,)

    def evidence(self, reading: Reading) -> Evidence | None:
        metrics = reading.servers[self.servers[0]]
        if not metrics.snapshots_installed or metrics.lag <= MAX_LAG + 1 or reading.cluster.elections:
            return None
        if any(other.snapshots_installed for other in reading.servers.values() if other is not metrics):
            return None
        seen = CauseTexts.cannot_catch_up_seen(server=server_name(self.servers[0]), lag=metrics.lag)
        link = CauseTexts.cannot_catch_up_link(
            value=metrics.round_trip_ms or 0, healthy=baseline(reading).server.round_trip_ms or 0
        )
        return Evidence((seen, link), self._cells("lag", "snapshots_installed", "round_trip_ms"))

    @property
    def diagnoses(self) -> list[tuple[str, tuple[ServerId, ...]]]:
        """The symptom, and its cause: the snapshots come too often for this follower."""
        places = (self.servers, (), tuple(self.members))
        return [*super().diagnoses, *((FrequentSnapshots.name, servers) for servers in places)]


class NoFault(Cause):
    """A healthy cluster."""

    name, label, sign, treatment = "nothing", CauseTexts.nothing(), CauseTexts.nothing_sign(), "nothing"

    def inject(self, run: MeteredRun, random: SeededRandom, level: int) -> tuple[ServerId, ...]:
        return ()

    def evidence(self, reading: Reading) -> Evidence | None:
        return None if find_symptoms(reading, self.members) else Evidence((CauseTexts.nothing_seen(),), ())


CAUSES: Final[dict[str, type[Cause]]] = {
    cause.name: cause
    for cause in (
        SlowDisk,
        HangingDisk,
        FlappingLink,
        OneWayLink,
        ShortTimeouts,
        SlowNetwork,
        RemovedServer,
        FrequentSnapshots,
        CannotCatchUp,
        NoFault,
    )
}
"""All causes by name, in the order of the form."""
