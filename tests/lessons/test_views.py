"""A step says which views it needs and what it points at."""

from __future__ import annotations

from dataclasses import replace

import pytest

from app.learning.lessons.acts import StepAction
from app.learning.lessons.blocks import BlockField
from app.learning.lessons.error import Place, ScriptError
from app.learning.lessons.model import Step, StepLayout
from app.learning.lessons.views import (
    folded_panels,
    introduced_parts,
    needed_views,
    parse_gestures,
    parse_shows,
    parse_subjects,
    parse_viewpoint,
)

PLACE = Place("scenario.md", 3, 8)


def step(shows: str = "") -> Step:
    parsed = parse_shows(BlockField(shows, PLACE))
    blank = Step("a", "A", "", "", (), (), None, (), "", "", ())
    return replace(blank, layout=parsed)


@pytest.mark.parametrize(
    ("text", "parsed"),
    [
        ("stage terms", StepLayout(shows=("stage", "terms"))),
        ("only logs state", StepLayout(views=("logs", "state"))),
        ("at S1-S2 leader", StepLayout(targets=("S1-S2", "leader"))),
        ("tools only stage at S1:4..7 all:2", StepLayout(("tools",), ("stage",), ("S1:4..7", "all:2"))),
    ],
)
def test_each_clause_is_optional(text: str, parsed: StepLayout) -> None:
    assert parse_shows(BlockField(text, PLACE)) == parsed


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("metrics", "part of the lab"),
        ("only log", "logs"),
        ("only terms", "spacetime"),
        ("only at S1", "without a view"),
        ("only stage at", "without a target"),
        ("at S1:x", "S1:4..7"),
        ("at S1 only stage", "only"),
    ],
)
def test_a_mistake_is_reported_with_what_is_allowed(text: str, says: str) -> None:
    with pytest.raises(ScriptError, match=says):
        parse_shows(BlockField(text, PLACE))


def test_a_step_without_views_folds_the_inspector_and_the_timeline_unless_it_rewinds() -> None:
    steps = [step(), replace(step(), acts=(StepAction("rewind", (), rewinds=True),))]
    assert folded_panels(needed_views(steps, 0)) == ["actions", "timeline", "inspector"]
    assert folded_panels(needed_views(steps, 1)) == ["actions", "inspector"]


def test_parts_introduced_to_beginners_stay_open_until_a_step_names_its_views() -> None:
    steps = [step("stage terms"), step("inspector"), step(), step("only logs metrics")]
    assert [needed_views(steps, at) for at in (0, 2, 3)] == [("stage",), ("stage", "inspector"), ("logs", "metrics")]
    assert introduced_parts(steps, 3) == ("logs", "inspector")


def test_views_alone_do_not_make_a_scenario_one_for_beginners() -> None:
    assert introduced_parts([step("only stage logs")], 0) == ()


def test_a_step_has_at_most_two_subjects_besides_the_client():
    assert parse_subjects(None) == ()
    assert parse_subjects(BlockField("disk votes client", PLACE)) == ("disk", "votes", "client")
    for wrong in ("", "disks", "disk votes values"):
        with pytest.raises(ScriptError):
            parse_subjects(BlockField(wrong, PLACE))


def test_a_steps_viewpoint_is_a_server():
    assert parse_viewpoint(None) is None
    assert parse_viewpoint(BlockField("S3", PLACE)) == "S3"
    for wrong in ("", "leader", "S1 S2"):
        with pytest.raises(ScriptError, match="S9"):
            parse_viewpoint(BlockField(wrong, PLACE))


def test_a_step_lists_its_gestures_or_has_none():
    assert parse_gestures(None) is None
    assert parse_gestures(BlockField("none", PLACE)) == ()
    assert parse_gestures(BlockField("links client", PLACE)) == ("links", "client")
    for wrong in ("", "link", "none links"):
        with pytest.raises(ScriptError, match="partitions"):
            parse_gestures(BlockField(wrong, PLACE))
