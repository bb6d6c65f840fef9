"""The actions of students and presenters in a lecture. Each raises RequestError if it is not allowed."""

from __future__ import annotations

import secrets
from typing import Final

from app.common.errors import RequestError
from app.common.languages import Words
from app.common.texts import ClassRoles, Errors, Legal
from app.common.wire.lectures import Head, LectureOver, Role, Seat, Split
from app.common.wire.server import Error
from app.lab.live.branching import check_position
from app.lab.live.room import Room
from app.storage import Record
from app.teaching.lectures import documents
from app.teaching.lectures.forking import fork_room
from app.teaching.lectures.puzzles import open_variation
from app.teaching.lectures.records import (
    ControlHanded,
    HandMoved,
    LectureEnded,
    LectureSwitched,
    MemberExplored,
    MemberRemoved,
    MemberRoleChanged,
    PollRevealed,
    PresenterLeft,
    RoundStarted,
)
from app.teaching.lectures.session import FROZEN, LectureSession
from app.teaching.lectures.snapshot import snapshot_of
from app.teaching.lectures.state import Member

MAX_PRIVATE_ROOMS: Final = 12
"""The maximum number of private rooms per member and lecture. All of them are kept for the export."""
PRESENTING: Final[tuple[Role, ...]] = ("owner", "presenter")


def check_role(member: Member, *roles: Role) -> None:
    """Raise RequestError unless the member has one of `roles`."""
    if member.role not in roles:
        says = Errors.role_not_allowed(getattr(ClassRoles, member.role)())
        raise RequestError("not_allowed", says, where="role", legal=list(roles), status=403)


def head_of(session: LectureSession) -> Head:
    """Return the current summary of the lecture that all members receive."""
    return documents.head(snapshot_of(session))


async def explore(
    session: LectureSession, member: Member, words: Words, *, anew: bool, branch: str | None, position: int | None
) -> tuple[Seat, bool]:
    """Return the member's private room and whether it is new. It is a fork of the presenter's, or their variation."""
    check_role(member, "learner")
    if session.state.frozen:
        raise RequestError("frozen", FROZEN, legal=Legal.when_class_resumes(), status=409)
    if session.state.round.demonstration is not None:
        # The position is in the demonstration's run, but a private room is a copy of the scenario's.
        branch = position = None
    async with session.lock_of(member):
        if not anew and (own := await session.own_room(member)) is not None:
            return session.seat(member, own.id), False
        if len(member.rooms) >= MAX_PRIVATE_ROOMS:
            says = Errors.own_rooms_limit(MAX_PRIVATE_ROOMS)
            raise RequestError("rooms_limit", says, legal=Legal.room_of_yours(), status=409)
        puzzle, source = session.state.round.puzzle, await session.room()
        here = source.broadcast.stream(branch).branch if branch is not None else source.branch
        if position is not None:
            check_position(here, position)
        polls = session.state.round.polls.values()
        answers = {poll.id: vote.choice for poll in polls if (vote := poll.votes.get(member.id)) and not vote.is_void}
        async with session.forking:
            session.check_space(member)
            if puzzle:
                room = await open_variation(source, puzzle, member, words)
            else:
                room = await fork_room(source, here, position, answers, words)
        session.rooms.attach(room.id, session)
        await session.rooms.keep(room)
        start = room.branch
        await session.log.write(
            MemberExplored(
                member=member.id,
                room=room.id,
                of=source.id,
                branch=here.id,
                position=start.last_position,
                time_us=start.now_us,
            )
        )
        session.subscribers.note_progress(member, member.own)
    session.room_changed(room)
    session.subscribers.mark_changed(member.id)
    return session.seat(member, room.id), True


async def switch(session: LectureSession, switches: LectureSwitched) -> None:
    """Change the settings of the lecture."""
    async with session.lock:
        await session.log.write(switches)
    if switches.frozen:
        for room in session.all_rooms():
            room.clock.pause()
    session.subscribers.mark_all_changed()
    session.subscribers.show()


async def hand(session: LectureSession, by: Member, identity: str | None) -> None:
    """Give control of the presenter's room to a student, or with None take it back. A student may return it."""
    if by.role not in PRESENTING and not (identity is None and session.state.control == by.id):
        check_role(by, *PRESENTING)
    if identity is not None and member_of(session, identity).role != "learner":
        says = Errors.control_for_students_only()
        raise RequestError("bad_member", says, where="member", legal=Legal.learner_or_null(), status=409)
    async with session.lock:
        await session.log.write(ControlHanded(member=identity))
    if session.view is not None:
        # Reset the turn, so that the member who has control now can take the lead.
        session.view = session.view.model_copy(update={"turn": None})
        session.subscribers.show()
    if identity is not None:
        session.subscribers.call(identity)
    _update_viewers(session)
    session.subscribers.mark_all_changed()


