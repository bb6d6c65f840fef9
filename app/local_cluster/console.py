"""The terminal of a running cluster: a table of its servers, and commands for its servers and links."""

from __future__ import annotations

import re
import sys
import time
import webbrowser
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import astuple
from queue import Empty, SimpleQueue
from threading import Thread
from typing import Final

from app.common import shell
from app.local_cluster.layout import ClusterError
from app.local_cluster.record_page import write_page
from app.local_cluster.supervisor import POLL_S, STOPPED, Cluster, StatusLine
from raft_core.script import ScriptError

TABLE_INTERVAL_S: Final = 1.0
"""The table is printed again when it has changed, but not so often that nobody can type."""
HELP: Final = """\
Type kill S1, pause S1, resume S1 or restart S1. Instead of S1, name any servers, leader or all.
Type cut S1-S2, cut S1>S2, isolate S1, partition S1 | S2 S3, heal S1-S2 or heal for the links.
Type show to open the latest part of the run in the lab."""
SERVER_VERBS: Final = ("kill", "pause", "resume", "restart")
LINK_VERBS: Final = ("cut", "isolate", "partition", "heal")
LEADER: Final = re.compile(r"\bleader\b")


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
    tell(HELP)
    tell(f"{signals}Ctrl+C or quit stops the cluster.")
    shown: list[StatusLine] = []
    errors: list[str] = []
    shown_s = 0.0
    while True:
        with suppress(Empty):
            words = lines.get(timeout=POLL_S).lower().split()
            if words == ["quit"]:
                return
            if words and (reply := carry_out(cluster, *words)):
                tell(reply)
            else:
                shown, shown_s = [], 0.0
        rows = [server.row for server in cluster.servers.values()]
        if rows != shown and time.monotonic() - shown_s >= TABLE_INTERVAL_S:
            current = [*cluster.errors, *filter(None, [cluster.record.error])]
            new_errors = [error for error in current if error not in errors]
            advice = cluster.data.likely_cause if new_errors and cluster.errors and not errors else ""
            cut = f"Cut: {cluster.links.describe()}" if cluster.links.cut else ""
            tell("\n".join(["", *format_table(cluster, rows), *filter(None, [cut, *new_errors, advice])]))
            shown, errors, shown_s = rows, current, time.monotonic()


def carry_out(cluster: Cluster, verb: str, *targets: str) -> str:
    """Carry out a command in lower case. Return what to tell the user in place of the table, or ""."""
    if verb == "show" and not targets:
        return _show(cluster)
    if verb == "resume":
        return _resume(cluster, targets or ("all",))
    arguments = " ".join(targets)
    if verb in (*SERVER_VERBS, *LINK_VERBS) and LEADER.search(arguments):
        if (leader := cluster.leader) is None:
            return "There is no leader."
        arguments = LEADER.sub(leader, arguments)
    if verb in LINK_VERBS:
        return _change_links(cluster, f"{verb} {arguments.upper()}")
    return _change_servers(cluster, verb, arguments.upper().split()) if verb in SERVER_VERBS else HELP


def _change_servers(cluster: Cluster, verb: str, names: Sequence[str]) -> str:
    if "ALL" in names:
        names = [name for name, server in cluster.servers.items() if server.is_up or verb == "restart"]
    elif not names or not set(names) <= cluster.servers.keys():
        return HELP
    if verb in ("pause", "resume") and (down := [name for name in names if not cluster.servers[name].is_up]):
        return f"{down[0]} is down. Start it with: restart {down[0]}"
    for name in names:
        if verb == "restart":
            cluster.restart(name)
        else:
            getattr(cluster.servers[name], verb)()
    return ""


def _resume(cluster: Cluster, targets: Sequence[str]) -> str:
    """Resume servers. `leader` is the one that led when it was paused, which the others may have replaced since."""
    paused = [server for server in cluster.servers.values() if server.row.state in STOPPED]
    names = [target.upper() for target in targets if target not in ("all", "leader")]
    names += [server.name for server in paused if "all" in targets or ("leader" in targets and server.was_leader)]
    if names:
        return _change_servers(cluster, "resume", names)
    return f"No leader is paused. Type: resume {paused[0].name}" if paused else "No server is paused."


def _change_links(cluster: Cluster, directive: str) -> str:
    try:
        cluster.change_links(directive)
    except ScriptError as error:
        return f"{directive.partition(' ')[0]}: {error.says}"
    except ClusterError as error:
        return str(error)
    return ""


def _show(cluster: Cluster) -> str:
    try:
        page = write_page(cluster.record, command=cluster.data.command or ())
    except ClusterError as error:
        return f"There is no page: {error}."
    if shell.has_screen():
        webbrowser.open(page.url)
    moment = "the broken property" if page.findings else "the last fault, restart or repair"
    return "\n".join([*page.findings, f"The page is {page.path}", f"This opens it at {moment}: {page.url}"])


def format_table(cluster: Cluster, rows: Sequence[StatusLine]) -> Iterator[str]:
    """Yield the lines of the table of servers."""
    table: list[tuple[object, ...]] = [("server", "role", "term", "commit", "process", "address")]
    table += [(*("-" if cell is None else cell for cell in astuple(row)), cluster.layout.url(row.name)) for row in rows]
    return ("{:<7} {:<14} {:>5} {:>8} {:>8}  {}".format(*cells) for cells in table)


def _read_lines(lines: SimpleQueue[str]) -> None:
    """Queue the lines of stdin. The cluster keeps running after its end."""
    # Python cannot exit while a thread holds the lock of a buffered stream.
    with suppress(OSError, ValueError), open(sys.stdin.fileno(), "rb", buffering=0, closefd=False) as stream:
        for line in stream:
            lines.put(line.decode(errors="replace"))
