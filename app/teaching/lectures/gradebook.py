"""Grading of a lecture by replaying its traces, in the same way as submitted ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from app.common.security import Signer
from app.common.workers import Workers
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import Result
from app.learning.judging.rubric import read_rubric
from app.learning.lessons import Lesson
from app.learning.lessons.history import LessonHistory
from app.learning.lessons.revision import LAST_UNNAMED_EDITION, Revision
from app.teaching.grading.formats.dashboard import (
    REPORT,
    Graded,
    GradeRequest,
    assignment_for,
    with_empty_sheets,
    write,
)
from app.teaching.grading.judge import Grader
from app.teaching.grading.lecture import LectureGrading
from app.teaching.grading.naming import Naming
from app.teaching.grading.owners import owners_of
from app.teaching.grading.sheet import Book
from app.teaching.grading.sources import take_inventory
from app.teaching.grading.texts import Grades
from app.teaching.grading.weights import rubric_keys
from app.teaching.grading.work import grade_all
from app.teaching.lectures.archive import Job, archive
from app.teaching.lectures.asked import (
    asked_questions,
    posed_problems,
    problem_points,
    restrict_to_asked,
    score_problems,
    without_watched,
)
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import PosedProblem, Round
from app.teaching.roster_files.people import Person, plain

PROBLEMS_ONLY: Final = "practice"
"""The lesson ID on the sheets of a lecture that was asked generated problems without any lesson."""


@dataclass(slots=True, frozen=True)
class _Lecture:
    """The input of a grading worker. `people` is keyed by pseudonym."""

    traces: bytes
    lost: Sequence[Result]
    key: bytes
    grading: LectureGrading
    people: Mapping[str, Person]


async def grades(
    session: LectureSession,
    signer: Signer,
    workers: Workers,
    history: LessonHistory,
    wanted: GradeRequest,
    groups: Sequence[Sequence[str]] | None = None,
) -> Graded:
    """Grade all students of a lecture, or only some `groups` of members, each of which is one student."""
    grading = await grading_of(session, history, wanted, groups)
    assigned = grading.assignments
    lost: list[Job] = []
    only = {member for group in groups for member in group} if groups is not None else None
    pieces = [piece async for piece in archive(session, signer, names=False, lost=lost, only=only)]
    members, matching = session.state.members, session.state.roster.grouped(groups)
    people = {members[member].pseudonym: person for member, person in matching.people.items()}
    missing = [_lost(job) for job in lost if job.kind != "class" and job.round.lesson in assigned]
    lecture = _Lecture(b"".join(pieces), missing, signer.key, grading, people)
    return await workers.submit(graded, lecture, replace(wanted, title=wanted.title or _title(session, assigned)))


async def grading_of(
    session: LectureSession,
    history: LessonHistory,
    wanted: GradeRequest,
    groups: Sequence[Sequence[str]] | None = None,
    *,
    by_name: bool = False,
) -> LectureGrading:
    """Return what counts for a lecture's grades. Participants are pseudonyms, or names in an export `by_name`."""
    assigned, problems = await _assignments(session, history, wanted)
    state = session.state
    participants = {member.id: member.name if by_name else member.pseudonym for member in state.members.values()}
    matching = state.roster.grouped(groups)
    primary = matching.primary
    named = {participants[member]: each for member, each in matching.people.items() if by_name and each.has_identifier}
    names = Counter(plain(each.name) for each in set(named.values()))
    joined_as: dict[str, list[str]] = {}
    for student in state.students:
        if groups is None or student.id in primary:
            joined_as.setdefault(participants[primary.get(student.id, student.id)], []).append(student.id)
    return LectureGrading(
        assigned,
        {participants[member]: participants[first] for member, first in primary.items()},
        {
            lesson: {who: score_problems(posed, members, assigned[lesson].rubric) for who, members in joined_as.items()}
            for lesson, posed in problems.items()
            if lesson in assigned
        },
        {who: each for who, each in named.items() if names[plain(each.name)] > 1},
    )


def _title(session: LectureSession, assigned: Mapping[str, GradedLesson]) -> str:
    """Return the name of the gradebook column. A lecture that had several lessons gets one column for each."""
    state = session.state
    if len(assigned) == 1 and len(state.lessons) > 1:
        return f"{state.settings.title}: {next(iter(assigned.values())).title}"
    return state.settings.title


