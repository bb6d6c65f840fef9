"""Submitted traces. The journal stores them, so that grading does not depend on the rooms."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Final

from app.storage import Journal, Record
from app.storage.typed_records import Personal, StreamType, TypedRecord
from app.storage.writing import durably
from raft_core.trace.read import read_trace


class SubmittedTrace(TypedRecord, kind="recording"):
    """A signed trace that was submitted at the time `at`. `is_file` marks an upload."""

    name: str
    text: Personal[str]
    at: int
    is_file: bool = False


INBOX_STREAM: Final = StreamType[SubmittedTrace]("handed-in:", SubmittedTrace)
"""Each student has one such stream for each homework."""


class Inbox:
    """The submissions for one assignment."""

    def __init__(self, homework_id: str, journal: Journal) -> None:
        self._homework_id = homework_id
        self._journal = journal

    async def add(self, student: str, recordings: Sequence[SubmittedTrace]) -> None:
        """Store recordings. Raises RequestError if the journal cannot be written.

        A recording replaces an earlier one with the same name, which is a shorter version of the same run. The
        earlier one is kept as a version if it was the first with its goals and answers, because the due date may
        later be moved between the two.
        """
        known = {each.name: each for each in self.read(student)}
        for each in recordings:
            earlier, kept = known.get(each.name), _versions_of(each.name, known.values())
            if earlier is not None and earlier.at < each.at and not (kept and _is_as_far(kept[-1], earlier)):
                name = f"{earlier.name}-{earlier.at}"
                known[name] = replace(earlier, name=name)
            known[each.name] = each
        stream = self._stream(student)
        await durably(self._journal.replace(stream, *self._records(stream, known.values())))

    def read(self, student: str) -> list[SubmittedTrace]:
        """Return all of a student's submissions, with their earlier versions. See `counting`."""
        return INBOX_STREAM.read_all(self._journal.read(self._stream(student)))

    async def forget(self, student: str) -> None:
        """Delete all of a student's submissions."""
        await durably(self._journal.forget(self._stream(student)))

    def _records(self, stream: str, recordings: Iterable[SubmittedTrace]) -> Iterator[Record]:
        """Yield a stream's new records, with the fields and kinds that later versions have stored in it."""
        stored = self._journal.read(stream)
        earlier = {(each.data["at"], each.data["text"]): each for each in stored if each.kind == SubmittedTrace.kind}
        for each in recordings:
            yield each.in_place_of(earlier.get((each.at, each.text), each.to_record(stream)))
        yield from (each for each in stored if each.kind != SubmittedTrace.kind)

    def _stream(self, student: str) -> str:
        return f"{INBOX_STREAM.prefix}{self._homework_id}:{student}"


def counting(recordings: Sequence[SubmittedTrace], days_late: Callable[[int], int]) -> list[SubmittedTrace]:
    """Return the recordings without the earlier versions that are as many `days_late` as the next one."""
    outdated = {
        earlier.name
        for each in recordings
        for earlier, later in pairwise([*_versions_of(each.name, recordings), each])
        if days_late(earlier.at) >= days_late(later.at)
    }
    return [each for each in recordings if each.name not in outdated]


def _versions_of(name: str, recordings: Iterable[SubmittedTrace]) -> list[SubmittedTrace]:
    """Return the earlier versions of a recording, oldest first."""
    return [each for each in recordings if each.name == f"{name}-{each.at}"]


def _is_as_far(one: SubmittedTrace, other: SubmittedTrace) -> bool:
    """Return whether two versions of a run have the same goals and answers, and either both or neither have actions."""
    first, second = read_trace(one.text), read_trace(other.text)
    is_equally_active = bool(first.records) == bool(second.records)
    return is_equally_active and first.answers == second.answers and first.end["goals"] == second.end["goals"]
