"""The recording of a failed test has the clients' requests, so that the lab can draw their harm."""

import json

from app.lab.offline.imported_log import render_log
from raft_core.observe.observed import Observed
from raft_core.observe.read import read_log
from tests.app.telling import told_of_frames
from tests.own_raft.test_causes import first_failure, student


def test_a_program_that_forgets_its_log_is_seen_to_lose_a_confirmed_write():
    check = first_failure(student('disk.get("log", [])', "[]"), "persistence", "all crash at once")
    _, keyframe, *frames = map(json.loads, render_log(Observed(read_log(check.log)), "failed").frames)
    [steps] = told_of_frames([{"keyframe": keyframe, "steps": [step for each in frames for step in each["steps"]]}])
    print(check.name, check.says, [(s["first"], s["answers"]) for s in steps[-6:]])
    assert any(answer.endswith(": OK") for step in steps for answer in step["answers"])
    assert "was stored" in steps[-1]["first"]
