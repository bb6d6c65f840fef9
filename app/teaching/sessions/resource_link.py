"""The identity of a link in a course on a learning platform."""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import sha256


@dataclass(slots=True, frozen=True)
class ResourceLink:
    """A link in a platform's course. Its ID, `link`, is unique within the platform, deployment and course."""

    platform: str
    deployment: str
    course: str
    link: str

    @property
    def course_id(self) -> str:
        """A short key for the platform's course, which is unique across platforms."""
        return sha256(f"{self.platform}\n{self.deployment}\n{self.course}".encode()).hexdigest()[:16]
