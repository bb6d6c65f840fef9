"""All classes of the server: opening, joining, finding them, and bringing them back after a restart."""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass
from time import time
from typing import Final

from app.classroom import actions
from app.classroom.forgetting import forget_class
from app.classroom.instructor import Instructor
from app.classroom.session import ClassSession
from app.classroom.state import ClassState, Member
from app.errors import RequestError
from app.grading.people import Person
from app.journal import Journal
from app.live.room import Room
from app.live.rooms import Rooms
from app.monitoring.logging_json import LOGGER
from app.roster.class_list import by_shown_names, entry_of
from app.roster.event_log import PREFIX
from app.roster.login_throttle import LoginThrottle
from app.roster.names import MAX_NAME_LENGTH, distinct, new_code, new_pseudonym, read_code, read_name, read_title
from app.roster.resource_link import ResourceLink
from app.roster.retention import Retention
from app.roster.tokens import Capability, class_scope, seal, unseal
from app.security import Signer
from app.settings import DAY_S, Settings
from app.texts import Errors, Legal
from app.wire.classroom import ClassOver, Role

INSTRUCTOR_S: Final = DAY_S // 2
"""How long a browser counts as the instructor's after it has shown the key."""
TICKET_S: Final = 600
TIDY_S: Final = 3_600.0
INSTRUCTOR: Final = "instructor"


@dataclass(slots=True, frozen=True)
class Account:
    """Somebody whom a learning platform knows."""

    id: str
    person: Person


@dataclass(slots=True, frozen=True)
class Joined:
    """Who joined a class. Not `is_new`: they were in it already. `renamed`: their name was taken."""

    session: ClassSession
    member: Member
    is_new: bool = True
    renamed: bool = False


