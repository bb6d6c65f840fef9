"""What the browser's modules import: for the lab, which names them all at once, and for pages that have no addresses.

In an offline page each module gets a bare name, by which the others import it. The page's import map leads from the
names to where the page keeps the modules. Only the imports change, and the page leaves out the comments.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import lru_cache
from pathlib import Path
from posixpath import dirname, join, normpath
from typing import Final

PREFIX: Final = "lab/"
"""Before the path in `static/js`: a name that no browser takes for an address."""

TOKEN: Final = re.compile(
    r"""
      (?P<comment> /\*.*?\*/ | //[^\n]* )
    | (?P<before> ^(?:import|export)\b (?:[^"'`;()=/]*?\bfrom)? \s* | \bimport\(\s* ) "(?P<from>[^"\n]*)"
    | (?P<export> ^export\s+ (?: default\b | \{[^}]*\} | (?:async\s+)? (?:function|class|const) \s+ (?P<name>\w+) ))
    | (?P<string> "(?:[^"\\\n]|\\.)*" | '(?:[^'\\\n]|\\.)*' | `(?:[^`\\]|\\.)*` )
    | (?P<pattern> [=(,:\[!&|?{};] \s* /(?![*/])(?:[^/\\\[\n]|\\.|\[(?:[^\]\\\n]|\\.)*\])+/ )
    """,
    re.VERBOSE | re.MULTILINE | re.DOTALL,
)
"""An import or an export, or what may hold these words: a comment, a string and a pattern count as wholes."""


class ModuleError(ValueError):
    """A module that cannot be part of an offline page."""


def target_of(path: str, specifier: str) -> str:
    """The path of what the module at `path` imports. Raises ModuleError for an import that leads out of the folder."""
    target = normpath(join(dirname(path), specifier))
    if not specifier.startswith(("./", "../")) or target.startswith("../"):
        raise ModuleError(f"{path} imports {specifier!r}, which is not a module next to it")
    return target


@lru_cache(maxsize=1024)
def _specifiers(code: str) -> tuple[str, ...]:
    return tuple(
        token["from"]
        for token in TOKEN.finditer(code)
        if token["from"] is not None and not token["before"].endswith("(")
    )


def imports(path: str, code: str) -> list[str]:
    """The modules that the one at `path` needs before it can run."""
    return [target_of(path, specifier) for specifier in _specifiers(code)]


def imported_at_once(read: Callable[[str], str], entry: str) -> list[str]:
    """The modules that a browser needs before `entry` can run, `entry` left out; `read` gives the code of a path."""
    found = {entry}
    waiting = [entry]
    while waiting:
        path = waiting.pop()
        new = set(imports(path, read(path))) - found
        found |= new
        waiting += new
    return sorted(found - {entry})


def rewritten(path: str, code: str) -> tuple[str, list[str]]:
    """A module whose imports are bare names, and the paths of what it imports; `path` is its own within the folder.

    Raises ModuleError for an import that leads out of the folder.
    """
    wanted: list[str] = []

    def rename(found: re.Match[str]) -> str:
        specifier = found["from"]
        if specifier is None:
            return found[0]
        target = target_of(path, specifier)
        wanted.append(target)
        return f'{found["before"]}"{PREFIX}{target}"'

    return TOKEN.sub(rename, code), wanted


def without_comments(code: str) -> str:
    """A module without its comments and the types in them. Every line keeps its number, for error messages."""

    def drop(found: re.Match[str]) -> str:
        # A space keeps apart what stood on both sides.
        return ("\n" * found[0].count("\n") or " ") if found["comment"] else found[0]

    return TOKEN.sub(drop, code)


def bundle(folder: Path, entry: str) -> dict[str, str]:
    """The modules that one of them needs, directly or not, by their bare names. Raises ModuleError."""
    modules: dict[str, str] = {}
    waiting = [entry]
    while waiting:
        path = waiting.pop()
        if PREFIX + path in modules:
            continue
        try:
            code = (folder / path).read_text(encoding="utf-8")
        except OSError as error:
            raise ModuleError(f"the module {path} cannot be read: {error.strerror or error}") from None
        modules[PREFIX + path], wanted = rewritten(path, code)
        waiting += wanted
    return dict(sorted(modules.items()))
