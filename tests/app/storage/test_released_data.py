"""Data folders and traces of the releases keep their answers, goals and points, whatever happens to the lessons.

`tools/golden_data` recorded the archives, each with its release.
"""

import json

import pytest

from app.cli import main
from app.learning.lessons import load
from app.learning.lessons.history import LessonHistory
from raft_core.trace.read import read_trace
from tests import shared_setup
from tests.app.released_data import FOREVER, RELEASES, check_unchanged, unpack
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.catalogue import built_in_lessons
from tests.lessons.edits import edited_course

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("release", RELEASES), pytest.mark.usefixtures("replay_cache")]


@pytest.fixture
def expected(release, tmp_path):
    return unpack(release, tmp_path)


@pytest.fixture(scope="module")
def edited_lessons(tmp_path_factory):
    folder = edited_course(tmp_path_factory.mktemp("edited") / "lessons")
    shared_setup.UNCHANGING.append(folder)
    for lesson in load(folder).lessons:
        before = {scenario.fingerprint for scenario in built_in_lessons().lesson(lesson.id).scenarios}
        assert not before & {scenario.fingerprint for scenario in lesson.scenarios}
    return folder


def outdated_rooms(folder):
    """Return the names of the rooms that name a revision whose scenario the shipped lessons have changed since."""
    history, names = LessonHistory(built_in_lessons), set()
    shipped = {scenario.fingerprint for lesson in built_in_lessons().lessons for scenario in lesson.scenarios}
    for path in folder.glob("traces/*/*.trace.jsonl"):
        trace = read_trace(path.read_text(encoding="utf-8"))
        if trace.header.revision and shipped.isdisjoint(each.fingerprint for _, each in history.scenarios_of(trace)):
            names.add(path.name.removesuffix(".trace.jsonl"))
    return names


def test_rooms_class_and_homework_survive_an_edit_of_every_scenario(expected, edited_lessons, serve, tmp_path):
    # test_released_exports.py already opens the outdated rooms with their stored scenarios, after an edit.
    outdated = outdated_rooms(tmp_path)
    rooms = {name: room for name, room in expected["rooms"].items() if name not in outdated}
    check_unchanged(expected | {"rooms": rooms}, serve(**FOREVER, lessons_dir=edited_lessons))


def test_traces_get_the_same_grades_before_and_after_an_edit(expected, edited_lessons, tmp_path, capsys):
    command = ["grade", str(tmp_path / "traces"), "--key", str(tmp_path / "data" / "signing.key")]
    command += ["--from=folders", "--problems=0"]
    for lessons in ([], ["--lessons-dir", str(edited_lessons)]):
        assert main([*command, *lessons, "--format", "json", "--names", "--workers", "1"]) == 0
        sheets = json.loads(capsys.readouterr().out)["students"]
        grades = {f"{each['student']} {each['lesson']}": [each["score"], each["possible"]] for each in sheets}
        assert grades == expected["grades"], lessons
        traces = [scenario["trace"] for sheet in sheets for scenario in sheet["scenarios"] if scenario["trace"]]
        assert len(traces) == len(expected["rooms"])
        assert {(trace["status"], trace["reason"], *trace["claims"]) for trace in traces} == {("verified", "")}
