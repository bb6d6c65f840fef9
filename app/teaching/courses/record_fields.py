"""The mappings inside the records of a course. Their names are stored, so they never change."""

from __future__ import annotations

from typing import Annotated, Any, NotRequired, TypedDict

from app.common.wire.course.assignments import AssignmentSettings, KindName
from app.common.wire.course.people import Asks, StaffRole
from app.storage.unknown_names import NamesOf
from app.teaching.courses.options import OptionFields
from app.teaching.sessions.records import PersonFields, WeightFields


class CourseSettings(TypedDict, total=False):
    """Attributes of a `Course`. Use `store_settings` and `read_settings` for those in a record."""

    title: str
    ends: int
    asks: Asks
    asks_identifier: bool
    self_enrol: bool
    is_implicit: bool
    preview_of: str
    previewer: str


def store_settings(settings: CourseSettings) -> CourseSettings:
    """Return settings as they are stored. Earlier versions don't know the value "identifier", and ask for names."""
    return {**settings, "asks": "name", "asks_identifier": True} if settings.get("asks") == "identifier" else settings


def read_settings(stored: CourseSettings) -> CourseSettings:
    """Return the settings that `store_settings` was given."""
    settings = stored.copy()
    return {**settings, "asks": "identifier"} if settings.pop("asks_identifier", False) else settings


class StaffSettings(TypedDict, total=False):
    """The attributes of a `Staff` member that owners can change."""

    name: str
    role: StaffRole
    login: str


class StaffFields(TypedDict):
    """A new `Staff` member."""

    id: str
    name: str
    role: StaffRole
    login: str
    account: str
    joined: bool
    generation: int


class StudentFields(TypedDict):
    """The roster entry of a `Student`."""

    person: PersonFields
    id: str
    listed: NotRequired[bool]
    dropped: NotRequired[bool]
    account: NotRequired[str]


class LinkedStudentFields(StudentFields):
    """A roster entry with the IDs of the members whose work counts for it."""

    members: list[str]


class ChangedNames(AssignmentSettings):
    weights: WeightFields
    options: OptionFields
    revision: str


class AssignmentNames(ChangedNames):
    kind: KindName
    target: str
    voids_late_work: bool
    members: dict[str, list[str]]


AssignmentChanges = Annotated[dict[str, Any], NamesOf(ChangedNames)]
"""The attributes of an `Assignment` that have changed."""
AssignmentFields = Annotated[dict[str, Any], NamesOf(AssignmentNames)]
"""The attributes of a new `Assignment`. Only the releases before 0.5.0 stored its `members` here."""


class DeletedScore(TypedDict):
    """The score that a student had in an assignment before their work was deleted."""

    title: str
    points: float | None
    possible: float
