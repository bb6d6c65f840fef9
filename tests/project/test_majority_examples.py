"""The examples in the picture of two majorities come from the engine."""

from tools import majorities


def test_generated_examples_are_current():
    assert majorities.MODULE.read_text(encoding="utf-8") == majorities.render(), "run `python -m tools.majorities`"
