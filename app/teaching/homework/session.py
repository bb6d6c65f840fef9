"""A running homework assignment: its students' rooms, and the collection of their work."""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Final

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.texts import Errors, Legal
from app.common.wire.browser import AnyBrowserFrame
from app.common.wire.lectures import Seat
from app.common.wire.server import Question, ServerFrame
from app.lab.live.commands import WATCHER_FRAMES
from app.lab.live.own_work import entries_of_private_room, own_points, tested_rules
from app.lab.live.questions import add_earlier_answers
from app.lab.live.recording import sign
from app.lab.live.room import Admitted, Room
from app.lab.live.rooms import Rooms
from app.lab.live.viewer import Viewer
from app.learning.lessons import Catalogue, Lesson, Scenario
from app.learning.lessons.history import LessonHistory
from app.learning.lessons.revision import LAST_UNNAMED_EDITION
from app.learning.practice.attempt_store import AttemptStore
from app.storage import Journal, Record
from app.teaching.auth.sign_out import SignOutTexts, expel
from app.teaching.auth.tokens import member_of, seat_key
from app.teaching.event_log.log import EventLog
from app.teaching.homework.inbox import Inbox, SubmittedTrace, counting
from app.teaching.homework.records import (
    HOMEWORK_STREAM,
    AnswerLocked,
    CollectedAtDueDate,
    CollectedOnClosing,
    CollectingLateWork,
    ExtensionCollected,
    ExtensionNoted,
    GoalsChanged,
    HandedIn,
    HintsOpened,
    HomeworkReopened,
    PointsEarned,
    ProblemAnswered,
    RoomBegun,
    RuleTried,
    StudentActed,
    StudentCame,
)
from app.teaching.homework.state import DAY_S, HomeworkState, HomeworkStudent
from app.teaching.roster_files.people import Person
from app.teaching.sessions.records import person_fields
from raft_core.sim.timeline import Branch

MAX_ROOMS: Final = 12
"""The maximum number of runs per student and scenario. All of them are submitted."""
MAX_FILES: Final = 100
"""The maximum number of traces that a student uploads. One file may have several for each scenario."""
LATE_DELAY_S: Final = 60
"""The time after which late work is collected. It limits how often a student's rooms are recorded."""
LOST: Final = ("unknown_room", "room_damaged")
"""The error codes of rooms that are permanently lost. Their earlier submissions are kept."""

Listener = Callable[["HomeworkSession", HomeworkStudent], None]


@asynccontextmanager
async def borrow_room(rooms: Rooms, seat: Seat) -> AsyncIterator[Room | None]:
    """Load a student's room for as long as it is needed. Yield None if it is lost. Raises RequestError."""
    was_awake, room = rooms.is_awake(seat.room), None
    try:
        await rooms.wake(seat.room, seat.key, over_limit=True)
        room = rooms.find(seat.room)
    except RequestError as error:
        if error.code not in LOST:
            raise
    yield room
    if room is not None and not was_awake and not room.viewers:
        rooms.close(room, "idle", Errors.room_closed_after_viewing())


