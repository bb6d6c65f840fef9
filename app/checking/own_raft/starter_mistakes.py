"""Advice for a program that calls a method of the Python starter wrongly, or misspells one of its attributes."""

from __future__ import annotations

import ast
import re
import warnings
from collections.abc import Iterator
from typing import Final

CALLS: Final = {
    "send": 'self.send("S2", type="RequestVote", term=3), or self.send("S2", **message) for a dictionary',
    "set_timer": "self.set_timer(election=self.election_timeout), or self.set_timer(heartbeat=self.heartbeat)",
    "save": "self.save(current_term=3, voted_for=None), or self.save(**state) for a dictionary",
    "apply": "self.apply(index, **entry)",
    "want": 'self.want("snapshot", "change")',
    "restore": "self.restore(index, data)",
    "not_leader": 'self.not_leader("S2"), or self.not_leader(None) if the leader is unknown',
    "tell": 'self.tell(term=3, role="candidate")',
    "tell_log": "self.tell_log(first_index, entries)",
    "tell_snapshot": "self.tell_snapshot(index, term)",
}
"""A correct call of each method in `protocol.py`."""
_ATTRIBUTES: Final = {
    name.replace("_", ""): name
    for name in ("current_term", "voted_for", "commit_index", "last_included_index", "last_included_term")
}
# Before version 3.10, Python leaves out the class.
_WRONG_ARGUMENTS: Final = re.compile(r"TypeError: (?:protocol\.)?(?:BaseServer\.|Server\.)?(\w+)\(\) ")
_WRONG_EFFECTS: Final = {
    "send": r'^send\[\d+\]\.to is \{|KeyError.*received from \w+: \{"\w+":\{',
    "set_timer": r'^timers\.\w+ is ["{]',
    "apply": r"^apply\[\d+\]\.index is ",
    "want": r"^wants is ",
}
"""The failures that follow from a wrong call which Python accepts, such as `self.send(to, message={...})`."""


def advise_on_arguments(error: str) -> str:
    """Return a sentence with the correct call if Python has rejected the arguments of a starter's method, or ""."""
    return _show_call(found[1]) if (found := _WRONG_ARGUMENTS.search(error)) and found[1] in CALLS else ""


def advise_on_effect(failure: str) -> str:
    """Return a sentence with the correct call if a failure shows that a starter's method was misused, or ""."""
    return next((_show_call(name) for name, sign in _WRONG_EFFECTS.items() if re.search(sign, failure, re.DOTALL)), "")


def advise_on_spelling(source: str | bytes) -> list[str]:
    """Return a sentence for each attribute of a `RaftServer` that a program spells differently, as in `votedFor`."""
    try:
        with warnings.catch_warnings(action="ignore"):
            tree = ast.parse(source)
    except (SyntaxError, ValueError, RecursionError, MemoryError):
        return []
    lines: dict[tuple[str, str], list[int]] = {}
    for server in ast.walk(tree):
        if isinstance(server, ast.ClassDef) and any(getattr(base, "id", "") == "RaftServer" for base in server.bases):
            for use in _find_attributes(server):
                right = _ATTRIBUTES.get(use.attr.replace("_", "").lower(), use.attr)
                if right != use.attr and not _is_alias(server, use.attr, right):
                    lines.setdefault((use.attr, right), []).append(use.lineno)
    return [
        f"Line {min(numbers)} has self.{wrong}, but the tests read self.{right}, so use that name everywhere."
        for (wrong, right), numbers in lines.items()
    ]


def _show_call(method: str) -> str:
    return f"Call {method} like this: {CALLS[method]}."


def _find_attributes(code: ast.AST) -> Iterator[ast.Attribute]:
    for node in ast.walk(code):
        if isinstance(node, ast.Attribute) and getattr(node.value, "id", "") == "self":
            yield node


def _is_alias(server: ast.ClassDef, other: str, right: str) -> bool:
    """Return whether a class uses two names on purpose: one is a property, or `right` is assigned from `other`."""
    for node in ast.walk(server):
        if isinstance(node, ast.FunctionDef) and node.name in (other, right):
            return True
        if isinstance(node, ast.Assign):
            assigned = {use.attr for target in node.targets for use in _find_attributes(target)}
            if right in assigned and any(use.attr == other for use in _find_attributes(node)):
                return True
    return False
