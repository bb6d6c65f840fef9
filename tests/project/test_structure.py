"""Rules for imports, lock files and the contents of the repository."""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from pkgutil import iter_modules
from typing import Final, NamedTuple

import pytest

from tools.environment import LOCKS, ROOT

FOLDERS: Final = (
    "app",
    "raft_core",
    "static",
    "templates",
    "locales",
    "lessons",
    "own_raft",
    "docs",
    "tests",
    "tools",
    ".ci",
    ".github",
)
TEXT: Final = {".py", ".js", ".css", ".html", ".md", ".toml", ".json", ".yaml", ".raft", ".jsonl", ".lock", ".svg", ""}

# Package registry hosts and machine-specific paths. The patterns are written so that they do not match this file.
MACHINE_PATH: Final = re.compile(r"(?<![\w.])/(?:root|(?:home|work|Users)/\w+|tmp/\w+)/")
REGISTRY: Final = re.compile(r"pypi[.]org|pythonhosted[.]org|registry[.]npmjs|/simpl[e]/|index-ur[l]")
ADDRESS: Final = re.compile(r"(?:https?:)?//[a-z][\w-]*\.[\w./-]+")
NAMESPACES: Final = ("http://www.w3.org/",)
JAVASCRIPT_IMPORT: Final = re.compile(r"""^(?:import|export|\}).*?\bfrom ["']([^"']+)["']""", re.MULTILINE)


def files(*folders: str, suffix: str = "") -> Iterator[Path]:
    """Yield the files in the given folders of the checkout, except caches."""
    for folder in folders:
        for path in sorted((ROOT / folder).rglob(f"*{suffix}")):
            if path.is_file() and "__pycache__" not in path.parts:
                yield path


def name(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


@pytest.mark.slow
def test_core_imports_only_the_standard_library() -> None:
    legal = {"raft_core", *sys.stdlib_module_names}
    foreign = [found for found in imports("raft_core") if found.module.partition(".")[0] not in legal]
    assert not foreign


@pytest.mark.slow
def test_app_imports_only_public_names_of_the_core() -> None:
    core = [found for found in imports("app") if found.module.partition(".")[0] == "raft_core"]
    private = [
        found for found in core if any(part.startswith("_") for part in (*found.module.split("."), *found.names))
    ]
    assert not private


class Import(NamedTuple):
    """An import statement at any depth of a file."""

    place: str
    module: str
    names: tuple[str, ...]


def imports(folder: str) -> Iterator[Import]:
    for path in files(folder, suffix=".py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.Import):
                yield from (Import(f"{name(path)}:{node.lineno}", alias.name, ()) for alias in node.names)
            elif isinstance(node, ast.ImportFrom):
                taken = tuple(alias.name for alias in node.names)
                yield Import(f"{name(path)}:{node.lineno}", node.module or "", taken)


def test_pages_load_nothing_from_other_hosts() -> None:
    elsewhere = [
        f"{name(path)}: {address}"
        for path in files("static", "templates")
        if path.suffix in TEXT
        for address in ADDRESS.findall(path.read_text(encoding="utf-8"))
        if not address.startswith(NAMESPACES)
    ]
    assert not elsewhere


def test_scripts_use_only_relative_imports() -> None:
    foreign = [
        f"{name(path)}: {specifier}"
        for path in files("static/js", suffix=".js")
        for specifier in JAVASCRIPT_IMPORT.findall(path.read_text(encoding="utf-8"))
        if not specifier.startswith(("./", "../"))
    ]
    assert not foreign


@pytest.mark.slow
def test_no_file_contains_machine_paths_or_registry_hosts() -> None:
    at_the_top = [path for path in sorted(ROOT.iterdir()) if path.is_file() and path.name != ".git"]
    telling = [
        f"{name(path)}: {found.group()}"
        for path in [*at_the_top, *files(*FOLDERS)]
        # Skip binaries built from own_raft/etcd.
        if path.suffix in TEXT and b"\0" not in path.read_bytes()
        for pattern in (MACHINE_PATH, REGISTRY)
        if (found := pattern.search(path.read_text(encoding="utf-8"))) is not None
    ]
    assert not telling


@pytest.mark.parametrize("lock", LOCKS.values())
def test_lock_file_has_hashes_and_no_urls(lock: str) -> None:
    text = (ROOT / lock).read_text(encoding="utf-8")
    requirements = re.split(r"\n(?=[a-z])", text.partition("make lock\n")[2])
    assert len(requirements) > 20
    assert all("==" in requirement and "--hash=sha256:" in requirement for requirement in requirements)
    assert "://" not in text
    assert " @ " not in text


def test_the_development_lock_agrees_with_the_runtime_lock() -> None:
    runtime, development = (
        set(re.findall(r"^[\w.-]+==[\w.]+", (ROOT / LOCKS[kind]).read_text(encoding="utf-8"), re.MULTILINE))
        for kind in ("runtime", "development")
    )
    assert runtime <= development


def test_each_package_says_which_module_to_read_first() -> None:
    for path in files("app", "raft_core", "tools", suffix="__init__.py"):
        docstring = ast.get_docstring(ast.parse(path.read_text(encoding="utf-8"))) or ""
        modules = {module.name for module in iter_modules([str(path.parent)])}
        first = re.search(r"Read\s`(\w+)`\sfirst", docstring)
        assert first or not modules, f'add "Read `MODULE` first" to the docstring of {name(path)}'
        assert not first or first[1] in modules, f"{name(path)} names a module that its package does not have"
