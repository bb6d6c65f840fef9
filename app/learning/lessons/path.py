"""The order in which a student works: a scenario, its sections of the chapter, its problem, and the next scenario.

Every page that leads on takes its address from here. The addresses are relative to the lab's base path.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal, TypedDict
from urllib.parse import urlencode

from app.learning.lessons.model import Lesson, Scenario, is_private

if TYPE_CHECKING:
    from app.common.wire.course.assignments import Reading


class Stop(TypedDict):
    """A page on the path."""

    kind: Literal["problem", "scenario", "recap"]
    path: str


def reading_of(lesson: Lesson, scenario: Scenario) -> Reading | None:
    """Return a scenario's reading, if it has one."""
    if not scenario.reading:
        return None
    first = scenario.reading[0]
    return {
        "title": first.title,
        "path": f"/chapter/{lesson.id}?after={scenario.id}#{first.id}",
        "sections": len(scenario.reading),
        "minutes": scenario.reading_minutes,
    }


def after_reading(lesson: Lesson, scenario: Scenario) -> Stop:
    """Return where a student goes who has finished or skipped a scenario's reading."""
    # The page of a challenge is public, so it cannot name a course's own lesson.
    if scenario.challenge is not None and not is_private(lesson.id):
        return {"kind": "problem", "path": f"/challenge/{lesson.id}/{scenario.id}"}
    return after_problem(lesson, scenario)


def after_problem(lesson: Lesson, scenario: Scenario) -> Stop:
    """Return the lesson's next scenario on the core path, or else its recap."""
    following = lesson.after(scenario)
    if following is None:
        return {"kind": "recap", "path": f"/recap/{lesson.id}"}
    return {"kind": "scenario", "path": lab_path(lesson, following)}


def lab_path(lesson: Lesson, scenario: Scenario) -> str:
    """Return the address at which a scenario is played."""
    return f"/lab?{urlencode({'lesson': lesson.id, 'scenario': scenario.id})}"
