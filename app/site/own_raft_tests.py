"""A run of `orbital-raft test` on a student's code, as events for the editor's page."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from dataclasses import asdict, replace
from typing import Any, Final

from app.checking.own_raft.console import Console
from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.in_process import COMMAND, FILE, SourceProgram
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.profile import REPLIES
from app.checking.own_raft.report import document
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.running import RETRY, STOPPED, RunPlan, StageReport, StageRunner
from app.checking.own_raft.selection import select
from app.checking.own_raft.stage import Stage, StageScript, scenes
from app.checking.own_raft.starter_wording import StarterWording
from app.checking.own_raft.trial import try_once
from app.checking.own_raft.verdict import heading_of, of_scene
from app.lab.offline.imported_log import recording_of_log
from app.site.own_raft_runs import inputs_of
from raft_core.observe.observation import LogError
from raft_core.script import parse

MAX_PRINTED: Final = 300
SEED: Final = 1

Event = dict[str, Any]


class _FirstFailure(Exception):  # noqa: N818 - not an error
    """Ends a run that stops at its first failure."""


def run_tests(
    source: str,
    last_stage: str,
    earlier: EarlierFailures,
    emit: Callable[[Event], None],
    *,
    stops: bool = False,
    last: Event | None = None,
) -> None:
    """Do what `orbital-raft test --stage LAST_STAGE` does, and emit its progress, failures, stages and report.

    A run that `stops` ends at its first failure, with the event `stopped` instead of a report. It begins with the
    `last` failure of the previous run. The event `fixed` follows as soon as that failure's schedule has passed.
    """
    program = SourceProgram(COMMAND, Timeouts(), source)
    stages, _ = select(last_stage, None, None)
    plan = RunPlan(program, stages, SEED, stops=True, wording=StarterWording(source))
    console = Console(COMMAND, (), None)
    is_retrying = False

    def begins(stage: Stage, check: str) -> None:
        nonlocal is_retrying
        if is_retrying:
            emit({"type": "fixed"})
        is_retrying = last is not None and _is_retry(stage, check, last)
        emit({"type": "check", "stage": stage.name, "title": check})

    def fails(stage: Stage, check: FailedCheck) -> None:
        nonlocal is_retrying
        is_retrying = False
        # The console has no lines for a failure whose cause it has shown.
        if console.failure(stage, check):
            failed = next((each for each in program.failed if each.server == check.server), None)
            event = {"type": "failure", "stage": stage.name, "earlier": earlier.rows, **_describe(check)}
            emit(event | {"inputs": inputs_of(check.log if event["recording"] else "", failed)})
        if stops:
            raise _FirstFailure

    runner = StageRunner(plan, begins, fails, earlier)

    def stage_reports() -> Iterator[StageReport]:
        for report in runner.stages():
            if last and last["stage"] == report.stage.name == "talk" and report.state == "passed":
                emit({"type": "fixed"})
            yield report
            stage = next((each for each in stages if last and each.name == last["stage"]), None)
            if stops and last and stage and report.stage.name == "talk":
                emit({"type": "check", "stage": stage.name, "title": last["title"] + RETRY})
                if check := _repeat(plan, runner.profile.fit(stage), last):
                    fails(stage, check)

    try:
        _emit_stages(stage_reports(), runner, console, emit)
    except _FirstFailure:
        emit({"type": "stopped"})


def _is_retry(stage: Stage, check: str, last: Event) -> bool:
    """Return whether a check repeats the script or the random schedule of the last failure."""
    if stage.name != last["stage"] or not check.endswith(RETRY):
        return False
    titles = {check.removesuffix(RETRY), last["title"]}
    return len(titles) == 1 or titles.isdisjoint(scene.title for scene in scenes(stage.name))


def _repeat(plan: RunPlan, stage: Stage, last: Event) -> FailedCheck | None:
    """Run the shrunk schedule of a violation, and return its check if the same property is still violated.

    The runner would repeat the original schedule and shrink it again, which takes many times as long.
    """
    if not last["script"] or last["property"] not in stage.judges:
        return None
    script = parse(last["script"], "the last failure")
    symptoms = next((each.symptoms for each in scenes(stage.name) if each.title == last["title"]), ())
    scene = StageScript(
        last["title"], last["script"], script, {}, rule=last["rule"], title=last["title"], symptoms=symptoms
    )
    with plan.program.start() as processes:
        broken = try_once(processes, stage, scene, script.scenario.settings.seed).broken
        if broken is None or broken.finding is None or broken.finding.property != last["property"]:
            return None
        check = of_scene(processes, stage, scene, broken, shrinks=False)
    return plan.wording.failure(replace(check, script=last["script"]), scene)


def _emit_stages(
    stages: Iterator[StageReport], runner: StageRunner, console: Console, emit: Callable[[Event], None]
) -> None:
    reports = []
    for report in stages:
        reports.append(report)
        _, *notes = map(str.strip, console.stage(report, runner.profile))
        if report.says == STOPPED:
            notes = []
        elif report.stage.name == "talk" and report.state == "passed":
            unknown = [runner.profile.reasons[name] for name in REPLIES if name in runner.profile.lacks]
            notes += [f"Some replies cannot be compared with Figure 2: {reason}." for reason in unknown]
        emit({"type": "stage", "stage": report.stage.name, "state": report.state, "notes": notes})
    emit({"type": "report", "text": json.dumps(document(COMMAND, SEED, reports), ensure_ascii=False, indent=1)})


def _describe(check: FailedCheck) -> Event:
    try:
        recording = recording_of_log(check.log, FILE) if check.log else ""
    except LogError:
        # The program failed before it reported any state.
        recording = ""
    return {
        "title": check.title or check.name,
        "heading": heading_of(check),
        "property": check.property or "",
        "says": check.says,
        "waits": check.waits,
        "figure_2": check.figure_2.splitlines(),
        "rule": check.rule,
        "cause": asdict(check.cause) if check.cause else None,
        "index": check.index,
        "script": check.script or "",
        "recording": recording,
        "printed": "\n".join(list(_printed(check.log))[-MAX_PRINTED:]),
    }


def _printed(log: str) -> Iterator[str]:
    """Yield each line that the program printed in a run, with the time and the server."""
    for line in map(json.loads, log.splitlines()):
        for text in line.get("note", {}).get("stderr", "").splitlines():
            yield f"{line['time']:.3f} s  {line['node']}  {text}"
