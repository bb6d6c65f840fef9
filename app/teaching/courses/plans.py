"""Ready-made plans for a course, read from `plans/*.yaml` in each folder of lessons."""

from __future__ import annotations

import logging
from collections.abc import Iterable
from pathlib import Path
from typing import Annotated, Any, Final

import yaml
from pydantic import Field

from app.common.monitoring.logging_json import LOGGER
from app.common.wire.course.assignments import KindName
from app.common.wire.course.base import CourseRequest, Line, Percent, Points
from app.learning.lessons import Catalogue
from app.learning.practice.exercises import Exercise
from app.teaching.courses.readings import assigned_readings
from app.teaching.grading.exercises import estimate_minutes, exercises_for

logger = logging.getLogger(f"{LOGGER}.courses")

PUZZLE_MINUTES: Final = 20
"""The time that is assumed for solving and explaining a puzzle."""

Day = Annotated[int, Field(ge=1, le=500)]
"""A working day, counted from 1. The browser converts it to a date, in the time zone of the new course."""


class PlannedAssignment(CourseRequest):
    """An assignment that is due on `day`, or a lecture that takes place then.

    `hours` is the expected work. Without it, that is estimated from the scenarios, their reading and the problems.
    """

    kind: KindName
    title: Line
    day: Day
    opens: Day | None = None
    points: Points
    late_per_day: Percent = 0
    options: dict[str, Any] = Field(default_factory=dict)
    hours: float | None = Field(None, gt=0, le=1_000)


class CoursePlan(CourseRequest):
    """The assignments that a new course can start with."""

    title: Line
    assignments: list[PlannedAssignment] = Field(min_length=1)


def read_plans(folders: Iterable[Path]) -> list[CoursePlan]:
    """Return the plans of each folder, ordered by file name. An invalid file is logged and skipped."""
    plans = []
    for path in (path for folder in folders for path in sorted(folder.glob("plans/*.yaml"))):
        try:
            plans.append(CoursePlan.model_validate(yaml.safe_load(path.read_text(encoding="utf-8"))))
        except OSError, ValueError, yaml.YAMLError:
            logger.exception("a plan cannot be read", extra={"path": str(path)})
    return plans


def plan_document(plan: CoursePlan, catalogue: Catalogue) -> dict[str, Any]:
    """Return a plan for the browser, with the expected hours of each assignment."""
    assignments = [each.model_dump() | {"hours": expected_hours(each, catalogue)} for each in plan.assignments]
    return {"title": plan.title, "assignments": assignments}


def expected_hours(assignment: PlannedAssignment, catalogue: Catalogue) -> float | None:
    """Return how long a student works on an assignment at home, including its reading, or None if that is unknown."""
    if assignment.hours is not None or assignment.kind == "project":
        return assignment.hours
    kind, options = assignment.kind, assignment.options
    try:
        reading = sum(each["minutes"] for each in assigned_readings(kind, options, catalogue))
        return (reading + _minutes(kind, options, catalogue)) / 60 or None
    except LookupError, TypeError:
        # Creating the course says what is wrong with the options.
        return None


def _minutes(kind: KindName, options: dict[str, Any], catalogue: Catalogue) -> float:
    if kind == "lecture":
        return 0
    if kind == "puzzle":
        return PUZZLE_MINUTES
    if kind == "homework":
        chosen = options.get("scenarios")
        scenarios = [each for each in catalogue.lesson(options["lesson"]).scenarios if not chosen or each.id in chosen]
        return sum(each.minutes for each in scenarios) + estimate_minutes(exercises_for(scenarios, catalogue))
    return estimate_minutes(
        Exercise("", each["type"], each["level"], each.get("count", 1))
        if kind == "quiz"
        else Exercise.for_mastery(each["type"], each["level"])
        for each in options["exercises"]
    )
