"""`orbital-raft bench`: benchmark the simulator against PySyncObj on the same workload."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import Final

from app.cli.argument_types import whole_number
from app.cli.files import not_started, print_error

BAD_INPUT: Final = 2


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "bench",
        help="measure, and print a table",
        description="Runs benchmarks. Compare the ratios, because times depend on the machine.",
    )
    parser.add_argument(
        "--rounds", type=whole_number(1, 100), default=3, metavar="N", help="how many times to run each benchmark (3)"
    )
    parser.add_argument(
        "--grading",
        type=whole_number(1, 100_000),
        metavar="N",
        help="instead, make N sessions of a class and grade them",
    )
    parser.add_argument("--program", metavar="COMMAND", help="instead, schedules of faults on your own Raft")
    parser.add_argument("--against", metavar="REVISION", help="instead, compare the engine with an earlier commit")
    parser.add_argument("--given-logs", action="store_true", help="instead, search for runs that lead to given logs")
    parser.add_argument("--why", action="store_true", help="instead, ask why in a run of 10,000 events")
    parser.add_argument("--timing", action="store_true", help="instead, move a cut earlier and later")
    parser.add_argument("--lamps", action="store_true", help="instead, play the game on FLP")
    parser.add_argument("--practice", action="store_true", help="instead, generate practice problems of every type")
    parser.add_argument("--course", action="store_true", help="instead, open the pages of a course of 2,000 students")
    parser.add_argument(
        "--histories", type=Path, metavar="FOLDER", help="instead, check the client histories in a folder"
    )
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Run the selected benchmark and return the exit code."""
    if args.given_logs:
        from app.cli.benchmarks.given_logs import main as search

        return search()
    if args.why:
        from app.cli.benchmarks.why import main as time_answers

        return time_answers()
    if args.timing:
        from app.cli.benchmarks.timing import main as time_sweeps

        return time_sweeps()
    if args.lamps:
        from app.cli.benchmarks.lamps import main as time_lamps

        return time_lamps()
    if args.practice:
        from app.cli.benchmarks.practice import main as generate

        return generate()
    if args.course:
        from app.cli.benchmarks.course import main as visit

        return visit()
    if args.histories is not None:
        from app.cli.benchmarks.histories import main as check

        return check(args.histories)
    if args.against is not None:
        if args.grading is not None or args.program is not None:
            print_error("orbital-raft: --against can't be used with --grading or --program")
            return BAD_INPUT
        from app.cli.benchmarks.against import NoRevisionError
        from app.cli.benchmarks.against import main as compare

        try:
            return compare(args.against, args.rounds)
        except NoRevisionError as error:
            print_error(f"orbital-raft: cannot compare with {args.against}: {error}")
            return BAD_INPUT
    if args.grading is not None:
        from app.cli.benchmarks.grading import main as grade

        return grade(args.grading)
    if args.program is not None:
        from app.cli.benchmarks.programs import main as play

        try:
            return play(args.program)
        except OSError as error:
            print_error(f"orbital-raft: {not_started(args.program, error)}")
            return BAD_INPUT
    from app.cli.benchmarks.report import main

    return main(args.rounds)
