"""*Earlier or later?* in a room: its bands, the run of each moment, the branch that it becomes, and near misses."""

import asyncio
import random
from pathlib import Path

import pytest

from app.common.errors import RequestError
from app.lab.live import analyses, timing
from raft_core.script import parse
from tests.app.lab.live.test_challenges import play
from tests.app.round_player import story
from tests.app.watching import ask

pytestmark = pytest.mark.slow

CUT, CRASH = (
    (Path(__file__).parents[3] / "analysis" / "sweep" / f"{name}-too-late.raft").read_text(encoding="utf-8")
    for name in ("cut", "crash")
)
DRAW = random.Random(1)  # noqa: S311 - not a secret
START = "cluster S1 S2 S3 S4 S5 seed=3 timing=classroom; timeout S1; run 3s; "


def find_action(room, directive):
    return next(each.position for each in room.session.timeline.recorded(room.branch) if each.directive == directive)


async def repeat(room, viewer, **frame):
    """Send a frame until its reply is complete, and return all replies."""
    replies = []
    while not replies or not replies[-1]["is_complete"]:
        replies.append(await ask(room, viewer, request=1, branch="main", **frame))
    return replies


@pytest.mark.parametrize(
    ("script", "directive"),
    [
        (CUT, "isolate S1"),
        (f"{START}client c1 put x 1; settle 3; run 200ms; crash S1; run 9s; restart S1", "crash S1"),
        (f"{START}reconfigure S2 S3 S6 then=shutdown; run 900ms; crash S1; run 1s", "crash S1"),
        (f"{START}crash S1; run 1s; timeout S2; run 300ms; client c1 get x; run 2s", "timeout S2"),
    ],
    ids=["write", "settle", "joint change", "election"],
)
@story
async def test_each_band_is_true_of_its_preview_and_of_the_branch_that_it_becomes(make_settings, script, directive):
    room, viewer = await play(make_settings(max_rate=1000), script)
    watcher, asked = room.enter("watch"), {"action": find_action(room, directive)}
    sweep = (await repeat(room, watcher, type="sweep", **asked))[-1]
    assert list(room.session.timeline.branches) == ["main"]
    assert len(sweep["rows"][0]["bands"]) > 1
    cases = [(row["with_raft"], band["middle_us"], band["says"]) for row in sweep["rows"] for band in row["bands"]]
    for with_raft, time_us, says in [*cases, (False, None, None)]:
        move = {"request": 2, "branch": "main", "time_us": time_us, "with_raft": with_raft, **asked}
        preview = await ask(room, watcher, type="preview_move", **move)
        kept = await ask(room, viewer, type="move_action", **move)
        assert kept["says"] == preview["says"] == (says or kept["says"])
        if room.branch.id != "main":
            end = await ask(
                room, viewer, type="seek", request=3, branch=kept["branch"], position=room.branch.last_position
            )
            assert (end["state"], room.branch.now_us) == (preview["end"]["state"], preview["end"]["time_us"])
            assert (await ask(room, viewer, type="move_action", **move))["branch"] == kept["branch"]
    assert directive not in [each.directive for each in room.session.timeline.recorded(room.branch)]
    await ask(room, viewer, type="move_action", request=4, branch="main", time_us=sweep["time_us"], **asked)
    assert room.branch.id == "main"


def test_a_sweep_advances_only_while_it_is_asked_for(make_settings, monkeypatch):
    monkeypatch.setattr(timing, "BUDGET_S", 0)

    async def story():
        room, viewer = await play(make_settings(), CUT)
        frame = {"type": "sweep", "request": 1, "branch": "main", "action": find_action(room, "isolate S1")}
        first = await ask(room, viewer, **frame)
        assert not first["is_complete"]
        assert [(len(row["bands"]), row["is_sample"]) for row in first["rows"]] == [(1, True), (0, True)]
        assert asyncio.all_tasks() == {asyncio.current_task()}
        assert await ask(room, room.enter("watch"), **frame) == first

        far = frame | {"type": "preview_move", "time_us": 10**12}
        assert "survives" in (await ask(room, viewer, **far))["says"]
        assert "survives" in (await ask(room, viewer, **far, with_raft=True))["says"]
        with pytest.raises(RequestError, match="Only an action can be moved"):
            await ask(room, viewer, **frame | {"action": 5})
        with pytest.raises(RequestError) as refused:
            await ask(room, room.enter("watch"), **far | {"type": "move_action"})
        assert refused.value.code == "watching"

        # A strip that stays open still works after its sweep was dropped.
        preview = await ask(room, viewer, **far)
        monkeypatch.setattr(analyses, "IDLE_S", 0)
        kept = room.answers.find("other", iter(()))
        await asyncio.sleep(0.001)
        assert room.answers.find("other", iter(())) is not kept
        assert await ask(room, viewer, **far) == preview

    asyncio.run(story())


@pytest.mark.parametrize(
    ("script", "before", "after", "is_earlier"),
    [
        (CUT, "run 600ms", f"run {DRAW.randrange(400, 900)}ms", True),
        (CRASH, "run 1s", f"run {DRAW.randrange(800, 1400)}ms", True),
        (CRASH, "client c1 append x 2\nrun 1s\ncrash S1", "crash S1\nrun 200ms\nclient c1 append x 2", False),
        (CUT, "isolate S1", "isolate S4", None),
        (CUT, "run 600ms", "run 100ms", None),
    ],
    ids=["late cut", "late crash", "early crash", "wrong server", "goal reached"],
)
def test_a_near_miss_names_a_moment_that_reaches_the_goal(make_settings, script, before, after, is_earlier):
    script = script.replace(before, after) + "run 5s"
    (variant,) = parse(script).scenario.settings.variant

    async def story():
        room, viewer = await play(make_settings(max_rate=1000), script)
        found = (await repeat(room, viewer, type="find_near_miss", variant=variant))[-1]
        assert found["is_over"]
        if is_earlier is None:
            assert found["action"] is None
            return
        assert (found["time_us"] < room.session.timeline.world(room.branch, found["action"]).time_us) == is_earlier
        move = {key: found[key] for key in ("action", "subject", "time_us")}
        kept = await ask(room, viewer, type="move_action", request=2, branch="main", **move)
        judged = {"branch": kept["branch"], "position": room.branch.last_position, "variant": variant}
        assert (await ask(room, viewer, type="judge_goal", request=3, **judged))["harm"] in ("lost_write", "ran_twice")

    asyncio.run(story())


@story
async def test_an_attempt_is_not_judged_before_the_learner_has_seen_its_result(make_settings):
    room, viewer = await play(make_settings(), CUT.replace("run 8s", "run 1s"))
    (reply,) = await repeat(room, viewer, type="find_near_miss", variant="commits_alone")
    assert (reply["is_over"], reply["action"]) == (False, None)
