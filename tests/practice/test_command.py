"""`orbital-raft practice`, whose JSON other programs rely on."""

import json
import os
import re
import subprocess
import sys

import pytest

from app.cli import main
from raft_core.practice import TYPES


def printed(capsys, *arguments):
    assert main(["practice", *arguments]) == 0
    return capsys.readouterr().out


def records(capsys, *arguments):
    return [json.loads(line) for line in printed(capsys, *arguments, "--format", "json").splitlines()]


def test_list_names_every_type(capsys):
    assert [line.split()[0] for line in printed(capsys, "--list").splitlines()[1:]] == list(TYPES)


def test_levels_are_mixed_by_default(capsys):
    found = records(capsys, "who-can-win", "--seed", "10", "--count", "3")
    assert [(record["seed"], record["level"]) for record in found] == [(10, 1), (11, 2), (12, 3)]


def test_seed_and_level_of_a_record_reproduce_it(capsys):
    record = records(capsys, "who-can-win", "--count", "2")[1]
    assert records(capsys, "who-can-win", "--seed", str(record["seed"]), "--level", str(record["level"])) == [record]


@pytest.mark.parametrize(("name", "kind"), [("who-can-win", list), ("safe-to-apply", int), ("could-this-happen", bool)])
@pytest.mark.slow
def test_log_problems_have_logs_and_a_plain_answer(capsys, name, kind):
    for record in records(capsys, name, "--count", "6"):
        assert list(record["logs"]) == [f"S{number}" for number in range(1, len(record["logs"]) + 1)]
        assert type(record["answer"]) is kind


@pytest.mark.slow
def test_output_does_not_depend_on_the_process(capsys):
    arguments = [*TYPES, "--count", "3", "--format", "json"]
    program = "import sys, app.cli; sys.exit(app.cli.main())"
    command = [sys.executable, "-c", program, "practice", *arguments]
    other = subprocess.run(
        command, capture_output=True, text=True, check=True, env={**os.environ, "PYTHONHASHSEED": "7"}
    )
    assert other.stdout == printed(capsys, *arguments)
    for record in map(json.loads, other.stdout.splitlines()):
        assert {"type", "seed", "level", "outcomes", "question", "answer"} <= record.keys()


def test_text_has_the_answers_after_all_problems(capsys, tmp_path):
    assert printed(capsys, "who-can-win", "--count", "2", "--out", str(tmp_path / "out.txt")) == ""
    problems, answers = (tmp_path / "out.txt").read_text(encoding="utf-8").split("\nAnswers\n")
    assert "2. Who can win?" in problems
    assert "would vote for it" not in problems
    assert "would vote for it" in " ".join(answers.split())


def test_text_labels_the_parts_like_their_answers(capsys):
    problems, answers = printed(capsys, "after-the-partition").split("\nAnswers\n")
    assert "1b. Follow-up, which may reveal earlier answers" in problems
    assert all(label in text for label in ("1a. ", "1b. ") for text in (problems, answers))


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["who-wins"], "there is no problem type 'who-wins'; the types are " + ", ".join(TYPES)),
        ([], "name at least one problem type"),
        (["who-can-win", "--count", "0"], "--count must be from 1"),
        (["who-can-win", "--seed", "-1"], "--seed must be from 0"),
        (["who-can-win", "--out", "missing/out.txt"], "there is no folder missing"),
    ],
)
def test_bad_arguments_get_a_clear_error(capsys, arguments, message):
    assert main(["practice", *arguments]) == 2
    assert message in capsys.readouterr().err


@pytest.mark.parametrize(
    ("out", "sheet"),
    [([], "worksheet.html"), (["--out", "exam.html"], "exam.html"), (["--out", "exam"], "exam/worksheet.html")],
)
@pytest.mark.slow
def test_worksheet_has_neither_answers_nor_seeds(capsys, tmp_path, monkeypatch, out, sheet):
    monkeypatch.chdir(tmp_path)
    [record] = records(capsys, "who-can-win", "--seed", "987654")
    assert sheet in printed(capsys, "who-can-win", "--seed", "987654", "--format", "html", *out).replace("\\", "/")
    problems = (tmp_path / sheet).read_text(encoding="utf-8")
    answers = (tmp_path / sheet.replace(".html", "-answers.html")).read_text(encoding="utf-8")
    assert record["question"] in problems
    for secret in ("987654", record["explanation"][-1]):
        assert secret in answers
        assert secret not in problems


def test_later_parts_are_on_the_worksheet_unless_they_give_away_answers(capsys, tmp_path):
    printed(capsys, "could-this-happen", "after-the-partition", "--format", "html", "--out", str(tmp_path))
    problems, follow_ups, answers = (
        re.findall(r"<h2>(\w+)\.", (tmp_path / f"worksheet{suffix}.html").read_text(encoding="utf-8"))
        for suffix in ("", "-follow-ups", "-answers")
    )
    assert (problems, follow_ups, answers) == (["1a", "1b", "2a"], ["2b"], ["1a", "1b", "2a", "2b"])


@pytest.mark.parametrize(
    ("name", "rule"), [("change-members", "Accept any plan of"), ("puzzle", "Accept any run that")]
)
def test_the_key_states_the_rule_where_several_answers_are_right(capsys, tmp_path, name, rule):
    assert rule in printed(capsys, name).partition("\nAnswers\n")[2]
    printed(capsys, name, "--format", "html", "--out", str(tmp_path))
    assert rule in (tmp_path / "worksheet-answers.html").read_text(encoding="utf-8")
    assert rule not in (tmp_path / "worksheet.html").read_text(encoding="utf-8")