class Classes:
    """The classes by their ids, and who may open another."""

    def __init__(
        self,
        settings: Settings,
        rooms: Rooms,
        signer: Signer,
        journal: Journal,
        clock: Callable[[], float] = time,
    ) -> None:
        """Raises OSError or ValueError when the instructor key cannot be read or made."""
        self.instructor = Instructor(settings.data_dir)
        self.throttle = LoginThrottle()
        self.settings = settings
        self._rooms = rooms
        self._signer = signer
        self._journal = journal
        self._clock = clock
        self._retention = Retention(settings)
        self._sessions: dict[str, ClassSession] = {}
        self._used_tickets: dict[str, int] = {}

    # The classes.

    @property
    def sessions(self) -> list[ClassSession]:
        """Every class that is known, those that have ended too."""
        return list(self._sessions.values())

    def find(self, identity: str) -> ClassSession:
        """The class of that id. Raises RequestError when there is none."""
        session = self._sessions.get(identity)
        if session is None:
            raise RequestError("unknown_class", Errors.no_such_class(), where="class", status=404)
        return session

    def check_space(self) -> None:
        """Raises RequestError when no other class may be opened."""
        going_on = [session for session in self.sessions if self._goes_on(session)]
        limit = self.settings.max_classes
        if len(going_on) >= limit:
            says = Errors.classes_limit()
            raise RequestError("classes_limit", says, legal=Legal.most_classes(limit), status=503)

    async def open(
        self,
        title: str,
        name: str,
        room: Room,
        lesson: str | None,
        scenario: str | None,
        resource_link: ResourceLink | None = None,
        account: Account | None = None,
    ) -> Joined:
        """Open a class in a new room. The person who opens it owns it."""
        title, name = read_title(title), read_name(name)
        state = ClassState(secrets.token_hex(8))
        session = self._session(state)
        more = {"place": asdict(resource_link)} if resource_link is not None else {}
        await session.log.write("opened", code=self._free_code(), title=title, **more)
        joined = await self._add(session, name, "owner", account=account)
        await actions.move(session, room, lesson, scenario)
        self._sessions[state.id] = session
        return joined

    def at(self, resource_link: ResourceLink) -> ClassSession | None:
        """The class behind a link of a course, if one is going on."""
        going_on = [
            session
            for session in self.sessions
            if session.state.resource_link == resource_link and self._goes_on(session)
        ]
        return max(going_on, key=lambda session: session.state.opened, default=None)

    def restore(self) -> None:
        """Bring back every class of the journal. Their rooms come back by themselves, under the same ids."""
        for stream in self._journal.streams(PREFIX):
            state = ClassState(stream.removeprefix(PREFIX))
            try:
                for record in self._journal.read(stream):
                    state.apply(record.kind, record.data)
            except Exception:
                logging.getLogger(f"{LOGGER}.classes").exception("class cannot be brought back")
                continue
            if state.rounds and state.presenter is not None:
                session = self._sessions[state.id] = self._session(state)
                for room in state.room_names:
                    self._rooms.attach(room, session)

    async def forget(self, session: ClassSession) -> None:
        """Delete a class. Raises RequestError when that cannot be kept."""
        await forget_class(session)
        self._sessions.pop(session.state.id, None)

    def expires_at(self, session: ClassSession) -> int:
        """Return when the class will be deleted, unless its members work in it again."""
        state = session.state
        steps = (member.since for member in state.members.values())
        votes = (vote.at for each in state.rounds for poll in each.polls.values() for vote in poll.votes.values())
        return self._retention.expires_at(max([state.opened, *steps, *votes]))

    async def tidy(self) -> None:
        """End classes that were open for `class_days`, and delete those that have expired, unless they are in use."""
        for session in self.sessions:
            if len(session.subscribers):
                continue
            with suppress(RequestError):
                if self._clock() >= self.expires_at(session):
                    await self.forget(session)
                elif not session.state.ended and not self._goes_on(session):
                    await actions.end(session)

    async def tidy_forever(self) -> None:
        """Tidy once an hour."""
        while True:
            await self.tidy()
            await asyncio.sleep(TIDY_S)

    def close_all(self) -> None:
        """The server is stopping."""
        for session in self.sessions:
            session.subscribers.end(ClassOver(code="stopping", says=Errors.server_stopping()))

    # Coming in.

    def look(self, typed: str, address: str) -> ClassSession:
        """The class of a code. Raises RequestError: for a wrong one, always in the same words, and too many of them."""
        self.throttle.check(address)
        code = read_code(typed)
        for session in self.sessions:
            if session.state.code == code and self._goes_on(session):
                return session
        self.throttle.count(address)
        says = Errors.no_such_code()
        raise RequestError("unknown_code", says, where="code", legal=Legal.class_code(), status=404)

    async def join(
        self, session: ClassSession, typed: str, role: Role, member: Member | None, *, picked: bool = False
    ) -> Joined:
        """Come in; `member` is who the browser was in this class before, and then still is.

        The name may have been `picked` from the class list: then it is known which student this is.
        """
        if member is not None:
            return Joined(session, member, is_new=False)
        state = session.state
        person = by_shown_names(state.class_list).get(typed) if picked else None
        name = read_name(person.name[:MAX_NAME_LENGTH] if person is not None else typed)
        async with session.lock:
            self._check_room_for_another(session)
            own = distinct(name, [other.name for other in state.present_members])
            joined = await self._add(session, own, role, renamed=own != name)
            if person is not None:
                await session.log.write("identified", member=joined.member.id, entry=entry_of(person))
        session.subscribers.mark_all_changed()
        return joined

    async def admit(self, session: ClassSession, account: Account, role: Role) -> Joined:
        """Let somebody in whom the learning platform of the class knows, or let them be who they were."""
        state = session.state
        async with session.lock:
            known = next((each for each in state.present_members if each.account == account.id), None)
            if known is not None:
                return Joined(session, known, is_new=False)
            self._check_room_for_another(session)
            name = read_name(account.person.name[:MAX_NAME_LENGTH])
            own = distinct(name, [other.name for other in state.present_members])
            joined = await self._add(session, own, role, renamed=own != name, account=account)
        session.subscribers.mark_all_changed()
        return joined

    def member(self, session: ClassSession, token: str) -> Member | None:
        """The member to whom a token belongs; None if it is forged, expired, or of a member who was removed."""
        capability = unseal(token, class_scope(session.state.id), self._signer, self._clock())
        return session.member(capability.member) if capability is not None else None

    def token(self, session: ClassSession, member: Member) -> tuple[str, int]:
        """A member's token, and for how many seconds it holds."""
        seconds = self.settings.class_days * DAY_S
        expires = int(self._clock()) + seconds
        return seal(Capability(class_scope(session.state.id), member.id, member.role, expires), self._signer), seconds

    # Tickets: coming back on another device.

    def ticket(self, session: ClassSession, identity: str) -> str:
        """A ticket for a member, valid once and for a few minutes. Raises RequestError if there is no such member."""
        member = actions.member_of(session, identity)
        expires = int(self._clock()) + TICKET_S
        return seal(
            Capability(f"ticket {session.state.id}", member.id, secrets.token_urlsafe(6), expires), self._signer
        )

    def come_back(self, session: ClassSession, ticket: str, address: str) -> Joined:
        """Be the member of a ticket. Raises RequestError for one that is used up, forged or expired."""
        self.throttle.check(address)
        capability = unseal(ticket, f"ticket {session.state.id}", self._signer, self._clock())
        member = session.member(capability.member) if capability is not None else None
        if capability is None or member is None or ticket in self._used_tickets:
            self.throttle.count(address)
            says = Errors.ticket_used()
            raise RequestError("bad_ticket", says, where="ticket", status=403)
        now = int(self._clock())
        self._used_tickets = {known: until for known, until in self._used_tickets.items() if until > now}
        self._used_tickets[ticket] = capability.expires
        return Joined(session, member, is_new=False)

    # The instructor.

    def instructor_token(self, key: str, address: str) -> str:
        """A token in return for the instructor key. Raises RequestError for a wrong key."""
        self.throttle.check(address)
        if not self.instructor.holds(key):
            self.throttle.count(address)
            says = Errors.wrong_instructor_key()
            raise RequestError("bad_instructor_key", says, where="key", status=403)
        expires = int(self._clock()) + INSTRUCTOR_S
        return seal(Capability(INSTRUCTOR, self.instructor.mark, "instructor", expires), self._signer)

    def is_instructor(self, token: str) -> bool:
        """Whether a token is the instructor's, of the key that holds now."""
        capability = unseal(token, INSTRUCTOR, self._signer, self._clock())
        return capability is not None and capability.member == self.instructor.mark

    def _session(self, state: ClassState) -> ClassSession:
        return ClassSession(state, self._rooms, self._signer, self.settings, self._journal, self._clock)

    def _goes_on(self, session: ClassSession) -> bool:
        state = session.state
        return not state.ended and self._clock() - state.opened < self.settings.class_days * DAY_S

    def _free_code(self) -> str:
        taken = {session.state.code for session in self.sessions}
        while (code := new_code()) in taken:
            pass
        return code

    def _check_room_for_another(self, session: ClassSession) -> None:
        """Raises RequestError when nobody new is let in."""
        if session.state.locked:
            says = Errors.class_locked()
            raise RequestError("class_locked", says, where="code", status=403)
        limit = self.settings.max_members
        if len(session.state.present_members) >= limit:
            raise RequestError("class_full", Errors.class_full(), legal=Legal.most_members(limit), status=503)

    async def _add(
        self, session: ClassSession, name: str, role: Role, *, renamed: bool = False, account: Account | None = None
    ) -> Joined:
        state, identity = session.state, actions.new_member()
        pseudonym = new_pseudonym({member.pseudonym for member in state.members.values()})
        more = {"account": account.id, "person": asdict(account.person)} if account is not None else {}
        await session.log.write("joined", member=identity, name=name, pseudonym=pseudonym, role=role, **more)
        return Joined(session, state.members[identity], renamed=renamed)
