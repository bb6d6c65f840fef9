"""The attempts at one assignment's graded problems.

Each student has two journal streams. One has the problems as they were posed and answered. The other has only their
outcomes, so that grading a large course reads little.
"""

from __future__ import annotations

import asyncio
import secrets
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any, Final, assert_never, cast

from app.learning.practice.attempts import Attempt
from app.learning.practice.exercises import AttemptOutcome
from app.learning.practice.records import (
    ATTEMPT_STREAM,
    OUTCOME_STREAM,
    AttemptStored,
    OutcomeFields,
    OutcomeStored,
    ProblemsBegun,
)
from app.storage import Journal, JournalError, JournalUnreachableError, Record
from app.storage.writing import copy_stream, durably
from raft_core.practice import ProblemKey
from raft_core.practice.catalogue import VERSION

MAX_SINGLE_READS: Final = 20
"""The number of students whose outcomes are read one by one, before those of all others are read at once."""

SaveAnswer = Callable[[str, Sequence[Record]], Awaitable[None]]
"""A function that writes the records of a student's answer, in one transaction with its own. Raises RequestError."""


@dataclass(slots=True)
class _Work:
    """The contents of a student's stream of outcomes."""

    salt: str = ""
    version: int = VERSION
    outcomes: dict[str, list[AttemptOutcome]] = field(default_factory=dict)

    @classmethod
    def from_records(cls, records: Iterable[Record]) -> _Work:
        work = cls()
        for record in records:
            work.apply(record)
        return work

    def apply(self, record: Record) -> None:
        match typed := OUTCOME_STREAM.read(record.kind, record.data):
            case ProblemsBegun():
                self.salt, self.version = typed.salt, typed.version
            case OutcomeStored():
                fields: dict[str, Any] = {**typed.outcome, "key": ProblemKey.from_json(typed.outcome["key"])}
                outcome = AttemptOutcome(**fields)
                self.outcomes.setdefault(typed.exercise, [])[typed.number - 1 :] = [outcome]
            case None:
                pass
            case _:
                assert_never(typed)


