"""The two kinds of run of `orbital-raft test`, as the terminal shows them: every check, or the first failure."""

from __future__ import annotations

import argparse
import sys
from concurrent.futures import Executor
from pathlib import Path

from app.checking.own_raft.console import Console
from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.first_failure import FirstFailureRunner
from app.checking.own_raft.reported_lines import locate_reported
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.running import STOPPED, RunPlan, StageReport, StageRunner
from app.checking.own_raft.source_lines import locate_in_subprocess
from app.checking.own_raft.stage import Stage
from app.checking.own_raft.summary import format_failure, format_pass, format_progress
from app.checking.own_raft.wrong_step import WrongStep
from app.cli.files import write_text
from app.cli.progress import ProgressLine
from app.common import shell
from raft_core import ENGINE_VERSION


def run_all(plan: RunPlan, named: tuple[str, ...], console: Console, executor: Executor | None) -> list[StageReport]:
    """Run the stages, and print each result as soon as it is known. `named` is the program as the user gave it."""
    progress = ProgressLine()
    show = progress.print

    def begins(stage: Stage, check: str) -> None:
        progress.show(f"{stage.name}: {check} ..")

    def fails(stage: Stage, check: FailedCheck) -> None:
        _save(console.path_of(stage, check), check)
        show(console.failure(stage, check))

    print(f"These are the tests of Orbital Raft {ENGINE_VERSION}.", file=sys.stderr)
    if len(plan.stages) > 2 and not plan.check:
        hint = "To run only one stage or check, use --only STAGE or --check NAME."
        print(f"Each script runs once first, and then the stages run in full. {hint}", file=sys.stderr)
    runner = StageRunner(plan, begins, fails, EarlierFailures.load(named, plan.seed), executor)
    reports = []
    for report in runner.stages():
        reports.append(report)
        if report.says != STOPPED:
            show(console.stage(report, runner.profile))
    if any(report.says == STOPPED for report in reports):
        show(["The run stops here, because the program could not answer. --keep-going runs the other checks anyway."])
    show(console.total(reports, is_partial=bool(plan.check) or not plan.crashes))
    return reports


def run_until_failure(args: argparse.Namespace, plan: RunPlan, console: Console) -> list[FailedCheck]:
    """Run the stages of a project, print the first failure or what comes next, and return that failure, if any."""
    command, progress, failures = plan.program.command, ProgressLine(is_quiet=not args.verbose), []
    lab = shell.join(["orbital-raft", "test", *selection_options(args), *repeat_options(args), "--lab"])

    def summarize() -> str:
        return format_progress(plan.stages, list(runner.reports.values()), runner.passed_earlier)

    def begins(stage: Stage, check: str) -> None:
        progress.show(f"{summarize().partition(' ')[0]} {stage.name}: {check} ..")

    def fails(stage: Stage, check: FailedCheck) -> None:
        failures.append(check)
        _save(console.path_of(stage, check), check)
        if args.verbose:
            lines = console.failure(stage, check)
        else:
            ending = [f"Watch it in the lab: {lab}"] if check.script and check.log and not args.lab else []
            rules = f'The rules are under "{stage.name}" in BRIEFS.md. ' if Path("BRIEFS.md").is_file() else ""
            code = locate_step(command, check.step) if check.step is not None else []
            lines = format_failure(stage, check, plan.wording, code, [*ending, f"{rules}--verbose shows more."])
        progress.print([summarize(), *lines])

    runner = FirstFailureRunner(plan, begins, fails, EarlierFailures.load(command, plan.seed))
    runner.run()
    if not failures:
        reports = [runner.reports[stage.name] for stage in plan.stages]
        details = [line for each in reports for line in console.stage(each, runner.profile)]
        ending = list(console.total(reports, is_partial=bool(plan.check) or not plan.crashes))
        progress.print([summarize(), *(details if args.verbose else format_pass(reports)), *ending])
    return failures


def _save(path: Path | None, check: FailedCheck) -> None:
    if path is not None and check.script is not None:
        write_text(str(path), check.script)
        if check.log:
            write_text(str(path.with_suffix(".jsonl")), check.log)


def selection_options(args: argparse.Namespace) -> list[str]:
    """Return the options that have selected the stages and the check."""
    chosen = {"--stage": args.stage, "--only": args.only, "--check": args.check}
    return [word for option, name in chosen.items() if name is not None for word in (option, name)]


def repeat_options(args: argparse.Namespace) -> list[str]:
    """Return the options that another run needs to find the same failures."""
    options = ["--seed", str(args.seed)] if args.seed != args.parser.get_default("seed") else []
    options += ["--schedules", str(args.schedules)] if args.schedules != args.parser.get_default("schedules") else []
    return [*options, "--no-crashes"] if args.no_crashes else options


def locate_step(command: tuple[str, ...], step: WrongStep) -> list[str]:
    """Return the lines of the program that are responsible for a step."""
    return locate_in_subprocess(command, step) or locate_reported(command, step)
