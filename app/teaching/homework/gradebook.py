"""Grading of homework by replaying the submitted traces. A trace signed for another student earns nothing."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.texts import Errors
from app.common.workers import Workers
from app.learning.judging.assignment import Assignment
from app.learning.judging.results import Result
from app.learning.practice.exercises import Exercise, Outcome
from app.learning.practice.graded import ProblemSet
from app.teaching.grading.exercises import score_exercises
from app.teaching.grading.formats.dashboard import (
    REPORT,
    Graded,
    GradeRequest,
    assignment_for,
    with_empty_sheets,
    write,
    zipped,
)
from app.teaching.grading.judge import Grader
from app.teaching.grading.naming import PSEUDONYM, Naming
from app.teaching.grading.people import Person, plain
from app.teaching.grading.sheet import Book, Sheet, book_of
from app.teaching.grading.texts import Grades
from app.teaching.grading.weights import rubric_keys, with_problem_share
from app.teaching.homework.inbox import Recording
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import Student, TraceScore

NOT_COLLECTED: Final = Grades.not_collected()


@dataclass(slots=True, frozen=True)
class _GradingJob:
    """The input of a grading worker. All mappings but `assigned` are keyed by student ID.

    `identities` has the names signed into traces. `same` maps students who enrolled twice to the ID that is graded.
    """

    assigned: Mapping[str, Assignment]
    key: bytes
    lesson: str
    handed_in: Mapping[str, Sequence[Recording]]
    identities: Mapping[str, str]
    people: Mapping[str, Person]
    same: Mapping[str, str]
    missing: Mapping[str, Sequence[str]]
    exercises: Sequence[Exercise]
    outcomes: Mapping[str, Mapping[str, Sequence[Outcome]]]
    extensions: Mapping[str, int | None]


async def grades(
    homework: HomeworkSession,
    signer: Signer,
    workers: Workers,
    wanted: GradeRequest,
    only: Student | None = None,
    groups: Sequence[Sequence[str]] | None = None,
) -> Graded:
    """Grade all enrolled students, or `only` one student, or some `groups` of members, each of which is one student."""
    job = await _create_job(homework, signer, wanted, [[only.id]] if only is not None else groups)
    return await workers.submit(graded, job, replace(wanted, title=wanted.title or homework.state.settings.title))


async def report(homework: HomeworkSession, signer: Signer, workers: Workers, student: Student) -> str:
    """Return a student's report as an HTML page."""
    made = await grades(homework, signer, workers, GradeRequest(form=REPORT, names=True), student)
    return made.content.decode()


async def score_traces(homework: HomeworkSession, signer: Signer, workers: Workers, student: Student) -> TraceScore:
    """Replay one student's traces under the saved weights."""
    return await workers.submit(_trace_score, await _create_job(homework, signer, GradeRequest(), [[student.id]]))


async def _create_job(
    homework: HomeworkSession, signer: Signer, wanted: GradeRequest, groups: Sequence[Sequence[str]] | None
) -> _GradingJob:
    state = homework.state
    matching = state.roster.grouped(groups)
    people, same = matching.people, matching.primary
    students = list(people)
    handed_in = await asyncio.to_thread(lambda: {student: homework.inbox.read(student) for student in students})
    return _GradingJob(
        assignments_of(homework, wanted),
        signer.key,
        state.lesson,
        handed_in,
        {student: state.students[student].identity for student in students},
        people,
        same,
        {student: state.students[student].missing for student in students},
        state.exercises,
        await homework.attempts.snapshot(students if state.exercises else ()),
        {each: state.extension(each) for each in students},
    )


def assignments_of(homework: HomeworkSession, wanted: GradeRequest) -> dict[str, Assignment]:
    """Return the homework's assignment by its lesson, or nothing if another lesson is wanted."""
    lesson = homework.state.lesson
    return (
        {lesson: assignment_of(homework, wanted.points, use_saved=wanted.use_saved)}
        if wanted.lesson in (None, lesson)
        else {}
    )


