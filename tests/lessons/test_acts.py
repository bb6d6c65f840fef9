"""Tests for actions embedded in lesson text."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import pytest

from app.learning.lesson_tools.rehearsal import can_be_rehearsed, rehearse
from app.learning.lessons import load
from app.learning.lessons.acts import NoSuchServerError, filled_now, read_act
from app.learning.lessons.document import goals_document, lesson_document
from app.learning.lessons.error import ScriptError
from app.learning.lessons.render import acts_in, html_of, plain
from raft_core.script import View
from tests.lessons.samples import Room, only_lesson, only_reason, scenario_of, write_lesson

if TYPE_CHECKING:
    from pathlib import Path

    from app.learning.lessons import Scenario

SETUP: Final = "cluster S1 S2 S3 seed=7 timing=classroom\nclient c1 retry=off timeout=5s\n"
SCENARIO: Final = """\
---
id: first
title: A first scenario
summary: A leader is lost.
minutes: 3
outcomes: [1]
---

::: step elect
title: Elect
source: §5.2

Nobody leads.

::: task
[Let S1 stand]{timeout S1; ELECTED}
:::

::: goal leads
eventually: leader = S1

S1 leads
:::
:::

::: step lose
title: Lose
source: §5.2
remember: old = leader

Now it goes.

::: task
1. [Write x = 1]{client c1 put x 1; WRITTEN}
2. [Crash the leader]{crash {leader}; play until leaders = 1}
:::

::: goal lost
eventually: not {old}.up and leaders = 1 and not {old}.durable = 2

Another one leads
:::
:::
"""


def scenario(
    folder: Path, elected: str = "play until S2.leader_id = S1", written: str = "play until S1.last_index = 2"
) -> Scenario:
    return scenario_of(folder, SCENARIO.replace("ELECTED", elected).replace("WRITTEN", written), SETUP)


def test_action_is_marked_up_in_html_and_kept_in_plain_text() -> None:
    text = "Then [crash the leader]{crash {leader};\nplay}, and see §5.2."
    assert html_of(text).startswith('<p>Then <span class="act" data-do="crash {leader}; play">crash the leader</span>,')
    assert plain(text) == "Then crash the leader, and see §5.2."
    assert acts_in(text) == ("crash {leader}; play",)


def test_code_and_links_are_not_actions() -> None:
    assert acts_in("`[a]{play}` and [a](b)") == ()


def test_action_label_and_script_are_html_escaped() -> None:
    assert '<script>"' not in html_of('[a <script>"]{crash "<script>"}')


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("play; crash S1", "found 'play'"),
        ("rewind; play", "found 'rewind'"),
        ("crash S1;", "found ''"),
        ("play long", "found 'long'"),
    ],
)
def test_play_must_come_last_and_rewind_must_be_alone(text: str, says: str) -> None:
    with pytest.raises(ScriptError, match=says):
        read_act(text)


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("crash {leader}", "crush {leader}", "scenario.md:35:23: found 'crush'"),
        ("crash {leader}", "crash {boss}", "found 'boss'"),
        ("crash {leader}", "cluster S1", "found 'cluster S1'"),
        ("crash {leader}", "run 2s", "found 'run 2s'"),
        ("crash {leader}", "partition S1 c1 | S2", "clients reach every server"),
        ("until leaders = 1", "until leaders = ", "found the end"),
    ],
)
def test_invalid_action_is_reported_with_its_position(tmp_path: Path, old: str, new: str, says: str) -> None:
    text = SCENARIO.replace("ELECTED", "play 1s").replace("WRITTEN", "play 1s").replace(old, new)
    assert says in only_reason(load(write_lesson(tmp_path, scenario=text, setup=SETUP)))


def test_placeholders_expand_to_current_values(tmp_path: Path) -> None:
    room = Room(scenario(tmp_path))

    def now(text: str) -> str:
        known = {"old": "S3"}
        return filled_now(text, known, View(room.session.world(room.branch), room.session.checks(room.branch)))

    with pytest.raises(NoSuchServerError, match="there is no leader now"):
        now("crash {leader}")
    room.do("timeout S2")
    room.run(2_000_000)
    assert now("crash {leader}; restart {old}; crash {follower}") == "crash S2; restart S3; crash S1"


def test_rehearsal_passes_when_the_actions_meet_the_goals(tmp_path: Path) -> None:
    found = scenario(tmp_path)
    assert can_be_rehearsed(found)
    assert list(rehearse(found)) == []


def test_rehearsal_reports_a_task_that_depends_on_reaction_time(tmp_path: Path) -> None:
    """The write reaches the leader's disk before a learner could crash the leader."""
    (problem,) = rehearse(scenario(tmp_path, written="play"))
    assert "step lose: following its text does not meet lost" in problem


def test_rehearsal_reports_a_play_condition_that_never_holds(tmp_path: Path) -> None:
    (problem,) = rehearse(scenario(tmp_path, elected="play until leaders = 2"))
    assert "step elect: 'timeout S1; play until leaders = 2' plays for 120 s, but that never happens" in problem


def test_rewind_restarts_the_step(tmp_path: Path) -> None:
    text = SCENARIO.replace("ELECTED", "play until S2.leader_id = S1").replace("WRITTEN", "play 9s")
    again = "2. [Go back]{rewind}\n3. [Write again]{client c1 put x 1; play until S1.last_index = 2}\n4. [Crash"
    assert list(rehearse(scenario_of(tmp_path, text.replace("2. [Crash", again), SETUP))) == []


def test_step_sets_its_playback_pace(tmp_path: Path) -> None:
    scenario_of(
        tmp_path,
        SCENARIO.replace("ELECTED", "play").replace("WRITTEN", "play").replace("§5.2\n\nN", "§5.2\npace: 0.5\n\nN"),
        SETUP,
    )
    lesson = only_lesson(load(tmp_path))
    steps = lesson_document(lesson, lesson.scenarios[0])["scenario"]["steps"]
    assert [step["pace"] for step in steps] == [0.5, 1.0]


def test_missed_goal_reports_its_reason_and_position(tmp_path: Path) -> None:
    text = SCENARIO.replace("ELECTED", "play").replace("WRITTEN", "play")
    late = "not {old}.durable = 2\nmissed: {old}.durable = 2\nlate: it is on the leader's disk"
    room = Room(scenario_of(tmp_path, text.replace("not {old}.durable = 2", late), SETUP))
    room.do("timeout S1")
    room.run(2_000_000)
    before = room.branch.last_position
    room.do("client c1 put x 1")
    room.run(2_000_000)
    (_, goal) = goals_document(room.progress)
    assert goal["late"] == "it is on the leader's disk"
    assert goal["missed_at_position"] > before
    room.fork(before)
    assert goals_document(room.progress)[1]["late"] is None


def test_violated_never_goal_reports_its_position(tmp_path: Path) -> None:
    text = SCENARIO.replace("ELECTED", "play").replace("WRITTEN", "play")
    calm = "::: goal calm\nnever: S2.role = candidate\n\nS2 stays calm\n:::\n\n::: goal lost"
    room = Room(scenario_of(tmp_path, text.replace("::: goal lost", calm), SETUP))
    room.do("timeout S1")
    room.run(2_000_000)
    room.do("timeout S2")
    (_, goal, _) = goals_document(room.progress)
    assert (goal["id"], goal["lost"], goal["missed_at_position"]) == ("calm", True, room.branch.last_position)
