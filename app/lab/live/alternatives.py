"""The answers to *Why?* that a room may give, and the branches that repeat its run without one action."""

from __future__ import annotations

from app.common.errors import RequestError
from app.common.texts import Errors
from app.common.wire.browser import WhatIf
from app.lab.live import branching
from app.lab.live.directives import run_directive
from app.lab.live.room import Room
from app.learning.explain.causes import subject_of
from raft_core.causes.alternative import Alternative
from raft_core.causes.model import Answer, Subject
from raft_core.phrase import Phrase
from raft_core.script import Settle
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch


def find_answers(room: Room, branch: Branch, subject: Subject) -> list[Answer]:
    """Answer the questions about a subject, unless that could give away an open question or a hidden fault."""
    if room.guide is not None:
        scenario = room.guide.scenario
        hides_faults = any(step.dashboard and step.dashboard.hides for step in scenario.steps)
        has_changed_rule = scenario.is_round or room.session.timeline.start.settings.variant
        if hides_faults or has_changed_rule or room.guide.waiting(branch):
            return []
    return room.ask_why(room.session, branch, subject)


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
    subject = subject_of(frame)
    # A lesson judges each new branch as the learner's own work.
    answers = find_answers(room, branch, subject) if room.guide is None else []
    for answer in answers[frame.answer : frame.answer + 1]:
        if any(each.directive and each.position == frame.action for each in answer.moments):
            return Alternative(room.session, branch, frame.action, answer, subject)
    raise RequestError("unknown_action", Errors.not_a_cause(frame.action), where="action")
