"""`orbital-raft check-history`: check a client history for linearizability."""

from __future__ import annotations

import argparse
import time
from typing import TYPE_CHECKING, Final

from app.cli.client_history import MAX_BYTES, BadLineError, read_history
from app.cli.explore import seconds_above_zero
from app.cli.files import FileError, print_error, read_text, tell

if TYPE_CHECKING:
    from raft_core.check import Call

NOT_LINEARIZABLE: Final = 1
BAD_INPUT: Final = 2
UNKNOWN: Final = 3


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "check-history",
        help="check a client history for linearizability",
        description=(
            "Reads operations as JSON lines. A write has a value; a read has the result that it returned. "
            "Exit code 0: linearizable, 1: not linearizable (prints the smallest counterexample), 2: bad input, "
            "3: not decided in time."
        ),
    )
    parser.add_argument("file", metavar="FILE", help="JSON lines, one operation each; - is stdin")
    parser.add_argument("--seconds", type=seconds_above_zero, default=60.0, metavar="S", help="how long to search (60)")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Check the history and return the exit code."""
    from raft_core.check import linearizable
    from raft_core.check.window import smallest_window

    try:
        calls = read_history(read_text(args.file, MAX_BYTES))
    except FileError as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    except BadLineError as error:
        print_error(f"{args.file}:{error}")
        return BAD_INPUT
    if not calls:
        print_error(f"{args.file}: it has no operations")
    deadline = time.monotonic() + args.seconds
    verdict = linearizable(calls, budget=2**62, stop=lambda: time.monotonic() >= deadline)
    count = f"{len(calls):,} operation{'' if len(calls) == 1 else 's'}"
    if verdict == "yes":
        print(f"linearizable: {count}")
        return 0
    if verdict == "unknown":
        print(f"unknown: {count}, and {args.seconds:g} s were not enough")
        return UNKNOWN
    window = smallest_window(calls)
    print(f"not linearizable: {count}; these operations on {window[0].command.key!r} fit no order:\n")
    _print_window(window)
    return NOT_LINEARIZABLE


def _print_window(window: list[Call]) -> None:
    rows = [("client", "operation", "result", "from us", "to us")]
    for call in window:
        result = "unknown" if call.completed < 0 else _seen(call.result) if call.command.op in ("get", "cas") else ""
        until = str(call.completed) if call.completed >= 0 else "?"
        rows.append((call.client, _words(call), result, str(call.invoked), until))
    widths = [max(len(row[column]) for row in rows) for column in range(5)]
    for row in rows:
        cells = [cell.ljust(width) for cell, width in zip(row[:3], widths[:3], strict=True)]
        cells += [cell.rjust(width) for cell, width in zip(row[3:], widths[3:], strict=True)]
        tell("  " + "  ".join(cells).rstrip())


def _words(call: Call) -> str:
    command = call.command
    parts = [command.op, command.key]
    parts += [_seen(word) for word in (command.expected, command.value) if word is not None]
    return " ".join(parts)


def _seen(value: str | bool | None) -> str:
    if value is None:
        return "none"
    if isinstance(value, bool):
        return "true" if value else "false"
    return value.removeprefix("\0")
