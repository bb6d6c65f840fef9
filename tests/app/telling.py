"""Runs scripts, and asks the browser's code what it says about their frames."""

import subprocess
import sys
from pathlib import Path

import orjson

from app.common.languages import ENGLISH
from app.lab.live.broadcast import Broadcast
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.session import Session
from raft_core.trace.replay import replay

PROGRAM = Path(__file__).parents[1] / "js" / "fixtures" / "told_runs.js"


def broadcast_of(script):
    """Return the session of a script, and the frames that a room would send for it."""
    ran = run_silently(parse(script, "told.raft")).session
    session = Session(ran.timeline.scenario)
    broadcast = Broadcast(session)
    for step in replay(session, session.main, ran.timeline.recorded(ran.main), ran.main.last_position, ran.main.now_us):
        broadcast.add(step)
    broadcast.active.flush()
    return session, broadcast


def told(broadcasts, views=None, **view):
    """Return the texts after each step of each run. `view` has fields of the view model, and `views` those of each."""
    runs = [
        {
            "keyframe": orjson.loads(broadcast.keyframe(broadcast.active.branch, 0)),
            "steps": [step for frame in broadcast.active.frames for step in orjson.loads(frame.text)["steps"]],
            "view": views and views[number],
        }
        for number, broadcast in enumerate(broadcasts)
    ]
    return told_of_frames(runs, **view)


def told_of_frames(runs, program=PROGRAM, **view):
    """Return the same for runs that are given as their `keyframe` and `steps`."""
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", program]
    given = orjson.dumps({"sentences": ENGLISH.of_events(), "runs": runs, "view": {"playing": True, **view}})
    return orjson.loads(subprocess.run(command, input=given, stdout=subprocess.PIPE, check=True).stdout)
