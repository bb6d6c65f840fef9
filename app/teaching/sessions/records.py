"""The records that the streams of both lectures and homework have."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from typing import Annotated, NotRequired, TypedDict, cast

from app.storage.typed_records import ABSENT, Absent, Personal, PerStudent, TimedRecord, optional
from app.storage.unknown_names import NamesOf
from app.teaching.event_log.records import AttemptDeleted, MemberForgotten, MemberRecord, Tidied
from app.teaching.roster_files.people import Person


class PersonFields(TypedDict):
    """A stored `Person`."""

    name: str
    id: NotRequired[str]
    login: NotRequired[str]
    email: NotRequired[str]
    canvas_id: NotRequired[str]


def person_fields(person: Person) -> PersonFields:
    """Return a person as they are stored."""
    return cast("PersonFields", asdict(person))


class PlaceFields(TypedDict):
    """A stored `ResourceLink`."""

    platform: str
    deployment: str
    course: str
    link: str


class _WeightNames(TypedDict, total=False):
    goals: float
    questions: float
    participation: float
    total: float
    problems: float
    asked_only: float
    explanation: float


WeightFields = Annotated[dict[str, float], NamesOf(_WeightNames)]
"""The stored weights of a lecture, a homework or an assignment, which `grading.weights` describes."""


class SettingsRecord(TimedRecord):
    """A record with some of the `SessionSettings`. Only an implicit course starts from these."""

    title: str | None = optional(None)
    weights: WeightFields | None = optional(None)
    due: int | Absent | None = optional(ABSENT)
    late_per_day: float | None = optional(None)
    unsigned: float | None = optional(None)
    open: bool | None = optional(None)


class RosterStored(TimedRecord, kind="listed"):
    """A release before 0.5.0 stored a roster here. Later ones replace the record with `StoredRosterRemoved`."""

    people: PerStudent[Sequence[PersonFields]]


class StoredRosterRemoved(TimedRecord, kind="list_removed"):
    """The course has taken over the roster. `entries` has the former ID of each student's or member's entry.

    `kept` has pairs of such an ID and a person, if the course may not have the whole roster.
    """

    entries: dict[str, str]
    kept: PerStudent[Sequence[tuple[str, PersonFields]] | None] = None


class Adopted(TimedRecord, kind="adopted"):
    """A course has become the owner. `ends` is no longer written or read."""

    course: str
    ends: int | None = optional(None)


class MemberIdentified(MemberRecord, kind="identified"):
    """A member counts for the person with the identifier `entry`, or with None for whoever has their name."""

    entry: Personal[str | None]


class PersonReplaced(MemberRecord, kind="person_replaced"):
    """A member's copy of their roster entry was replaced, because two entries were merged."""

    person: Personal[PersonFields]


class DeletionRequested(MemberRecord, kind="deletion_requested"):
    """A member asked an earlier release to delete their work."""


class DeletionDeclined(MemberRecord, kind="deletion_declined"):
    """Staff declined a request that an earlier release stored."""


SessionRecord = (
    RosterStored
    | StoredRosterRemoved
    | Adopted
    | MemberIdentified
    | PersonReplaced
    | DeletionRequested
    | DeletionDeclined
    | AttemptDeleted
    | MemberForgotten
    | Tidied
)
