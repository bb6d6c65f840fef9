"""A course's journal stream."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from app.common.errors import RequestError
from app.storage import Journal, Record
from app.storage.writing import durably
from app.teaching.courses.records import COURSE_STREAM, CourseRecord, StudentErased
from app.teaching.courses.texts import CourseErrors
from app.teaching.event_log.log import Edit
from app.teaching.event_log.state import EventSourced

STUDENT_LISTS: Final = {"students", "effects", "losses"}


def unknown_course() -> RequestError:
    """Return the error for a course that does not exist."""
    return RequestError("unknown_course", CourseErrors.no_such_course(), where="course", status=404)


class CourseLog:
    """Writes a course's records, and applies each one once it is durable. Failures raise RequestError.

    A record about one student names them in `student`, and one about several lists them in one of `STUDENT_LISTS`,
    so that `erase` finds everything about a student, even in the kinds of later versions.
    """

    def __init__(self, course: EventSourced, journal: Journal, clock: Callable[[], float]) -> None:
        self._course = course
        self._stream = COURSE_STREAM.prefix + course.id
        self._journal = journal
        self._clock = clock
        self._lock = asyncio.Lock()
        self.is_deleted = False
        self.staged: list[Record] = []
        """The records that are applied but not stored yet. They precede the next write, in its transaction."""

    def read(self) -> list[Record]:
        """Return the stored records. Raises JournalError."""
        return self._journal.read(self._stream)

    def replay(self) -> None:
        """Apply the stored records. Raises JournalError."""
        self._apply(self.read())

    def record(self, typed: CourseRecord) -> Record:
        """Create a record of this log."""
        return typed.stamped(self._stream, self._clock())

    def stage(self, *records: Record) -> None:
        """Apply the first records of a course now, and store them later."""
        self.staged += records
        self._apply(records)

    async def save(self) -> None:
        """Store the staged records, if there are any."""
        if self.staged:
            await self.commit()

    async def write(self, typed: CourseRecord) -> None:
        """Store a record, and apply it."""
        await self.commit(self.record(typed))

    async def commit(self, *records: Record) -> None:
        """Store records of any streams in one transaction, and apply those of this log."""
        async with self._lock:
            if self.is_deleted:
                raise unknown_course()
            await durably(self._journal.write(*self.staged, *records))
            self.staged = []
            self._apply(records)

    async def erase(self, *students: str) -> None:
        """Remove students from every record, and from the course."""
        erased = set(students)

        def edit(records: Sequence[Record]) -> Iterable[Record]:
            kept = (each for each in records if each.data.get("student") not in erased)
            return (replace(each, data=_without(each.data, erased)) for each in kept)

        await self.rewrite(edit, *(self.record(StudentErased(student=each)) for each in students))

    async def rewrite(self, edit: Edit, *changes: Record) -> None:
        """Replace the stored records with edited ones. `changes` make the same edit in memory, and are not stored."""
        await self.save()
        async with self._lock:
            await durably(self._journal.replace(self._stream, *edit(self.read())))
            self._apply(changes)
            # Replaced records stay in SQLite's write-ahead log until a stream is deleted.
            await durably(self._journal.forget(f"{self._stream}:erased"))

    async def delete(self) -> None:
        """Delete the stream, and refuse later records."""
        async with self._lock:
            await durably(self._journal.forget(self._stream))
            self.is_deleted = True

    def _apply(self, records: Iterable[Record]) -> None:
        for record in records:
            if record.stream == self._stream:
                self._course.apply(record.kind, record.data)


def _without(data: Mapping[str, Any], students: set[str]) -> dict[str, Any]:
    lists = data.keys() & STUDENT_LISTS
    return {**data, **{name: [each for each in data[name] if each["id"] not in students] for name in lists}}
