"""A data folder from the first edition opens with its rooms, branches, answers, goals and class."""

from __future__ import annotations

import json
from pathlib import Path
from typing import TYPE_CHECKING, Any
from zipfile import ZipFile

import pytest

from raft_core.script import format_scenario
from raft_core.trace.digest import Digest
from tests.app.classmates import end_of, person

if TYPE_CHECKING:
    from app.lab.live.room import Room
    from tests.app.conftest import Serve

SAVED = Path("tests/golden/data-edition-1.zip")


@pytest.fixture
def saved(tmp_path: Path) -> dict[str, Any]:
    with ZipFile(SAVED) as archive:
        archive.extractall(tmp_path)
    expected: dict[str, Any] = json.loads((tmp_path / "expected.json").read_text(encoding="utf-8"))
    return expected


def branches_of(room: Room) -> dict[str, Any]:
    """Return a room's branches in the form that the golden data uses."""
    timeline, guide = room.session.timeline, room.guide
    found = {}
    for branch in timeline.branches.values():
        digest = Digest()
        for step in timeline.steps(branch):
            digest.update(step)
        answers = guide.extras(branch).answers if guide is not None else ()
        found[branch.id] = {
            "name": branch.name,
            "fork_position": branch.fork_position,
            "last_position": branch.last_position,
            "now_us": branch.now_us,
            "digest": digest.hexdigest(),
            "goals": sorted(goal.id for goal in guide.goals(branch).goals if goal.met) if guide is not None else [],
            "answers": [[given.question, given.choice, given.position, given.correct] for given in answers],
            "directives": [record.directive for record in timeline.recorded(branch)],
            "findings": [finding.property for finding in room.session.findings(branch, branch.last_position)],
        }
    return found


@pytest.mark.slow
def test_saved_rooms_and_class_open_unchanged(saved: dict[str, Any], serve: Serve) -> None:
    served = serve()
    somebody = person(served)
    rooms = served.context.rooms
    for name, expected in saved["rooms"].items():
        line = somebody.enter({"room": expected["room"], "key": expected["key"]})
        welcome = next(frame for frame in line.seen if frame["type"] == "welcome")
        assert (welcome["edition"], welcome["title"], welcome["branch"]) == (1, expected["title"], expected["active"])
        room = rooms.find(expected["room"])
        assert room.standing is None, name
        assert (room.guide.id if room.guide is not None else "") == expected["lesson"]
        assert branches_of(room) == expected["branches"], name
    session = served.context.lectures.find(saved["class"]["id"])
    state = session.state
    assert (state.settings.title, state.code) == (saved["class"]["title"], saved["class"]["code"].replace("-", ""))
    learners = {member.name: member for member in state.present_members if member.role == "learner"}
    assert sorted(learners) == saved["class"]["members"]


@pytest.mark.slow
def test_saved_room_continues_under_its_edition(saved: dict[str, Any], serve: Serve) -> None:
    served = serve()
    expected = saved["rooms"]["sandbox"]
    seat = {"room": expected["room"], "key": expected["key"]}
    line = person(served).enter(seat)
    line.send(type="intervene", request=1, directive="run 500ms", branch="B", position=None)
    assert line.until("accepted")["request"] == 1
    assert end_of(person(served), seat, "B")["position"] > expected["branches"]["B"]["last_position"]
    room = served.context.rooms.find(expected["room"])
    assert "edition=1" in format_scenario(room.session.timeline.scenario)
