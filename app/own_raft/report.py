"""The JSON test report that `orbital-raft test --json` writes and the grader reads."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from app.own_raft.running import StageReport

FORMAT: Final = "orbital-raft-test"
VERSION: Final = 1


def document(command: Sequence[str], seed: int, reports: Sequence[StageReport]) -> dict[str, Any]:
    """Build the JSON report."""
    return {
        "format": FORMAT,
        "version": VERSION,
        "program": list(command),
        "seed": seed,
        "stages": [
            {
                "name": report.stage.name,
                "state": report.state,
                "checks": [
                    {
                        "name": check.name,
                        "state": check.state,
                        "property": check.property,
                        "says": check.says,
                        "script": check.script,
                    }
                    for check in report.checks
                ],
            }
            for report in reports
        ],
    }
