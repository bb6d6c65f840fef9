"""Compatibility with the module paths, names and arguments of earlier releases."""

import sys
from collections.abc import Callable, Mapping, Sequence
from functools import wraps
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from types import CodeType, ModuleType
from typing import Any, Final, ParamSpec, TypeVar

P = ParamSpec("P")
R = TypeVar("R")

MOVED: Final[Mapping[str, str]] = {
    "check.chronicle": "check.shared_history",
    "check.frontier": "check.linearizability_search",
    "check.glance": "check.fast_path",
    "check.window": "check.counterexample",
    "event.practice": "event.extensions",
    "event.surroundings": "event.environment",
    "explore.dice": "explore.seeded_random",
    "explore.overtaken": "explore.stale_messages",
    "explore.practice": "explore.extensions",
    "observe.anew": "observe.run_boundaries",
    "observe.post": "observe.message_matching",
    "outside": "programs",
    "practice.incidents": "practice.released.incidents",
    "practice.incidents.run": "practice.outages.run",
    "practice.misconceptions.harm": "practice.misconceptions.declaration",
    "protocol.office": "protocol.leadership",
    "script.practice_told": "script.telling",
    "sim.agenda": "sim.scheduled",
    "sim.settings": "settings",
    "telling": "descriptions",
    "trace.practice": "trace.extensions",
    "transition": "reaction",
}
"""The path to which each module or package has moved, by its old path. It may have moved again from there."""
RENAMED: Final[Mapping[str, Mapping[str, str]]] = {
    "check.fast_path": {"Glance": "FastPath", "Look": "Shortcut"},
    "check.linearizability_search": {"Frontier": "LinearizabilitySearch"},
    "check.shared_history": {"Chronicle": "SharedHistory"},
    "explore.seeded_random": {"Dice": "SeededRandom"},
    "observe.message_matching": {"Post": "MessageMatcher", "Way": "MessageFate"},
    "reaction": {"Turn": "Reaction"},
    "sim.scheduled": {"Agenda": "ScheduledInterventions"},
}
"""The current names by their old names, under the current path of each moved module."""


class EarlierNames(MetaPathFinder, Loader):
    """An import hook for the moved modules of a package.

    It must precede Python's own finders. After an update, a checkout still has the `__pycache__` of a moved package,
    and Python would import that folder as an empty namespace package.
    """

    def __init__(
        self,
        package: str,
        moved: Mapping[str, str],
        renamed: Mapping[str, Mapping[str, str]] | None = None,
        split: Mapping[str, Sequence[str]] | None = None,
    ) -> None:
        self._package = package
        self._moved = moved
        self._renamed = renamed or {}
        self._split = split or {}

    def find_spec(
        self, fullname: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return a spec if `fullname` is the old path of a moved module."""
        package, _, earlier = fullname.partition(".")
        current = self.current_path(earlier) if package == self._package else None
        if current is None:
            return None
        existing = PathFinder.find_spec(fullname, path)
        if (existing is not None and existing.has_location) or (spec := find_spec(current)) is None:
            return None
        has_moved_parts = any(module.startswith(f"{earlier}.") for module in self._moved)
        is_package = has_moved_parts or spec.submodule_search_locations is not None
        return ModuleSpec(fullname, self, loader_state=current, is_package=is_package)

    def current_path(self, earlier: str) -> str | None:
        """Return the full path of a module that has moved once or more, by itself or with a package, or None."""
        parts = earlier.split(".")
        for length in range(len(parts), 0, -1):
            if (moved := self._moved.get(".".join(parts[:length]))) is not None:
                later = ".".join([moved, *parts[length:]])
                return self.current_path(later) or f"{self._package}.{later}"
        return None

    def earlier_paths(self, current: str) -> list[str]:
        """Return the full paths that a module may have had in earlier releases."""
        path = current.removeprefix(f"{self._package}.")
        moves = [(old, new) for old, new in self._moved.items() if f"{path}.".startswith(f"{new}.")]
        return [f"{self._package}.{old}{path.removeprefix(new)}" for old, new in moves]

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        """Create a proxy for the moved module."""
        current = spec.loader_state.partition(".")[2]
        parts = [f"{self._package}.{part}" for part in (current, *self._split.get(current, ()))]
        return _Moved(spec.name, parts, self._renamed.get(current, {}))

    def exec_module(self, module: ModuleType) -> None:
        """Do nothing, because a proxy has no code."""

    def get_code(self, fullname: str) -> CodeType:
        """Return code that runs the current module, for `python -m` with the old path."""
        current = self.current_path(fullname.partition(".")[2])
        return compile(f"import runpy; runpy.run_module({current!r}, run_name='__main__')", fullname, "exec")


class _Moved(ModuleType):
    """A proxy at a module's old path that forwards attribute lookups to the modules that now have its code."""

    def __init__(self, name: str, parts: Sequence[str], renamed: Mapping[str, str]) -> None:
        super().__init__(name)
        self._parts = parts
        self._renamed = renamed

    def __setattr__(self, name: str, value: object) -> None:
        # Python binds a submodule to its package on import. That must not hide a function of the same name.
        if not (isinstance(value, _Moved) and callable(getattr(self, name, None))):
            super().__setattr__(name, value)

    def __getattr__(self, name: str) -> object:
        if name.startswith("_") and name not in ("__wrapped__", "__all__"):
            raise AttributeError(name)
        modules = [import_module(part) for part in self._parts]
        if name == "__wrapped__":
            return modules[0]
        if name == "__all__":
            names = [each for module in modules for each in vars(module)]
            return [each for each in (*names, *self._renamed) if not each.startswith("_")]
        name = self._renamed.get(name, name)
        return getattr(next((module for module in modules if hasattr(module, name)), modules[0]), name)


def renamed_parameter(old: str, new: str) -> Callable[[Callable[P, R]], Callable[P, R]]:
    """Return a decorator that makes a function accept the keyword `old` for its parameter `new`."""

    def decorate(function: Callable[P, R]) -> Callable[P, R]:
        @wraps(function)
        def call(*args: P.args, **kwargs: P.kwargs) -> R:
            if old in kwargs and new not in kwargs:
                kwargs[new] = kwargs.pop(old)
            return function(*args, **kwargs)

        return call

    return decorate


def accept_earlier_arguments(
    kind: type[Any], translate: Callable[[tuple[Any, ...], dict[str, Any]], dict[str, Any] | None]
) -> None:
    """Make a dataclass accept the arguments that its constructor took in an earlier release.

    `translate(args, kwargs)` returns the equivalent keyword arguments for an old call, and None for a current one.
    This is not a class decorator, because mypyc does not compile a decorated class to a native one.
    """
    initialize = kind.__init__

    @wraps(initialize)
    def translating(self: object, *args: object, **kwargs: object) -> None:
        translated = translate(args, kwargs)
        if translated is None:
            initialize(self, *args, **kwargs)
        else:
            initialize(self, **translated)

    kind.__init__ = translating


sys.meta_path.insert(0, EarlierNames("raft_core", MOVED, RENAMED, {"settings": ["sim.scenario"]}))
