"""The data folders of the releases, and the check that a server shows them unchanged."""

import csv
import io
import json
from pathlib import Path
from zipfile import ZipFile

from tests.app.classmates import person

RELEASES = (
    "695e81e",
    "736d5e8",
    "73a4cade",
    "24dce098",
    "89430072",
    "74b33157",
    "88d0f181",
    "1a60e709",
    "2b54c065",
    "ecfc47e2",
    "080a7934",
    "12995433",
    "c86b1080",
)
FOREVER = {"keep_days": 36_500, "grade_days": 36_500}


def unpack(release, folder):
    """Unpack a release's archive, and return what its data folder is expected to show."""
    with ZipFile(Path("tests/golden") / f"data-{release}.zip") as archive:
        archive.extractall(folder)
    return json.loads((folder / "expected.json").read_text(encoding="utf-8"))


def check_rooms(rooms, who):
    for name, then in rooms.items():
        who.ask("GET", f"/api/rooms/{then['room']}?key={then['key']}")
        room = who.served.room(then["room"])
        goals = room.guide.goals(room.branch)
        assert room.standing is None, name
        assert [goals.points, goals.possible_points] == then["points"], name
        assert {goal.id: goal.met_at_position for goal in goals.goals} == then["goals"], name
        assert {key: list(answer) for key, answer in room.guide.answers(room.branch).items()} == then["answers"], name


def check_unchanged(expected, served):
    teacher = person(served)
    check_rooms(expected["rooms"], teacher)
    teacher.ask("POST", "/api/instructor", {"key": expected["instructor_key"]})
    check_class_and_homework(expected, teacher)
    if "rounds" in expected:
        check_class_and_homework(expected["rounds"], teacher)


def check_class_and_homework(expected, teacher):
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
