"""The stored grades of a course.

Points are kept in memory, so that the gradebook reads nothing from disk. The reasons are much larger, so each grade's
are in their own journal stream, which is read when somebody asks for them.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Mapping
from dataclasses import astuple, dataclass, replace
from typing import Final

from app.storage import Journal
from app.storage.writing import durably
from app.teaching.courses.grade_records import GRADE_STREAM, REASON_STREAM, GradeStored, ReasonsStored
from app.teaching.courses.kind import AttemptResult, Marks

MAX_RECORDS_PER_GRADE: Final = 3
"""An assignment's stream is compacted when it has more records than this for each current grade."""


@dataclass(slots=True, frozen=True)
class StoredGrade:
    """Marks without reasons and notes. `basis` identifies the work and the settings that they were computed from."""

    basis: str
    marks: Marks


class GradeStore:
    """The grades of one course, by assignment ID and student ID. Hold `lock` while changing them."""

    def __init__(self, course: str, journal: Journal) -> None:
        self.lock = asyncio.Lock()
        self._course = course
        self._journal = journal
        self._grades: dict[str, dict[str, StoredGrade]] = {}
        self._records: dict[str, int] = {}

    def load(self, assignment: str) -> None:
        """Read an assignment's grades from the journal. Raises JournalError."""
        records = self._journal.read(self._points_stream(assignment))
        latest = {each.student: each for each in GRADE_STREAM.read_all(records)}
        self._grades[assignment] = {student: _read(each) for student, each in latest.items()}
        self._records[assignment] = len(records)

    def for_assignment(self, assignment: str) -> Mapping[str, StoredGrade]:
        """Return an assignment's grades by student."""
        return self._grades.get(assignment, {})

    def get(self, assignment: str, student: str) -> Marks | None:
        """Return a student's marks without the reasons and notes."""
        stored = self.for_assignment(assignment).get(student)
        return stored.marks if stored is not None else None

    def explained(self, assignment: str, student: str) -> Marks | None:
        """Return a student's marks with the reasons and notes."""
        marks = self.get(assignment, student)
        stored = REASON_STREAM.read_all(self._journal.read(self._reasons_stream(assignment, student)))
        return replace(marks, reasons=stored[-1].reasons, notes=stored[-1].notes) if marks and stored else marks

    async def put(self, assignment: str, grades: Mapping[str, StoredGrade]) -> None:
        """Store grades. Raises RequestError if the journal cannot be written."""
        # The reasons go first: after a crash, the old basis causes both to be computed again.
        await durably(*(self._put_reasons(assignment, student, each.marks) for student, each in grades.items()))
        stream = self._points_stream(assignment)
        records = [_record(student, each) for student, each in grades.items()]
        await durably(self._journal.write(*(each.to_record(stream) for each in records)))
        stored = self._grades.setdefault(assignment, {})
        stored.update({each.student: _read(each) for each in records})
        self._records[assignment] = self._records.get(assignment, 0) + len(records)
        if self._records[assignment] > MAX_RECORDS_PER_GRADE * len(stored):
            await self._rewrite(assignment, stored)

    async def delete(self, assignment: str, students: Iterable[str]) -> None:
        """Delete some students' grades. Raises RequestError if the journal cannot be written."""
        deleted = self.for_assignment(assignment).keys() & set(students)
        if deleted:
            kept = {
                student: each for student, each in self.for_assignment(assignment).items() if student not in deleted
            }
            await self._rewrite(assignment, kept)
            await durably(*(self._journal.forget(self._reasons_stream(assignment, each)) for each in deleted))

    async def delete_assignment(self, assignment: str) -> None:
        """Delete all grades of an assignment. Raises RequestError if the journal cannot be written."""
        streams = [self._points_stream(assignment), *self._journal.streams(self._reasons_stream(assignment, ""))]
        await durably(*map(self._journal.forget, streams))
        self._grades.pop(assignment, None)
        self._records.pop(assignment, None)

    async def delete_all(self) -> None:
        """Delete the course's grades, including those of an assignment that has moved to another course."""
        prefixes = (f"{each.prefix}{self._course}:" for each in (GRADE_STREAM, REASON_STREAM))
        streams = [each for prefix in prefixes for each in self._journal.streams(prefix)]
        await durably(*map(self._journal.forget, streams))
        self._grades.clear()

    async def _put_reasons(self, assignment: str, student: str, marks: Marks) -> None:
        stream = self._reasons_stream(assignment, student)
        stored = ReasonsStored(reasons=list(marks.reasons), notes=list(marks.notes))
        await self._journal.replace(stream, stored.to_record(stream))

    async def _rewrite(self, assignment: str, grades: dict[str, StoredGrade]) -> None:
        stream = self._points_stream(assignment)
        # The stored records are kept, with what later versions have added to them.
        students = {None, *grades}
        records = [each for each in self._journal.read(stream) if each.data.get("student") in students]
        latest = {each.data["student"]: each for each in records if each.kind == GradeStored.kind}
        later_kinds = (each for each in records if each.kind != GradeStored.kind)
        await durably(self._journal.replace(stream, *latest.values(), *later_kinds))
        self._grades[assignment], self._records[assignment] = grades, len(grades)

    def _points_stream(self, assignment: str) -> str:
        return f"{GRADE_STREAM.prefix}{self._course}:{assignment}"

    def _reasons_stream(self, assignment: str, student: str) -> str:
        return f"{REASON_STREAM.prefix}{self._course}:{assignment}:{student}"


def _record(student: str, grade: StoredGrade) -> GradeStored:
    marks = grade.marks
    return GradeStored(
        student=student,
        basis=grade.basis,
        points=marks.points,
        possible=marks.possible,
        submitted_at=marks.submitted_at,
        days_late=marks.days_late,
        self_reported=marks.self_reported,
        is_untested=marks.is_untested,
        problem_points=marks.problem_points,
        right=marks.right,
        answered=marks.answered,
        attempts=[astuple(each) for each in marks.attempts],
        timed_runs=list(marks.timed_runs),
    )


def _read(record: GradeStored) -> StoredGrade:
    marks = Marks(
        points=record.points,
        possible=record.possible,
        submitted_at=record.submitted_at,
        days_late=record.days_late,
        self_reported=record.self_reported,
        is_untested=record.is_untested,
        problem_points=record.problem_points,
        right=record.right,
        answered=record.answered,
        attempts=tuple(AttemptResult(*each) for each in record.attempts),
        timed_runs=tuple(record.timed_runs),
    )
    return StoredGrade(record.basis, marks)
