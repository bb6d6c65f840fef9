"""Decides which revision of a scenario's page a reader gets, and whether it has the presenter's notes and buttons."""

from __future__ import annotations

from contextlib import suppress
from urllib.parse import urlencode

from fastapi import Request

from app.common.errors import RequestError
from app.lab.live.opening import look_up_scenario
from app.lab.routes.scenario_pages import ScenarioReading
from app.learning.lessons.model import Catalogue, is_private
from app.teaching.context import Context
from app.teaching.lectures.actions import PRESENTING
from app.teaching.lectures.gradebook import lesson_of
from app.teaching.routes.homework.requests import HomeworkAuth
from app.teaching.routes.lectures.requests import LectureAuth


class ScenarioAccess:
    """The readers of scenarios' pages. `?class=ID` admits its presenters, and `?homework=ID` its students."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._lectures = LectureAuth(context, context.lectures)
        self._homework = HomeworkAuth(context)

    async def find(self, request: Request, lesson: str, scenario: str) -> ScenarioReading:
        """Return what a request may read. Raises RequestError for a scenario that is unknown to it.

        Anyone whom the lecture or homework does not admit gets the public page, so that its address can be shared.
        """
        tag, query = self._context.words(request).tag, request.query_params
        is_instructor, public = self._lectures.is_instructor(request), self._context.catalogue.spoken(tag)
        with suppress(RequestError):
            if identity := query.get("class"):
                session = self._lectures.session(request, identity, *PRESENTING, may_be_over=True)
                state = session.state
                is_there = (state.round.lesson, state.round.scenario) == (lesson, scenario)
                taught = await lesson_of(session, state.round, self._context.library.history) if is_there else None
                catalogue = Catalogue((taught,)) if taught else self._context.courses.material.catalogue(state.course)
                return ScenarioReading(
                    *look_up_scenario(catalogue.spoken(tag), lesson, scenario),
                    query=f"?{urlencode({'class': identity})}",
                    shows_notes=True,
                    presents="" if state.ended else identity,
                    starts_lectures=not is_private(lesson),
                )
            if identity := query.get("homework"):
                homework, student = self._homework.student(request, identity)
                if lesson == homework.state.lesson and scenario in homework.state.scenarios:
                    if not homework.state.is_over_for(student, homework.now()):
                        # The student gets only what is public, because they can still hand in.
                        return ScenarioReading(*look_up_scenario(public, lesson, scenario), homework=identity)
                    found = look_up_scenario(homework.catalogue.spoken(tag), lesson, scenario)
                    return ScenarioReading(*found, query=f"?{urlencode({'homework': identity})}", is_uncounted=True)
        # The page that starts a lecture asks for the instructor key.
        return ScenarioReading(
            *look_up_scenario(public, lesson, scenario), shows_notes=is_instructor, starts_lectures=True
        )
