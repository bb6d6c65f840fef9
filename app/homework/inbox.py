"""What students have handed in, as it was then: traces in the journal, which need no room any more."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from typing import Final

from app.journal import Journal, JournalError, Record
from app.persistence.room_log import read_only

PREFIX: Final = "handed-in:"
"""What the streams of what was handed in begin with: one for each student."""


@dataclass(slots=True, frozen=True)
class Recording:
    """A trace by its name. `at` is when it was handed in; `is_file`: it was made elsewhere."""

    name: str
    text: str
    at: int
    is_file: bool = False


class Inbox:
    """What was handed in for one homework."""

    def __init__(self, homework_id: str, journal: Journal) -> None:
        self._homework_id = homework_id
        self._journal = journal

    async def add(self, student: str, recordings: Sequence[Recording]) -> None:
        """Keep recordings. One of a name that is there already takes its place: it is the same run, further on.

        Raises RequestError when they cannot be kept.
        """
        known = {each.name: each for each in self.read(student)}
        known.update({each.name: each for each in recordings})
        stream = self._stream(student)
        try:
            await self._journal.replace(stream, *(Record(stream, "recording", asdict(each)) for each in known.values()))
        except JournalError as error:
            raise read_only(error) from None

    def read(self, student: str) -> list[Recording]:
        """Everything that a student has handed in."""
        return [Recording(**record.data) for record in self._journal.read(self._stream(student))]

    async def forget(self, student: str) -> None:
        """Let nothing be left of it."""
        try:
            await self._journal.forget(self._stream(student))
        except JournalError as error:
            raise read_only(error) from None

    def _stream(self, student: str) -> str:
        return f"{PREFIX}{self._homework_id}:{student}"
