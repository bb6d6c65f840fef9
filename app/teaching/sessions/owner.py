"""The settings of a lecture or homework, and the interface of the course that owns them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Protocol

from app.teaching.roster.entries import Field


@dataclass(slots=True, frozen=True)
class SessionSettings:
    """The settings that can change. A lecture uses only `title` and `weights`, which `grading.weights` describes."""

    title: str = ""
    weights: Mapping[str, float] = field(default_factory=dict)
    due: int | None = None
    late_per_day: float = 0.0
    unsigned: float = 0.0
    open: bool = True
    closed_at: int | None = None
    is_scheduled: bool = False
    """Whether a course's homework opens later. Nobody can work on it until then, even with an extension."""
    time_zone: str = ""
    """The IANA name of the course's time zone, or "" if it has none."""


class Owner(Protocol):
    """A course's assignment, as its lecture or homework sees it. These read from it, and store no copy."""

    @property
    def settings(self) -> SessionSettings:
        """The current settings."""

    @property
    def is_implicit(self) -> bool:
        """Whether the course exists only for this lecture or homework."""

    @property
    def identifiers(self) -> list[Field]:
        """The kinds of value that students enter if each must enter their best identifier, or else none."""

    @property
    def last_day(self) -> int:
        """The time from which the retention period counts."""

    def asks_deletion(self, member: str) -> bool:
        """Return whether a member has asked staff to delete their work."""

    def extension(self, member: str) -> int | None:
        """Return when a member's extension ends, or None if they have none."""

    def key_version(self, member: str) -> str:
        """Return a member's key version, which `sign_out` describes."""
