"""The servers that count as removed."""

import pytest

from raft_core import parse, run
from raft_core.analysis.facts.removal import removed_servers
from tests.analysis.stalls.clusters import LED, THREE

REMOVED = "remove S3; run 100ms; crash S3"


@pytest.mark.parametrize(
    ("script", "removed"),
    [
        ("run 1ms", []),
        ("remove S3", []),
        ("crash S2; remove S3; run 1s", []),
        ("crash S3; wipe S3", []),
        ("add S4", []),
        ("isolate S1; add S4; run 2s; heal; run 1s", []),
        (REMOVED, [3]),
        (f"snapshot S1; snapshot S2; snapshot S3; {REMOVED}", [3]),
        (f"{REMOVED}; add S4", [3]),
        (f"{REMOVED}; crash S1; crash S2; restart S1; restart S3", [3]),
        (f"{REMOVED}; wipe S3; snapshot S1; snapshot S2", [3]),
        (f"{REMOVED}; crash S1; crash S2; wipe S1; wipe S2", [3]),
        (f"set snapshot_every=1; {REMOVED}; wipe S3", [3]),
        (f"{REMOVED}; add S3", []),
        (f"{REMOVED}; add S3 as=learner; run 100ms", []),
        ("add S4; crash S4; run 100ms; remove S4; run 100ms; snapshot S1; snapshot S2; snapshot S3", [4]),
        ("remove S1; run 2s; reconfigure S2 S4 S5", [1]),
        ("reconfigure S1 S4 S5; run 200ms", [2, 3]),
        ("isolate S1; run 2s; remove S1; run 100ms", [1]),
        ("crash S1; crash S2; force S3; run 1s", [1, 2]),
    ],
)
def test_a_server_is_removed_from_the_commit_of_its_removal_until_it_is_added_again(script, removed):
    session = run(parse(f"{THREE}; {LED}; {script}"), describes_steps=False).session
    assert removed_servers(session.world(session.main)) == removed
