"""A snapshot of a lecture's members and rooms, computed once and shared by all documents."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property

from app.common.wire.lectures import Cell, Where
from app.lab.live.room import Room
from app.learning.lessons import Scenario
from app.teaching.lectures.asked import ungraded_questions
from app.teaching.lectures.live_lecture import LiveLecture
from app.teaching.lectures.state import Member, Round, Standing


@dataclass(frozen=True)
class LectureSnapshot:
    """The inputs of the lecture documents.

    `step` is the presenter's step, `points` has the points of each question, and `blank` the goals without progress. By
    member, `own` has the current private rooms, and `earlier` the older ones that are still being viewed.
    """

    live: LiveLecture
    wheres: Mapping[str, Where]
    room: Room | None
    own: Mapping[str, Room]
    earlier: Mapping[str, Room]
    scenario: Scenario | None
    step: int
    points: Mapping[str, int]
    possible_points: int
    blank: list[Cell]
    round: Round
    standings: Mapping[str, Standing]
    watch_key_version: str = ""

    @cached_property
    def ungraded(self) -> frozenset[str]:
        """The questions of the round that earn no points."""
        return ungraded_questions(self.live.state, self.round, self.scenario) if self.scenario else frozenset()


def earlier_scene(live: LiveLecture, number: int, scenario: Scenario | None) -> LectureSnapshot:
    """Return a snapshot of an earlier round as it ended, with all members away."""
    state, each = live.state, live.state.rounds[number]
    return LectureSnapshot(
        live,
        dict.fromkeys(state.members, "away"),
        None,
        {},
        {},
        scenario,
        0,
        {question.id: question.points for question in scenario.questions} if scenario is not None else {},
        _possible(scenario) if scenario is not None else 0,
        [Cell(state="open", part=0.0, time_us=None) for _ in (scenario.goals if scenario is not None else ())],
        each,
        each.standings,
        live.watch_key_version(),
    )


def _possible(scenario: Scenario) -> int:
    return sum(goal.points for goal in scenario.goals) + sum(question.points for question in scenario.questions)


def snapshot_of(live: LiveLecture) -> LectureSnapshot:
    """Return a snapshot of the current round."""
    state = live.state
    room = live.known_room(state.round.room)
    found = {member.id: live.known_room(member.own.room) for member in state.present_members if member.own is not None}
    own = {member: private for member, private in found.items() if private is not None}
    earlier = _earlier(live, own)
    guide = room.guide if room is not None else None
    goals = guide.goals(room.branch) if guide is not None and room is not None else None
    scenario = guide.scenario if guide is not None else None
    return LectureSnapshot(
        live,
        _wheres(live, live.known_room(state.round.shown_room), own, earlier),
        room,
        own,
        earlier,
        scenario,
        goals.step if goals is not None else 0,
        {question.id: question.points for question in scenario.questions} if scenario is not None else {},
        goals.possible_points if goals is not None else 0,
        [Cell(state="open", part=0.0, time_us=None) for _ in (goals.goals if goals is not None else ())],
        state.round,
        {member.id: member.standing for member in state.members.values() if member.standing is not None},
        live.watch_key_version(),
    )


def _wheres(
    live: LiveLecture, room: Room | None, own: Mapping[str, Room], earlier: Mapping[str, Room]
) -> dict[str, Where]:
    found: dict[str, Where] = dict.fromkeys(live.state.members, "away")
    for viewer in room.viewers if room is not None else ():
        if viewer.member in found:
            found[viewer.member] = "following"
    for member in live.state.present_members:
        if member.id in earlier or (member.id in own and _is_in(own[member.id], member)):
            found[member.id] = "exploring"
    return found


def _earlier(live: LiveLecture, own: Mapping[str, Room]) -> dict[str, Room]:
    """Return the newest older private room that each member is viewing, unless they view their current one."""
    found: dict[str, Room] = {}
    for member in live.state.present_members:
        if member.id in own and _is_in(own[member.id], member):
            continue
        others = (live.known_room(each.room) for each in member.rooms if each is not member.own)
        inside = [room for room in others if room is not None and _is_in(room, member)]
        if inside:
            found[member.id] = inside[-1]
    return found


def _is_in(room: Room, member: Member) -> bool:
    return any(viewer.member == member.id for viewer in room.viewers)
