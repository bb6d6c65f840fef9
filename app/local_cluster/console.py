"""The terminal of a running cluster: a table of its servers, and commands that kill, pause and restart them."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import astuple
from queue import Empty, SimpleQueue
from threading import Thread
from typing import Final

from app.common import shell
from app.local_cluster.supervisor import POLL_S, Cluster, Row

TABLE_INTERVAL_S: Final = 1.0
"""The table is printed again when it has changed, but not so often that nobody can type."""
COMMANDS: Final = "kill S1, pause S1, resume S1 or restart S1. Instead of S1, name any servers, leader or all"


def run_console(cluster: Cluster, tell: Callable[[str], None]) -> None:
    """Show a cluster and carry out commands until `quit` is typed."""
    lines: SimpleQueue[str] = SimpleQueue()
    Thread(target=_read_lines, args=(lines,), daemon=True).start()
    url = cluster.layout.url("S1")
    # In Windows PowerShell, curl is another command.
    curl = "curl.exe" if shell.IS_WINDOWS else "curl"
    signals = "" if shell.IS_WINDOWS else "kill -9, kill -STOP and kill -CONT with a process ID work too. "
    tell(f"The data is in {cluster.layout.folder}. Write and read in another terminal:")
    tell(f"  {curl} -L -X PUT -d hello {url}/kv/greeting")
    tell(f"  {curl} -L {url}/kv/greeting")
    tell(f"Type {COMMANDS}.")
    tell(f"{signals}Ctrl+C or quit stops the cluster.")
    shown: list[Row] = []
    errors: list[str] = []
    shown_s = 0.0
    while True:
        with suppress(Empty):
            words = lines.get(timeout=POLL_S).split()
            if words == ["quit"]:
                return
            if words and (problem := carry_out(cluster, *words)):
                tell(problem)
            else:
                shown, shown_s = [], 0.0
        rows = [server.row for server in cluster.servers.values()]
        if rows != shown and time.monotonic() - shown_s >= TABLE_INTERVAL_S:
            new_errors = [error for error in cluster.errors if error not in errors]
            for line in ("", *format_table(cluster, rows), *"\n".join(new_errors).splitlines()):
                tell(line)
            shown, errors, shown_s = rows, cluster.errors, time.monotonic()


def carry_out(cluster: Cluster, verb: str, *targets: str) -> str:
    """Carry out a command. Return why that is not possible, or ""."""
    names = _resolve(cluster, targets)
    if verb not in ("kill", "pause", "resume", "restart") or not names or not set(names) <= cluster.servers.keys():
        return "There is no leader." if "leader" in targets and cluster.leader is None else f"Type {COMMANDS}."
    if verb in ("pause", "resume") and (down := [name for name in names if not cluster.servers[name].is_up]):
        return f"{down[0]} is down. Start it with: restart {down[0]}"
    for name in names:
        if verb == "restart":
            cluster.restart(name)
        else:
            getattr(cluster.servers[name], verb)()
    return ""


def format_table(cluster: Cluster, rows: Sequence[Row]) -> Iterator[str]:
    """Yield the lines of the table of servers."""
    table: list[tuple[object, ...]] = [("server", "role", "term", "commit", "process", "address")]
    table += [(*("-" if cell is None else cell for cell in astuple(row)), cluster.layout.url(row.name)) for row in rows]
    return ("{:<7} {:<14} {:>5} {:>8} {:>8}  {}".format(*cells) for cells in table)


def _resolve(cluster: Cluster, targets: Sequence[str]) -> list[str]:
    if "all" in targets:
        return cluster.layout.names
    return [(cluster.leader or "") if target == "leader" else target.upper() for target in targets]


def _read_lines(lines: SimpleQueue[str]) -> None:
    """Queue the lines of stdin. The cluster keeps running after its end."""
    # Python cannot exit while a thread holds the lock of a buffered stream.
    with suppress(OSError, ValueError), open(sys.stdin.fileno(), "rb", buffering=0, closefd=False) as stream:
        for line in stream:
            lines.put(line.decode(errors="replace"))
