"""Three etcd members on loopback, with clients, a scraper and faults. Only processes that it started are signalled."""

from __future__ import annotations

import json
import signal
import socket
import subprocess
import time
from base64 import b64encode
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event, Thread
from typing import Final

from app.lab.offline.metrics.scrapes import is_wanted
from raft_core.sim.load import LOAD_CLIENTS, LOAD_KEYS
from raft_core.units import parse_duration
from tools.etcd_comparison.incidents import CALM_S, Incident

HOST: Final = "127.0.0.1"
SCRAPE_S: Final = 1.0
WRITE_TIMEOUT_S: Final = 2.0
START_TIMEOUT_S: Final = 30
START_ATTEMPTS: Final = 3


class Member:
    """One etcd process, with its default timeouts."""

    def __init__(self, name: str, folder: Path) -> None:
        self.name, self.folder = name, folder / name
        with socket.create_server((HOST, 0)) as first, socket.create_server((HOST, 0)) as second:
            self.port: int = first.getsockname()[1]
            self.peer_url = f"http://{HOST}:{second.getsockname()[1]}"
        self._options: list[str] = []
        self._processes: list[subprocess.Popen[bytes]] = []

    @property
    def is_running(self) -> bool:
        return any(process.poll() is None for process in self._processes[:1])

    def configure(self, members: list[Member], snapshot_every: int) -> None:
        url = f"http://{HOST}:{self.port}"
        options = {
            "name": self.name,
            "data-dir": self.folder,
            "listen-client-urls": url,
            "advertise-client-urls": url,
            "listen-peer-urls": self.peer_url,
            "initial-advertise-peer-urls": self.peer_url,
            "initial-cluster": ",".join(f"{each.name}={each.peer_url}" for each in members),
            "snapshot-count": snapshot_every,
            "metrics": "extensive",
        }
        self._options = [f"--{key}={value}" for key, value in options.items()]

    def start(self) -> None:
        self._run("etcd", *self._options)

    def slow_disk(self, delay_us: int) -> None:
        injection = f"inject=fdatasync:delay_exit={delay_us}"
        self._run("strace", "-f", "-e", "trace=fdatasync", "-e", injection, "-p", str(self._processes[0].pid))

    def send_signal(self, number: int) -> None:
        self._processes[0].send_signal(number)

    def kill(self) -> None:
        while self._processes:
            process = self._processes.pop()
            process.kill()
            process.wait()

    def scrape(self) -> list[str]:
        """Return the lines of `/metrics` that the dashboard reads, or none if the member does not answer."""
        if not self.is_running:
            # Its port may belong to another process by now.
            return []
        with suppress(OSError, HTTPException), closing(HTTPConnection(HOST, self.port, timeout=SCRAPE_S / 2)) as http:
            http.request("GET", "/metrics")
            return [line for line in http.getresponse().read().decode().splitlines() if is_wanted(line)]
        return []

    def _run(self, *command: str) -> None:
        self._processes.append(subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))


def record(incident: Incident, out: Path) -> None:
    """Cause an incident, and write each member's scrapes into the folder `out`."""
    out.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="etcd-") as folder, ExitStack() as stack:
        members = _start_cluster(stack, Path(folder), incident.snapshot_every)
        leader = _wait_for_leader(members)
        cast = dict(zip(("S1", "S2", "S3"), sorted(members, key=lambda each: each is not leader), strict=True))
        for number in range(len(LOAD_CLIENTS)):
            client = _Client(cast["S2"].port, number)
            stack.callback(client.close)
            _repeat(stack, client.write, len(LOAD_CLIENTS) / incident.load, number / incident.load)
        # The first writes are slow, because they open connections.
        time.sleep(2)
        for member in members:
            _scrape_into(stack, member, out / f"{member.name}.prom")
        for line in (f"run {CALM_S}s", *incident.lines):
            _carry_out(line, cast)


def _start_cluster(stack: ExitStack, folder: Path, snapshot_every: int) -> list[Member]:
    """Start three members. One exits if another process has taken its port meanwhile, and then all start again."""
    for attempt in range(START_ATTEMPTS):
        members = [Member(f"m{number}", folder / str(attempt)) for number in (1, 2, 3)]
        for member in members:
            member.configure(members, snapshot_every)
            stack.callback(member.kill)
            member.start()
        time.sleep(2)
        if all(member.is_running for member in members):
            return members
        for member in members:
            member.kill()
    raise OSError(f"etcd did not start in {START_ATTEMPTS} attempts")


def _wait_for_leader(members: list[Member]) -> Member:
    for _ in range(START_TIMEOUT_S):
        time.sleep(1)
        scrapes = {member: member.scrape() for member in members}
        if all("etcd_server_has_leader 1" in lines for lines in scrapes.values()):
            for member, lines in scrapes.items():
                if "etcd_server_is_leader 1" in lines:
                    return member
    raise TimeoutError(f"etcd elected no leader within {START_TIMEOUT_S} s")


def _carry_out(line: str, cast: dict[str, Member]) -> None:
    match line.split():
        case ["run", length]:
            time.sleep(parse_duration(length) / 1_000_000)
        case ["disk", server, fsync]:
            cast[server].slow_disk(parse_duration(fsync.removeprefix("fsync=")))
        case ["pause" | "resume" as verb, server]:
            cast[server].send_signal(signal.SIGSTOP if verb == "pause" else signal.SIGCONT)
        case ["crash", server]:
            cast[server].kill()
        case ["restart", server]:
            cast[server].start()
        case _:
            raise ValueError(f"{line!r} cannot be done to etcd")


class _Client:
    """A client that writes through one member's JSON gateway."""

    def __init__(self, port: int, number: int) -> None:
        self._http = HTTPConnection(HOST, port, timeout=WRITE_TIMEOUT_S)
        self._count = number

    def write(self) -> None:
        self._count += 1
        pair = {"key": f"k{self._count % LOAD_KEYS}", "value": str(self._count)}
        body = json.dumps({name: b64encode(text.encode()).decode() for name, text in pair.items()})
        try:
            self._http.request("POST", "/v3/kv/put", body)
            self._http.getresponse().read()
        except (OSError, HTTPException):
            self.close()

    def close(self) -> None:
        self._http.close()


def _scrape_into(stack: ExitStack, member: Member, path: Path) -> None:
    file = stack.enter_context(path.open("w", encoding="utf-8"))

    def scrape() -> None:
        now_ms = time.time_ns() // 1_000_000
        file.writelines(f"{line} {now_ms}\n" for line in member.scrape())

    _repeat(stack, scrape, SCRAPE_S, 0)


def _repeat(stack: ExitStack, task: Callable[[], None], period_s: float, delay_s: float) -> None:
    """Run a task on a fixed schedule until `stack` closes. A turn is skipped if the one before is still running."""
    is_over, start = Event(), time.monotonic() + delay_s

    def loop() -> None:
        while not is_over.wait((start - time.monotonic()) % period_s):
            task()

    thread = Thread(target=loop)
    thread.start()
    stack.callback(thread.join)
    stack.callback(is_over.set)
