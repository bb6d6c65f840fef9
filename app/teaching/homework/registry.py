"""The registry of all homework assignments: creation, enrolment and deletion."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from dataclasses import asdict, replace
from time import time
from typing import Any, Final, cast

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.settings import Settings
from app.common.texts import Errors, Legal
from app.lab.live.rooms import Rooms
from app.learning.lessons import Lesson
from app.learning.lessons.history import LessonHistory
from app.storage import Journal
from app.storage.writing import durably
from app.teaching.grading.exercises import exercises_for
from app.teaching.homework.deleted_links import DeletedLinks, LinkDeletion
from app.teaching.homework.records import ExerciseFields, HomeworkSet, StudentRenamed
from app.teaching.homework.session import HomeworkSession, Listener
from app.teaching.homework.state import HomeworkState, HomeworkStudent
from app.teaching.roster.names import MAX_IDENTITY_LENGTH, printable, read_identity, read_title
from app.teaching.roster.texts import RosterErrors
from app.teaching.roster_files.people import Person
from app.teaching.sessions.registry import Registry

MAX_HOMEWORK: Final = 2_000
"""The maximum number of assignments on one server."""


class HomeworkRegistry(Registry[HomeworkSession]):
    """The server's homework assignments by ID."""

    KIND = "homework"
    TIDY_S = 20.0

    def __init__(
        self,
        settings: Settings,
        rooms: Rooms,
        signer: Signer,
        journal: Journal,
        history: LessonHistory,
        clock: Callable[[], float] = time,
    ) -> None:
        super().__init__(settings, rooms, signer, journal, clock)
        self._history = history
        self.deleted_links = DeletedLinks(journal)
        self.listeners: list[Listener] = []
        """Callbacks for when a student has points that are not handed in."""

    @property
    def all(self) -> list[HomeworkSession]:
        """All assignments, newest first."""
        return sorted(self._sessions.values(), key=lambda homework: homework.state.set, reverse=True)

    async def set(self, settings: dict[str, Any], lesson: Lesson) -> HomeworkSession:
        """Create an assignment, with the lesson's current revision. Without `scenarios`, it has all of them.

        `settings` has fields of `HomeworkSet`. Raises RequestError if the limit is reached or the journal cannot be
        written.
        """
        if len(self._sessions) >= MAX_HOMEWORK:
            says = Errors.homework_limit()
            raise RequestError("homework_limit", says, legal=Legal.most_homework(MAX_HOMEWORK), status=503)
        homework = self._new_session(secrets.token_hex(8))
        title = read_title(settings["title"])
        await durably(self._journal.write(*self._history.records(lesson)))
        scenarios = [each for each in lesson.scenarios if each.id in settings["scenarios"] or not settings["scenarios"]]
        exercises = exercises_for(scenarios, self._history.catalogue)
        await homework.log.write(
            replace(
                HomeworkSet(code=self._free_code(), **{**settings, "lesson": lesson.id}),
                title=title,
                revision=lesson.revision.id,
                scenarios=[each.id for each in scenarios],
                exercises=[cast("ExerciseFields", asdict(each)) for each in exercises],
            )
        )
        self._sessions[homework.state.id] = homework
        return homework

    async def forget(self, homework: HomeworkSession) -> None:
        """Delete an assignment and all student work."""
        state, expired = homework.state, self._clock() >= self.expires_at(homework)
        if state.resource_link is not None and (
            expired or any(each.has_sent_score for each in state.students.values())
        ):
            await self.deleted_links.add(state.resource_link, LinkDeletion(at=int(self._clock()), expired=expired))
        await homework.forget()
        self._sessions.pop(homework.state.id, None)

    async def _tidy(self, session: HomeworkSession) -> None:
        session.announce_unsubmitted_points()

    # Students

    async def begin(self, homework: HomeworkSession, typed: str, sure: bool) -> HomeworkStudent:
        """Enrol a student under the identity that they typed or picked.

        Raises RequestError if the identity is taken, or if it is not on the roster and the student is not `sure`.
        """
        async with homework.lock:
            identity, picked = _choose_identity(homework.state, typed, sure)
            if len(homework.state.students) >= self.settings.max_members:
                legal = Legal.most_students(self.settings.max_members)
                raise RequestError("class_full", Errors.homework_full(), legal=legal, status=503)
            return await homework.enrol(identity, picked=picked)

    async def rename(self, homework: HomeworkSession, student: HomeworkStudent, typed: str, sure: bool) -> None:
        """Move a student and their work to another identity, and free the old one. Raises RequestError as `begin`.

        The work moves along, so that first answers still count. Submitted traces contain the identity, so it cannot
        change after a submission. Nor can it after an answer to a problem, or the old name could begin again.
        """
        async with homework.lock, homework.lock_of(student):
            if student.handed_in is not None:
                raise RequestError("identity_fixed", Errors.identity_fixed(), where="homework", status=409)
            if student.problem_answers:
                raise RequestError("identity_fixed", RosterErrors.name_is_graded(), where="homework", status=409)
            identity, picked = _choose_identity(homework.state, typed, sure, student)
            if identity != student.identity:
                await homework.log.write(StudentRenamed(member=student.id, identity=identity, picked=picked))

    async def admit(self, homework: HomeworkSession, account: str, person: Person) -> HomeworkStudent:
        """Return a course's student, enrolling them if necessary. The course checks the dates and the limit."""
        state = homework.state
        async with homework.lock:
            known = state.student_of(account)
            if known is not None:
                return known
            identity = read_identity(state.roster.unique_identity(person.name, MAX_IDENTITY_LENGTH))
            return await homework.enrol(identity, account=account, person=person)

    def token(self, homework: HomeworkSession, student: HomeworkStudent) -> tuple[str, int]:
        """Return a student's token, for a cookie or a personal link, and the cookie's lifetime in seconds."""
        until_due = max(0, (homework.state.settings.due or 0) - int(self._clock()))
        return self._seal(homework, student.id, "student", until_due + self.retention.seconds)

    def student(self, homework: HomeworkSession, token: str) -> HomeworkStudent | None:
        """Return the student to whom a token belongs, or None if it is forged or the student was deleted."""
        # A token is valid for as long as the work exists, and the deletion date can move after it was issued.
        return homework.state.students.get(self._unseal(homework, token, now=0))

    def _new_session(self, identity: str) -> HomeworkSession:
        state = HomeworkState(identity)
        return HomeworkSession(
            state, self._rooms, self._signer, self._journal, self._clock, self._history, self.listeners
        )

    def _is_complete(self, session: HomeworkSession) -> bool:
        return bool(session.state.code)

    def _unknown_id(self) -> RequestError:
        return RequestError("unknown_homework", Errors.no_such_homework(), where="homework", status=404)

    def _unknown_code(self) -> RequestError:
        return RequestError("unknown_code", Errors.no_such_homework_link(), where="code", status=404)


