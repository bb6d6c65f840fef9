"""Grading of homework by replaying the submitted traces. A trace signed for another student earns nothing."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Final

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.texts import Errors
from app.common.wire.understanding import RoundTries
from app.common.workers import Workers
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import Result
from app.learning.judging.rubric import Rubric
from app.learning.practice.exercises import AttemptOutcome, Exercise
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
from app.teaching.grading.formats.files import FileNames
from app.teaching.grading.judge import Grader
from app.teaching.grading.lecture import LectureGrading, write_grading
from app.teaching.grading.naming import Naming
from app.teaching.grading.owners import as_uploaded
from app.teaching.grading.sheet import Book, book_of
from app.teaching.grading.sources import HOMEWORK_GRADING
from app.teaching.grading.texts import Grades
from app.teaching.grading.weights import rubric_keys, with_problem_share
from app.teaching.homework.inbox import SubmittedTrace, counting
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import HomeworkStudent
from app.teaching.homework.tries import count_tries, read_earlier_rules
from app.teaching.roster_files.people import Person

NOT_COLLECTED: Final = Grades.not_collected()


@dataclass(slots=True, frozen=True)
class _GradingJob:
    """The input of a grading worker. All mappings but `assigned` are keyed by student ID.

    `identities` has the names signed into traces. `same` maps students who enrolled twice to the ID that is graded.
    """

    assigned: Mapping[str, GradedLesson]
    key: bytes
    lesson: str
    handed_in: Mapping[str, Sequence[SubmittedTrace]]
    identities: Mapping[str, str]
    people: Mapping[str, Person]
    same: Mapping[str, str]
    missing: Mapping[str, Sequence[str]]
    exercises: Sequence[Exercise]
    outcomes: Mapping[str, Mapping[str, Sequence[AttemptOutcome]]]
    extensions: Mapping[str, int | None]
    tries: Mapping[str, Mapping[str, Sequence[RoundTries]]]


async def grades(
    homework: HomeworkSession,
    signer: Signer,
    workers: Workers,
    wanted: GradeRequest,
    only: HomeworkStudent | None = None,
    groups: Sequence[Sequence[str]] | None = None,
    extensions: Mapping[str, int | None] | None = None,
) -> Graded:
    """Grade all enrolled students, or `only` one student, or some `groups` of members, each of which is one student.

    `extensions` replace the saved ones of some members.
    """
    job = await _create_job(homework, signer, wanted, [[only.id]] if only is not None else groups)
    job = replace(job, extensions={**job.extensions, **(extensions or {})})
    return await workers.submit(graded, job, replace(wanted, title=wanted.title or homework.state.settings.title))


async def report(homework: HomeworkSession, signer: Signer, workers: Workers, student: HomeworkStudent) -> str:
    """Return a student's report as an HTML page."""
    made = await grades(homework, signer, workers, GradeRequest(form=REPORT, names=True), student)
    return made.content.decode()


async def _create_job(
    homework: HomeworkSession, signer: Signer, wanted: GradeRequest, groups: Sequence[Sequence[str]] | None
) -> _GradingJob:
    state = homework.state
    matching = state.roster.grouped(groups)
    people, same = matching.people, matching.primary
    students = list(people)
    for member in [state.students[each] for each in students] if wanted.is_detailed else ():
        await read_earlier_rules(homework, member)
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
        _tries_by_student(homework, same) if wanted.is_detailed else {},
    )


def _tries_by_student(homework: HomeworkSession, same: Mapping[str, str]) -> dict[str, dict[str, list[RoundTries]]]:
    members: dict[str, list[HomeworkStudent]] = {}
    for member, student in same.items():
        members.setdefault(student, []).append(homework.state.students[member])
    rounds = homework.rounds
    return {
        student: {
            each.id: [tries for repair in each.repairs.values() if (tries := count_tries(own, each, repair))]
            for each in rounds
        }
        for student, own in members.items()
    }


def assignments_of(homework: HomeworkSession, wanted: GradeRequest) -> dict[str, GradedLesson]:
    """Return the homework's assignment by its lesson, or nothing if another lesson is wanted."""
    lesson = homework.state.lesson
    return (
        {lesson: assignment_of(homework, wanted.points, use_saved=wanted.use_saved)}
        if wanted.lesson in (None, lesson)
        else {}
    )


def assignment_of(
    homework: HomeworkSession, overrides: Mapping[str, Any] | None = None, *, use_saved: bool = True
) -> GradedLesson:
    """Return the assignment under the saved weights. Raises RubricError, and RequestError for an unknown lesson."""
    state = homework.state
    revisions = homework.revisions()
    if not revisions:
        raise RequestError("unknown_lesson", Errors.homework_lesson_gone(), where="lesson", status=404)
    saved = {**state.points, **state.settings.weights} if use_saved else {}
    points = {**saved, **(overrides or {})}
    assignment = assignment_for(revisions[0], state.scenarios, GradeRequest(points=rubric_keys(points)), revisions)
    assignment = assignment.with_rubric(assignment.rubric.shown_in(state.settings.time_zone))
    return with_problem_share(assignment, points.get("problems", 0), len(state.exercises))


