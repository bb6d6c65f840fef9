"""`orbital-raft test`: test a student's Raft implementation, stage by stage."""

from __future__ import annotations

import argparse
import json
import os
import shutil
import sys
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Final

from app.cli.argument_types import whole_number
from app.cli.dask_option import add_dask_option, pool_of
from app.cli.files import FileError, check_writable, not_started, print_error, read_bytes, write_text
from raft_core import ENGINE_VERSION

if TYPE_CHECKING:
    from concurrent.futures import Executor

    from app.checking.own_raft.live import FailedRun
    from app.checking.own_raft.results import FailedCheck
    from app.checking.own_raft.running import RunPlan, StageReport
    from app.checking.own_raft.stage import Stage
    from app.checking.own_raft.wrong_step import WrongStep

FAILED: Final = 1
BAD_INPUT: Final = 2
DEFAULT_SEED: Final = 1
DEFAULT_SCHEDULES: Final = 200
MIT: Final = "--mit-6.5840"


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
    stages = parser.add_mutually_exclusive_group()
    stages.add_argument("--stage", metavar="NAME", help="only the stages up to this one (all)")
    stages.add_argument("--only", metavar="NAME", help="only this stage")
    parser.add_argument("--check", metavar="NAME", help="only this check; a part of its name is enough")
    parser.add_argument("--no-crashes", action="store_true", help="restart no server, for a program without a disk")
    parser.add_argument("--keep-going", action="store_true", help="run every check, even if the program hangs")
    count, seed = whole_number(1, 1_000_000), whole_number(0, 2**32)
    parser.add_argument(
        "--seed", type=seed, default=DEFAULT_SEED, metavar="N", help="what everything is drawn from (1)"
    )
    parser.add_argument(
        "--schedules", type=count, default=DEFAULT_SCHEDULES, metavar="N", help="schedules of faults a stage (200)"
    )
    parser.add_argument("--workers", type=count, default=os.cpu_count() or 1, metavar="N", help="processes (all)")
    add_dask_option(parser)
    parser.add_argument("--json", metavar="OUT", help="write the report as JSON")
    parser.add_argument("--out", type=Path, metavar="DIR", help="write each counterexample into DIR, as script and log")
    afterwards = parser.add_mutually_exclusive_group()
    afterwards.add_argument("--lab", action="store_true", help="open the first failure in the lab, run by PROGRAM")
    afterwards.add_argument("--replay", metavar="SCRIPT", help="instead, play one script and tell it line by line")
    parser.add_argument(MIT, dest="mit", metavar="FOLDER", help="instead of PROGRAM, a solution of MIT's Raft lab")
    parser.add_argument("program", metavar="PROGRAM", nargs="?", help="your program")
    parser.add_argument("arguments", metavar="ARG", nargs=argparse.REMAINDER, help="what it is started with")
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Run the stages and return the exit code."""
    from app.checking.own_raft.mit.errors import LabBuildError
    from app.checking.own_raft.mit.wording import LabWording
    from app.checking.own_raft.process import Timeouts
    from app.checking.own_raft.remote import ProgramFiles
    from app.checking.own_raft.report import document
    from app.checking.own_raft.running import RunPlan
    from app.checking.own_raft.selection import SelectionError, select
    from app.checking.own_raft.starter_wording import StarterWording, uses_starter
    from app.checking.own_raft.trial import Program
    from app.checking.own_raft.typed_starters import find_project
    from app.checking.own_raft.typed_wording import TypedWording

    if (args.program is None) == (args.mit is None):
        print_error(f"orbital-raft: name either a PROGRAM or {MIT} FOLDER")
        return BAD_INPUT
    named = (args.program, *args.arguments) if args.mit is None else (MIT, args.mit)
    try:
        stages, check = select(args.stage, args.only, args.check)
        program = Program(
            named if args.mit is None else _build(Path(args.mit), is_replay=args.replay is not None), Timeouts()
        )
    except (SelectionError, LabBuildError) as error:
        for line in f"orbital-raft: {error}".split("\n"):
            print_error(line)
        return BAD_INPUT
    if args.mit is not None:
        # The lab has no membership changes.
        stages = tuple(stage for stage in stages if stage.needs != "change") or stages
    crashes, stops = not args.no_crashes, not args.keep_going
    plan = RunPlan(program, stages, args.seed, args.schedules, args.workers, check=check, crashes=crashes, stops=stops)
    if args.mit is not None:
        plan = replace(plan, wording=LabWording())
    elif uses_starter(program.command):
        plan = replace(plan, wording=StarterWording())
    elif project := find_project(program.command):
        plan = replace(plan, wording=TypedWording(project.starter))
    if args.replay is not None:
        return _replay(args.replay, plan, args.out)
    try:
        check_writable(args.json)
        if args.out is not None:
            args.out.mkdir(parents=True, exist_ok=True)
        with pool_of(args, ProgramFiles.from_command(program.command).find_problem if args.cluster else None) as pool:
            reports = _run(plan, named, args.out, pool.executor)
        if args.json is not None:
            report = document(named, args.seed, reports)
            write_text(args.json, json.dumps(report, ensure_ascii=False, indent=1))
    except FileError as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    except OSError as error:
        print_error(f"orbital-raft: {not_started(program.command[0], error)}")
        return BAD_INPUT
    _warn_about_crates(program.command)
    if args.lab:
        _open_lab(program.command, reports)
    return FAILED if any(report.state == "failed" for report in reports) else 0


def _open_lab(command: tuple[str, ...], reports: list[StageReport]) -> None:
    """Serve the first failure until Ctrl+C, with a port and a folder of its own, because another lab may be running."""
    from app.checking.own_raft.live import LOOPBACK, GuestProgram
    from app.common.settings import Settings
    from app.server.serving import serve

    check = next((check for report in reports for check in report.failures if check.script), None)
    if check is None or check.script is None:
        print("There is no failed run to open in the lab.")
        return
    failure = failed_run(check, _locate(command, check.step) if check.step is not None else ())
    with TemporaryDirectory(prefix="orbital-raft-") as folder:
        settings = Settings(host=LOOPBACK[0], port=0, data_dir=Path(folder), log_level="warning")
        serve(settings, guest=GuestProgram(command, failure=failure))


def failed_run(check: FailedCheck, code: Sequence[str]) -> FailedRun:
    """Describe a failed check for the lab. Its own title fits only if the program has broken the check's own rule."""
    from app.checking.own_raft.live import FailedRun
    from app.checking.own_raft.verdict import heading_of

    title = check.title if check.rule else heading_of(check)
    says = " ".join(filter(None, (check.says, check.waits, "" if check.cause else check.figure_2)))
    cause, position = (check.cause.says, check.step.position) if check.cause and check.step else ("", None)
    return FailedRun(check.script or "", title, says, check.position, cause, tuple(code), position)


