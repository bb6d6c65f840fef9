"""Tests for creating scenarios with `lessons new`."""

from __future__ import annotations

from os.path import normpath
from pathlib import Path

import pytest

from app.cli import main
from app.common.data import data_folder
from app.learning.lesson_tools.check import check_scenario
from app.learning.lesson_tools.trial import solve
from app.learning.lessons import load
from tests.lessons.samples import only_lesson

DID = """cluster S1 S2 S3 seed=3 timing=classroom
timeout S2
run until leader = S2
client c1 put x 1
run until committed.x = 1
crash S2
run until leader = S1 or leader = S3
run 1s
"""


@pytest.fixture(autouse=True)
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    return tmp_path


def problems(lessons: str) -> list[str]:
    lesson = only_lesson(load(Path(lessons)))
    return [problem for scenario in lesson.scenarios for problem in check_scenario(scenario, lesson).problems]


# New.


def test_a_new_scenario_passes_the_check(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["lessons", "new", "my-own"]) == 0
    said = capsys.readouterr().out
    assert normpath("lessons/01-my-own/01-my-own/scenario.md") in said
    assert "orbital-raft serve --authoring --lessons-dir lessons" in said
    assert problems("lessons") == []
    (scenario,) = only_lesson(load(Path("lessons"))).scenarios
    assert (scenario.id, scenario.title) == ("my-own", "My own")
    assert (len(scenario.goals), len(scenario.questions)) == (3, 1)
    assert [note.targets for note in solve(scenario).progress.figures[1].notes] == [("S1.removed",)]


def test_a_new_scenario_takes_the_next_number_of_its_lesson() -> None:
    assert main(["lessons", "new", "first", "--lesson", "mine/07-about-logs"]) == 0
    assert main(["lessons", "new", "second", "--lesson", "mine/07-about-logs"]) == 0
    lesson = only_lesson(load(Path("mine")))
    assert (lesson.id, lesson.title) == ("about-logs", "About logs")
    assert [scenario.folder.name for scenario in lesson.scenarios] == ["01-first", "02-second"]
    assert problems("mine") == []


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (["Not A Slug"], "'Not A Slug' cannot be used in a URL; expected a name of lower-case letters"),
        (["../up"], "cannot be used in a URL"),
        (["good", "--lesson", "lessons/unnumbered"], "expected two digits, - and a name, such as 04-my-lesson"),
        (["taken", "--lesson", "lessons/01-there"], normpath("lessons/01-there/01-taken already exists")),
        (["good", "--lesson", "file/01-there"], "cannot write"),
    ],
)
def test_invalid_name_or_path_exits_with_status_2(
    arguments: list[str], says: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["lessons", "new", "taken", "--lesson", "lessons/01-there"]) == 0
    Path("file").write_text("not a folder", encoding="utf-8")
    assert main(["lessons", "new", *arguments]) == 2
    assert says in capsys.readouterr().err


def test_authoring_guide_quotes_the_template_verbatim() -> None:
    folder = data_folder("lessons")
    guide = (folder / "README.md").read_text(encoding="utf-8")
    first_step = (folder / "template/scenario.md").read_text(encoding="utf-8").split("::: step ")[1]
    assert f"::: step {first_step.strip()}\n```" in guide


# Record.


def test_a_script_with_notes_becomes_a_valid_scenario(capsys: pytest.CaptureFixture[str]) -> None:
    Path("did.raft").write_text(DID.replace("crash S2", 'note "x is committed." at=S2\ncrash S2') + 'note "Over."')
    assert main(["lessons", "new", "what-i-did", "--from", "did.raft"]) == 0
    assert problems("lessons") == []
    (scenario,) = only_lesson(load(Path("lessons"))).scenarios
    assert (scenario.title, len(scenario.steps)) == ("What i did", 2)
    Path("did.raft").write_text("cluster S1\ncrush S1")
    assert main(["lessons", "new", "broken", "--from", "did.raft"]) == 2
    assert "crush" in capsys.readouterr().err
