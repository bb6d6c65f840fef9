"""The subscribers to a lecture's updates. Presenters receive the dashboard, and other members a smaller stream."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable
from time import monotonic
from typing import Final

from app.common.languages import ENGLISH, Words
from app.common.wire.lectures import (
    Head,
    LectureCall,
    LectureChanges,
    LectureLesson,
    LectureOver,
    LectureView,
    Me,
    Presence,
    Row,
    Split,
    View,
)
from app.lab.live.room import Room
from app.lab.live.viewer import Stalled
from app.teaching.event_log.log import EventLog
from app.teaching.lectures import documents
from app.teaching.lectures.live_lecture import LiveLecture
from app.teaching.lectures.records import LectureRecord
from app.teaching.lectures.snapshot import LectureSnapshot, snapshot_of
from app.teaching.lectures.standing import progress_of
from app.teaching.lectures.state import Member, Private

BEAT_S: Final = 0.25
"""Changes are sent at most this often."""
CLOCK_S: Final = 1.0
"""The interval at which the dashboard receives the time of running rooms."""
NEEDS_S: Final = 5.0
"""The interval for checking which students need help, which can change without any event."""
VIEW_S: Final = 0.1
"""The presenter's view is sent at most this often."""
MAX_UNSENT: Final = 32
"""A watcher with more unsent frames gets the whole state again instead."""


class Watcher:
    """One connection to the lecture, with its queue of frames and the last `me` document that it was sent."""

    def __init__(self, member: str, presents: bool, words: Words = ENGLISH) -> None:
        self.member = member
        self.words = words
        self.presents = presents
        self.me: Me | None = None
        self.is_over = False
        self._texts: deque[str] = deque()
        self._view: str | None = None
        self._wake = asyncio.Event()

    @property
    def is_behind(self) -> bool:
        """Whether the queue is long enough that resending the whole state is cheaper."""
        return len(self._texts) > MAX_UNSENT

    def begin(self, text: str) -> None:
        """Replace the queue with one frame."""
        self._texts.clear()
        self._view = None
        self.send(text)

    def send(self, text: str) -> None:
        """Queue a frame."""
        self._texts.append(text)
        self._wake.set()

    def show(self, text: str) -> None:
        """Queue the presenter's view, replacing an unsent one."""
        self._view = text
        self._wake.set()

    def end(self, last: LectureOver) -> None:
        """Replace the queue with the final frame."""
        self.begin(last.model_copy(update={"says": self.words(last.says)}).encode())
        self.is_over = True

    async def run(self, send: Callable[[str], Awaitable[None]], stall_s: float) -> None:
        """Send queued frames until the final one. Raises Stalled if a send takes longer than `stall_s`."""
        while True:
            await self._wake.wait()
            self._wake.clear()
            while self._texts or self._view is not None:
                text = self._texts.popleft() if self._texts else self._view
                if not self._texts and text is self._view:
                    self._view = None
                try:
                    async with asyncio.timeout(stall_s):
                        await send(text or "")
                except TimeoutError:
                    raise Stalled from None
            if self.is_over:
                return