def _locate(command: tuple[str, ...], step: WrongStep) -> list[str]:
    from app.checking.own_raft.reported_lines import locate_reported
    from app.checking.own_raft.source_lines import locate_in_subprocess

    return locate_in_subprocess(command, step) or locate_reported(command, step)


def _warn_about_crates(command: tuple[str, ...]) -> None:
    from app.checking.own_raft.typed_starters import find_crate
    from app.teaching.autograders.build_files import describe_missing_crates

    if (crate := find_crate(command)) is not None and (warning := describe_missing_crates(crate)):
        print_error(warning)


def _build(folder: Path, *, is_replay: bool) -> tuple[str, ...]:
    """Build a 6.5840 solution, print what the tests can see of it, and return its command line."""
    from app.checking.own_raft.mit.build import build

    built = build(folder, print_error)
    print(*built.summary(), sep="\n", flush=True)
    return built.readable_command if is_replay else built.command


def _run(plan: RunPlan, named: tuple[str, ...], out: Path | None, executor: Executor | None) -> list[StageReport]:
    """Run the stages, and print each result as soon as it is known. `named` is the program as the user gave it."""
    from app.checking.own_raft.console import Console
    from app.checking.own_raft.earlier_failures import EarlierFailures
    from app.checking.own_raft.running import STOPPED, StageRunner

    console = Console(named, _options(plan), out, plan.wording, partial(_locate, plan.program.command))
    progress = ProgressDisplay()

    def show(lines: Iterable[str]) -> None:
        progress.clear()
        for line in lines:
            print(line, flush=True)

    def fails(stage: Stage, check: FailedCheck) -> None:
        path = console.path_of(stage, check)
        if path is not None and check.script is not None:
            write_text(str(path), check.script)
            if check.log:
                write_text(str(path.with_suffix(".jsonl")), check.log)
        show(console.failure(stage, check))

    print(f"These are the tests of Orbital Raft {ENGINE_VERSION}.", file=sys.stderr)
    if len(plan.stages) > 2 and not plan.check:
        hint = "To run only one stage or check, use --only STAGE or --check NAME."
        print(f"Each script runs once first, and then the stages run in full. {hint}", file=sys.stderr)
    runner = StageRunner(plan, progress.start, fails, EarlierFailures.load(named, plan.seed), executor)
    reports = []
    for report in runner.stages():
        reports.append(report)
        if report.says != STOPPED:
            show(console.stage(report, runner.profile))
    if any(report.says == STOPPED for report in reports):
        show(["The run stops here, because the program could not answer. --keep-going runs the other checks anyway."])
    show(console.total(reports, is_partial=bool(plan.check) or not plan.crashes))
    return reports