async def reveal(session: LectureSession, question: str, revealed: bool) -> Split:
    """Show or hide the results of a question, and return them."""
    async with session.lock:
        polls = session.state.round.polls
        poll = polls.get(question)
        if poll is None:
            says = Errors.question_not_asked()
            raise RequestError("unknown_question", says, where="question", legal=list(polls), status=404)
        if revealed and poll.problem is not None and not poll.closed:
            # The reveal includes the solution.
            session.close(poll)
        await session.log.write(PollRevealed(question=question, revealed=revealed))
    session.subscribers.mark_all_changed()
    return documents.split(session.state, poll)


async def raise_hand(session: LectureSession, member: Member, up: bool) -> None:
    """Raise or lower a member's hand."""
    if (member.hand is not None) != up:
        async with session.lock:
            await session.log.write(HandMoved(member=member.id, up=up))
        session.subscribers.mark_all_changed()


async def set_role(session: LectureSession, identity: str, role: Role) -> None:
    """Promote a student to presenter, or demote a presenter."""
    member = member_of(session, identity)
    if member.role == "owner":
        raise RequestError("not_allowed", Errors.owner_role_is_fixed(), where="member", status=409)
    async with session.lock:
        change = session.log.record(MemberRoleChanged(member=identity, role=role))
        await _change_member(session, change, is_presenter_leaving=member.presents and role not in PRESENTING)
        if session.state.control == identity:
            await session.log.write(ControlHanded(member=None))
    _update_viewers(session)
    session.subscribers.mark_all_changed()


async def remove(
    session: LectureSession, identity: str, says: str = "The presenter has taken you out of the class."
) -> None:
    """Remove a member from the lecture. Their cookie and room keys become invalid."""
    member = member_of(session, identity)
    if member.role == "owner":
        raise RequestError("not_allowed", Errors.owner_stays(), where="member", status=409)
    rooms = list(session.all_rooms())
    async with session.lock:
        removal = session.log.record(MemberRemoved(member=identity))
        await _change_member(session, removal, is_presenter_leaving=member.presents)
    for room in rooms:
        for viewer in room.viewers:
            if viewer.member == identity:
                viewer.reply(Error(code="not_a_member", says=says))
                viewer.end()
    session.subscribers.end(LectureOver(code="removed", says=says), identity)
    session.subscribers.mark_all_changed()


async def move(session: LectureSession, room: Room, puzzle: str = "") -> None:
    """Move the class to a new presenter's room, which may have a `puzzle`. The previous one is paused and kept."""
    lesson, scenario = (room.guide.lesson.id, room.guide.scenario.id) if room.guide is not None else (None, None)
    left = session.known_room(session.state.round.room) if session.state.rounds else None
    session.rooms.attach(room.id, session)
    await session.rooms.keep(room)
    async with session.lock:
        title = room.session.notebook.title or room.title
        await session.log.write(
            RoundStarted(
                room=room.id, lesson=lesson, scenario=scenario, title=title, revision=room.revision, puzzle=puzzle
            )
        )
    if left is not None:
        left.clock.pause()
    session.view = None
    session.refused.clear()
    session.catch_up()
    session.subscribers.mark_all_changed()
    session.subscribers.show()


async def end(session: LectureSession) -> None:
    """End the lecture. Its work and grades are kept until they expire."""
    presenter = session.state.presenter
    async with session.lock:
        await session.log.write(LectureEnded())
    for room in session.all_rooms():
        room.clock.pause()
    says = Errors.class_ended_by(presenter.name) if presenter is not None else Errors.class_ended()
    session.subscribers.end(LectureOver(code="class_over", says=says))


def new_member() -> str:
    """Return a random member ID."""
    return secrets.token_hex(6)


def member_of(session: LectureSession, identity: str, *, may_be_removed: bool = False) -> Member:
    """Return the member with this ID. Raises RequestError if there is none."""
    member = session.state.members.get(identity) if may_be_removed else session.member(identity)
    if member is None:
        raise RequestError("unknown_member", Errors.no_such_member(), where="member", status=404)
    return member


async def _change_member(session: LectureSession, change: Record, *, is_presenter_leaving: bool) -> None:
    """Write a member's new role or their removal. A presenter who leaves loses the keys to private rooms."""
    if is_presenter_leaving:
        await session.log.commit(change, session.log.record(PresenterLeft()))
        session.disconnect_watchers()
    else:
        await session.log.commit(change)


def _update_viewers(session: LectureSession) -> None:
    """Update the roles of the viewers in the room that the class follows."""
    room = session.known_room(session.state.round.shown_room)
    for viewer in room.viewers if room is not None else ():
        member = session.member(viewer.member)
        role = session.role_in(room.id, member) if room is not None and member is not None else None
        if role is not None:
            viewer.role = role
