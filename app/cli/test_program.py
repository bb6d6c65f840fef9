"""`orbital-raft test`: test a student's Raft implementation, stage by stage."""

from __future__ import annotations

import argparse
import json
import os
import re
from collections.abc import Sequence
from contextlib import chdir
from dataclasses import replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Final

from app.cli.argument_types import whole_number
from app.cli.dask_option import add_dask_option, pool_of
from app.cli.files import FileError, check_writable, not_started, print_error, read_bytes, write_text
from app.cli.progress import ProgressLine

if TYPE_CHECKING:
    from app.checking.own_raft.console import Console
    from app.checking.own_raft.live import FailedRun
    from app.checking.own_raft.projects import StudentProject
    from app.checking.own_raft.results import FailedCheck
    from app.checking.own_raft.running import RunPlan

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
            "Runs your program as the servers of a simulated cluster, stage by stage. Without PROGRAM, it builds the "
            "project in this folder and shows the first failure. With PROGRAM, --json or --keep-going, it reports "
            "every check. Exit code 0: nothing failed, 1: a stage or the build failed, 2: bad usage, or the program "
            "cannot be started. Options come before PROGRAM; everything from there on is its own command line."
        ),
    )
    parser.add_argument("--verbose", action="store_true", help="show all details of the first failure")
    parser.add_argument("--no-build", action="store_true", help="test the project as it was last built")
    stages = parser.add_mutually_exclusive_group()
    stages.add_argument("--stage", metavar="NAME", help="only the stages up to this one (all)")
    stages.add_argument("--only", metavar="NAME", help="only this stage")
    parser.add_argument("--check", metavar="NAME", help="only this check; a part of its name is enough")
    parser.add_argument("--no-crashes", action="store_true", help="restart no server, for a program without a disk")
    parser.add_argument("--keep-going", action="store_true", help="run every check, even if the program hangs")
    count, seed = whole_number(1, 1_000_000), whole_number(0, 2**32)
    parser.add_argument("--seed", type=seed, default=DEFAULT_SEED, metavar="N", help="the random seed (1)")
    parser.add_argument(
        "--schedules", type=count, default=DEFAULT_SCHEDULES, metavar="N", help="schedules of faults a stage (200)"
    )
    parser.add_argument("--workers", type=count, default=os.cpu_count() or 1, metavar="N", help="processes (all)")
    add_dask_option(parser)
    parser.add_argument("--json", metavar="OUT", help="write the report as JSON")
    parser.add_argument("--out", type=Path, metavar="DIR", help="write each counterexample into DIR, as script and log")
    afterwards = parser.add_mutually_exclusive_group()
    afterwards.add_argument("--watch", action="store_true", help="test the project again whenever a file is saved")
    afterwards.add_argument("--lab", action="store_true", help="open the first failure in the lab, run by PROGRAM")
    afterwards.add_argument("--replay", metavar="SCRIPT", help="instead, replay one script and print it line by line")
    parser.add_argument(MIT, dest="mit", metavar="FOLDER", help="instead of PROGRAM, a solution of MIT's Raft lab")
    parser.add_argument("program", metavar="PROGRAM", nargs="?", help="your program (the project in this folder)")
    parser.add_argument("arguments", metavar="ARG", nargs=argparse.REMAINDER, help="its arguments")
    parser.set_defaults(execute=execute, parser=parser)


def execute(args: argparse.Namespace) -> int:
    """Find the program, test it, and return the exit code."""
    from app.checking.own_raft.projects import StudentProject
    from app.checking.own_raft.selection import SelectionError, select
    from app.cli.program_command import CommandError, describe_missing_project, find_command, take_options

    try:
        if args.program is not None and args.mit is not None:
            raise CommandError(f"name either a PROGRAM or {MIT} FOLDER")
        named: tuple[str, ...] = () if args.mit is None else (MIT, args.mit)
        if args.program is not None:
            options = re.findall(r"--[\w-]+", args.parser.format_usage())
            named = take_options(find_command((args.program, *args.arguments)), options, args)
        if args.watch and (named or _wants_report(args)):
            raise CommandError("--watch finds and builds the program. In its folder, run: orbital-raft test --watch")
        select(args.stage, args.only, args.check)
        if named:
            return _test(args, named)
        if (project := StudentProject.around(Path())) is None:
            raise CommandError(describe_missing_project())
    except (CommandError, SelectionError) as error:
        return _refuse(error)
    return _test_project(args, project)


def _refuse(error: Exception) -> int:
    for line in f"orbital-raft: {error}".split("\n"):
        print_error(line)
    return BAD_INPUT


def _wants_report(args: argparse.Namespace) -> bool:
    return bool(args.json or args.keep_going or args.cluster)


