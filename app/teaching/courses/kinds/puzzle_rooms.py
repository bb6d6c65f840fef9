"""The students' rooms for one puzzle assignment, and the collection of their work."""

from __future__ import annotations

import asyncio
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import replace
from typing import Final

from app.common.errors import RequestError
from app.common.settings import DAY_S
from app.common.wire.browser import AnyBrowserFrame
from app.common.wire.lectures import Seat
from app.common.wire.server import Question, ServerFrame
from app.lab.live.commands import WATCHER_FRAMES
from app.lab.live.puzzles import best_branch, is_solved
from app.lab.live.room import Admitted, Room
from app.lab.live.viewer import Viewer
from app.storage.writing import copy_stream, durably
from app.teaching.auth.sign_out import SignOutTexts, expel
from app.teaching.auth.tokens import member_of, seat_key
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.kind import Services
from app.teaching.courses.kinds.puzzle_records import (
    PUZZLE_STREAM,
    TRACE_STREAM,
    ExplanationMarked,
    NothingHandedIn,
    PuzzleBegun,
    PuzzleHandedIn,
    PuzzleRecord,
    PuzzleTrace,
    PuzzleWork,
    PuzzleWorkedOn,
)
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import digest_of
from app.teaching.homework.session import LATE_DELAY_S, LOST, borrow_room
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.sim.timeline import Branch

UNDATED_DELAY_S: Final = 3_600
"""The time after which work is collected for a platform's link without dates. It allows for writing the explanation."""


