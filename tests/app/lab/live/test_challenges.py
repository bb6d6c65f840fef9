"""Every changed rule is a challenge whose hints reach its goal, and only harm is red or stops the run."""

import asyncio
import json
import subprocess
import sys
from itertools import combinations
from pathlib import Path

import pytest

from app.common.errors import RequestError
from app.learning.explain.ideas import IDEAS
from app.learning.explain.sheet import challenge_document
from raft_core.analysis.facts.reach import leaders_of
from raft_core.explore.challenge import derive_challenge
from raft_core.explore.client_harm import HARMS
from raft_core.explore.demonstration import list_scripts
from raft_core.script import parse
from tests.app.round_player import story
from tests.app.telling import PROGRAM, broadcast_of, told
from tests.app.watching import ask, news, room_of

SCRIPTS = list_scripts()
SANDBOX = "cluster S1 S2 S3 S4 S5 timing=classroom"
REQUESTS = "run 9s; client c1 put x 1; run 4s; client c1 append x a; run 4s; client c1 get x; run 4s"

STALE_LOCAL_READ = """timeout S1; run 3s; client c1 put x 1; run 3s; isolate S5; client c1 put x 2; run 2s
client c1 get x read=local to=S5; run 2s"""


async def play(settings, script, moves=(), *, is_whole=True):
    """Send the lines of a script and some moves to a new room. Return it with its viewer."""
    room = room_of(settings, script)
    viewer = room.enter("control")
    for line in (*(action.directive for action in parse(script).doings), *moves):
        frame = {"directive": line, "branch": "main", "position": None, "is_whole": is_whole}
        reply = await ask(room, viewer, type="intervene", request=1, **frame)
        assert reply["type"] == "accepted", (line, reply)
    return room, viewer


def judge(room, viewer, variant):
    position = room.branch.last_position
    return ask(room, viewer, type="judge_goal", request=2, branch="main", position=position, variant=variant)


@pytest.mark.slow
def test_the_second_hint_has_words_and_reaches_the_goal(make_settings):
    settings, without_decision = make_settings(max_rate=1000), []

    async def story(variant, challenge):
        room, viewer = await play(settings, challenge["set_up"])
        assert (await judge(room, viewer, variant))["harm"] is None, variant
        room, viewer = await play(settings, challenge["set_up"], challenge["moves"])
        verdict = await judge(room, viewer, variant)
        assert verdict["harm"] == challenge["goal"], variant
        if not verdict["has_decision"]:
            without_decision.append(variant)

    challenges = {name: challenge_document(derive_challenge(path)) for name, path in sorted(SCRIPTS.items())}
    check_words(challenges)
    for variant, challenge in challenges.items():
        asyncio.run(story(variant, challenge))
    # These two only waste time, so Why shows the rules of that step, and no harm to trace.
    assert without_decision == ["backs_up_one_by_one", "leader_grants_pre_vote"]


def check_words(challenges):
    """Check that every variant has an idea, and that the browser has words for every move."""
    assert set(IDEAS) == set(challenges)
    program = PROGRAM.with_name("told_challenges.js")
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", program]
    given = json.dumps(list(challenges.values()))
    printed = subprocess.run(command, input=given, stdout=subprocess.PIPE, text=True, check=True).stdout
    words = dict(zip(challenges, json.loads(printed), strict=True))
    assert [move for moves in words.values() for move in moves if not move[0].isupper() or "NaN" in move] == []
    assert words["waits_for_all"] == ["Crash S3", "Let the timers run", "Write x = 1", "Let 14 s pass"]
    assert challenges["promise_counts_as_vote"]["needs"] == {"pre_vote": "on"}


@pytest.mark.parametrize(
    ("variant", "moves", "harm"),
    [
        ("waits_for_all", "run 9s; crash S5; client c1 put x 1; run 15s", "no_answer"),
        ("waits_for_all", "run 9s; crash S3; crash S4; crash S5; client c1 put x 1; run 15s", None),
        ("commits_alone", "timeout S1; run 3s; isolate S1; client c1 put x 1 to=S1; run 15s", "lost_write"),
        ("commits_alone", STALE_LOCAL_READ, None),
    ],
)
@story
async def test_any_moves_count_unless_raft_would_have_suffered_too(make_settings, variant, moves, harm):
    room, viewer = await play(make_settings(), f"{SANDBOX} variant={variant}\n{moves}")
    assert (await judge(room, viewer, variant))["harm"] == harm
    with pytest.raises(RequestError, match="wombat"):
        await judge(room, viewer, "wombat")


def has_suffered(world):
    """Return whether a world shows harm to a client or to a safety property, without asking the checkers."""
    terms = [server.node.current_term for server in leaders_of(world)]
    logs = [server.node.log for server in world.members()]
    is_mismatched = any(
        one.term_at(index) == other.term_at(index) and one.entry(index).data != other.entry(index).data
        for one, other in combinations(logs, 2)
        for index in range(1, min(one.last_index, other.last_index) + 1)
    )
    kinds = ("lost_write", "stale_read", "different_values", "ran_twice", "false_failure")
    return len(set(terms)) < len(terms) or is_mismatched or any(HARMS[kind](world) for kind in kinds)


@pytest.mark.slow
def test_a_run_without_faults_is_red_only_if_something_has_suffered():
    runs = {variant: broadcast_of(f"{SANDBOX} variant={variant}\n{REQUESTS}") for variant in sorted(SCRIPTS)}
    lines = dict(zip(runs, told([broadcast for _, broadcast in runs.values()]), strict=True))
    for variant, (session, _) in runs.items():
        if any(each["isRed"] or "afety" in each["first"] + each["second"] for each in lines[variant]):
            worlds = (session.timeline.world(session.main, at) for at in range(session.main.last_position + 1))
            assert any(map(has_suffered, worlds)), variant
    risks = {each["second"] for each in lines["waits_for_all"] if "unlike Raft: " in each["first"]}
    assert risks == {"No harm so far. Writes can now wait longer than they need to."}


@pytest.mark.parametrize(
    ("script", "stops"),
    [
        (f"{SANDBOX} variant=waits_for_all\nrun 9s", False),
        (f"{SANDBOX} variant=commits_alone\nrun 9s", False),
        ("cluster S1 S2 S3 S4 timing=classroom variant=half_is_enough\ntimeout S1; run 2s", False),
        (f"{SANDBOX} variant=votes_twice\ntimeout S1; timeout S3; run 2s", True),
    ],
)
@story
async def test_only_harm_stops_the_run(make_settings, script, stops):
    room, viewer = await play(make_settings(), script, is_whole=False)
    assert room.session.checks(room.branch).findings
    assert any(frame.get("because") == "violation" for frame in news(viewer.cursor)) == stops
    assert (room.branch.now_us % 1_000_000 != 0) == stops
