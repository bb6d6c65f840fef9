"""Deletion of a member or a whole lecture from the rooms, memory and the journal."""

from __future__ import annotations

from app.common.errors import RequestError
from app.common.texts import Errors
from app.common.wire.lectures import LectureOver
from app.teaching.lectures import actions
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member

DELETED = "What you did in this class was deleted, as was asked for."


def has_work(session: LectureSession, member: Member) -> bool:
    """Return whether a member has voted or has a private room."""
    polls = (poll for each in session.state.rounds for poll in each.polls.values())
    return bool(member.rooms) or any(member.id in poll.votes for poll in polls)


async def forget_member(session: LectureSession, member: Member, *, by_student: bool = False) -> None:
    """Delete a member's name, answers and private rooms. Raises RequestError for the owner.

    The roster keeps its entry. Work that is deleted `by_student`, or at their request, leaves a note.
    """
    if member.role == "owner":
        says = Errors.owner_deleted_with_class()
        raise RequestError("not_allowed", says, where="member", legal="DELETE /api/classes/ID", status=409)
    is_noted = (by_student or session.state.asks_deletion(member.id)) and has_work(session, member)
    fingerprints = session.state.fingerprints(member.id) if is_noted else []
    if not member.removed:
        await actions.remove(session, member.id, DELETED)
    await _forget_rooms(session, [private.room for private in member.rooms])
    async with session.lock:
        await session.log.forget_member(member.id, fingerprints)
    session.subscribers.mark_all_changed()


async def forget_lecture(session: LectureSession) -> None:
    """Delete a lecture and all its work."""
    says = Errors.class_deleted()
    session.state.ended = True
    session.subscribers.end(LectureOver(code="class_over", says=says))
    await _forget_rooms(session, session.state.room_names)
    async with session.lock:
        await session.log.forget()


async def _forget_rooms(session: LectureSession, names: list[str]) -> None:
    for name in names:
        # Only a loaded room can be deleted.
        room = await session.load_room(name)
        if room is not None:
            await session.rooms.forget(room)
        session.rooms.detach(name)
