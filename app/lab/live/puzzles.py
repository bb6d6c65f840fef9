"""The result of a student's puzzle in a room, for those who grade or save it."""

from __future__ import annotations

from app.lab.live.room import Room
from raft_core.sim.timeline import Branch


def best_branch(room: Room) -> Branch:
    """Return the branch to hand in: the solved one with the most notes, or else the active one."""
    return room.solved_branch() or room.branch


def is_solved(room: Room) -> bool:
    """Return whether a branch has reached the goal of the room's puzzle."""
    return room.solved_branch() is not None
