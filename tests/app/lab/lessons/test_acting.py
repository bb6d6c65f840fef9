"""Actions embedded in a lesson's text, executed in a room."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

import pytest

from app.common.errors import RequestError
from app.common.monitoring.metrics import Metrics
from app.common.workers import Workers
from app.lab.live import lesson_actions
from app.lab.live.opening import OpenRoomRequest, open_room
from tests.app.round_player import story
from tests.app.waiting import eventually
from tests.app.watching import Frame, ask
from tests.catalogue import built_in_lessons

if TYPE_CHECKING:
    from app.common.settings import Settings
    from app.lab.live.room import Room
    from app.lab.live.viewer import Viewer
    from tests.app.conftest import MakeSettings


async def lesson_room(settings: Settings) -> Room:
    wish = OpenRoomRequest(lesson="why-consensus-is-hard", scenario="the-runbook")
    return await open_room(wish, built_in_lessons(), settings, Metrics(), Workers())


async def act(room: Room, viewer: Viewer, text: str, position: int | None = None) -> Frame:
    where = {"branch": room.branch.id, "position": position}
    return await ask(room, viewer, type="act", request=1, text=text, speed=20.0, **where)


async def rest(room: Room) -> None:
    """Wait until playback stops."""
    await eventually(lambda: not room.clock.playing)


@story
async def test_playback_stops_at_the_requested_condition_or_time(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    assert (await act(room, learner, "timeout S5; play until converged"))["type"] == "accepted"
    assert room.clock.playing
    await rest(room)
    assert room.session.world(room.branch).servers[1].node.leader_id == 5  # type: ignore[union-attr]
    done = await act(room, learner, "client c1 put x 1; play 500ms")
    before_us = room.branch.now_us
    await rest(room)
    assert (done["type"], room.branch.now_us - before_us) == ("accepted", 500_000)


def test_playback_gives_up_on_a_condition_that_never_holds(
    make_settings: MakeSettings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lesson_actions, "CONDITION_TIMEOUT_US", 3_000_000)

    async def story() -> None:
        room = await lesson_room(make_settings())
        await act(room, room.enter("control"), "crash S1; play until S1.up")
        await rest(room)
        assert (room.clock.because, room.branch.now_us) == ("in_vain", 3_000_000)

    asyncio.run(story())


@story
async def test_violation_does_not_pause_a_lesson_action(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    await act(room, room.enter("control"), "timeout S5; play until converged")
    await rest(room)
    assert room.session.checks(room.branch).findings, "S5 leads without a majority"
    assert room.clock.because is None


@pytest.mark.slow
@story
async def test_action_resumes_after_a_question_is_answered(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    for text in ("timeout S5; play until converged", "client c1 put x 1; play until c1.last = ok", "isolate S5"):
        await act(room, learner, text)
        await rest(room)
    await act(room, learner, "client c1 put x 2; play until c1.last != pending")
    assert room.guide is not None
    held = room.guide.held(room.branch)
    assert held is not None
    assert not room.clock.playing
    await ask(room, learner, type="answer", request=2, question=held.id, choice=held.answer)
    assert room.clock.playing
    await rest(room)
    assert room.guide.answers(room.branch)[held.id] == ("nobody", True)


@story
async def test_action_in_the_past_forks_a_branch(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    await act(room, learner, "timeout S5; play until converged")
    await rest(room)
    told = await act(room, learner, "timeout S4; timeout S3", position=0)
    assert (told["branch"], room.branch.fork_position, room.branch.last_position) == ("A", 0, 2)


@story
async def test_impossible_action_is_rejected_with_a_reason(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    with pytest.raises(RequestError, match="There is no leader now"):
        await act(room, learner, "isolate {leader}")
    with pytest.raises(RequestError, match="Found 'play'"):
        await act(room, learner, "play; crash S1")
    await act(room, learner, "crash S1")
    assert (await act(room, learner, "timeout S1; crash S2"))["rule"] == "not_running"
    assert room.session.world(room.branch).servers[2].up  # type: ignore[union-attr]


@story
async def test_action_skips_directives_that_are_already_satisfied(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    await act(room, learner, "pause S1; crash S3")
    await act(room, learner, "resume S1")
    assert (await act(room, learner, "resume S1; crash S3; crash {leader}; crash S2"))["type"] == "accepted"
    servers = room.session.world(room.branch).servers
    assert [servers[number].runs for number in (1, 2, 3)] == [True, False, False]  # type: ignore[union-attr]


@story
async def test_a_lesson_refuses_to_put_a_client_on_a_side(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    where = {"branch": room.branch.id, "position": None}
    line = "partition S1 S2 c1 | S3 S4 S5"
    reply = await ask(room, room.enter("control"), type="intervene", request=1, directive=line, **where)
    assert reply["type"] == "refused"
    assert "in a lesson, clients reach every server" in str(reply).lower()
