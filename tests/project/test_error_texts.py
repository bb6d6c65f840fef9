"""Error messages come from `app/common/texts`, so that they can be translated."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from typing import Final

import pytest

from tools.environment import ROOT

MESSAGE_POSITIONS: Final = {"RequestError": 1, "AnswerRefused": 0, "RosterError": 0, "Error": 0, "LectureOver": 0}
"""The errors that reach users, each with the position of its message argument."""
PROSE: Final = re.compile(r"[A-Za-z]{2} | [a-z]{2}")
IDENTIFIERS: Final = re.compile(r"(GET|POST|PUT|DELETE) /\S+|\w+(, \w+)+")
"""Routes and lists of field or frame names, which are the same in every language."""


def english_literals(source: str) -> list[str]:
    """Return the English literals that a module uses as error messages, directly or through a variable."""
    module = ast.parse(source)
    functions = [node for node in ast.walk(module) if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)]
    positions = dict(MESSAGE_POSITIONS)
    for function in functions:
        # A helper that takes the message and raises the error.
        parameters = [each.arg for each in function.args.args]
        if "says" in parameters and any(getattr(node, "id", "") == "RequestError" for node in ast.walk(function)):
            positions[function.name] = parameters.index("says")
    found = []
    for function in functions:
        for call in ast.walk(function):
            if isinstance(call, ast.Call) and (name := getattr(call.func, "id", "")) in positions:
                keywords = [each.value for each in call.keywords if each.arg in ("says", "legal")]
                for message in [*call.args[positions[name] :], *keywords]:
                    found += literals(message, [*module.body, *ast.walk(function)])
    return sorted({text for text in found if PROSE.search(text) and not IDENTIFIERS.fullmatch(text)})


def literals(expression: ast.expr, statements: list[ast.AST]) -> Iterator[str]:
    for node in ast.walk(expression):
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value
        elif isinstance(node, ast.Name):
            for statement in statements:
                if node.id in assigned_names(statement):
                    yield from literals(statement.value, [])


def assigned_names(statement: ast.AST) -> list[str]:
    if not isinstance(statement, ast.Assign | ast.AnnAssign) or statement.value is None:
        return []
    targets = statement.targets if isinstance(statement, ast.Assign) else [statement.target]
    return [node.id for target in targets for node in ast.walk(target) if isinstance(node, ast.Name)]


@pytest.mark.slow
def test_errors_contain_no_english_literals() -> None:
    found = {
        str(path.relative_to(ROOT)): texts
        for path in sorted((ROOT / "app").rglob("*.py"))
        if (texts := english_literals(path.read_text(encoding="utf-8")))
    }
    assert found == {}


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ('raise RequestError("gone", "It is gone.")', ["It is gone."]),
        ('says = f"No room {name}."; raise RequestError("gone", says)', ["No room "]),
        ('viewer.reply(Error(code="gone", says="It is gone."))', ["It is gone."]),
        ('raise RequestError("gone", Errors.gone(), legal="a room")', ["a room"]),
        ('raise RequestError("gone", Errors.gone(), where="the room", legal="seek, resume")', []),
    ],
)
def test_literals_are_detected(body: str, expected: list[str]) -> None:
    assert english_literals(f"def handle(name): {body}") == expected


def test_literals_passed_to_a_helper_are_detected() -> None:
    source = 'def fail(code, says): raise RequestError(code, says)\ndef handle(): fail("gone", "It is gone.")'
    assert english_literals(source) == ["It is gone."]
