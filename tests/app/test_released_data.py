"""Data folders and traces of the releases keep their answers, goals and points, whatever happens to the lessons.

`tools/golden_data.py` recorded the archives, each with its release.
"""

import csv
import io
import json
from pathlib import Path
from zipfile import ZipFile

import pytest

from app.cli import main
from app.lessons import load
from tests.app.classmates import person
from tests.course import course
from tests.lessons.edits import edited_course

pytestmark = [
    pytest.mark.slow,
    pytest.mark.parametrize("release", ["695e81e", "736d5e8"]),
    pytest.mark.parametrize("lessons", ["as shipped", "edited"], indirect=True),
]
FOREVER = {"keep_days": 36_500, "grade_days": 36_500}


@pytest.fixture
def expected(release, tmp_path):
    with ZipFile(Path("tests/golden") / f"data-{release}.zip") as archive:
        archive.extractall(tmp_path)
    return json.loads((tmp_path / "expected.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def lessons(request, tmp_path_factory):
    if request.param != "edited":
        return None
    folder = edited_course(tmp_path_factory.mktemp("edited") / "lessons")
    for lesson in load(folder).lessons:
        before = {scenario.fingerprint for scenario in course().lesson(lesson.id).scenarios}
        assert not before & {scenario.fingerprint for scenario in lesson.scenarios}
    return folder


def test_rooms_class_and_homework_are_unchanged(expected, lessons, serve) -> None:
    served = serve(**FOREVER, **({"lessons_dir": lessons} if lessons else {}))
    teacher = person(served)
    for name, then in expected["rooms"].items():
        teacher.ask("GET", f"/api/rooms/{then['room']}?key={then['key']}")
        room = served.context.rooms.find(then["room"])
        goals = room.guide.goals(room.branch)
        assert room.standing is None, name
        assert [goals.points, goals.possible_points] == then["points"], name
        assert {goal.id: goal.met_at_position for goal in goals.goals} == then["goals"], name
        assert {key: list(answer) for key, answer in room.guide.answers(room.branch).items()} == then["answers"], name

    teacher.ask("POST", "/api/instructor", {"key": expected["instructor_key"]})
    path = f"/api/classes/{expected['class']['id']}"
    teacher.ask("POST", f"{path}/owner", {})
    table = teacher.client.get(f"{path}/gradebook?names=true").raise_for_status().content.decode("utf-8-sig")
    rows = csv.DictReader(io.StringIO(table))
    points = [[row[column] for column in ("student", "scenario", "item", "points", "worth")] for row in rows]
    # The first release also graded the presenter.
    assert sorted(points) == sorted(row[:5] for row in expected["class"]["gradebook"] if row[0] != "instructor")

    if expected["homework"] is not None:
        totals = teacher.ask("POST", f"/api/homework/{expected['homework']['id']}/grades", {"form": "totals"})
        scores = {each["student"]: [each["score"], each["possible"]] for each in totals["students"]}
        assert scores == expected["homework"]["scores"]
        assert not any(each["problems"] for each in totals["students"])


def test_traces_get_the_same_grades(expected, lessons, tmp_path, capsys) -> None:
    options = ["--key", str(tmp_path / "data" / "signing.key"), *(["--lessons-dir", str(lessons)] if lessons else [])]
    assert main(["grade", str(tmp_path / "traces"), *options, "--format", "json", "--names", "--workers", "1"]) == 0
    sheets = json.loads(capsys.readouterr().out)["students"]
    grades = {f"{each['student']} {each['lesson']}": [each["score"], each["possible"]] for each in sheets}
    assert grades == expected["grades"]
    traces = [scenario["trace"] for sheet in sheets for scenario in sheet["scenarios"] if scenario["trace"]]
    assert len(traces) == len(expected["rooms"])
    assert {(trace["status"], trace["reason"], *trace["claims"]) for trace in traces} == {("verified", "")}
