"""Branches that repeat a run without one of its actions."""

from __future__ import annotations

from app.common.errors import RequestError
from app.common.texts import Errors
from app.common.wire.browser import WhatIf
from app.lab.live import branching
from app.lab.live.directives import run_directive
from app.lab.live.room import Room
from raft_core.causes.alternative import Alternative
from raft_core.causes.answer import ask_why
from raft_core.ids import NOBODY, server_number
from raft_core.phrase import Phrase
from raft_core.script import Settle
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch


def offers_answers(room: Room) -> bool:
    """Return whether a room traces causes. In a lesson or a puzzle, that could give away a hidden fault."""
    return room.guide is None and room.standing is None


async def play_without(room: Room, branch: Branch, frame: WhatIf) -> Phrase:
    """Fork a branch before an action, repeat the later ones, and say what changes. Hold the write lock."""
    alternative, end_us = _plan(room, branch, frame), branch.now_us
    fork = branching.fork(room, branch, alternative.fork_position, says=None)

    def observe(step: Step) -> bool:
        alternative.observe(fork, step)
        return False

    async def run_until(time_us: int) -> None:
        # A violation interrupts a run.
        while await room.run(time_us, observe):
            observe_since(fork.last_position - 1)

    def observe_since(position: int) -> None:
        for step in fork.steps[position - fork.fork_position :]:
            observe(step)

    for record in alternative.later:
        await run_until(record.time_us)
        room.check_steps()
        action, position = record.intervention, fork.last_position
        if action is not None and action.refusal(room.session.world(fork)) is not None:
            alternative.impossible.append(record.directive)
            continue
        await run_directive(room, fork, action or Settle(record.count))
        observe_since(position)
        await room.give_way()
    await run_until(end_us)
    return alternative.describe(fork)


def _plan(room: Room, branch: Branch, frame: WhatIf) -> Alternative:
    """Return the run without an action. Raises RequestError unless the answer to the frame's question names it."""
    server = server_number(frame.server) if frame.server else NOBODY
    exists = server == NOBODY or room.session.timeline.world(branch, frame.position).servers[server] is not None
    answer = ask_why(room.session, branch, frame.position, server) if exists and offers_answers(room) else None
    if answer is None or not any(each.directive and each.position == frame.action for each in answer.moments):
        raise RequestError("unknown_action", Errors.not_a_cause(frame.action), where="action")
    return Alternative(room.session, branch, frame.action, answer, server)
