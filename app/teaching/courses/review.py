"""The work behind a student's grade, for staff to look at: their runs, and their attempts at generated problems."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from functools import partial

from app.common.security import Signer
from app.common.wire.course.grades import RunSummary
from app.lab.offline import LONGEST, page_of_trace
from app.learning.practice.graded import ProblemSet
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.kinds.problem_sets import ProblemSetKind
from app.teaching.courses.registry import Courses
from app.teaching.homework import gradebook
from app.teaching.homework.inbox import SubmittedTrace
from app.teaching.lectures.archive import list_jobs, trace_of
from raft_core.trace.read import read_trace


@dataclass(slots=True, frozen=True)
class StudentRun:
    """A run of a student. `read` returns its trace, or None if its room is lost."""

    summary: RunSummary
    read: Callable[[], Awaitable[str | None]]


async def find_runs(
    courses: Courses, course: Course, assignment: Assignment, student: str, signer: Signer
) -> list[StudentRun]:
    """Return the runs that a student handed in for homework or a puzzle, or took part in during a lecture."""
    if assignment.kind == "lecture" and (session := courses.lecture.session(assignment)) is not None:
        jobs = list_jobs(session, courses.lecture.members(session, assignment, student))
        return [
            StudentRun(
                {"title": job.round.title, "source": "followed" if job.private is None else "own", "at": None},
                partial(trace_of, session, signer, job),
            )
            for job in jobs
            if job.kind != "class"
        ]
    if assignment.kind == "homework" and (homework := courses.homework.session(assignment)) is not None:
        titles = {each.id: each.title for lesson in homework.revisions()[:1] for each in lesson.scenarios}
        members = [homework.state.students[each] for each in courses.homework.members(homework, assignment, student)]
        recordings = await asyncio.to_thread(lambda: [each for one in members for each in homework.submitted(one)])
        return [_submitted_run(each, titles) for each in recordings]
    if assignment.kind == "puzzle":
        traces = courses.puzzle.rooms(course, assignment).traces(student)
        hand_ins = {each.id: each.at for each in courses.puzzle.work(course, assignment, student).hand_ins}
        return [
            _submitted_run(SubmittedTrace(name=assignment.title, text=traces[each], at=at), {})
            for each, at in hand_ins.items()
            if each in traces
        ]
    return []


def _submitted_run(recording: SubmittedTrace, titles: dict[str, str]) -> StudentRun:
    async def read() -> str:
        return recording.text

    # A recording's name starts with its scenario's ID, which may itself start with another's.
    scenario = max((each for each in titles if recording.name.startswith(f"{each}-")), key=len, default="")
    title = titles.get(scenario, recording.name)
    return StudentRun({"title": title, "source": "file" if recording.is_file else "own", "at": recording.at}, read)


def replay_page(text: str) -> str | None:
    """Return the offline page of a trace, or None if it is too long for one. This is slow, so run it in a worker."""
    trace = read_trace(text)
    return page_of_trace(trace, text, "run.trace.jsonl")[0] if trace.end["position"] <= LONGEST else None


def find_problems(courses: Courses, course: Course, assignment: Assignment, student: str) -> ProblemSet | None:
    """Return a student's generated problems, closed so that all verdicts are shown and no new problem is posed."""
    kind = courses.kinds[assignment.kind]
    if isinstance(kind, ProblemSetKind):
        return replace(kind.problem_set(course, assignment, student, courses.now()), is_open=False)
    homework = courses.homework.session(assignment) if assignment.kind == "homework" else None
    member = courses.homework.member(assignment, student) if homework is not None else None
    if homework is None or member is None:
        return None
    return replace(gradebook.problem_set(homework, gradebook.assignment_of(homework), member), is_open=False)
