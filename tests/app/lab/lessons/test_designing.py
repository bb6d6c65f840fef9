"""Design questions in a room: applying a design, its scheduled faults, and trying alternatives on branches."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

import pytest

from app.common.errors import RequestError
from app.common.monitoring.metrics import Metrics
from app.common.workers import Workers
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.recording import header_of
from app.learning.lessons import load
from raft_core.trace.read import read_trace
from raft_core.trace.record import write_trace
from raft_core.trace.verify import verify
from tests.app.lesson_rooms import DESIGN_QUESTION, choose, room_at_the_choice
from tests.app.round_player import story
from tests.app.watching import Frame, ask, do, news
from tests.catalogue import built_in_lessons
from tests.lessons.samples import KINDS

if TYPE_CHECKING:
    from app.common.settings import Settings
    from app.lab.live.room import Room
    from app.lab.live.viewer import Viewer
    from tests.app.conftest import MakeSettings

DECIDED_S = 33


async def room_with_pre_vote(settings: Settings) -> tuple[Room, Viewer]:
    """Open the capstone's etcd scenario and advance it until PreVote has been chosen."""
    wish = OpenRoomRequest(lesson="capstone", scenario="etcd-beside-the-paper")
    room = await open_room(wish, built_in_lessons(), settings, Metrics(), Workers())
    learner = room.enter("control")
    for line in ("timeout S1", "run until S1.commit = 1", "isolate S3", "run until S3.term >= 3"):
        await do(room, learner, line)
    await ask(room, learner, type="answer", request=1, question="who-yields", choice=None)
    await do(room, learner, "heal")
    await do(room, learner, "run until S1.term >= 3 and leader != none and converged")
    await ask(room, learner, type="answer", request=2, question="which-rule", choice="pre-vote")
    return room, learner


def done(room: Room) -> list[str]:
    return [record.directive for record in room.session.timeline.recorded(room.branch) if record.who == "lesson"]


def told(frames: list[Frame]) -> Frame:
    return [frame for frame in frames if frame["type"] == "question"][-1]


@story
async def test_design_applies_immediately_and_its_faults_follow_on_schedule(make_settings: MakeSettings) -> None:
    room, learner = await room_at_the_choice(make_settings())
    at = room.branch.last_position
    assert (await choose(room, learner, "pre-vote"))["position"] == at + 1
    assert done(room) == ["set pre_vote=on"]
    await do(room, learner, f"run {DECIDED_S}s")
    assert done(room) == ["set pre_vote=on", "isolate S3", "heal", "client c2 put back yes"]
    question = told(news(learner.cursor))
    assert (question["state"], question["came_true"], question["again"]) == ("right", "stands", True)
    assert question["decided"]["position"] == question["position"]
    assert question["decided"]["verdict"]["rule"]


@story
async def test_design_that_fails_by_timeout_has_no_deciding_step(make_settings: MakeSettings) -> None:
    room, learner = await room_with_pre_vote(make_settings())
    await do(room, learner, "run 8s")
    question = told(news(learner.cursor))
    assert (question["state"], question["came_true"], question["decided"]) == ("wrong", "falls", None)


@story
async def test_single_stepping_reaches_scheduled_faults(make_settings: MakeSettings) -> None:
    room, learner = await room_at_the_choice(make_settings())
    await choose(room, learner, "nothing")
    while done(room) == []:
        await ask(room, learner, type="step", request=1, count=1)
    assert done(room) == ["isolate S3"]


@story
async def test_second_design_forks_at_the_question(make_settings: MakeSettings) -> None:
    room, learner = await room_at_the_choice(make_settings())
    at = room.branch.last_position
    await choose(room, learner, "nothing")
    await do(room, learner, f"run {DECIDED_S}s")
    assert told(news(learner.cursor))["state"] == "wrong"
    answer = await choose(room, learner, "pre-vote")
    assert (answer["branch"], room.branch.fork_position) == ("A", at)
    await do(room, learner, f"run {DECIDED_S}s")
    frames = news(learner.cursor)
    assert told(frames)["state"] == "right"
    goals = [frame for frame in frames if frame["type"] == "goals"][-1]
    assert goals["points"] == goals["possible_points"]
    await ask(room, learner, type="select_branch", branch="main")
    frames = news(learner.cursor)
    assert (told(frames)["chosen"], told(frames)["state"]) == ("nothing", "wrong")


