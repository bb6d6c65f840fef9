"""Tests for `orbital-raft lessons check`."""

from __future__ import annotations

from pathlib import Path
from typing import Final

import pytest

from app.common.data import data_folder
from app.lab.routes.authoring import problems_of
from app.learning.lesson_tools.check import check_scenario, main
from app.learning.lessons import load
from tests.lessons.samples import LESSON, SCENARIO, only_lesson, replaced, write_lesson

EVENTUALLY_S3: Final = "eventually: S3.role = candidate; S3.voted_for = S3"


def problems(folder: Path) -> list[str]:
    lesson = only_lesson(load(folder))
    return check_scenario(lesson.scenarios[0], lesson).problems


def report(folder: Path) -> tuple[int, str]:
    said: list[str] = []
    return main(folder, said.append), "\n".join(said)


# Slow timing keeps two minutes down to few steps. With this seed, only S1 ever times out on its own.
SLOW: Final = "cluster S1 S2 S3 seed=7 timing=classroom\n"
GOOD: Final = replaced(
    replaced(SCENARIO, "eventually: leader = S3\n", "eventually: leader = S3; not S1.up\n"),
    "S1.leader_id = S3 and\n  S2.leader_id = S3",
    "S2.leader_id = S3",
)
SOLUTION: Final = "timeout S3\nrun until leader = S3\ncrash S1\nrun until S2.leader_id = S3\ncrash S2\n"


def write(
    folder: Path, scenario: str = GOOD, solution: str = SOLUTION, lesson: str = LESSON, name: str = "04-small"
) -> Path:
    return write_lesson(folder, lesson, scenario, SLOW, solution, name)


@pytest.mark.slow
def test_valid_lesson_passes_with_a_summary(tmp_path: Path) -> None:
    code, said = report(write(tmp_path))
    assert code == 0, said
    assert "04-small: A small lesson" in said
    assert "01-first: A first scenario (2 steps, 5 goals, 1 question, 3 min)" in said
    assert "goal candidate: met at 0.0 s, event 1" in said
    assert "question what: stands comes true, asked at event 0, decided at event 1" in said
    assert "doing nothing for 120.0 s: no goal is met" in said
    assert said.endswith("1 lesson, 1 scenario, 5 goals, 1 question: all right")


def test_broken_lesson_is_reported_and_others_are_still_checked(tmp_path: Path) -> None:
    write(tmp_path)
    write(tmp_path, lesson="nothing", name="05-broken")
    code, said = report(tmp_path)
    assert code == 1
    assert "BROKEN  05-broken/lesson.md:1:1" in said
    assert "doing nothing for 120.0 s: no goal is met" in said
    assert "1 problem" in said.splitlines()[-1]


def test_empty_or_missing_folder_is_reported(tmp_path: Path) -> None:
    assert report(tmp_path)[0] == 1
    assert "no lesson in" in report(tmp_path)[1]
    assert "there is no folder" in report(tmp_path / "nowhere")[1]


def test_misnamed_folders_are_reported(tmp_path: Path) -> None:
    write(tmp_path)
    (tmp_path / "04-small" / "01-first").rename(tmp_path / "04-small" / "First")
    write(tmp_path, name="Five")
    _, said = report(tmp_path)
    assert "Five is left out: its name has to be a number and small letters, such as 05-an-election" in said
    assert "04-small/First is left out" in said


