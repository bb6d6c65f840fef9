"""Downloads and queries are about the run on the screen, which may be a preview or an earlier moment."""

import json
import random

import pytest

from raft_core.script import parse
from raft_core.script.run import run
from raft_core.trace.read import read_trace
from raft_core.trace.verify import verify
from tests.app.lab.live.test_alternatives import LED, LOSS, find_answer, find_decision, open_room
from tests.app.lab.live.test_timing import CUT, START, find_action
from tests.app.lab.offline.reading import about, lines_of
from tests.app.round_player import story
from tests.app.watching import ask

pytestmark = pytest.mark.slow


async def enter(client, app, **wish):
    seat = (await client.ask("POST", "/api/rooms", json=wish)).json()
    room, _ = app.state.context.rooms.admit(seat["room"], seat["control"])
    return room, room.enter("control")


async def download(client, room, form, preview):
    params = {"key": room.watch, "preview": json.dumps(preview)}
    return await client.ask("GET", f"/api/rooms/{room.id}/{form}", params=params)


def moved(room, directive, time_us, **more):
    return {
        "type": "preview_move",
        "request": 1,
        "branch": "main",
        "action": find_action(room, directive),
        "time_us": time_us,
        **more,
    }


async def list_previews(kind, room, viewer):
    if kind == "moved":
        draw = random.Random(4)  # noqa: S311 - not a secret
        times = [None, *(draw.randrange(3_000_000, 5_000_000) for _ in range(2))]
        return [moved(room, "isolate S1", each, with_raft=i == 2) for i, each in enumerate(times)]
    if kind == "with Raft's rule":
        return [{"type": "preview", **await find_decision(room, viewer)}]
    asked, actions = await find_answer(room, viewer, "start an election")
    return [{"type": "preview", **asked, "action": actions["crash S1"]}]


@pytest.mark.parametrize(
    ("kind", "script"),
    [("moved", CUT), ("with Raft's rule", LED + LOSS), ("without an action", f"{LED}crash S1; run 1s; restart S1")],
    ids=["moved", "with Raft's rule", "without an action"],
)
@story
async def test_a_download_of_a_preview_opens_as_that_run(client, app, kind, script):
    room, viewer = await enter(client, app, script=script)
    for preview in await list_previews(kind, room, viewer):
        end = (await ask(room, viewer, **preview))["end"]
        for form in ("script", "trace"):
            again, visitor = await enter(client, app, **{form: (await download(client, room, form, preview)).text})
            last = await ask(again, visitor, type="seek", request=1, branch="main", position=again.branch.last_position)
            assert (last["state"], last["status"], again.branch.now_us) == (end["state"], end["status"], end["time_us"])
    page = (await download(client, room, "offline", preview)).text
    assert (about(page)["steps"], about(page)["difference"]) == (end["position"], None)
    (trace,) = [read_trace(each["text"]) for each in lines_of(page) if each.get("format") == "trace"]
    assert verify(trace).identical
    events = await download(client, room, "export/jsonl", preview)
    assert "preview" in events.headers["content-disposition"]
    assert events.text == (await client.ask("GET", f"/api/rooms/{again.id}/export/jsonl?key={again.watch}")).text
    assert list(room.session.timeline.branches) == ["main"]


@story
async def test_a_download_without_a_preview_opens_at_the_branch_on_the_screen(client, app):
    room, viewer = await enter(client, app, script=f"{LED}crash S1")
    past = room.branch.last_position - 1
    await ask(room, viewer, type="intervene", request=1, directive="crash S2", branch="main", position=past)
    page, script = [await client.ask("GET", f"/api/rooms/{room.id}/{e}?key={room.watch}") for e in ("offline", "trace")]
    assert next(each["branch"] for each in lines_of(page.text) if each.get("type") == "welcome") == room.branch.id
    assert f"-{room.branch.id}." in script.headers["content-disposition"]
    assert read_trace(script.text).records[-1].directive == "crash S2"


@story
async def test_the_offline_page_of_a_challenge_has_the_verdict_on_its_goal(client, app):
    room, viewer = await enter(client, app, script=CUT.replace("run 600ms", "run 100ms"))
    asked = {"request": 1, "branch": "main", "position": room.branch.last_position, "variant": "commits_alone"}
    verdict = await ask(room, viewer, type="judge_goal", **asked)
    assert verdict["harm"] == "lost_write"
    assert verdict in lines_of((await client.ask("GET", f"/api/rooms/{room.id}/offline?key={room.watch}")).text)


@story
async def test_a_download_refuses_what_is_not_a_preview(client, app):
    room, _ = await enter(client, app, script=f"{LED}crash S1; run 1s")
    beyond = {"type": "preview", "request": 1, "branch": "main", "position": 10**6, "action": 1}
    for preview in ({"type": "pause"}, [], beyond, moved(room, "crash S1", 0) | {"action": 5}):
        assert (await download(client, room, "script", preview)).status_code == 400


@pytest.mark.parametrize(
    ("script", "directive", "time_us", "notes"),
    [
        ("crash S2; run 1s; restart S2", "crash S2", None, ["S2 restarted", "because S2 is running"]),
        ("add S6; run 50ms; crash S1; run 1s", "crash S1", 0, ["S6", "because there is no leader"]),
        ("crash S1; timeout S2; run 3s; timeout S3; run 3s", "timeout S2", 3_000_000, ["By then, S3 leads term 3."]),
        ("client c1 put x 1; crash S2; run 200s; restart S2", "crash S2", None, ["too early for 1 later action"]),
    ],
    ids=["restart", "change", "later leader", "too late"],
)
@story
async def test_a_moved_run_says_what_its_outcome_leaves_out(client, app, script, directive, time_us, notes):
    room, viewer = await enter(client, app, script=START + script)
    said = (await ask(room, viewer, **moved(room, directive, time_us)))["notes"]
    assert [each for each in notes if each not in said] == [], said


@story
async def test_a_query_is_answered_at_any_moment_and_changes_nothing(make_settings):
    room, viewer, _ = await open_room(make_settings, "crash S1; run 1s")
    crash, last = find_action(room, "crash S1"), room.branch.last_position

    async def query(line, position, **more):
        return await ask(
            room, viewer, type="intervene", request=1, directive=line, branch="main", position=position, **more
        )

    for line, position, kind, says in [
        ("expect leader = S1", crash - 1, "accepted", f"leader = S1 holds at event {crash - 1}."),
        ("expect leader = S1", crash, "refused", f"leader = S1 doesn't hold at event {crash}."),
        ("expect leaders = 1", None, "accepted", f"leaders = 1 holds at event {last}."),
        ("always leader = S1", crash - 3, "refused", f"leader = S1 doesn't hold at event {crash}."),
        ("never leader = none", crash - 3, "refused", f"leader = none holds at event {crash}."),
        ("never leaders > 1", 0, "accepted", "leaders > 1 never holds from event 0 to the end of the run so far."),
    ]:
        reply = await query(line, position)
        assert (reply["type"], reply["says"]) == (kind, says)
    for line in ("show", "show S1"):
        transcript = []
        run(parse(f"{LED}crash S1; {line}"), transcript.append)
        lines = (await query(line, crash))["lines"]
        assert len(lines) >= 3
        assert all(f"    {each}" in transcript for each in lines)
    without = json.dumps(moved(room, "crash S1", None))
    assert (await query("expect leader = S1", None, preview=without))["type"] == "accepted"
    assert (await query("expect leader = S1", None))["type"] == "refused"
    assert (await query("crash S2", None, preview=without))["rule"] == "preview"
    assert (list(room.session.timeline.branches), room.branch.last_position) == (["main"], last)
