"""Validation of the weights and options of assignments. Failures raise RequestError."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from pydantic import BaseModel, ValidationError

from app.common.errors import RequestError
from app.common.texts import Errors
from app.learning.lessons import Catalogue, Lesson
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.texts import CourseErrors


def read_options[M: BaseModel](assignment: Assignment, model: type[M]) -> M:
    """Parse an assignment's options."""
    _check_names(assignment.options, model.model_fields, "options")
    try:
        return model.model_validate(assignment.options)
    except ValidationError as error:
        name = str(error.errors()[0]["loc"][0])
        raise RequestError("bad_option", CourseErrors.bad_option(name), where=f"options.{name}", status=422) from None


def check_weights(weights: Mapping[str, float], legal: Collection[str]) -> None:
    """Check that all weights are known, and that a `total` is not 0."""
    _check_names(weights, legal, "weights")
    if weights.get("total") == 0:
        raise RequestError("bad_option", CourseErrors.bad_option("total"), where="weights.total", status=422)


def check_unchanged(assignment: Assignment, previous: Assignment, *names: str) -> None:
    """Check that some options have their previous values."""
    for name in names:
        if assignment.options.get(name) != previous.options.get(name):
            raise RequestError("fixed_option", CourseErrors.fixed_option(name), where=f"options.{name}", status=409)


def find_lesson(catalogue: Catalogue, identity: str, scenarios: Sequence[str]) -> Lesson:
    """Return a lesson, after checking that it has the scenarios."""
    try:
        lesson = catalogue.lesson(identity)
    except KeyError:
        legal = [lesson.id for lesson in catalogue.working]
        raise RequestError("unknown_lesson", Errors.no_such_lesson(), legal=legal, status=404) from None
    known = [scenario.id for scenario in lesson.scenarios]
    if not set(scenarios).issubset(known):
        raise RequestError("unknown_scenario", Errors.no_such_scenario(), legal=known, status=404)
    return lesson


def _check_names(values: Mapping[str, Any], legal: Collection[str], where: str) -> None:
    for name in values:
        if name not in legal:
            raise RequestError("bad_option", CourseErrors.unknown_option(name), where=where, legal=[*legal], status=422)
