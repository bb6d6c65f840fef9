"""The JSON test report that `orbital-raft test --json` writes and the grader reads."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from typing import Any, Final

from app.checking.own_raft.results import Check, FailedCheck
from app.checking.own_raft.running import StageReport
from raft_core import ENGINE_VERSION

FORMAT: Final = "orbital-raft-test"
VERSION: Final = 1


def document(command: Sequence[str], seed: int, reports: Sequence[StageReport]) -> dict[str, Any]:
    """Build the JSON report."""
    return {
        "format": FORMAT,
        "version": VERSION,
        "tests_version": ENGINE_VERSION,
        "program": list(command),
        "seed": seed,
        "stages": [_stage(report) for report in reports],
    }


def _stage(report: StageReport) -> dict[str, Any]:
    """Serialize a stage. Skipped checks have their own list, so that a check's `state` is "passed" or "failed"."""
    return {
        "name": report.stage.name,
        "state": report.state,
        "checks": [_names(check) | {"state": check.state} | _failure(check) for check in report.checks],
        "says": report.says,
        "skipped": [
            _names(check) | {"says": check.says, "counts": report.earns_point(check), "switched_off": check.is_lacking}
            for check in report.skipped
        ],
        "unchecked": report.unchecked,
        "covered": dict(sorted(report.coverage.items())),
        "differences": [deviation.says for deviation in report.deviations.values()],
    }


def _failure(check: Check) -> dict[str, Any]:
    if not isinstance(check, FailedCheck):
        return {"property": None, "says": "", "script": None}
    cause = {"cause": asdict(check.cause)} if check.cause else {}
    return {"property": check.property, "says": check.says, "script": check.script, **cause}


def _names(check: Check) -> dict[str, Any]:
    return {"name": check.name, "title": check.title or check.name, "goal": check.goal or check.name}
