"""If only one server acts in a step, its explanation equals the step's. Offline pages rely on this."""

import pytest

from app.learning.explain.why import account, sole_actor
from tests.sim.chaos import chaotic_session


@pytest.mark.parametrize("seed", range(1, 4))
@pytest.mark.slow
def test_sole_actor_has_the_same_explanation_as_the_step(seed):
    session = chaotic_session(seed)
    timeline, branch, found = session.timeline, session.main, 0
    for step in timeline.steps(branch):
        world, heard = timeline.world(branch, step.position), timeline.explain(branch, step.position)
        if (server := sole_actor(step, heard)) is not None:
            found += 1
            assert account(world, step, server, heard) == account(world, step, None, heard)
    assert found > branch.last_position / 2
