"""Tests for tracking goals, questions and steps during a run."""

from __future__ import annotations

from pathlib import Path

import pytest

from app.learning.lessons import AnswerRefused
from app.learning.lessons.document import goals_document, question_document
from tests.lessons.samples import SCENARIO, Room, replaced, scenario_of

SECOND = 1_000_000
# Timers and the network are manual, so the tests control every event.
STILL = "cluster S1 S2 S3 timers=manual network=manual fsync=0us\n"


@pytest.fixture
def room(tmp_path: Path) -> Room:
    return Room(scenario_of(tmp_path, setup=STILL))


@pytest.fixture
def asking(tmp_path: Path) -> Room:
    """Return a room that does not answer questions automatically."""
    return Room(scenario_of(tmp_path, setup=STILL), answering=False)


def room_with(folder: Path, *changes: tuple[str, str]) -> Room:
    scenario = SCENARIO
    for old, new in changes:
        scenario = replaced(scenario, old, new)
    return Room(scenario_of(folder, scenario, STILL))


def goal(room: Room, name: str) -> dict[str, object]:
    (found,) = [goal for goal in goals_document(room.progress) if goal["id"] == name]
    return found


# Goals.


def test_goal_is_met_as_soon_as_all_parts_hold(room: Room) -> None:
    assert goal(room, "candidate")["partial"] == "0 of 2"
    room.do("timeout S3")
    met = goal(room, "candidate")
    assert (met["met"], met["met_at_position"], met["met_at_us"], met["partial"]) == (True, 1, 0, None)


def test_goal_reports_how_many_parts_hold(tmp_path: Path) -> None:
    room = room_with(tmp_path, ("S3.voted_for = S3", "S3.up"))
    assert goal(room, "candidate")["partial"] == "1 of 2"


def test_no_goal_is_met_once_a_client_has_been_on_a_side(room: Room) -> None:
    room.do("partition S1 c1 | S2 S3", "heal", "timeout S3")
    assert not goal(room, "candidate")["met"]


def test_a_goal_stays_met(room: Room) -> None:
    room.do("timeout S3", "crash S3")
    assert goal(room, "candidate")["met_at_position"] == 1


def test_goal_of_a_later_step_is_inactive(tmp_path: Path) -> None:
    room = room_with(tmp_path, ("eventually: leader = S3\n", "eventually: not S1.up\n"))
    room.do("crash S1")
    assert not goal(room, "leads")["met"]
    room.do("timeout S3")
    assert goal(room, "leads")["met_at_position"] == 2


def test_goal_with_after_waits_for_its_predecessor(tmp_path: Path) -> None:
    changes = [
        ("eventually: leader = S3\n", "eventually: not S1.up\n"),
        ("S1.leader_id = S3 and\n  S2.leader_id = S3", "not S2.up"),
    ]
    room = room_with(tmp_path, *changes)
    room.do("timeout S3", "crash S2")
    assert not goal(room, "follows")["met"]
    room.do("crash S1")
    assert goal(room, "follows")["met_at_position"] == 3


def test_optional_goal_does_not_block_the_step_and_can_be_met_later(room: Room) -> None:
    room.do("timeout S3")
    assert room.progress.step == 1
    room.do("crash S2")
    assert goal(room, "extra")["met_at_position"] == 2


def test_never_goal_is_met_together_with_its_step(room: Room) -> None:
    assert not goal(room, "peace")["met"]
    room.do("timeout S3")
    assert goal(room, "peace")["met_at_position"] == 1


@pytest.mark.parametrize("rule", ["never: not S1.up", "always: S1.up"])
def test_violated_goal_is_lost_and_blocks_the_step(tmp_path: Path, rule: str) -> None:
    room = room_with(tmp_path, ("never: violated.election_safety", rule))
    room.do("crash S1", "restart S1", "timeout S3")
    lost = goal(room, "peace")
    assert (lost["met"], lost["lost"]) == (False, True)
    assert room.progress.step == 0


def test_forking_before_a_violation_restores_the_goal(tmp_path: Path) -> None:
    room = room_with(tmp_path, ("never: violated.election_safety", "always: S1.up"))
    room.do("crash S1")
    room.fork(0)
    assert not goal(room, "peace")["lost"]
    room.do("timeout S3")
    assert goal(room, "peace")["met"]


