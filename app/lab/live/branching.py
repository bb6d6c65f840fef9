"""Forking a room's branches and switching between them."""

from __future__ import annotations

from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors, Legal, Parts
from app.common.wire.server import Branches
from app.lab.live.puzzle_rules import BRANCHES_FACTOR
from app.lab.live.room import Room
from app.lab.saving.records import BranchForked, BranchReopened, BranchSelected
from raft_core.phrase import Text
from raft_core.role import NEVER
from raft_core.sim.timeline import Branch

LAB_BRANCH_STEPS: Final = 50
"""The steps that a branch counts as if it opens a lesson step. Those branches have no limit of their own."""


def activate(room: Room, branch: Branch, because: str | None = None) -> None:
    """Make a branch active and notify the viewers. The caller must hold the write lock."""
    room.log.mark(room.branch)
    room.log.note(BranchSelected(branch=branch.id))
    _activate(room, branch, because)


def fork(room: Room, branch: Branch, position: int, says: Text | None = Parts.forked) -> Branch:
    """Fork a branch at a position, activate the fork and notify the viewers. The caller must hold the write lock."""
    check_branches(room)
    new_branch = _create(room, branch, position)
    because = (
        room.words(says(name=new_branch.name, seconds=f"{new_branch.now_us / 1_000_000:.1f}"))
        if says is not None
        else None
    )
    _activate(room, new_branch, because)
    return new_branch


def fork_for_step(room: Room, branch: Branch, position: int) -> Branch:
    """Activate a new fork on which the lab opens a lesson step. The caller must hold the write lock."""
    new_branch = _create(room, branch, position, opens_step=True)
    _activate(room, new_branch, None)
    return new_branch


def reopen(room: Room, branch: Branch) -> None:
    """Activate an unused branch as if it had just been forked. The caller must hold the write lock."""
    room.log.mark(room.branch)
    room.log.note(BranchReopened(branch=branch.id))
    room.session.restore_plan(branch)
    if room.guide is not None:
        room.guide.fork(branch, opens_step=True)
    _activate(room, branch, None)


def check_branches(room: Room) -> None:
    """Raise RequestError if the room may have no more branches."""
    limit, visited = room.settings.max_branches, room.guide.visited if room.guide is not None else None
    if visited is not None and visited.skipping is not None:
        return
    if room.puzzle.terms is not None:
        limit *= BRANCHES_FACTOR
    if (
        len(room.broadcast.streams) - len(room.broadcast.replacements) - (visited.lab_branches if visited else 0)
        >= limit
    ):
        raise RequestError("branches_limit", Errors.branches_limit(limit), legal=Legal.most_branches(limit))


def can_replace(room: Room, branch: Branch, position: int) -> bool:
    """Return whether only time has passed after a position, so that hiding the later steps hides nobody's work."""
    children = [each for each in room.session.timeline.branches.values() if each.parent is branch]
    work = [*branch.recorded, *(each.position for each in room.session.notebook.on(branch))]
    return (
        branch is room.branch
        and position >= max([branch.fork_position, *work, *(each.fork_position for each in children)])
        and len(room.broadcast.replacements) < room.settings.max_branches
    )


def replace(room: Room, branch: Branch, position: int, time_us: int = 0) -> Branch:
    """Continue a branch from a position and a time, without its later steps. The caller must hold the write lock.

    Those steps are in the journal and on their way to the viewers, so they stay, on a branch that viewers hide.
    """
    new_branch = _create(room, branch, position, replaces=True)
    new_branch.name = branch.name
    due_us = room.session.next_due_us(new_branch)
    new_branch.now_us = max(new_branch.now_us, min(time_us, branch.now_us, time_us if due_us == NEVER else due_us - 1))
    room.broadcast.replacements.add(new_branch.id)
    _activate(room, new_branch, None)
    return new_branch


def _create(room: Room, branch: Branch, position: int, *, replaces: bool = False, opens_step: bool = False) -> Branch:
    room.puzzle.check_fork(position)
    room.log.mark(room.branch)
    new_branch = room.session.fork(branch, position)
    room.log.note(
        BranchForked(branch=branch.id, position=position, id=new_branch.id, replaces=replaces, opens_step=opens_step)
    )
    room.broadcast.open(new_branch)
    if room.guide is not None:
        room.guide.fork(new_branch, opens_step=opens_step)
        room.steps_taken += LAB_BRANCH_STEPS if room.guide.visited.skipping is not None else 0
    return new_branch


def tell_branches(room: Room, because: str | None = None) -> None:
    """Send the list of branches to all viewers."""
    frame = Branches(branches=room.broadcast.branches(), branch=room.branch.id, because=because)
    room.notify_owner()
    room.tell(frame, "branches")


def _activate(room: Room, branch: Branch, because: str | None) -> None:
    room.broadcast.active.flush()
    room.broadcast.active = room.broadcast.stream(branch.id)
    tell_branches(room, because)
    room.tell_puzzle()
    if room.guide is not None:
        room.broadcast.post(room.guide.goals(branch), "goals", for_newcomers=True)
        for question in room.guide.enter(branch):
            room.tell_question(question)


def check_position(branch: Branch, position: int) -> None:
    """Raise RequestError if the branch has not reached the position."""
    if position > branch.last_position:
        says = Errors.position_not_reached(branch=branch.id, position=position)
        raise RequestError("unknown_position", says, where="position", legal=Legal.positions(branch.last_position))
