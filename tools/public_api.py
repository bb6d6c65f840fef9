"""The public API of a checkout as a list: Python names, commands, routes, and the journal's records.

`python -m tools.public_api CHECKOUT` prints the list, and with `--release COMMIT` adds its new lines to `RELEASED`.
`tests/project/test_public_api.py` checks that today's code still accepts every call in that file.

Each line is a name, followed by its parameters if it is callable. As in Python, `*` precedes the parameters that are
passed by name. An optional parameter ends with `=`. A kind of record is listed like a call with its fields, because
the same changes break it: one that a release stored must still be accepted.

The printed list has no names of `app`. Those that it offers are frozen in the lines up to release 0.2.0.
"""

from __future__ import annotations

import argparse
import ast
import inspect
import re
import sys
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from types import ModuleType
from typing import Any, Final

RELEASED: Final = Path(__file__).parents[1] / "tests" / "project" / "public_api.txt"
"""Every line that a release has had, followed by `#` and the first such release."""
UNRELEASED: Final = "next"
PACKAGES: Final = ("app", "raft_core")
SUPPORTED_PATHS: Final = (
    "app.cli",
    "app.courses.kinds",
    "app.journal",
    "app.lessons",
    "app.offline",
    "app.routes.courses",
    "app.routes.lti",
    "app.wire",
    "raft_core.outside",
    "raft_core.telling",
)
"""The public packages besides those in the folder `raft_core`. Most are earlier paths, which remain supported."""
DOCUMENTED: Final = (
    "app.main.create_app",
    "raft_core.log.Log",
    "raft_core.node.Node",
    "raft_core.session",
    "raft_core.sim.step.Step",
    "raft_core.sim.timeline",
    "raft_core.sim.world.World",
)
"""The modules and names that are public although no package exports them."""


@dataclass(frozen=True)
class Signature:
    """The parameters of a callable or a command, each with a trailing `=` if it is optional."""

    positional: tuple[str, ...] = ()
    named: tuple[str, ...] = ()

    def __str__(self) -> str:
        return f"({', '.join([*self.positional, '*', *self.named] if self.named else self.positional)})"

    def accepts_calls_of(self, old: Signature) -> bool:
        """Return whether every call that `old` accepts binds its arguments to the same parameters here."""
        before, now = (*old.positional, *old.named), (*self.positional, *self.named)
        same_order = _names(self.positional)[: len(old.positional)] == _names(old.positional)
        required = [name for name in now if not name.endswith("=")]
        return same_order and set(_names(before)) <= set(_names(now)) and set(required) <= set(before)


Api = dict[str, Signature | None]


def describe() -> Api:
    """Return the public API of the `app` and `raft_core` that are on the import path."""
    return dict([*_python(), *_commands("orbital-raft", _root_parser()), *_routes(), *_records()])


def parse(text: str) -> Api:
    """Parse a list that this module printed."""
    api: Api = {}
    for line in text.splitlines():
        name, is_callable, parameters = line.removesuffix(")").partition("(")
        positional, _, named = parameters.partition("*")
        signature = Signature(*(tuple(part.replace(",", " ").split()) for part in (positional, named)))
        api[name] = signature if is_callable else None
    return api


def read_released(path: Path = RELEASED) -> dict[str, Api]:
    """Return the names and signatures that each release has introduced, by its commit."""
    releases: dict[str, Api] = {}
    for line, release in _read_lines(path).items():
        releases.setdefault(release, {}).update(parse(line))
    return releases


def add_release(release: str, lines: Iterable[str], path: Path = RELEASED) -> None:
    """Add the lines that no earlier release has had. They replace those that were waiting for this release."""
    released = {line: first for line, first in _read_lines(path).items() if first != UNRELEASED}
    merged = released | {line: release for line in lines if line not in released}
    # The sort is stable, so the signatures of one name stay in the order of their releases.
    ordered = sorted(merged, key=lambda line: line.partition("(")[0])
    path.write_text("".join(f"{line}  # {merged[line]}\n" for line in ordered), encoding="utf-8", newline="\n")


def _read_lines(path: Path) -> dict[str, str]:
    rows = (row.partition("  # ") for row in path.read_text(encoding="utf-8").splitlines())
    return {line: release for line, _, release in rows}


def breaks(old: Api, new: Api) -> dict[str, str]:
    """Return the names of `old` that `new` lacks or has changed incompatibly, each with the reason."""
    found = {}
    for name, before in old.items():
        if name not in new:
            found[name] = "no longer exists"
        elif before is not None and ((now := new[name]) is None or not now.accepts_calls_of(before)):
            found[name] = f"took {before}, now takes {now}"
    return found


def _names(parameters: Iterable[str]) -> list[str]:
    return [name.removesuffix("=") for name in parameters]


def _python() -> Iterator[tuple[str, Signature | None]]:
    for name, value in _exports():
        yield name, _signature(value)
        if inspect.isclass(value):
            for member in sorted(_members(value)):
                method = inspect.getattr_static(value, member, None)
                yield f"{name}.{member}", _signature(getattr(value, member)) if inspect.isroutine(method) else None


