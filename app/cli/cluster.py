"""`orbital-raft cluster`: run a Raft program as real servers on this machine."""

from __future__ import annotations

import argparse
import errno
import os
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Final

from app.cli.check_history import report_history
from app.cli.explore import seconds_above_zero
from app.cli.files import not_started, print_error
from raft_core.text import printable

if TYPE_CHECKING:
    from app.local_cluster.faults import Outcome
    from app.local_cluster.supervisor import Cluster

FAILED: Final = 1
BAD_INPUT: Final = 2
DEFAULT_PORT: Final = 8101
MAX_PORT: Final = 65_526
DEFAULT_FOLDER: Final = ".raft-data"
"""A hidden folder is left out when a project is handed in."""
SEARCH_S: Final = 60.0


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "cluster",
        help="run your own Raft as real servers on this machine",
        description=(
            "Runs PROGRAM, or else the lab's own Raft, as servers with TCP, timers and disks, which answer reads and "
            "writes over HTTP. This is for learning: it uses loopback only, and the members are fixed. Exit code 0: "
            "nothing failed, 1: a server failed or a client was told something untrue, 2: bad usage, or the cluster "
            "cannot be started, 3: the history was not decided in time. Options stand before PROGRAM."
        ),
    )
    parser.add_argument("--servers", type=int, choices=(3, 5), default=3, help="the number of servers (3)")
    parser.add_argument(
        "--faults",
        type=seconds_above_zero,
        metavar="SECONDS",
        help="run clients for this long while killing and pausing servers, and check what they were told",
    )
    parser.add_argument(
        "--port", type=_port, metavar="N", help=f"the port of S1; 0 is any ({DEFAULT_PORT}, and any with --faults)"
    )
    parser.add_argument(
        "--data", type=Path, metavar="DIR", help=f"the servers' disks ({DEFAULT_FOLDER}, and temporary with --faults)"
    )
    parser.add_argument("program", metavar="PROGRAM", nargs="?", help="your program")
    parser.add_argument("arguments", metavar="ARG", nargs=argparse.REMAINDER, help="what it is started with")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Run the cluster and return the exit code."""
    from app.checking.own_raft.system import find_program
    from app.local_cluster.console import run_console
    from app.local_cluster.layout import ClusterError
    from app.local_cluster.supervisor import run_cluster

    if args.program is not None and find_program(args.program) is None:
        code = errno.EACCES if Path(args.program).exists() and os.sep in args.program else errno.ENOENT
        print_error(f"orbital-raft: {not_started(args.program, OSError(code, os.strerror(code)))}")
        return BAD_INPUT
    command = None if args.program is None else (args.program, *args.arguments)
    port = args.port if args.port is not None else 0 if args.faults else DEFAULT_PORT
    with ExitStack() as stack:
        # On Windows, a server that was just killed may still have its files open.
        temporary = partial(TemporaryDirectory, ignore_cleanup_errors=True)
        folder = args.data or Path(stack.enter_context(temporary()) if args.faults else DEFAULT_FOLDER)
        try:
            cluster = stack.enter_context(run_cluster(command, folder, args.servers, port))
        except (ClusterError, OSError) as error:
            print_error(f"orbital-raft: {error}")
            return BAD_INPUT
        if not any(server.is_up for server in cluster.servers.values()):
            _tell(*cluster.errors[:1], "No server is running. To find the cause, run: orbital-raft test PROGRAM")
            return FAILED
        if not args.faults:
            run_console(cluster, _tell)
            return 0
        outcome = _run_faults(cluster, args.faults)
    return _report(outcome)


def _run_faults(cluster: Cluster, seconds: float) -> Outcome:
    from app.local_cluster.faults import CLIENTS, FaultRun

    _tell(f"{CLIENTS} clients write to {cluster.layout.size} servers and read from them, for {seconds:g} s.")
    return FaultRun(cluster, _tell).run(lambda outcome: outcome.duration_s >= seconds)


def _report(outcome: Outcome) -> int:
    """Print the results of a run with faults, and return the exit code."""
    from app.checking.histories.history import History

    _tell(
        "",
        f"Kills: {outcome.kills}. Pauses: {outcome.pauses}.",
        f"Confirmed writes: {outcome.writes:,}, which is {outcome.writes / outcome.duration_s:,.0f} a second.",
        f"Longest outage: {outcome.longest_outage_s:.1f} s without a confirmed write.",
        *outcome.problems,
    )
    if outcome.lost:
        first = outcome.lost[0].command
        _tell(f"Lost writes: {len(outcome.lost):,}. The first appended {first.value!r} to {first.key}.")
    elif not outcome.problems:
        _tell("Lost writes: none, also after a kill -9 of all servers.")
    code = report_history(History(outcome.calls), SEARCH_S) if outcome.calls else 0
    return FAILED if outcome.problems or outcome.lost else code


def _tell(*texts: str) -> None:
    for line in "\n".join(texts).split("\n"):
        print(printable(line), flush=True)


def _port(text: str) -> int:
    if not (text.isascii() and text.isdigit() and int(text) <= MAX_PORT):
        raise argparse.ArgumentTypeError(f"{text!r} is not a port from 0 to {MAX_PORT}")
    return int(text)
