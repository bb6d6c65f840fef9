"""Mutation testing of the protocol: make one small change at a time, and expect a test to fail.

Cosmic Ray makes the changes. Its runner is not used, because starting pytest takes longer than most mutants live.
Instead, the tests are collected and run once, to learn which lines each one executes. Then each mutant gets a forked
process, which swaps the code of the changed functions and runs only the tests that reach the change.
"""

from __future__ import annotations

import argparse
import ast
import gc
import os
import resource
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from inspect import CO_NEWLOCALS
from pathlib import Path
from types import CodeType, FrameType, FunctionType
from typing import Any, Final

import pytest
from _pytest.runner import runtestprotocol
from cosmic_ray.ast import ast_nodes, get_ast
from cosmic_ray.mutating import mutate_code
from cosmic_ray.operators.provider import OperatorProvider

from tools.environment import ROOT
from tools.slips import lines_of, omit_parts

FOLDERS: Final = ("raft_core/rules", "raft_core/protocol")
TESTS: Final = (
    "tests/rules",
    "tests/trace/test_editions.py::test_a_saved_run_replays_event_for_event",
    "tests/variants/test_directed.py::test_correct_protocol_avoids_the_failure",
    "tests/script/test_transcripts.py::test_a_scenario_matches_its_transcript",
    *("--ignore", "tests/rules/test_decisions.py", "-k", "not event[1-"),
)
"""The arguments that select the protocol's nearest and fastest tests."""
OPERATORS: Final = (
    *(f"ReplaceBinaryOperator_{pair}" for pair in ("Add_Sub", "Sub_Add", "Mul_Div")),
    *(f"ReplaceComparisonOperator_{pair}" for pair in ("Eq_NotEq", "NotEq_Eq", "Is_IsNot", "IsNot_Is")),
    *(f"ReplaceComparisonOperator_{pair}" for pair in ("Lt_LtE", "LtE_Lt", "Gt_GtE", "GtE_Gt")),
    "ReplaceUnaryOperator_Delete_Not",
    "ReplaceAndWithOr",
    "ReplaceOrWithAnd",
    "ReplaceTrueWithFalse",
    "ReplaceFalseWithTrue",
    "NumberReplacer",
    "ZeroIterationForLoop",
)
"""The operators that imitate a plausible mistake. The others, such as `+` to `<<`, would triple the time."""
MAX_PROCESSOR_S: Final = 10
MAX_MEMORY_BYTES: Final = 2 * 1024**3
EQUIVALENT: Final = ROOT / "tests" / "rules" / "equivalent_mutants.txt"
SURVIVORS: Final = ROOT / "build" / "surviving_mutants.txt"


@dataclass(frozen=True)
class Mutant:
    """A changed module. Its name has no line number, so that it stays the same when other lines change."""

    path: Path
    line: int
    source: str
    name: str


def main(arguments: list[str]) -> int:
    """Test the mutants, and return 1 if one survives that is not listed as equivalent."""
    parser = argparse.ArgumentParser("python3 -m tools mutate", description=__doc__)
    parser.add_argument("files", nargs="*", type=Path, help="the modules to change (default: the whole protocol)")
    parser.add_argument("--survivors", action="store_true", help="test only the survivors of the last run")
    options = parser.parse_args(arguments)
    paths = options.files or [path for folder in FOLDERS for path in sorted((ROOT / folder).glob("[!_]*.py"))]
    mutants = [mutant for path in paths for mutant in mutants_of(path.resolve())]
    if options.survivors:
        names = _read_names(SURVIVORS)
        mutants = [mutant for mutant in mutants if mutant.name in names]
    runner = Runner(mutants)
    os.environ["PYTEST_DISABLE_PLUGIN_AUTOLOAD"] = "1"
    if pytest.main(["-qq", "--noconftest", "--capture=no", "--tb=no", "-p", "pytest_timeout", *TESTS], [runner]):
        return 1
    SURVIVORS.parent.mkdir(exist_ok=True)
    SURVIVORS.write_text("".join(f"{name}\n" for name in runner.survivors), encoding="utf-8")
    killed = len(mutants) - len(runner.survivors)
    unexplained = sum(name not in runner.equivalent for name in runner.survivors)
    equivalent = len(runner.survivors) - unexplained
    print(f"{len(mutants)} mutants: {killed} killed, {equivalent} equivalent, {unexplained} survived")
    return min(1, unexplained)


def mutants_of(path: Path) -> Iterator[Mutant]:
    """Yield the mutants of a module's functions, except those that only change which sentence explains a decision."""
    source = path.read_text(encoding="utf-8")
    tree = ast.parse(source)
    wording = _wording_lines(tree)
    owners = {line: _defined_name(node) for node in tree.body for line in lines_of(node)}
    bodies = {line for node in ast.walk(tree) for part in _body(node) for line in lines_of(part)}
    module = path.relative_to(ROOT / "raft_core").as_posix()
    seen: Counter[str] = Counter()
    for changed in (*_replace_operators(source), *omit_parts(source, tree)):
        pairs = enumerate(zip(source.splitlines(), changed.splitlines(), strict=False), 1)
        number, (before, after) = next(pair for pair in pairs if pair[1][0] != pair[1][1])
        if number in bodies and number not in wording:
            name = f"{module} {owners[number]}: {before.strip()} => {' '.join(after.split())}"
            seen[name] += 1
            yield Mutant(path, number, changed, name if seen[name] == 1 else f"{name} ({seen[name]})")


