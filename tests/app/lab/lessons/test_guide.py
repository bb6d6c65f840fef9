"""Lessons in a room: goals, questions that pause playback, and recorded answers."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import pytest

from app.common.errors import RequestError
from app.common.security import Signer
from app.lab.live.recording import header_of, is_signed, signed_trace
from raft_core.trace.read import read_trace
from raft_core.trace.verify import verify
from tests.app.lesson_rooms import LESSON, answer_if_asked, lesson_room, take_lesson
from tests.app.round_player import story
from tests.app.watching import ask, do, encoded, news

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings


@story
async def test_lesson_can_be_completed(make_settings: MakeSettings) -> None:
    settings = make_settings(max_rate=10_000)
    room = await lesson_room(settings)
    assert room.guide is not None
    learner = room.enter("control")
    welcome = encoded(room.welcome("control"))
    assert (welcome["title"], welcome["lesson"]["id"]) == ("Leader election", LESSON)
    assert welcome["stage_names"] == {}
    asked = await take_lesson(room, learner)
    assert asked == [question.id for question in room.guide.scenario.questions]
    frames = news(learner.cursor)
    goals = [frame for frame in frames if frame["type"] == "goals"][-1]["goals"]
    assert all(goal["met"] for goal in goals), [goal["id"] for goal in goals if not goal["met"]]
    questions = {frame["id"]: frame["state"] for frame in frames if frame["type"] == "question"}
    assert questions == dict.fromkeys(asked, "right")
    signer = Signer(settings.data_dir)
    header, extras = header_of(room.id, room.guide.id, "Ada"), room.guide.extras(room.branch)
    text = signed_trace(room.session, room.branch, signer, header, extras)
    assert is_signed(text, signer)
    trace = read_trace(text)
    assert verify(trace).identical
    assert trace.header.lesson == f"{LESSON}/an-election"
    assert [answer.question for answer in trace.answers] == asked
    assert all(answer.correct for answer in trace.answers)
    assert trace.end["goals"].keys() == {goal["id"] for goal in goals}


@story
async def test_open_question_blocks_playback_until_answered(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    assert room.guide is not None
    held = room.guide.held(room.branch)
    assert held is not None
    for frame in (
        {"type": "play", "speed": 1},
        {"type": "step", "request": 1, "count": 1},
        {"type": "next_interesting", "request": 1},
        {"type": "intervene", "request": 1, "directive": "run 1s", "branch": "main", "position": None},
    ):
        with pytest.raises(RequestError, match="question is open") as raised:
            await ask(room, learner, **frame)
        assert raised.value.where == held.id
    assert [frame["because"] for frame in news(learner.cursor) if frame["type"] == "pace"] == ["question"]
    with pytest.raises(RequestError, match="isn't an answer"):
        await ask(room, learner, type="answer", request=1, question=held.id, choice="nonsense")
    await ask(room, learner, type="answer", request=1, question=held.id, choice=None)
    with pytest.raises(RequestError, match="already answered"):
        await ask(room, learner, type="answer", request=1, question=held.id, choice=held.answer)
    assert (await ask(room, learner, type="step", request=1, count=1))["position"] == 1


@story
async def test_new_viewer_receives_goals_and_questions(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    await answer_if_asked(room, learner)
    await do(room, learner, "timeout S4")
    watcher = room.enter("watch")
    frames = news(watcher.cursor)
    told = {frame["type"]: frame for frame in frames}
    assert told["question"]["state"] == "right"
    assert told["question"]["feedback"]
    assert any(goal["met"] for goal in told["goals"]["goals"])
    assert json.dumps(told["goals"]) == json.dumps([f for f in news(learner.cursor) if f["type"] == "goals"][-1])


@story
async def test_branch_inherits_the_goals_met_at_its_fork(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    await answer_if_asked(room, learner)
    await ask(room, learner, type="step", request=1, count=3)
    await do(room, learner, "timeout S4")
    news(learner.cursor)
    await ask(room, learner, type="intervene", request=1, directive="crash S1", branch="main", position=2)
    frames = [frame for frame in news(learner.cursor) if frame["type"] == "goals"]
    assert frames[-1]["branch"] == "A"
    assert not any(goal["met"] for goal in frames[-1]["goals"])
    await ask(room, learner, type="select_branch", branch="main")
    frames = [frame for frame in news(learner.cursor) if frame["type"] == "goals"]
    assert frames[-1]["branch"] == "main"
    assert frames[-1]["goals"][0]["met"]


@story
async def test_lesson_observes_refused_directives(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    learner = room.enter("control")
    await answer_if_asked(room, learner)
    await do(room, learner, "crash S1")
    seen: list[str] = []
    assert room.guide is not None
    observe = room.guide.observe

    def listen(branch: object, refused_by: str = "", refused: str = "", who: str = "") -> object:
        seen.append(f"{refused}: {refused_by}")
        return observe(room.branch, refused_by, refused, who)

    object.__setattr__(room.guide, "observe", listen)
    assert (await do(room, learner, "crash S1"))["type"] == "refused"
    assert seen == ["crash S1: not_running"]
