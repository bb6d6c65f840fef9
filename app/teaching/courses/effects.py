"""The preview of a change: whose score would move, whose work would be missing, and who would leave the course.

A request with `accepted_effects` is refused until that is the digest of the effects it would have. The refusal lists
them, so the same code previews and applies a change, and nobody can be added between the two. The change's record
stores them under `effects`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from app.common.errors import RequestError
from app.common.wire.course.base import PreviewedChange
from app.common.wire.course.changes import Effect, NamedEffect, Standing
from app.teaching.courses.course import Course
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import digest_of
from app.teaching.grading.formats.telling import number
from app.teaching.roster_files.people import plain

ROUNDING: Final = 0.01


@dataclass(slots=True, frozen=True)
class Scores:
    """The final points of the students who have a score in an assignment, and its maximum."""

    points: Mapping[str, float]
    possible: float
    standings: Mapping[str, Standing] = field(default_factory=dict)

    def shown(self, student: str) -> list[float] | None:
        """Return a student's points and the maximum as the gradebook shows them, or None if they have no score."""
        return [number(self.points[student]), number(self.possible)] if student in self.points else None


def compare_scores(before: Scores, after: Scores) -> list[Effect]:
    """Return the students whose score changes, and those whose work becomes missing or is collected."""
    effects: list[Effect] = []
    for student in sorted({*before.points, *after.points, *after.standings}):
        effect: Effect = {"id": student, "before": before.shown(student), "after": after.shown(student)}
        was, becomes = before.standings.get(student), after.standings.get(student)
        if was is not None and was != becomes:
            effect["was"] = was
        if becomes is not None and was != becomes:
            effect["becomes"] = becomes
        if effect["before"] != effect["after"] or effect.get("becomes") in ("missing", "collected"):
            effects.append(effect)
    return effects


def dropping(students: Iterable[str]) -> list[Effect]:
    """Return the effects on students who are dropped from the course."""
    return [{"id": each, "before": None, "after": None, "was": "enrolled", "becomes": "dropped"} for each in students]


def is_loss(effect: Effect) -> bool:
    """Return whether a student is dropped, or their score disappears or falls in points or as a percentage."""
    before, after = effect["before"], effect["after"]
    if before is None or after is None:
        return before is not None or effect.get("becomes") == "dropped"
    scale = before[1] / after[1] if after[1] else 1
    return after[0] < before[0] or (scale > 0 and after[0] * scale < before[0] - ROUNDING)


def name_effects(course: Course, effects: Iterable[Effect]) -> list[NamedEffect]:
    """Return effects with their students' names: first the losses, and each group in alphabetical order."""
    known = (each for each in effects if each["id"] in course.students)
    named: list[NamedEffect] = [
        {**each, "name": course.label(course.students[each["id"]]), "is_loss": is_loss(each)} for each in known
    ]
    return sorted(named, key=lambda each: (not each["is_loss"], plain(each["name"])))


def check_accepted(course: Course, effects: Sequence[Effect], request: PreviewedChange) -> None:
    """Raise RequestError if a request asks for a preview, and has not accepted exactly these effects."""
    digest = digest_of(sorted(effects, key=lambda each: each["id"]))
    if effects and request.accepted_effects not in (None, digest):
        details = {"effects": name_effects(course, effects), "digest": digest}
        says = CourseErrors.effects_not_accepted()
        raise RequestError("effects_not_accepted", says, where="accepted_effects", status=409, details=details)
