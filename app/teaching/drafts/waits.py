"""Removal of the time in which the author of a recorded run only thought about the next action.

A shorter wait also moves the election timers, so it is accepted only if every button still has the same effect.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from math import ceil
from typing import Final

from app.teaching.drafts.playing import describe_targets
from raft_core.event import ClientCompleted, CommitAdvanced
from raft_core.session import Session
from raft_core.sim.intervention import Intervention, Refusal
from raft_core.sim.timeline import Branch

RESULTS: Final = (ClientCompleted, CommitAdvanced)
"""These events are notable, besides those at which stepping stops."""
MAX_IDLE_MS: Final = 5_000
"""A wait is kept if it ends this soon after the last notable event."""
SPARE_S: Final = 2
"""The time that a shortened wait leaves after that event, in which followers learn of a commit."""
MAX_STEPS: Final = 50_000
"""The limit on the steps of all tries, which keeps a long run within the time limit of a job."""


@dataclass(slots=True, frozen=True)
class _Effect:
    """The result of one button. Two effects are equal if students would describe them alike."""

    targets: Mapping[str, str]
    events: frozenset[type]
    busy_ms: float = field(compare=False)
    """The time from the button to its last notable event."""


def shorten_waits(session: Session, actions: Sequence[Sequence[Intervention]], waits_ms: Sequence[int]) -> list[int]:
    """Return the wait after each group of actions, without its idle time. They continue the session's main branch."""
    starts, effects, waits = [], [], list(waits_ms)
    for group, wait_ms in zip(actions, waits, strict=True):
        starts.append((session.main.last_position, session.main.now_us))
        effects.append(_press(session, session.main, group, wait_ms))
    steps = 0
    # Going backwards keeps the tries short, because the later waits have already been shortened.
    for at in reversed(range(len(waits))):
        if waits[at] - effects[at].busy_ms <= MAX_IDLE_MS:
            continue
        position, start_us = starts[at]
        for wait_ms in range(1_000 * (ceil(effects[at].busy_ms / 1_000) + SPARE_S), waits[at], 1_000):
            if steps > MAX_STEPS:
                return waits
            branch = session.fork(session.main, position)
            session.advance(branch, start_us)
            later = zip(actions[at:], [wait_ms, *waits[at + 1 :]], effects[at:], strict=True)
            if all(_press(session, branch, group, each_ms) == effect for group, each_ms, effect in later):
                waits[at] = wait_ms
            steps += branch.last_position - position
            if waits[at] == wait_ms:
                break
    return waits


def _press(session: Session, branch: Branch, actions: Sequence[Intervention], wait_ms: int) -> _Effect:
    start_us = busy_us = branch.now_us
    events: set[type] = set()
    for action in actions:
        if isinstance(session.intervene(branch, action), Refusal):
            events.add(Refusal)
    while (step := session.advance(branch, start_us + 1_000 * wait_ms)) is not None:
        if notable := [type(event) for event in step.events if event.interesting or isinstance(event, RESULTS)]:
            events.update(notable)
            busy_us = step.time_us
    return _Effect(dict(describe_targets(session.world(branch))), frozenset(events), (busy_us - start_us) / 1_000)
