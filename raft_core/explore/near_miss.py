"""The near miss of a challenge: an attempt that would have reached the goal with one action at another moment."""

from dataclasses import dataclass
from typing import Final

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.sweep.subjects import list_subjects
from raft_core.analysis.sweep.sweep import Sweep, list_gestures
from raft_core.analysis.work import Work
from raft_core.explore.success import find_success
from raft_core.sim import intervention as actions
from raft_core.sim.timeline import Recorded

FAULTS: Final = (actions.Crash, actions.Pause, actions.CutLink, actions.Isolate, actions.Partition)


@dataclass(slots=True, frozen=True)
class NearMiss:
    """The position of an action, that of its sweep's subject, and a time at which the action reaches the goal."""

    action: int
    subject: int
    time_us: int


def find_near_miss(run: Run, goal: str) -> Work[NearMiss | None]:
    """Return how moving a run's last fault would reach a goal, or None if it wouldn't or doesn't need to.

    A fault that is repaired too early or too late is a near miss as well, so the last repair is tried next.
    """
    gestures = list_gestures(run)
    kinds = FAULTS, (actions.Restart, actions.Resume, actions.HealLink, actions.HealEverything)
    for kind in kinds:
        gesture = next((each for each in reversed(gestures) if isinstance(each[0].intervention, kind)), None)
        if gesture and (found := (yield from _try_moving(run, gesture, goal))):
            return None if found.time_us == gesture[0].time_us else found
    return None


def _try_moving(run: Run, gesture: list[Recorded], goal: str) -> Work[NearMiss | None]:
    """Try the action's own moment, and then the closest one of each band."""
    action, action_us = gesture[-1].position, gesture[0].time_us
    subjects = yield from list_subjects(run, action)
    # Most goals are harms to a client.
    subject = next((each for each in subjects if each.command), subjects[0])
    sweep = Sweep(run, gesture, subject, compares=False)
    yield from sweep.fill()
    (row,) = sweep.rows
    closest = {row.outcomes[each]: each for each in sorted(row.outcomes, key=lambda each: -abs(each - action_us))}
    for time_us in sorted(closest.values(), key=lambda each: abs(each - action_us)):
        moved = (yield from sweep.play(row, time_us)).run
        success = yield from find_success(moved, goal, moved.branch.last_position)
        if success is not None and success.harm == goal:
            return NearMiss(action, subject.position, time_us)
    return None
