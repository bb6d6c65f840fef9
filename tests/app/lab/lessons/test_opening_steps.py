"""Any step can be opened. Skipped goals earn nothing until they are played, and earlier figures stay."""

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from app.cli import main
from app.common.errors import RequestError
from app.lab.live.replay import replay
from app.lab.live.step_opening import find_step
from app.lab.live.store.first_notes import history_of
from app.lab.live.store.rebuild import Rebuilding
from app.lab.saving.records import SkippingEnded
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.rubric import read_rubric
from app.learning.lessons import Library, load
from app.storage import MemoryJournal
from app.teaching.grading.judge import Grader
from raft_core.trace.read import TraceError, read_trace
from raft_core.trace.verify import verify
from tests.app.persistence import image, rooms_of, store_of
from tests.app.round_player import Player, story
from tests.app.watching import ask, news
from tests.catalogue import built_in_lessons

RAFT, RESTRICTION = "the-raft-algorithm", "the-election-restriction"
SCENARIOS = [(lesson.id, each.id) for lesson in built_in_lessons().working for each in lesson.scenarios]


async def election(make_settings):
    return await Player.open(make_settings(max_rate=10_000), RAFT, RESTRICTION)


def goals(player):
    return player.guide.goals(player.room.branch)


def graded(player):
    lesson = player.guide.lesson
    assignment = GradedLesson(lesson.id, lesson.title, lesson.scenarios, read_rubric({}))
    result = Grader({lesson.id: assignment}).grade("run", player.trace.encode())
    assert (result.status, result.claims) == ("verified", ())
    return result


def points_of(result):
    return sum(each.earned for each in (*result.goals, *result.answers))


def worth(steps):
    return sum(goal.points for step in steps for goal in step.goals) + sum(
        step.question.points for step in steps if step.question is not None
    )


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "scenario"), SCENARIOS)
@story
async def test_every_step_opens_without_points_and_earns_its_own(make_settings, lesson, scenario):
    player = await Player.open(make_settings(max_rate=10_000), lesson, scenario)
    steps = player.guide.scenario.steps
    for at, step in reversed(list(enumerate(steps))):
        await player.open_step(at)
        frame = goals(player)
        assert (frame.opening.step, frame.unexpected) == (at, [])
        assert all(goal.is_skipped for goal in frame.goals if goal.met)
        assert {each.id for each in steps[:at] if each.figure} <= {figure.step for figure in frame.figures}
        assert all(question.step >= at for question in player.guide.asked(player.room.branch))
        if step is steps[-1]:
            result = graded(player)
            assert (frame.points, points_of(result), result.acts) == (0, 0, 0)
        if not player.guide.scenario.is_round:
            await player.follow(at)
            assert all(player.progress.mark(goal.id).is_earned() for goal in step.goals if goal.required), step.id
            assert step.question is None or player.frame_of(step.question.id).state == "right"


@story
async def test_skipped_steps_can_be_played_later_and_one_trace_then_has_all_points(make_settings):
    player = await election(make_settings)
    steps = player.guide.scenario.steps
    await player.follow(0)
    await player.follow(1)
    await player.open_step(4)
    await player.follow(4)
    assert goals(player).skipped == ["longest", "comeback"]
    assert player.progress.points == points_of(graded(player)) == worth([*steps[:2], steps[4]])

    await player.restart(5)
    assert player.progress.points == worth([*steps[:2], steps[4]]), "a restart earns nothing either"
    assert player.progress.held is None

    await player.open_step(2)
    await player.follow(2)
    assert player.frame_of("is-longest-best").state == "right"
    await player.do("run 60s")
    late = steps[2].question.points
    assert points_of(graded(player)) == worth(steps[:3]) - late, "the jump has shown the outcome"
    await player.open_step(5)
    assert goals(player).skipped == ["comeback"]
    assert player.progress.points == points_of(graded(player)) == worth([*steps[:3], steps[4]]) - late


@story
async def test_earlier_figures_are_the_learners_own_and_lead_back_to_the_latest_branch(make_settings):
    player = await election(make_settings)
    await player.follow(0)
    await player.press(player.guide.scenario.steps[1].acts[0], 1)
    await player.press(player.guide.scenario.steps[1].acts[1], 1)
    second = player.room.branch.id
    await player.open_step(3)
    latest = player.room.branch.id
    owners = {"slept": "main", "restriction": second, "longest": latest}
    assert {figure.step: figure.branch for figure in goals(player).figures} == owners

    await ask(player.room, player.viewer, type="select_branch", branch="main")
    assert {figure.step: figure.branch for figure in goals(player).figures} == owners
    assert (goals(player).latest.branch, goals(player).latest.step) == (latest, 3)
    await player.open_step(0)
    assert goals(player).figures == []


