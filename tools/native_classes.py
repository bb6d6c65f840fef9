"""Source rewriting that lets mypyc compile the dataclasses of `raft_core` as efficiently as ordinary classes.

mypyc instantiates a dataclass by calling interpreted code, which costs more than the rest of a simulator step. So the
compiled copy gets an explicit constructor for each dataclass. Code is added only on blank lines or at the end, which
keeps the line numbers in tracebacks valid.
"""

from __future__ import annotations

import ast
from collections.abc import Collection, Iterable
from typing import Final

IMPORTS: Final = (
    "; from copyreg import pickle; from dataclasses import make_dataclass; from typing import Any, TYPE_CHECKING"
)
FOR_MYPYC: Final = "if TYPE_CHECKING: from mypy_extensions import mypyc_attr"

# Compiled classes need help to be pickled. mypyc also mistakes a dataclass's class variables for fields, so messages
# and events, which are never compared, become plain classes. This code gives them the metadata for
# `dataclasses.fields`. Their `__setstate__` silently ignores a state that is not a dictionary.
EPILOGUE: Final = """
def _state_of(thing: Any) -> Any:
    return {name: getattr(thing, name) for name in ("objection", "payload") if hasattr(thing, name)} or None


def _let_pickle(kind: Any) -> None:
    names = kind.__match_args__
    pickle(kind, lambda thing: (kind, tuple([getattr(thing, name) for name in names]), _state_of(thing)))


def _complete_class(kind: Any, fields: list[tuple[str, Any]]) -> None:
    names = tuple([name for name, _ in fields])
    if not hasattr(kind, "__dataclass_fields__"):
        twin: Any = make_dataclass(kind.__name__, fields)
        for name in ("__dataclass_fields__", "__match_args__", "__repr__"):
            setattr(kind, name, getattr(twin, name))
        kind.__slots__ = names
    _let_pickle(kind)


"""


UNIONS: Final = {"Event": "Any", "Message": "Carrier", "Value": "Any"}
"""Replacements for unions. mypyc would check an object against every member of a long union, and convert bool to
int.
"""


type Field = tuple[str, str, str]
"""A field's name, type, and default including the equals sign."""


def dataclasses_in(module: str) -> set[str]:
    """Return the names of a module's dataclasses."""
    return {node.name for node in ast.parse(module).body if isinstance(node, ast.ClassDef) and _decorator(node)}


def plain_classes_in(modules: Iterable[str]) -> set[str]:
    """Return the names of the classes that define or inherit an explicit constructor."""
    classes = [node for module in modules for node in ast.parse(module).body if isinstance(node, ast.ClassDef)]
    found: set[str] = set()
    while more := {node.name for node in classes if _is_plain(node, found)} - found:
        found |= more
    return found


def written_out(module: str, dataclasses: Collection[str], plain: Collection[str]) -> str:
    """Return the module's source with a constructor in each dataclass.

    `dataclasses` and `plain` name the classes of the package. Raise ValueError for a dataclass that inherits from a
    dataclass in another module.
    """
    body, lines, completed = ast.parse(module).body, module.splitlines(), []
    if len(body) < 2:
        return module
    known: dict[str, list[Field]] = {}
    for node in body:
        if isinstance(node, ast.AnnAssign) and (name := ast.unparse(node.target)) in UNIONS:
            _, _, value = lines[node.lineno - 1].partition(" = ")
            lines[node.lineno - 1] = f"{name}: TypeAlias = {UNIONS[name]}; _{name} = {value}"
            completed.append(f'globals()["{name}"] = _{name}')
        if not isinstance(node, ast.ClassDef):
            continue
        bases = [ast.unparse(base) for base in node.bases]
        _open_to_subclasses(node, bases, lines, plain)
        completed += _slots(node)
        if elsewhere := set(bases) & set(dataclasses) - set(known):
            raise ValueError(f"{node.name} inherits from {', '.join(elsewhere)}, whose fields are in another module")
        inherited = [field for base in bases for field in known.get(base, [])]
        decorator = _decorator(node)
        own = _fields(node) if decorator is not None else []
        if f"accept_earlier_arguments({node.name}," in module:
            # That function wraps the constructor, and compiled callers would bypass the wrapper of a native one.
            own = None
        row = decorator.lineno - 1 if decorator is not None else 0
        if decorator is not None:
            # A compiled class already has slots.
            lines[row] = lines[row].replace("slots=True, ", "").replace("slots=True", "")
        if own is None:
            # Keep the constructor that the decorator generates.
            completed.append(f"_let_pickle({node.name})")
        if own is None or (decorator is None and not set(bases) & set(known)):
            continue
        fields = known[node.name] = inherited + own
        described = ", ".join([f'("{name}", {annotation})' for name, annotation, _ in fields])
        completed.append(f"_complete_class({node.name}, [{described}])")
        if decorator is not None and fields:
            _fill(lines, node.body[0].end_lineno or 0, f"    {_constructor(fields)}")
            if "eq=False" in lines[row]:
                lines[row] = ""
    end = body[0].end_lineno or 0
    lines[end - 1] += IMPORTS
    _fill(lines, end, FOR_MYPYC)
    return "\n".join([*lines, EPILOGUE, *completed, ""])


