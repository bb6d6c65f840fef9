"""The example traces get the points that the guide to grading shows."""

import pytest

from app.cli import main
from tools.environment import ROOT

GUIDES = ROOT / "docs/instructors"


@pytest.mark.slow
def test_the_guide_shows_the_grades_of_its_example_traces(capsys):
    command = ["grade", str(GUIDES / "example-traces"), "--names", "--unsigned=100"]
    assert main(command) == 0
    scenarios, problems = capsys.readouterr().err.strip().split("\n\n")
    assert scenarios.startswith("The maximum includes 7 scenarios that nobody handed in.")
    assert problems.startswith("Generated problems give 80% of the points, but no file has answers")
    assert main([*command, *scenarios.split()[-2:], *problems.split()[-2:]]) == 0
    said = capsys.readouterr()
    assert f"```text\n{said.out}```" in (GUIDES / "grading-traces.md").read_text(encoding="utf-8")
    assert "maximum" not in said.err
    assert main(["grade", str(GUIDES / "example-traces"), "--scenarios", "election"]) == 2
    assert "--scenarios: 'election' is not one of an-election, " in capsys.readouterr().err
