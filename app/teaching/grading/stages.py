"""Grades `orbital-raft test` reports like traces: each stage is a scenario, and each check is a goal."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from app.checking.own_raft.report import FORMAT, VERSION
from app.checking.own_raft.stage import SCHEDULES, STAGES, Stage, scenes
from app.checking.own_raft.talk import CHECKS
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import GoalResult, Result, UntestedGoal
from app.learning.judging.rubric import Rubric
from app.learning.lessons.model import Goal, Scenario, Step

LESSON: Final = "your-own-raft"
TITLE: Final = "Your own Raft"
STATES: Final = ("passed", "failed")


def assignment_of_stages(rubric: Rubric | None = None) -> GradedLesson:
    """Return an assignment with all stages, worth one point per check by default. Raises RubricError."""
    scenarios = tuple(_scenario(number, stage) for number, stage in enumerate(STAGES, 1))
    return GradedLesson(LESSON, TITLE, scenarios).with_rubric(rubric if rubric is not None else Rubric())


def checks_of(stage: Stage) -> list[str]:
    """Return the names of a stage's checks that have their own point, in order. The other scripts share one."""
    names = [scene.name for scene in scenes(stage.name) if scene.goal == scene.name]
    return [*names, *(CHECKS if stage.name == "talk" else ()), *([SCHEDULES] if stage.faults else [])]


def grade_report(assignment: GradedLesson, file: str, content: bytes, created: int = 0) -> list[Result]:
    """Return one result per graded stage, or a single `unreadable` result if the file is not a report."""
    try:
        report = json.loads(content)
        found = {stage["name"]: deciding_checks(stage) for stage in report["stages"]}
        remedies = {each["name"]: str(each["says"]) for each in report["stages"] if each.get("state") == "incomplete"}
        if (report["format"], report["version"]) != (FORMAT, VERSION):
            raise ValueError("another format")
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError):
        reason = "this is not a report; `orbital-raft test --json OUT` writes one"
        return [Result(file, "unreadable", reason, lesson=assignment.lesson)]
    return [
        _result(assignment, scenario, found.get(scenario.id, {}), remedies.get(scenario.id, ""), file, created)
        for scenario in assignment.scenarios
    ]


def _scenario(number: int, stage: Stage) -> Scenario:
    goals = tuple(
        Goal(name.replace(" ", "-"), name, "eventually", (), 1, True, 0, None, ()) for name in checks_of(stage)
    )
    step = Step(stage.name, stage.title, "", "", (), goals, None, (), "", "", ())
    return Scenario(stage.name, number, stage.name, stage.title, 0, (), (), {}, (step,), "", "", "", Path())


def deciding_checks(stage: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """Return the check that decides each goal of a report's stage.

    That is the first one that failed, or else the first that the program switched off, or else the one with the goal's
    name. So hiding a mistake from a check earns no more than failing it. A check that is switched off has
    `own_passed` if the one with the goal's name passed.
    """
    checks = [*stage["checks"], *({**check, "state": "skipped"} for check in stage.get("skipped", ()))]
    found = {_without_count(check["name"]): check for check in checks}
    switched_off = [check for check in checks if check.get("switched_off") is True]
    failed = [check for check in checks if check["state"] == "failed"]
    passed = {check["name"] for check in checks if check["state"] == "passed"}
    for check in reversed(failed + switched_off):
        goal = _without_count(check.get("goal", check["name"]))
        found[goal] = {**check, "own_passed": True} if goal in passed and check["state"] == "skipped" else check
    return found


def _without_count(name: str) -> str:
    return SCHEDULES if name.endswith(SCHEDULES) else name


def _result(
    assignment: GradedLesson,
    scenario: Scenario,
    found: Mapping[str, Mapping[str, Any]],
    remedy: str,
    file: str,
    created: int,
) -> Result:
    """Grade one stage. Later checks count only if the first passed, since an idle program violates no rule.

    An incomplete stage has a `remedy`.
    """
    passed = {goal.title: _earns_point(found.get(goal.title, {})) for goal in scenario.goals}
    first = scenario.goals[0].title
    skipped = {name for name, check in found.items() if check["state"] == "skipped"}
    others = all(held or name in skipped for name, held in passed.items() if name != SCHEDULES)
    goals = []
    for goal in scenario.goals:
        needs = "" if passed[first] or found.get(first, {}).get("own_passed") is True else f"{first!r} passes"
        if goal.title == SCHEDULES and not others:
            needs = "all other checks of the stage pass"
        counts = passed[goal.title] and not needs
        worth = assignment.rubric.goal_points(scenario.id, goal.id, goal.points)
        says = _says(found.get(goal.title), needs)
        kind = UntestedGoal if goal.title in skipped else GoalResult
        goals.append(kind(goal.id, goal.title, worth, counts, goal.required, says=says))
    reason = f"{sum(goal.met for goal in goals)} of {len(goals)} checks count"
    if remedy:
        reason += f". The stage is incomplete: {remedy.removesuffix('.')}"
    elif skipped:
        reason += f". Not tested: {'; '.join(sorted(skipped))}"
    return Result(
        file,
        "verified",
        reason,
        lesson=assignment.lesson,
        scenario=scenario.id,
        title=scenario.title,
        created=created,
        signature="none",
        goals=tuple(goals),
    )


def _earns_point(check: Mapping[str, Any]) -> bool:
    """Return whether a check passed, or the report gives it the point although it was not tested."""
    return check.get("state") == "passed" or check.get("counts") is True


def _says(check: Mapping[str, Any] | None, needs: str) -> str:
    if check is None:
        return "Not attempted: the program did not ask for this input, or an earlier check of the stage failed."
    if check["state"] == "passed":
        return f"Passed. It counts once {needs}." if needs else "Passed."
    if check["state"] == "skipped":
        points = "This costs no points." if _earns_point(check) and not needs else "It earns no points."
        return f"Not tested, because {check['says']}. {points}"
    script = check.get("script")
    return f"{check['says']}\n\nThe schedule:\n{script}" if script else str(check["says"])
