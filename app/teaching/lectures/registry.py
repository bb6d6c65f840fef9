"""The registry of all lectures: creation, joining, tickets and instructor sign-in."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from dataclasses import dataclass, replace
from time import time
from typing import Final

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.settings import DAY_S, Settings
from app.common.texts import Errors, Legal
from app.common.wire.lectures import LectureOver, Role
from app.lab.live.room import Room
from app.lab.live.rooms import Rooms
from app.storage import Journal
from app.teaching.auth.codes import read_code
from app.teaching.auth.instructor_key import Instructor
from app.teaching.auth.tokens import Capability, seal, unseal
from app.teaching.grading.weights import LECTURE_WEIGHTS
from app.teaching.lectures import actions
from app.teaching.lectures.forgetting import forget_lecture
from app.teaching.lectures.records import GRADING_VERSION, LectureOpened, MemberJoined
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import LectureState, Member
from app.teaching.roster.entries import RosterEntry
from app.teaching.roster.names import (
    MAX_NAME_LENGTH,
    new_pseudonym,
    printable,
    read_name,
    read_title,
)
from app.teaching.roster.texts import RosterErrors
from app.teaching.roster_files.people import Person
from app.teaching.sessions.records import MemberIdentified, person_fields
from app.teaching.sessions.registry import Registry

INSTRUCTOR_S: Final = DAY_S // 2
"""The lifetime of an instructor's sign-in."""
TICKET_S: Final = 600
INSTRUCTOR: Final = "instructor"


@dataclass(slots=True, frozen=True)
class Account:
    """A user of a course or a learning platform."""

    id: str
    person: Person


@dataclass(slots=True, frozen=True)
class Joined:
    """The result of joining. `is_new` is false for a returning member, and `renamed` true if the name was taken."""

    session: LectureSession
    member: Member
    is_new: bool = True
    renamed: bool = False


