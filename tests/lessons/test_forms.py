"""Tests for the errors in a form that the parser and `lessons check` report."""

from types import SimpleNamespace

import pytest

from app.learning.lesson_tools.proof import prove
from app.learning.lesson_tools.trial import solve
from app.learning.lesson_tools.wording import old_names
from app.learning.lessons.files import StoredFiles
from app.learning.lessons.load import read_lesson
from tests.catalogue import built_in_lessons


def edited(old, new, folder="01-the-ok"):
    """Return a lesson with one round of Invent Raft, after a replacement in its text."""
    lesson = built_in_lessons().lesson("invent-raft")
    names = ["lesson.md", *(f"{folder}/{name}" for name in ("scenario.md", "setup.raft", "solution.raft"))]
    assert old in lesson.files[names[1]]
    return read_lesson(StoredFiles(lesson.folder.name, {name: lesson.files[name].replace(old, new) for name in names}))


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ("against: count=all", "against: count=all state=received", "all+saved is not accepted, and no attack"),
        (
            "disk S2 hang",
            "heartbeat S1",
            "two+received is not accepted, but attack crash-before-disk does it no harm",
        ),
        (
            "choices: majority+saved",
            "choices: two+received",
            "accepted, but it does not survive attack crash-before-disk",
        ),
        ("harm: stuck", "harm: lost", "does another harm than lost"),
        ("S2.durable = 1", "S2.durable = 9", "does its harm before its at holds"),
        ("heartbeat disk", "heartbeat", "uses moves that the learner lacks: disk"),
        ("against: state=received", "against: count=majority state=received", "marks the blank count, but"),
        ("start: one+received", "start: majority+received", "the solution does not break that rule"),
    ],
)
@pytest.mark.slow
def test_the_check_finds_a_false_verdict(old, new, problem):
    (scenario,) = edited(old, new).scenarios
    assert problem in prove(scenario.question("rule"), solve(scenario))[0]


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ("is on ___.", "is on disk.", "a sentence with one ___"),
        ("start: one+received", "start: one", "(one|two|majority|all)+(sent|saved|received)"),
        ("against: count=all", "against: count=many", "count=one, count=two"),
        ("harm: stuck", "harm: slow", "lost, skipped"),
        ("do: set variant=waits_for_all", "do: crash S1", "settings, such as"),
        ("ask: start", "ask: start\nsteps: 2", "a repair without an attack"),
        ("ask: start", "ask: start\nsteps: 0", "the number of steps"),
        ("ask: start", "ask: start\nrows: a | b\ncolumns: c | d", "a table of 2 blanks"),
        ("::: option two", "::: option one", "a name of its own"),
    ],
)
def test_a_malformed_form_is_refused_with_what_is_allowed(old, new, reason):
    assert reason in edited(old, new).reasons[0]


def test_the_check_suggests_the_name_to_use_for_stuck(tmp_path):
    (tmp_path / "scenario.md").write_text(
        "harm: stuck\nIt is stuck until stuck votes arrive.\nwhen: {old}.up and not stuck\n[Go]{play until stuck}\n"
        "when: stuck_while_idle\n"
    )
    (tmp_path / "solution.raft").write_text("# stuck\nrun until stuck within 2s\n")
    assert [warning.split(" instead")[0] for warning in old_names(SimpleNamespace(folder=tmp_path))] == [
        "scenario.md:3: write stuck_while_idle",
        "scenario.md:4: write stuck_while_idle",
        "solution.raft:2: write stalled",
    ]
