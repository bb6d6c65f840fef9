"""Resolution of a verified launch to a target page and the cookies that sign the user in."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from time import time
from typing import Any, Final
from urllib.parse import quote, urlencode

from fastapi import Request, Response
from starlette.responses import RedirectResponse

from app.classroom.classes import Account, Joined
from app.context import Context
from app.errors import RequestError
from app.homework.session import HomeworkSession
from app.homework.state import DAY_S, Student
from app.lti.content import Content, content_of
from app.lti.launch import Launch
from app.roster.names import format_code
from app.roster.resource_link import ResourceLink
from app.roster.tokens import cookie_of, set_cookie
from app.routes.classes.requests import NO_STORE, MoveClassRequest, lesson_ids, new_room
from app.routes.homework.requests import cookie_of as homework_cookie
from app.routes.lti.requests import HomeworkDeletedError
from app.texts import Launches

SEE_OTHER: Final = 303


@dataclass(slots=True, frozen=True)
class Pass:
    """A cookie's name, value and lifetime in seconds."""

    cookie: str
    token: str
    seconds: int


@dataclass(slots=True, frozen=True)
class Arrival:
    """The target page of a launch, with the cookies that it needs."""

    path: str
    passes: tuple[Pass, ...]

    def lead(self, request: Request, root_path: str) -> Response:
        """Redirect to the page, setting cookies that also work inside a frame."""
        answer = RedirectResponse(root_path + self.path, SEE_OTHER, NO_STORE)
        for each in self.passes:
            set_cookie(request, answer, each.cookie, each.token, each.seconds, in_frames=True)
        return answer


def _date(seconds: int) -> str:
    return datetime.fromtimestamp(seconds, UTC).date().isoformat()


def arrival_of(document: Mapping[str, Any]) -> Arrival:
    """Rebuild an Arrival from its serialized form."""
    return Arrival(document["path"], tuple(Pass(**each) for each in document["passes"]))


class LaunchResolver:
    """A resolver from launches to homework or classes. It raises RequestError if a launch has no target."""

    def __init__(self, context: Context) -> None:
        self._context = context

    def is_empty(self, launch: Launch) -> bool:
        """Return whether no content has been chosen for the launched link yet."""
        return (
            content_of(launch, self._context.catalogue) is None
            and self._context.homework.known(launch.resource_link) is None
        )

    async def arrive(self, request: Request, launch: Launch) -> Arrival:
        """Return the launch's target: the live class, the homework for a student, or its results for a teacher."""
        registry, resource_link = self._context.homework, launch.resource_link
        content = content_of(launch, self._context.catalogue)
        if content is not None and content.is_class:
            return await self._join(request, launch, content)
        homework = registry.known(resource_link)
        if homework is None:
            self.check_not_deleted(launch)
            if content is None:
                raise RequestError("nothing_chosen", Launches.nothing_chosen(), where="launch", status=404)
            title = launch.link_title[:80] or content.title(self._context.catalogue)
            homework = await registry.at(resource_link, content.homework(title, self._context.catalogue))
        student = None if launch.teaches else await registry.admit(homework, launch.user, launch.person)
        await self._context.grade_sync.greet(homework, launch, student)
        return self.teach(homework, resource_link) if student is None else self._take(homework, student)

    def check_not_deleted(self, launch: Launch) -> None:
        """Raise HomeworkDeletedError if new homework for this link could replace the grades of deleted homework."""
        context = self._context
        deletion = context.homework.deleted_links.find(launch.resource_link)
        if deletion is not None:
            # An instructor who deleted the homework may start it again by opening the link.
            if deletion.expired or not launch.teaches:
                advice = Launches.add_new_link() if launch.teaches else Launches.ask_about_homework()
                raise HomeworkDeletedError(Launches.homework_deleted(_date(deletion.at)), advice)
            return
        # Earlier versions left no record. They deleted homework `class_days` after its due date at the earliest.
        content = content_of(launch, context.catalogue)
        due = content.due if content is not None else None
        if due is not None and time() >= due + context.settings.class_days * DAY_S:
            advice = Launches.choose_new_date() if launch.teaches else Launches.ask_about_homework()
            raise HomeworkDeletedError(Launches.homework_long_past(_date(due)), advice)

    def teach(self, homework: HomeworkSession, resource_link: ResourceLink) -> Arrival:
        """Return the results page, for a teacher of the course."""
        token, seconds = self._context.homework.teacher_token(resource_link)
        return Arrival(f"/homework/results#{homework.state.id}", (Pass(resource_link.cookie, token, seconds),))

    def _take(self, homework: HomeworkSession, student: Student) -> Arrival:
        token, seconds = self._context.homework.token(homework, student)
        state = homework.state
        path = f"/homework#{format_code(state.code)}"
        if len(state.scenarios) == 1:
            path = f"/lab?{urlencode({'homework': state.id, 'scenario': state.scenarios[0]})}"
        return Arrival(path, (Pass(homework_cookie(state.id), token, seconds),))

    async def _join(self, request: Request, launch: Launch, content: Content) -> Arrival:
        """Join the link's class. The first teacher to launch the link creates it."""
        classes, account = self._context.classes, Account(launch.user, launch.person)
        session = classes.at(launch.resource_link)
        if session is not None:
            joined = await classes.admit(session, account, "presenter" if launch.teaches else "learner")
        elif launch.teaches:
            joined = await self._open(request, launch, content, account)
        else:
            raise RequestError("no_class_yet", Launches.no_class_yet(), where="launch", status=404)
        self._context.grade_sync.greet_class(joined.session, launch)
        identity = joined.session.state.id
        path = f"/class#{quote(identity)}" if joined.member.presents else f"/lab?{urlencode({'class': identity})}"
        passes = [Pass(cookie_of(identity), *classes.token(joined.session, joined.member))]
        if launch.teaches:
            # This cookie also opens the course's earlier classes, whose own cookies expire before their grades do.
            passes.append(
                Pass(launch.resource_link.cookie, *self._context.homework.teacher_token(launch.resource_link))
            )
        return Arrival(path, tuple(passes))

    async def _open(self, request: Request, launch: Launch, content: Content, account: Account) -> Joined:
        classes = self._context.classes
        classes.check_space()
        scenario = content.scenarios[0] if content.scenarios else None
        room = await new_room(self._context, request, MoveClassRequest(lesson=content.lesson, scenario=scenario))
        title = launch.link_title or launch.course_title or content.title(self._context.catalogue)
        name = account.person.name[:40]
        return await classes.open(title[:80], name, room, *lesson_ids(room), launch.resource_link, account)