def _options(plan: RunPlan) -> list[str]:
    """Return the options that another run needs to find the same failures."""
    options = ["--seed", str(plan.seed)] if plan.seed != DEFAULT_SEED else []
    options += ["--schedules", str(plan.schedules)] if plan.schedules != DEFAULT_SCHEDULES else []
    return options if plan.crashes else [*options, "--no-crashes"]


class ProgressDisplay:
    """A progress display on stderr: a single updating line on a terminal, otherwise one line per check."""

    def __init__(self) -> None:
        self._rewrites = sys.stderr.isatty()
        self._width = 0

    def start(self, stage: Stage, check: str) -> None:
        """Show that a check has started."""
        says = f"{stage.name}: {check} .."
        self.clear()
        if self._rewrites:
            # A line that has wrapped cannot be erased.
            says = says[: shutil.get_terminal_size().columns - 1]
            self._width = len(says)
        print(says, end="" if self._rewrites else "\n", file=sys.stderr, flush=True)

    def clear(self) -> None:
        """Erase the progress line with spaces, because the older console of Windows prints escape sequences."""
        if self._width:
            print(f"\r{' ' * self._width}\r", end="", file=sys.stderr, flush=True)
            self._width = 0


def _replay(name: str, plan: RunPlan, out: Path | None) -> int:
    """Run one script against the program, save the log in `out` if given, and return the exit code."""
    from app.checking.own_raft.replay import replay
    from raft_core.script import MAX_BYTES, ScriptError, decode, parse

    try:
        script = parse(decode(read_bytes(name, MAX_BYTES), name), name)
        if script.scenario.starts:
            raise FileError(f"{name} gives servers a state to begin with, and a program begins with an empty disk")
        keep = None
        if out is not None:
            out.mkdir(parents=True, exist_ok=True)
            keep = partial(write_text, str(out / f"{Path(name).stem}.jsonl"))
        return 0 if replay(plan.program, script, print, keep, plan.stages[-1].judges, plan.wording) else FAILED
    except (FileError, ScriptError) as error:
        print_error(f"orbital-raft: {error}")
    except OSError as error:
        print_error(f"orbital-raft: {not_started(plan.program.command[0], error)}")
    return BAD_INPUT
