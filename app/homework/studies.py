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

from app.classroom.capability import Capability, seal, unseal
from app.classroom.login_throttle import Guesses
from app.classroom.names import LONGEST_IDENTITY, distinct, new_code, read_code, read_identity, read_title
from app.classroom.place import Place, is_teacher, teacher_token
from app.classroom.retention import Retention
from app.errors import RequestError
from app.grading.people import Person
from app.homework.deleted_links import DeletedLinks, Deletion
from app.homework.study import PREFIX, Listener, Study
from app.homework.task import DAY_S, Student, Task
from app.journal import Journal, JournalError
from app.lessons import Lesson
from app.lessons.history import LessonHistory
from app.live.rooms import Rooms
from app.monitoring.logging_json import LOGGER
from app.persistence.room_log import read_only
from app.security import Signer
from app.settings import Settings
from app.texts import Errors, Legal

MOST: Final = 2_000
"""Homework that one server holds."""
TEACHER_S: Final = DAY_S // 2
"""How long a browser counts as that of somebody who teaches a course."""
LOOK_S: Final = 20.0
"""How often to check whether any homework is due."""


class Studies:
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
        self._studies: dict[str, Study] = {}
        self.retention = Retention(settings)
        self.deleted_links = DeletedLinks(journal)
        self._guesses = Guesses()
        self._placing = asyncio.Lock()
        self.listeners: list[Listener] = []
        """They hear of students of a course on a learning platform whose score may be better now."""

    @property
    def all(self) -> list[Study]:
        """Everything that was set, the newest first."""
        return sorted(self._studies.values(), key=lambda study: study.task.set, reverse=True)

    def find(self, identity: str) -> Study:
        """The homework of that id. Raises RequestError when there is none."""
        study = self._studies.get(identity)
        if study is None:
            raise RequestError("unknown_homework", Errors.no_such_homework(), where="homework", status=404)
        return study

    def look(self, typed: str, address: str) -> Study:
        """The homework of a code. Raises RequestError for a wrong one, and for too many of them."""
        self._guesses.check(address)
        code = read_code(typed)
        for study in self._studies.values():
            if study.task.code == code:
                return study
        self._guesses.count(address)
        says = Errors.no_such_homework_link()
        raise RequestError("unknown_code", says, where="code", status=404)

    async def set(self, settings: dict[str, Any], people: Sequence[Person]) -> Study:
        """Set homework. Raises RequestError when it cannot be kept."""
        if len(self._studies) >= MOST:
            says = Errors.homework_limit()
            raise RequestError("homework_limit", says, legal=Legal.most_homework(MOST), status=503)
        study = self._study(Task(secrets.token_hex(8)))
        title = read_title(settings.pop("title"))
        lesson = self._history.current(settings["lesson"])
        revision = await self._store(lesson) if lesson is not None else ""
        await study.log.write("set", code=self._free_code(), title=title, revision=revision, **settings)
        if people:
            await study.log.write("listed", people=[asdict(person) for person in people])
        self._studies[study.task.id] = study
        return study

    async def _store(self, lesson: Lesson) -> str:
        """Store the revision of a lesson, and return its ID. Raises RequestError if the journal cannot save it."""
        try:
            await self._journal.write(*self._history.records(lesson))
        except JournalError as error:
            raise read_only(error) from None
        return lesson.revision.id

    async def at(self, place: Place, settings: dict[str, Any]) -> Study:
        """The homework behind a link of a course. The first who follows the link sets it."""
        async with self._placing:
            known = self.known(place)
            return known if known is not None else await self.set({**settings, "place": asdict(place)}, [])

    def known(self, place: Place) -> Study | None:
        """The homework behind a link of a course, if somebody has followed it before."""
        return next((study for study in self._studies.values() if study.task.place == place), None)

    def restore(self) -> None:
        """Bring back all homework of the journal. The rooms come back by themselves, when somebody enters them."""
        for stream in self._journal.streams(PREFIX):
            task = Task(stream.removeprefix(PREFIX))
            try:
                for record in self._journal.read(stream):
                    task.apply(record.kind, record.data)
            except Exception:
                logging.getLogger(f"{LOGGER}.homework").exception("homework cannot be brought back")
                continue
            if task.code:
                study = self._studies[task.id] = self._study(task)
                for room in task.room_names:
                    self._rooms.attach(room, study)

    def expires_at(self, study: Study) -> int:
        """Return when the homework will be deleted, unless students work on it again."""
        return self.retention.expires_at(study.task.last_at)

    async def forget(self, study: Study, *, expired: bool = False) -> None:
        """Delete homework with everything that was done for it."""
        task = study.task
        if task.place is not None and (expired or any(each.has_sent_score for each in task.students.values())):
            await self.deleted_links.add(task.place, Deletion(int(self._clock()), expired))
        await study.forget()
        self._studies.pop(study.task.id, None)

    async def tidy(self) -> None:
        """Collect work that is due, and delete homework that has expired."""
        for study in self.all:
            with suppress(RequestError):
                await study.collect()
                if self._clock() >= self.expires_at(study):
                    await self.forget(study, expired=True)

    async def tidy_forever(self) -> None:
        """Tidy now and then."""
        while True:
            await self.tidy()
            await asyncio.sleep(LOOK_S)

    # Students.

    async def begin(self, study: Study, typed: str, sure: bool) -> Student:
        """Let a student begin who has said who they are.

        Raises RequestError if they are not on the class list and not `sure` of it, and for an identity that somebody
        else already uses.
        """
        task = study.task
        if task.place is not None:
            raise RequestError("opens_elsewhere", Errors.opens_in_course(), where="homework", status=403)
        _check_open(task)
        identity = read_identity(typed)
        listed = task.listed(identity)
        if task.class_list and listed is None and not sure:
            says = Errors.not_on_list(identity)
            raise RequestError("not_listed", says, where="identity", legal=Legal.identity_on_list(), status=409)
        if listed is not None:
            identity = task.identity_of(listed)
        self._check_space(task)
        async with study.lock:
            if task.taken_by(identity) is not None:
                says = Errors.identity_taken(identity)
                legal = Legal.personal_link()
                raise RequestError("identity_taken", says, where="identity", legal=legal, status=409)
            return await study.come(identity)

    async def admit(self, study: Study, account: str, person: Person) -> Student:
        """Let a student begin, or go on, whom the learning platform of the homework knows."""
        task = study.task
        async with study.lock:
            known = task.student_of(account)
            if known is not None:
                return known
            _check_open(task)
            self._check_space(task)
            taken = [student.identity for student in task.students.values()]
            identity = read_identity(distinct(person.name, taken, LONGEST_IDENTITY))
            return await study.come(identity, account=account, person=asdict(person))

    def teacher_token(self, place: Place) -> tuple[str, int]:
        """By which somebody is known who teaches the course of a place, and for how many seconds it holds."""
        return teacher_token(place, self._signer, int(self._clock()) + TEACHER_S), TEACHER_S

    def is_teacher(self, study: Study, token: str) -> bool:
        """Whether a token is that of somebody who teaches the course of this homework."""
        return is_teacher(study.task.place, token, self._signer, self._clock())

    def token(self, study: Study, student: Student) -> tuple[str, int]:
        """Return a student's token, for a cookie or a personal link, and the cookie's lifetime in seconds."""
        task = study.task
        # Every launch from a course sets the cookie again, so it need not add to each request for a whole year.
        seconds = self.retention.seconds if task.place is None else self._settings.class_days * DAY_S
        until = max(int(self._clock()), task.due or 0) + seconds
        capability = Capability(_scope(task), student.id, "student", until)
        return seal(capability, self._signer), until - int(self._clock())

    def student(self, study: Study, token: str) -> Student | None:
        """Return the student to whom a token belongs, or None if it is forged or the student was deleted."""
        # A token is valid for as long as the work exists, and the deletion date can move after it was issued.
        capability = unseal(token, _scope(study.task), self._signer, now=0)
        return study.task.students.get(capability.member) if capability is not None else None

    def _study(self, task: Task) -> Study:
        return Study(task, self._rooms, self._signer, self._journal, self._clock, self._history, self.listeners)

    def _check_space(self, task: Task) -> None:
        if len(task.students) >= self._settings.max_members:
            legal = Legal.most_students(self._settings.max_members)
            raise RequestError("class_full", Errors.homework_full(), legal=legal, status=503)

    def _free_code(self) -> str:
        taken = {study.task.code for study in self._studies.values()}
        while (code := new_code()) in taken:
            pass
        return code


def _check_open(task: Task) -> None:
    if not task.open:
        raise RequestError("homework_closed", Errors.homework_closed(), where="homework", status=403)


def _scope(task: Task) -> str:
    return f"homework {task.id}"
