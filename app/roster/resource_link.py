"""LTI resource links, and the tokens that identify the teachers of their courses."""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import sha256
from typing import Final

from app.roster.tokens import Capability, seal, unseal
from app.security import Signer

COOKIE: Final = "orbital-course-"


@dataclass(slots=True, frozen=True)
class ResourceLink:
    """A link in a course on a learning platform. `link` is unique within its platform, deployment and course."""

    platform: str
    deployment: str
    course: str
    link: str

    @property
    def course_id(self) -> str:
        """A short unique ID for the course."""
        return sha256(f"{self.platform}\n{self.deployment}\n{self.course}".encode()).hexdigest()[:16]

    @property
    def cookie(self) -> str:
        """The name of the teachers' cookie. Each course has its own, because a user may teach several."""
        return COOKIE + self.course_id


def teacher_token(resource_link: ResourceLink, signer: Signer, expires: int) -> str:
    """Return a token that identifies a teacher of the link's course."""
    return seal(Capability(_scope(resource_link), "teacher", "teacher", expires), signer)


def is_teacher(resource_link: ResourceLink | None, token: str, signer: Signer, now: float) -> bool:
    """Return whether a token belongs to a teacher of the link's course."""
    return resource_link is not None and unseal(token, _scope(resource_link), signer, now) is not None


def _scope(resource_link: ResourceLink) -> str:
    return f"teaches {resource_link.course_id}"
