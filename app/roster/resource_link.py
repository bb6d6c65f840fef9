"""Where homework or a class belongs: a course on a learning platform, which says who the people in it are."""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import sha256
from typing import Final

from app.roster.tokens import Capability, seal, unseal
from app.security import Signer

COOKIE: Final = "orbital-course-"


@dataclass(slots=True, frozen=True)
class ResourceLink:
    """A link in a course. The platform, its deployment and the course make the `link` unique."""

    platform: str
    deployment: str
    course: str
    link: str

    @property
    def course_id(self) -> str:
        """A short name for the course, which nobody else's has."""
        return sha256(f"{self.platform}\n{self.deployment}\n{self.course}".encode()).hexdigest()[:16]

    @property
    def cookie(self) -> str:
        """The cookie by which those who teach the course are known. Somebody may teach several."""
        return COOKIE + self.course_id


def teacher_token(resource_link: ResourceLink, signer: Signer, expires: int) -> str:
    """By which a browser is that of somebody who teaches a course."""
    return seal(Capability(_scope(resource_link), "teacher", "teacher", expires), signer)


def is_teacher(resource_link: ResourceLink | None, token: str, signer: Signer, now: float) -> bool:
    """Whether a token is that of somebody who teaches the course."""
    return resource_link is not None and unseal(token, _scope(resource_link), signer, now) is not None


def _scope(resource_link: ResourceLink) -> str:
    return f"teaches {resource_link.course_id}"
