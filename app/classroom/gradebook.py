"""The grades of a class: its traces, executed again and judged like any that are handed in."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory

from app.classroom.archive import Job, archive
from app.classroom.session import ClassSession
from app.classroom.state import Round
from app.grading.assignment import Assignment
from app.grading.formats.dashboard import REPORTS, Graded, GradeRequest, assignment_for, with_empty_sheets, write
from app.grading.judge import Grader
from app.grading.naming import Naming
from app.grading.owners import owners_of
from app.grading.people import Person
from app.grading.results import Result
from app.grading.sheet import Book, book_of
from app.grading.sources import take_inventory
from app.grading.texts import Grades
from app.grading.work import grade_all
from app.lessons import Lesson
from app.lessons.history import LessonHistory
from app.lessons.revision import LAST_UNNAMED_EDITION, Revision
from app.security import Signer
from app.workers import Workers


@dataclass(slots=True, frozen=True)
class _Class:
    """What a process needs to grade a class.

    `assigned` has the scenarios that the class was in, by lesson; `people` is who its students are, by pseudonym.
    `same` has the pseudonym that counts for each of them: a student may have joined twice.
    """

    traces: bytes
    lost: Sequence[Result]
    key: bytes
    assigned: Mapping[str, Assignment]
    people: Mapping[str, Person]
    same: Mapping[str, str]


async def grades(
    session: ClassSession, signer: Signer, workers: Workers, history: LessonHistory, wanted: GradeRequest
) -> Graded:
    """Grade everybody in the class, also those who have done nothing."""
    taught: dict[str, dict[str, Lesson]] = {}
    for each in session.state.rounds:
        lesson = await lesson_of(session, each, history)
        if lesson is not None and each.scenario is not None and wanted.lesson in (None, lesson.id):
            taught.setdefault(lesson.id, {})[each.scenario] = lesson
    assigned = {lesson: _assignment(scenarios, history, wanted) for lesson, scenarios in taught.items()}
    lost: list[Job] = []
    pieces = [piece async for piece in archive(session, signer, names=False, lost=lost)]
    members, matching = session.state.members, session.state.roster.matching
    people = {members[member].pseudonym: person for member, person in matching.people.items()}
    same = {members[member].pseudonym: members[first].pseudonym for member, first in matching.primary.items()}
    missing = [_lost(job) for job in lost if job.kind != "class" and job.round.lesson in assigned]
    return await workers.submit(graded, _Class(b"".join(pieces), missing, signer.key, assigned, people, same), wanted)


async def lesson_of(session: ClassSession, taught: Round, history: LessonHistory) -> Lesson | None:
    """Return the revision of its lesson that a round was taught with, or None if it has no known lesson."""
    if taught.lesson is None:
        return None
    revision = taught.revision
    if not revision and (room := await session.woken(taught.room)) is not None:
        revision = room.revision
    found = history.candidates(taught.lesson, revision, session.state.opened, LAST_UNNAMED_EDITION)
    return next((each for each in found if any(scenario.id == taught.scenario for scenario in each.scenarios)), None)


def _assignment(taught: Mapping[str, Lesson], history: LessonHistory, wanted: GradeRequest) -> Assignment:
    """Return the assignment of one lesson, with each scenario in the revision that it was taught with."""
    latest = list(taught.values())[-1]
    versions = {each.id: each for each in latest.scenarios}
    versions |= {scenario: lesson.scenario(scenario) for scenario, lesson in taught.items()}
    # The table of all goals and questions covers whole lessons; the other forms cover what the class did.
    scenarios = () if wanted.form == "csv" else tuple(taught)
    # Traces name the revision of their own round, so the combination of rounds gets no ID.
    combined = replace(latest, scenarios=tuple(versions.values()), revision=Revision())
    return assignment_for(combined, scenarios, wanted, history.revisions(latest.id))


def _lost(job: Job) -> Result:
    lesson, scenario = job.round.lesson or "", job.round.scenario or ""
    reason = Grades.room_lost()
    return Result("", "unreadable", reason, None, lesson, scenario, job.round.title, job.member.pseudonym, job.room)


def graded(a_class: _Class, wanted: GradeRequest) -> Graded:
    """Execute every run again and write the grades. For a worker: it takes as long as all the runs together."""
    book = _book(a_class, Grader(a_class.assigned, a_class.key, wanted.lesson, detailed=wanted.form == REPORTS))
    return write(book, Naming(wanted.names, a_class.people, a_class.key), wanted)


def _book(a_class: _Class, grader: Grader) -> Book:
    """The traces of everybody, and an empty sheet for those who handed in none of a lesson."""
    with TemporaryDirectory() as folder:
        path = Path(folder) / "class.zip"
        path.write_bytes(a_class.traces)
        inventory = take_inventory([str(path)])
        results = grade_all(grader, inventory.traces, workers=1)
    owned = owners_of(inventory, results, a_class.people)
    traces = [(a_class.same.get(student, student), result) for student, result in owned.traces]
    traces += [(a_class.same.get(result.participant, result.participant), result) for result in a_class.lost]
    book = book_of(traces, grader.assignments, owned.presented)
    return with_empty_sheets(book, grader.assignments, dict.fromkeys(a_class.same.values()))
