"""Actions embedded in lesson text: script lines followed by playback up to a condition or a time."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, cast

from app.common.errors import RequestError, as_sentence
from app.common.texts import Errors, Legal
from app.lab.live.directives import list_trials
from app.lab.live.playback_clock import StopPoint
from app.lab.live.room import Room
from app.lab.saving.records import MovesPlanned
from app.learning.lessons.acts import NoSuchServerError, StepAction, filled_now, read_act
from app.learning.lessons.conditions import predicate
from app.learning.lessons.designing import WHO, Plan
from app.learning.lessons.error import ScriptError
from app.learning.lessons.lab_moves import plan_lab_moves
from app.learning.lessons.model import InTurns
from raft_core.script import RunUntil, View, parse_directive
from raft_core.script.predicate.outlook import is_idle
from raft_core.sim.intervention import Intervention
from raft_core.sim.timeline import Branch, Recorded

CONDITION_TIMEOUT_US: Final = 20_000_000
"""The timeout for an action's condition, scaled by the lesson step's pace. The built-in lessons need at most 12 s."""
FINISH_SLICE_US: Final = 200_000
"""The simulated time that `finish_action` plays before other rooms get their turn."""
_UNTIL_IDLE: Final = read_act("play until idle")


def act_of(text: str) -> StepAction:
    """Parse a lesson action. Raises RequestError if it is invalid."""
    try:
        return read_act(text)
    except ScriptError as error:
        raise RequestError("bad_act", as_sentence(error.says), where="text", legal=error.legal) from None


def line_now(room: Room, branch: Branch, position: int, line: str) -> str:
    """Fill in the placeholders of a line or predicate from the state at a position.

    Raises RequestError if a placeholder matches no server.
    """
    known = room.guide.remembered(branch) if room.guide is not None else {}
    view = View(room.session.timeline.world(branch, position), room.session.checks(branch))
    try:
        return filled_now(line, known, view)
    except NoSuchServerError as nobody:
        name = nobody.name
        raise RequestError("nobody_there", Errors.nobody_there(name), legal=Legal.keep_playing()) from None
    except ScriptError as error:
        raise RequestError("bad_act", as_sentence(error.says), where="text", legal=error.legal) from None


async def schedule_lab_moves(room: Room, line: str, who: str = WHO) -> bool:
    """Schedule the moves of a line such as `adversary 30`, or return False for any other line. Hold the write lock."""
    session, branch = room.session, room.branch
    plan = plan_lab_moves(line, View(session.world(branch), session.checks(branch)), branch.now_us)
    if plan is not None:
        moves = [(time_us, move.directive) for time_us, move in plan]
        await room.log.act(branch, MovesPlanned(branch=branch.id, moves=moves, who=who))
        session.plan(branch, plan, who)
    return plan is not None


def read_plan(moves: Sequence[tuple[int, str]]) -> Plan:
    """Parse the moves that `schedule_lab_moves` has saved."""
    return [(time_us, cast("Intervention", parse_directive(line))) for time_us, line in moves]


def moment_of(room: Room, act: StepAction, after: Recorded | None = None) -> StopPoint | None:
    """Return the point at which playback stops after an action, or None if it keeps running.

    The playback starts now, or else `after` the action's last line.
    """
    branch = room.branch
    position, time_us = (after.position, after.time_us) if after else (branch.last_position, branch.now_us)
    if act.for_us is not None:
        return StopPoint(time_us=time_us + act.for_us)
    if not act.until:
        return None
    try:
        until = predicate(line_now(room, branch, position, act.until), {})
    except ScriptError as error:
        raise RequestError("bad_act", as_sentence(error.says), where="text", legal=error.legal) from None
    # Playback evaluates the condition after every step and cannot wait for a trial, so only authors may ask for one.
    steps = room.guide.scenario.steps if room.guide is not None else ()
    if list_trials(until) and not any(act.until == own.until for step in steps for own in step.acts):
        raise RequestError("bad_act", Errors.unexpected(act.until), where="text", legal=RunUntil(until).directive)
    return StopPoint(until.holds, time_us + round(CONDITION_TIMEOUT_US * _pace(room, branch)))


def resume_action(room: Room) -> None:
    """Give a replayed room the stopping point of the action that its run was in the middle of. It stays paused."""
    guide, branch, session = room.guide, room.branch, room.session
    if guide is None or (found := guide.last_action(branch)) is None:
        return
    act, line = found
    try:
        moment = moment_of(room, act, line)
    except RequestError:
        return
    if moment is None or moment.has_come(session, branch):
        return
    # The condition may have held and ended the action, before the learner let more time pass.
    world = None
    for position in range(line.position, branch.last_position) if moment.holds else ():
        world = session.timeline.world(branch, position, world)
        if moment.holds and moment.holds(View(world, session.checks(branch))):
            return
    if guide.held(branch) is None:
        room.clock.moment = moment
    else:
        room.clock.play_until(moment)


def play_turn(room: Room) -> None:
    """Play the turn that follows a learner's move, if the step has turns and the lab is not making the moves."""
    guide, branch = room.guide, room.branch
    if guide is None or (progress := guide.progress(branch)).is_complete or room.session.planned(branch):
        return
    task = guide.scenario.steps[progress.step].task
    if isinstance(task, InTurns) and task.turn_us is not None:
        room.clock.play_until(StopPoint(time_us=branch.now_us + task.turn_us))
    elif isinstance(task, InTurns) or guide.running_test(branch) is not None:
        room.clock.play_until(moment_of(room, _UNTIL_IDLE))


async def finish_action(room: Room) -> None:
    """Play up to the next stop at once, if the playback has a stopping point."""
    clock = room.clock
    while clock.playing and clock.moment is not None and not room.is_busy and not room.is_over:
        clock.fast_forward(room.branch.now_us + FINISH_SLICE_US)
        room.announce()
        await room.give_way()


def end_of_test(room: Room) -> StopPoint | None:
    """Return the point at which the test of a repair is over, or None if the active branch has no such test."""
    test = room.guide.running_test(room.branch) if room.guide is not None else None
    if test is None:
        return None
    # The last turn can end with several steps at the same time.
    return StopPoint(lambda view: view.world.time_us >= test.ends_us and is_idle(view.world))


def _pace(room: Room, branch: Branch) -> float:
    """Return the pace that the lesson sets for the branch's current lesson step."""
    if room.guide is None:
        return 1
    steps = room.guide.scenario.steps
    return steps[min(room.guide.progress(branch).step, len(steps) - 1)].playback.pace
