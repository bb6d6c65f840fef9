"""The records in the journal stream of a course."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from app.common.wire.course.changes import Effect
from app.common.wire.course.people import RequestKind
from app.storage.typed_records import OfStaff, Personal, PerStudent, StreamType, Subject, TimedRecord, optional
from app.teaching.courses.record_fields import (
    AssignmentChanges,
    AssignmentFields,
    CourseSettings,
    DeletedScore,
    LinkedStudentFields,
    StaffFields,
    StaffSettings,
    StudentFields,
)


class ChangeRecord(TimedRecord):
    """A record that the course's *Changes* lists, with its author's name."""

    by: OfStaff[str]


class StudentRecord(TimedRecord):
    """A record about one student."""

    student: Subject[str]


class ChangeOfStudent(ChangeRecord, StudentRecord):
    """A change that concerns one student, who may have made it themselves."""

    by: Personal[str]


class AssignmentRecord(TimedRecord):
    """A record about one assignment, or with "" about all of them."""

    assignment: str


class ScoresChange(ChangeRecord):
    """A change with its effects on students' scores. Earlier releases stored only the `losses`."""

    effects: PerStudent[Sequence[Effect] | None] = optional(None)
    losses: PerStudent[Sequence[Effect] | None] = optional(None)

    @property
    def all_effects(self) -> list[Effect]:
        """The effects, as far as they were stored."""
        return list(self.losses or () if self.effects is None else self.effects)


# The course and its staff


class CourseCreated(ChangeRecord, kind="created"):
    """The course was created, for a learning platform if `platform` names one."""

    settings: CourseSettings
    platform: str


class CourseChanged(ChangeRecord, kind="changed"):
    """Settings of the course have changed."""

    changes: CourseSettings


class TimeZoneSet(ChangeRecord, kind="time_zone_set"):
    """The course has got a time zone, by its IANA name, such as "Europe/Berlin". With "", it was removed."""

    time_zone: str


class DeletionAllowed(TimedRecord, kind="deletion_allowed"):
    """An owner has exported the gradebook as it is now, or has agreed that the course is deleted once it expires."""


class StaffInvited(ChangeRecord, kind="invited"):
    """A staff member was added."""

    staff: OfStaff[StaffFields]


class StaffJoined(TimedRecord, kind="staff_joined"):
    """A staff member has used their invitation."""

    staff: str


class StaffChanged(ChangeRecord, kind="staff_changed"):
    """A staff member's name, role or login has changed."""

    staff: str
    changes: OfStaff[StaffSettings]


class StaffReinvited(ChangeRecord, kind="reinvited"):
    """A staff member has got a new invitation, which signs out their devices."""

    staff: str


class StaffRevoked(ChangeRecord, kind="revoked"):
    """A staff member was removed."""

    staff: str


class StaffLoginErased(TimedRecord, kind="login_erased"):
    """The login of a removed staff member was erased. This is applied in memory, and never stored."""

    staff: str


# Students


class RosterUpdated(ChangeRecord, kind="listed"):
    """Students were added or changed. `order` has the IDs of a whole roster that was replaced."""

    students: PerStudent[Sequence[StudentFields]]
    counts: Mapping[str, int]
    order: Sequence[str] | None = optional(None)


class StudentAdded(ChangeOfStudent, kind="added"):
    """A student was added, or has enrolled."""

    fields: Personal[StudentFields]


class StudentEdited(ChangeOfStudent, kind="edited"):
    """A student's entry has changed."""

    fields: Personal[StudentFields]


class StudentJoined(StudentRecord, kind="joined"):
    """A student has claimed their entry."""


class PersonalLinkIssued(ChangeOfStudent, kind="link_issued"):
    """Staff have made a student's personal link."""


class StudentReleased(ChangeOfStudent, kind="released"):
    """A student's entry can be claimed again, and their devices are signed out."""


class WorkDeleted(ChangeOfStudent, AssignmentRecord, kind="work_deleted"):
    """A student's work was deleted. `scores` are those that they had."""

    assignment: str = ""
    scores: Sequence[DeletedScore] | None = optional(None)


