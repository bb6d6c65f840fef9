"""`orbital-raft explore`: search for fault schedules that violate a checked property."""

from __future__ import annotations

import argparse
import os
from concurrent.futures.process import BrokenProcessPool
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.argument_types import seconds_above_zero, whole_number
from app.cli.dask_option import add_dask_option, pool_of
from app.cli.explore_flp import play
from app.cli.files import print_error, tell
from app.cli.progress import ProgressBar
from app.common.memory import tune_garbage_collector
from raft_core.units import parse_duration

if TYPE_CHECKING:
    from raft_core.explore import Report

BAD_INPUT: Final = 2
FOUND: Final = 1


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "explore",
        help="search for a schedule of faults that breaks a property",
        description=(
            "Runs random schedules against every checker. Each failure is shortened and written as a Raft "
            "script. Exit code 0: nothing found, 1: found, 2: bad input."
        ),
    )
    count, seed, workers = whole_number(1, 100_000_000), whole_number(0, 2**40), whole_number(1, 64)
    parser.add_argument(
        "--servers", type=whole_number(1, 7), metavar="N", help="clusters of this size (2 to 7, at random)"
    )
    parser.add_argument("--variant", default="none", metavar="V", help="variants, separated by commas (none)")
    parser.add_argument("--schedules", type=count, default=2_000, metavar="N", help="how many to run (2,000)")
    parser.add_argument("--seconds", type=seconds_above_zero, metavar="S", help="stop after this many seconds")
    parser.add_argument("--seed", type=seed, default=1, metavar="N", help="random seed (1)")
    parser.add_argument("--from", type=seed, default=0, dest="first", metavar="N", help="the first schedule (0)")
    parser.add_argument("--workers", type=workers, default=os.cpu_count() or 1, metavar="N", help="processes (all)")
    add_dask_option(parser)
    parser.add_argument("--strategy", default="portfolio", metavar="NAME", help="use only this strategy (all)")
    parser.add_argument("--steps", type=count, default=200, metavar="N", help="steps of each schedule (200)")
    parser.add_argument("--out", type=Path, metavar="DIR", help="write each counterexample as a script into DIR")
    parser.add_argument(
        "--exhaustive", action="store_true", help="instead, try every schedule of a very small cluster (see the manual)"
    )
    parser.add_argument("--flp", type=count, metavar="TERMS", help="instead, prevent an election for this many terms")
    parser.add_argument("--bound", type=_bound, metavar="TIME", help="with --flp: longest delay of a message (any)")
    parser.add_argument("--randomized", action="store_true", help="with --flp: timeouts are random, as in 5.2")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Run the search and return the exit code."""
    from raft_core.explore import STRATEGIES, Plan, search
    from raft_core.variant import find

    names = () if args.variant == "none" else tuple(args.variant.split(","))
    try:
        names = tuple(find(name).name for name in names)
    except ValueError as error:
        print_error(f"orbital-raft: --variant: {error}")
        return BAD_INPUT
    if args.strategy not in (*STRATEGIES, "portfolio"):
        print_error(f"orbital-raft: --strategy: {args.strategy!r} is none of {', '.join(STRATEGIES)}")
        return BAD_INPUT
    if args.out is not None:
        try:
            args.out.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            print_error(f"orbital-raft: --out: cannot make {args.out}: {error.strerror}")
            return BAD_INPUT
    if args.cluster is not None and (args.exhaustive or args.flp is not None):
        print_error("orbital-raft: --exhaustive and --flp run in one process, and cannot use --cluster")
        return BAD_INPUT
    if args.flp is not None:
        return play(args)
    if args.exhaustive:
        return _run_exhaustive(names, args)
    plan = Plan(
        seed=args.seed,
        variant=names,
        servers=args.servers,
        schedules=args.schedules,
        seconds=args.seconds,
        steps=args.steps,
        strategy=args.strategy,
    )
    tune_garbage_collector()
    try:
        with pool_of(args) as pool, ProgressBar("schedules") as bar:
            report = search(
                replace(plan, workers=pool.workers),
                args.first,
                lambda done, total, found: bar.update(done, total, ", ".join(each.property for each in found)),
                tune_garbage_collector,
                pool.executor,
            )
    except BrokenProcessPool:
        print_error("orbital-raft: a worker ended unexpectedly; try --workers 1")
        return BAD_INPUT
    return _print_report(report, args)


def _print_report(report: Report, args: argparse.Namespace) -> int:
    count = report.schedules - args.first
    print(f"{count:,} schedules of seed {args.seed}, {report.steps:,} steps, {report.seconds:.1f} s.")
    for number, found in enumerate(report.found, 1):
        print(f"\n{found.property}: schedule {found.schedule} ({found.strategy}), {found.interventions} interventions.")
        print(f"  {found.finding.says}")
        if args.out is not None:
            path = args.out / f"{found.property}-{number}.raft"
            try:
                path.write_text(found.script, encoding="utf-8", newline="\n")
            except OSError as error:
                print_error(f"orbital-raft: --out: cannot write {path}: {error.strerror}")
                return BAD_INPUT
            tell(f"  written to {path}")
    if report.found and args.out is None:
        shortest = min(report.found, key=lambda found: found.interventions)
        print(f"\n{shortest.script}", end="")
    if not report.found:
        print("Nothing broke.")
    print(f"\nContinue with: --seed {args.seed} --from {report.next_schedule}")
    return FOUND if report.found else 0


def _run_exhaustive(names: tuple[str, ...], args: argparse.Namespace) -> int:
    from raft_core.explore.small_world import STATES, Bounds, explore

    bounds = Bounds(servers=args.servers or 3)
    with ProgressBar("states that fit in memory,") as bar:
        result = explore(
            bounds, names, args.seconds, lambda states, depth: bar.update(states, STATES, f"depth {depth}")
        )
    how = "all of them" if result.complete else "not all of them: time ran out"
    print(
        f"{result.states:,} distinct states, {how}; depth {result.depth}, {result.seconds:.1f} s, "
        f"{result.states / max(result.seconds, 0.001):,.0f} states/s."
    )
    if result.finding is None:
        print("Nothing broke.")
        return 0
    print(f"\n{result.finding.property} at depth {result.depth}: {result.finding.says}\n")
    for line in result.path:
        print(f"  {line}")
    return FOUND


def _bound(text: str) -> int:
    try:
        return parse_duration(text)
    except ValueError as error:
        raise argparse.ArgumentTypeError(str(error)) from None
