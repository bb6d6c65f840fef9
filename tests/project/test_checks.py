"""Each check of `make check` as a test."""

from __future__ import annotations

import pytest

from tools import checks
from tools.environment import Environment

FAST = ("lint", "format", "javascript lint", "javascript format", "javascript tests")


@pytest.mark.checks
@pytest.mark.parametrize(
    "name", [pytest.param(each, marks=[] if each in FAST else [pytest.mark.slow]) for each in checks.CHECKS]
)
def test_check(name: str) -> None:
    result = checks.check(name, Environment())
    assert result.returncode == 0, f"{name} says:\n{result.stdout}"
