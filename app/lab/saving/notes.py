"""Notes: the journal records of a room's setup and of every action in it, in order.

A note about the end of a branch (its edge) records the position, the time and the digest of the preceding steps. Only
simulated time passes between two notes, so replaying each note at its edge reproduces the room.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Sequence
from hashlib import sha256
from typing import Any, Final, NamedTuple

from app.storage import Record

PREFIX: Final = "room:"

OPENED: Final = "opened"
DID: Final = "did"
REFUSED: Final = "refused"
ANSWERED: Final = "answered"
PLANNED: Final = "planned"
REACHED: Final = "reached"
FORKED: Final = "forked"
BRANCH_SELECTED: Final = "turned"
REOPENED: Final = "reopened"
NAMED: Final = "named"
SKIPPING: Final = "skipping"
SKIPPED: Final = "skipped"
DESIGNS: Final = "designs"
RESTORED: Final = "woken"
PACKED: Final = "packed"

AT_THE_EDGE: Final = {DID, REFUSED, ANSWERED, PLANNED, REACHED, SKIPPING}
"""The kinds of notes that record the active branch's position and time."""

Data = dict[str, Any]


class Edge(NamedTuple):
    """The end of a branch. `check` is the digest of its steps after position `since`, or empty if unknown."""

    position: int
    time_us: int
    check: str = ""
    since: int = 0

    @property
    def data(self) -> Data:
        """The edge as fields of a note.

        A partial digest has its own field, because earlier versions assume that a digest in `at` starts at the first
        step.
        """
        if not self.since:
            return {"at": [self.position, self.time_us, self.check]}
        return {"at": [self.position, self.time_us], "since": [self.since, self.check]}


class Note(NamedTuple):
    """A recorded event in a room."""

    kind: str
    data: Data

    @property
    def edge(self) -> Edge:
        """The end of the branch at the time of the note."""
        position, time_us, *check = self.data["at"]
        if "since" in self.data:
            since, digest = self.data["since"]
            return Edge(position, time_us, digest, since)
        return Edge(position, time_us, *check)


class Place(NamedTuple):
    """An offset in a room's notes: the number of preceding notes and a hash of the last one.

    `REACHED` notes are not counted, because compaction removes them.
    """

    passed: int = 0
    last: str = ""

    def next(self, notes: Iterable[Note]) -> Place:
        """Return this offset advanced past `notes`."""
        lasting = [note for note in notes if note.kind != REACHED]
        return Place(self.passed + len(lasting), _digest(lasting[-1])) if lasting else self

    def after(self, notes: Sequence[Note]) -> Sequence[Note] | None:
        """Return the notes after this offset, or None if the preceding notes do not match it."""
        left = self.passed
        for number, note in enumerate(notes):
            if not left:
                return notes[number:]
            if note.kind != REACHED:
                left -= 1
                if not left and _digest(note) != self.last:
                    return None
        return None if left else ()


def _digest(note: Note) -> str:
    return sha256(json.dumps([*note], sort_keys=True).encode()).hexdigest()


def stream_of(room: str) -> str:
    """Return the name of a room's journal stream."""
    return f"{PREFIX}{room}"


def unpacked(records: Sequence[Record]) -> Iterator[Note]:
    """Yield the notes in a room's journal records, expanding compacted records."""
    for record in records:
        if record.kind == PACKED:
            for kind, data in record.data["notes"]:
                yield Note(kind, data)
        else:
            yield Note(record.kind, record.data)


def packed(stream: str, notes: Iterable[Note]) -> list[Record]:
    """Compact notes into two records: the `OPENED` note, and all others except redundant `REACHED` notes."""
    opened, *rest = notes
    needed = [
        note
        for note, following in zip(rest, [*rest[1:], None], strict=True)
        if note.kind != REACHED or following is None or not _supersedes(following, note)
    ]
    return [Record(stream, *opened), Record(stream, PACKED, {"notes": [list(note) for note in needed]})]


def _supersedes(following: Note, mark: Note) -> bool:
    return following.kind in AT_THE_EDGE and following.data["branch"] == mark.data["branch"]
