"""Tests for figures: when one is taken, what `lessons check` says about it, and those of the built-in lessons."""

import pytest

from app.learning.lesson_tools.check import check_scenario
from app.learning.lesson_tools.rehearsal import play_to_end_of
from app.learning.lessons import load
from app.learning.lessons.figures import MAX_WAIT_US
from tests.catalogue import built_in_lessons
from tests.lessons.samples import LESSON, Room, only_lesson, only_reason, replaced, scenario_of, write_lesson

SETUP = "cluster S1 S2 S3 seed=7 timing=classroom\n"
SOLUTION = "crash S1\ntimeout S3\nrun until S2.commit = 1\n"
SCENARIO = """---
id: first
title: A first scenario
summary: S3 is elected.
minutes: 3
outcomes: [1]
---

::: step elect
title: Elect S3
source: §5.2
shows: only stage logs

Nobody leads yet. [Elect S3]{crash S1; timeout S3; play until S2.commit = 1}

::: goal leads
eventually: leader = S3 and not S1.up

S3 leads
:::

::: figure
focus: leader S2:last

::: note
at: leader.meter
holds: leader = S3

{leader} asked first.
:::

::: note
at: S2:1
holds: S2.commit = 1

S2 knows that this is committed.
:::
:::
:::
"""
DETOUR = """::: step harm
title: A crash
source: §5.2
detour: yes

Try a crash. [Crash S2]{crash S2}

::: figure
when: not S2.up

::: note
at: S2
holds: not S2.up

S2 is down.
:::
:::
:::

::: step elect"""
WITH_DETOUR = replaced(replaced(SCENARIO, "::: step elect", DETOUR), "[Elect S3]", "[Go back]{rewind} [Elect S3]")
BUILT_IN = [
    pytest.param(lesson, scenario, id=scenario.id)
    for lesson in built_in_lessons().working
    for scenario in lesson.scenarios
    if not scenario.is_round
]


def problems(folder, text):
    lesson = only_lesson(load(write_lesson(folder, LESSON, text, SETUP, SOLUTION)))
    return check_scenario(lesson.scenarios[0], lesson).problems


def test_a_figure_is_taken_where_the_last_action_ends_with_its_targets_resolved(tmp_path):
    trial = play_to_end_of(scenario_of(tmp_path, SCENARIO, SETUP), 0)
    figure = trial.progress.figures[0]
    assert figure.position == trial.branch.last_position > trial.progress.mark("leads").met_at
    assert figure.focus == ("S3", "S2:1")
    assert [(note.says, note.targets) for note in figure.notes] == [
        ("S3 asked first.", ("S3.meter",)),
        ("S2 knows that this is committed.", ("S2:1",)),
    ]


def test_a_run_that_never_fits_gets_a_late_figure_without_its_false_notes(tmp_path):
    room = Room(scenario_of(tmp_path, SCENARIO, SETUP))
    room.do("crash S1", "timeout S3")
    while not room.progress.is_complete:
        room.run(1_000)
    room.do("crash S2")
    room.run(MAX_WAIT_US // 2)
    assert not room.progress.figures
    room.run(MAX_WAIT_US)
    assert [note.says for note in room.progress.figures[0].notes] == ["S3 asked first."]


def test_a_rewind_takes_the_figure_away(tmp_path):
    trial = play_to_end_of(scenario_of(tmp_path, SCENARIO, SETUP), 0)
    position = trial.progress.figures[0].position
    assert trial.progress.fork(position).figures
    assert not trial.progress.fork(position - 1).figures


@pytest.mark.parametrize("text", [SCENARIO, WITH_DETOUR], ids=["plain", "detour"])
def test_a_true_figure_passes_the_check(tmp_path, text):
    assert problems(tmp_path, text) == []


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ("holds: leader = S3", "holds: leader = S1", "says 'S3 asked first.', but 'leader = S1' is false"),
        ("{leader} asked", "{candidate} asked", "one of its placeholders has no value then"),
        ("at: S2:1", "at: S2:7", "points at S2:7, but the longest log ends at 1"),
        ("at: S2:1", "at: S5", "points at S5, but there is no S5"),
        ("at: S2:1", "at: S2.meter", "points at S2.meter, but it has none"),
        ("at: S2:1", "at: S1>S2", "no such message is in flight"),
        ("at: S2:1", "at: c1", "that client has sent nothing"),
        ("only stage logs", "only stage", "the step does not show the view logs"),
        ("focus: leader", "when: leader = S3\nfocus: leader", "its last action ends at event"),
        ("asked first.", "asked first, " + "very " * 15 + "early.", "at most 16"),
    ],
)
def test_the_check_reports_a_wrong_figure(tmp_path, old, new, problem):
    assert any(problem in each for each in problems(tmp_path, replaced(SCENARIO, old, new)))


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ("at: S2:1", "at: S2.hat", "found 'S2.hat'"),
        ("holds: leader = S3\n", "", "holds"),
        ("focus: leader", "focus: S1>S2 S2>S3 S3>S1 leader", "at most 2"),
    ],
)
def test_a_malformed_figure_is_refused(tmp_path, old, new, reason):
    assert reason in only_reason(load(write_lesson(tmp_path, LESSON, replaced(SCENARIO, old, new), SETUP, SOLUTION)))


def test_a_detour_ends_on_its_own_figure_and_the_next_step_leaves_it_behind(tmp_path):
    scenario = scenario_of(tmp_path, WITH_DETOUR, SETUP)
    assert [note.says for note in play_to_end_of(scenario, 0).progress.figures[0].notes] == ["S2 is down."]
    trial = play_to_end_of(scenario, 1)
    assert trial.progress.is_complete
    assert [server.up for server in trial.session.world(trial.branch).members()] == [False, True, True]


@pytest.mark.parametrize(("lesson", "scenario"), BUILT_IN)
def test_every_built_in_step_that_runs_the_cluster_ends_on_a_figure(lesson, scenario):
    assert [step.id for step in scenario.steps if step.acts and not (step.figure and step.figure.notes)] == []
    assert scenario.recap_step is not None
