"""The example traces get the points that the guide to grading shows."""

import pytest

from app.cli import main
from tools.environment import ROOT

GUIDES = ROOT / "docs/instructors"


@pytest.mark.slow
def test_the_guide_shows_the_grades_of_its_example_traces(capsys):
    assert main(["grade", str(GUIDES / "example-traces"), "--names"]) == 0
    advice = capsys.readouterr().err.splitlines()[-1]
    assert advice.startswith("The maximum includes 7 scenarios that nobody handed in.")
    assert main(["grade", str(GUIDES / "example-traces"), "--names", *advice.split()[-2:]]) == 0
    said = capsys.readouterr()
    assert f"```text\n{said.out}```" in (GUIDES / "grading-traces.md").read_text(encoding="utf-8")
    assert "maximum" not in said.err
    assert main(["grade", str(GUIDES / "example-traces"), "--scenarios", "election"]) == 2
    assert "--scenarios: 'election' is not one of an-election, " in capsys.readouterr().err