class PuzzleRooms:
    """The `RoomOwner` of a puzzle's rooms, one for each student. Its coroutines raise RequestError.

    Students are given by their IDs. Never take the course's lock while holding a student's.
    """

    def __init__(self, services: Services, course: Course, assignment: Assignment) -> None:
        """Read the students' work. Raises JournalError."""
        self._services = services
        self._course = course
        self._assignment = assignment
        self._rooms = services.rooms
        self._journal = services.journal
        self._locks = defaultdict[str, asyncio.Lock](asyncio.Lock)
        self._students_by_room: dict[str, str] = {}
        self._actions = Counter[str]()
        self._newly_solved: set[str] = set()
        self.work: dict[str, PuzzleWork] = {}
        for stream, records in self._journal.read_streams(self._stream("")).items():
            for record in PUZZLE_STREAM.read_all(records):
                self._apply(stream.rpartition(":")[2], record)

    # Rooms

    @property
    def is_begun(self) -> bool:
        """Whether a student has a room, or is getting one."""
        return any(work.begun is not None or self._locks[student].locked() for student, work in self.work.items())

    async def enter(self, student: str, open_room: Callable[[str], Awaitable[Room]], *, anew: bool) -> Seat:
        """Return a student's room. If they have none, or with `anew`, call `open_room` with their variation."""
        if anew:
            self._check_open(student)
            await self.collect_if_solved(student)
        if student not in self.work or self.work[student].begun is None:
            # The puzzle can be replaced until somebody has work, and that change holds the course's lock.
            async with self._course.lock:
                self._check_open(student)
                self.work.setdefault(student, PuzzleWork())
        async with self._locks[student]:
            earlier = self._find(student).begun
            if earlier is not None and not anew and await self._load(self._seat(student, earlier.room)):
                return self._seat(student, earlier.room)
            self._check_open(student)
            # Reading a handout runs its start, unless that is cached.
            puzzle = await asyncio.to_thread(read_puzzle, self._assignment.options["puzzle"])
            room = await open_room(puzzle.script_for(student))
            await self._rooms.keep(room)
            await self._write(student, PuzzleBegun(room=room.id, variation=student))
            if earlier is not None:
                await self._delete_room(earlier.room)
            return self._seat(student, room.id)

    def disconnect(self, student: str) -> None:
        """Close the connections of a student who was signed out."""
        begun = self.work[student].begun if student in self.work else None
        if begun is not None and self._rooms.is_awake(begun.room):
            expel(self._rooms.find(begun.room), student, SignOutTexts.signed_out())

    def detach(self) -> None:
        """Leave the rooms without an owner, so that they refuse the students' keys."""
        for room in self._students_by_room:
            self._rooms.detach(room)

    async def _load(self, seat: Seat) -> bool:
        """Load a room, and return False if it is lost."""
        try:
            await self._rooms.wake(seat.room, seat.key)
        except RequestError as error:
            if error.code not in LOST:
                raise
        return self._rooms.is_awake(seat.room)

    def _seat(self, student: str, room: str) -> Seat:
        key = seat_key(self._assignment.id, room, student, self._services.signer, self._key_version(student))
        return Seat(room=room, key=key)

    def _key_version(self, student: str) -> str:
        entry = self._course.students.get(student)
        return "dropped" if entry is None or entry.dropped else str(entry.generation)

    # The RoomOwner interface

    def admit(self, room: str, key: str) -> Admitted | None:
        """Admit the room's student with full control, or return None for any other key."""
        student = member_of(key, self._assignment.id, room, self._services.signer, self._key_version)
        return Admitted(student, "control") if student and student == self._students_by_room.get(room) else None

    def handle_frame(self, room: Room, viewer: Viewer, frame: AnyBrowserFrame) -> Awaitable[ServerFrame] | None:
        """Record that the student has unsubmitted work. The room itself handles the frame."""
        if not isinstance(frame, WATCHER_FRAMES) and (student := self._students_by_room.get(room.id)) is not None:
            if not self._assignment.is_visible(self._now()):
                raise _not_open()
            self._note_work(student)
        return None

    def asked(self, room: Room, question: Question) -> None:
        """Do nothing, because a puzzle has no questions."""

    def room_changed(self, room: Room) -> None:
        """Record that the goal was reached. The clock can do that after a hand-in, without any action."""
        student = self._students_by_room.get(room.id)
        if student in self.work and self.work[student].first_solved is None and is_solved(room):
            self._note_work(student)
            if not self._assignment.options["explain"] and self._is_open(student):
                self._newly_solved.add(student)

    def branch_author(self, room: str, branch: Branch) -> tuple[str, int | None]:
        """Return the ID of the room's student. No part of the run is a presenter's work."""
        return self._students_by_room.get(room, ""), None

    def keeps(self, room: Room) -> bool:
        """Return False: an empty room may be unloaded, and is replayed when its student returns."""
        return False

    # Hand-ins

    async def hand_in(self, student: str) -> None:
        """Hand in a student's best run, at their request."""
        self._check_open(student)
        await self._hand_in(student, self._now())

    async def collect(self) -> bool:
        """Hand in the work that is due by now, and return whether there was any."""
        has_found = False
        for student in list(self.work):
            if (at := self._collection_time(student)) is not None:
                # If one room cannot be loaded now, the others are still collected.
                with suppress(RequestError):
                    await self._hand_in(student, at)
                    has_found = True
        return has_found

    async def collect_if_solved(self, student: str) -> None:
        """Hand in a student's new work if it is solved, because their room is about to be replaced."""
        if self.is_collectable(student):
            await self._hand_in(student, self._collection_time(student) or self._now(), only_solved=True)

    def is_collectable(self, student: str) -> bool:
        """Return whether a student has new work that can't cost points, as replacing a less late explanation can."""
        work = self.work.get(student)
        if work is None or work.unsubmitted_since is None:
            return False
        counted, kept = work.counted, self._assignment.lateness(student).kept
        is_complete = counted is not None and counted.is_solved and counted.has_notes
        return counted is None or not is_complete or kept(work.unsubmitted_since) >= kept(counted.at)

    def traces(self, student: str) -> dict[str, str]:
        """Return the stored traces of a student's hand-ins by ID. Raises JournalError."""
        records = self._journal.read(self._stream(student, TRACE_STREAM.prefix))
        return {each.of: each.text for each in TRACE_STREAM.read_all(records)}

    async def current_trace(self, student: str) -> str | None:
        """Return the trace that a student would hand in now, or None if they have no room."""
        begun = self.work[student].begun if student in self.work else None
        recorded = await self._record(student, begun, self._now()) if begun is not None else None
        return recorded[1] if recorded is not None else None

    async def mark(self, student: str, mark: ExplanationMarked) -> None:
        """Store the mark of one of a student's hand-ins."""
        async with self._locks[student]:
            if all(each.id != mark.of for each in self._find(student).hand_ins):
                raise _no_work()
            await self._write(student, mark)

    def _collection_time(self, student: str) -> int | None:
        """Return the time at which a student's new work counts as handed in, or None if it isn't collected yet."""
        since = self.work[student].unsubmitted_since if student in self.work else None
        if since is None or not self.is_collectable(student):
            return None
        assignment, now = self._assignment, self._now()
        due, closes = assignment.due_for(student), assignment.closes_for(student)
        days_late = assignment.lateness(student).days_late(since)
        # A delay, such as a restart, must not cost the student another day.
        ends = [each for each in (closes, due and due + days_late * DAY_S) if each is not None and each <= now]
        if ends:
            return max(since, min(ends))
        is_undated_link = self._course.platform and due is None and closes is None
        has_waited = (days_late and now >= since + LATE_DELAY_S) or (is_undated_link and now >= since + UNDATED_DELAY_S)
        return now if has_waited or student in self._newly_solved else None

    async def _hand_in(self, student: str, at: int, *, only_solved: bool = False) -> None:
        async with self._locks[student]:
            work, actions = self._find(student), self._actions[student]
            recorded = await self._record(student, work.begun, at) if work.begun is not None else None
            new, text = recorded or (None, "")
            if only_solved and (new is None or not new.is_solved):
                return
            if new is None or not work.gains_from(new):
                if work.unsubmitted_since is not None:
                    await self._write(student, NothingHandedIn())
            else:
                await self._store_trace(student, PuzzleTrace(of=new.id, text=text))
                await self._write(student, new)
            self._newly_solved.discard(student)
            if self._actions[student] != actions:
                self._note_work(student)

    async def _record(self, student: str, begun: PuzzleBegun, at: int) -> tuple[PuzzleHandedIn, str] | None:
        """Return the record and the trace of a room's best run, or None if the room is lost."""
        async with borrow_room(self._rooms, self._seat(student, begun.room)) as room:
            if room is None:
                return None
            # An action that has arrived may still be running.
            async with room.writing(tick=True):
                branch, solved, session = best_branch(room), is_solved(room), room.session
                notes = [(each.position, each.note) for each in session.notebook.on(branch)]
                identity = digest_of(repr([begun.variation, solved, session.timeline.recorded(branch), notes]))
                text = await room.trace(branch, replace(room.header(branch), created=at), None, room.give_way)
        record = PuzzleHandedIn(at=at, id=identity, variation=begun.variation, is_solved=solved, has_notes=bool(notes))
        return record, text

    async def _store_trace(self, student: str, trace: PuzzleTrace) -> None:
        """Store a trace, and delete those that no longer count. Its hand-in isn't stored yet."""
        work, stream = self.work[student], self._stream(student, TRACE_STREAM.prefix)
        needed = {each.id for each in (work.counted, work.first_solved) if each is not None} - {trace.of}
        stored = self._journal.read(stream)
        kept = [each for each in stored if (known := PuzzleTrace.match(each)) is None or known.of in needed]
        await durably(self._journal.replace(stream, *kept, trace.to_record(stream)))

    def _note_work(self, student: str) -> None:
        """Record that a student has new work, unless the assignment is closed. Rooms stay usable then."""
        self._actions[student] += 1
        if self.work[student].unsubmitted_since is None and self._is_open(student):
            record = PuzzleWorkedOn(at=self._now())
            self._apply(student, record)
            self._journal.write_soon(record.to_record(self._stream(student)))

    # Deletion

    async def copy(self, source: str, target: str) -> None:
        """Replace a student's work with another's, whose room they take over."""
        await self.delete(target)
        async with self._locks[source], self._locks[target]:
            await durably(self._journal.flush())
            for prefix in (TRACE_STREAM.prefix, PUZZLE_STREAM.prefix):
                await copy_stream(self._journal, self._stream(source, prefix), self._stream(target, prefix))
            for record in PUZZLE_STREAM.read_all(self._journal.read(self._stream(target))):
                self._apply(target, record)

    async def delete(self, student: str) -> None:
        """Delete a student's room, hand-ins and marks. Their records go last, so that a failure can be repaired."""
        async with self._locks[student]:
            if (work := self.work.get(student)) is None:
                return
            others = (each.begun for other, each in self.work.items() if other != student)
            # During a merge, two students have the same room.
            if work.begun is not None and work.begun not in others:
                await self._delete_room(work.begun.room)
            for prefix in (TRACE_STREAM.prefix, PUZZLE_STREAM.prefix):
                await durably(self._journal.forget(self._stream(student, prefix)))
            del self.work[student]
            self._newly_solved.discard(student)

    async def _delete_room(self, room: str) -> None:
        self._students_by_room.pop(room, None)
        await durably(self._rooms.delete(room))

    # Records

    async def _write(self, student: str, record: PuzzleRecord) -> None:
        record = replace(record, at=record.at or self._now())
        await durably(self._journal.write(record.to_record(self._stream(student))))
        self._apply(student, record)

    def _apply(self, student: str, record: PuzzleRecord) -> None:
        work = self.work.setdefault(student, PuzzleWork())
        if isinstance(record, PuzzleBegun):
            if work.begun is not None:
                self._students_by_room.pop(work.begun.room, None)
                self._rooms.detach(work.begun.room)
            self._students_by_room[record.room] = student
            self._rooms.attach(record.room, self)
        work.apply(record)

    def _find(self, student: str) -> PuzzleWork:
        if student not in self.work:
            raise _no_work()
        return self.work[student]

    def _is_open(self, student: str) -> bool:
        return self._assignment.state_for(student, self._now()) == "open"

    def _check_open(self, student: str) -> None:
        self._course.find_student(student)
        self._course.find_assignment(self._assignment.id)
        if not self._is_open(student):
            raise _not_open()

    def _now(self) -> int:
        return int(self._services.clock())

    def _stream(self, student: str, prefix: str = PUZZLE_STREAM.prefix) -> str:
        return f"{prefix}{self._course.id}:{self._assignment.id}:{student}"


def _not_open() -> RequestError:
    return RequestError("assignment_closed", CourseErrors.not_open(), where="assignment", status=403)


def _no_work() -> RequestError:
    return RequestError("no_work", CourseErrors.no_puzzle_work(), where="student", status=409)
