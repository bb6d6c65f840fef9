"""The base class for the registries of lectures and of homework."""

from __future__ import annotations

import asyncio
import logging
from abc import ABC, abstractmethod
from collections.abc import Callable
from contextlib import suppress
from typing import ClassVar, Protocol

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.common.security import Signer
from app.common.settings import Settings
from app.lab.live.room import RoomOwner
from app.lab.live.rooms import Rooms
from app.storage import Journal
from app.teaching.auth.codes import new_code, read_code
from app.teaching.auth.join_throttle import JoinThrottle
from app.teaching.auth.login_throttle import LoginThrottle
from app.teaching.auth.tokens import Capability, seal, unseal
from app.teaching.event_log.log import EventLog
from app.teaching.sessions.records import SessionRecord
from app.teaching.sessions.retention import Retention
from app.teaching.sessions.state import SessionState


class RunningSession(RoomOwner, Protocol):
    """A running lecture or homework assignment. `lock` serializes changes to its roster."""

    lock: asyncio.Lock

    @property
    def log(self) -> EventLog[SessionRecord]:
        """The log, which takes at least the records that lectures and homework share."""

    @property
    def state(self) -> SessionState:
        """The state computed from the log."""

    def disconnect(self, member: str) -> None:
        """Close the connections of a member whose key version has changed."""


class Registry[S: RunningSession](ABC):
    """Sessions by ID, with their join codes, tokens, restoration and periodic cleanup."""

    KIND: ClassVar[str]
    """The prefix of journal streams and of token scopes."""
    TIDY_S: ClassVar[float]
    """The interval between calls of `run_scheduled_work`."""

    def __init__(
        self, settings: Settings, rooms: Rooms, signer: Signer, journal: Journal, clock: Callable[[], float]
    ) -> None:
        self.settings = settings
        self.retention = Retention(settings)
        self.throttle = LoginThrottle()
        self.joins = JoinThrottle()
        self.is_code_taken: Callable[[str, str], bool] = lambda _kind, _code: False
        """Whether another server has given out a code."""
        self._rooms = rooms
        self._signer = signer
        self._journal = journal
        self._clock = clock
        self._sessions: dict[str, S] = {}

    @property
    def sessions(self) -> list[S]:
        """All sessions, including those that have ended."""
        return list(self._sessions.values())

    def get(self, identity: str) -> S | None:
        """Return the session with this ID, or None."""
        return self._sessions.get(identity)

    def find(self, identity: str) -> S:
        """Return the session with this ID. Raises RequestError if there is none."""
        session = self.get(identity)
        if session is None:
            raise self._unknown_id()
        return session

    def look(self, typed: str, address: str) -> S:
        """Return the session with this join code. Raises RequestError for a wrong code, or too many of them."""
        self.throttle.check(address)
        code = read_code(typed)
        for session in self._sessions.values():
            if session.state.code == code and self._accepts_code(session):
                return session
        self.throttle.count(address)
        raise self._unknown_code()

    @abstractmethod
    async def forget(self, session: S) -> None:
        """Delete a session and all its work. Raises RequestError if the journal cannot be written."""

    async def forget_course(self, course: str) -> None:
        """Delete the sessions that belong to a course."""
        for session in self.sessions:
            if session.state.course == course:
                await self.forget(session)

    def expires_at(self, session: S) -> int:
        """Return when a session will be deleted with its course."""
        state = session.state
        return self.retention.expires_at(state.last_active_at if state.owner is None else state.owner.last_day)

    def restore(self) -> None:
        """Restore all sessions from the journal. Their rooms are loaded when someone enters them."""
        prefix = f"{self.KIND}:"
        for stream in self._journal.streams(prefix):
            session = self._new_session(stream.removeprefix(prefix))
            try:
                session.log.replay()
            except Exception:
                logging.getLogger(f"{LOGGER}.roster").exception("cannot restore %s", stream)
                continue
            if self._is_complete(session):
                self._sessions[session.state.id] = session
                for room in session.state.room_names:
                    self._rooms.attach(room, session)

    def unload(self, identity: str) -> None:
        """Remove a session from memory, if it is loaded. Its data stays in the journal."""
        if (session := self._sessions.pop(identity, None)) is not None:
            for room in session.state.room_names:
                self._rooms.detach(room)

    async def run_scheduled_work(self) -> None:
        """Run the scheduled work of every session. What fails is retried in the next round."""
        for session in self.sessions:
            with suppress(RequestError):
                await self._tidy(session)

    async def tidy_forever(self) -> None:
        """Call `run_scheduled_work` every `TIDY_S` seconds."""
        while True:
            await self.run_scheduled_work()
            await asyncio.sleep(self.TIDY_S)

    def _free_code(self) -> str:
        taken = {session.state.code for session in self._sessions.values()}
        while (code := new_code()) in taken or self.is_code_taken(self.KIND, code):
            pass
        return code

    def _seal(self, session: S, member: str, role: str, seconds: int) -> tuple[str, int]:
        """Return a member's token and its lifetime in seconds."""
        return self._issue(self.KIND, session, member, role, seconds), seconds

    def _unseal(self, session: S, token: str, now: float) -> str:
        """Return the member ID in a token, or "" if the token is invalid or has expired by `now`."""
        capability = self._verify(self.KIND, session, token, now)
        return capability.member if capability is not None else ""

    def _issue(self, purpose: str, session: S, member: str, role: str, seconds: int) -> str:
        """Return a token for one purpose in a session. The member's key version follows the role, after a space."""
        versioned = f"{role} {session.state.key_version(member)}".rstrip()
        expires = int(self._clock()) + seconds
        return seal(Capability(f"{purpose} {session.state.id}", member, versioned, expires), self._signer)

    def _verify(self, purpose: str, session: S, token: str, now: float) -> Capability | None:
        """Decode a token. Return None if it is forged or expired, or if its member was signed out since."""
        found = unseal(token, f"{purpose} {session.state.id}", self._signer, now)
        is_current = found is not None and found.role.partition(" ")[2] == session.state.key_version(found.member)
        return found if is_current else None

    def _accepts_code(self, session: S) -> bool:
        return True

    @abstractmethod
    def _new_session(self, identity: str) -> S:
        """Create a session with an empty state."""

    @abstractmethod
    def _is_complete(self, session: S) -> bool:
        """Return whether the journal has all records of the session's creation."""

    @abstractmethod
    async def _tidy(self, session: S) -> None:
        """Run one session's scheduled work."""

    @abstractmethod
    def _unknown_id(self) -> RequestError: ...

    @abstractmethod
    def _unknown_code(self) -> RequestError: ...
