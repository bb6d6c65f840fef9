"""A lecture as an assignment."""

from __future__ import annotations

import secrets
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Final
from weakref import WeakKeyDictionary

from app.common.errors import RequestError
from app.common.texts import Errors
from app.common.wire.course.assignments import AssignmentState
from app.lab.live.room import Room
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.kind import Marks, Services
from app.teaching.courses.kinds.replayed import marks_by_student
from app.teaching.courses.kinds.session_kind import SessionKind
from app.teaching.courses.kinds.settings import check_unchanged, check_weights, find_lesson, read_options
from app.teaching.courses.options import LectureOptions
from app.teaching.courses.ownership import STAFF_ACCOUNT, staff_account
from app.teaching.courses.records import LecturePresented
from app.teaching.courses.texts import CourseErrors
from app.teaching.grading.formats.dashboard import MARKS, REPORT, Graded, GradeRequest
from app.teaching.grading.weights import LECTURE_WEIGHTS
from app.teaching.lectures import gradebook
from app.teaching.lectures.forgetting import forget_member
from app.teaching.lectures.registry import Account, Joined, LectureRegistry
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member
from app.teaching.roster_files.people import Person

WEIGHTS: Final = ("asked_only", "goals", "questions", "participation", "total")
IDLE_S: Final = 600
"""The time without activity after which a lecture is graded, even if its presenter has neither ended nor left it."""
REHEARSAL_S: Final = 3 * 3_600
"""The age from which a lecture with closed votes, no students and no presenter counts as a rehearsal."""


