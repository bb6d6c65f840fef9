"""The processor time of a large course's pages, measured through the application without a network."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable, Iterator, Sequence
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import process_time, time
from typing import Any, Final, cast

from starlette.types import ASGIApp, Message

from app.cli.benchmarks.migration import LECTURES, measure_start
from app.cli.benchmarks.table import HEADING, FigureRow
from app.common.settings import DAY_S, Settings
from app.learning.practice.attempts import Attempt
from app.learning.practice.jobs import JudgedPart
from app.server.application import create_app
from app.teaching.context import Context
from app.teaching.courses import assignments, enrolment, staff, tokens
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.grades import StoredGrade
from app.teaching.courses.kind import Marks
from app.teaching.courses.kinds.problem_sets import PracticeKind
from app.teaching.homework.records import HandedIn, StudentCame
from app.teaching.roster_files.people import Person
from app.teaching.routes.course_access import cookie_name
from raft_core.practice import ProblemKey

STUDENTS: Final = 2_000
ASSIGNMENTS: Final = 15
PRACTICE_SETS: Final = 10
ANSWERS: Final = 5
"""The number of answers of each student in each practice set."""
ROUNDS: Final = 5
LESSON: Final = "the-raft-algorithm"


class AsgiClient:
    """A client that calls an ASGI application directly."""

    def __init__(self, app: ASGIApp, cookie: str = "") -> None:
        self._app = app
        self._cookie = cookie

    async def request(self, method: str, path: str, body: object = None) -> bytes:
        """Send a request and return the response's body. Raises RuntimeError unless it succeeds."""
        headers = {"host": "bench", "content-type": "application/json", "cookie": self._cookie}
        scope = {"type": "http", "method": method, "path": path, "query_string": b"", "client": ("127.0.0.1", 0)}
        scope |= {"scheme": "http", "headers": [(name.encode(), value.encode()) for name, value in headers.items()]}
        sent: list[Message] = []

        async def receive() -> Message:
            return {"type": "http.request", "body": json.dumps(body or {}).encode()}

        async def send(message: Message) -> None:
            sent.append(message)

        await self._app(scope, receive, send)
        content = b"".join(each.get("body", b"") for each in sent)
        if sent[0]["status"] >= 300:
            raise RuntimeError(f"{method} {path}: {content.decode()}")
        return content


