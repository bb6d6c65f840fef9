"""The background load."""

import pytest

from raft_core.script import ScriptError, parse, run
from raft_core.sim.load import LOAD_CLIENTS, LOAD_KEYS
from raft_core.trace.digest import Digest


def played(script):
    outcome = run(parse(script))
    assert outcome.passed, outcome.transcript[-3:]
    return outcome.session


def writes(session):
    return sum(client.serial_number for client in session.world(session.main).clients.values())


def digest(session):
    digest = Digest()
    for step in session.timeline.steps(session.main):
        digest.update(step)
    return digest.hexdigest()


def test_the_load_writes_at_its_rate_and_records_nothing():
    session = played("cluster S1 S2 S3; run until leader != none; set load=20; run 2s; expect linearizable = yes")
    assert writes(session) == 40
    assert [record.directive for record in session.timeline.recorded(session.main)] == ["set load=20"]
    assert len(session.checks(session.main).committed_machine.values) == LOAD_KEYS


def test_the_load_can_be_changed_and_turned_off():
    session = played("cluster S1 S2 S3 load=10; run 1s; set load=2; run 1s; set load=off; run 2s; expect converged")
    assert writes(session) == 12


def test_the_backlog_is_limited_while_nothing_commits_and_the_load_resumes_afterwards():
    stuck = "cluster S1 S2 S3 load=20; partition S1 | S2 | S3; run 2s"
    assert writes(played(stuck)) == len(LOAD_CLIENTS)
    played(f"{stuck}; heal; run 4s; expect metrics.commits = 40 and violations = 0")


def test_a_run_under_load_is_reproducible():
    script = "cluster S1 S2 S3 seed=5 load=20 loss=10%; run 1s; crash S1; run 1s"
    assert digest(played(script)) == digest(played(script))


@pytest.mark.parametrize("value", ["0", "101", "fast", "2.5"])
def test_an_invalid_load_is_refused(value):
    with pytest.raises(ScriptError, match="from 1 to 100"):
        parse(f"cluster S1 load={value}")
