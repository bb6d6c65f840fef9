"""An assignment of a course, with its dates and each student's extension, correction and excuse."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import Any, cast

from app.common.wire.course.assignments import AssignmentSettings, AssignmentState, KindName
from app.common.wire.problems import Dates
from app.learning.judging.rubric import Rubric
from app.teaching.courses.versions import digest_of


@dataclass(slots=True, frozen=True)
class Extension:
    """A student's own due date. `by` is the name of the staff member who granted it."""

    due: int
    reason: str
    by: str
    at: int


@dataclass(slots=True, frozen=True)
class Correction:
    """A comment for a student, with the score that replaces the computed one unless `points` is None.

    `possible` is the maximum that the points refer to, or 0 if that is not known.
    """

    points: float | None
    comment: str
    by: str
    at: int
    possible: float = 0

    def points_out_of(self, maximum: float) -> float | None:
        """Return the points as the same percentage of the assignment's current maximum."""
        if self.points is None or not (self.possible and maximum):
            return self.points
        return self.points * (maximum / self.possible)


@dataclass(slots=True, frozen=True)
class Excuse:
    """A decision that the assignment does not count for a student."""

    reason: str
    by: str
    at: int


@dataclass(slots=True)
class Assignment:
    """An assignment. Its kind defines the keys of `weights` and `options`.

    `target` is the ID of its lecture or homework. `members` has the IDs of the members who joined that by name,
    under their student's ID. `former_members` has those who belonged to a student and now count for nobody, because
    they were removed or made presenters. With `voids_late_work`, what was handed in after the due date earns nothing.
    """

    id: str
    kind: KindName
    title: str
    opens: int | None = None
    due: int | None = None
    closes: int | None = None
    late_per_day: float = 0
    weights: dict[str, float] = field(default_factory=dict)
    options: dict[str, Any] = field(default_factory=dict)
    revision: str = ""
    target: str = ""
    members: dict[str, list[str]] = field(default_factory=dict)
    former_members: dict[str, list[str]] = field(default_factory=dict)
    extensions: dict[str, Extension] = field(default_factory=dict)
    corrections: dict[str, Correction] = field(default_factory=dict)
    excuses: dict[str, Excuse] = field(default_factory=dict)
    voids_late_work: bool = False

    @property
    def settings(self) -> AssignmentSettings:
        """The attributes that staff can change."""
        return cast("AssignmentSettings", {name: getattr(self, name) for name in AssignmentSettings.__annotations__})

    @property
    def version(self) -> str:
        """A text that changes with the settings."""
        return digest_of(list(self.settings.values()))

    @property
    def penalty_per_day(self) -> float:
        """The percentage of its points that work loses for each day that it is late."""
        return 100 if self.voids_late_work else self.late_per_day

    def is_adjusted(self, student: str) -> bool:
        """Return whether staff have corrected, commented on or excused a student's work."""
        return student in self.corrections or student in self.excuses

    def corrections_out_of(self, maximum: float) -> dict[str, Correction]:
        """Return the corrections, with a maximum for those that name none."""
        return {student: replace(each, possible=each.possible or maximum) for student, each in self.corrections.items()}

    def is_visible(self, now: float) -> bool:
        """Return whether students see the assignment."""
        return self.opens is None or now >= self.opens

    def due_for(self, student: str | None) -> int | None:
        """Return a student's due date, or with None the general one."""
        return self._extend(self.due, student)

    def closes_for(self, student: str | None) -> int | None:
        """Return when the assignment closes for a student, which is never before their extension ends."""
        return self._extend(self.closes, student)

    def state_for(self, student: str | None, now: float) -> AssignmentState:
        """Return whether the dates allow a student to work."""
        if not self.is_visible(now):
            return "scheduled"
        closes = self.closes_for(student)
        return "closed" if closes is not None and now >= closes else "open"

    def dates_for(self, student: str | None, now: float) -> Dates:
        """Return a student's dates, and what they mean for work that is done now."""
        lateness = self.lateness(student)
        return {
            "open": self.state_for(student, now) == "open",
            "due": self.due_for(student),
            "closes": self.closes_for(student),
            "days_late": lateness.days_late(int(now)),
            "kept": lateness.kept(int(now)),
        }

    def lateness(self, student: str | None) -> Rubric:
        """Return a rubric with the student's late penalty, for its methods `days_late` and `kept`."""
        return Rubric(due_s=self.due_for(student), late_per_day=self.penalty_per_day)

    def _extend(self, date: int | None, student: str | None) -> int | None:
        extension = self.extensions.get(student or "")
        return date if date is None or extension is None else max(date, extension.due)
