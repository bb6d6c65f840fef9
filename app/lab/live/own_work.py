"""The part of a private room that is a student's own work, and the branches worth grading."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Protocol

from app.lab.live.guide import Guide
from app.lab.live.room import Room
from app.learning.lessons.questions.repair_answer import rule_of
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Extras


class Fork(Protocol):
    """The origin of a room that was copied from a presenter's. Functions take None for a room that began empty."""

    position: int


@dataclass(slots=True, frozen=True)
class OwnTrace:
    """One trace to export, with the student's own `points`.

    Up to the position `given_until`, the run is the presenter's work.
    """

    branch: Branch
    extras: Extras
    given_until: int | None = None
    points: int | None = None


def entries_of_private_room(room: Room, fork: Fork | None) -> list[OwnTrace]:
    """Return the branch with the most points, followed by each branch that adds a goal or an answer."""
    guide, entries = room.guide, list[OwnTrace]()
    if guide is None:
        # The room's lesson cannot be found. Its run is still listed, so that the grades can explain that.
        return [OwnTrace(room.branch, Extras())]
    points = {each: own_points(guide, each, fork) for each in room.session.timeline.branches.values()}
    known: set[str] = set()
    skipped = {question for each in points for question in guide.progress(each).skipped.questions}
    for branch in sorted(points, key=lambda each: (points[each], each is room.branch), reverse=True):
        goals = own_goals(guide, branch, fork) - guide.progress(branch).skipped_goals
        # Only a branch that asks a question has its answer, and only one that reaches the outcome earns the points.
        answered = skipped & guide.answers(branch).keys()
        goals |= {f"question {each}" for each in answered if guide.progress(branch).asked(each)}
        earned = (each.question for each in guide.progress(branch).given if each.is_earned)
        goals |= {f"outcome {each.id}" for each in earned if guide.has_outcome(branch, each)}
        if not entries or goals - known:
            known |= goals
            given = given_until(branch, fork) if fork is not None else None
            entries.append(OwnTrace(branch, guide.extras(branch), given, points[branch]))
    return entries


def entries_with_all_answers(room: Room, fork: Fork | None) -> list[OwnTrace]:
    """Return the `entries_of_private_room`, and a branch for each answer that they don't decide or ask."""
    guide, entries = room.guide, entries_of_private_room(room, fork)
    if guide is None:
        return entries
    for answer in guide.visited.own_answers().values():
        branches = [*(each.branch for each in entries), *room.session.timeline.branches.values()]
        deciding = (each for each in branches if guide.has_outcome(each, answer.question))
        asking = (each for each in branches if guide.progress(each).asked(answer.question.id))
        branch = next(deciding, None) or next(asking, None)
        if branch is not None and all(each.branch is not branch for each in entries):
            given = given_until(branch, fork) if fork is not None else None
            entries.append(OwnTrace(branch, guide.extras(branch), given))
    return entries


def entries_to_hand_in(room: Room) -> list[OwnTrace]:
    """Return the branches that earn something, show another answer or finish the scenario.

    The last is the branch on which the lesson continues. A room without work or a jump has none.
    """
    guide = room.guide
    if guide is None:
        return []
    visited, all_branches = guide.visited, room.session.timeline.branches
    if not (visited.earned_goals({}) or visited.own_answers() or visited.shown_outcomes() or visited.skipped_goals()):
        return []
    entries, latest = entries_with_all_answers(room, None), all_branches[visited.latest]
    entries = [*(each for each in entries if each.branch is not latest), OwnTrace(latest, guide.extras(latest))]
    finished = [each for each in all_branches.values() if guide.progress(each).is_complete]
    if finished and not any(each.branch in finished for each in entries):
        entries.insert(0, OwnTrace(finished[0], guide.extras(finished[0])))
    return entries


def own_points(guide: Guide, branch: Branch, fork: Fork | None) -> int:
    """Return the points for a branch's correct answers, and for the goals that the student met."""
    met = own_goals(guide, branch, fork)
    points = sum(goal.points for goal in guide.scenario.goals if goal.id in met)
    right = [question for question, (_, is_right) in guide.answers(branch).items() if is_right]
    return points + sum(question.points for question in guide.scenario.questions if question.id in right)


def own_goals(guide: Guide, branch: Branch, fork: Fork | None) -> set[str]:
    """Return the IDs of the goals that were met after the presenter's part of a branch."""
    until = given_until(branch, fork) if fork is not None else -1
    marks = {goal.id: guide.progress(branch).mark(goal.id) for goal in guide.scenario.goals}
    return {goal for goal, mark in marks.items() if mark.is_earned(until)}


def tested_rules(room: Room) -> Iterator[tuple[str, str]]:
    """Yield the ID of a repair and the rule for each branch that tests one, oldest first."""
    if room.guide is not None and room.guide.scenario.is_round:
        for branch in room.session.timeline.branches.values():
            for answer in room.guide.progress(branch).given:
                if answer.question.rewinds and answer.choice and not answer.is_skipped:
                    yield answer.question.id, rule_of(answer.choice)


def given_until(branch: Branch, fork: Fork) -> int:
    """Return the last position of a branch that is the presenter's work."""
    until, here = fork.position, branch
    while here.parent is not None:
        until, here = min(until, here.fork_position), here.parent
    return until
