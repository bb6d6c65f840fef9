"""A compiler that the build shares with Python's import system, so that each module is compiled only once.

Compiling is most of the work that Pyodide does for a build. Without this, a module is compiled when it is imported,
and again when it is packed.
"""

from __future__ import annotations

import marshal
import zipimport
from functools import cache
from importlib.machinery import SourceFileLoader


@cache
def compile_module(source: bytes, path: str) -> bytes:
    """Return a module's marshalled code, without docstrings and assertions."""
    return marshal.dumps(compile(source, path, "exec", dont_inherit=True, optimize=2))


def use_for_imports() -> None:
    """Make later imports from folders and from ZIP files use `compile_module`."""

    def load(source: bytes, path: str) -> object:
        return marshal.loads(compile_module(source, path))  # noqa: S302 - compiled by this process

    SourceFileLoader.source_to_code = staticmethod(load)  # type: ignore[assignment, method-assign]
    # zipimport has no public hook. If it stops using this function, the build only gets slower.
    vars(zipimport)["_compile_source"] = lambda path, source, *_: load(source, path)
