"""The tokens of students and staff, which serve as both cookies and personal links."""

from __future__ import annotations

from app.common.security import Signer
from app.common.wire.course.base import LATEST
from app.teaching.auth.tokens import Capability, seal, unseal
from app.teaching.courses.course import Course, Staff, Student


def issue(course: Course, person: Staff | Student, signer: Signer) -> str:
    """Return a person's token. It is valid until their generation changes or the course is deleted."""
    return seal(Capability(_scope(course), person.id, _role(person), LATEST), signer)


def holder(course: Course, token: str, signer: Signer) -> Staff | Student | None:
    """Return the person whose token this is, or None if it is forged or revoked, or the student has dropped."""
    person = _owner(course, token, signer)
    return None if isinstance(person, Student) and person.dropped else person


def dropped_holder(course: Course, token: str, signer: Signer) -> Student | None:
    """Return the student whose token would be valid if they were still in the course."""
    person = _owner(course, token, signer)
    return person if isinstance(person, Student) and person.dropped else None


def _owner(course: Course, token: str, signer: Signer) -> Staff | Student | None:
    capability = unseal(token, _scope(course), signer, now=0)
    if capability is None:
        return None
    person = course.staff.get(capability.member) or course.students.get(capability.member)
    return person if person is not None and _role(person) == capability.role else None


def _scope(course: Course) -> str:
    return f"course {course.id}"


def _role(person: Staff | Student) -> str:
    return f"{'staff' if isinstance(person, Staff) else 'student'} {person.generation}"
