"""The decision whether a learner's run has reached the goal of a variant's challenge, by whatever moves."""

from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.answer import find_answers
from raft_core.analysis.why.departures import find_departures
from raft_core.analysis.why.harms import LONG_WAIT_TIMEOUTS
from raft_core.analysis.why.model import Subject
from raft_core.analysis.work import Work
from raft_core.explore.client_harm import HARMS
from raft_core.machine import Command
from raft_core.sim.client import Operation
from raft_core.sim.world import World

RECENT_STEPS: Final = 200
"""The number of steps in which a departure from Raft is looked for, if the goal is no harm that *Why* explains."""


@dataclass(slots=True, frozen=True)
class Success:
    """The harm that a changed rule has done in a learner's run."""

    harm: str
    subject: Subject  # the event that *Why* explains
    has_decision: bool = True  # whether *Why* names the changed rule's decision, so that Raft's can be replayed there


def find_success(run: Run, goal: str, position: int) -> Work[Success | None]:
    """Return the goal, or else another harm to a client, if a changed rule has brought it about at a position.

    A harm that Raft would have suffered too, such as that of a lost disk, is no success.
    """
    for success in sorted(_list_harms(run, position), key=lambda each: each.harm != goal):
        if (yield from _names_decision(run, success.subject)):
            return success
    if goal == "no_harm" or (goal == "lost_leader" and HARMS[goal](run.world(position))):
        departures = find_departures(run, max(1, position - RECENT_STEPS), position)
        if departures:
            subject = Subject(departures[-1])
            return Success(goal, subject, (yield from _names_decision(run, subject)))
    return None


def _names_decision(run: Run, subject: Subject) -> Work[bool]:
    answers = yield from find_answers(run, subject)
    return bool(answers) and any(moment.instead for moment in answers[0].moments)


def _list_harms(run: Run, position: int) -> Iterator[Success]:
    world = run.world(position)
    harms = run.status.at(position).harms
    for harm in harms:
        if harm.client:
            yield Success(harm.kind, Subject(harm.position))
        elif harm.property == "state_machine_safety" and HARMS["different_values"](world):
            # If a client's write is among the values that differ, that remains the subject.
            yield Success("different_values", Subject(harms[0].position))
    for request in _list_long_waits(world):
        command = request.command
        yield Success("no_answer", Subject(_find_start(run, command, position), now=position, client=command.client_id))


def _find_start(run: Run, command: Command, last: int) -> int:
    """Return the position at which a request began that still waits at the position `last`."""

    def has_begun(position: int) -> bool:
        client = run.world(position).clients.get(command.client_id)
        return client is not None and client.pending is not None and client.pending.command == command

    return bisect_left(range(last), True, key=has_begun)


def _list_long_waits(world: World) -> list[Operation]:
    long_us = LONG_WAIT_TIMEOUTS * world.settings.election_timeout[1]
    pending = (client.pending for client in world.clients.values() if client.pending)
    return [each for each in pending if not each.to and world.time_us - each.invoked_at_us >= long_us]
