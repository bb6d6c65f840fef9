"""The state of a course."""

from __future__ import annotations

from dataclasses import dataclass, field

from app.courses.assignment import Assignment
from app.grading.people import Person
from app.wire.courses import StaffRole


@dataclass(slots=True)
class Staff:
    """An owner or an assistant. `login` is their name at a sign-on proxy."""

    id: str
    name: str
    role: StaffRole
    login: str = ""


@dataclass(slots=True)
class Student:
    """A roster entry. Its ID stays the same when the roster is updated."""

    id: str
    person: Person
    dropped: bool = False


@dataclass(slots=True)
class Course:
    """A course with its staff, students and assignments, each by ID."""

    id: str
    title: str = ""
    ends: int = 0
    staff: dict[str, Staff] = field(default_factory=dict)
    students: dict[str, Student] = field(default_factory=dict)
    assignments: dict[str, Assignment] = field(default_factory=dict)
