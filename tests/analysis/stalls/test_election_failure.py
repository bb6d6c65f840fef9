"""The reason why a candidate has not won."""

import pytest

from raft_core import parse, run
from raft_core.analysis.stalls.election_failure import ElectionFailure, classify_election

LED = "timeout S1; settle"
BEHIND = f"{LED}; isolate S3; client c1 put x 1 to=S1; settle; heal"


@pytest.mark.parametrize(
    ("script", "rivals", "was_refused", "expected"),
    [
        ("isolate S3; timeout S2", [2, 3], False, ElectionFailure("no_majority")),
        (f"{LED}; set pre_vote=on", [], True, ElectionFailure("leader_heard", (1,))),
        (BEHIND, [3], True, ElectionFailure("log_too_old", (1,))),
        # A server that is down refuses nobody.
        (f"{BEHIND}; crash S1", [3], True, ElectionFailure("log_too_old", (2,))),
        ("timeout S2", [3, 2], True, ElectionFailure("split_vote", (2, 3))),
        (LED, [3], True, ElectionFailure("refused")),
        (LED, [3], False, ElectionFailure("late_votes")),
    ],
)
def test_a_failure_gets_its_most_lasting_reason(script, rivals, was_refused, expected):
    outcome = run(parse(f"cluster S1 S2 S3 timers=manual; {script}; timeout S3"))
    world = outcome.session.timeline.edge(outcome.branch)
    assert classify_election(world, world.server(3).node, rivals, was_refused=was_refused) == expected
