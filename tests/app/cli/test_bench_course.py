"""The benchmark of a large course uses the routes as a browser does, so it must follow their changes."""

import pytest

from app.cli.benchmarks import course


@pytest.mark.slow
def test_a_small_course_is_measured(capsys):
    assert course.main(students=12) == 0
    printed = capsys.readouterr().out
    assert printed.startswith("12 students")
    assert "a student's link, with entering their ID" in printed
