"""The example traces get the points that the guide to grading shows."""

import pytest

from app.cli import main
from tools.environment import ROOT

GUIDES = ROOT / "docs/instructors"


@pytest.mark.slow
def test_the_guide_shows_the_grades_of_its_example_traces(capsys):
    assert main(["grade", str(GUIDES / "example-traces"), "--names"]) == 0
    assert f"```text\n{capsys.readouterr().out}```" in (GUIDES / "grading-traces.md").read_text(encoding="utf-8")