class AttemptStore:
    """Stores attempts, and caches their outcomes. `scope` must be unique to the assignment.

    Hold `lock(student)` from checking that a student may answer until the answer is stored. Methods that write raise
    RequestError if the journal fails.
    """

    def __init__(self, journal: Journal, scope: str, save_answer: SaveAnswer | None = None) -> None:
        self.scope = scope
        self._journal = journal
        self._save_answer = save_answer or self._save
        self._prefix = f"{OUTCOME_STREAM.prefix}{scope}:"
        self._attempts_prefix = f"{ATTEMPT_STREAM.prefix}{scope}:"
        self._cache: dict[str, _Work] = {}
        self._has_read_all = False
        self._is_damaged = False
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)

    def lock(self, student: str) -> asyncio.Lock:
        """Return the lock that serializes changes to a student's attempts."""
        return self._locks[student]

    def read_all(self) -> None:
        """Cache the outcomes of all students with one query, unless that is done. Raises JournalUnreachableError."""
        if self._has_read_all or self._is_damaged:
            return
        try:
            streams = self._journal.read_streams(self._prefix)
        except JournalUnreachableError:
            raise
        except JournalError:
            # The streams are then read one by one, so that a damaged one affects only its student.
            self._is_damaged = True
            return
        for stream, records in streams.items():
            if (student := stream.removeprefix(self._prefix)) not in self._cache:
                self._cache[student] = _Work.from_records(records)
        self._has_read_all = True

    def students(self) -> list[str]:
        """Return the students who have opened a problem."""
        return [stream.removeprefix(self._prefix) for stream in self._journal.streams(self._prefix)]

    def outcomes(self, student: str) -> Mapping[str, Sequence[AttemptOutcome]]:
        """Return a student's outcomes by exercise, oldest first. Only the last of an exercise can be unfinished."""
        return self._load(student).outcomes

    async def snapshot(self, students: Iterable[str]) -> dict[str, dict[str, tuple[AttemptOutcome, ...]]]:
        """Return a copy of many students' outcomes. Other tasks run between the students who are not cached yet."""
        found = {}
        for student in students:
            if student not in self._cache:
                await asyncio.sleep(0)
            found[student] = {exercise: tuple(series) for exercise, series in self.outcomes(student).items()}
        return found

    def salt(self, student: str) -> str:
        """Return the random part of a student's seeds, or "" before `begin`.

        It is deleted with the attempts, so a student who starts again does not get problems whose answers they know.
        """
        return self._load(student).salt

    def version(self, student: str) -> int:
        """Return the version of the generators with which a student began."""
        return self._load(student).version

    def read(self, student: str, exercise: str, number: int) -> Attempt | None:
        """Return the attempt at one problem, or None if no part of it was answered."""
        if not 0 < number <= len(self.outcomes(student).get(exercise, ())):
            return None
        found = reversed(ATTEMPT_STREAM.read_all(self._journal.read(self._attempts_prefix + student)))
        return next(
            Attempt.from_json(each.attempt) for each in found if (each.exercise, each.number) == (exercise, number)
        )

    def read_finished(self, student: str) -> dict[str, list[Attempt]]:
        """Return all of a student's finished attempts by exercise, oldest first."""
        records = ATTEMPT_STREAM.read_all(self._journal.read(self._attempts_prefix + student))
        found: dict[str, list[Attempt]] = {}
        for record in {(each.exercise, each.number): each for each in records}.values():
            if (attempt := Attempt.from_json(record.attempt)).finished:
                found.setdefault(record.exercise, []).append(attempt)
        return found

    async def begin(self, student: str) -> None:
        """Create a student's salt, unless it exists."""
        async with self.lock(student):
            if not self.salt(student):
                record = ProblemsBegun(salt=secrets.token_hex(8), version=VERSION).to_record(self._prefix + student)
                await self._write(self._save, student, record)

    async def add(self, student: str, exercise: str, number: int, attempt: Attempt) -> None:
        """Store an attempt, and wait until it is durable."""
        outcome = AttemptOutcome(
            attempt.key, attempt.finished, attempt.correct, attempt.at_s, attempt.misconception, len(attempt.parts)
        )
        stored = OutcomeStored(exercise=exercise, number=number, outcome=cast("OutcomeFields", asdict(outcome)))
        attempted = AttemptStored(exercise=exercise, number=number, attempt=attempt.to_json())
        await self._write(
            self._save_answer,
            student,
            stored.to_record(self._prefix + student),
            attempted.to_record(self._attempts_prefix + student),
        )

    async def copy(self, source: str, target: str) -> None:
        """Replace a student's attempts with another's."""
        async with self.lock(source), self.lock(target):
            for prefix in (self._attempts_prefix, self._prefix):
                await copy_stream(self._journal, prefix + source, prefix + target)
            self._cache[target] = _Work.from_records(self._journal.read(self._prefix + target))

    async def forget(self, student: str) -> None:
        """Delete a student's attempts."""
        async with self.lock(student):
            streams = (self._attempts_prefix + student, self._prefix + student)
            await durably(*map(self._journal.forget, streams))
            self._cache[student] = _Work()

    async def forget_all(self) -> None:
        """Delete the attempts of all students."""
        await asyncio.gather(*map(self.forget, self.students()))

    async def _save(self, _student: str, records: Sequence[Record]) -> None:
        await durably(self._journal.write(*records))

    async def _write(self, save: SaveAnswer, student: str, record: Record, *others: Record) -> None:
        work = self._load(student)

        async def write() -> None:
            await save(student, (record, *others))
            work.apply(record)

        # The journal commits a queued record even if the request is cancelled, so the cache must get it too.
        await asyncio.shield(write())

    def _load(self, student: str) -> _Work:
        if student not in self._cache and len(self._cache) >= MAX_SINGLE_READS:
            self.read_all()
        if student not in self._cache:
            self._cache[student] = _Work.from_records(
                () if self._has_read_all else self._journal.read(self._prefix + student)
            )
        return self._cache[student]
