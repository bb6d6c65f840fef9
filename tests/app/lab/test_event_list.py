"""The lines of *What happened* are true of their run, and no explanation shows a line of script."""

import json
import re

import pytest

from app.learning.explain.why import account
from raft_core.analysis.facts.actions import list_actions
from raft_core.event import BecameLeader, ElectionStarted
from raft_core.ids import server_number
from tests.analysis.why.random_runs import random_script
from tests.app.telling import PROGRAM, broadcast_of, told_of_frames

LED = "cluster S1 S2 S3 S4 S5 seed=1 timing=classroom; timeout S1; run 3s; "
EVERY_ACTION = """client c1 put x 1; duplicate S1>S2; delay S1>S3 1s; drop S1>S4; run 3s; client c1 append x 2; run 2s
client c1 cas x 12 3; run 2s; client c1 delete x; run 2s; client c1 get x read=local to=S2; heartbeat S1; deliver S1>S2
snapshot S2; pause S2; resume S2; crash S2; wipe S2; restart S2; cut S1>S3; heal S1>S3; heal; link S1-S2 loss=5%
disk S3 full; disk S3 fsync=1ms..2ms; clock S4 rate=2; timer S4 election_timeout=9s..10s; set pre_vote=on loss=1%
add S6 as=learner; run 4s; promote S6; run 4s; remove S5; run 4s; transfer S3; run 4s; reconfigure S1 S3 S4; run 4s
force S3"""
SCRIPTS = {
    "cut off": LED + "isolate S3; run 20s; client c1 put x 1; run 20s; heal; run 9s",
    "drags": LED + "isolate S1; partition S1 S2 | S3 S4 S5; run 1s; heal; run 1s; cut S5-S1; cut S5-S2; cut S5-S3",
    "harm": LED + "isolate S3; client c1 put x 1; run 2s; client c1 get x read=local to=S3",
    "every action": LED + EVERY_ACTION,
    **{f"seed {seed}": random_script(seed, rounds=4) for seed in range(4)},
}


@pytest.fixture(scope="module")
def runs():
    """Provide the session, the steps, the lines and the described moves of each script."""
    sessions, broadcasts = zip(*map(broadcast_of, SCRIPTS.values()), strict=True)
    frames = [
        {
            "keyframe": json.loads(each.keyframe(each.active.branch, 0)),
            "steps": [step for frame in each.active.frames for step in json.loads(frame.text)["steps"]],
        }
        for each in broadcasts
    ]
    found = told_of_frames(frames, PROGRAM.with_name("listed_events.js"))
    for run, session in zip(found, sessions, strict=True):
        positions = range(1, session.main.last_position + 1)
        run.update(session=session, steps=[session.timeline.step(session.main, each) for each in positions])
    return dict(zip(SCRIPTS, found, strict=True))


def texts(run, kind):
    return [line["says"] for line in run["lines"] if line["kind"] == kind]


@pytest.mark.parametrize("name", SCRIPTS)
def test_each_action_has_one_line_and_is_explained_in_words(runs, name):
    run, session = runs[name], runs[name]["session"]
    actions = [each.records[-1] for each in list_actions(session.timeline, session.main)]
    lines = [line for line in run["lines"] if line["kind"] == "action"]
    assert [line["position"] for line in lines] == [each.position for each in actions]
    for line, action in zip(lines, actions, strict=True):
        world, step = session.timeline.world(session.main, action.position), run["steps"][action.position - 1]
        told = account(world, step, None, session.timeline.explain(session.main, action.position))
        for says in (line["says"], told.headline, told.text, dict(run["moves"])[action.directive]):
            assert says
            assert not re.search(rf"(^|: ){re.escape(action.directive)}", says)


@pytest.mark.parametrize("name", SCRIPTS)
def test_elections_are_counted_truly_and_each_leader_has_a_line(runs, name):
    lines, events = runs[name]["lines"], [(step.position, each) for step in runs[name]["steps"] for each in step.events]
    wins = {(each.server, each.term): at for at, each in events if isinstance(each, BecameLeader)}
    assert set(wins.values()) <= {line["position"] for line in lines}
    for line in lines:
        if found := re.fullmatch(r"(S\d) started (\d+) elections and (.*)", line["says"]):
            server, count = server_number(found[1]), int(found[2])
            later = [each for at, each in events if at >= line["position"] and isinstance(each, ElectionStarted)]
            won = [(server, each.term) in wins for each in later if each.server == server][:count]
            assert won == [False] * (count - 1) + [found[3] == "won only the last."]


def test_the_elections_of_a_server_that_is_cut_off_share_one_line(runs):
    healed = next(step.position for step in runs["cut off"]["steps"] if step.cause.directive == "heal")
    count = sum(
        isinstance(each, ElectionStarted) for step in runs["cut off"]["steps"][1:healed] for each in step.events
    )
    assert texts(runs["cut off"], "event")[:3] == [
        "S1 won the election for term 1.",
        f"S3 started {count} elections and lost them all.",
        "S1 committed x = 1.",
    ]


def test_a_drag_is_one_action(runs):
    _, split, healed, _ = texts(runs["drags"], "action")
    assert (split, healed) == ("S1 and S2 are cut off from the rest.", "Every link works again.")


def test_harm_to_a_client_has_its_line(runs):
    (harm,) = texts(runs["harm"], "harm")
    assert "x = 1" in harm
