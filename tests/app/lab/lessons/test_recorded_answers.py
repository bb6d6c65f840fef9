"""Every replay of a run includes the student's answers, regardless of the branch they were given on."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

from app.common.monitoring.metrics import Metrics
from app.common.workers import Workers
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.own_work import entries_of_private_room
from app.lab.live.recording import header_of
from app.lab.offline.export import lesson_of
from app.lab.offline.recording import recording_of_trace
from app.learning.judging.compile import assignments_of
from app.teaching.grading.judge import Grader
from app.teaching.lectures.state import Private
from raft_core.trace.read import read_trace
from raft_core.trace.record import write_trace
from tests.app.lesson_rooms import lesson_room, opened
from tests.app.round_player import story
from tests.app.watching import ask, encoded
from tests.catalogue import built_in_lessons

if TYPE_CHECKING:
    from app.common.settings import Settings
    from app.lab.live.room import Room
    from app.lab.live.viewer import Viewer
    from tests.app.conftest import MakeSettings

QUESTION = "two-of-two"


async def do(room: Room, viewer: Viewer, *lines: str, position: int | None = None) -> None:
    for line in lines:
        told = await ask(
            room, viewer, type="intervene", request=1, directive=line, branch=room.branch.id, position=position
        )
        assert told["type"] == "accepted", told
        position = None


async def answer(room: Room, viewer: Viewer, question: str, choice: str) -> None:
    told = await ask(room, viewer, type="answer", request=2, question=question, choice=choice)
    assert told["type"] == "accepted", told


async def two_are_left(settings: Settings) -> tuple[Room, Viewer, int]:
    """Start an election, then crash three of five servers, which triggers the question."""
    room = await lesson_room(settings)
    viewer = room.enter("control")
    await answer(room, viewer, "what-a-timeout-does", "stands")
    await do(room, viewer, "timeout S4")
    elected = room.branch.last_position
    await do(room, viewer, "crash S1", "crash S2", "crash S3")
    return room, viewer, elected


async def replayed(room: Room, settings: Settings) -> dict[str, str]:
    """Return the question's result in the reopened room, the grader and the offline page."""
    assert room.guide is not None
    header = header_of(room.id, room.guide.id, "Ada")
    text = write_trace(room.session, room.branch, header, room.guide.extras(room.branch))
    trace = read_trace(text)
    again = await opened(settings, text)
    assert again.guide is not None
    result = Grader(assignments_of(built_in_lessons())).grade("ada.trace.jsonl", text.encode())
    assert (result.status, result.claims) == ("verified", ())
    (told,) = (
        each
        for each in recording_of_trace(trace, "", lesson_of(trace, built_in_lessons())).notices
        if f'"{QUESTION}"' in each
    )
    correct = {answer.question: answer.correct for answer in again.guide.extras(again.branch).answers}[QUESTION]
    return {
        "room": "right" if correct else "lost",
        "grade": next(answer.state for answer in result.answers if answer.id == QUESTION),
        "page": "right" if '"state":"right"' in told else "lost",
    }


ALL_RIGHT = {"room": "right", "grade": "right", "page": "right"}


@pytest.mark.slow
@story
async def test_answer_counts_on_a_branch_that_asks_the_question_later(make_settings: MakeSettings) -> None:
    settings = make_settings(max_rate=10_000)
    room, viewer, elected = await two_are_left(settings)
    await answer(room, viewer, QUESTION, "no")
    await do(room, viewer, "run 20s")
    await do(room, viewer, "crash S1", position=elected)
    await do(room, viewer, "client c1 get x read=local", "client c2 get x read=local", "crash S2", "crash S3")
    await do(room, viewer, "run 20s")
    assert await replayed(room, settings) == ALL_RIGHT


@pytest.mark.slow
@story
async def test_late_answer_counts_on_a_branch_that_decides_the_question_earlier(make_settings: MakeSettings) -> None:
    settings = make_settings(max_rate=10_000)
    room, viewer, _ = await two_are_left(settings)
    asked = room.branch.last_position
    await do(room, viewer, *(f"client c1 get x{number} read=local" for number in range(60)))
    await answer(room, viewer, QUESTION, "no")
    await do(room, viewer, "client c2 get x read=local", position=asked)
    await do(room, viewer, "run 20s")
    assert room.branch.parent is not None
    assert await replayed(room, settings) == ALL_RIGHT


@pytest.mark.slow
@story
async def test_answer_counts_on_a_branch_that_ends_before_its_position(
    make_settings: MakeSettings,
) -> None:
    settings = make_settings(max_rate=10_000)
    room = await lesson_room(settings)
    viewer = room.enter("control")
    await answer(room, viewer, "what-a-timeout-does", "stands")
    await do(room, viewer, "timeout S4")
    elected = room.branch.last_position
    await do(room, viewer, *(f"client c1 get x{number} read=local" for number in range(90)))
    await do(room, viewer, "crash S1", "crash S2", "crash S3")
    await answer(room, viewer, QUESTION, "no")
    given = room.branch.last_position
    await do(room, viewer, "crash S1", position=elected)
    await do(room, viewer, "crash S2", "crash S3", "run 10s")
    assert room.branch.last_position < given
    assert await replayed(room, settings) == ALL_RIGHT


@story
async def test_private_room_export_includes_every_branch_that_adds_a_goal(make_settings: MakeSettings) -> None:
    wish = OpenRoomRequest(lesson="the-raft-algorithm", scenario="split-votes")
    room = await open_room(wish, built_in_lessons(), make_settings(max_rate=10_000), Metrics(), Workers())
    viewer, guide = room.enter("control"), room.guide
    assert guide is not None
    await do(room, viewer, *(f"restart S{number}" for number in range(1, 6)))
    await answer(room, viewer, "without-chance", "nobody")
    await do(room, viewer, "run until max_term = 3", "run 1s", "timeout S3")
    await answer(room, viewer, "stands-alone", "vote")
    await do(room, viewer, "run until leader != none")
    led = room.branch.last_position
    await do(room, viewer, "run 3s")
    await do(room, viewer, "crash S5", "client c1 put x 1", "run 3s", position=led)
    private = Private(room.id, 0, "main", 0, 0)
    first, second = entries_of_private_room(room, private)
    goals = [set(entry.extras.goals) for entry in (first, second)]
    assert [{"all-follow", "written"} & met for met in goals] == [{"written"}, {"all-follow"}], (
        "the branch on show comes first"
    )


@story
async def test_lesson_is_not_attached_to_a_trace_with_a_different_setup(make_settings: MakeSettings) -> None:
    room = await lesson_room(make_settings())
    assert encoded(room.welcome("control"))["lesson"]
    text = write_trace(room.session, room.branch, header_of(room.id, "the-raft-algorithm/split-votes"))
    assert lesson_of(read_trace(text), built_in_lessons()) is None
