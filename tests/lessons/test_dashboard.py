"""The fields with which a step sets up the dashboard."""

import json

import pytest

from app.learning.lessons import load
from app.learning.lessons.document import lesson_document
from tests.lessons.samples import SCENARIO, only_lesson, replaced, write_lesson

SAMPLES = [{"time_us": time, "servers": {"m1": {"state": "leader", "values": {"disk": 5}}}} for time in (0, 1)]


def with_fields(folder, fields, recording=SAMPLES):
    write_lesson(folder, scenario=replaced(SCENARIO, "title: Win\n", f"title: Win\n{fields}\n"))
    (folder / "04-small/01-first/real.json").write_text(json.dumps(recording), encoding="utf-8")
    return load(folder)


def test_the_dashboard_reaches_the_browser_and_does_not_change_the_revision(tmp_path):
    fields = "charts: leader disk\nhides: disk S1 fsync=1000ms; heal\nsince: stand\nmetrics: real.json"
    lesson = only_lesson(with_fields(tmp_path / "a", fields))
    assert lesson_document(lesson, lesson.scenarios[0])["scenario"]["steps"][1]["dashboard"] == {
        "charts": ("leader", "disk"),
        "hides": ("disk S1 fsync=1s", "heal"),
        "since": "stand",
        "samples": SAMPLES,
    }
    assert lesson.revision.id == only_lesson(load(write_lesson(tmp_path / "b"))).revision.id


@pytest.mark.parametrize(
    ("fields", "recording", "says"),
    [
        ("charts: dsk", SAMPLES, "disk"),
        ("hides: heal", SAMPLES, "without charts"),
        ("charts: disk\nsince: win", SAMPLES, "stand"),
        ("charts: disk\nmetrics: ../real.json", SAMPLES, "a file beside the scenario"),
        ("charts: disk\nmetrics: other.json", SAMPLES, "no such file"),
        ("charts: disk\nmetrics: real.json", [1, 2], "the content of real.json"),
    ],
)
def test_a_mistake_is_reported(tmp_path, fields, recording, says):
    [broken] = with_fields(tmp_path, fields, recording).broken
    assert says in broken.reasons[0]