class RequestMade(ChangeOfStudent, AssignmentRecord, kind="requested"):
    """A student has made a `PendingRequest`."""

    request: RequestKind
    member: str = ""


class RequestDeclined(ChangeOfStudent, kind="request_declined"):
    """Staff have declined a student's request."""


class RequestWithdrawn(ChangeOfStudent, kind="request_withdrawn"):
    """A student has withdrawn their request."""


class StudentsMerged(ChangeOfStudent, ScoresChange, kind="merged"):
    """The entry called `name` was merged into this student's. `former_ids` are the IDs that it has had."""

    fields: Personal[StudentFields]
    name: Personal[str]
    former_ids: Sequence[str] = optional(())


class StudentErased(StudentRecord, kind="erased"):
    """A student was removed from all records. This is applied in memory, and never stored."""


class StudentDeleted(ChangeRecord, kind="student_deleted"):
    """Staff have erased a student, whom the record does not name."""


# Assignments


class AssignmentAdded(ChangeRecord, AssignmentRecord, kind="assigned"):
    """An assignment was added."""

    fields: AssignmentFields


class AssignmentChanged(ScoresChange, AssignmentRecord, kind="assignment_changed"):
    """Settings of an assignment have changed. `possible` is its maximum before the change."""

    changes: AssignmentChanges
    possible: float = 0
    voids_late_work: bool = False


class MembersLinked(ScoresChange, AssignmentRecord, kind="linked"):
    """Members who joined by name were linked to students."""

    by: OfStaff[str] = optional("")
    students: PerStudent[Sequence[LinkedStudentFields]]


class MembersUnlinked(StudentRecord, AssignmentRecord, kind="unlinked"):
    """These members belonged to a student, and now count for nobody."""

    members: list[str]


class LecturePresented(AssignmentRecord, kind="presented"):
    """A lecture has begun as the session `target`, with this revision of its lesson."""

    target: str
    revision: str


class AssignmentDeleted(ChangeRecord, AssignmentRecord, kind="assignment_deleted"):
    """An assignment was deleted, or moved to another course."""


class ExtensionGiven(ChangeOfStudent, ScoresChange, AssignmentRecord, kind="extended"):
    """A student has got an extension. With None, it was removed."""

    due: int | None
    reason: Personal[str]


class ScoreCorrected(ChangeOfStudent, AssignmentRecord, kind="corrected"):
    """Staff have stored a `Correction` of the score `previous`. Without points and a comment, they removed it."""

    points: float | None
    comment: Personal[str]
    previous: float | None
    possible: float = 0


class StudentExcused(ChangeOfStudent, ScoresChange, AssignmentRecord, kind="excused"):
    """An assignment no longer counts for a student."""

    reason: Personal[str]


class ExcuseRemoved(ChangeOfStudent, ScoresChange, AssignmentRecord, kind="excuse_removed"):
    """An assignment counts for a student again."""


class ScoresImported(ScoresChange, AssignmentRecord, kind="scores_imported"):
    """Staff have imported the project scores of `count` students."""

    count: int


Adjustment = ExtensionGiven | ScoreCorrected | StudentExcused | ExcuseRemoved
CourseRecord = (
    CourseCreated
    | CourseChanged
    | TimeZoneSet
    | DeletionAllowed
    | StaffInvited
    | StaffJoined
    | StaffChanged
    | StaffReinvited
    | StaffRevoked
    | StaffLoginErased
    | RosterUpdated
    | StudentAdded
    | StudentEdited
    | StudentJoined
    | PersonalLinkIssued
    | StudentReleased
    | WorkDeleted
    | RequestMade
    | RequestDeclined
    | RequestWithdrawn
    | StudentsMerged
    | StudentErased
    | StudentDeleted
    | AssignmentAdded
    | AssignmentChanged
    | MembersLinked
    | MembersUnlinked
    | LecturePresented
    | AssignmentDeleted
    | Adjustment
    | ScoresImported
)
COURSE_STREAM: Final = StreamType[CourseRecord]("course:", CourseRecord)
