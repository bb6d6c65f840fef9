"""A running lecture: it handles the events of its rooms, records votes and updates the subscribers."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from time import time
from typing import Final

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.settings import Settings
from app.common.texts import Errors, Legal
from app.common.wire.browser import Answer, AnyBrowserFrame, Resume
from app.common.wire.lectures import LectureOver
from app.common.wire.schema import frame_type
from app.common.wire.server import Accepted, Question, ServerFrame
from app.lab.live.commands import WATCHER_FRAMES, answer
from app.lab.live.own_work import given_until
from app.lab.live.questions import add_earlier_answers
from app.lab.live.room import Admitted, Room
from app.lab.live.rooms import ROOMS_LIMIT, Lecture, Rooms
from app.lab.live.viewer import Role, Viewer
from app.storage import Journal
from app.teaching.auth.sign_out import SignOutTexts, expel
from app.teaching.auth.tokens import member_of
from app.teaching.event_log.log import EventLog
from app.teaching.lectures.answers import shown_answers, shown_outcomes
from app.teaching.lectures.designs import judge_repairs, open_poll
from app.teaching.lectures.live_lecture import LiveLecture
from app.teaching.lectures.outdated_votes import needs_second_round, outdated_moments
from app.teaching.lectures.records import (
    LECTURE_STREAM,
    PollClosed,
    PollDecided,
    PollReleased,
    PollReopened,
    StepPresented,
    VoteCast,
)
from app.teaching.lectures.snapshot import snapshot_of
from app.teaching.lectures.state import LectureState, Member, Poll
from app.teaching.lectures.subscribers import Subscribers
from raft_core.sim.timeline import Branch

MAX_CONCURRENT_FORKS: Final = 2
"""The maximum number of private rooms that a lecture creates concurrently. Further requests wait."""
FROZEN: Final = Errors.frozen()


class LectureSession(LiveLecture, Lecture):
    """The `RoomOwner` of a lecture's rooms. `lock` serializes changes that depend on the current state."""

    def __init__(
        self,
        state: LectureState,
        rooms: Rooms,
        signer: Signer,
        settings: Settings,
        journal: Journal,
        clock: Callable[[], float] = time,
    ) -> None:
        super().__init__(state, rooms, signer, settings, clock)
        self.log = EventLog(state, journal, clock, LECTURE_STREAM)
        self.subscribers = Subscribers(self, self.log)
        self.lock = asyncio.Lock()
        self.seen_at = clock()
        self.forking = asyncio.Semaphore(MAX_CONCURRENT_FORKS)
        self._locks: dict[str, asyncio.Lock] = {}

    # Rooms

    async def room(self) -> Room:
        """Return the presenter's room, loading it if necessary. Raises RequestError if it has ended."""
        room = await self.load_room(self.state.round.room)
        if room is None:
            says = Errors.class_room_over()
            raise RequestError("room_gone", says, where="room", legal=Legal.another_room(), status=410)
        return room

    async def load_room(self, identity: str) -> Room | None:
        """Return a room, loading it if necessary, or None if it is lost.

        The room limit does not apply: exporting or deleting a lecture must not skip rooms when the server is full.
        """
        presenter = self.state.presenter
        if presenter is not None:
            with suppress(RequestError):
                await self.rooms.wake(identity, self.seat(presenter, identity).key, over_limit=True)
        if identity == self.state.round.room:
            self.catch_up()
        return self.known_room(identity)

    async def own_room(self, member: Member) -> Room | None:
        """Return a member's private room, or None if there is none. Raises RequestError if the server is full."""
        own = member.own
        if own is None:
            return None
        try:
            await self.rooms.wake(own.room, self.seat(member, own.room).key)
        except RequestError as error:
            if error.code == ROOMS_LIMIT:
                raise
        return self.known_room(own.room) if member.own is own else None

    def check_space(self, member: Member) -> None:
        """Make space for a member's new room. Raises RequestError if the server is full, and tells the presenter."""
        try:
            self.rooms.check_space()
        except RequestError:
            self.note_refusal(member.id)
            raise

    def note_refusal(self, member: str) -> None:
        """Show on the dashboard that a member could not get a room."""
        self.refused.add(member)
        self.subscribers.mark_changed(member)

    def is_presenting_in(self, room: str) -> bool:
        """Return whether a room is that of the lecture's current scenario or demonstration."""
        state = self.state
        return not state.ended and bool(state.rounds) and room in (state.round.room, state.round.shown_room)

    def lock_of(self, member: Member) -> asyncio.Lock:
        """Return a member's lock, which keeps a double click from creating two rooms."""
        return self._locks.setdefault(member.id, asyncio.Lock())

    def catch_up(self) -> None:
        """Record changes to questions from before the presenter's room was attached, or while it was unloaded."""
        room = self.known_room(self.state.round.room)
        if room is not None and room.guide is not None:
            for question in room.guide.asked(room.branch):
                self.asked(room, room.guide.question(room.branch, question))

    def note_presented(self, step: str | None) -> None:
        """Record that the class sees a step of the current scenario, so that its review includes the step."""
        state, room = self.state, self.known_room(self.state.round.room)
        if step is None or step in state.round.presented_steps or not state.follow_me or room is None:
            return
        if room.guide is not None and any(each.id == step for each in room.guide.scenario.steps):
            self.log.note(StepPresented(step=step))

    def disconnect(self, member: str) -> None:
        """Close the connections of a member whose key version has changed."""
        says = SignOutTexts.signed_out()
        for room in self.all_rooms():
            expel(room, member, says)
        self.subscribers.end(LectureOver(code="removed", says=says), member)
        if self.state.members[member].presents:
            self.disconnect_watchers()

    def disconnect_watchers(self) -> None:
        """Close the presenters' connections to private rooms after their keys have changed, and send new ones."""
        creator = self.state.presenter
        for room in self.all_rooms():
            if creator is not None and not self.is_shared(room.id):
                expel(room, creator.id, SignOutTexts.presenter_left())
        self.subscribers.mark_all_changed()

    # The RoomOwner interface

    def admit(self, room: str, key: str) -> Admitted | None:
        """Return the member who owns a key, with their current role, or None if they may not enter."""
        member = self.member(member_of(key, self.state.id, room, self._signer, partial(self.key_version, room)))
        role = self.role_in(room, member) if member is not None else None
        return Admitted(member.id, role) if member is not None and role is not None else None

    def handle_frame(self, room: Room, viewer: Viewer, frame: AnyBrowserFrame) -> Awaitable[ServerFrame] | None:
        """Reject frames that the member may not send now, and handle votes. The room handles all other frames."""
        if viewer.member is None:
            return None
        member = self.member(viewer.member)
        role = self.role_in(room.id, member) if member is not None else None
        if member is None or role is None:
            raise RequestError("not_a_member", Errors.no_longer_in_class(), status=401)
        viewer.role = role
        if not isinstance(frame, Resume):
            member.last_act = int(self.clock())
            self.subscribers.mark_changed(member.id)
        if self.state.frozen and not member.presents and not isinstance(frame, WATCHER_FRAMES):
            raise RequestError("frozen", FROZEN, where="type", legal=", ".join(map(frame_type, WATCHER_FRAMES)))
        if isinstance(frame, Answer) and room.id == self.state.round.room and member.role == "learner":
            return self._vote(room, member, frame, role)
        return None

    def asked(self, room: Room, question: Question) -> None:
        """Open, close or decide the poll for a question of the presenter's room."""
        if room.id != self.state.round.room:
            self._asked_alone(room, question)
            return
        poll = self.state.round.polls.get(question.id)
        is_open = question.state == "open"
        if is_open and poll is not None and poll.came_true is not None and _is_looking_back(room):
            # The attack before a repair ends on a branch of its own, where the repair stays open.
            return
        before = (poll.closed, poll.is_held, poll.came_true) if poll is not None else None
        if poll is None or (is_open and poll.closed and not poll.is_held):
            self.log.note(open_poll(question, room.id))
            poll = self.state.round.polls[question.id]
            self._take_over_answers(poll)
        if is_open and needs_second_round(room, poll, question):
            self.log.note(PollReopened(question=poll.id))
            self.countdowns.stop(poll.id)
            self.subscribers.mark_all_changed()
        if not is_open and not poll.closed:
            self.close(poll)
        if not is_open and poll.is_held:
            self.log.note(PollReleased(question=poll.id))
        if question.came_true is not None and question.came_true != poll.came_true:
            self._decide(room, poll, question.came_true)
            for each in self.all_rooms():
                self._share_outcomes(each)
        if before != (poll.closed, poll.is_held, poll.came_true):
            self.subscribers.mark_all_changed()

    def close(self, poll: Poll, *, hold: bool = False) -> None:
        """Close a poll, and record which students were absent. With `hold`, it stays closed while the run waits."""
        wheres = snapshot_of(self).wheres
        away = [each.id for each in self.state.students if wheres[each.id] == "away" and each.id not in poll.votes]
        self.log.note(PollClosed(question=poll.id, away=away, held=hold))
        self.countdowns.stop(poll.id)

    def _asked_alone(self, room: Room, question: Question) -> None:
        """Count an answer or a skip in a private room as the student's vote, because the first answer counts."""
        if room.id not in self.state.private_rooms or question.state == "open":
            return
        member, private = self.state.private_rooms[room.id]
        if member.removed or member.role != "learner":
            return
        self.subscribers.note_progress(member, private)
        self.subscribers.mark_changed(member.id)
        poll = self.state.round.polls.get(question.id) if self.state.rounds[private.round] is self.state.round else None
        if poll is None or member.id in poll.votes or (poll.closed and not poll.is_held):
            return
        self._note_vote(poll, member, None if question.is_late else question.chosen, in_time=not poll.closed)
        self.subscribers.mark_all_changed()

    def _take_over_answers(self, poll: Poll) -> None:
        """Copy into a new poll the answers of students who were ahead of the class."""
        for member in self.state.students:
            given = shown_answers(self.state, member, self.state.round).get(poll.id)
            if given is not None and member.id not in poll.votes:
                self._note_vote(poll, member, given.choice)

    def _note_vote(self, poll: Poll, member: Member, choice: str | None, *, in_time: bool = False) -> None:
        if self.state.ended:
            return
        room = self.known_room(self.state.round.room)
        position = room.branch.last_position if room is not None else 0
        self.log.note(
            VoteCast(member=member.id, question=poll.id, choice=choice, position=position, alone=True, in_time=in_time)
        )

    def room_changed(self, room: Room) -> None:
        """Schedule a dashboard update for a room. This is also called when a viewer enters."""
        self.seen_at = self.clock()
        if self.refused and not self.is_presenting_in(room.id):
            self.refused -= {viewer.member for viewer in room.viewers}
        self.subscribers.mark_room_changed(room)
        self._share_outcomes(room)

    def _share_outcomes(self, room: Room) -> None:
        """Tell a private room which outcomes the class has seen, so that an answer to those questions is late."""
        if found := self.state.private_rooms.get(room.id):
            add_earlier_answers(room, shown_outcomes(self.state, found[1]), {})

    def branch_author(self, room: str, branch: Branch) -> tuple[str, int | None]:
        """Return the pseudonym of a branch's author, and for a student the last position of the presenter's work."""
        if room in self.state.private_rooms:
            member, private = self.state.private_rooms[room]
            return member.pseudonym, given_until(branch, private)
        presenter = self.state.presenter
        return presenter.pseudonym if presenter is not None else "", None

    def keeps(self, room: Room) -> bool:
        """Return whether the lecture is active, in which case its rooms stay loaded."""
        return not self.state.ended and self.clock() - self.seen_at < self.settings.idle_minutes * 60

    # Votes

    async def _vote(self, room: Room, member: Member, frame: Answer, role: Role) -> ServerFrame:
        """Record a member's vote. If the member has control, the run continues with that answer."""
        guide = room.guide
        if guide is None:
            raise RequestError("no_question", Errors.no_questions_here(), where="question")
        async with self.lock:
            if room.id != self.state.round.room:
                raise RequestError("bad_answer", Errors.question_closed(), where="question")
            held = guide.held(room.branch)
            if held is None or held.id != frame.question:
                says = Errors.question_not_open()
                raise RequestError("bad_answer", says, where="question", legal=held.id if held is not None else None)
            guide.check_answer(room.branch, frame.question, frame.choice)
            poll = self.state.round.polls[held.id]
            may_vote = poll.awaits(member.id) and not self.state.ended
            if not may_vote and role != "control":
                says = Errors.question_not_open() if poll.closed or self.state.ended else Errors.answered_already()
                raise RequestError("bad_answer", says, where="question")
            if may_vote:
                branch, position = room.branch.id, room.branch.last_position
                await self.log.write(
                    VoteCast(member=member.id, question=held.id, choice=frame.choice, branch=branch, position=position)
                )
        if poll.came_true is not None:
            # The run decided the question while the vote was being saved.
            self._decide(room, poll, poll.came_true)
        self.subscribers.mark_all_changed()
        if role == "control":
            return await answer(room, frame)
        return Accepted(request=frame.request, branch=room.branch.id, position=room.branch.last_position)

    def _decide(self, room: Room, poll: Poll, came_true: str) -> None:
        """Record the outcome of a question, with a verdict for each choice."""
        guide = room.guide
        if guide is None:
            return
        choices = {vote.choice for vote in poll.all_votes}
        if repair := guide.scenario.repairs.get(poll.id):
            self.log.note(judge_repairs(repair, filter(None, choices), came_true, room.words))
            return
        verdicts = {choice or "": guide.as_if(room.branch, poll.id, choice) for choice in choices}
        outdated = outdated_moments(room, poll, poll.all_votes)
        self.log.note(PollDecided(question=poll.id, came_true=came_true, verdicts=verdicts, outdated=outdated))


def _is_looking_back(room: Room) -> bool:
    return room.guide is not None and room.guide.visited.latest != room.branch.id