@story
async def test_a_viewer_gets_every_step_of_a_jump_that_forks_twice(make_settings):
    player = await election(make_settings)
    await player.open_step(1)
    await player.follow(1)
    news(player.viewer.cursor)
    await player.open_step(3)
    await player.open_step(5)
    frames = [frame for frame in news(player.viewer.cursor) if frame["type"] == "steps"]
    positions = {step["position"] for frame in frames for step in frame["steps"]}
    assert positions == set(range(1, player.room.branch.last_position + 1))


@story
async def test_a_skipped_question_lets_the_run_continue_and_can_be_answered_later(make_settings):
    player = await election(make_settings)
    await player.open_step(2)
    text = player.guide.scenario.steps[2].acts[0].text
    frame = {"type": "act", "request": 1, "text": text, "speed": 1, "branch": player.room.branch.id, "position": None}
    await ask(player.room, player.viewer, **frame)
    await ask(player.room, player.viewer, type="skip_question", request=2, question="is-longest-best")
    await ask(player.room, player.viewer, type="finish")
    assert (player.progress.step, player.room.clock.playing) == (3, False)
    assert {each.id: each.state for each in graded(player).answers}["is-longest-best"] == "skipped"
    with pytest.raises(RequestError, match="isn't open"):
        await ask(player.room, player.viewer, type="skip_question", request=3, question="is-longest-best")

    await player.restart(2)
    await player.follow(2)
    assert (player.frame_of("is-longest-best").state, player.frame_of("is-longest-best").is_late) == ("right", True)


@story
async def test_a_repair_does_not_earn_the_points_of_a_skipped_attack(make_settings):
    player = await Player.open(make_settings(max_rate=10_000), "invent-raft", "the-vote")
    repair = player.guide.scenario.question("rule")
    await player.open_step(repair.step)
    await player.answer("rule", f"{repair.answer.split(',')[0]}/attack")
    await player.wait(lambda: player.progress.is_decided("rule"), player.room.branch.now_us + 120_000_000)
    assert player.progress.points == points_of(graded(player)) == repair.points


@story
async def test_a_step_without_buttons_is_played_from_the_solution(make_settings, tmp_path, monkeypatch):
    folder = tmp_path / "01-mine"
    main(["lessons", "new", "mine", "--lesson", str(folder)])
    monkeypatch.setattr(Player, "catalogue", staticmethod(lambda: load(tmp_path)))
    (lesson,) = load(tmp_path).working
    player = await Player.open(make_settings(max_rate=10_000), lesson.id, lesson.scenarios[0].id)
    assert not lesson.scenarios[0].steps[0].acts
    await player.open_step(1)
    assert (player.progress.held.step, player.progress.points) == (1, 0)


@story
async def test_an_unknown_step_is_refused_with_the_known_ones(make_settings):
    player = await election(make_settings)
    with pytest.raises(RequestError, match="has no step “nine”") as refused:
        await ask(player.room, player.viewer, type="open_step", request=1, step="nine")
    assert "longest" in refused.value.legal
    assert player.room.branch.id == "main"


def test_a_link_to_a_removed_step_opens_its_replacement():
    scenario = built_in_lessons().lesson("the-raft-algorithm").scenario("five-properties")
    guide = SimpleNamespace(scenario=scenario)
    assert find_step(guide, "log-matching") == find_step(guide, "completeness") == find_step(guide, "3") == 2


@story
async def test_a_trace_with_a_jump_resumes_without_the_skipped_points(make_settings):
    player = await election(make_settings)
    await player.open_step(2)
    await player.follow(2)
    resumed, trace = await election(make_settings), read_trace(player.trace)
    await replay(resumed.room, trace, verify(trace))
    assert (resumed.progress.points, resumed.progress.skipped) == (player.progress.points, player.progress.skipped)

    # The room is then saved as these notes. A server may also stop before it has written the last of them.
    notes = history_of(resumed.room)
    for saved in (notes, [note for note in notes if note.kind != SkippingEnded.kind]):
        restored = await election(make_settings)
        assert await Rebuilding(restored.room, saved).run() is None
        await restored.follow(3)
        assert restored.progress.points == worth(player.guide.scenario.steps[2:4])

    with pytest.raises(TraceError, match="skipped"):
        read_trace(player.trace.replace('"skipped":{"goals":[', '"skipped":{"goals":[1,'))


@story
async def test_a_room_with_jumps_is_restored_from_its_journal(make_settings):
    settings, journal = make_settings(max_rate=10_000), MemoryJournal()

    def start_server():
        library = Library(Path("lessons"), loaded=built_in_lessons())
        return rooms_of(replace(store_of(settings, journal), library=library))

    player = await Player.open(settings, RAFT, RESTRICTION)
    await start_server().keep(player.room)
    await player.follow(0)
    for at in (3, 1, 6):
        await player.open_step(at)
        await player.follow(at)
    await ask(player.room, player.viewer, type="select_branch", branch="main")
    rooms = start_server()
    await rooms.wake(player.room.id, player.room.control)
    assert image(rooms.find(player.room.id)) == image(player.room)
