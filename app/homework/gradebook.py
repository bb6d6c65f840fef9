"""The grades of homework: what was handed in, executed again and judged. Another's run earns nothing."""

from __future__ import annotations

import asyncio
import io
import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from app.errors import RequestError
from app.grading.assignment import Assignment
from app.grading.formats.dashboard import REPORTS, Graded, GradeRequest, assignment_for, with_empty_sheets, write
from app.grading.judge import Grader
from app.grading.naming import PSEUDONYM, Naming
from app.grading.people import Person, plain
from app.grading.results import Result
from app.grading.sheet import book_of
from app.grading.texts import Grades
from app.homework.inbox import Recording
from app.homework.session import HomeworkSession
from app.homework.state import Student
from app.security import Signer
from app.texts import Errors
from app.workers import Workers

NOT_COLLECTED: Final = Grades.not_collected()


@dataclass(slots=True, frozen=True)
class _GradingJob:
    """What a process needs to grade homework.

    `identities` is how the students said who they are, `people` who they are, `same` which of their ids counts for
    each: all by their ids.
    """

    assigned: Mapping[str, Assignment]
    key: bytes
    lesson: str
    handed_in: Mapping[str, Sequence[Recording]]
    identities: Mapping[str, str]
    people: Mapping[str, Person]
    same: Mapping[str, str]
    missing: Mapping[str, Sequence[str]]


async def grades(
    homework: HomeworkSession,
    signer: Signer,
    workers: Workers,
    wanted: GradeRequest,
    only: Student | None = None,
) -> Graded:
    """Grade everybody who came, also those who have handed in nothing; or `only` one student."""
    state = homework.state
    wanted = replace(wanted, points={**state.points, **wanted.points})
    matching = state.roster.matching
    if only is not None:
        people, same = {only.id: matching.people[only.id]}, {only.id: only.id}
    else:
        people, same = matching.people, matching.primary
    students = list(people)
    handed_in = await asyncio.to_thread(lambda: {student: homework.inbox.read(student) for student in students})
    job = _GradingJob(
        assignments_of(homework, wanted),
        signer.key,
        state.lesson,
        handed_in,
        {student: state.students[student].identity for student in students},
        people,
        same,
        {student: state.students[student].missing for student in students},
    )
    return await workers.submit(graded, job, wanted)


def assignments_of(homework: HomeworkSession, wanted: GradeRequest) -> dict[str, Assignment]:
    """Return the homework's assignment by its lesson. Raises RubricError, and RequestError for an unknown lesson."""
    revisions = homework.revisions()
    if not revisions:
        raise RequestError("unknown_lesson", Errors.homework_lesson_gone(), where="lesson", status=404)
    if wanted.lesson not in (None, homework.state.lesson):
        return {}
    return {homework.state.lesson: assignment_for(revisions[0], homework.state.scenarios, wanted, revisions)}


def graded(job: _GradingJob, wanted: GradeRequest) -> Graded:
    """Execute every run again and write the grades. For a worker: it takes as long as all the runs together."""
    assigned = job.assigned
    grader = Grader(assigned, job.key, job.lesson, detailed=wanted.form == REPORTS)
    naming = Naming(wanted.names, job.people, job.key)
    traces = [
        (job.same[student], _own(grader.grade(f"{each.name}.trace.jsonl", each.text.encode()), each, identity))
        for student, identity in job.identities.items()
        for each in job.handed_in[student]
    ]
    traces += [
        (job.same[student], Result("", "unreadable", NOT_COLLECTED, lesson=job.lesson, scenario=scenario))
        for student, scenarios in job.missing.items()
        for scenario in scenarios
    ]
    book = book_of(traces, assigned)
    return write(with_empty_sheets(book, assigned, dict.fromkeys(job.same.values())), naming, wanted)


def _own(result: Result, recording: Recording, identity: str) -> Result:
    """The result of a recording as that of the student who handed it in.

    A file is as late as it was handed in, whatever it says. If it is signed, it must not name somebody else.
    """
    if not recording.is_file:
        return result
    result = replace(result, created=recording.at)
    if result.status != "verified" or plain(result.participant) == plain(identity):
        return result
    if result.participant and not PSEUDONYM.fullmatch(result.participant):
        return replace(result, status="not_verified", reason=Grades.recorded_by(result.participant))
    return replace(result, status="not_signed", reason=Grades.anonymous())


def recordings_zip(recordings: Mapping[str, Sequence[tuple[str, str]]]) -> bytes:
    """Traces as an archive: a folder for each student, or none where there is but one."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for folder, traces in recordings.items():
            for name, text in traces:
                archive.writestr(f"{folder}/{name}.trace.jsonl" if folder else f"{name}.trace.jsonl", text)
    return out.getvalue()
