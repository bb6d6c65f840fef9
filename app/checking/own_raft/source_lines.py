"""The lines of a program on the Python starter that made a wrong change, or else the functions that ran."""

from __future__ import annotations

import ast
import json
import re
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from app.checking.own_raft.line_trace import ExecutedLine, TracedServer
from app.checking.own_raft.starter_wording import uses_starter
from app.checking.own_raft.wrong_step import AFTER_WRONG_MATCH, MAX_LINES, WrongStep, variables_behind
from raft_core.programs.disk_audit import ON_DISK

TIMEOUT_S: Final = 60


def locate_in_subprocess(command: Sequence[str], step: WrongStep) -> list[str]:
    """Return `locate`'s lines for a command such as `python3 my_raft.py`, and none for any other command.

    Another command may confine the program, and tracing would run it outside that confinement.
    """
    is_plain = re.fullmatch(r"py(thon[\d.]*)?(\.exe)?", Path(command[0]).name) and all(
        option.startswith("-") for option in command[1:-1]
    )
    if not (is_plain and uses_starter(command)):
        return []
    if not (step.answer or step.what):
        return []
    if step.what == "election timer" and len(step.inputs) == 1 and step.answer and b'"timers"' not in step.answer:
        # This is the first failure that anybody sees, and starting the tracer would take a third of its time.
        texts = Path(command[-1]).read_text(encoding="utf-8", errors="replace").split("\n")
        if len(numbers := [number for number, text in enumerate(texts, 1) if "def __init__(" in text]) == 1:
            return [f"{command[-1]}:{numbers[0]}  __init__ ran in this step"]
    request = json.dumps([[line.decode() for line in step.inputs], step.answer.decode(errors="replace"), step.what])
    tracer = [sys.executable, "-P", "-m", __name__, command[-1]]
    try:
        done = subprocess.run(tracer, input=request, capture_output=True, text=True, timeout=TIMEOUT_S, check=True)
        return [f"{command[-1]}:{number}  {text}" for number, text in json.loads(done.stdout)]
    except (OSError, ValueError, subprocess.SubprocessError):
        return []


def locate(source: str, inputs: Sequence[bytes], answer: bytes, what: str) -> list[tuple[int, str]]:
    """Trace a step in this process, and return the number and text of each line that decided the value `what`.

    If no line changed it, return the functions that could have. Return nothing if the trace gives another answer.
    """
    trace = TracedServer(source, shows_effects=True).trace(inputs)
    if answer and trace.answer != json.loads(answer):
        return []
    tree, texts = ast.parse(source), source.split("\n")
    initial = _find_initial_match(source, inputs) if what in AFTER_WRONG_MATCH else None
    if initial is not None:
        statement = _statement_at(tree, initial)
        return [(statement.lineno, f"{_first_clause(statement, texts)}  <- every matchIndex has to start at 0")]
    variables = variables_behind(what)
    is_unsaved = what.endswith(ON_DISK)
    wanted = variables | {"answer.write"} if is_unsaved else variables
    statements = {number: _statement_at(tree, number) for number in {line.number for line in trace.lines}}
    numbers: list[int] = []
    for place, line in enumerate(trace.lines):
        statement = statements[line.number]
        if what.endswith("timer") and _sets_other_timer(statement, what.split(maxsplit=1)[0]):
            continue
        # A `del` with a wrong index may remove nothing.
        if wanted & (line.changes.keys() | (_targets(statement) if isinstance(statement, ast.Delete) else set())):
            # The line may be in a helper, while the decision was its caller's. The outermost caller often only
            # dispatches, but what is saved may have been passed down from there.
            callers = _find_callers(line, trace.lines[:place])
            numbers += callers if "answer.write" in variables else callers[1:][-1:]
            numbers += [] if is_unsaved else _find_operands(statement, line, trace.lines[:place])
            if what == "role":
                numbers += _find_condition(tree, [line.number, *callers[::-1]])
            elif what.endswith("timer"):
                numbers += _find_constants(tree, statement)
            numbers.append(line.number)
    if not numbers and what == "role":
        # The last condition that was tested around a change of role has kept it from happening.
        tested = [each for each in (statements[line.number] for line in trace.lines) if isinstance(each, ast.If)]
        if tested and "role" in _targets(tested[-1]) and not tested[-1].orelse:
            numbers = _find_condition(tree, [tested[-1].lineno])
    if numbers:
        shown = list(dict.fromkeys(_statement_at(tree, number) for number in numbers))[-MAX_LINES:]
        return [(each.lineno, _first_clause(each, texts)) for each in shown]
    return [(each.lineno, f"{each.name} ran in this step") for each in _find_handlers(tree, trace.lines, variables)]


