"""The replies to the questions whether a learner has reached the goal of a changed rule, and how close they came."""

from dataclasses import asdict
from functools import cache
from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.common.wire.browser import FindNearMiss, JudgeGoal
from app.common.wire.server import GoalVerdict, NearMiss
from app.lab.live.answers import is_withheld, run_of
from app.lab.live.room import Room
from app.lab.live.timing import BUDGET_S
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.sweep.outcomes import is_settled
from raft_core.explore.demonstration import list_scripts
from raft_core.explore.near_miss import find_near_miss
from raft_core.explore.success import find_success
from raft_core.role import NEVER
from raft_core.sim.timeline import Branch

MAX_WAIT_TIMEOUTS: Final = 2
"""The number of election timeouts after the last action at which an attempt is over, even if it hasn't settled."""


@cache
def _goals() -> dict[str, str]:
    return {variant: path.parent.name for variant, path in list_scripts().items()}


def _find_goal(variant: str) -> str:
    if (goal := _goals().get(variant)) is None:
        says = Errors.unknown_variant(repr(variant))
        raise RequestError("unknown_variant", says, where="variant", legal=Legal.name_of_rules())
    return goal


async def goal_verdict(room: Room, branch: Branch, frame: JudgeGoal) -> GoalVerdict:
    """Judge a position of a branch. Raises RequestError for an unknown variant."""
    goal = _find_goal(frame.variant)
    verdict = GoalVerdict(request=frame.request, branch=branch.id, position=frame.position, variant=frame.variant)
    if room.processes is not None or is_withheld(room, branch, frame.position):
        return verdict
    work = find_success(run_of(room, branch), goal, frame.position)
    if (success := await room.answers.get((branch.id, goal, frame.position), work)) is None:
        return verdict
    subject = {"cause_position": success.subject.position, "client": success.subject.client}
    verdict = verdict.model_copy(update={"harm": success.harm, "has_decision": success.has_decision, **subject})
    room.reached_goals[branch.id] = verdict
    return verdict


async def near_miss_frame(room: Room, branch: Branch, frame: FindNearMiss) -> NearMiss:
    """Search a little further for a finished attempt's near miss. Raises RequestError for an unknown variant."""
    goal, run = _find_goal(frame.variant), run_of(room, branch)
    records = room.session.timeline.recorded(branch)
    if room.guide is not None or not records or not _is_over(run, records[-1].time_us):
        return NearMiss(request=frame.request, is_complete=True, is_over=False)
    search = room.answers.find((branch.id, goal, records[-1].position), find_near_miss(run, goal), "sweep")
    await search.advance(BUDGET_S)
    found = asdict(search.work.result) if search.work.result else {}
    return NearMiss(request=frame.request, is_complete=search.work.is_complete, is_over=True, **found)


def _is_over(run: Run, last_action_us: int) -> bool:
    """Return whether the learner has seen what their last action does."""
    waited_us, timeout_us = run.branch.now_us - last_action_us, run.world().settings.election_timeout[1]
    has_stopped = run.session.next_due_us(run.branch) == NEVER
    return has_stopped or waited_us >= MAX_WAIT_TIMEOUTS * timeout_us or (waited_us > 0 and is_settled(run))
