"""Notes: the journal records of a room's setup and of every action in it, in order.

A note about the end of a branch (its edge) records the position, the time and the digest of the preceding steps. Only
simulated time passes between two notes, so replaying each note at its edge reproduces the room. `records`
declares their kinds.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from hashlib import sha256
from typing import Any, NamedTuple

from app.lab.saving.records import (
    ROOM_STREAM,
    EdgeReached,
    EdgeRecord,
    NotesPacked,
    RoomRecord,
)
from app.storage import Record


class Note(NamedTuple):
    """A record of a room as it is stored, which may be of a later version's kind."""

    kind: str
    data: dict[str, Any]

    @classmethod
    def of(cls, typed: RoomRecord) -> Note:
        """Return the note that stores a record."""
        return cls(typed.kind, typed.data)

    def read(self) -> RoomRecord | None:
        """Return the note as its declared type, or None if its kind is unknown. Raises TypeError if it is damaged."""
        return ROOM_STREAM.read(self.kind, self.data)


class NotesOffset(NamedTuple):
    """An offset in a room's notes: the number of preceding notes and a hash of the last one.

    `EdgeReached` notes are not counted, because compaction removes them.
    """

    passed: int = 0
    last: str = ""

    def next(self, notes: Iterable[Note]) -> NotesOffset:
        """Return this offset advanced past `notes`."""
        lasting = [note for note in notes if note.kind != EdgeReached.kind]
        return NotesOffset(self.passed + len(lasting), _digest(lasting[-1])) if lasting else self

    def after(self, notes: Sequence[Note]) -> Sequence[Note] | None:
        """Return the notes after this offset, or None if the preceding notes do not match it."""
        left = self.passed
        for number, note in enumerate(notes):
            if not left:
                return notes[number:]
            if note.kind != EdgeReached.kind:
                left -= 1
                if not left and _digest(note) != self.last:
                    return None
        return None if left else ()


def _digest(note: Note) -> str:
    return sha256(json.dumps([*note], sort_keys=True).encode()).hexdigest()


def stream_of(room: str) -> str:
    """Return the name of a room's journal stream."""
    return f"{ROOM_STREAM.prefix}{room}"


def unpacked(records: Sequence[Record]) -> Iterator[Note]:
    """Yield the notes in a room's journal records, expanding compacted records."""
    for record in records:
        if (many := NotesPacked.match(record)) is not None:
            for kind, data in many.notes:
                yield Note(kind, data)
        else:
            yield Note(record.kind, record.data)


def packed(stream: str, notes: Iterable[Note]) -> list[Record]:
    """Compact notes into two records: the first note, and all others except redundant `EdgeReached` notes."""
    opened, *rest = notes
    needed = [
        note
        for note, following in zip(rest, [*rest[1:], None], strict=True)
        if note.kind != EdgeReached.kind or following is None or not _supersedes(following, note)
    ]
    return [Record(stream, *opened), NotesPacked(notes=[list(note) for note in needed]).to_record(stream)]


def _supersedes(following: Note, mark: Note) -> bool:
    later = following.read()
    return isinstance(later, EdgeRecord) and later.branch == EdgeReached.from_data(mark.data).branch
