"""With `parallel_vote=on`, a candidate asks for votes while it writes, and still leads only after the write."""

import pytest

from raft_core.practice.recorder import Recorder
from raft_core.script import ScriptError, parse
from raft_core.settings import Settings
from raft_core.trace.document import settings_document

CLUSTER = "cluster S1 S2 S3 timers=manual latency=1ms fsync=10ms"


@pytest.mark.parametrize(("setting", "role"), [("", "candidate"), ("parallel_vote=on", "leader")])
def test_an_election_takes_one_disk_write_instead_of_two(setting, role):
    run = Recorder(f"{CLUSTER} {setting}")
    run.do("timeout S1", "run 13ms")
    assert run.holds(f"S1.role = {role} and violations = 0")


def test_a_candidate_with_a_majority_waits_for_its_own_disk():
    run = Recorder(f"{CLUSTER} parallel_vote=on")
    run.do("disk S1 fsync=100ms", "timeout S1", "run 50ms")
    assert sorted(run.node(1).role.votes) == [2, 3]
    assert run.holds("S1.role = candidate")
    run.do("run 51ms")
    assert run.holds("S1.role = leader and violations = 0")


def test_a_request_waits_for_entries_that_are_not_on_disk():
    run = Recorder(f"{CLUSTER} parallel_vote=on")
    run.do("timeout S1", "settle", "disk S2 fsync=100ms", "client c1 put x 1 to=S1", "run 20ms")
    run.do("timeout S2", "run 50ms")
    assert run.holds("S2.term = 2 and S3.term = 1")


def test_documents_have_the_setting_only_if_it_is_on():
    assert "parallel_vote" not in settings_document(Settings())
    assert settings_document(Settings(parallel_vote=True))["parallel_vote"] is True


def test_the_setting_cannot_change_during_a_run():
    with pytest.raises(ScriptError):
        parse(f"{CLUSTER}\nset parallel_vote=on")