def test_another_design_can_be_tried_while_the_next_question_is_open(make_settings: MakeSettings) -> None:
    """The open question stays on its branch, and is asked again when the new branch reaches the same lesson step."""
    reconnect = (
        "set check_quorum=off",
        "set pre_vote=off",
        "heal",
        "run until leader != none and converged and S1.last_term = S1.term and S1.commit = S1.last_index",
    )

    async def story() -> None:
        room, learner = await room_with_pre_vote(make_settings())
        guide = room.guide
        assert guide is not None
        for line in ("run 7s", *reconnect):
            await do(room, learner, line)
        held = guide.held(room.branch)
        assert held is not None
        assert held.id == "who-counts"
        news(learner.cursor)

        answer = await ask(room, learner, type="answer", request=3, question="which-rule", choice="check-quorum")
        assert answer["branch"] == "A"
        assert guide.held(room.branch) is None
        questions = {frame["id"]: frame for frame in news(learner.cursor) if frame["type"] == "question"}
        assert (questions["who-counts"]["state"], questions["who-counts"]["branch"]) == ("open", "main")
        newcomer = {frame["id"]: frame for frame in news(room.enter("watch").cursor) if frame["type"] == "question"}
        assert newcomer["who-counts"]["branch"] == "main"
        for line in ("run 7s", *reconnect):
            await do(room, learner, line)
        assert guide.held(room.branch) is held
        assert told(news(learner.cursor))["branch"] is None

        await ask(room, learner, type="answer", request=4, question="which-rule", choice="nothing")
        assert guide.held(room.branch) is None
        await ask(room, learner, type="select_branch", branch="main")
        assert guide.held(room.branch) is held
        await ask(room, learner, type="answer", request=5, question="who-counts", choice="waits")
        assert guide.held(room.branch) is None

    asyncio.run(story())


@story
async def test_question_does_not_pause_branches_that_have_not_reached_it(make_settings: MakeSettings) -> None:
    room, learner = await room_at_the_choice(make_settings())
    assert room.guide is not None
    await ask(room, learner, type="fork", request=1, branch="main", position=3)
    assert room.guide.held(room.branch) is None
    await do(room, learner, "run 1s")
    await ask(room, learner, type="select_branch", branch="main")
    held = room.guide.held(room.branch)
    assert held is not None
    assert held.id == DESIGN_QUESTION


@story
async def test_open_question_is_asked_again_on_an_earlier_fork(make_settings: MakeSettings) -> None:
    wish = OpenRoomRequest(lesson="capstone", scenario="write-it")
    room = await open_room(wish, built_in_lessons(), make_settings(), Metrics(), Workers())
    learner, guide = room.enter("control"), room.guide
    assert guide is not None
    elected = ("timeout S1", "run until S1.role = leader and S1.commit = 1", "crash S1", "run until leader != none")
    for line in elected:
        await do(room, learner, line)
    held = guide.held(room.branch)
    assert held is not None
    await ask(room, learner, type="fork", request=1, branch="main", position=0)
    assert guide.held(room.branch) is None
    for line in elected:
        await do(room, learner, line)
    assert guide.held(room.branch) is held
    await ask(room, learner, type="answer", request=2, question=held.id, choice="two")
    await ask(room, learner, type="select_branch", branch="main")
    assert guide.held(room.branch) is None, "the first answer counts everywhere"


@story
async def test_open_design_question_stays_on_its_branch(make_settings: MakeSettings) -> None:
    room, learner = await room_at_the_choice(make_settings())
    assert room.guide is not None
    await ask(room, learner, type="intervene", request=1, directive="crash S2", branch="main", position=3)
    assert room.guide.held(room.branch) is None
    await do(room, learner, "run 1s")
    await ask(room, learner, type="select_branch", branch="main")
    assert room.guide.held(room.branch) is not None
    question = told(news(learner.cursor))
    assert (question["state"], question["branch"]) == ("open", "main")
    with pytest.raises(RequestError, match="question is open"):
        await do(room, learner, "run 1s")
    assert (await choose(room, learner, "pre-vote"))["branch"] == "main"


@story
async def test_unknown_design_is_rejected(make_settings: MakeSettings) -> None:
    room, learner = await room_at_the_choice(make_settings())
    with pytest.raises(RequestError, match="'luck' isn't an answer to what-guards; the answers are nothing"):
        await choose(room, learner, "luck")
    assert done(room) == []


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [0, 10, DECIDED_S])
@story
async def test_trace_with_a_design_can_be_verified_and_resumed(make_settings: MakeSettings, seconds: int) -> None:
    settings = make_settings()
    room, learner = await room_at_the_choice(settings)
    await choose(room, learner, "nothing")
    await choose(room, learner, "pre-vote")
    if seconds:
        await do(room, learner, f"run {seconds}s")
    assert room.guide is not None
    header, extras = header_of(room.id, room.guide.id), room.guide.extras(room.branch)
    text = write_trace(room.session, room.branch, header, extras)
    trace = read_trace(text)
    assert verify(trace).identical
    assert [(answer.question, answer.choice) for answer in trace.answers] == [(DESIGN_QUESTION, "pre-vote")]
    workers = Workers()
    again = await open_room(OpenRoomRequest(trace=text), load(KINDS), settings, Metrics(), workers)
    workers.close()
    watcher = again.enter("control")
    assert again.branch.last_position == room.branch.last_position
    await do(again, watcher, f"run {DECIDED_S + 1 - seconds}s")
    assert done(again) == ["set pre_vote=on", "isolate S3", "heal", "client c2 put back yes"]
    assert told(news(watcher.cursor))["state"] == "right"
