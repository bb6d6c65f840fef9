"""Opening a trace as a room, which replays it and reports whether the replay matches."""

from __future__ import annotations

import asyncio
import json
from typing import TYPE_CHECKING, Any

import httpx
import pytest

from app.common.monitoring.metrics import Metrics
from app.common.workers import Workers
from app.lab.live.opening import MAX_TRACE, OpenRoomRequest, open_room
from app.lab.live.recording import header_of
from raft_core.trace.record import Header, write_trace
from tests.app.lesson_rooms import LESSON, lesson_room, opened, take_lesson
from tests.app.line import NO_CERTIFICATES
from tests.app.persistence import SCRIPT
from tests.app.round_player import story
from tests.app.watching import encoded, news
from tests.catalogue import built_in_lessons

if TYPE_CHECKING:
    from app.common.settings import Settings
    from app.lab.live.room import Room
    from tests.app.conftest import MakeSettings, Serve


HEADER = Header(participant="Ada", created=1_764_547_200)


async def trace_of_a_script(settings: Settings, script: str = SCRIPT) -> tuple[Room, str]:
    room = await open_room(OpenRoomRequest(script=script), built_in_lessons(), settings, Metrics(), Workers())
    return room, write_trace(room.session, room.branch, HEADER)


@pytest.mark.slow
@story
async def test_opened_trace_reproduces_the_original_room(make_settings: MakeSettings) -> None:
    settings = make_settings()
    before, text = await trace_of_a_script(settings)
    room = await opened(settings, text)
    assert write_trace(room.session, room.branch, HEADER) == text
    told = encoded(room.welcome("control"))["replay"]
    assert (told["verified"], told["position"], told["participant"]) == (True, None, "Ada")
    assert told["steps"] == before.branch.last_position
    assert told["interventions"] == 4


@pytest.mark.slow
@story
async def test_lesson_goals_and_answers_are_replayed(make_settings: MakeSettings) -> None:
    settings = make_settings(max_rate=10_000)
    before = await lesson_room(settings)
    asked = await take_lesson(before, before.enter("control"))
    assert before.guide is not None
    header, extras = header_of(before.id, before.guide.id, "Ada"), before.guide.extras(before.branch)
    room = await opened(settings, write_trace(before.session, before.branch, header, extras))
    assert room.guide is not None
    assert room.guide.extras(room.branch) == extras
    frames = news(room.enter("watch").cursor)
    goals = [frame for frame in frames if frame["type"] == "goals"][-1]["goals"]
    assert all(goal["met"] for goal in goals)
    states = {frame["id"]: frame["state"] for frame in frames if frame["type"] == "question"}
    assert states == dict.fromkeys(asked, "right")
    assert room.replay is not None
    assert (room.title, room.replay.answers) == ("Leader election", len(asked))


@pytest.mark.slow
@story
async def test_trace_opens_without_a_missing_or_mismatched_lesson(make_settings: MakeSettings) -> None:
    settings = make_settings()
    before, _ = await trace_of_a_script(settings)
    for lesson in ("no-such-lesson/at-all", f"{LESSON}/an-election"):
        header = header_of(before.id, lesson, "Ada")
        room = await opened(settings, write_trace(before.session, before.branch, header))
        assert room.guide is None
        assert room.replay is not None
        assert room.replay.verified


def changed(text: str, kind: str, **fields: Any) -> str:
    """Return the trace with fields changed in its first line of the given type."""
    lines = [json.loads(line) for line in text.splitlines()]
    next(line for line in lines if line["type"] == kind).update(fields)
    return "".join(json.dumps(line) + "\n" for line in lines)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "fields"),
    [("intervention", {"directive": "client c1 put x 2"}), ("end", {"digest": "0" * 64}), ("end", {"findings": [{}]})],
)
@story
async def test_diverging_trace_is_shown_up_to_the_difference(
    make_settings: MakeSettings, kind: str, fields: dict[str, Any]
) -> None:
    settings = make_settings()
    before, text = await trace_of_a_script(settings)
    room = await opened(settings, changed(text, kind, **fields))
    assert room.replay is not None
    assert not room.replay.verified
    assert room.replay.position is not None
    assert room.branch.last_position == room.replay.position - 1
    assert room.branch.last_position <= before.branch.last_position
    # The clock stops where the replay did, not at the end time that the trace claims.
    assert room.branch.now_us == room.session.world(room.branch).time_us


@pytest.mark.parametrize(
    ("text", "status", "code", "says"),
    [
        ("", 422, "bad_trace", "line 1"),
        ("hello", 422, "bad_trace", "isn't an Orbital Raft trace"),
        ('{"type":"header"}', 422, "bad_trace", "format"),
        ("x" * (MAX_TRACE + 1), 413, "too_large", "too large"),
    ],
)
@pytest.mark.slow
def test_invalid_trace_is_rejected(serve: Serve, text: str, status: int, code: str, says: str) -> None:
    answer = httpx.post(f"{serve().http}/api/rooms", json={"trace": text}, verify=NO_CERTIFICATES, timeout=120)
    assert answer.status_code == status
    assert answer.json()["code"] == code
    assert says in answer.json()["says"]


def test_trace_above_the_step_limit_is_rejected(make_settings: MakeSettings, serve: Serve) -> None:
    async def made() -> str:
        return (await trace_of_a_script(make_settings()))[1]

    answer = httpx.post(
        f"{serve(max_steps=10).http}/api/rooms",
        json={"trace": asyncio.run(made())},
        verify=NO_CERTIFICATES,
        timeout=120,
    )
    assert (answer.status_code, answer.json()["code"]) == (413, "too_large")
