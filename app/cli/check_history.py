"""`orbital-raft check-history`: check a client history for linearizability."""

from __future__ import annotations

import argparse
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.argument_types import seconds_above_zero
from app.cli.files import FileError, check_writable, print_error, read_text, tell, write_text
from app.cli.other_commands import suggest_command

if TYPE_CHECKING:
    from app.checking.histories.history import FileHistory
    from raft_core.check.counterexample import Counterexample

NOT_LINEARIZABLE: Final = 1
BAD_INPUT: Final = 2
UNKNOWN: Final = 3
MAX_BYTES: Final = 256 * 1024 * 1024


@dataclass(slots=True, frozen=True)
class HistoryVerdict:
    """The exit code for a history, the verdict in words, and the counterexample if there is one."""

    code: int
    says: str
    counterexample: Counterexample | None = None


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "check-history",
        help="check a client history for linearizability",
        description=(
            "Reads a history from Jepsen, Knossos, Maelstrom or Porcupine, or operations as JSON lines. "
            "Exit code 0: linearizable, 1: not linearizable (prints a small counterexample), 2: bad input, "
            "3: not decided in time."
        ),
    )
    parser.add_argument("file", metavar="FILE", help="EDN, JSON, Jepsen's log, or JSON lines; - is stdin")
    parser.add_argument("--seconds", type=seconds_above_zero, default=60.0, metavar="S", help="how long to search (60)")
    parser.add_argument("--initial", metavar="VALUE", help="the value that every key starts with, such as 0 (none)")
    parser.add_argument("--order", action="store_true", help="print one valid order of a linearizable history")
    parser.add_argument("--out", metavar="PAGE", help="also write a page that draws the operations and the faults")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Check the history and return the exit code."""
    from app.checking.histories.formats import parse_history
    from app.checking.histories.history import BadLineError, parse_value

    text = ""
    try:
        check_writable(args.out)
        initial = None if args.initial is None else parse_value(args.initial)
        text = read_text(args.file, MAX_BYTES)
        history = parse_history(text, initial)
        verdict = report_history(history, args.seconds, shows_order=args.order)
        for note in history.notes:
            tell(note)
        if args.out is not None:
            _write_page(args.out, "stdin" if args.file == "-" else Path(args.file).name, history, verdict)
    except FileError as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    except BadLineError as error:
        says = f"{args.file}:{'' if str(error)[0].isdigit() else ' '}{error}"
        print_error(suggest_command("check-history", args.file, text) or says)
        return BAD_INPUT
    return verdict.code


def report_history(history: FileHistory, seconds: float, *, shows_order: bool = False) -> HistoryVerdict:
    """Check a history for at most some seconds, and print the verdict."""
    from app.checking.histories.report import format_counterexample
    from raft_core.check import PENDING
    from raft_core.check.counterexample import shrink
    from raft_core.check.linearizability import search_keys

    deadline = time.monotonic() + seconds

    def is_late() -> bool:
        return time.monotonic() >= deadline

    calls = history.calls
    verdict, keys = search_keys(calls, history.values, sys.maxsize, is_late)
    count = f"{len(calls):,} operation{'' if len(calls) == 1 else 's'}"
    if verdict == "yes":
        print(f"linearizable: {count}", flush=True)
        if shows_order:
            _print_order(history, is_late)
        elif any(call.completed == PENDING and call.command.op != "get" for call in calls):
            history.notes.append("a write with an unknown outcome may take effect late; --order shows one valid order")
        return HistoryVerdict(
            0, f"Linearizable: there is an order that explains every result. The history has {count}."
        )
    if verdict == "unknown":
        names = ", ".join(map(repr, keys[:10])) + (", ..." if len(keys) > 10 else "")
        tell(f"unknown: {count}, and {seconds:g} s were not enough for {names}")
        return HistoryVerdict(UNKNOWN, f"Not decided: {count}, and {seconds:g} s were not enough for {names}.")
    tell(f"not linearizable: {count}; these operations on {keys[0]!r} fit no order:")
    print(flush=True)
    counterexample = shrink([call for call in calls if call.command.key == keys[0]], history.initial, is_late)
    for line in format_counterexample(counterexample, history):
        tell(line)
    if is_late():
        history.notes.append(f"{seconds:g} s were not enough to shorten the counterexample further")
    if history.notes:
        print()
    says = f"Not linearizable: the red operations on {keys[0]!r} fit no order. The history has {count}."
    return HistoryVerdict(NOT_LINEARIZABLE, says, counterexample)


def _write_page(path: str, name: str, history: FileHistory, verdict: HistoryVerdict) -> None:
    from app.lab.offline.history_page import page_of_history

    write_text(path, page_of_history(history, verdict.counterexample, name, verdict.says))
    tell(f"wrote {path}")


def _print_order(history: FileHistory, is_late: Callable[[], bool]) -> None:
    from app.checking.histories.report import format_order
    from raft_core.check.linearizability import find_order

    order = find_order(history.calls, history.values, is_late)
    if order is None:
        history.notes.append("there wasn't enough time to find the order again; allow more with --seconds")
        return
    print("one valid order:\n")
    for line in format_order(order, history):
        tell(line)
    if history.notes:
        print()
