"""`orbital-raft test`: test a student's Raft implementation, stage by stage."""

from __future__ import annotations

import argparse
import json
import os
import shlex
import sys
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.files import FileError, check_writable, not_started, print_error, read_bytes, write_text

if TYPE_CHECKING:
    from app.own_raft.running import StageReport
    from app.own_raft.stage import Stage
    from app.own_raft.trial import Program
    from app.own_raft.verdict import Check

FAILED: Final = 1
BAD_INPUT: Final = 2
WORDS: Final = {"passed": "passed", "failed": "FAILED", "not_attempted": "not attempted"}


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "test",
        help="test your own Raft: your program plays the servers",
        description=(
            "Runs PROGRAM as the servers of a simulated cluster, stage by stage. What breaks is "
            "made as short as it can be. Exit code 0: nothing failed, 1: a stage failed, 2: bad usage, or the program "
            "cannot be started. Options stand before PROGRAM; everything from there on is its own command line."
        ),
    )
    parser.add_argument("--stage", metavar="NAME", help="only the stages up to this one (all)")
    parser.add_argument("--seed", type=_number, default=1, metavar="N", help="what everything is drawn from (1)")
    parser.add_argument("--schedules", type=_count, default=300, metavar="N", help="schedules of faults a stage (300)")
    parser.add_argument("--workers", type=_count, default=os.cpu_count() or 1, metavar="N", help="processes (all)")
    parser.add_argument("--json", metavar="OUT", help="write the report as JSON")
    parser.add_argument("--out", type=Path, metavar="DIR", help="write each counterexample into DIR, as script and log")
    parser.add_argument("--replay", metavar="SCRIPT", help="instead, play one script and tell it line by line")
    parser.add_argument("program", metavar="PROGRAM", help="your program")
    parser.add_argument("arguments", metavar="ARG", nargs=argparse.REMAINDER, help="what it is started with")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Run the stages and return the exit code."""
    from app.own_raft.process import Timeouts
    from app.own_raft.report import document
    from app.own_raft.running import Plan, StageRunner
    from app.own_raft.stage import STAGES
    from app.own_raft.trial import Program

    names = [stage.name for stage in STAGES]
    if args.stage is not None and args.stage not in names:
        print_error(f"orbital-raft: --stage: {args.stage!r} is no stage; stages are {', '.join(names)}")
        return BAD_INPUT
    stages = STAGES[: names.index(args.stage) + 1] if args.stage is not None else STAGES
    command = (args.program, *args.arguments)
    plan = Plan(Program(command, Timeouts()), stages, args.seed, args.schedules, args.workers)
    if args.replay is not None:
        return _replay(args.replay, plan.program, args.out)
    reports: list[StageReport] = []
    printed: set[str] = set()
    try:
        check_writable(args.json)
        if args.out is not None:
            args.out.mkdir(parents=True, exist_ok=True)
        progress = Progress()
        for report in StageRunner(plan, progress.start).stages():
            reports.append(report)
            progress.clear()
            _print_report(report, args, command, printed)
        if args.json is not None:
            write_text(args.json, json.dumps(document(command, args.seed, reports), ensure_ascii=False, indent=1))
    except FileError as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    except OSError as error:
        print_error(f"orbital-raft: {not_started(args.program, error)}")
        return BAD_INPUT
    return FAILED if any(report.state == "failed" for report in reports) else 0


class Progress:
    """A progress display on stderr: a single updating line on a terminal, otherwise one line per check."""

    def __init__(self) -> None:
        self._rewrites = sys.stderr.isatty()

    def start(self, stage: Stage, check: str) -> None:
        """Show that a check has started."""
        says = f"{stage.name}: {check} .."
        print(f"\r{says}\x1b[K" if self._rewrites else says, end="" if self._rewrites else "\n", file=sys.stderr)
        sys.stderr.flush()

    def clear(self) -> None:
        """Erase the progress line before a report is printed."""
        if self._rewrites:
            print("\r\x1b[K", end="", file=sys.stderr, flush=True)


def _replay(name: str, program: Program, out: Path | None) -> int:
    """Run one script against the program, save the log in `out` if given, and return the exit code."""
    from app.own_raft.replay import replay
    from raft_core.script import MAX_BYTES, ScriptError, decode, parse

    try:
        script = parse(decode(read_bytes(name, MAX_BYTES), name), name)
        if script.scenario.starts:
            raise FileError(f"{name} gives servers a state to begin with, and a program begins with an empty disk")
        keep = None
        if out is not None:
            out.mkdir(parents=True, exist_ok=True)
            keep = partial(write_text, str(out / f"{Path(name).stem}.jsonl"))
        return 0 if replay(program, script, print, keep) else FAILED
    except (FileError, ScriptError) as error:
        print_error(f"orbital-raft: {error}")
    except OSError as error:
        print_error(f"orbital-raft: {not_started(program.command[0], error)}")
    return BAD_INPUT


def _print_report(report: StageReport, args: argparse.Namespace, command: tuple[str, ...], printed: set[str]) -> None:
    """Print a stage's result and its failures. Repeated failures are shortened to one line."""
    stage = report.stage
    print(f"{stage.name:<12} {WORDS[report.state]:<14} {stage.title}")
    if report.state == "not_attempted":
        print(
            f'    It needs an input for which the program did not ask: "wants":["{stage.needs}"] in its first answer.'
        )
    for check in report.checks:
        if check.state == "failed" and check.says in printed:
            print(f"    {check.name}: {check.says}")
        elif check.state == "failed":
            printed.add(check.says)
            _print_failure(report, check, args, command)
    sys.stdout.flush()


def _print_failure(report: StageReport, check: Check, args: argparse.Namespace, command: tuple[str, ...]) -> None:
    print(f"\n  {check.name}: {check.says}")
    if check.waits:
        print(f"  Why nothing more happens: {check.waits}")
    if check.property is not None:
        print(f"  Broken: {check.property}")
    # Suggest --out, so that the counterexample can be inspected and replayed.
    again = [
        "orbital-raft",
        "test",
        "--stage",
        report.stage.name,
        "--seed",
        str(args.seed),
        "--out",
        "found",
        *command,
    ]
    if args.out is not None and check.script is not None:
        path = args.out / f"{report.stage.name}-{check.name.replace(' ', '-')}.raft"
        write_text(str(path), check.script)
        again = ["orbital-raft", "test", "--replay", str(path), *command]
        if check.log:
            write_text(str(path.with_suffix(".jsonl")), check.log)
            print(
                f"  To look at it: orbital-raft import {path.with_suffix('.jsonl')} --out {path.with_suffix('.html')}"
            )
    if check.script is not None:
        print("  The schedule:")
        for line in check.script.splitlines():
            print(f"    {line}")
    if check.figure_2:
        print(f"  Figure 2: {check.figure_2}")
    print(f"  Again: {shlex.join(again)}\n")


def _integer(text: str, lowest: int, highest: int) -> int:
    if not (text.isascii() and text.isdigit() and lowest <= int(text) <= highest):
        raise argparse.ArgumentTypeError(f"{text!r} is not a whole number from {lowest} to {highest:,}")
    return int(text)


def _number(text: str) -> int:
    return _integer(text, 0, 2**32)


def _count(text: str) -> int:
    return _integer(text, 1, 1_000_000)