WRONG = [
    # The solution.
    ("", "", "# first\ncrush S1\n", "solution.raft:2:1: found 'crush'"),
    ("", "", "timeout S3\nexpect leader = S1\n", "solution.raft:2:1: 'expect leader = S1' does not hold"),
    ("", "", "timeout S3\n", "the solution does not meet goal leads: at the end, 0 of its 2 parts are true"),
    (
        EVENTUALLY_S3,
        "eventually: S3.role = candidate; not S1.up",
        SOLUTION,
        "goal candidate: at the end, 1 of its 2 parts are true",
    ),
    ("never: violated.election_safety", "always: max_term = 0", SOLUTION, "the solution breaks goal peace at event 1"),
    (
        "eventually: leader = S3; not S1.up\n",
        "eventually: leader = S3; not S1.up\nmissed: leader = S3\nlate: it leads\n",
        SOLUTION,
        "goal leads counts as missed at event",
    ),
    # The questions.
    ("ask: start", "ask: S1.role = leader", SOLUTION, "question what is never asked while the solution runs"),
    ("when: S1.role = candidate", "when: S1.up", SOLUTION, "option waits is already true when it is asked"),
    (
        "when: S1.role = candidate",
        "when: max_term = 1",
        SOLUTION,
        "options stands and waits come true at the same moment",
    ),
    (
        "answer: stands",
        "answer: waits\npoints: 1",
        SOLUTION,
        "waits is marked as the right answer, but stands comes true",
    ),
    ("max_term > {term}", "max_term > 90", SOLUTION, "question what is asked at event 0 and never decided"),
    # Doing nothing.
    (EVENTUALLY_S3, "eventually: leader != none", SOLUTION, "doing nothing for 120.0 s meets candidate"),
    (EVENTUALLY_S3, "eventually: S3.up", SOLUTION, "goal candidate is met as soon as its step begins"),
    ("leader = S3; not S1.up", "leader = S3", SOLUTION, "step win completes on its own: waiting meets"),
    # Text length and feedback.
    ("Let S3 win.", "Let S3 win. " * 30, SOLUTION, "step win: its text has 90 words; use at most 45"),
    ("Look at S3.", "Look at S3. " * 30, SOLUTION, "step stand: hint 2 has 90 words"),
    ("It waits\n", "It waits " * 10 + "\n", SOLUTION, "question what: option waits has 20 words; use at most 15"),
    ("instead: It does not wait.\n", "", SOLUTION, "option waits has no instead"),
    ("The others follow", "The others follow " * 10, SOLUTION, "goal follows: its title has 30 words"),
    # The sources.
    (
        "and see §5.2.",
        "and see §5.9.",
        SOLUTION,
        "step stand: the source '§5.9' is unknown; allowed are §5.2, Figure 2",
    ),
    ("source: §5.2, Figure 2", "source: chapter 5", SOLUTION, "step stand: the source 'chapter 5' is unknown"),
    ("Done.\n", "Done, says [PAXOS].\n", SOLUTION, "step stand: the source '[PAXOS]' is unknown"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new", "solution", "says"), WRONG)
def test_scenario_problems_are_detected(tmp_path: Path, old: str, new: str, solution: str, says: str) -> None:
    scenario = GOOD.replace(old, new, 1) if old else GOOD
    if "answer: waits" in new:
        scenario = scenario.replace("points: 2\n", "").replace("instead: It", "because: So.\ninstead: It")
    found = problems(write(tmp_path, scenario, solution))
    assert any(says in problem for problem in found), found


def test_too_many_new_words_only_warn(tmp_path: Path) -> None:
    dense = replaced(GOOD, "Let S3 win.", "A leader has a log with an entry, and a follower has a vote.")
    code, said = report(write(tmp_path, dense))
    assert code == 0, said
    assert "WARNING step win explains 5 words at once: leader, log, entry, follower, vote; explain at most 4" in said
    assert said.endswith("all right, 1 warning")
    [shown] = problems_of(tmp_path / "04-small", "first")
    assert "warning: step win explains 5 words" in shown


def test_long_step_and_question_only_warn(tmp_path: Path) -> None:
    long = GOOD
    for text, more in (("Let S3 stand, not S1.", 30), ("It waits", 12), ("what does S3 do?", 35), ("It stands", 10)):
        long = replaced(long, f"{text}\n", f"{text}{' so' * more}\n")
    code, said = report(write(tmp_path, long))
    assert code == 0, said
    assert "WARNING step stand and its question have" in said


def test_an_unlinked_jsonl_file_only_warns(tmp_path: Path) -> None:
    write(tmp_path, replaced(GOOD, "Let S3 win.", "Let S3 win, as [here](https://example.org/run.jsonl)."))
    [scenario] = tmp_path.rglob("scenario.md")
    scenario.with_name("notes.jsonl").write_text("no log", encoding="utf-8")
    code, said = report(tmp_path)
    assert code == 0, said
    assert "WARNING no text has a link to the recording notes.jsonl" in said


def test_one_scenario_can_be_checked_alone(tmp_path: Path) -> None:
    write(tmp_path)
    write(tmp_path, lesson="nothing", name="05-broken")
    said: list[str] = []
    assert main(tmp_path, said.append, only="first") == 0, said
    assert said[-1] == "1 lesson, 1 scenario, 5 goals, 1 question: all right"
    said.clear()
    assert main(tmp_path, said.append, only="frist") == 1
    assert said[0] == "no lesson or scenario is called 'frist'; scenarios are first"
    assert said[1].startswith("05-broken cannot be read: 05-broken/lesson.md:1:1")


@pytest.mark.parametrize("file", ["lesson.md", "scenario.md"])
def test_the_folder_of_one_lesson_or_scenario_can_be_checked(tmp_path: Path, file: str) -> None:
    write(tmp_path)
    [inside] = tmp_path.rglob(file)
    write(tmp_path, lesson="nothing", name="05-broken")
    said: list[str] = []
    assert main(inside.parent, said.append) == 0, said
    assert said[-1] == "1 lesson, 1 scenario, 5 goals, 1 question: all right"


def test_unknown_source_and_prerequisite_are_reported(tmp_path: Path) -> None:
    wrong = replaced(LESSON, "See [FLP].", "See [PAXOS].").replace("teaches:", "prerequisites: [logs]\nteaches:")
    _, said = report(write(tmp_path, lesson=wrong))
    assert "lesson.md: the source '[PAXOS]' is unknown" in said
    assert "lesson.md: the prerequisite 'logs' is not a lesson; lessons are small" in said


def test_rejected_action_in_the_solution_can_meet_a_goal(tmp_path: Path) -> None:
    scenario = replaced(GOOD, "eventually: leader = S3; not S1.up\n", "eventually: refused.already_up\n")
    solution = SOLUTION.replace("crash S1\n", "restart S1\n")
    assert not problems(write(tmp_path, scenario, solution))


@pytest.mark.slow
def test_built_in_lessons_have_no_problems_or_warnings() -> None:
    code, said = report(data_folder("lessons"))
    assert code == 0, said
    assert "WARNING" not in said