class LectureKind(SessionKind[LectureSession]):
    """The session is opened when the lecture is first presented, so a whole term can be planned in advance.

    Grading replays the lecture, which would slow it down while it runs. It waits until the lecture ends or pauses.
    """

    name = "lecture"
    batch_size = None

    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._last_seen: WeakKeyDictionary[LectureSession, object] = WeakKeyDictionary()
        self._process = secrets.token_hex(4)

    @property
    def registry(self) -> LectureRegistry:
        """The server's lectures."""
        return self.services.lectures

    async def configure(self, course: Course, assignment: Assignment, previous: Assignment | None) -> None:
        """Check the settings. The lesson can be changed until the lecture starts."""
        options = read_options(assignment, LectureOptions)
        check_weights(assignment.weights, WEIGHTS)
        assignment.options = {"lesson": None, "scenario": None} | options.model_dump(exclude_defaults=True)
        catalogue = self.services.material.catalogue(course.material_course)
        known = previous.options.get("next_scenarios", ()) if previous is not None else ()
        for lesson, _, scenario in (each.partition("/") for each in options.next_scenarios if each not in known):
            find_lesson(catalogue, lesson, [scenario])
        if previous is None:
            assignment.weights = {**LECTURE_WEIGHTS, **assignment.weights}
        if previous is not None and self._held(course, previous) is not None:
            check_unchanged(assignment, previous, "lesson", "scenario")
        elif options.lesson is not None or options.scenario is not None:
            scenarios = [options.scenario] if options.scenario is not None else []
            find_lesson(catalogue, options.lesson or "", scenarios)

    async def act_on_dates(self, course: Course, assignment: Assignment) -> bool:
        """Return whether the lecture has changed, paused or ended since the last call."""
        session = self.session(assignment)
        if session is None:
            return False
        state, before = session.state, self._last_seen.get(session)
        votes = sum(len(poll.votes) for each in state.rounds for poll in each.polls.values())
        is_busy = self.is_busy(course, assignment)
        self._last_seen[session] = (self._progress(session), votes, session.seen_at, len(state.roster.members), is_busy)
        return self._last_seen[session] != before

    def announce_change(self, assignment: Assignment) -> None:
        """Send the new title to the members of a running lecture."""
        if (session := self.session(assignment)) is not None:
            session.subscribers.mark_all_changed()

    def disconnect(self, assignment: Assignment, person: Staff | Student) -> None:
        """Close the connections of a student or a staff member."""
        super().disconnect(assignment, person)
        if isinstance(person, Staff) and (session := self.session(assignment)) is not None:
            for member in session.state.present_members:
                if member.account.startswith(f"{STAFF_ACCOUNT}{person.id} "):
                    session.disconnect(member.id)

    def state(self, course: Course, assignment: Assignment, student: str | None, now: float) -> AssignmentState:
        """Return the state of the lecture, which does not depend on dates."""
        session = self._held(course, assignment)
        return "scheduled" if session is None else "closed" if session.state.ended else "open"

    def is_overdue(self, course: Course, assignment: Assignment, student: str, now: float) -> bool:
        """Return whether the lecture has ended."""
        return self.state(course, assignment, student, now) == "closed"

    def is_busy(self, course: Course, assignment: Assignment) -> bool:
        """Return whether a presenter is connected."""
        session = self.session(assignment)
        if session is None or session.state.ended or self.services.clock() - session.seen_at >= IDLE_S:
            return False
        return any(each.presents and session.subscribers.count(each.id) for each in session.state.members.values())

    def version(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Return the progress of the lecture and of the student's members. All attendees are graded.

        A private room stores work before it notifies the lecture, and the server may crash in between. So a lecture
        that has not ended is graded again after a restart.
        """
        session = self.session(assignment)
        members = self.groups(session, assignment, [student]).get(student) if session is not None else None
        if session is None or not members:
            return None
        state = session.state
        version = f"{members} {sorted(assignment.weights.items())} {self._progress(session)}"
        polls = [poll for each in state.rounds for poll in each.polls.values()]
        votes = [poll.votes[member] for poll in polls for member in members if member in poll.votes]
        if state.ended:
            # An answer that was being saved at the end counts. Stored grades contain this text, so a change to it
            # would grade them again, with the work that earlier releases allowed in private rooms after the end.
            return f"{version} {sum(not vote.alone for vote in votes)}"
        standings = [standing for member in members if (standing := state.members[member].standing) is not None]
        return f"{version} {len(votes)} {[(each.goal_points, len(each.answers)) for each in standings]} {self._process}"

    def may_change_scores(self, assignment: Assignment, updated: Assignment, student: str) -> bool:
        """Return whether the weights differ. A lecture has no late work."""
        return updated.weights != assignment.weights

    def has_started(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether the student has joined the lecture."""
        return self.member(assignment, student) is not None

    def possible(self, course: Course, assignment: Assignment) -> float | None:
        """Return the `total` weight until the lecture ends. Then the maximum depends on what the class was asked."""
        session = self._held(course, assignment)
        return _scaling(assignment)[1] if session is None or not session.state.ended else None

    async def grade(self, course: Course, assignment: Assignment, students: Sequence[str]) -> Mapping[str, Marks]:
        """Replay the students' votes and private rooms."""
        return marks_by_student(*await self._replay_marks(assignment, students), _scaling(assignment)[1])

    async def grade_lesson(self, assignment: Assignment, lesson: str, students: Sequence[str]) -> Mapping[str, Marks]:
        """Return the part of the attendees' marks that they earned in one lesson. Raises RequestError."""
        if lesson not in self.lessons(assignment):
            raise RequestError("unknown_lesson", CourseErrors.no_such_lesson_taught(), where="lessons", status=422)
        return marks_by_student(*await self._replay_marks(assignment, students), _scaling(assignment)[1], lesson)

    def lessons(self, assignment: Assignment) -> dict[str, str]:
        """Return the titles of the lessons that were taught, by ID."""
        session, history = self.session(assignment), self.services.library.history
        taught = {each.lesson: each for each in session.state.rounds if each.lesson} if session is not None else {}
        return {name: (history.find(name, each.revision) or each).title for name, each in taught.items()}

    async def report(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Replay a student's work, and return one report for all lessons of the lecture."""
        session = self.registry.find(assignment.target)
        groups = self.groups(session, assignment, [student])
        points, total = _scaling(assignment)
        wanted = GradeRequest(REPORT, names=True, points=points, total=total)
        return (await self._replay(session, wanted, groups)).content.decode() or None

    async def open(self, course: Course, assignment: Assignment, student: str) -> str:
        """Admit a student, and return the path of the lab."""
        await self.admit(course, assignment, student)
        return f"/lab?class={assignment.target}"

    def member(self, assignment: Assignment, student: str) -> Member | None:
        """Return the member as whom a student takes part, if they have been admitted."""
        session = self.session(assignment)
        members = self.members(session, assignment, student) if session is not None else []
        return session.state.members[members[0]] if session is not None and members else None

    async def admit(self, course: Course, assignment: Assignment, student: str) -> Joined:
        """Add a student to the running lecture, unless they are in it. Raises RequestError."""
        session = self._held(course, assignment)
        if session is None:
            raise RequestError("lecture_not_started", CourseErrors.lecture_not_started(), status=409)
        if session.state.ended:
            raise RequestError("class_over", Errors.class_over(), where="class", status=410)
        if (member := self.member(assignment, student)) is not None:
            return Joined(session, member, is_new=False)
        return await self.registry.admit(session, Account(student, self.person(course, student)), "learner")

    async def present(
        self, course: Course, assignment: Assignment, staff: Staff, new_room: Callable[[], Awaitable[Room]]
    ) -> LectureSession:
        """Return the lecture's session, opening it in a `new_room` if it was not held yet. Raises RequestError."""
        async with course.lock:
            session = self._held(course, course.find_assignment(assignment.id))
            if session is None:
                await self.delete(course, assignment)
                self.registry.check_space()
                room = await new_room()
                session = (await self.registry.open(assignment.title, staff.name, room, course.id)).session
                target = session.state.id
                await course.log.write(
                    LecturePresented(assignment=assignment.id, target=target, revision=room.revision)
                )
                self.load(course)
        return session

    def presenter(self, session: LectureSession, staff: Staff) -> Member | None:
        """Return the member as whom staff present. Each has their own, so that revoking one invalidates their keys."""
        if not staff.id:
            return session.state.presenter
        return self.registry.admit_staff(session, Account(staff_account(staff), Person(staff.name)))

    async def delete_work(self, course: Course, assignment: Assignment, student: str) -> None:
        """Delete a student's members, including any that the presenter removed."""
        session = self.session(assignment)
        if session is not None:
            earlier = assignment.members.get(student, ())
            for member in list(session.state.members.values()):
                if member.account == student or member.id in earlier:
                    await forget_member(session, member, by_student=True)

    def _held(self, course: Course, assignment: Assignment) -> LectureSession | None:
        """Return the lecture's session, unless it was a rehearsal: no student joined, and it has ended or was left.

        The questions of a rehearsal must not count against the students who come to the real lecture.
        """
        session = self.session(assignment)
        if (
            session is None
            or course.is_implicit
            or any(each.role != "owner" for each in session.state.members.values())
        ):
            return session
        state = session.state
        has_votes = any(poll.closed for each in state.rounds for poll in each.polls.values())
        is_old = self.services.clock() - state.opened >= REHEARSAL_S
        return None if state.ended or (has_votes and is_old and not self.is_busy(course, assignment)) else session

    def _progress(self, session: LectureSession) -> str:
        state = session.state
        if state.ended:
            return "ended"
        polls = [poll for each in state.rounds for poll in each.polls.values()]
        return f"{len(state.rounds)} {sum(poll.closed + (poll.came_true is not None) for poll in polls)}"

    async def _replay_marks(self, assignment: Assignment, students: Sequence[str]) -> tuple[Graded, dict[str, str]]:
        """Return the grader's marks, and the students by the names that it uses."""
        session = self.registry.find(assignment.target)
        groups = self.groups(session, assignment, students)
        names = {session.state.members[members[0]].pseudonym: student for student, members in groups.items()}
        wanted = GradeRequest(MARKS, names=True, points=_scaling(assignment)[0], use_saved=False)
        return await self._replay(session, wanted, groups), names

    async def _replay(
        self, session: LectureSession, wanted: GradeRequest, groups: Mapping[str, Sequence[str]]
    ) -> Graded:
        services, history = self.services, self.services.library.history
        return await gradebook.grades(session, services.signer, services.workers, history, wanted, [*groups.values()])


def _scaling(assignment: Assignment) -> tuple[Mapping[str, float | None], float | None]:
    """Return the weights of each lesson, and the total to which all lessons together are scaled."""
    if assignment.options.get("total_per_lesson"):
        return assignment.weights, None
    # The grader would scale each lesson to the total, however few of the questions it had.
    return {**assignment.weights, "total": None}, assignment.weights.get("total")