class Subscribers:
    """All watchers of a lecture. Changes are batched and sent at a fixed interval."""

    def __init__(self, live: LiveLecture, log: EventLog[LectureRecord]) -> None:
        self._live = live
        self._log = log
        self._watchers: set[Watcher] = set()
        self._rooms: set[str] = set()
        self._members: set[str] = set()
        self._all = False
        self._beating: asyncio.Task[None] | None = None
        self._showing: asyncio.Task[None] | None = None
        self._clock_at = self._needs_at = 0.0
        # The last values sent, for computing changes.
        self._head: Head | None = None
        self._lesson: LectureLesson | None = None
        self._presence: Presence | None = None
        self._splits: dict[bool, dict[str, Split]] = {True: {}, False: {}}
        self._rows: dict[str, Row] = {}
        self._view: View | None = None

    def __len__(self) -> int:
        return len(self._watchers)

    def count(self, member: str) -> int:
        """Return the number of a member's connections."""
        return sum(watcher.member == member for watcher in self._watchers)

    def enter(self, member: Member, words: Words = ENGLISH) -> Watcher:
        """Add a watcher, whose first frame is the complete lecture document."""
        watcher = Watcher(member.id, member.presents, words)
        self._begin(watcher, snapshot_of(self._live))
        self._watchers.add(watcher)
        self.mark_all_changed()
        return watcher

    def leave(self, watcher: Watcher) -> None:
        """Remove a watcher."""
        self._watchers.discard(watcher)

    def mark_changed(self, member: str) -> None:
        """Schedule an update of a member's documents."""
        self._members.add(member)
        self._beat()

    def mark_room_changed(self, room: Room) -> None:
        """Schedule an update of the documents that depend on a room."""
        self._rooms.add(room.id)
        if not room.viewers:
            # The room may be unloaded before the next update.
            for member in self._live.state.students:
                if member.own is not None and member.own.room == room.id:
                    self.note_progress(member, member.own)
        self._beat()

    def mark_all_changed(self) -> None:
        """Schedule an update of all documents."""
        self._all = True
        self._beat()

    def show(self) -> None:
        """Schedule sending the presenter's view."""
        if self._showing is None:
            self._showing = asyncio.create_task(self._show(), name="view of a lecture")

    def call(self, member: str | None = None) -> None:
        """Call back everyone who explores alone, or only the student who gets control."""
        text = LectureCall(control=member is not None).encode()
        for watcher in self._watchers:
            if not watcher.presents and not watcher.is_over and member in (None, watcher.member):
                watcher.send(text)

    def end(self, last: LectureOver, member: str | None = None) -> None:
        """Disconnect one member's watchers, or all watchers, with a final frame."""
        for watcher in self._watchers:
            if member is None or watcher.member == member:
                watcher.end(last)

    # Periodic updates

    def _beat(self) -> None:
        if self._beating is None:
            self._beating = asyncio.create_task(self._run(), name="beat of a lecture")

    async def _run(self) -> None:
        """Send changes periodically, until there are no watchers and no pending changes."""
        try:
            while self._watchers or self._rooms or self._members or self._all:
                await asyncio.sleep(BEAT_S)
                self._look_at_clocks()
                if self._rooms or self._members or self._all:
                    self._tell()
        finally:
            self._beating = None

    def _look_at_clocks(self) -> None:
        now = monotonic()
        if now - self._clock_at >= CLOCK_S:
            self._clock_at = now
            self._rooms |= {room.id for room in self._live.all_rooms() if room.clock.playing}
        if now - self._needs_at >= NEEDS_S:
            self._needs_at = now
            self._members |= {student.id for student in self._live.state.students}

    def _tell(self) -> None:
        live, state = self._live, self._live.state
        rooms, members, everything = self._rooms, self._members, self._all
        self._rooms, self._members, self._all = set(), set(), False
        if state.round.room in rooms or state.round.shown_room in rooms:
            everything = True
        owners = {member.own.room: member for member in state.students if member.own is not None}
        for name in rooms:
            if (owner := owners.get(name)) is not None:
                self.note_progress(owner, owner.own)
                members.add(owner.id)
        if not self._watchers:
            return
        snapshot = snapshot_of(live)
        changed = self._changed(snapshot)
        shared = {presents: self._frame(changed, snapshot, presents, members, everything) for presents in (True, False)}
        texts = {presents: frame.encode() for presents, frame in shared.items() if frame is not None}
        for watcher in self._watchers:
            if watcher.is_over:
                continue
            if watcher.is_behind:
                self._begin(watcher, snapshot)
                continue
            if watcher.presents in texts:
                watcher.send(texts[watcher.presents])
            if everything or watcher.member in members:
                self._tell_me(watcher, snapshot)

    def note_progress(self, member: Member, private: Private | None) -> None:
        """Record a student's progress in a private room, unless that is their current one and nothing has changed."""
        if private is None or (room := self._live.known_room(private.room)) is None:
            return
        progress = progress_of(room, private)
        if private is not member.own or member.standing != progress:
            self._log.note(progress.to_record(member.id, room.id))

    def _changed(self, snapshot: LectureSnapshot) -> LectureChanges:
        head, lesson, presence = documents.head(snapshot), documents.lesson(snapshot), documents.presence(snapshot)
        changes = LectureChanges(
            head=head if head != self._head else None,
            lesson=lesson if lesson != self._lesson else None,
            presence=presence if presence != self._presence else None,
        )
        self._head, self._lesson, self._presence = head, lesson, presence
        return changes

    def _frame(
        self, changed: LectureChanges, snapshot: LectureSnapshot, presents: bool, members: set[str], everything: bool
    ) -> LectureChanges | None:
        """Return the changes for presenters or for other members, or None if there are none."""
        splits = documents.splits(snapshot, presents)
        fresh = [split for name, split in splits.items() if self._splits[presents].get(name) != split]
        hidden = [name for name in self._splits[presents] if name not in splits]
        self._splits[presents] = splits
        rows, gone = self._news_of_rows(snapshot, members, everything) if presents else ([], [])
        lesson = documents.lesson_for(changed.lesson, presents) if changed.lesson is not None else None
        news = {"lesson": lesson, "splits": fresh, "rows": rows, "gone": gone, "hidden": hidden}
        frame = changed.model_copy(update={name: part or None for name, part in news.items()})
        return frame if frame != LectureChanges() else None

    def _news_of_rows(
        self, snapshot: LectureSnapshot, members: set[str], everything: bool
    ) -> tuple[list[Row], list[str]]:
        students = snapshot.live.state.students
        rows = {
            student.id: documents.row(snapshot, student)
            if everything or student.id in members or student.id not in self._rows
            else self._rows[student.id]
            for student in students
        }
        before, self._rows = self._rows, rows
        return [row for name, row in rows.items() if before.get(name) != row], [n for n in before if n not in rows]

    def _tell_me(self, watcher: Watcher, snapshot: LectureSnapshot) -> None:
        member = self._live.member(watcher.member)
        me = documents.me(snapshot, member) if member is not None else None
        if member is None or me is None or me == watcher.me:
            return
        if member.presents != watcher.presents:
            # The documents depend on the role, so start again.
            watcher.presents = member.presents
            self._begin(watcher, snapshot)
            return
        watcher.me = me
        watcher.send(LectureChanges(me=me).encode())

    def _begin(self, watcher: Watcher, snapshot: LectureSnapshot) -> None:
        member = self._live.member(watcher.member)
        if member is not None:
            document = documents.lecture_document(snapshot, member)
            watcher.me = document.me
            watcher.begin(document.encode())

    async def _show(self) -> None:
        """Send the presenter's view, throttled, until it stops changing."""
        try:
            while self._view != self._shown_view():
                self._view = self._shown_view()
                text = LectureView(view=self._view).encode()
                for watcher in self._watchers:
                    if not watcher.is_over:
                        watcher.show(text)
                await asyncio.sleep(VIEW_S)
        finally:
            self._showing = None

    def _shown_view(self) -> View | None:
        state = self._live.state
        return self._live.view if state.follow_me else None