def _choose_identity(
    state: HomeworkState, typed: str, sure: bool, student: HomeworkStudent | None = None
) -> tuple[str, str | None]:
    """Return the identity to sign into traces, and its entry's ID. `student` may choose their own identity again."""
    if state.resource_link is not None or not state.admits_by_name:
        raise RequestError("opens_elsewhere", Errors.opens_in_course(), where="homework", status=403)
    if not state.settings.open:
        raise RequestError("homework_closed", Errors.homework_closed(), where="homework", status=403)
    roster = state.roster
    entry = roster.pick_by_identifier(typed) if state.identifiers else roster.pick(typed, state.asks)
    if entry is None:
        identity = read_identity(typed)
        roster.check_dropped(identity, None if state.identifiers else state.asks)
        if state.identifiers:
            roster.check_ambiguous(identity, state.identifiers)
            if sure:
                roster.check_unlisted(identity)
        elif state.asks == "name" and not sure:
            roster.check_namesake(identity)
    else:
        # The student sees their identity, so it has no identifier other than the one that they entered.
        identity = printable(entry.value(state.asks) if state.asks != "name" or entry.proof else entry.public_label)
    if roster.listed and entry is None and not sure:
        says = Errors.not_on_list(identity)
        raise RequestError("not_listed", says, where="identity", legal=Legal.identity_on_list(), status=409)
    holder = state.holder_of(identity, entry)
    if holder is None:
        return roster.unique_identity(identity, MAX_IDENTITY_LENGTH), entry.id if entry is not None else None
    if student is not None and holder == student.id:
        return student.identity, roster.members[holder].picked
    says = Errors.identity_taken(read_identity(typed) if state.identifiers else identity)
    raise RequestError("identity_taken", says, where="identity", legal=Legal.personal_link(), status=409)
