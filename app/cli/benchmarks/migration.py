"""The time to start a server whose journal has many lectures that an earlier version stored without a course."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter, time
from typing import Final

from app.cli.benchmarks.table import FigureRow
from app.common.settings import Settings
from app.server.application import build_context
from app.storage import Record, SqliteJournal
from app.teaching.lectures.records import (
    LECTURE_STREAM,
    LectureEnded,
    LectureOpened,
    LectureRecord,
    MemberJoined,
    PollOpened,
    RoundStarted,
    VoteCast,
)
from app.teaching.sessions.records import RosterStored

LECTURES: Final = 500
STUDENTS: Final = 40
QUESTIONS: Final = 5


def measure_start(lectures: int = LECTURES) -> list[FigureRow]:
    """Return the duration of the first start, which stores the courses, and of the second."""
    with TemporaryDirectory() as folder:
        settings = Settings(data_dir=Path(folder))
        journal = SqliteJournal(settings.data_dir)
        journal.write_soon(*(record for number in range(lectures) for record in _lecture_records(number)))
        journal.close()
        names = (f"first start with {lectures} old lectures of {STUDENTS}", "the next start")
        return [
            FigureRow(name, "{:,.0f} ms", asyncio.run(_start_ms(settings)), remark="elapsed, once") for name in names
        ]


async def _start_ms(settings: Settings) -> float:
    start = perf_counter()
    context = build_context(settings)
    try:
        await context.courses.tick()
        return 1_000 * (perf_counter() - start)
    finally:
        context.workers.close()
        context.journal.close()


def _lecture_records(number: int) -> Iterator[Record]:
    def record(typed: LectureRecord) -> Record:
        return typed.stamped(f"{LECTURE_STREAM.prefix}{number}", time())

    names = [f"Student {each}" for each in range(STUDENTS)]
    yield record(LectureOpened(code=str(number), title="Lecture"))
    yield record(RosterStored(people=[{"name": name} for name in names]))
    yield record(MemberJoined(member="owner", name="Presenter", pseudonym="owner", role="owner"))
    yield record(RoundStarted(room=str(number), lesson=None, scenario=None, title="Sandbox"))
    yield from (record(MemberJoined(member=name, name=name, pseudonym=name, role="learner")) for name in names)
    for question in map(str, range(QUESTIONS)):
        yield record(PollOpened(question=question, prompt="", step=0, options=[["a", "A"]]))
        yield from (record(VoteCast(member=name, question=question, choice="a", position=0)) for name in names)
    yield record(LectureEnded())