def problem_set(homework: HomeworkSession, assignment: GradedLesson, student: HomeworkStudent) -> ProblemSet:
    """Return a student's graded problems. There are none while they have no weight."""
    exercises = homework.state.exercises if assignment.problem_points else ()
    points = assignment.problem_points * assignment.scale / max(1, len(exercises))
    is_open = homework.state.is_open_for(student, homework.now())
    kept = assignment.with_extension(homework.state.extension(student.id)).rubric.kept
    return ProblemSet(homework.attempts, student.id, exercises, points, is_open, kept=kept)


def graded(job: _GradingJob, wanted: GradeRequest) -> Graded:
    """Replay all traces and format the grades. This is slow, so it runs in a worker process."""
    book = with_empty_sheets(_book(job, detailed=wanted.is_detailed), job.assigned, wanted.absent)
    return write(book, Naming(wanted.names, job.people, job.key), wanted)


def _book(job: _GradingJob, detailed: bool) -> Book:
    assigned = job.assigned
    grader = Grader(assigned, job.key, job.lesson, detailed=detailed)
    traces = [
        (job.same[student], _own(grader.grade(f"{each.name}.trace.jsonl", each.text.encode()), each, identity))
        for student, identity in job.identities.items()
        for each in counting(job.handed_in[student], partial(_days_late, job, student))
    ]
    traces += [
        (job.same[student], Result("", "unreadable", NOT_COLLECTED, lesson=job.lesson, scenario=scenario))
        for student, scenarios in job.missing.items()
        for scenario in scenarios
    ]
    book = with_empty_sheets(book_of(traces, assigned), assigned, dict.fromkeys(job.same.values()))
    book = replace(book, sheets=tuple(replace(each, tries=job.tries.get(each.student, {})) for each in book.sheets))
    outcomes = _first_outcomes(job)
    return book.with_extensions(job.extensions).with_problems(
        lambda sheet: score_exercises(
            job.exercises, outcomes.get(sheet.student, {}), sheet.assignment.problem_points, sheet.assignment.rubric
        )
    )


def _days_late(job: _GradingJob, student: str, at: int) -> int:
    """Return how late a time is under the job's due date and extensions, which may be those of a preview."""
    rubric = job.assigned[job.lesson].rubric if job.assigned else Rubric()
    due = rubric.due_s and max(rubric.due_s, job.extensions.get(job.same[student]) or 0)
    return replace(rubric, due_s=due).days_late(at)


def _first_outcomes(job: _GradingJob) -> dict[str, dict[str, Sequence[AttemptOutcome]]]:
    """Return the outcomes by student. For one who began under two names, the first series of each exercise counts."""
    merged: dict[str, dict[str, Sequence[AttemptOutcome]]] = {}
    for member, outcomes in job.outcomes.items():
        own = merged.setdefault(job.same[member], {})
        for exercise, series in outcomes.items():
            own[exercise] = min(own.get(exercise, series), series, key=lambda each: each[0].at_s)
    return merged


def _own(result: Result, recording: SubmittedTrace, identity: str) -> Result:
    return as_uploaded(result, identity, recording.at) if recording.is_file else result


async def export_recordings(homework: HomeworkSession, signer: Signer) -> bytes:
    """Return a ZIP archive with a folder of traces for each student, and what `orbital-raft grade` needs besides."""
    students, names = list(homework.state.students.values()), FileNames()
    folders = {names.add(student.identity): student for student in students}
    inbox = await asyncio.to_thread(lambda: {name: homework.submitted(each) for name, each in folders.items()})
    files = {f"{folder}/{each.name}.trace.jsonl": each for folder, found in inbox.items() for each in found}
    texts = {path: each.text for path, each in files.items()}
    # The traces stay available if the lesson is gone. Without any trace, students may still have points for problems.
    if (files or (students and homework.state.exercises)) and homework.revisions():
        grading = replace(
            _grading(await _create_job(homework, signer, GradeRequest(), None)),
            folders={folder: student.identity for folder, student in folders.items()},
            uploads={path: each.at for path, each in files.items() if each.is_file},
        )
        texts[HOMEWORK_GRADING] = write_grading(grading, signer.key)
    return await asyncio.to_thread(zipped, texts)


def _grading(job: _GradingJob) -> LectureGrading:
    """Return the inputs of the grades other than the traces, by the names that the traces have."""
    names, book = job.identities, _book(replace(job, handed_in=dict.fromkeys(job.handed_in, ())), detailed=False)
    return LectureGrading(
        job.assigned,
        {names[member]: names[student] for member, student in job.same.items()},
        {job.lesson: {names[sheet.student]: sheet.problems for sheet in book.sheets}},
        extensions={names[member]: due for member, due in job.extensions.items() if due is not None},
    )


def recordings_zip(recordings: Sequence[tuple[str, str]]) -> bytes:
    """Return a ZIP archive of one student's traces, each given with its name."""
    return zipped({f"{name}.trace.jsonl": text for name, text in recordings})
