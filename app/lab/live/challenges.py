"""The reply to the question whether a learner has reached the goal of a changed rule."""

from functools import cache

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.common.wire.browser import JudgeGoal
from app.common.wire.server import GoalVerdict
from app.lab.live.answers import is_withheld, run_of
from app.lab.live.room import Room
from raft_core.explore.demonstration import list_scripts
from raft_core.explore.success import find_success
from raft_core.sim.timeline import Branch


@cache
def _goals() -> dict[str, str]:
    return {variant: path.parent.name for variant, path in list_scripts().items()}


async def goal_verdict(room: Room, branch: Branch, frame: JudgeGoal) -> GoalVerdict:
    """Judge a position of a branch. Raises RequestError for an unknown variant."""
    if (goal := _goals().get(frame.variant)) is None:
        says = Errors.unknown_variant(repr(frame.variant))
        raise RequestError("unknown_variant", says, where="variant", legal=Legal.name_of_rules())
    verdict = GoalVerdict(request=frame.request, branch=branch.id, position=frame.position, variant=frame.variant)
    if room.processes is not None or is_withheld(room, branch, frame.position):
        return verdict
    work = find_success(run_of(room, branch), goal, frame.position)
    if (success := await room.answers.get((branch.id, goal, frame.position), work)) is None:
        return verdict
    subject = {"cause_position": success.subject.position, "client": success.subject.client}
    return verdict.model_copy(update={"harm": success.harm, "has_decision": success.has_decision, **subject})
