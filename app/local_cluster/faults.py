"""A run in which clients write and read while the cluster's servers are killed and paused."""

from __future__ import annotations

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from itertools import pairwise
from random import Random
from threading import Event
from typing import Final

from app.local_cluster.clients import Client, Workload, now_us
from app.local_cluster.supervisor import POLL_S, Cluster
from raft_core.check import PENDING, Call
from raft_core.machine import Command

CLIENTS: Final = 8
FAULT_S: Final = (0.3, 1.5)
"""The range of a fault's duration. It reaches from less than an election timeout to more."""
CALM_S: Final = 0.5
PATIENCE_S: Final = 30.0
"""The time for which a cluster without a fault may answer nobody."""


@dataclass(slots=True)
class Outcome:
    """The results of a run. `problems` say why it has ended early. `lost` has the confirmed writes that are gone."""

    calls: list[Call]
    kills: int = 0
    pauses: int = 0
    writes: int = 0
    duration_s: float = 0.0
    longest_outage_s: float = 0.0
    lost: list[Call] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)


class FaultRun:
    """One run on a cluster. `tell` receives a line for each fault."""

    def __init__(self, cluster: Cluster, tell: Callable[[str], None]) -> None:
        self._cluster = cluster
        self._tell = tell
        self._workload = Workload()
        self._outcome = Outcome(self._workload.calls)
        self._random = Random()  # noqa: S311 - no secret
        self._began_us = now_us()

    def run(self, is_over: Callable[[Outcome], bool]) -> Outcome:
        """Cause faults under load until `is_over`. Then kill and restart all servers, and read every key."""
        outcome, stop = self._outcome, Event()
        with ThreadPoolExecutor(CLIENTS) as pool:
            clients = [pool.submit(self._keep_working, f"c{number}", stop) for number in range(1, CLIENTS + 1)]
            try:
                while self._wait_for_recovery() and not is_over(outcome):
                    self._cause_fault()
            finally:
                stop.set()
            for client in clients:
                client.result()
        self._measure()
        if not outcome.problems:
            self._kill(self._cluster.layout.names, 0, "and read every key")
            self._find_lost_writes()
        return outcome

    def _keep_working(self, name: str, stop: Event) -> None:
        with closing(Client(name, self._cluster.layout, self._workload.calls)) as client:
            while not stop.is_set():
                client.execute(self._workload.next_command(), stop.is_set)

    def _wait_for_recovery(self) -> bool:
        """Wait until a request succeeds and some more time has passed. Return False if there is a problem."""
        self._cluster.wait_until_started()
        calls, since_us, known = self._workload.calls, now_us(), len(self._workload.calls)
        while not any(call.completed >= since_us for call in calls[known:]):
            if self._has_failed(since_us):
                return False
            time.sleep(POLL_S)
        time.sleep(CALM_S)
        self._outcome.duration_s = (now_us() - self._began_us) / 1e6
        return not self._has_failed(now_us())

    def _has_failed(self, waiting_since_us: int) -> bool:
        """Record and return whether a server has failed, or the clients have waited for too long."""
        problems = self._outcome.problems
        problems += [error for error in self._cluster.errors if error not in problems]
        if not problems and now_us() - waiting_since_us > PATIENCE_S * 1e6:
            problems.append(f"All servers are running, but none has completed a request for {PATIENCE_S:g} s.")
        return bool(problems)

    def _cause_fault(self) -> None:
        names, duration_s = self._cluster.layout.names, self._random.uniform(*FAULT_S)
        leader = self._cluster.leader or self._random.choice(names)
        minority = sorted(self._random.sample(names, len(names) // 2))
        verb, victims = self._random.choice(
            [("kill", [leader])] * 3 + [("kill", minority), ("kill", names), ("pause", [leader]), ("pause", minority)]
        )
        if verb == "kill":
            self._kill(victims, duration_s, f"for {duration_s:.1f} s")
            return
        self._announce("pause", victims, f"for {duration_s:.1f} s")
        for name in victims:
            self._cluster.servers[name].pause()
        time.sleep(duration_s)
        for name in victims:
            self._cluster.servers[name].resume()
        self._outcome.pauses += len(victims)

    def _kill(self, victims: list[str], duration_s: float, says: str) -> None:
        self._announce("kill -9", victims, says)
        for name in victims:
            self._cluster.servers[name].kill()
        time.sleep(duration_s)
        # A restart would discard the error of a server that has just failed by itself.
        self._has_failed(now_us())
        for name in victims:
            self._cluster.restart(name)
        self._outcome.kills += len(victims)

    def _announce(self, verb: str, victims: list[str], says: str) -> None:
        leader = self._cluster.leader
        names = " ".join(f"{name} (leader)" if name == leader else name for name in victims)
        self._tell(f"{(now_us() - self._began_us) / 1e6:6.1f} s  {verb} {names}, {says}")

    def _measure(self) -> None:
        """Count the confirmed writes, and find the longest time without one after the first."""
        outcome, end_us = self._outcome, now_us()
        times = sorted(call.completed for call in self._workload.confirmed)
        outcome.writes, outcome.duration_s = len(times), (end_us - self._began_us) / 1e6
        gaps = pairwise([*(times or [self._began_us]), end_us])
        outcome.longest_outage_s = max(later - earlier for earlier, later in gaps) / 1e6

    def _find_lost_writes(self) -> None:
        self._cluster.wait_until_started()
        confirmed, words = self._workload.confirmed, dict[str, list[str]]()
        with closing(Client("last", self._cluster.layout, self._workload.calls)) as client:
            for key in dict.fromkeys(call.command.key for call in confirmed):
                if (read := self._read(client, key)) is None:
                    return
                words[key] = str(read.result or "").split(",")
        self._outcome.lost = [
            call for call in confirmed if str(call.command.value).removesuffix(",") not in words[call.command.key]
        ]

    def _read(self, client: Client, key: str) -> Call | None:
        since_us = now_us()
        while call := client.execute(Command("get", key), lambda: self._has_failed(since_us)):
            if call.completed != PENDING:
                return call
        return None