def _exports() -> Iterator[tuple[str, object]]:
    for name in SUPPORTED_PATHS:
        module = import_module(name)
        yield from _exports_of(getattr(module, "__wrapped__", module), name)
    folder = Path(import_module("raft_core").__path__[0])
    for path in sorted(folder.rglob("__init__.py")):
        name = ".".join(path.parent.relative_to(folder.parent).parts)
        yield from _exports_of(import_module(name), name)
    for name in DOCUMENTED:
        parent, _, last = name.rpartition(".")
        if inspect.ismodule(value := getattr(import_module(parent), last, None) or import_module(name)):
            yield from _exports_of(value, name)
        else:
            yield name, value


def _exports_of(module: ModuleType, path: str) -> Iterator[tuple[str, object]]:
    """Yield the names in a module's `__all__`, or else the public names that it defines."""
    names = getattr(module, "__all__", None) or _defined(ast.parse(inspect.getsource(module)).body)
    for name in sorted(names):
        if not name.startswith("_"):
            yield f"{path}.{name}", getattr(module, name)


def _defined(statements: list[ast.stmt]) -> Iterator[str]:
    for node in statements:
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            yield node.name
        elif isinstance(node, ast.AnnAssign | ast.Assign):
            yield from map(ast.unparse, node.targets if isinstance(node, ast.Assign) else [node.target])


def _members(kind: type) -> set[str]:
    """Return the public methods, fields and instance attributes that the project defines for a class."""
    names: set[str] = set()
    for base in kind.__mro__:
        if base.__module__.partition(".")[0] in PACKAGES:
            names.update(vars(base), inspect.get_annotations(base))
            if inspect.isfunction(constructor := vars(base).get("__init__")):
                # A constructor that `dataclass` generated has no source.
                with suppress(OSError):
                    names.update(re.findall(r"\bself\.(\w+)(?::[^=\n]+)? = ", inspect.getsource(constructor)))
    return {name for name in names if not name.startswith("_")}


def _signature(value: object) -> Signature | None:
    if not (inspect.isroutine(value) or inspect.isclass(value)):
        return None
    try:
        parameters = inspect.signature(value).parameters.values()
    except ValueError:  # An exception with the built-in constructor.
        return None
    listed = [(each.kind, each.name + "=" * (each.default is not each.empty)) for each in parameters]
    return Signature(
        tuple(name for kind, name in listed if kind <= inspect.Parameter.POSITIONAL_OR_KEYWORD),
        tuple(name for kind, name in listed if kind == inspect.Parameter.KEYWORD_ONLY),
    )


def _root_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser()
    commands = parser.add_subparsers(required=True)
    for command in import_module("app.cli").COMMANDS:
        command.register(commands)
    return parser


def _commands(name: str, parser: argparse.ArgumentParser) -> Iterator[tuple[str, Signature | None]]:
    """Yield a command, the choices of its arguments, and its subcommands."""
    positional: list[str] = []
    flags: list[str] = []
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for word, subparser in action.choices.items():
                yield from _commands(f"{name} {word}", subparser)
            continue
        # Callers never write the name of a positional argument, so it is identified by its number.
        words = action.option_strings or [str(len(positional) + 1)]
        (flags if action.option_strings else positional).extend(word + "=" * (not action.required) for word in words)
        yield from ((f"{name} {words[-1]}={choice}", None) for choice in action.choices or ())
    yield name, Signature(tuple(positional), tuple(flags))


def _routes() -> Iterator[tuple[str, None]]:
    with TemporaryDirectory() as folder:
        settings = import_module("app.settings").Settings(data_dir=Path(folder), authoring=True)
        app = import_module("app.main").create_app(settings)
        app.state.context.journal.close()
    yield from ((route, None) for route in sorted(_paths(app.routes)))


def _paths(routes: Iterable[Any]) -> Iterator[str]:
    for route in routes:
        if hasattr(route, "original_router"):
            yield from _paths(route.original_router.routes)
            continue
        path = re.sub(r"\{\w+(:\w+)?\}", "{}", route.path)
        methods = getattr(route, "methods", None) or ["MOUNT" if hasattr(route, "routes") else "WEBSOCKET"]
        # FastAPI answers HEAD on every route for GET.
        yield from (f"{method} {path}" for method in {*methods, *(["HEAD"] if "GET" in methods else [])})


def find_streams() -> dict[str, Any]:
    """Return the `StreamType` of each prefix in the journal, by the prefix without its colon."""
    import_module("app.server.application")
    declared = import_module("app.storage.typed_records").StreamType
    modules = [module for name, module in sys.modules.items() if name.startswith("app.")]
    streams = (each for module in modules for each in vars(module).values() if isinstance(each, declared))
    return {each.prefix.removesuffix(":"): each for each in streams}


def _records() -> Iterator[tuple[str, Signature | None]]:
    for name, stream in sorted(find_streams().items()):
        yield from ((f"record {name} {kind}", _signature(each)) for kind, each in sorted(stream.types.items()))


def main() -> None:
    parser = argparse.ArgumentParser(description="Print the public API of a checkout.")
    parser.add_argument("checkout")
    parser.add_argument("--release", metavar="COMMIT", help=f"add the new lines to {RELEASED.name} instead")
    chosen = parser.parse_args()
    sys.path.insert(0, chosen.checkout)
    lines = [f"{name}{parameters or ''}" for name, parameters in describe().items() if not name.startswith("app.")]
    if chosen.release:
        add_release(chosen.release, lines)
    else:
        print(*lines, sep="\n")


if __name__ == "__main__":
    main()
