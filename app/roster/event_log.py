"""Writing down what happens in a class or a homework, and remembering it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import asdict, replace
from typing import Any, Final

from app.grading.people import Person
from app.journal import Journal, JournalError, Record
from app.persistence.room_log import read_only
from app.roster.class_list import without
from app.roster.fold import Fold

PREFIX: Final = "class:"
"""What the streams of classes begin with."""
LISTED: Final = "listed"
"""The kind of record that holds the class list."""


class EventLog:
    """Writes the records of one class. `write` waits until a record is safe; `note` does not wait."""

    def __init__(self, fold: Fold, journal: Journal, clock: Callable[[], float], prefix: str = PREFIX) -> None:
        self._fold = fold
        self._stream = f"{prefix}{fold.id}"
        self._journal = journal
        self._clock = clock

    async def write(self, kind: str, **data: Any) -> None:  # noqa: ANN401 - what a record holds
        """Keep a record, and let the class know it once it is safe. Raises RequestError when it cannot be kept."""
        record = self._record(kind, data)
        await self._safely(self._journal.write(record))
        self._fold.apply(record.kind, record.data)

    def note(self, kind: str, **data: Any) -> None:  # noqa: ANN401 - what a record holds
        """Let the class know at once; it is kept soon. It could be found out again from the rooms."""
        record = self._record(kind, data)
        self._fold.apply(record.kind, record.data)
        self._journal.write_soon(record)

    async def forget_member(self, member: str, name: str) -> None:
        """Let nothing be left of a member, here and in the journal. Raises RequestError when that cannot be kept."""
        # What was handed over before this record is read back with it; what comes after goes behind what replaces it.
        await self._safely(self._journal.write(self._record("tidied", {})))
        records = [
            _without_name(record, name)
            for record in self._journal.read(self._stream)
            if record.data.get("member") != member
        ]
        await self._safely(self._journal.replace(self._stream, *records))
        # Replaced records may still be in the log beside the file, which is emptied when a stream is forgotten.
        await self._safely(self._journal.forget(f"{self._stream}:{member}"))
        self._fold.apply("forgotten", {"member": member})

    async def forget(self) -> None:
        """Let nothing be left of the class in the journal. Raises RequestError when that cannot be kept."""
        await self._safely(self._journal.forget(self._stream))

    async def _safely(self, keeping: Awaitable[None]) -> None:
        try:
            await keeping
        except JournalError as error:
            raise read_only(error) from None

    def _record(self, kind: str, data: dict[str, Any]) -> Record:
        return Record(self._stream, kind, {"at": int(self._clock()), **data})


def _without_name(record: Record, name: str) -> Record:
    """The record without a name in the class list."""
    if record.kind != LISTED:
        return record
    left = without([Person(**person) for person in record.data["people"]], name)
    return replace(record, data={**record.data, "people": [asdict(person) for person in left]})
