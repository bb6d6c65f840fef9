"""`orbital-raft cluster`: run a Raft program as real servers on this machine."""

from __future__ import annotations

import argparse
import errno
import os
import shutil
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from tempfile import mkdtemp
from typing import Final

from app.cli.argument_types import seconds_above_zero
from app.cli.files import not_started, print_error

BAD_INPUT: Final = 2
DEFAULT_PORT: Final = 8101
MAX_PORT: Final = 65_526
ELECTION_TIMEOUT_RANGE_S: Final = (0.05, 60.0)
DEFAULT_FOLDER: Final = ".raft-data"
"""A hidden folder is left out when a project is handed in."""


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "cluster",
        help="run your own Raft as real servers on this machine",
        description=(
            "Runs PROGRAM, or else the lab's own Raft, as servers with TCP, timers and disks, which answer reads and "
            "writes over HTTP. This is for learning: it uses loopback only, and the members are fixed. Exit code 0: "
            "nothing failed, 1: a server failed, a property is broken or a client was told something untrue, 2: bad "
            "usage, or the cluster cannot be started, 3: the history was not decided in time, 4: not tested, because "
            "--faults could not complete its round. Options come before PROGRAM."
        ),
    )
    parser.add_argument("--servers", type=int, choices=(3, 5), default=3, help="the number of servers (3)")
    parser.add_argument(
        "--faults",
        type=seconds_above_zero,
        metavar="SECONDS",
        help="run clients through one round of every fault, and for at least this long, and check the run",
    )
    parser.add_argument(
        "--election-timeout",
        type=_election_timeout,
        metavar="SECONDS",
        help="the shortest election timeout; the longest is twice that (0.5)",
    )
    parser.add_argument(
        "--port", type=_port, metavar="N", help=f"the port of S1; 0 is any ({DEFAULT_PORT}, and any with --faults)"
    )
    parser.add_argument(
        "--data", type=Path, metavar="DIR", help=f"the servers' disks ({DEFAULT_FOLDER}, and temporary with --faults)"
    )
    parser.add_argument("program", metavar="PROGRAM", nargs="?", help="your program")
    parser.add_argument("arguments", metavar="ARG", nargs=argparse.REMAINDER, help="its arguments")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Run the cluster and return the exit code."""
    from app.checking.own_raft.system import find_program

    if args.program is not None and find_program(args.program) is None:
        code = errno.EACCES if Path(args.program).exists() and os.sep in args.program else errno.ENOENT
        print_error(f"orbital-raft: {not_started(args.program, OSError(code, os.strerror(code)))}")
        return BAD_INPUT
    command = None if args.program is None else (args.program, *args.arguments)
    if args.data or not args.faults:
        return _run(args, command, args.data or Path(DEFAULT_FOLDER))
    folder, code = Path(mkdtemp(prefix="orbital-raft-")), 0
    try:
        code = _run(args, command, folder)
    finally:
        if code in (0, BAD_INPUT):
            # On Windows, a server that was just killed may still have its files open.
            shutil.rmtree(folder, ignore_errors=True)
    return code


def _run(args: argparse.Namespace, command: Sequence[str] | None, folder: Path) -> int:
    from app.cli.cluster_report import FAILED, report_console, report_faults, tell
    from app.local_cluster.console import run_console
    from app.local_cluster.fault_run import FaultRun
    from app.local_cluster.host import ELECTION_TIMEOUT_US
    from app.local_cluster.layout import ClusterError
    from app.local_cluster.load import CLIENTS
    from app.local_cluster.supervisor import run_cluster

    port = args.port if args.port is not None else 0 if args.faults else DEFAULT_PORT
    timeout_us = args.election_timeout or ELECTION_TIMEOUT_US
    with ExitStack() as stack:
        try:
            cluster = stack.enter_context(
                run_cluster(command, folder, args.servers, port, election_timeout_us=timeout_us)
            )
        except (ClusterError, OSError) as error:
            print_error(f"orbital-raft: {error}")
            return BAD_INPUT
        if not any(server.is_up for server in cluster.servers.values()):
            advice = cluster.data.likely_cause or "To find the cause, run: orbital-raft test PROGRAM"
            tell(*cluster.errors[:1], f"No server is running. Their files are in {folder}", advice)
            return FAILED
        if cluster.data.warning:
            tell(f"Warning: {cluster.data.warning}")
        if not args.faults:
            run_console(cluster, tell)
            return report_console(cluster)
        seconds = args.faults
        tell(f"{CLIENTS} clients use {args.servers} servers, for one round of faults and at least {seconds:g} s.")
        return report_faults(cluster, FaultRun(cluster, tell).run(lambda outcome: outcome.duration_s >= seconds))


def _election_timeout(text: str) -> tuple[int, int]:
    seconds, (least, most) = seconds_above_zero(text), ELECTION_TIMEOUT_RANGE_S
    if not least <= seconds <= most:
        raise argparse.ArgumentTypeError(f"{text!r} is not a number of seconds from {least:g} to {most:g}")
    return round(seconds * 1e6), round(seconds * 2e6)


def _port(text: str) -> int:
    if not (text.isascii() and text.isdigit() and int(text) <= MAX_PORT):
        raise argparse.ArgumentTypeError(f"{text!r} is not a port from 0 to {MAX_PORT}")
    return int(text)
