"""The requests and responses about a course's staff and students."""

from __future__ import annotations

from typing import Literal, TypedDict

from pydantic import Field

from app.common.wire.course.base import (
    CourseRequest,
    Line,
    PreviewedChange,
)
from app.common.wire.course.changes import NamedEffect

StaffRole = Literal["owner", "assistant"]
Asks = Literal["identifier", "name", "id", "email"]
"""What students enter. "identifier" is the first of their ID, login, e-mail address and name that the roster has."""
RequestKind = Literal["delete_work", "release"]


class NewStaff(CourseRequest):
    """An invitation. `login` is the user name or e-mail address that a sign-on proxy sends."""

    name: Line
    role: StaffRole = "assistant"
    login: Line = ""


class StaffChange(CourseRequest):
    """A request to change a staff member. Omitted fields are unchanged."""

    name: Line | None = None
    role: StaffRole | None = None
    login: Line | None = None


class SignIn(CourseRequest):
    """The token from the personal link of a student or a staff member."""

    token: str = Field(max_length=1_000)


class NewStudent(CourseRequest):
    """A request to add one student. `sis_id` is the school's student ID."""

    name: Line
    sis_id: Line = ""
    login: Line = ""
    email: Line = ""


class StudentChange(CourseRequest):
    """A request to change a roster entry. Omitted fields are unchanged."""

    name: Line | None = None
    sis_id: Line | None = None
    login: Line | None = None
    email: Line | None = None
    dropped: bool | None = None


class StudentMerge(PreviewedChange):
    """A request to merge a roster entry `into` another one, which keeps its name.

    A preview is given even if no score changes. If it says `may_be_two_people`, only `same_person` accepts it.
    """

    into: Line
    same_person: bool = False


class Identify(CourseRequest):
    """A student's name, ID or e-mail address. `sure` confirms one that is not on the roster."""

    identity: str = Field(max_length=400)
    sure: bool = False


class Release(CourseRequest):
    """A request to free a wrongly chosen name. With work under it, `delete_work` must be set, and staff decide."""

    delete_work: bool = False


class Approval(CourseRequest):
    """The approval of a student's request, which it repeats in case the student has changed it."""

    kind: RequestKind
    assignment: Line = ""


class Staff(TypedDict):
    """A staff member. `joined` is false until the invitation is used. The instructor key has the ID ""."""

    id: str
    name: str
    role: StaffRole
    login: str
    joined: bool


class PersonalLink(TypedDict):
    """A personal link. `path` is relative to the server's base, and has the token in its fragment."""

    token: str
    path: str


class Invitation(PersonalLink):
    """A staff member's personal link."""

    staff: Staff


class SignedIn(TypedDict):
    """The person whose link was used."""

    role: Literal["owner", "assistant", "student"]
    name: str


class StudentRequest(TypedDict):
    """A student's request to delete their work, in one `assignment` or with "" in all, or also to free their name."""

    kind: RequestKind
    assignment: str
    at: int


class Student(TypedDict):
    """A roster entry. `label` is the name, made distinct for namesakes. `joined` is true once someone has claimed it.

    `listed` is false for students who enrolled themselves. `deletions` has the times at which their work was deleted.
    The identifiers are empty for a student whom no platform or sign-on proxy has verified.
    """

    id: str
    name: str
    label: str
    sis_id: str
    login: str
    email: str
    joined: bool
    listed: bool
    dropped: bool
    deletions: list[int]
    request: StudentRequest | None


class MergedEntry(TypedDict):
    """The name and identifiers of a roster entry in the preview of a merge."""

    name: str
    sis_id: str
    login: str
    email: str


class MergePreview(TypedDict):
    """The entries of a merge, the one that results, and the effects on scores. `digest` accepts all of them."""

    duplicate: MergedEntry
    kept: MergedEntry
    result: MergedEntry
    may_be_two_people: bool
    effects: list[NamedEffect]
    digest: str


class NameMatch(TypedDict):
    """A member of a lecture who has a student's name, but belongs to no student. `joined` is a time."""

    member: str
    name: str
    lecture: str
    joined: int
    is_removed: bool
    has_work: bool


class Welcome(TypedDict):
    """The data of the form with which a student joins a course. `you` is their label if they have already joined.

    `accepts` has the kinds of value that students enter. If that is only their name, `names` are the unclaimed ones.
    With `sign_on`, only the proxy or a personal link identifies students, and `user` is the name that the proxy sent.
    `dropped` is the `id` of the student as whom the client was signed in, if they are no longer in the course.
    """

    id: str
    title: str
    asks: Asks
    self_enrol: bool
    accepts: list[Literal["name", "id", "email", "login"]]
    names: list[str]
    you: str | None
    dropped: str | None
    is_staff: bool
    sign_on: bool
    user: str | None
    platform: str
