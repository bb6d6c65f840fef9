"""Inviting, changing and revoking staff. `by` is the name of whoever does it, and failures raise RequestError."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any, cast

from app.common.errors import RequestError
from app.common.wire.course.people import StaffRole
from app.teaching.courses.course import Course, Staff
from app.teaching.courses.record_fields import StaffFields, StaffSettings
from app.teaching.courses.records import StaffChanged, StaffInvited, StaffJoined, StaffReinvited, StaffRevoked
from app.teaching.courses.texts import CourseErrors
from app.teaching.roster.names import read_name


async def invite(
    course: Course, name: str, role: StaffRole, *, by: str, login: str = "", account: str = "", joined: bool = False
) -> Staff:
    """Add a staff member, or return the one who already has the platform `account`."""
    staff = Staff(secrets.token_hex(6), read_name(name), role, login.strip(), account, joined)
    async with course.lock:
        if (known := course.staff_by_account(account)) is not None:
            return known
        _check_login(course, staff, staff.login)
        await course.log.write(StaffInvited(staff=cast("StaffFields", asdict(staff)), by=by))
    return course.staff[staff.id]


async def mark_joined(course: Course, staff: Staff) -> None:
    """Record that a staff member has used their invitation."""
    if not staff.joined:
        await course.log.write(StaffJoined(staff=staff.id))


async def change(course: Course, identity: str, changes: Mapping[str, Any], *, by: str) -> None:
    """Change a staff member's name, role or login."""
    values = {name: read_name(value) if name == "name" else value.strip() for name, value in changes.items()}
    async with course.lock:
        staff = course.find_staff(identity)
        values = {name: value for name, value in values.items() if value != getattr(staff, name)}
        if "role" in values:
            _check_other_owner(course, staff)
        _check_login(course, staff, values.get("login", ""))
        if values:
            await course.log.write(StaffChanged(staff=staff.id, changes=cast("StaffSettings", values), by=by))


async def reinvite(course: Course, identity: str, *, by: str) -> Staff:
    """Invalidate a staff member's link and cookies, so that a new link can be issued."""
    async with course.lock:
        staff = course.find_staff(identity)
        await course.log.write(StaffReinvited(staff=staff.id, by=by))
    return staff


async def revoke(course: Course, identity: str, *, by: str) -> None:
    """Remove a staff member."""
    async with course.lock:
        staff = course.find_staff(identity)
        _check_other_owner(course, staff)
        await course.log.write(StaffRevoked(staff=staff.id, by=by))


def _check_other_owner(course: Course, staff: Staff) -> None:
    if [each for each in course.staff.values() if each.role == "owner"] == [staff]:
        raise RequestError("last_owner", CourseErrors.last_owner(), where="staff", status=409)


def _check_login(course: Course, staff: Staff, login: str) -> None:
    if course.staff_by_login(login) not in (None, staff):
        raise RequestError("login_taken", CourseErrors.login_taken(), where="login", status=409)
