"""The stored scores of a homework, for the student's page and the instructor's table.

Replaying traces is slow, so their points are stored with a digest of what they depend on. The points for generated
problems are added whenever a score is read.
"""

from __future__ import annotations

import asyncio
import json
import logging
from dataclasses import asdict, replace
from hashlib import sha256
from typing import Final

from app.common.monitoring.logging_json import LOGGER
from app.common.security import Signer
from app.common.wire.homework import Points
from app.common.workers import Workers
from app.learning.judging.assignment import Assignment
from app.teaching.grading.exercises import score_exercises
from app.teaching.homework.gradebook import score_traces
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import HomeworkState, Student, TraceScore

SCORE_VERSION: Final = 2
"""Increase this when a stored score changes its meaning, so that it is computed again."""


def _version(state: HomeworkState, student: Student) -> str:
    inputs = [SCORE_VERSION, state.points, state.settings.weights, student.submissions, state.due_for(student)]
    return sha256(json.dumps(inputs, sort_keys=True).encode()).hexdigest()[:16]


def _is_stale(state: HomeworkState, student: Student) -> bool:
    stored = student.trace_score
    return student.handed_in is not None and (stored is None or stored.version != _version(state, student))


def stored_points(homework: HomeworkSession, assignment: Assignment, student: Student) -> Points | None:
    """Return a student's score, or None if they have not handed in or it is still to be computed."""
    traces = student.trace_score
    if traces is None or _is_stale(homework.state, student):
        return None
    return _add_problems(homework, assignment, student, traces)


def current_points(homework: HomeworkSession, assignment: Assignment, student: Student) -> Points | None:
    """Return a student's score like `stored_points`, but also before they hand in, because problems count at once."""
    if student.handed_in is None and student.problem_answers:
        return _add_problems(homework, assignment, student, TraceScore(0, 0, 0))
    return stored_points(homework, assignment, student)


def _add_problems(homework: HomeworkSession, assignment: Assignment, student: Student, traces: TraceScore) -> Points:
    state = homework.state
    outcomes = homework.attempts.outcomes(student.id) if state.exercises else {}
    rubric = replace(assignment.rubric, due_s=state.due_for(student))
    results = score_exercises(state.exercises, outcomes, assignment.problem_points, rubric)
    problems = sum(each.points for each in results)
    return {
        "points": round((traces.points + problems) * assignment.scale, 2),
        "possible": round(assignment.possible_score, 2),
        "problems": round(problems * assignment.scale, 2),
        "right": traces.right,
        "answered": traces.answered,
    }


class ScoreUpdater:
    """Computes the scores that are missing or out of date, one at a time for each homework."""

    def __init__(self, signer: Signer, workers: Workers) -> None:
        self._signer = signer
        self._workers = workers
        self._tasks: dict[str, asyncio.Task[None]] = {}

    async def update(self, homework: HomeworkSession, student: Student) -> None:
        """Bring one student's score up to date. Raises RequestError."""
        state = homework.state
        if student.id not in state.students or not _is_stale(state, student):
            return
        version = _version(state, student)
        score = await score_traces(homework, self._signer, self._workers, student)
        # Nothing may be written for a student or a homework that was deleted in the meantime.
        if student.id in state.students and not homework.is_deleted:
            homework.log.note("graded", member=student.id, score=asdict(score) | {"version": version})

    def update_soon(self, homework: HomeworkSession) -> None:
        """Start to update all scores of a homework, unless that is under way."""
        key = homework.state.id
        if key not in self._tasks:
            self._tasks[key] = asyncio.create_task(self._update_all(homework))
            self._tasks[key].add_done_callback(lambda _: self._tasks.pop(key))

    async def _update_all(self, homework: HomeworkSession) -> None:
        for student in list(homework.state.students.values()):
            try:
                await self.update(homework, student)
            except Exception:
                logging.getLogger(f"{LOGGER}.homework").exception("a score cannot be computed")