def test_remember_captures_values_at_the_start_of_the_step(tmp_path: Path) -> None:
    changes = [
        ("title: Win\n", "title: Win\nremember: first = max_term\n"),
        ("eventually: leader = S3\n", "eventually: max_term > {first}\n"),
    ]
    room = room_with(tmp_path, *changes)
    room.do("timeout S3")
    assert not goal(room, "leads")["met"]
    room.do("timeout S3")
    assert goal(room, "leads")["met_at_position"] == 2


def test_remember_waits_until_the_value_exists(tmp_path: Path) -> None:
    changes = [
        ("title: Win\n", "title: Win\nremember: who = S1.voted_for\n"),
        ("eventually: leader = S3\n", "eventually: {who}.role = candidate\n"),
    ]
    room = room_with(tmp_path, *changes)
    room.do("timeout S3", "timeout S2")
    assert not goal(room, "leads")["met"]
    room.do("timeout S1")
    assert goal(room, "leads")["met_at_position"] == 3


def test_goal_can_require_a_rejected_action(tmp_path: Path) -> None:
    room = room_with(tmp_path, ("eventually: leader = S3\n", "eventually: refused.already_up\n"))
    room.do("timeout S3", "restart S1")
    assert goal(room, "leads")["met_at_position"] == 1


# Questions.


def test_start_question_opens_at_position_zero(asking: Room) -> None:
    held = asking.progress.held
    assert held is not None
    assert asking.changes.questions == [held]
    shown = question_document(held, asking.progress)
    assert shown == {
        "id": "what",
        "kind": "predict",
        "stage": 0,
        "prompt": "Term 0: what does S3 do?",
        "options": [{"id": "waits", "says": "It waits"}, {"id": "stands", "says": "It stands"}],
        "picks": None,
        "candidates": [],
        "unit": "",
        "tolerance": "",
        "state": "open",
        "chosen": None,
        "came_true": None,
        "feedback": None,
        "position": None,
        "again": False,
    }


def test_a_question_with_a_trigger_is_asked_when_it_holds(tmp_path: Path) -> None:
    room = Room(scenario_of(tmp_path, replaced(SCENARIO, "ask: start", "ask: not S1.up"), STILL), answering=False)
    assert room.progress.held is None
    room.do("crash S1")
    assert room.progress.held is not None


@pytest.mark.parametrize(
    ("choice", "state", "feedback"),
    [
        ("stands", "right", "It stands in a term after 0."),
        ("waits", "wrong", "It does not wait. It stands in a term after 0."),
        (None, "wrong", "It stands in a term after 0."),
    ],
)
def test_the_run_decides_which_answer_is_right(asking: Room, choice: str | None, state: str, feedback: str) -> None:
    question = asking.progress.answer("what", choice).question
    assert question_document(question, asking.progress)["state"] == "locked"
    asking.do("timeout S3")
    assert asking.changes.questions == [question]
    told = question_document(question, asking.progress)
    assert (told["state"], told["chosen"], told["feedback"], told["position"]) == (state, choice, feedback, 1)


def test_unexpected_option_can_be_the_outcome(asking: Room) -> None:
    asking.progress.answer("what", "stands")
    asking.do("timeout S1")
    answer = asking.progress.answers.given["what"]
    assert (answer.came_true, answer.correct, answer.decided_at) == ("waits", False, 1)


def test_open_question_is_skipped_when_an_action_decides_it(asking: Room) -> None:
    asking.do("timeout S3")
    answer = asking.progress.answers.given["what"]
    assert (answer.choice, answer.came_true, answer.correct) == (None, "stands", None)
    assert asking.progress.held is None


@pytest.mark.parametrize(
    ("question", "choice", "says"),
    [
        ("what", "sits", "'sits' isn't an answer to what; the answers are stands, waits"),
        ("whence", "stands", "question whence isn't open; the open question is what"),
    ],
)
def test_invalid_answer_is_rejected_with_the_valid_choices(asking: Room, question: str, choice: str, says: str) -> None:
    with pytest.raises(AnswerRefused, match=says):
        asking.progress.answer(question, choice)