class HomeworkSession:
    """The `RoomOwner` of an assignment's rooms. Each student works alone and controls their own rooms.

    `lock` serializes enrolment, so that two students cannot get the same identity.
    """

    def __init__(
        self,
        state: HomeworkState,
        rooms: Rooms,
        signer: Signer,
        journal: Journal,
        clock: Callable[[], float],
        history: LessonHistory,
        listeners: Sequence[Listener] = (),
    ) -> None:
        """Create a session. `listeners` are called when a student has points that are not handed in."""
        self.state = state
        self.log = EventLog(state, journal, clock, HOMEWORK_STREAM)
        self.inbox = Inbox(state.id, journal)
        self.attempts = AttemptStore(journal, f"{HOMEWORK_STREAM.prefix}{state.id}", self._save_answer)
        self.is_deleted = False
        self._rooms = rooms
        self._signer = signer
        self._clock = clock
        self._history = history
        self.lock = asyncio.Lock()
        self._listeners = listeners
        self._points: dict[str, int] = {}
        self._locks: dict[str, asyncio.Lock] = {}
        self._collecting = asyncio.Lock()
        self._loaded_at = int(clock())
        self._has_announced = False

    def now(self) -> int:
        """Return the current Unix time."""
        return int(self._clock())

    def revisions(self) -> list[Lesson]:
        """Return the revisions of the lesson whose work counts: only the one that the homework was set with.

        If the homework names none, return all that have its scenarios, the most likely first.
        """
        state = self.state
        found = self._history.candidates(state.lesson, state.revision, state.set, LAST_UNNAMED_EDITION)
        return [each for each in found if {scenario.id for scenario in each.scenarios}.issuperset(state.scenarios)]

    @property
    def catalogue(self) -> Catalogue:
        """A catalogue that contains only the homework's lesson, as it was when the homework was set."""
        return Catalogue(tuple(self.revisions()[:1]))

    def check_released(self) -> None:
        """Raise RequestError if the homework opens later. Students may have begun it before it was postponed."""
        if self.state.settings.is_scheduled:
            raise RequestError("homework_closed", Errors.homework_postponed(), where="homework", status=403)

    def find(self, identity: str) -> HomeworkStudent:
        """Return the student with this ID. Raises RequestError if there is none."""
        student = self.state.students.get(identity)
        if student is None:
            raise RequestError("unknown_member", Errors.no_such_student(), where="member", status=404)
        return student

    async def enrol(
        self, identity: str, *, picked: str | None = None, account: str = "", person: Person | None = None
    ) -> HomeworkStudent:
        """Enrol a student, with the roster entry that they have picked, or with an account and its person."""
        member = secrets.token_hex(6)
        came = StudentCame(member=member, identity=identity)
        await self.log.write(
            replace(came, account=account, person=person_fields(person)) if person else replace(came, picked=picked)
        )
        return self.state.students[member]

    # Rooms

    def seat(self, student: HomeworkStudent, room: str) -> Seat:
        """Return a room's ID with the student's key to it."""
        return Seat(
            room=room, key=seat_key(self.state.id, room, student.id, self._signer, self.state.key_version(student.id))
        )

    async def seat_of(
        self, student: HomeworkStudent, scenario: str, anew: bool, open_room: Callable[[], Awaitable[Room]]
    ) -> Seat:
        """Return the student's room for a scenario. Open a new one if there is none, or if `anew` is set."""
        if scenario not in self.state.scenarios:
            legal = list(self.state.scenarios)
            raise RequestError("unknown_scenario", Errors.not_in_homework(), legal=legal, status=404)
        async with self.lock_of(student):
            known = student.attempts[scenario].rooms if scenario in student.attempts else []
            if known and not anew and self._rooms.has(known[-1]):
                return self.seat(student, known[-1])
            if len(known) >= MAX_ROOMS:
                says = Errors.scenario_started_often(MAX_ROOMS)
                raise RequestError("rooms_limit", says, legal=Legal.last_run(), status=409)
            room = await open_room()
            self._rooms.attach(room.id, self)
            await self._rooms.keep(room)
            await self.log.write(RoomBegun(member=student.id, scenario=scenario, room=room.id, has_tries=True))
        return self.seat(student, room.id)

    def disconnect(self, member: str) -> None:
        """Close the connections of a student whose key version has changed."""
        for _, room in self.state.students[member].rooms:
            if self._rooms.is_awake(room):
                expel(self._rooms.find(room), member, SignOutTexts.signed_out())

    @property
    def rounds(self) -> list[Scenario]:
        """The assigned scenarios in which a rule is broken and repaired."""
        scenarios = (each for lesson in self.revisions()[:1] for each in lesson.scenarios)
        return [each for each in scenarios if each.is_round and each.id in self.state.scenarios]

    async def note_hints(self, student: HomeworkStudent, scenario: str, step: str, opened: int) -> None:
        """Record how many hints a student has opened in a step. Steps outside a round that has begun are ignored."""
        steps = {each.id: each for found in self.rounds if found.id == scenario for each in found.steps}
        if step in steps and scenario in student.attempts and self.state.is_open_for(student, self.now()):
            opened = min(opened, len(steps[step].hints) + bool(steps[step].solution))
            if opened > student.attempts[scenario].hints.get(step, 0):
                await self.log.write(HintsOpened(member=student.id, scenario=scenario, step=step, opened=opened))

    # The RoomOwner interface

    def admit(self, room: str, key: str) -> Admitted | None:
        """Admit the room's student with full control, or return None for any other key."""
        owner = self.state.room_owners.get(room)
        if owner is None or member_of(key, self.state.id, room, self._signer, self.state.key_version) != owner[0].id:
            return None
        return Admitted(owner[0].id, "control")

    def handle_frame(self, room: Room, viewer: Viewer, frame: AnyBrowserFrame) -> Awaitable[ServerFrame] | None:
        """Record that the student has unsubmitted work. The room itself handles the frame."""
        student = self.state.students.get(viewer.member or "")
        if student is None or isinstance(frame, WATCHER_FRAMES):
            return None
        self.check_released()
        self._share_progress(room)
        # Not every action needs a record: one a day, and the first after a start, keep `acted_at` accurate enough.
        if not student.has_unsubmitted_work or student.acted_at < max(self._loaded_at, self._clock() - DAY_S):
            self.log.note(StudentActed(member=student.id))
        return None

    def asked(self, room: Room, question: Question) -> None:
        """Do nothing, because the room itself records the student's answers."""

    def room_changed(self, room: Room) -> None:
        """Record the student's progress, and notify the listeners of new points."""
        owner = self.state.room_owners.get(room.id)
        if owner is None or room.guide is None:
            return
        student, scenario = owner
        attempt = student.attempts[scenario]
        self._share_progress(room)
        for question, rule in tested_rules(room):
            if rule not in attempt.rules.get(question, ()):
                self.log.note(RuleTried(member=student.id, scenario=scenario, question=question, rule=rule))
        points, before = own_points(room.guide, room.branch, None), self._points.get(room.id)
        self._points[room.id] = max(points, before or 0)
        if before is not None and points > before and not student.has_unsubmitted_work:
            # The clock can earn points after a hand-in, without any action of the student.
            self.log.note(StudentActed(member=student.id))
        if points > (before or 0):
            if student.has_unsubmitted_work and not student.has_unsubmitted_points:
                self.log.note(PointsEarned(member=student.id))
            self.announce(student)

    def _share_progress(self, room: Room) -> None:
        """Record a room's goals, answers and shown outcomes, and tell them to the student's other loaded rooms."""
        guide, owner = room.guide, self.state.room_owners.get(room.id)
        if guide is None or owner is None or guide.visited.skipping is not None:
            return
        student, scenario = owner
        attempt, visited, goals = student.attempts[scenario], guide.visited, len(guide.scenario.goals)
        met, shown = attempt.met_goals | visited.earned_goals({}), frozenset(guide.shown_outcomes())
        skipped = visited.skipped_goals() - met
        is_known = skipped <= attempt.skipped_goals and shown <= attempt.shown_outcomes
        if not is_known or met != attempt.met_goals or goals != attempt.goals:
            self.log.note(
                GoalsChanged(
                    member=student.id,
                    scenario=scenario,
                    met=len(met),
                    goals=goals,
                    met_goals=sorted(met),
                    skipped_goals=sorted(skipped),
                    shown_outcomes=sorted(shown),
                )
            )
        for question, choice in guide.own_locked_answers().items():
            if question not in attempt.locked_answers:
                self.log.note(AnswerLocked(member=student.id, scenario=scenario, question=question, choice=choice))
        for name in filter(self._rooms.is_awake, attempt.rooms):
            add_earlier_answers(self._rooms.find(name), attempt.shown_outcomes, attempt.locked_answers)

    def branch_author(self, room: str, branch: Branch) -> tuple[str, int | None]:
        """Return the identity of the room's student. No part of the run is a presenter's work."""
        owner = self.state.room_owners.get(room)
        return (owner[0].identity if owner is not None else ""), None

    def keeps(self, room: Room) -> bool:
        """Return False: an empty room may be unloaded, and is replayed when its student returns."""
        return False

    # Submissions

    async def hand_in(self, student: HomeworkStudent, at: int | None = None) -> None:
        """Submit all of a student's work so far. Raises RequestError if it cannot be saved."""
        async with self.lock_of(student):
            points = {room: self._points[room] for _, room in student.rooms if room in self._points}
            recordings, missing = await self._record(student, at)
            await self.inbox.add(student.id, recordings)
            await self.log.write(HandedIn(member=student.id, time=at, missing=missing))
            if any(self._points[room] > before for room, before in points.items()):
                self.log.note(StudentActed(member=student.id))
                self.log.note(PointsEarned(member=student.id))
                self.announce(student)

    def submitted(self, student: HomeworkStudent) -> list[SubmittedTrace]:
        """Return the traces that a student has handed in, without the versions that no longer matter."""
        return counting(self.inbox.read(student.id), partial(self.state.days_late, student))

    async def hand_in_files(self, student: HomeworkStudent, texts: Sequence[str]) -> None:
        """Submit uploaded recordings."""
        async with self.lock_of(student):
            if student.files + len(texts) > MAX_FILES:
                says = Errors.too_many_files()
                raise RequestError("files_limit", says, legal=Legal.most_recordings(MAX_FILES), status=409)
            now = int(self._clock())
            files = [
                SubmittedTrace(name=f"file-{student.files + at}", text=text, at=now, is_file=True)
                for at, text in enumerate(texts, 1)
            ]
            await self.inbox.add(student.id, files)
            await self.log.write(HandedIn(member=student.id, files=len(files)))

    async def _save_answer(self, member: str, records: Sequence[Record]) -> None:
        """Store an answer to a generated problem, atomically with the record that makes its grade outdated."""
        if self.is_deleted:
            raise RequestError("unknown_homework", Errors.no_such_homework(), where="homework", status=404)
        await self.log.commit(*records, self.log.record(ProblemAnswered(member=member)))
        if (student := self.state.students.get(member)) is not None:
            self.announce(student)

    def announce_unsubmitted_points(self) -> None:
        """Notify the listeners, once after a restart, of points that the last process may not have handled."""
        if not self._has_announced:
            self._has_announced = True
            for student in self.state.students.values():
                if student.has_unsubmitted_points:
                    self.announce(student)

    async def collect(self, extended: Iterable[str] = ()) -> bool:
        """Collect work that was not handed in, once at the due date and once at closing. Return whether it was time.

        The `extended` members are left out until their extension ends or is removed, and their work is collected then.
        Late work is collected soon after it is done.
        """
        state = self.state
        async with self._collecting:
            await self._note_new_dates(extended)
            due, closed_at = state.settings.due, state.closed_at
            is_closing = closed_at is not None and not state.collected_on_closing
            is_due = due is not None and state.collected_due is None and self._clock() >= due
            if closed_at is not None and is_closing:
                # If the due date came first and is still to be collected, the work is not late.
                at = min(due, closed_at) if due is not None and state.collected_due is None else closed_at
                if not await self._hand_in_all(at, closed_at):
                    return True
                await self.log.write(CollectedOnClosing())
            # Rooms stay usable after closing, but that work does not count.
            if is_due and (closed_at is not None or await self._hand_in_all(due, due)):
                await self.log.write(CollectedAtDueDate(due=due))
            ended = [each for each in state.uncollected_extensions if self._clock() >= (state.extension(each) or 0)]
            for member in ended:
                await self._collect_extension(member)
            return await self._collect_late_work() or is_closing or is_due or bool(ended)

    async def _collect_late_work(self) -> bool:
        """Hand in work that was done after the due date, and return whether there was any."""
        state, now, has_found = self.state, self.now(), False
        if state.collects_late_from is None or state.collected_due is None or not state.settings.open:
            return False
        for student in [each for each in state.students.values() if each.has_unsubmitted_work and each.attempts]:
            days = state.days_late(student, student.acted_at)
            if days and state.collects_late_from <= student.acted_at <= now - LATE_DELAY_S:
                # A delay, such as a restart, must not cost the student another day.
                last_moment = (state.due_for(student) or 0) + days * DAY_S
                # If one room cannot be loaded now, the others are still collected.
                with suppress(RequestError):
                    await self.hand_in(student, min(now, last_moment))
                    has_found = True
        return has_found

    async def _note_new_dates(self, extended: Iterable[str]) -> None:
        """Record that work has to be collected again, because a course has changed a date."""
        state, settings = self.state, self.state.settings
        if settings.due is not None and self.now() >= settings.due and state.collects_late_from is None:
            await self.log.write(CollectingLateWork())
        if state.collected_due not in (None, settings.due):
            await self.log.write(CollectedAtDueDate(due=None))
        if (settings.open or settings.is_scheduled) and (state.collected_on_closing or not state.collects_on_closing):
            await self.log.write(HomeworkReopened())
        for member in {*extended, *state.noted_extensions}:
            if (ends := state.extension(member)) != state.noted_extensions.get(member):
                await self.log.write(ExtensionNoted(member=member, due=ends))

    async def _collect_extension(self, member: str) -> None:
        state = self.state
        student, ends, closed_at = state.students.get(member), state.extension(member), state.closed_at
        if student is None:
            return
        at = ends if ends is not None else state.collected_at
        was_collected_on_closing = ends is not None and closed_at is not None and closed_at >= ends
        if at is not None and (student.has_unsubmitted_work or student.missing) and not was_collected_on_closing:
            await self.hand_in(student, at)
        await self.log.write(ExtensionCollected(member=member))

    async def _hand_in_all(self, at: int | None, until: int | None) -> bool:
        """Hand in all new work, except under an extension beyond `until`, and return whether it could all be saved."""
        is_complete = True
        for student in list(self.state.students.values()):
            ends = self.state.extension(student.id) or 0
            has_more_time = until is not None and ends > until
            if (student.has_unsubmitted_work or student.missing) and not has_more_time:
                try:
                    await self.hand_in(student, at and max(at, ends))
                except RequestError:
                    # If one room cannot be loaded now, the others are still collected.
                    is_complete = False
        return is_complete

    async def recordings(self, student: HomeworkStudent) -> list[SubmittedTrace]:
        """Return the signed traces that would be graded if the student handed in now.

        Work keeps the date at which it was handed in, and what was done after the homework closed is left out.
        """
        state, now = self.state, self.now()
        earlier = [each for each in self.submitted(student) if not each.is_file]
        if earlier and not state.is_open_for(student, now):
            return earlier
        current, _ = await self._record(student, now)
        days, names = state.days_late(student, now), {each.name for each in current}
        on_time = [each for each in earlier if state.days_late(student, each.at) < days and each.name not in names]
        return on_time + current

    async def _record(self, student: HomeworkStudent, at: int | None) -> tuple[list[SubmittedTrace], list[str]]:
        """Return the traces of a student's rooms, and the scenarios of the rooms that could not be recorded."""
        now = at if at is not None else int(self._clock())
        found = [(scenario, await self._recordings_in(student, room, now)) for scenario, room in student.rooms]
        missing = [scenario for scenario, recordings in found if not recordings]
        return [each for _, recordings in found for each in recordings], missing

    async def _recordings_in(self, student: HomeworkStudent, name: str, now: int) -> list[SubmittedTrace]:
        """Record the branch of a room with the most points, and others that add a goal.

        Return nothing if the room or its lesson is lost. A trace without its answers must not replace an earlier one.
        """
        found, days = [], self.state.days_late(student, now)
        async with self.loaded(student, name) as room:
            if room is None or room.guide is None:
                return []
            self._share_progress(room)
            for entry in entries_of_private_room(room, None):
                header = replace(room.header(entry.branch), participant=student.identity, created=now)
                trace = await room.trace(entry.branch, header, entry.extras, room.give_way)
                late = f"-late{days}" if days else ""
                stem = f"{room.lesson_name.partition('/')[2]}-{room.id[:6]}-{entry.branch.id}{late}"
                found.append(SubmittedTrace(name=stem, text=sign(trace, self._signer), at=now))
                await asyncio.sleep(0)
        return found

    def loaded(self, student: HomeworkStudent, name: str) -> AbstractAsyncContextManager[Room | None]:
        """Load a student's room for as long as it is needed, as `borrow_room` does."""
        return borrow_room(self._rooms, self.seat(student, name))

    # Deletion

    async def forget_student(self, student: HomeworkStudent, *, by_student: bool = False) -> None:
        """Delete a student's identity, rooms and submissions.

        The roster keeps its entry. Work that is deleted `by_student` leaves a note for the instructor.
        """
        async with self.lock_of(student):
            fingerprints = self.state.fingerprints(student.id) if by_student and student.has_work else []
            await self._forget_rooms([student])
            await self.inbox.forget(student.id)
            await self.attempts.forget(student.id)
            await self.log.forget_member(student.id, fingerprints)

    async def forget(self) -> None:
        """Delete the assignment's rooms, submissions and records."""
        students = list(self.state.students.values())
        await self._forget_rooms(students)
        for student in students:
            await self.inbox.forget(student.id)
        await self.attempts.forget_all()
        await self.log.forget()
        self.is_deleted = True

    async def _forget_rooms(self, students: Sequence[HomeworkStudent]) -> None:
        for student in students:
            for _, name in student.rooms:
                with suppress(RequestError):
                    await self._rooms.wake(name, self.seat(student, name).key, over_limit=True)
                    await self._rooms.forget(self._rooms.find(name))
                self._rooms.detach(name)

    def announce(self, student: HomeworkStudent) -> None:
        """Notify the listeners that a student may have points that are not handed in."""
        for listener in self._listeners:
            listener(self, student)

    def lock_of(self, student: HomeworkStudent) -> asyncio.Lock:
        """Return the lock that serializes a student's requests."""
        return self._locks.setdefault(student.id, asyncio.Lock())
