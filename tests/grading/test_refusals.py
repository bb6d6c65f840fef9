"""Tests for recording and replaying rejected actions and the positions of answers."""

from __future__ import annotations

import asyncio
import json
from pathlib import Path

import pytest

from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.common.workers import Workers
from app.lab.live.branching import fork
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.recording import header_of
from app.lab.offline.recording import recording_of_trace
from raft_core.trace.read import TraceError, read_trace
from raft_core.trace.record import write_trace
from raft_core.trace.verify import verify
from tests.app.lesson_rooms import answer_if_asked
from tests.app.watching import do
from tests.catalogue import built_in_lessons
from tests.grading.sessions import changed, graded, session, the_scenario

FIRST_LESSON = "the-raft-algorithm"
LESSON, SCENARIO = "raft-in-practice", "one-server-at-a-time"


@pytest.fixture(scope="module")
def trace() -> str:
    return session(LESSON, SCENARIO)


def end_of(text: str) -> dict[str, object]:
    end: dict[str, object] = json.loads(text.splitlines()[-1])
    return end


def test_replay_meets_a_goal_that_requires_a_rejected_action(trace: str) -> None:
    met = {goal.id for goal in graded(trace, lesson=LESSON, key=None).goals if goal.met}
    assert "refused-early" in met
    without = graded(changed(trace, "end", refused=[]), lesson=LESSON, key=None)
    assert "refused-early" not in {goal.id for goal in without.goals if goal.met}
    assert any("which the replay does not reach" in claim for claim in without.claims)


@pytest.mark.parametrize(
    "invented",
    [
        {"position": 1, "time_us": 0, "directive": "crash S1", "rule": "not_running", "who": ""},
        {"position": 1, "time_us": 0, "directive": "restart S1", "rule": "not_running", "who": ""},
        {"position": 10**9, "time_us": 0, "directive": "restart S1", "rule": "already_up", "who": ""},
    ],
)
def test_invented_refusal_fails_verification(trace: str, invented: dict[str, object]) -> None:
    found = verify(read_trace(changed(trace, "end", refused=[invented])))
    assert not found.identical


def test_reproducible_refusal_passes_verification(trace: str) -> None:
    again = {"position": 0, "time_us": 0, "directive": "restart S1", "rule": "already_up", "who": ""}
    assert verify(read_trace(changed(trace, "end", refused=[again]))).identical


@pytest.mark.parametrize("refused", [7, [7], [{}], [{"position": True}], [{"position": 1, "time_us": 1}]])
def test_malformed_refusals_make_the_trace_invalid(trace: str, refused: object) -> None:
    with pytest.raises(TraceError, match="no valid 'refused'"):
        read_trace(changed(trace, "end", refused=refused))


def test_trace_without_refusals_omits_the_field() -> None:
    assert "refused" not in end_of(session())


def test_an_offline_page_of_the_trace_shows_the_goal_met(trace: str) -> None:
    lesson = built_in_lessons().lesson(LESSON)
    notices = recording_of_trace(read_trace(trace), "x", (lesson, the_scenario(LESSON, SCENARIO))).notices
    goals = {goal["id"]: goal["met"] for goal in json.loads(notices[0])["goals"]}
    assert goals["refused-early"]


def test_answer_is_replayed_at_the_position_where_it_was_given(tmp_path: Path) -> None:
    async def story() -> None:
        settings, request = Settings(data_dir=tmp_path, port=0), OpenRoomRequest(lesson=FIRST_LESSON)
        room = await open_room(request, built_in_lessons(), settings, Metrics(), Workers())
        assert room.guide is not None
        learner = room.enter("control")
        await do(room, learner, "client c1 put x 1")
        await do(room, learner, "crash S2")
        assert await answer_if_asked(room, learner) == "what-a-timeout-does"
        await do(room, learner, "timeout S4")
        extras = room.guide.extras(room.branch)
        assert [(answer.position, answer.given_at) for answer in extras.answers] == [(0, 2)]
        header = header_of(room.id, room.guide.id, "Ada")
        text = write_trace(room.session, room.branch, header, extras)
        assert [answer.given_at for answer in read_trace(text).answers] == [2]
        result = graded(text, key=None)
        assert (result.status, result.claims, result.answers[0].state) == ("verified", (), "right")
        assert {goal.id: goal.position for goal in result.goals if goal.met} == end_of(text)["goals"]

    asyncio.run(story())


def test_room_records_only_refusals_that_affect_the_lesson(tmp_path: Path) -> None:
    async def story() -> None:
        room = await open_room(
            OpenRoomRequest(lesson=LESSON, scenario=SCENARIO),
            built_in_lessons(),
            Settings(data_dir=tmp_path, port=0),
            Metrics(),
            Workers(),
        )
        assert room.guide is not None
        learner = room.enter("control")
        assert (await do(room, learner, "promote S4"))["type"] == "refused"
        assert room.guide.extras(room.branch).declined == (), "nobody asked for that one"
        await answer_if_asked(room, learner)
        for directive in ("timeout S1", "run until S1.role = leader and S1.commit = 7", "add S4 as=learner"):
            await do(room, learner, directive)
            await answer_if_asked(room, learner)
        assert (await do(room, learner, "promote S4"))["type"] == "refused"
        (declined,) = room.guide.extras(room.branch).declined
        assert (declined.directive, declined.position) == ("promote S4", room.branch.last_position)
        new_branch = fork(room, room.branch, room.branch.last_position)
        assert room.guide.extras(new_branch).declined == (declined,)
        header = header_of(room.id, room.guide.id, "Ada")
        result = graded(
            write_trace(room.session, new_branch, header, room.guide.extras(new_branch)), lesson=LESSON, key=None
        )
        assert (result.status, result.claims) == ("verified", ())
        assert "refused-early" in {goal.id for goal in result.goals if goal.met}
        assert room.guide.extras(fork(room, new_branch, 1)).declined == ()

    asyncio.run(story())