def _find_initial_match(source: str, inputs: Sequence[bytes]) -> int | None:
    """Return the line that gave the followers a matchIndex above 0 when the server last became leader, if one did."""
    server = TracedServer(source)
    won = server.trace(inputs[: server.last_change(inputs, "role") + 1])
    last_lines = {name: line.number for line in won.lines for name in line.changes if "match" in name.lower()}
    for name, number in last_lines.items() if won.answer and won.answer.get("role") == "leader" else ():
        # One of the values may be the leader's own.
        if len(re.findall(r"\b[1-9]\d*\b", str(won.after[name]))) > 1:
            return number
    return None


def _find_condition(tree: ast.Module, numbers: Sequence[int]) -> list[int]:
    """Return the innermost `if` around the first of some lines that has one, after the constants that it uses."""
    conditions = [node for node in ast.walk(tree) if isinstance(node, ast.If)][::-1]
    found = next((each for number in numbers for each in conditions if _spans(each, number)), None)
    return [*_find_constants(tree, found.test), found.lineno] if found else []


def _find_constants(tree: ast.Module, code: ast.AST) -> list[int]:
    """Return the only assignment of each attribute that some code uses, if that has a number in it."""
    assignments = [node for node in ast.walk(tree) if isinstance(node, ast.Assign | ast.AugAssign)]
    numbers = []
    for name in sorted({node.attr for node in ast.walk(code) if isinstance(node, ast.Attribute)}):
        own = [each for each in assignments if name in _targets(each)]
        if len(own) == 1 and re.search(r"\b\d", ast.unparse(own[0].value)):
            numbers.append(own[0].lineno)
    return numbers


def _sets_other_timer(statement: ast.stmt, name: str) -> bool:
    keywords = {node.arg for node in ast.walk(statement) if isinstance(node, ast.keyword)}
    return keywords == {"election", "heartbeat"} - {name}


def _first_clause(statement: ast.stmt, texts: Sequence[str]) -> str:
    """Return a statement on one line, without its body if it has one."""
    last = statement.lineno if hasattr(statement, "body") else statement.end_lineno
    return " ".join(text.strip() for text in texts[statement.lineno - 1 : last])


def _statement_at(tree: ast.Module, number: int) -> ast.stmt:
    """Return the innermost statement that spans a line."""
    return [node for node in ast.walk(tree) if isinstance(node, ast.stmt) and _spans(node, number)][-1]


def _spans(node: ast.stmt, number: int) -> bool:
    return node.lineno <= number <= (node.end_lineno or node.lineno)


def _find_callers(line: ExecutedLine, earlier: Sequence[ExecutedLine]) -> list[int]:
    """Return the calls that led to a line, from the outermost one on."""
    numbers, depth = [], line.depth
    for each in reversed(earlier):
        if each.depth < depth:
            numbers.append(each.number)
            depth = each.depth
    return numbers[::-1]


def _find_operands(statement: ast.stmt, line: ExecutedLine, earlier: Sequence[ExecutedLine]) -> list[int]:
    """Return the lines that last assigned the local variables which a statement uses."""
    used = {node.id for node in ast.walk(statement) if isinstance(node, ast.Name)}
    assigned = {name: each.number for each in earlier if each.function == line.function for name in each.assigned}
    return sorted(number for name, number in assigned.items() if name in used)


def _find_handlers(tree: ast.Module, lines: Sequence[ExecutedLine], variables: set[str]) -> list[ast.FunctionDef]:
    """Return the functions that ran and can change one of the variables, or else those that are no mere getters."""
    functions = [node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]
    ran = list(dict.fromkeys(each for line in lines for each in functions if _spans(each, line.number)))
    assigning = [each for each in ran if not variables.isdisjoint(_targets(each))]
    acting = [each for each in ran if not (isinstance(last := each.body[-1], ast.Return) and last.value)]
    return (assigning or acting or ran)[-MAX_LINES:]


def _targets(code: ast.stmt) -> set[str]:
    """Return the attributes and effects that some code can change."""
    found = set()
    for node in ast.walk(code):
        match node:
            case (
                ast.Attribute(attr=name, ctx=ast.Store())
                | ast.Subscript(ast.Attribute(attr=name), ctx=ast.Store() | ast.Del())
                | ast.Attribute(ast.Attribute(attr=name), "append" | "extend" | "pop")
            ):
                found.add(name)
            case ast.Attribute(attr="apply" | "restore" | "send" as name):
                found.add(f"answer.{name}")
    return found


def _main(path: Path) -> None:
    inputs, answer, what = json.load(sys.stdin)
    # The program may import the modules beside it.
    sys.path.insert(0, str(path.parent))
    found = locate(path.read_text(encoding="utf-8"), [line.encode() for line in inputs], answer.encode(), what)
    json.dump(found, sys.stdout)


if __name__ == "__main__":
    _main(Path(sys.argv[1]))
