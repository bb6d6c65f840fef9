"""Signing a member out of a lecture or homework, whose work stays.

A member's room keys, cookies and tickets are signed with their current *key version*, so all of them become invalid
when it changes. A course computes the versions from its own records, because a crash could lose a second record.
"""

from __future__ import annotations

from app.common.wire.server import Error
from app.lab.live.room import Room
from raft_core.phrase import Text, Texts


class SignOutTexts(Texts):
    """The reasons why a connection is closed."""

    signed_out = Text("You were signed out of the course on this device. Ask your instructor if you need a new link.")
    presenter_left = Text(
        "A presenter has left the lecture, so this link was replaced. Open the room from the dashboard again."
    )


def expel(room: Room, member: str, says: str) -> None:
    """Close a member's connections to a room, because their key is no longer valid."""
    for viewer in room.viewers:
        if viewer.member == member:
            viewer.expel(Error(code="bad_key", says=says))
