"""Raft, a deterministic simulator with its `settings`, and tools to explain, check and replay a run.

It needs only the standard library.

`docs/reference/library.md` describes the names that this module exports. From the bottom up, the package has:

- the data of Raft: `log`, `messages`, `configuration`, `node` and their neighbours, and each `event` with its
  `descriptions`;
- its decisions (`rules`), and the handlers that ask them (`protocol`) in one `reaction` of a server, without I/O;
- the simulator (`sim`), its `metrics`, and the checkers (`check`), which a `session` puts together;
- changed rules: each `variant` breaks one, and each `edition` keeps those of an earlier version;
- runs as text: `script`, `trace` and `export`, and other implementations' logs (`observe`);
- what builds on all these: the search for harmful schedules (`explore`), students' `programs`, and `practice`.

Read `node` first, and then the other files that ARCHITECTURE.md lists.
"""

from importlib import import_module
from typing import Final

ENGINE_VERSION: Final = "0.12.0"
"""The release. Traces record it, and a release reads only the traces that have its own major version."""

# Imported on first use, so that importing one submodule does not load the whole simulator.
# `__init__.pyi` declares the same names for type checkers.
_EXPORTS: Final = {
    "Branch": "sim.timeline",
    "Finding": "check",
    "Node": "node",
    "Outcome": "script",
    "Rules": "rules",
    "ScriptError": "script",
    "Session": "session",
    "VARIANTS": "variant",
    "Variant": "variant",
    "World": "sim.world",
    "choosing": "explain",
    "parse": "script",
    "parse_directive": "script",
    "run": "script",
    "without": "explain",
}

__all__ = ["ENGINE_VERSION", *_EXPORTS]  # noqa: PLE0604 - the keys are strings


def __getattr__(name: str) -> object:
    if name not in _EXPORTS:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"{__name__}.{_EXPORTS[name]}"), name)


def __dir__() -> list[str]:
    return sorted({*globals(), *_EXPORTS})
