"""The recording of a failed test has the clients' requests, so that the lab can draw their harm."""

import json

from app.lab.offline.imported_log import render_log
from raft_core.observe.observed import Observed
from raft_core.observe.read import read_log
from tests.app.telling import told_of_frames
from tests.own_raft.test_causes import first_failure, student


def test_a_failed_test_shows_the_clients_ok_and_the_leader_that_lacks_its_write():
    check = first_failure(student(" and fresh", ""), "replication", "a shorter log of the same term loses")
    _, keyframe, *frames = map(json.loads, render_log(Observed(read_log(check.log)), "failed").frames)
    run = {"keyframe": keyframe, "steps": [step for each in frames for step in each["steps"]]}
    kinds = {event["kind"] for step in run["steps"] for event in step["events"]}
    # The links of the crashed S1 are healed, which must not look like a restart.
    assert kinds & {"ServerCrashed", "ServerRestarted"} == {"ServerCrashed"}
    [[*_, end]] = told_of_frames([run], names={}, recorded={"imported": {}})
    assert end["answers"][0].endswith(": OK")
    assert end["second"] == "No client has noticed yet."
    assert [server for server, texts in end["tags"].items() if "leads without y = 2" in texts] == ["S3"]
