"""The feedback and the replay of `commit-index`."""

import pytest

from raft_core.event import MatchAdvanced
from raft_core.practice import LEVELS, ProblemKey, pose
from raft_core.script import parse, run


def test_an_entry_on_a_majority_is_committed_before_the_leader_knows():
    verdict = pose(ProblemKey("commit-index", 2, 548278936)).judge({"answer": 6})
    assert not verdict.correct
    assert "entry 6 is committed. But S3 doesn't know" in verdict.explanation[-1]


@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize("seed", range(3))
def test_the_replay_starts_with_the_pictured_logs_and_has_only_acknowledgements(level, seed):
    problem = pose(ProblemKey("commit-index", level, seed))
    [shown] = problem.judge(problem.solution).demonstrations
    outcome = run(parse(shown.script))
    logs = [each.node.log for each in outcome.session.timeline.world(outcome.branch, shown.start).members()]
    terms = [tuple(entry.term for entry in log.entries(1, log.last_index)) for log in logs]
    assert terms == [row.log for row in problem.picture.rows]
    steps = outcome.branch.steps[shown.start :]
    assert steps
    assert all(any(isinstance(event, MatchAdvanced) for event in step.events) for step in steps)
