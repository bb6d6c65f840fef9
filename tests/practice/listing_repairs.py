"""A search for a small change to one line of a faulty Python listing after which it behaves like Raft."""

import ast
import re
from contextlib import suppress
from dataclasses import replace
from operator import eq

from tests.practice.listing_runs import run_code

OPERATORS = (("<", "<=", "==", "!=", ">=", ">"), ("and", "or"), ("+", "-"), ("=", "+="))
WORDS = {"min(": "max(", "max(": "min(", "sort()": "sort(reverse=True)", "not ": "", "= 0": "= 1", "= 1": "= 0"}


def find_repair(listing, number):
    """Return a line that repairs the listing in place of line `number`, or None.

    A change replaces one operator, or one expression with another one of the same step in the correct code.
    """
    lines = [line.text for line in listing.lines()]
    correct = replace(listing, fault=None).lines()
    rule = listing.lines()[number - 1].step
    wanted = {text for line in correct if line.step is rule for text in _expressions(line.text)}
    expected = list(run_code(listing, "\n".join(line.text for line in correct)))
    for changed in _changes(lines[number - 1], sorted(wanted)):
        code = "\n".join([*lines[: number - 1], changed, *lines[number:]])
        # A changed loop may never end.
        code = re.sub(r"while (.*):", r"for _ in range(20):\n        if not (\1): break", code)
        with suppress(Exception):
            if all(map(eq, run_code(listing, code), expected, strict=True)):
                return changed
    return None


def _expressions(line):
    source = line.strip() + " pass" * line.endswith(":")
    try:
        nodes = list(ast.walk(ast.parse(source)))
    except SyntaxError:
        return set()
    parts = {
        id(getattr(node, name, None)) for node in nodes for name in ("func", "value") if isinstance(node, ast.expr)
    }
    used = (node for node in nodes if isinstance(node, ast.expr) and id(node) not in parts)
    return {ast.get_source_segment(source, node) for node in used if not isinstance(getattr(node, "ctx", 0), ast.Store)}


def _changes(line, expressions):
    replacements = [(f" {old} ", f" {new} ") for group in OPERATORS for old in group for new in group]
    replacements += [*WORDS.items(), *((old, f"({new})") for old in sorted(_expressions(line)) for new in expressions)]
    for old, new in replacements:
        if old != new and (at := line.rfind(old)) >= 0:
            yield line[:at] + new + line[at + len(old) :]
