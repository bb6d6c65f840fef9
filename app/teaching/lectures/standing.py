"""A student's progress in their private room, and the signs that they need help."""

from __future__ import annotations

from collections import Counter
from statistics import median
from typing import Final

from app.common.wire.lectures import Cell, Given, Look, Where
from app.common.wire.server import Goal
from app.lab.live.own_work import own_goals
from app.lab.live.puzzles import is_solved
from app.lab.live.room import Room
from app.teaching.lectures.state import LectureState, Member, Private, Standing
from raft_core.sim.timeline import Branch

IDLE_S: Final = 300
SLOW: Final = 2
SHORTEST_SLOW_S: Final = 60
"""The minimum time before a student counts as slow, since twice the median of a short step means little."""
WRONG: Final = 3
FORKS: Final = 4


def progress_of(room: Room, private: Private) -> Standing:
    """Return a member's progress in their private room."""
    branch = room.branch
    branches = room.session.timeline.branches.values()
    spots = Counter(_spot(each.parent, each.fork_position) for each in branches if each.parent is not None)
    standing = Standing(forks=sum(spots.values()), forks_at_one=max(spots.values(), default=0))
    if room.session.notebook.puzzle is not None:
        standing.done = is_solved(room)
        standing.goals = [Cell(state="met" if standing.done else "open", part=float(standing.done), time_us=None)]
    guide = room.guide
    if guide is not None:
        goals, own = guide.goals(branch), own_goals(guide, branch, private)
        standing.step, standing.done = goals.step, goals.step >= len(guide.scenario.steps)
        standing.goals = [_cell(goal, is_own=goal.id in own) for goal in goals.goals]
        of_each = zip(guide.scenario.goals, standing.goals, strict=True)
        standing.goal_points = sum(goal.points for goal, cell in of_each if cell.state == "met")
        standing.answers = {
            question: Given(choice=choice, right=right) for question, (choice, right) in guide.answers(branch).items()
        }
        # A question that a run decides while it is open has no time of answer, so a grader prefers any other answer.
        timed = {each.question for each in guide.extras(branch).answers if each.answered_s is not None}
        standing.watched = [
            each.question.id
            for each in guide.progress(branch).given
            if (each.choice is None or each.is_late) and each.decided_at is not None and not each.is_skipped
            if each.question.id in timed
        ]
    return standing


def _spot(branch: Branch, position: int) -> tuple[str, int]:
    """Return a position with the branch that first reached it, so that repeated forks of forks count as one spot."""
    return branch.holder(position).id, position


def _cell(goal: Goal, *, is_own: bool) -> Cell:
    if goal.met and goal.is_skipped:
        return Cell(state="skipped", part=0.0, time_us=None)
    if goal.met:
        return Cell(state="met" if is_own else "given", part=1.0, time_us=goal.met_at_us)
    if goal.lost:
        return Cell(state="lost", part=0.0, time_us=None)
    held, _, of = (goal.partial or "0 of 1").partition(" of ")
    part = int(held) / int(of)
    return Cell(state="partial" if part else "open", part=part, time_us=None)


def looks(state: LectureState, member: Member, where: Where, wrong: int, now: float) -> list[Look]:
    """Return the signs that a student needs help.

    Only students in a private room can be idle or slow, because followers have nothing to do.
    """
    found: list[Look] = []
    standing = member.standing
    if where == "exploring":
        idle_s = int(now) - member.last_act
        if idle_s > IDLE_S:
            found.append(Look(reason="idle", value=idle_s // 60))
        usual = state.durations.get(standing.step, []) if standing is not None and not standing.done else []
        spent_s = int(now) - member.since
        if usual and spent_s > SLOW * median(usual) and spent_s > SHORTEST_SLOW_S:
            found.append(Look(reason="slow_step", value=spent_s // 60))
    if wrong >= WRONG:
        found.append(Look(reason="wrong_predictions", value=wrong))
    # Trying again from one spot is how a puzzle is solved.
    if standing is not None and standing.forks_at_one >= FORKS and not state.round.puzzle:
        found.append(Look(reason="forks_at_one_spot", value=standing.forks_at_one))
    return found
