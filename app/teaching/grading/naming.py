"""Student names in grading output. Pseudonyms are used unless real names are requested."""

from __future__ import annotations

import hashlib
import hmac
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final

from app.teaching.roster_files.parser import RosterError, read_roster
from app.teaching.roster_files.people import Person, plain

__all__ = ["Naming", "Person", "RosterError", "read_roster"]

PSEUDONYM: Final = re.compile(r"student-[0-9a-z]{3,16}")
"""Matches the pseudonyms generated here and in lecture exports."""


@dataclass(frozen=True)
class Naming:
    """Maps students to their displayed names. `key` makes the pseudonyms unguessable."""

    with_names: bool = False
    roster: Mapping[str, Person] = field(default_factory=dict)
    key: bytes | None = None

    def shown(self, student: str) -> str:
        """Return a student's name or pseudonym. An ambiguous name is followed by an identifier."""
        if self.with_names:
            person = self.roster.get(student)
            if person is None:
                return student or "unknown"
            identifier = person.id or person.login or person.email or person.canvas_id
            return f"{person.name} ({identifier})" if identifier and self._is_shared(person.name) else person.name
        if PSEUDONYM.fullmatch(student):
            return student
        digest = hmac.new(self.key or b"orbital-raft", student.encode(), hashlib.sha256).hexdigest()
        return f"student-{digest[:10]}"

    def _is_shared(self, name: str) -> bool:
        return len(self._people_by_name[plain(name)]) > 1

    @cached_property
    def _people_by_name(self) -> Mapping[str, set[Person]]:
        people: dict[str, set[Person]] = {}
        for person in self.roster.values():
            people.setdefault(plain(person.name), set()).add(person)
        return people

    def person(self, student: str) -> Person:
        """Return a student's roster entry, or a Person with only the displayed name."""
        return self.roster.get(student, Person(self.shown(student)))

    def file(self, file: str) -> str:
        """Return the file name if names are enabled, or else "", since it often contains the student's name."""
        return file if self.with_names else ""
