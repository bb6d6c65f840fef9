"""Running `orbital-raft grade` on honest work."""

import json

from app.cli import main


def grade_sheets(path, capsys, data_dir, *options):
    """Return the students' sheets, and check that no trace is doubted."""
    capsys.readouterr()
    options = *options, "--key", str(data_dir / "signing.key")
    assert main(["grade", str(path), *options, "--format", "json", "--names", "--workers", "1"]) == 0
    sheets = json.loads(capsys.readouterr().out)["students"]
    traces = [scenario["trace"] for sheet in sheets for scenario in sheet["scenarios"] if scenario["trace"]]
    verdicts = {(trace["status"], trace["reason"], *trace["claims"]) for trace in traces}
    assert verdicts <= {("verified", "")}, verdicts
    return sheets


def grade(path, capsys, data_dir, *options):
    """Return the points by student and scenario."""
    sheets = grade_sheets(path, capsys, data_dir, *options)
    return {sheet["student"]: {each["scenario"]: each["score"] for each in sheet["scenarios"]} for sheet in sheets}