def assignment_of(
    homework: HomeworkSession, overrides: Mapping[str, Any] | None = None, *, use_saved: bool = True
) -> Assignment:
    """Return the assignment under the saved weights. Raises RubricError, and RequestError for an unknown lesson."""
    state = homework.state
    revisions = homework.revisions()
    if not revisions:
        raise RequestError("unknown_lesson", Errors.homework_lesson_gone(), where="lesson", status=404)
    saved = {**state.points, **state.settings.weights} if use_saved else {}
    points = {**saved, **(overrides or {})}
    assignment = assignment_for(revisions[0], state.scenarios, GradeRequest(points=rubric_keys(points)), revisions)
    return with_problem_share(assignment, points.get("problems", 0), len(state.exercises))


def problem_set(homework: HomeworkSession, assignment: Assignment, student: Student) -> ProblemSet:
    """Return a student's graded problems. There are none while they have no weight."""
    exercises = homework.state.exercises if assignment.problem_points else ()
    points = assignment.problem_points * assignment.scale / max(1, len(exercises))
    return ProblemSet(
        homework.attempts, student.id, exercises, points, homework.state.is_open_for(student, homework.now())
    )


def graded(job: _GradingJob, wanted: GradeRequest) -> Graded:
    """Replay all traces and format the grades. This is slow, so it runs in a worker process."""
    book = with_empty_sheets(_book(job, detailed=wanted.is_detailed), job.assigned, wanted.absent)
    return write(book, Naming(wanted.names, job.people, job.key), wanted)


def _trace_score(job: _GradingJob) -> TraceScore:
    (sheet,) = _book(job, detailed=False).sheets
    states = [
        answer.state
        for scenario, result in sheet.scenarios
        if result and result.verified
        for answer in result.answers
        if any(each.id == answer.id and each.points for each in scenario.questions)
    ]
    return TraceScore(sheet.trace_points, states.count("right"), states.count("right") + states.count("wrong"))


def _book(job: _GradingJob, detailed: bool) -> Book:
    assigned = job.assigned
    grader = Grader(assigned, job.key, job.lesson, detailed=detailed)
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
    book = with_empty_sheets(book_of(traces, assigned), assigned, dict.fromkeys(job.same.values()))
    book = replace(book, sheets=tuple(_extend(sheet, job.extensions) for sheet in book.sheets))
    outcomes = _first_outcomes(job)
    return book.with_problems(
        lambda sheet: score_exercises(
            job.exercises, outcomes.get(sheet.student, {}), sheet.assignment.problem_points, sheet.assignment.rubric
        )
    )


def _extend(sheet: Sheet, extensions: Mapping[str, int | None]) -> Sheet:
    """Return a sheet with its student's own due date."""
    due, extension = sheet.assignment.rubric.due_s, extensions.get(sheet.student)
    if due is None or extension is None:
        return sheet
    rubric = replace(sheet.assignment.rubric, due_s=max(due, extension))
    return replace(sheet, assignment=replace(sheet.assignment, rubric=rubric))


def _first_outcomes(job: _GradingJob) -> dict[str, dict[str, Sequence[Outcome]]]:
    """Return the outcomes by student. For one who began under two names, the first series of each exercise counts."""
    merged: dict[str, dict[str, Sequence[Outcome]]] = {}
    for member, outcomes in job.outcomes.items():
        own = merged.setdefault(job.same[member], {})
        for exercise, series in outcomes.items():
            own[exercise] = min(own.get(exercise, series), series, key=lambda each: each[0].at_s)
    return merged


def _own(result: Result, recording: Recording, identity: str) -> Result:
    """Adjust the result of an uploaded file.

    Lateness depends on the upload time, not on the file's header. A signed file must not name another student.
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
    """Return a ZIP archive of traces by folder. The folder "" is the archive's root."""
    named = ((f"{folder}/{name}".lstrip("/"), text) for folder, each in recordings.items() for name, text in each)
    return zipped({f"{path}.trace.jsonl": text for path, text in named})
