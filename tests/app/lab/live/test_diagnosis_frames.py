"""A room explains a stall, unless that would answer a question or solve a graded goal."""

from unittest.mock import AsyncMock, Mock

import pytest

from app.common.errors import RequestError
from app.lab.live.diagnosis import diagnosis_frame
from raft_core.event import BecameLeader
from tests.app.lesson_rooms import room_at_the_choice
from tests.app.round_player import story
from tests.app.watching import ask, room_of


@pytest.mark.slow
@story
async def test_a_watcher_can_diagnose_any_position_without_changing_the_run(make_settings):
    room = room_of(make_settings(), "cluster S1 S2")
    viewer, asked = room.enter("control"), {"request": 1, "branch": "main"}
    await ask(room, viewer, type="intervene", directive="crash S2", position=None, **asked)
    viewer = room.enter("watch")
    answers = [await ask(room, viewer, type="diagnose", position=position, **asked) for position in (0, 1)]
    assert [answer["cures"][0]["script"] for answer in answers] == ["", "restart S2"]
    with pytest.raises(RequestError) as raised:
        await ask(room, viewer, type="diagnose", position=2, **asked)
    assert raised.value.code == "unknown_position"
    room.owner, room.guide = Mock(), Mock()
    graded = await diagnosis_frame(room, room.branch, 1, 1, viewer.words)
    assert (graded.summary, graded.cures) == (answers[1]["summary"], [])


@pytest.mark.slow
@story
async def test_a_removed_server_that_will_disrupt_has_cures_except_in_graded_work(make_settings):
    room = room_of(make_settings(), "cluster S1 S2 S3")
    viewer = room.enter("control")
    for line in ("timeout S1", "run 100ms", "remove S3", "run 60ms"):
        await ask(room, viewer, type="intervene", directive=line, position=None, request=1, branch="main")
    asked = (room, room.branch, room.branch.last_position, 1, viewer.words)
    answer = await diagnosis_frame(*asked)
    assert (answer.stalled, answer.cures[0].script) == (False, "crash S3")
    room.owner, room.guide = Mock(), Mock()
    assert (await diagnosis_frame(*asked)).cures == []


@story
async def test_a_diagnosis_is_refused_while_a_question_is_open(make_settings):
    room, viewer = await room_at_the_choice(make_settings())
    with pytest.raises(RequestError) as raised:
        await ask(room, viewer, type="diagnose", request=1, branch="main", position=0)
    assert raised.value.code == "question_open"


@story
async def test_a_condition_with_a_trial_lets_other_tasks_run(make_settings, monkeypatch):
    room = room_of(make_settings(), "cluster S1 S2 S3 variant=refuses_equal_logs")
    viewer, asked = room.enter("control"), {"request": 1, "branch": "main", "position": None}
    monkeypatch.setattr("app.lab.live.directives.SLICE_S", -1)
    room.give_way = AsyncMock()
    assert (await ask(room, viewer, type="intervene", directive="expect stalled", **asked))["type"] == "accepted"
    assert room.give_way.await_count > 100
    for line in ("set variant=none", "run until leaders = 1 and not stalled"):
        await ask(room, viewer, type="intervene", directive=line, **asked)
    assert any(isinstance(event, BecameLeader) for event in room.branch.steps[-1].events)
    with pytest.raises(RequestError) as raised:
        await ask(room, viewer, type="act", text="play until stalled", speed=1, **asked)
    assert raised.value.code == "bad_act"