def test_second_answer_is_rejected(asking: Room) -> None:
    asking.progress.answer("what", "waits")
    with pytest.raises(AnswerRefused, match="was already answered; the first answer counts"):
        asking.progress.answer("what", "stands")


def test_a_question_that_was_decided_is_not_asked_again_on_another_branch(asking: Room) -> None:
    asking.progress.answer("what", "waits")
    asking.do("timeout S3")
    asking.fork(0)
    asking.do("timeout S1")
    answer = asking.progress.answers.given["what"]
    assert (answer.came_true, asking.progress.held) == ("stands", None)


def test_locked_answer_is_decided_on_a_new_branch(asking: Room) -> None:
    asking.do("crash S1")
    asking.progress.answer("what", "stands")
    asking.fork(0)
    asking.do("timeout S3")
    assert asking.progress.answers.given["what"].correct


def test_locked_question_is_reported_again_when_another_branch_asks_it(tmp_path: Path) -> None:
    room = Room(scenario_of(tmp_path, replaced(SCENARIO, "ask: start", "ask: not S1.up"), STILL), answering=False)
    room.do("crash S1")
    room.progress.answer("what", "stands")
    room.fork(0)
    room.do("crash S1")
    assert [question.id for question in room.changes.asked_again] == ["what"]
    assert room.progress.held is None


# Steps, branches, points.


def test_step_begins_when_the_previous_required_goals_are_met(room: Room) -> None:
    assert room.progress.step == 0
    room.do("timeout S3")
    assert (room.progress.step, room.changes.began) == (1, [1])


def test_scenario_is_complete_after_the_last_step(room: Room) -> None:
    room.do("timeout S3", "deliver S3>S1", "deliver S1>S3", "deliver S3>S1", "deliver S3>S2")
    assert room.progress.step == 1
    room.do("deliver S3>S2", "crash S1")
    assert room.progress.step == 2
    assert room.progress.is_complete


def test_a_step_without_goals_is_done_when_its_question_is_decided(tmp_path: Path) -> None:
    start, end = SCENARIO.index("::: goal candidate"), SCENARIO.index("::: hint")
    room = Room(scenario_of(tmp_path, SCENARIO[:start] + SCENARIO[end:], STILL))
    assert room.progress.step == 0
    room.do("timeout S3")
    assert room.progress.step == 1


def test_fork_restores_the_progress_at_its_position(room: Room) -> None:
    room.do("crash S2", "timeout S3", "crash S1")
    trunk = room.progress
    room.fork(1)
    assert goal(room, "extra")["met"]
    assert not goal(room, "candidate")["met"]
    room.do("crash S1", "timeout S3")
    assert goal(room, "candidate")["met_at_position"] == 3
    assert trunk.mark("candidate").met_at == 2
    assert trunk.fork(2).mark("candidate").met_at == 2


def test_goal_missed_while_inactive_reports_the_original_position(tmp_path: Path) -> None:
    goal_after = "after: candidate\neventually: not S2.up\nmissed: not S1.up\nlate: S1 is down\n"
    room = room_with(tmp_path, ("eventually: not S2.up\noptional: yes\n", goal_after))
    room.do("crash S1", "timeout S2", "timeout S3", "crash S3")
    late = goal(room, "extra")
    assert (late["late"], late["missed_at_position"]) == ("S1 is down", 1)


def test_changes_are_reported_only_when_the_state_changes(room: Room) -> None:
    room.do("crash S2")
    assert room.changes.goals
    room.do("restart S2")
    assert not room.changes


def test_points_sum_met_goals_and_correct_answers(room: Room) -> None:
    assert (room.progress.points, room.progress.possible_points) == (0, 3 + 1 + 1 + 1 + 1 + 2)
    room.do("timeout S3")
    assert room.progress.points == 3 + 1 + 2


def test_identical_runs_meet_identical_goals(tmp_path: Path) -> None:
    rooms = [Room(scenario_of(tmp_path)) for _ in range(2)]
    for one in rooms:
        one.do("timeout S3")
        one.run(2 * SECOND)
    first, second = (goals_document(one.progress) for one in rooms)
    assert first == second
    assert rooms[0].progress.is_complete