def _replace_operators(source: str) -> Iterator[str]:
    nodes = list(ast_nodes(get_ast(source)))
    for name in OPERATORS:
        operator = OperatorProvider()[name]()
        for occurrence in range(sum(1 for node in nodes for _ in operator.mutation_positions(node))):
            yield mutate_code(source, operator, occurrence)


def _wording_lines(tree: ast.Module) -> set[int]:
    """Return the lines that only word an explanation, including the private functions that nothing else uses."""
    lines = {line for node in ast.walk(tree) if _is_wording(node) for line in lines_of(node)}
    used = {node.id for node in ast.walk(tree) if isinstance(node, ast.Name) and node.lineno not in lines}
    private = [node for node in tree.body if isinstance(node, ast.FunctionDef) and node.name.startswith("_")]
    return lines | {line for node in private if node.name not in used for line in lines_of(node)}


def _is_wording(node: ast.AST) -> bool:
    match node:
        case ast.keyword("instead" | "words"):
            return True
        case ast.FunctionDef(returns=ast.Name("str") | ast.Subscript(ast.Name("Instead"))):
            return True
    return False


def _body(node: ast.AST) -> list[ast.AST]:
    if isinstance(node, ast.Lambda):
        return [node.body]
    return [*node.body] if isinstance(node, ast.FunctionDef) else []


def _defined_name(node: ast.stmt) -> str:
    return ast.unparse(node.target) if isinstance(node, ast.AnnAssign) else getattr(node, "name", "")


def _read_names(path: Path) -> set[str]:
    return set(path.read_text(encoding="utf-8").splitlines())


class Runner:
    """A pytest plugin that runs the collected tests against each mutant, and prints unexplained survivors."""

    def __init__(self, mutants: list[Mutant]) -> None:
        self.survivors: list[str] = []
        self.equivalent = _read_names(EQUIVALENT)
        self._mutants = mutants
        self._files = {str(mutant.path) for mutant in mutants}

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        """Replace pytest's loop over the tests."""
        if session.testsfailed:
            pytest.exit("the tests cannot be collected", 1)
        executed = {test: self._trace(test) for test in session.items}
        functions = [each for each in gc.get_objects() if isinstance(each, FunctionType)]
        # The collector would copy the whole heap in each forked process.
        gc.freeze()
        for mutant in self._mutants:
            tests = [test for test in session.items if (str(mutant.path), mutant.line) in executed[test]]
            if _survives(mutant, functions, tests or session.items):
                self.survivors.append(mutant.name)
                if mutant.name not in self.equivalent:
                    print(mutant.name, flush=True)
        return True

    def _trace(self, test: pytest.Item) -> set[tuple[str, int]]:
        """Run a test without a mutation, and return the lines of the mutated files that it executes."""
        lines = set()

        def trace(frame: FrameType, event: str, argument: object) -> Any:  # noqa: ANN401 - itself, or None
            if frame.f_code.co_filename not in self._files:
                return None
            lines.add((frame.f_code.co_filename, frame.f_lineno))
            return trace

        sys.settrace(trace)
        has_passed = _passes(test)
        sys.settrace(None)
        if not has_passed:
            pytest.exit(f"{test.nodeid} fails without a mutation", 1)
        return lines


def _passes(test: pytest.Item) -> bool:
    return not any(report.failed for report in runtestprotocol(test, log=False))


def _survives(mutant: Mutant, functions: list[FunctionType], tests: list[pytest.Item]) -> bool:
    """Run tests against a mutant in a child process. The limits kill a mutant that loops forever."""
    sources = mutant.path.read_text(encoding="utf-8"), mutant.source
    before, after = (compile(source, mutant.path, "exec", dont_inherit=True) for source in sources)
    changed = dict(zip(_functions_in(before), _functions_in(after), strict=True))
    if child := os.fork():
        return os.waitpid(child, 0)[1] == 0
    status = 1
    try:
        resource.setrlimit(resource.RLIMIT_CPU, (MAX_PROCESSOR_S, MAX_PROCESSOR_S))
        resource.setrlimit(resource.RLIMIT_AS, (MAX_MEMORY_BYTES, MAX_MEMORY_BYTES))
        # Swapping the code also reaches the functions that rules and other modules hold.
        for function in functions:
            if function.__code__.co_filename == str(mutant.path):
                function.__code__ = changed.get(function.__code__, function.__code__)
        status = 0 if all(map(_passes, tests)) else 1
    finally:
        os._exit(status)


def _functions_in(code: CodeType) -> Iterator[CodeType]:
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield constant
            if not constant.co_flags & CO_NEWLOCALS:  # A class.
                yield from _functions_in(constant)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
