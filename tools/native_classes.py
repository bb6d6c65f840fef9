"""The sources of `raft_core` as mypyc compiles them well: what it does for an ordinary class, it does for ours.

mypyc makes an object of a dataclass by calling Python code, which costs more than all else that a step of the
simulator does. So the copy that it compiles has the constructor of each dataclass written out. Everything is added on
lines that are empty, or at the end: every line keeps its number, and a traceback fits the source.
"""

from __future__ import annotations

import ast
from collections.abc import Collection, Iterable
from typing import Final, TypeAlias

IMPORTS: Final = (
    "; from copyreg import pickle; from dataclasses import make_dataclass; from typing import Any, TYPE_CHECKING"
)
FOR_MYPYC: Final = "if TYPE_CHECKING: from mypy_extensions import mypyc_attr"

# A compiled class cannot be pickled by itself. And mypyc takes the class variables of a dataclass for fields: so
# messages and events, which nobody compares, are plain classes to it, and learn here what `dataclasses.fields` reads.
EPILOGUE: Final = """
def _let_pickle(kind: Any) -> None:
    names = kind.__match_args__
    pickle(kind, lambda thing: (kind, tuple([getattr(thing, name) for name in names])))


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
"""What mypyc takes unions for: it would compare an object with each type of a long one, and make a number of a bool."""


Field: TypeAlias = tuple[str, str, str]
"""Its name, its type, and its default with an equals sign."""


def dataclasses_in(module: str) -> set[str]:
    """The names of the dataclasses of a module."""
    return {node.name for node in ast.parse(module).body if isinstance(node, ast.ClassDef) and _decorator(node)}


def plain_classes_in(modules: Iterable[str]) -> set[str]:
    """The names of the classes with a handwritten constructor, their own or that of a base among them."""
    classes = [node for module in modules for node in ast.parse(module).body if isinstance(node, ast.ClassDef)]
    found: set[str] = set()
    while more := {node.name for node in classes if _is_plain(node, found)} - found:
        found |= more
    return found


def written_out(module: str, dataclasses: Collection[str], plain: Collection[str]) -> str:
    """The module with a constructor in each dataclass.

    `dataclasses` and `plain` name the classes of the package. Raises ValueError for a dataclass that inherits from one
    of another module.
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
            # A compiled class has slots as it is.
            lines[row] = lines[row].replace("slots=True, ", "").replace("slots=True", "")
        if own is None:
            # Its constructor stays the one that the decorator makes.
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
    """Let a class have subclasses that are not compiled, if it is abstract or has a constructor of its own.

    `__new__` of any other compiled class calls the constructor, so neither pickle nor our copies could make an empty
    object. (mypyc's `serializable` is meant for that, but then Python code can no longer call the constructor.) A
    subclass of ABC has a dictionary in each object, so that base goes.
    """
    if "ABC" in bases:
        lines[node.lineno - 1] = lines[node.lineno - 1].replace("(ABC)", "")
    if "ABC" in bases or _is_plain(node, plain):
        _fill(lines, node.lineno - 2, "@mypyc_attr(allow_interpreted_subclasses=True)")


def _slots(node: ast.ClassDef) -> list[str]:
    """The statement that gives a class its `__slots__` back, if it reads them. mypyc drops them."""
    if "self.__slots__" not in ast.unparse(node):
        return []
    values = [part.value for part in node.body if isinstance(part, ast.Assign) and "__slots__" in ast.unparse(part)]
    return [f'setattr({node.name}, "__slots__", {ast.unparse(values[0])})']


def _is_plain(node: ast.ClassDef, plain: Collection[str]) -> bool:
    """Whether a class has a handwritten constructor, or inherits from one of the `plain` ones."""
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
    """Its own fields; None where the constructor does more than to set them."""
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
        fields.append((field.target.id, annotation, f" = {ast.unparse(default)}" if default is not None else ""))
    return fields


def _constructor(fields: list[Field]) -> str:
    parameters = ", ".join([f"{name}: {annotation}{default}" for name, annotation, default in fields])
    values = "; ".join([f"self.{name} = {name}" for name, _, _ in fields])
    # A frozen dataclass lets nobody set its fields, in the eyes of mypy not even its constructor.
    return f"def __init__(self, {parameters}) -> None: {values}  # type: ignore"
