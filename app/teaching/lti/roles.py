"""The mapping from LTI roles to staff and students."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from app.common.wire.course.people import StaffRole

MEMBERSHIP: Final = "http://purl.imsglobal.org/vocab/lis/v2/membership"
STAFF_ROLES: Final = ("Instructor", "Administrator", "ContentDeveloper", "Manager")
ADMINISTRATORS: Final = tuple(
    f"http://purl.imsglobal.org/vocab/lis/v2/{kind}/person#Administrator" for kind in ("institution", "system")
)
ASSISTANT: Final = f"{MEMBERSHIP}/Instructor#TeachingAssistant"
TEST_USER: Final = "http://purl.imsglobal.org/vocab/lti/system/person#TestUser"


def staff_role(roles: Sequence[object]) -> StaffRole | None:
    """Return a user's role on the course's staff, or None if they do not teach it.

    Course roles decide, because Canvas sends a user's institution roles in every course. A learner who also has a
    helper's role, such as a forum moderator in Open edX, is a student. Administrators of the platform teach only
    where they have no course role.
    """
    principal, implied = _course_roles(roles)
    if not principal and not implied:
        teaches = any(role in ADMINISTRATORS for role in roles)
    elif "Learner" in principal | implied:
        teaches = "Instructor" in principal
    else:
        teaches = "Instructor" in implied or not principal.isdisjoint(STAFF_ROLES)
    if not teaches:
        return None
    return "assistant" if any(str(role).startswith(ASSISTANT) for role in roles) else "owner"


def is_student(roles: Sequence[object]) -> bool:
    """Return whether a member belongs on the roster. Observers and the platform's test student do not."""
    principal, implied = _course_roles(roles)
    return "Learner" in principal | implied and TEST_USER not in roles and staff_role(roles) is None


def _course_roles(roles: Sequence[object]) -> tuple[set[str], set[str]]:
    """Return the principal course roles, and those implied by sub-roles such as Instructor#TeachingAssistant."""
    principal: set[str] = set()
    implied: set[str] = set()
    for role in roles:
        vocabulary, _, name = str(role).rpartition("#")
        if vocabulary in ("", MEMBERSHIP):
            principal.add(name)
        elif vocabulary.startswith(f"{MEMBERSHIP}/"):
            implied.add(vocabulary.removeprefix(f"{MEMBERSHIP}/"))
    return principal, implied