def _open_to_subclasses(node: ast.ClassDef, bases: list[str], lines: list[str], plain: Collection[str]) -> None:
    """Allow interpreted subclasses of a class that is abstract or has its own constructor.

    For any other compiled class, `__new__` calls the constructor, so neither pickle nor our copy functions could create
    an empty object. (mypyc's `serializable` allows that, but then Python code cannot call the constructor.) The base
    ABC is removed because it gives each object a dictionary.
    """
    if "ABC" in bases:
        lines[node.lineno - 1] = lines[node.lineno - 1].replace("(ABC)", "")
    if "ABC" in bases or _is_plain(node, plain):
        _fill(lines, node.lineno - 2, "@mypyc_attr(allow_interpreted_subclasses=True)")


def _slots(node: ast.ClassDef) -> list[str]:
    """Return the statement that restores `__slots__`, which mypyc drops, if the class reads it."""
    if "self.__slots__" not in ast.unparse(node):
        return []
    values = [part.value for part in node.body if isinstance(part, ast.Assign) and "__slots__" in ast.unparse(part)]
    return [f'setattr({node.name}, "__slots__", {ast.unparse(values[0])})']


def _is_plain(node: ast.ClassDef, plain: Collection[str]) -> bool:
    """Return whether a class has an explicit constructor, or inherits from one of the `plain` classes."""
    bases = {ast.unparse(base).partition("[")[0] for base in node.bases} - {"ABC", "Generic"}
    if node.decorator_list:
        return False
    if bases:
        return all(base in plain for base in bases)
    return any(isinstance(part, ast.FunctionDef) and part.name == "__init__" for part in node.body)


def _fill(lines: list[str], row: int, text: str) -> None:
    if lines[row]:
        raise ValueError(f"line {row + 1} is not empty, and {text!r} belongs there")
    lines[row] = text


def _decorator(node: ast.stmt) -> ast.expr | None:
    for decorator in node.decorator_list if isinstance(node, ast.ClassDef) else []:
        if ast.unparse(decorator).partition("(")[0] == "dataclass":
            return decorator
    return None


def _fields(node: ast.ClassDef) -> list[Field] | None:
    """Return the class's own fields, or None if its constructor does more than assign them."""
    fields = []
    for field in node.body:
        if isinstance(field, ast.FunctionDef) and field.name in ("__init__", "__post_init__"):
            return None
        if not isinstance(field, ast.AnnAssign) or not isinstance(field.target, ast.Name):
            continue
        annotation, default = ast.unparse(field.annotation), field.value
        if annotation.startswith("ClassVar"):
            continue
        if isinstance(default, ast.Call) and ast.unparse(default.func) == "field":
            options = {option.arg: option.value for option in default.keywords}
            if "default_factory" in options:
                return None
            default = options.get("default")
        elif isinstance(default, ast.Call) and ast.unparse(default.func) == "setting":
            default = default.args[0]
        fields.append((field.target.id, annotation, f" = {ast.unparse(default)}" if default is not None else ""))
    return fields


def _constructor(fields: list[Field]) -> str:
    parameters = ", ".join([f"{name}: {annotation}{default}" for name, annotation, default in fields])
    values = "; ".join([f"self.{name} = {name}" for name, _, _ in fields])
    # mypy rejects assignments to the fields of a frozen dataclass, even in its constructor.
    return f"def __init__(self, {parameters}) -> None: {values}  # type: ignore"
