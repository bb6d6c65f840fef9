"""The preview of a change to many students: who would lose points, or their place in the course.

A request with `accepted_losses` is refused until that is the digest of the losses it would cause. The refusal lists
them, so the same code previews and applies a change, and nobody can be added between the two. The change's record
stores lost points under `losses`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from app.common.errors import RequestError
from app.common.wire.courses import Loss, NamedLoss
from app.teaching.courses.course import Course
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import digest_of
from app.teaching.grading.formats.telling import number
from app.teaching.grading.people import plain

ROUNDING: Final = 0.01


@dataclass(slots=True, frozen=True)
class Scores:
    """The final points of the students who have a score in an assignment, and its maximum."""

    points: Mapping[str, float]
    possible: float


def lost_points(before: Scores, after: Scores) -> list[Loss]:
    """Return the scores that disappear, or fall in points or as a share of the maximum."""
    scale = before.possible / after.possible if after.possible else 1
    losses: list[Loss] = []
    for student, old in before.points.items():
        new = after.points.get(student)
        if new is None or number(new) < number(old) or (scale and new * scale < old - ROUNDING):
            remaining = [number(new), number(after.possible)] if new is not None else None
            losses.append({"id": student, "before": [number(old), number(before.possible)], "after": remaining})
    return losses


def lost_places(students: Iterable[str]) -> list[Loss]:
    """Return the losses of students who are dropped from the course."""
    return [{"id": student, "before": None, "after": None} for student in students]


def name_losses(course: Course, losses: Iterable[Loss]) -> list[NamedLoss]:
    """Return losses with their students' names, in alphabetical order."""
    known = (each for each in losses if each["id"] in course.students)
    named: list[NamedLoss] = [{**each, "name": course.label(course.students[each["id"]])} for each in known]
    return sorted(named, key=lambda each: plain(each["name"]))


def check_accepted(course: Course, losses: Sequence[Loss], accepted: str | None) -> None:
    """Raise RequestError unless staff have accepted exactly these losses. With None, they want no preview."""
    digest = digest_of(sorted(losses, key=lambda each: each["id"]))
    if losses and accepted not in (None, digest):
        says, details = CourseErrors.losses_not_accepted(), {"losses": name_losses(course, losses), "digest": digest}
        raise RequestError("losses_not_accepted", says, where="accepted_losses", status=409, details=details)