async def _assignments(
    session: LectureSession, history: LessonHistory, wanted: GradeRequest
) -> tuple[dict[str, GradedLesson], dict[str, dict[str, PosedProblem]]]:
    """Return the assignments under the saved weights, and the generated problems that count, both by lesson."""
    state = session.state
    weights = {**state.settings.weights, **wanted.points} if wanted.use_saved else wanted.points
    asked_only, wanted = bool(weights.get("asked_only")), replace(wanted, points=rubric_keys(weights))
    taught: dict[str, dict[str, Lesson]] = {}
    for each in state.rounds:
        lesson = await lesson_of(session, each, history)
        if lesson is not None and each.scenario is not None:
            taught.setdefault(lesson.id, {})[each.scenario] = lesson
    # The table of all goals and questions covers whole lessons; the other forms cover what the class did.
    is_whole = wanted.form == "csv"
    assigned = {lesson: _assignment(scenarios, history, wanted, is_whole) for lesson, scenarios in taught.items()}
    problems = {}
    if asked_only:
        assigned = {name: restrict_to_asked(each, asked_questions(state, name)) for name, each in assigned.items()}
        assigned = assigned if is_whole else {name: without_watched(each) for name, each in assigned.items()}
        problems = posed_problems(state, list(assigned) or [PROBLEMS_ONLY])
        for name, posed in problems.items():
            base = assigned.get(name) or GradedLesson(name, state.settings.title, (), read_rubric(wanted.points))
            points = len(posed) * (problem_points(base.rubric) + base.rubric.participation)
            assigned[name] = replace(base, problem_points=points)
    zone = state.settings.time_zone
    assigned = {name: replace(each, rubric=each.rubric.shown_in(zone)) for name, each in assigned.items()}
    return {name: each for name, each in assigned.items() if wanted.lesson in (None, name)}, problems


async def lesson_of(session: LectureSession, taught: Round, history: LessonHistory) -> Lesson | None:
    """Return the revision of its lesson that a round was taught with, or None if it has no known lesson."""
    if taught.lesson is None:
        return None
    revision = taught.revision
    if not revision and (room := await session.load_room(taught.room)) is not None:
        revision = room.revision
    found = history.candidates(taught.lesson, revision, session.state.opened, LAST_UNNAMED_EDITION)
    return next((each for each in found if any(scenario.id == taught.scenario for scenario in each.scenarios)), None)


def _assignment(
    taught: Mapping[str, Lesson], history: LessonHistory, wanted: GradeRequest, is_whole: bool
) -> GradedLesson:
    """Return the assignment of one lesson, with each scenario in the revision that it was taught with."""
    latest = list(taught.values())[-1]
    versions = {each.id: each for each in latest.scenarios}
    versions |= {scenario: lesson.scenario(scenario) for scenario, lesson in taught.items()}
    scenarios = () if is_whole else tuple(taught)
    # Traces name the revision of their own round, so the combination of rounds gets no ID.
    combined = replace(latest, scenarios=tuple(versions.values()), revision=Revision())
    return assignment_for(combined, scenarios, wanted, history.revisions(latest.id))


def _lost(job: Job) -> Result:
    lesson, scenario = job.round.lesson or "", job.round.scenario or ""
    reason = Grades.room_lost()
    return Result("", "unreadable", reason, None, lesson, scenario, job.round.title, job.member.pseudonym, job.room)


def graded(lecture: _Lecture, wanted: GradeRequest) -> Graded:
    """Replay all traces and format the grades. This is slow, so it runs in a worker process."""
    book = _book(lecture, Grader(lecture.grading.assignments, lecture.key, wanted.lesson, detailed=wanted.is_detailed))
    book = with_empty_sheets(book, lecture.grading.assignments, wanted.absent)
    if wanted.form == REPORT:
        taught = list(lecture.grading.assignments)
        book = replace(book, sheets=tuple(sorted(book.sheets, key=lambda each: taught.index(each.assignment.lesson))))
    return write(book, Naming(wanted.names, lecture.people, lecture.key), wanted)


def _book(lecture: _Lecture, grader: Grader) -> Book:
    """Grade the archive."""
    with TemporaryDirectory() as folder:
        path = Path(folder) / "class.zip"
        path.write_bytes(lecture.traces)
        inventory = take_inventory([str(path)])
        results = grade_all(grader, inventory.traces, workers=1)
    return lecture.grading.book(owners_of(inventory, results, lecture.people, is_export=True), lecture.lost)
