"""Data folders and traces of the releases keep their answers, goals and points, whatever happens to the lessons.

`tools/golden_data.py` recorded the archives, each with its release.
"""

import json

import pytest

from app.cli import main
from app.learning.lessons import load
from tests import shared_setup
from tests.app.released_data import FOREVER, RELEASES, check_unchanged, unpack
from tests.catalogue import built_in_lessons
from tests.lessons.edits import edited_course

pytestmark = [
    pytest.mark.slow,
    pytest.mark.parametrize("release", RELEASES),
    pytest.mark.parametrize("lessons", ["as shipped", "edited"], indirect=True),
]


@pytest.fixture
def expected(release, tmp_path):
    return unpack(release, tmp_path)


@pytest.fixture(scope="module")
def lessons(request, tmp_path_factory):
    if request.param != "edited":
        return None
    folder = edited_course(tmp_path_factory.mktemp("edited") / "lessons")
    shared_setup.UNCHANGING.append(folder)
    for lesson in load(folder).lessons:
        before = {scenario.fingerprint for scenario in built_in_lessons().lesson(lesson.id).scenarios}
        assert not before & {scenario.fingerprint for scenario in lesson.scenarios}
    return folder


def test_rooms_class_and_homework_are_unchanged(expected, lessons, serve) -> None:
    served = serve(**FOREVER, **({"lessons_dir": lessons} if lessons else {}))
    check_unchanged(expected, served)


def test_traces_get_the_same_grades(expected, lessons, tmp_path, capsys) -> None:
    options = ["--key", str(tmp_path / "data" / "signing.key"), *(["--lessons-dir", str(lessons)] if lessons else [])]
    assert main(["grade", str(tmp_path / "traces"), *options, "--format", "json", "--names", "--workers", "1"]) == 0
    sheets = json.loads(capsys.readouterr().out)["students"]
    grades = {f"{each['student']} {each['lesson']}": [each["score"], each["possible"]] for each in sheets}
    assert grades == expected["grades"]
    traces = [scenario["trace"] for sheet in sheets for scenario in sheet["scenarios"] if scenario["trace"]]
    assert len(traces) == len(expected["rooms"])
    assert {(trace["status"], trace["reason"], *trace["claims"]) for trace in traces} == {("verified", "")}
