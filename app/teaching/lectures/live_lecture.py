"""The in-memory view of a lecture: its state, its loaded rooms and the presenter's view."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from time import time

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.settings import Settings
from app.common.wire.lectures import Seat, View
from app.lab.live.room import Room
from app.lab.live.rooms import Rooms
from app.lab.live.viewer import Role
from app.teaching.auth.tokens import seat_key
from app.teaching.lectures.countdowns import Countdowns
from app.teaching.lectures.judging import CachedJudge
from app.teaching.lectures.state import LectureState, Member


class LiveLecture:
    """A lecture's members and their access to its rooms. `view` is the presenter's current view."""

    def __init__(
        self, state: LectureState, rooms: Rooms, signer: Signer, settings: Settings, clock: Callable[[], float] = time
    ) -> None:
        self.state = state
        self.rooms = rooms
        self.settings = settings
        self.clock = clock
        self.countdowns = Countdowns(clock)
        self.view: View | None = None
        self.scenario_view: View | None = None
        """The view to which the class returns after a demonstration."""
        self.judge: CachedJudge | None = None
        self.refused: set[str] = set()
        """The members who were refused a room in this scenario, and have not entered one of their own since."""
        self._signer = signer
        self._seats: dict[tuple[str, str, str], Seat] = {}

    def member(self, identity: str | None) -> Member | None:
        """Return the member with this ID, or None if they are unknown or were removed."""
        found = self.state.members.get(identity or "")
        return found if found is not None and not found.removed else None

    def known_room(self, identity: str) -> Room | None:
        """Return a room if it is loaded and has not ended."""
        with suppress(RequestError):
            room = self.rooms.find(identity)
            return room if not room.is_over else None
        return None

    def all_rooms(self) -> Iterator[Room]:
        """Yield the loaded rooms of the lecture, including those of earlier rounds."""
        for name in self.state.room_names:
            room = self.known_room(name)
            if room is not None:
                yield room

    def seat(self, member: Member, room: str) -> Seat:
        """Return a room's ID with the member's key to it."""
        return self.seat_for_version(member, room, self.key_version(room, member.id))

    def seat_for_version(self, member: Member, room: str, key_version: str) -> Seat:
        """Return a seat for a key version that the caller has computed."""
        # Cached, because the dashboard needs every member's seat four times a second.
        if (place := (member.id, room, key_version)) not in self._seats:
            self._seats[place] = Seat(
                room=room, key=seat_key(self.state.id, room, member.id, self._signer, key_version)
            )
        return self._seats[place]

    def key_version(self, room: str, member: str) -> str:
        """Return the key version of a member's key to a room."""
        creator = self.state.presenter
        if creator is not None and member == creator.id and not self.is_shared(room):
            return self.watch_key_version()
        return self.state.key_version(member)

    def watch_key_version(self) -> str:
        """Return the key version of the keys with which the dashboard opens private rooms.

        All presenters get the keys of the lecture's creator, so these change whenever a presenter loses access.
        """
        state = self.state
        key_versions = [state.key_version(each.id) for each in state.present_members if each.presents]
        return " ".join(filter(None, [str(state.former_presenters or ""), *key_versions]))

    def is_shared(self, room: str) -> bool:
        """Return whether a room is one that the class follows, or followed earlier."""
        return any(room == each.room or room in each.demonstration_rooms for each in self.state.rounds)

    def role_in(self, room: str, member: Member) -> Role | None:
        """Return a member's current role in a room, or None if they may not enter it.

        Grades are computed from the rooms, so nobody can change one after the lecture has ended.
        """
        state = self.state
        if self.is_shared(room):
            has_control = member.presents or (state.control == member.id and room == state.round.shown_room)
        else:
            has_control = any(private.room == room for private in member.rooms)
            if not (has_control or member.presents):
                return None
        return "control" if has_control and not state.ended else "watch"
