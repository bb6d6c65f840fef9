"""The effects of a change on students' scores, and the record of a course's changes."""

from __future__ import annotations

from typing import Any, Literal, NotRequired, TypedDict

Standing = Literal["missing", "collected", "excused", "enrolled", "dropped"]
Action = Literal[
    "course_created",
    "course_changed",
    "staff_invited",
    "staff_changed",
    "staff_revoked",
    "roster_updated",
    "student_added",
    "student_changed",
    "student_released",
    "student_deleted",
    "link_issued",
    "work_deleted",
    "deletion_requested",
    "release_requested",
    "request_declined",
    "request_withdrawn",
    "assignment_added",
    "assignment_changed",
    "assignment_deleted",
    "extended",
    "corrected",
    "excused",
    "excuse_removed",
    "scores_imported",
    "work_linked",
    "students_merged",
]


class Effect(TypedDict):
    """A student's points and maximum before and after a change, or None where they have no score.

    `was` and `becomes` are their status, such as `excused`, if that changes.
    """

    id: str
    before: list[float] | None
    after: list[float] | None
    was: NotRequired[Standing]
    becomes: NotRequired[Standing]


class NamedEffect(Effect):
    """An effect with its student's name, and whether it costs them points or their place."""

    name: str
    is_loss: bool


class Change(TypedDict):
    """An entry in the record of changes. `by`, `student` and `assignment` are names, or "" if they do not apply.

    `before` and `after` have the values that changed. `losses` has those of the `effects` that are losses.
    """

    at: int
    by: str
    action: Action
    student: str
    assignment: str
    before: dict[str, Any]
    after: dict[str, Any]
    effects: list[NamedEffect]
    losses: list[NamedEffect]


class History(TypedDict):
    """The record of changes, the newest first. `total` counts all that match the request."""

    changes: list[Change]
    total: int
