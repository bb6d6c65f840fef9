"""The grading of a lecture or homework. Its export includes it, so that `orbital-raft grade` gives the same points."""

from __future__ import annotations

import hashlib
import hmac
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any, Final

from app.learning.judging.assignment import GradedLesson, read_assignment, write_assignment
from app.learning.judging.results import ProblemResult, Result, Signature
from app.teaching.grading.attempts import add_unsigned
from app.teaching.grading.formats.dashboard import with_empty_sheets
from app.teaching.grading.owners import Owned, as_uploaded
from app.teaching.grading.sheet import Book, book_of
from app.teaching.grading.signature import check_signature
from app.teaching.grading.sources import Inventory, Source, SourceError
from app.teaching.roster_files.people import Person

FORMAT: Final = "orbital-raft-lecture"
HOMEWORK_FORMAT: Final = "orbital-raft-homework"
VERSION: Final = 1


@dataclass(slots=True, frozen=True)
class LectureGrading:
    """The inputs of a lecture's grades other than its traces.

    `assignments` has the scenarios and points that count, by lesson. `students` maps each participant to the one who is
    graded, which differs for a student who joined twice. `problems` has the results of generated problems, by lesson
    and graded participant. In an export with names, `namesakes` has the identifiers of those who share a name.

    Only a homework has `folders`, with the participant of each, `uploads`, with the time of each uploaded file by its
    path, and `extensions`, with the due dates of graded participants.
    """

    assignments: Mapping[str, GradedLesson]
    students: Mapping[str, str]
    problems: Mapping[str, Mapping[str, tuple[ProblemResult, ...]]]
    namesakes: Mapping[str, Person] = field(default_factory=dict)
    folders: Mapping[str, str] = field(default_factory=dict)
    uploads: Mapping[str, int] = field(default_factory=dict)
    extensions: Mapping[str, int | None] = field(default_factory=dict)
    signature: Signature = "valid"
    """The result of checking the signature of the file that this was read from."""

    def attribute(self, source: Source, result: Result) -> Result:
        """Give a homework's trace to the student who handed it in, whichever name it has."""
        folder = source.folders[-1] if source.folders else ""
        if (participant := self.folders.get(folder)) is None:
            return result
        if (at := self.uploads.get(f"{folder}/{source.file_name}")) is not None:
            result = as_uploaded(result, participant, at)
        return replace(result, participant=participant)

    def book(self, owned: Owned, lost: Iterable[Result] = ()) -> Book:
        """Return a sheet for each student and lesson, also for students without a trace."""
        # A roster can give a participant another key.
        keys = {result.participant: student for student, result in owned.traces}
        students = {each: keys.get(graded, graded) for each, graded in self.students.items()}
        participants = {students[graded]: graded for graded in self.students.values()}
        found = [*owned.traces, *((result.participant, result) for result in lost)]
        traces = [(students.get(result.participant, owner), result) for owner, result in found if self._counts(result)]
        book = with_empty_sheets(book_of(traces, self.assignments, owned.presented), self.assignments, participants)
        book = book.with_extensions({key: self.extensions.get(graded) for key, graded in participants.items()})
        return book.with_problems(
            lambda sheet: self.problems[sheet.assignment.lesson].get(participants.get(sheet.student, ""), ())
        )

    def with_unsigned(self, percent: float) -> LectureGrading:
        """Return the grading of an export that can't be verified, in which everything earns a percentage."""
        problems = {
            lesson: {
                who: tuple(add_unsigned(replace(each, earned=0, points=0), each, percent) for each in own)
                for who, own in results.items()
            }
            for lesson, results in self.problems.items()
        }
        assignments = {lesson: each.with_unsigned(percent) for lesson, each in self.assignments.items()}
        return replace(self, assignments=assignments, problems=problems)

    def only(self, lesson: str) -> LectureGrading:
        """Return the grading of one of the lecture's lessons."""
        return replace(self, assignments={lesson: self.assignments[lesson]})

    def _counts(self, result: Result) -> bool:
        """Return False for a trace of a scenario that was taught, but has no points because nothing was asked in it."""
        assignment = self.assignments.get(result.lesson)
        if assignment is None or result.scenario not in assignment.rubric.scenarios:
            return True
        return assignment.scenario(result.scenario) is not None


def write_grading(grading: LectureGrading, key: bytes) -> str:
    """Serialize a lecture's grading as one line of JSON, followed by a signature like that of a trace."""
    lessons = [
        {
            "assignment": write_assignment(assignment),
            "problem_points": assignment.problem_points,
            "problems": {who: list(map(asdict, each)) for who, each in grading.problems.get(lesson, {}).items()},
        }
        for lesson, assignment in grading.assignments.items()
    ]
    namesakes = {who: asdict(person) for who, person in grading.namesakes.items()}
    document: dict[str, Any] = {"students": grading.students, "lessons": lessons, "namesakes": namesakes}
    if grading.folders:
        document |= {"folders": grading.folders, "uploads": grading.uploads, "extensions": grading.extensions}
    body = json.dumps({"format": HOMEWORK_FORMAT if grading.folders else FORMAT, "version": VERSION, **document}) + "\n"
    signature = {"type": "signature", "value": hmac.new(key, body.encode(), hashlib.sha256).hexdigest()}
    return f"{body}{json.dumps(signature)}\n"


def find_grading(inventory: Inventory, key: bytes | None) -> LectureGrading | None:
    """Return the grading of the lecture whose export is the input, or None if the input contains none.

    Raises SourceError if it is invalid, or if other files came with the export: one student's submission must not
    decide how the others are graded.
    """
    if not inventory.gradings:
        return None
    source, *others = inventory.gradings
    # The export has one folder for each participant, beside this file.
    places = {(each.given, each.folders[:-1]) for each in inventory.traces}
    if others or places - {(source.given, source.folders)}:
        raise SourceError("the export that it belongs to is not the only input")
    content = source.read()
    try:
        return replace(_read_grading(json.loads(content.partition(b"\n")[0])), signature=check_signature(content, key))
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        raise SourceError(f"it cannot be read: {error}") from None


def _read_grading(document: Mapping[str, Any]) -> LectureGrading:
    if document["format"] not in (FORMAT, HOMEWORK_FORMAT) or document["version"] != VERSION:
        raise ValueError(f"this program reads {FORMAT!r} and {HOMEWORK_FORMAT!r} version {VERSION}")
    assignments, problems = {}, {}
    for lesson in document["lessons"]:
        assignment = replace(read_assignment(lesson["assignment"]), problem_points=lesson["problem_points"])
        assignments[assignment.lesson] = assignment
        problems[assignment.lesson] = {who: _read_problems(each) for who, each in lesson["problems"].items()}
    namesakes = {who: Person(**each) for who, each in document.get("namesakes", {}).items()}
    folders, uploads, extensions = (dict(document.get(name, {})) for name in ("folders", "uploads", "extensions"))
    return LectureGrading(assignments, dict(document["students"]), problems, namesakes, folders, uploads, extensions)


def _read_problems(documents: Sequence[Mapping[str, Any]]) -> tuple[ProblemResult, ...]:
    return tuple(
        replace(ProblemResult(**document), attempts=tuple(tuple(each) for each in document["attempts"]))
        for document in documents
    )