class LectureRegistry(Registry[LectureSession]):
    """The server's lectures by ID, and the instructor key that creates them."""

    KIND = "class"
    TIDY_S = 3_600.0

    def __init__(
        self,
        settings: Settings,
        rooms: Rooms,
        signer: Signer,
        journal: Journal,
        clock: Callable[[], float] = time,
    ) -> None:
        """Create the registry. Raises OSError or ValueError if the instructor key cannot be read or created."""
        super().__init__(settings, rooms, signer, journal, clock)
        self.instructor = Instructor(settings.data_dir)
        self._used_tickets: dict[str, int] = {}

    # Lectures

    def check_space(self) -> None:
        """Raise RequestError if the maximum number of lectures is running."""
        running = [session for session in self.sessions if self._is_running(session)]
        limit = self.settings.max_classes
        if len(running) >= limit:
            says = Errors.classes_limit()
            raise RequestError("classes_limit", says, legal=Legal.most_classes(limit), status=503)

    async def open(self, title: str, name: str, room: Room, course: str = "") -> Joined:
        """Create a lecture in a new room, and return its owner. Without a `course`, it still needs an implicit one."""
        title, name = read_title(title), read_name(name)
        session = self._new_session(secrets.token_hex(8))
        weights = None if course else dict(LECTURE_WEIGHTS)
        await session.log.write(
            LectureOpened(
                code=self._free_code(), title=title, course=course, weights=weights, grading_version=GRADING_VERSION
            )
        )
        joined = await self._add(session, name, "owner")
        await actions.move(session, room)
        self._sessions[session.state.id] = session
        return joined

    def find_ended(self, typed: str) -> LectureSession | None:
        """Return the lecture that had this join code, if it has ended."""
        code = read_code(typed)
        return next((each for each in self.sessions if each.state.ended and each.state.code == code), None)

    async def forget(self, session: LectureSession) -> None:
        """Delete a lecture. Raises RequestError if the journal cannot be written."""
        await forget_lecture(session)
        self._sessions.pop(session.state.id, None)

    def unload(self, identity: str) -> None:
        """Remove a lecture from memory, and stop its countdowns."""
        if (session := self.get(identity)) is not None:
            for question in session.state.round.polls:
                session.countdowns.stop(question)
        super().unload(identity)

    async def _tidy(self, session: LectureSession) -> None:
        """End a lecture that was open for `class_days`, unless it is in use."""
        if not (len(session.subscribers) or session.state.ended or self._is_running(session)):
            await actions.end(session)

    def close_all(self) -> None:
        """Disconnect all subscribers, because the server is stopping."""
        for session in self.sessions:
            session.subscribers.end(LectureOver(code="stopping", says=Errors.server_stopping()))

    # Members

    async def join(
        self,
        session: LectureSession,
        typed: str,
        role: Role,
        member: Member | None,
        *,
        picked: bool = False,
        sure: bool = False,
    ) -> Joined:
        """Add a member to a lecture, unless the client already is that `member`.

        A name that was `picked` from the roster links the member to its entry, and so does an identifier.
        """
        if member is not None:
            return Joined(session, member, is_new=False)
        async with session.lock:
            entry = _choose_entry(session.state, typed, role, picked=picked, sure=sure)
            name = read_name(printable(entry.public_label)[:MAX_NAME_LENGTH] if entry is not None else typed)
            self._check_can_join(session)
            joined = await self._add(session, name, role)
            if entry is not None:
                await session.log.write(MemberIdentified(member=joined.member.id, entry=entry.key))
        session.subscribers.mark_all_changed()
        return joined

    async def admit(self, session: LectureSession, account: Account, role: Role) -> Joined:
        """Return the member with an account from a course or a learning platform, adding them if necessary."""
        async with session.lock:
            known = session.state.roster.by_account(account.id)
            if known is not None:
                return Joined(session, session.state.members[known.id], is_new=False)
            self._check_can_join(session, is_enrolled=True)
            joined = await self._add(session, read_name(account.person.name[:MAX_NAME_LENGTH]), role, account=account)
        session.subscribers.mark_all_changed()
        return joined

    def admit_staff(self, session: LectureSession, account: Account) -> Member:
        """Return the member of a course's staff, adding them as another owner if necessary.

        The record is not awaited. If it is lost, the next request adds them again.
        """
        state = session.state
        if (known := state.roster.by_account(account.id)) is not None:
            return state.members[known.id]
        identity, pseudonym = actions.new_member(), new_pseudonym({each.pseudonym for each in state.members.values()})
        name = account.person.name
        session.log.note(
            MemberJoined(member=identity, name=name, pseudonym=pseudonym, role="owner", account=account.id)
        )
        return state.members[identity]

    def member(self, session: LectureSession, token: str) -> Member | None:
        """Return a token's member, or None if the token is invalid or expired, or the member was removed."""
        return session.member(self._unseal(session, token, self._clock()))

    def token(self, session: LectureSession, member: Member) -> tuple[str, int]:
        """Return a member's token and its lifetime in seconds."""
        return self._seal(session, member.id, member.role, self.settings.class_days * DAY_S)

    # Tickets for rejoining on another device

    def ticket(self, session: LectureSession, identity: str) -> str:
        """Return a single-use ticket that is valid for `TICKET_S`. Raises RequestError for an unknown member."""
        member = actions.member_of(session, identity)
        return self._issue("ticket", session, member.id, secrets.token_urlsafe(6), TICKET_S)

    def come_back(self, session: LectureSession, ticket: str, address: str) -> Joined:
        """Redeem a ticket and return its member. Raises RequestError if it is used, forged or expired."""
        self.throttle.check(address)
        capability = self._verify("ticket", session, ticket, self._clock())
        member = session.member(capability.member) if capability is not None else None
        if capability is None or member is None or ticket in self._used_tickets:
            self.throttle.count(address)
            says = Errors.ticket_used()
            raise RequestError("bad_ticket", says, where="ticket", status=403)
        now = int(self._clock())
        self._used_tickets = {known: until for known, until in self._used_tickets.items() if until > now}
        self._used_tickets[ticket] = capability.expires
        return Joined(session, member, is_new=False)

    # Instructor sign-in

    def instructor_token(self, key: str, address: str) -> str:
        """Exchange the instructor key for a token. Raises RequestError for a wrong key."""
        self.throttle.check(address)
        if not self.instructor.holds(key):
            self.throttle.count(address)
            says = Errors.wrong_instructor_key()
            raise RequestError("bad_instructor_key", says, where="key", status=403)
        return self._seal_instructor()

    def redeem_sign_in(self, secret: str) -> str:
        """Exchange a single-use sign-in token for an instructor's token. Raises RequestError if it is invalid."""
        if not self.instructor.redeem_token(secret):
            raise RequestError("bad_ticket", Errors.sign_in_link_used(), where="token", status=403)
        return self._seal_instructor()

    def _seal_instructor(self) -> str:
        expires = int(self._clock()) + INSTRUCTOR_S
        return seal(Capability(INSTRUCTOR, self.instructor.mark, "instructor", expires), self._signer)

    def is_instructor(self, token: str) -> bool:
        """Return whether a token was issued for the current instructor key."""
        capability = unseal(token, INSTRUCTOR, self._signer, self._clock())
        return capability is not None and capability.member == self.instructor.mark

    def _new_session(self, identity: str) -> LectureSession:
        return LectureSession(
            LectureState(identity), self._rooms, self._signer, self.settings, self._journal, self._clock
        )

    def _is_complete(self, session: LectureSession) -> bool:
        return bool(session.state.rounds) and session.state.presenter is not None

    def _accepts_code(self, session: LectureSession) -> bool:
        return self._is_running(session)

    def _unknown_id(self) -> RequestError:
        return RequestError("unknown_class", Errors.no_such_class(), where="class", status=404)

    def _unknown_code(self) -> RequestError:
        return RequestError("unknown_code", Errors.no_such_code(), where="code", legal=Legal.class_code(), status=404)

    def _is_running(self, session: LectureSession) -> bool:
        state = session.state
        return not state.ended and self._clock() - state.opened < self.settings.class_days * DAY_S

    def _check_can_join(self, session: LectureSession, *, is_enrolled: bool = False) -> None:
        """Raise RequestError if the lecture is locked or full."""
        if session.state.locked:
            says = Errors.class_locked()
            raise RequestError("class_locked", says, where="code", status=403)
        limit = self.settings.max_members
        # A course's roster limits the number of its students.
        if not is_enrolled and len(session.state.present_members) >= limit:
            raise RequestError("class_full", Errors.class_full(), legal=Legal.most_members(limit), status=503)

    async def _add(self, session: LectureSession, name: str, role: Role, *, account: Account | None = None) -> Joined:
        state, identity = session.state, actions.new_member()
        unique = state.roster.unique_identity(name, MAX_NAME_LENGTH)
        pseudonym = new_pseudonym({member.pseudonym for member in state.members.values()})
        joined = MemberJoined(member=identity, name=unique, pseudonym=pseudonym, role=role)
        await session.log.write(
            replace(joined, account=account.id, person=person_fields(account.person)) if account else joined
        )
        return Joined(session, state.members[identity], renamed=unique != name)


def _choose_entry(state: LectureState, typed: str, role: Role, *, picked: bool, sure: bool) -> RosterEntry | None:
    """Return the roster entry of a new member, or None for one who isn't on the roster. Raises RequestError."""
    roster = state.roster
    if not (state.identifiers and state.admits_by_name):
        entry = roster.pick(typed, "name") if picked else None
        if entry is None and role == "learner":
            roster.check_dropped(typed, "name")
        if picked and entry is None:
            roster.check_namesake(typed)
        return entry
    entry = roster.pick_by_identifier(typed)
    if entry is not None and entry.id in roster.matching.holders:
        raise RequestError("identity_taken", RosterErrors.joined_already(printable(typed)), where="name", status=409)
    if entry is None:
        roster.check_dropped(typed, None)
        roster.check_ambiguous(typed, state.identifiers)
        if role == "learner" and not sure:
            raise RequestError("not_listed", Errors.not_on_list(read_name(typed)), where="name", status=409)
        roster.check_unlisted(read_name(typed))
    return entry
