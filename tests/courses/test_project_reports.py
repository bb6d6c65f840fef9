"""An uploaded report earns the points that the grader gives the same file."""

import json
from dataclasses import replace

import pytest

from app.checking.own_raft.report import document
from app.checking.own_raft.results import FailedCheck, PassedCheck, SkippedCheck, passed
from app.checking.own_raft.running import StageReport
from app.checking.own_raft.stage import SCHEDULES, STAGES, scenes
from app.teaching.courses.kinds.project_uploads import read_upload
from app.teaching.grading.stages import assignment_of_stages, grade_report

FIGURE_8 = "an entry of an old term is not committed by counting"


def missed_goals(report):
    results = grade_report(assignment_of_stages(), "report.json", json.dumps(report).encode())
    return [
        goal.title for result in results if result.scenario == "replication" for goal in result.goals if not goal.met
    ]


@pytest.mark.parametrize(
    ("name", "state", "missed"),
    [
        (FIGURE_8, "passed", []),
        (FIGURE_8, "skipped", []),
        (FIGURE_8, "failed", ["a minority waits", SCHEDULES]),
        ("an old answer does not count", "skipped", []),
    ],
)
def test_a_stored_report_keeps_every_check_that_decides_a_point(name, state, missed):
    result = {"passed": PassedCheck(name), "skipped": SkippedCheck(name, ""), "failed": FailedCheck(name, None, "")}[
        state
    ]
    checks = [replace(result, goal=each.goal) if each.name == name else passed(each) for each in scenes("replication")]
    stage = StageReport(
        STAGES[2], checks=[*(each for each in checks if each.state != "skipped"), PassedCheck(f"300 {SCHEDULES}")]
    )
    stage.skipped = [each for each in checks if each.state == "skipped"]
    report = document(["raft"], 1, [stage])
    stored, _, _ = read_upload(assignment_of_stages(), json.dumps(report), {}, 0)
    assert missed_goals(report | {"stages": stored.stages}) == missed_goals(report) == missed
