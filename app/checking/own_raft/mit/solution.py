"""Finding a student's Raft package, and the files that it needs."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from app.checking.own_raft.mit.errors import LabBuildError

PLACES: Final = (".", "raft1", "raft", "src/raft1", "src/raft")
"""The possible places of the Raft package, relative to the folder that the student names."""
REPLACED: Final = ("labrpc", "labgob", "tester1")
"""The course's packages that are never taken from the student's folder."""
DEFAULT_MODULE: Final = "6.824"

_COMMENT: Final = re.compile(r"//[^\n]*|/\*.*?\*/", re.DOTALL)
_IMPORTS: Final = re.compile(r'^\s*import\s*(?:\([^)]*\)|[\w.]*\s*"[^"]*")', re.MULTILINE)
_MAKE: Final = re.compile(r"^func Make\(", re.MULTILINE)
# The course's tester and persister are recognized by content, because students also have files such as config.go.
_TESTER: Final = re.compile(r"^type (Persister|rfsrv|Rfsrv|Rfproxy) struct|\blabrpc\.MakeNetwork\(", re.MULTILINE)


@dataclass(slots=True, frozen=True)
class Solution:
    """A student's code. `files` has the contents by path within the module, including go.mod."""

    folder: Path
    module: str
    files: dict[str, bytes]
    imports: frozenset[str]

    @classmethod
    def read(cls, named: Path) -> Solution:
        """Read the Raft package in or below a folder, and the packages that it imports. Raises `LabBuildError`."""
        folder = _find_package(named)
        own = {path for content in _sources(folder).values() for path in _imports(content)}
        labrpc = next((path for path in sorted(own) if path.rpartition("/")[2] == "labrpc"), None)
        if labrpc is None:
            raise LabBuildError(f"{folder} does not import labrpc, so it isn't a solution to the 6.5840 Raft lab")
        prefix = labrpc.removesuffix("labrpc")
        module = DEFAULT_MODULE if prefix in ("", "../") else prefix.removesuffix("/")
        files: dict[str, bytes] = {}
        imports: set[str] = set()
        packages = [folder.name]
        for package in packages:
            sources = _sources(folder.parent / package)
            if not sources and package != "raftapi":
                raise LabBuildError(
                    f"{folder} needs the package {package}, but {folder.parent / package} has no Go files"
                )
            for name, original in sources.items():
                content = original
                for path in _imports(original):
                    local = _local(path, prefix, package, folder.parent)
                    imports.add(path if local is None else f"{module}/{local}")
                    if local is not None:
                        # Modules allow neither the relative imports of 2020 nor the bare ones of earlier years.
                        content = _redirect(content, path, f"{module}/{local}")
                        if local not in (*packages, *REPLACED):
                            packages.append(local)
                files[f"{package}/{name}"] = content
        return cls(folder, module, files | _module_files(folder, module, imports), frozenset(imports))


def _find_package(named: Path) -> Path:
    if not named.is_dir():
        raise LabBuildError(f"{named} is not a folder. Name the lab's folder, its src, or src/raft")
    for place in PLACES:
        if any(_MAKE.search(_code(content)) for content in _sources(named / place).values()):
            return (named / place).resolve()
    raise LabBuildError(
        f"there is no Raft in {named}: no Go file has `func Make(` there, or in {', '.join(PLACES[1:])}"
    )


def _sources(folder: Path) -> dict[str, bytes]:
    """Return a package's files by name, without tests and the course's tester."""
    paths = [path for path in sorted(folder.glob("[!._]*.go")) if not path.name.endswith("_test.go")]
    files = {path.name: path.read_bytes() for path in paths}
    return {name: text for name, text in files.items() if not (_TESTER.search(_code(text)) or _is_test(text))}


def _is_test(content: bytes) -> bool:
    return "testing" in _imports(content)


def _code(content: bytes) -> str:
    return _COMMENT.sub("", content.decode(errors="replace"))


def _imports(content: bytes) -> list[str]:
    return [path for block in _IMPORTS.findall(_code(content)) for path in re.findall(r'"([^"]+)"', block)]


def _local(path: str, prefix: str, importer: str, root: Path) -> str | None:
    """Return an imported package's folder within the module, or None if the package is not part of it."""
    if path.startswith("."):
        target = (root / importer / path).resolve()
        return target.relative_to(root).as_posix() if target.is_relative_to(root) else None
    if prefix:
        return path.removeprefix(prefix) if path.startswith(prefix) else None
    return path if path in REPLACED or any((root / path).glob("*.go")) else None


def _redirect(content: bytes, old: str, new: str) -> bytes:
    line = rb'(?m)^(\s*(?:import\s+)?(?:[\w.]+\s+)?)"' + re.escape(old.encode()) + rb'"(?!\s*[,:])'
    return re.sub(line, lambda match: match[1] + f'"{new}"'.encode(), content)


def _module_files(folder: Path, module: str, imports: set[str]) -> dict[str, bytes]:
    """Return a go.mod with the student's language version, which decides whether loops share their variables."""
    path = next((above / "go.mod" for above in folder.parents if (above / "go.mod").is_file()), None)
    text = path.read_text(encoding="utf-8", errors="replace") if path is not None else ""
    stated = re.search(r"^go (\d+\.\d+)", text, re.MULTILINE)
    version = stated[1] if stated else "1.22" if f"{module}/tester1" in imports else "1.21"
    lines = [f"module {module}", f"go {version}"]
    # The tester's own requirements would be downloaded for nothing.
    required = re.findall(r"^(?:require)?\s+(\S+) (v\S+)", text, re.MULTILINE)
    if path is None or not any(f"{each}/".startswith(f"{name}/") for name, _ in required for each in imports):
        return {"go.mod": "\n".join(lines).encode()}
    lines += [f"require {name} {release}" for name, release in required]
    sums = path.with_name("go.sum")
    return {"go.mod": "\n".join(lines).encode(), "go.sum": sums.read_bytes() if sums.is_file() else b""}