def _test_project(args: argparse.Namespace, project: StudentProject) -> int:
    """Build a project and test it in its folder, once or after each change."""
    from app.cli.test_runs import repeat_options, selection_options
    from app.cli.watch import watch

    if project.folder != Path.cwd():
        args.json, args.replay = (name and str(Path(name).absolute()) for name in (args.json, args.replay))
        args.out = args.out and args.out.absolute()
    with chdir(project.folder):
        if args.watch:
            more = ["--workers", str(args.workers), *["--verbose"] * args.verbose]
            more += ["--out", str(args.out)] if args.out else []
            options = [*selection_options(args), *repeat_options(args), *more]
            watch(project, lambda: isinstance(_build_project(args, project), tuple), options)
            return FAILED
        built = _build_project(args, project)
        return built if isinstance(built, int) else _test(args, built, is_short=not _wants_report(args))


def _build_project(args: argparse.Namespace, project: StudentProject) -> tuple[str, ...] | int:
    """Build a project and return its command. If that fails, print why and return the exit code."""
    from app.checking.own_raft.projects import BuildError
    from app.checking.own_raft.summary import format_build_error

    progress = ProgressLine(is_quiet=True)
    try:
        if not args.no_build:
            progress.show("Building ..")
            project.build()
        command = project.find_command()
    except BuildError as error:
        progress.print([str(error)] if args.verbose else format_build_error(str(error)))
        return FAILED
    except OSError as error:
        progress.clear()
        print_error(f"orbital-raft: {not_started(error.filename or 'the compiler', error)}. See README.md.")
        return BAD_INPUT
    progress.clear()
    return command


def _test(args: argparse.Namespace, named: tuple[str, ...], *, is_short: bool = False) -> int:
    """Run the stages and return the exit code. `named` is the program as the user gave it."""
    from app.checking.own_raft.console import Console
    from app.checking.own_raft.mit.errors import LabBuildError
    from app.checking.own_raft.mit.wording import LabWording
    from app.checking.own_raft.process import Timeouts
    from app.checking.own_raft.running import RunPlan
    from app.checking.own_raft.selection import select
    from app.checking.own_raft.starter_wording import StarterWording, uses_starter
    from app.checking.own_raft.trial import Program
    from app.checking.own_raft.typed_starters import find_project
    from app.checking.own_raft.typed_wording import TypedWording
    from app.cli.test_runs import locate_step, repeat_options, run_until_failure

    stages, check = select(args.stage, args.only, args.check)
    try:
        program = Program(
            named if args.mit is None else _build(Path(args.mit), is_replay=args.replay is not None), Timeouts()
        )
    except LabBuildError as error:
        return _refuse(error)
    if args.mit is not None:
        # The lab has no membership changes.
        stages = tuple(stage for stage in stages if stage.needs != "change") or stages
    crashes, stops = not args.no_crashes, not args.keep_going
    plan = RunPlan(program, stages, args.seed, args.schedules, args.workers, check=check, crashes=crashes, stops=stops)
    if args.mit is not None:
        plan = replace(plan, wording=LabWording())
    elif uses_starter(program.command):
        plan = replace(plan, wording=StarterWording(Path(program.command[-1]).read_bytes()))
    elif project := find_project(program.command):
        plan = replace(plan, wording=TypedWording(project.starter))
    if args.replay is not None:
        return _replay(args.replay, plan, args.out)
    try:
        check_writable(args.json)
        if args.out is not None:
            args.out.mkdir(parents=True, exist_ok=True)
        locate = partial(locate_step, program.command)
        console = Console(named, repeat_options(args), args.out, plan.wording, locate, names_program=not is_short)
        failures = run_until_failure(args, plan, console) if is_short else _report(args, plan, named, console)
    except FileError as error:
        print_error(f"orbital-raft: {error}")
        return BAD_INPUT
    except OSError as error:
        print_error(f"orbital-raft: {not_started(program.command[0], error)}")
        return BAD_INPUT
    if not (is_short and failures):
        _warn_about_crates(program.command)
    if args.lab:
        _open_lab(program.command, failures)
    return FAILED if failures else 0


def _report(args: argparse.Namespace, plan: RunPlan, named: tuple[str, ...], console: Console) -> list[FailedCheck]:
    """Run every check, write the JSON report if it is wanted, and return the failures."""
    from app.checking.own_raft.remote import ProgramFiles
    from app.checking.own_raft.report import document
    from app.cli.test_runs import run_all

    with pool_of(args, ProgramFiles.from_command(plan.program.command).find_problem if args.cluster else None) as pool:
        reports = run_all(plan, named, console, pool.executor)
    if args.json is not None:
        write_text(args.json, json.dumps(document(named, args.seed, reports), ensure_ascii=False, indent=1))
    return [check for report in reports for check in report.failures]


def _open_lab(command: tuple[str, ...], failures: Sequence[FailedCheck]) -> None:
    """Serve the first failure until Ctrl+C, with a port and a folder of its own, because another lab may be running."""
    from app.checking.own_raft.live import LOOPBACK, GuestProgram
    from app.cli.test_runs import locate_step
    from app.common.settings import Settings
    from app.server.serving import serve

    check = next((check for check in failures if check.script), None)
    if check is None or check.script is None:
        print("There is no failed run to open in the lab.")
        return
    failure = failed_run(check, locate_step(command, check.step) if check.step is not None else ())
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
