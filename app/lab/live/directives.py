"""Execution of script directives at the end of a room's active branch."""

from __future__ import annotations

from time import monotonic
from typing import Final

from app.common.errors import RequestError, as_sentence, message_of
from app.common.languages import ENGLISH, Words
from app.common.texts import Errors, Legal, Parts
from app.lab.live.room import SLICE_S, Room
from app.lab.saving.records import DirectiveRun
from raft_core.script import Predicate, RunFor, RunUntil, Settle, View
from raft_core.script import StepOn as StepDirective
from raft_core.script.directive import Action
from raft_core.script.predicate.outlook import TRIALS
from raft_core.sim.intervention import Intervention
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

SETTLE_SLICE: Final = 32
WHO: Final = "learner"


async def run_directive(room: Room, branch: Branch, action: Action, who: str = WHO) -> None:
    """Run one directive on the active branch. The caller must hold the write lock.

    A refused directive changes nothing, and neither does a query. Raises RequestError if a puzzle forbids the move.
    """
    session = room.session
    match action:
        case Intervention():
            room.puzzle.check_move(action)
            await room.log.act(branch, DirectiveRun(branch=branch.id, directive=action.directive, who=who))
            done = session.intervene(branch, action, who)
            if isinstance(done, Step):
                room.take(done)
            if room.clock.playing:
                # The durable note determines this step, and the clock logs its digest within a second.
                room.log.needs_no_mark(branch)
        case Settle(count=count):
            await room.log.act(branch, DirectiveRun(branch=branch.id, directive=action.directive, who=who))
            await _settle(room, branch, count)
        case StepDirective(count=count):
            await count_steps(room, count)
        case RunFor(duration_us=duration_us):
            await room.run(branch.now_us + duration_us, _never)
        case RunUntil(predicate=predicate, within_us=within_us):
            await _run_until(room, branch, predicate, branch.now_us + within_us)


async def evaluate(room: Room, view: View, predicate: Predicate) -> bool:
    """Return whether a predicate holds, running its trials in slices."""
    for name in list_trials(predicate):
        deadline, holds = 0.0, True
        for holds in TRIALS[name](view.world):
            if monotonic() > deadline:
                await room.give_way()
                if room.is_over:
                    raise RequestError("room_over", Errors.room_over())
                deadline = monotonic() + SLICE_S
            if not holds:
                break
        view.trials[name] = holds
    return predicate.holds(view)


def list_trials(predicate: Predicate) -> set[str]:
    """Return the names in a predicate that need a trial."""
    return {name.text for name in predicate.names} & TRIALS.keys()


async def _run_until(room: Room, branch: Branch, predicate: Predicate, until_us: int) -> None:
    session, has_trials = room.session, bool(list_trials(predicate))
    asked_at = -1

    def stops(step: Step) -> bool:
        nonlocal asked_at
        asked_at = step.position
        return has_trials or predicate.holds(View(session.world(branch), session.checks(branch)))

    while not await evaluate(room, View(session.world(branch), session.checks(branch)), predicate):
        # A violation or a question stops the run without asking `stops`, and ends it.
        if not await room.run(until_us, stops) or asked_at != branch.last_position:
            return


async def _settle(room: Room, branch: Branch, count: int | None) -> None:
    try:
        for step in room.session.settle(branch, count):
            room.take(step)
            if step.position % SETTLE_SLICE == 0:
                await room.give_way()
    except RuntimeError as error:
        raise RequestError("no_rest", as_sentence(message_of(error)), where="directive", legal="run, step") from None


async def count_steps(room: Room, count: int) -> None:
    left = count

    def enough(_: Step) -> bool:
        nonlocal left
        left -= 1
        return left <= 0

    check_due(room)
    await room.run(None, enough)


def check_due(room: Room) -> None:
    """Raise RequestError if no step is scheduled."""
    if room.next_due_us() is None:
        raise RequestError("nothing_due", Errors.nothing_due(), legal=Legal.an_intervention())


def sentence(says: str, words: Words = ENGLISH) -> str:
    """Translate a message from the engine, capitalize it and add a full stop."""
    told = words(says)
    told = told[:1].upper() + told[1:]
    return told if told.endswith(".") else words(Parts.sentence(told))


def _never(_: Step) -> bool:
    return False
