"""All homework of the server: setting it, finding it, and bringing it back after a restart."""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import asdict
from time import time
from typing import Any, Final

from app.errors import RequestError
from app.grading.people import Person
from app.homework.deleted_links import DeletedLinks, Deletion
from app.homework.session import PREFIX, HomeworkSession, Listener
from app.homework.state import DAY_S, HomeworkState, Student
from app.journal import Journal, JournalError
from app.lessons import Lesson
from app.lessons.history import LessonHistory
from app.live.rooms import Rooms
from app.monitoring.logging_json import LOGGER
from app.persistence.room_log import read_only
from app.roster.login_throttle import LoginThrottle
from app.roster.names import MAX_IDENTITY_LENGTH, distinct, new_code, read_code, read_identity, read_title
from app.roster.resource_link import ResourceLink, is_teacher, teacher_token
from app.roster.retention import Retention
from app.roster.tokens import Capability, seal, unseal
from app.security import Signer
from app.settings import Settings
from app.texts import Errors, Legal

MAX_HOMEWORK: Final = 2_000
"""Homework that one server holds."""
TEACHER_S: Final = DAY_S // 2
"""How long a browser counts as that of somebody who teaches a course."""
LOOK_S: Final = 20.0
"""How often to check whether any homework is due."""


class HomeworkRegistry:
    """The homework by its ids."""

    def __init__(
        self,
        settings: Settings,
        rooms: Rooms,
        signer: Signer,
        journal: Journal,
        history: LessonHistory,
        clock: Callable[[], float] = time,
    ) -> None:
        self._settings = settings
        self._rooms = rooms
        self._signer = signer
        self._journal = journal
        self._history = history
        self._clock = clock
        self._sessions: dict[str, HomeworkSession] = {}
        self.retention = Retention(settings)
        self.deleted_links = DeletedLinks(journal)
        self._throttle = LoginThrottle()
        self._linking = asyncio.Lock()
        self.listeners: list[Listener] = []
        """They hear of students of a course on a learning platform whose score may be better now."""

    @property
    def all(self) -> list[HomeworkSession]:
        """Everything that was set, the newest first."""
        return sorted(self._sessions.values(), key=lambda homework: homework.state.set, reverse=True)

    def find(self, identity: str) -> HomeworkSession:
        """The homework of that id. Raises RequestError when there is none."""
        homework = self._sessions.get(identity)
        if homework is None:
            raise RequestError("unknown_homework", Errors.no_such_homework(), where="homework", status=404)
        return homework

    def look(self, typed: str, address: str) -> HomeworkSession:
        """The homework of a code. Raises RequestError for a wrong one, and for too many of them."""
        self._throttle.check(address)
        code = read_code(typed)
        for homework in self._sessions.values():
            if homework.state.code == code:
                return homework
        self._throttle.count(address)
        says = Errors.no_such_homework_link()
        raise RequestError("unknown_code", says, where="code", status=404)

    async def set(self, settings: dict[str, Any], people: Sequence[Person]) -> HomeworkSession:
        """Set homework. Raises RequestError when it cannot be kept."""
        if len(self._sessions) >= MAX_HOMEWORK:
            says = Errors.homework_limit()
            raise RequestError("homework_limit", says, legal=Legal.most_homework(MAX_HOMEWORK), status=503)
        homework = self._session(HomeworkState(secrets.token_hex(8)))
        title = read_title(settings.pop("title"))
        lesson = self._history.current(settings["lesson"])
        revision = await self._store(lesson) if lesson is not None else ""
        await homework.log.write("set", code=self._free_code(), title=title, revision=revision, **settings)
        if people:
            await homework.log.write("listed", people=[asdict(person) for person in people])
        self._sessions[homework.state.id] = homework
        return homework

    async def _store(self, lesson: Lesson) -> str:
        """Store the revision of a lesson, and return its ID. Raises RequestError if the journal cannot save it."""
        try:
            await self._journal.write(*self._history.records(lesson))
        except JournalError as error:
            raise read_only(error) from None
        return lesson.revision.id

    async def at(self, resource_link: ResourceLink, settings: dict[str, Any]) -> HomeworkSession:
        """The homework behind a link of a course. The first who follows the link sets it."""
        async with self._linking:
            known = self.known(resource_link)
            return known if known is not None else await self.set({**settings, "place": asdict(resource_link)}, [])

    def known(self, resource_link: ResourceLink) -> HomeworkSession | None:
        """The homework behind a link of a course, if somebody has followed it before."""
        return next(
            (homework for homework in self._sessions.values() if homework.state.resource_link == resource_link), None
        )

    def restore(self) -> None:
        """Bring back all homework of the journal. The rooms come back by themselves, when somebody enters them."""
        for stream in self._journal.streams(PREFIX):
            state = HomeworkState(stream.removeprefix(PREFIX))
            try:
                for record in self._journal.read(stream):
                    state.apply(record.kind, record.data)
            except Exception:
                logging.getLogger(f"{LOGGER}.homework").exception("homework cannot be brought back")
                continue
            if state.code:
                homework = self._sessions[state.id] = self._session(state)
                for room in state.room_names:
                    self._rooms.attach(room, homework)

    def expires_at(self, homework: HomeworkSession) -> int:
        """Return when the homework will be deleted, unless students work on it again."""
        return self.retention.expires_at(homework.state.last_active_at)

    async def forget(self, homework: HomeworkSession, *, expired: bool = False) -> None:
        """Delete homework with everything that was done for it."""
        state = homework.state
        if state.resource_link is not None and (
            expired or any(each.has_sent_score for each in state.students.values())
        ):
            await self.deleted_links.add(state.resource_link, Deletion(int(self._clock()), expired))
        await homework.forget()
        self._sessions.pop(homework.state.id, None)

    async def tidy(self) -> None:
        """Collect work that is due, and delete homework that has expired."""
        for homework in self.all:
            with suppress(RequestError):
                await homework.collect()
                if self._clock() >= self.expires_at(homework):
                    await self.forget(homework, expired=True)

    async def tidy_forever(self) -> None:
        """Tidy now and then."""
        while True:
            await self.tidy()
            await asyncio.sleep(LOOK_S)

    # Students.

    async def begin(self, homework: HomeworkSession, typed: str, sure: bool) -> Student:
        """Let a student begin who has said who they are.

        Raises RequestError if they are not on the class list and not `sure` of it, and for an identity that somebody
        else already uses.
        """
        state = homework.state
        if state.resource_link is not None:
            raise RequestError("opens_elsewhere", Errors.opens_in_course(), where="homework", status=403)
        _check_open(state)
        identity = read_identity(typed)
        listed = state.listed(identity)
        if state.class_list and listed is None and not sure:
            says = Errors.not_on_list(identity)
            raise RequestError("not_listed", says, where="identity", legal=Legal.identity_on_list(), status=409)
        if listed is not None:
            identity = state.identity_of(listed)
        self._check_space(state)
        async with homework.lock:
            if state.taken_by(identity) is not None:
                says = Errors.identity_taken(identity)
                legal = Legal.personal_link()
                raise RequestError("identity_taken", says, where="identity", legal=legal, status=409)
            return await homework.enrol(identity)

    async def admit(self, homework: HomeworkSession, account: str, person: Person) -> Student:
        """Let a student begin, or go on, whom the learning platform of the homework knows."""
        state = homework.state
        async with homework.lock:
            known = state.student_of(account)
            if known is not None:
                return known
            _check_open(state)
            self._check_space(state)
            taken = [student.identity for student in state.students.values()]
            identity = read_identity(distinct(person.name, taken, MAX_IDENTITY_LENGTH))
            return await homework.enrol(identity, account=account, person=asdict(person))

    def teacher_token(self, resource_link: ResourceLink) -> tuple[str, int]:
        """By which somebody is known who teaches the course of a place, and for how many seconds it holds."""
        return teacher_token(resource_link, self._signer, int(self._clock()) + TEACHER_S), TEACHER_S

    def is_teacher(self, homework: HomeworkSession, token: str) -> bool:
        """Whether a token is that of somebody who teaches the course of this homework."""
        return is_teacher(homework.state.resource_link, token, self._signer, self._clock())

    def token(self, homework: HomeworkSession, student: Student) -> tuple[str, int]:
        """Return a student's token, for a cookie or a personal link, and the cookie's lifetime in seconds."""
        state = homework.state
        # Every launch from a course sets the cookie again, so it need not add to each request for a whole year.
        seconds = self.retention.seconds if state.resource_link is None else self._settings.class_days * DAY_S
        until = max(int(self._clock()), state.due or 0) + seconds
        capability = Capability(_scope(state), student.id, "student", until)
        return seal(capability, self._signer), until - int(self._clock())

    def student(self, homework: HomeworkSession, token: str) -> Student | None:
        """Return the student to whom a token belongs, or None if it is forged or the student was deleted."""
        # A token is valid for as long as the work exists, and the deletion date can move after it was issued.
        capability = unseal(token, _scope(homework.state), self._signer, now=0)
        return homework.state.students.get(capability.member) if capability is not None else None

    def _session(self, state: HomeworkState) -> HomeworkSession:
        return HomeworkSession(
            state, self._rooms, self._signer, self._journal, self._clock, self._history, self.listeners
        )

    def _check_space(self, state: HomeworkState) -> None:
        if len(state.students) >= self._settings.max_members:
            legal = Legal.most_students(self._settings.max_members)
            raise RequestError("class_full", Errors.homework_full(), legal=legal, status=503)

    def _free_code(self) -> str:
        taken = {homework.state.code for homework in self._sessions.values()}
        while (code := new_code()) in taken:
            pass
        return code


def _check_open(state: HomeworkState) -> None:
    if not state.open:
        raise RequestError("homework_closed", Errors.homework_closed(), where="homework", status=403)


def _scope(state: HomeworkState) -> str:
    return f"homework {state.id}"