def main(students: int = STUDENTS) -> int:
    """Print the table."""
    with TemporaryDirectory() as folder:
        app = create_app(Settings(data_dir=Path(folder)))
        context: Context = app.state.context
        try:
            rows = asyncio.run(_measure(app, context, students))
        finally:
            context.workers.close()
            context.journal.close()
    rows += measure_start(LECTURES * students // STUDENTS)
    print(f"{students:,} students, {ASSIGNMENTS} homework assignments, {PRACTICE_SETS} practice sets")
    print(f"processor time, median of {ROUNDS}")
    print(HEADING, *(row.line() for row in rows), sep="\n")
    return 0


async def _measure(app: ASGIApp, context: Context, count: int) -> list[FigureRow]:
    course, owner = await _create_course(context, count)
    path, homework = f"/api/courses/{course.id}", list(course.assignments)[-1]

    def client(person: Staff | Student) -> AsgiClient:
        return AsgiClient(app, f"{cookie_name(course, type(person))}={tokens.issue(course, person, context.signer)}")

    newcomers: Iterator[Student] = iter(course.enrolled[-2 * ROUNDS :])

    async def first_visit() -> None:
        await AsgiClient(app).request("GET", f"/courses/{course.id}/me")
        await AsgiClient(app).request("GET", f"{path}/welcome")
        await AsgiClient(app).request("POST", f"{path}/me", {"identity": next(newcomers).person.id})

    async def later_visit() -> None:
        student = client(course.enrolled[0])
        for each in (f"/courses/{course.id}/me", f"{path}/welcome", f"{path}/me"):
            await student.request("GET", each)

    async def load() -> None:
        context.courses.unload(course.id)
        context.courses.load(course.id)

    practice = iter(course.assignments.values())

    async def read_practice() -> None:
        context.courses.kinds["practice"].read_work(course, next(practice))

    export = {"form": "canvas-csv", "missing": "all", "keep_higher": False}
    measures: list[tuple[str, int | None, Callable[[], Awaitable[Any]]]] = [
        ("the gradebook", 1_000, lambda: client(owner).request("GET", f"{path}/gradebook")),
        ("the course's overview", None, lambda: client(owner).request("GET", path)),
        ("an export for Canvas", None, lambda: client(owner).request("POST", f"{path}/export", export)),
        ("a student's link, with entering their ID", 50, first_visit),
        ("a student's link, later", 50, later_visit),
        (
            "opening homework for the first time",
            50,
            lambda: client(next(newcomers)).request("POST", f"{path}/me/assignments/{homework}/open"),
        ),
        ("loading the course at start-up", None, load),
        ("then reading one practice set, in the background", None, read_practice),
    ]
    return [FigureRow(name, "{:,.0f} ms", await _median_ms(measure), bound) for name, bound, measure in measures]


async def _median_ms(measure: Callable[[], Awaitable[Any]]) -> float:
    samples = []
    for _ in range(ROUNDS):
        start = process_time()
        await measure()
        samples.append(1_000 * (process_time() - start))
    return median(samples)


async def _create_course(context: Context, count: int) -> tuple[Course, Staff]:
    """Create a course in which all but a few newcomers have a grade for everything.

    The grades are stored directly, because replaying 30,000 hand-ins would take an hour and change no figure.
    """
    courses, now = context.courses, int(time())
    course = await courses.create("Benchmark", now + 100 * DAY_S, by="")
    owner = await staff.invite(course, "Owner", "owner", by="", joined=True)
    people = [Person(f"Student {at // 2}" if at < 100 else f"Student {at}", id=f"S{at}") for at in range(count)]
    await enrolment.update_roster(course, people, by="")
    active = course.enrolled[: -2 * ROUNDS]
    grades = {each.id: StoredGrade("", Marks(at % 100, 100, now)) for at, each in enumerate(active)}
    # These are really graded, so they come before the homework, whose stored grades would count as outdated.
    for number in range(PRACTICE_SETS):
        await _add_practice_set(context, course, f"Practice {number}", active)
    await courses.gradebook(course).settle()
    for number in range(ASSIGNMENTS):
        settings = {"due": now + DAY_S, "options": {"lesson": LESSON}}
        assignment = await assignments.add_assignment(courses, course, "homework", f"Week {number}", settings, by="")
        log = context.homework.find(assignment.target).log
        for each in active:
            log.note(StudentCame(member=each.id, identity=each.label, account=each.id))
            log.note(HandedIn(member=each.id))
        await courses.grades(course).put(assignment.id, grades)
    return course, owner


async def _add_practice_set(context: Context, course: Course, title: str, students: Sequence[Student]) -> None:
    """Add a practice set in which the students have answered some problems. No problem is generated."""
    courses, now = context.courses, int(time())
    settings = {"due": now + DAY_S, "options": {"exercises": [{"type": "who-can-win", "level": 2}]}}
    assignment = await assignments.add_assignment(courses, course, "practice", title, settings, by="")
    kind = cast("PracticeKind", courses.kinds["practice"])
    store, (exercise,) = kind.store(course, assignment), kind.exercises(assignment)
    part = JudgedPart({}, {}, {"correct": True, "misconception": None})
    attempt = Attempt(ProblemKey(exercise.type, exercise.level, 0), (part,), finished=True, at_s=now)
    await asyncio.gather(*(store.begin(each.id) for each in students))
    for number in range(1, ANSWERS + 1):
        await asyncio.gather(*(store.add(each.id, exercise.id, number, attempt) for each in students))
    courses.work_arrived(course, assignment, None)
