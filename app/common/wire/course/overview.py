"""The requests and responses about a course as a whole."""

from __future__ import annotations

from typing import Literal, TypedDict

from pydantic import Field

from app.common.wire.course.assignments import (
    AssignmentSummary,
    NewAssignment,
)
from app.common.wire.course.base import (
    CourseRequest,
    Line,
    Time,
)
from app.common.wire.course.people import (
    Asks,
    Staff,
    Student,
)
from app.common.wire.course.roster import (
    TableChoices,
)


class NewCourse(CourseRequest):
    """A request to create a course. `owner` is the creator's name, and `roster` a CSV file or pasted table.

    `asks` is how students identify themselves. With `self_enrol`, students who are not on the roster may join; by
    default they may if there is no roster. If one of the `assignments` is refused, no course is created.
    `time_zone` is an IANA name. By default, a copy has that of its original, and a new course has none.
    """

    title: Line
    owner: Line
    ends: Time
    asks: Asks = "identifier"
    self_enrol: bool | None = None
    roster: str = ""
    assignments: list[NewAssignment] = Field(default_factory=list, max_length=200)
    choices: TableChoices | None = None
    time_zone: Line | None = None


class CourseChange(CourseRequest):
    """A request to change a course. Omitted fields are unchanged. Only owners may change `ends`.

    If `version` is given, it must still be the course's. A new `time_zone` moves no date, and "" removes the zone.
    """

    version: Line | None = None
    title: Line | None = None
    ends: Time | None = None
    asks: Asks | None = None
    self_enrol: bool | None = None
    time_zone: Line | None = None


class CourseSummary(TypedDict):
    """A course. All its data is deleted at `expires_at`; `expires_soon` is true when pages should warn of that.

    If it `waits_for_owner`, it's kept after that until an owner has exported its gradebook or agreed to the deletion.
    `platform` is the name of the learning platform from which it opens, or "". If it is only a student view of an
    assignment, `preview_of` is the ID of the real course. One that `is_implicit` was made for a single lecture or
    homework, and is in no list. `time_zone` is the IANA name of the zone of its dates, or "" if it has none.
    """

    id: str
    title: str
    ends: int
    expires_at: int
    expires_soon: bool
    waits_for_owner: bool
    platform: str
    preview_of: str
    is_implicit: bool
    time_zone: str


class ListedCourse(CourseSummary):
    """A course in the list, with the client's role in it."""

    role: Literal["owner", "assistant", "student"]
    students: int
    assignments: int


class CourseList(TypedDict):
    """The client's courses, the newest first. `may_create` is true with the instructor key."""

    courses: list[ListedCourse]
    may_create: bool


class Course(CourseSummary):
    """A course as its staff see it. `sign_on` is true if a proxy identifies users. `requests` await a decision."""

    version: str
    you: Staff
    asks: Asks
    self_enrol: bool
    sign_on: bool
    staff: list[Staff]
    students: int
    joined: int
    requests: list[Student]
    assignments: list[AssignmentSummary]
