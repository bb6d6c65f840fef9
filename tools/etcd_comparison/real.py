"""Three etcd members on loopback, with clients and faults. Only processes that it started are signalled."""

from __future__ import annotations

import json
import signal
import socket
import subprocess
import time
from base64 import b64encode
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager, suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event, Thread
from typing import Final

from raft_core.sim.load import LOAD_CLIENTS, LOAD_KEYS
from raft_core.units import parse_duration
from tools.etcd_comparison.collectors import HOST, Prometheus, run_loop
from tools.etcd_comparison.incidents import CALM_S, Incident

WRITE_TIMEOUT_S: Final = 2.0
START_ATTEMPTS: Final = 3
POLL_S: Final = 0.2
QUOTA_BYTES: Final = 16_000_000
LARGE_VALUE_BYTES: Final = 500_000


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
            "quota-backend-bytes": QUOTA_BYTES,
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
        """Return the lines of `/metrics`, or none if the member does not answer."""
        if not self.is_running:
            # Its port may belong to another process by now.
            return []
        with suppress(OSError, HTTPException), closing(HTTPConnection(HOST, self.port, timeout=1)) as http:
            http.request("GET", "/metrics")
            return http.getresponse().read().decode().splitlines()
        return []

    def _run(self, *command: str) -> None:
        self._processes.append(subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))


@contextmanager
def run_cluster(load: int = 10, snapshot_every: int = 10_000) -> Iterator[dict[str, Member]]:
    """Run three members under `load` writes per second. S1 is the leader, and clients write through S2."""
    with TemporaryDirectory(prefix="etcd-") as folder, ExitStack() as stack:
        members = start_cluster(stack, Path(folder), snapshot_every)
        for number in range(len(LOAD_CLIENTS)):
            client = _Client(members[1].port, number)
            stack.callback(client.close)
            # The first write is slow, because it opens a connection.
            client.write()
            _repeat(stack, client.write, len(LOAD_CLIENTS) / load, number / load)
        yield dict(zip(("S1", "S2", "S3"), members, strict=True))


@contextmanager
def collect(cast: dict[str, Member], out: Path, intervals_s: Sequence[int] = (1,)) -> Iterator[Prometheus]:
    """Collect metrics with both recipes of the manual. The files of each interval go into a folder such as `out/1s`."""
    ports = {name: member.port for name, member in cast.items()}
    with ExitStack() as stack:
        prometheus = stack.enter_context(Prometheus.run(ports, intervals_s))
        for interval_s in intervals_s:
            (out / f"{interval_s}s").mkdir(parents=True, exist_ok=True)
            for name, port in ports.items():
                stack.enter_context(run_loop(port, interval_s, out / f"{interval_s}s" / f"{name}.prom"))
        yield prometheus
        for interval_s in intervals_s:
            prometheus.query(interval_s, out / f"{interval_s}s")


def record(incident: Incident, out: Path) -> None:
    """Cause an incident, and write its metrics into the folder `out`."""
    with run_cluster(incident.load, incident.snapshot_every) as cast, collect(cast, out, incident.intervals_s):
        for line in (f"run {CALM_S}s", *incident.lines):
            _carry_out(line, cast)


def start_cluster(stack: ExitStack, folder: Path, snapshot_every: int) -> list[Member]:
    """Start three members, and return the leader first. If another process takes a port meanwhile, all start again."""
    for attempt in range(START_ATTEMPTS):
        members = [Member(f"m{number}", folder / str(attempt)) for number in (1, 2, 3)]
        for member in members:
            member.configure(members, snapshot_every)
            stack.callback(member.kill)
            member.start()
        while all(member.is_running for member in members):
            time.sleep(POLL_S)
            scrapes = {member: member.scrape() for member in members}
            leaders = [member for member, lines in scrapes.items() if "etcd_server_is_leader 1" in lines]
            if leaders and all("etcd_server_has_leader 1" in lines for lines in scrapes.values()):
                return sorted(members, key=lambda member: member not in leaders)
        for member in members:
            member.kill()
    raise OSError(f"etcd did not start in {START_ATTEMPTS} attempts")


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
        case ["fill", server]:
            with closing(_Client(cast[server].port, 0)) as client:
                for _ in range(QUOTA_BYTES // LARGE_VALUE_BYTES + 10):
                    client.write(LARGE_VALUE_BYTES)
                    # etcd measures its database when it commits a batch.
                    time.sleep(0.1)
        case _:
            raise ValueError(f"{line!r} cannot be done to etcd")


class _Client:
    """A client that writes through one member's JSON gateway."""

    def __init__(self, port: int, number: int) -> None:
        self._http = HTTPConnection(HOST, port, timeout=WRITE_TIMEOUT_S)
        self._count = number

    def write(self, length: int = 0) -> None:
        self._count += 1
        pair = {"key": f"k{self._count % LOAD_KEYS}", "value": str(self._count).ljust(length)}
        body = json.dumps({name: b64encode(text.encode()).decode() for name, text in pair.items()})
        try:
            self._http.request("POST", "/v3/kv/put", body)
            self._http.getresponse().read()
        except OSError, HTTPException:
            self.close()

    def close(self) -> None:
        self._http.close()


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
