"""Compiling a solution together with the adapter, and caching the result."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from app.checking.own_raft import earlier_failures
from app.checking.own_raft.mit.errors import LabBuildError
from app.checking.own_raft.mit.solution import Solution
from app.checking.own_raft.mit.toolchain import MIN_VERSION, GoInstallation
from app.common.data import data_folder

MAX_CACHED: Final = 10
PROBE_SECONDS: Final = 30
NO_DEBUG_DATA: Final = ("-gcflags=all=-dwarf=false", "-ldflags=-s -w")
"""The options that shorten a build by leaving out the data for debuggers. Stack traces do not need it."""
MAIN: Final = """package main

import (
	"orbital/adapter"
	raft "{package}"
)

func main() {{ adapter.Main(raft.Make) }}
"""
RESULTS: Final = {"voteGranted": "whether a vote was granted", "success": "whether AppendEntries succeeded"}
REPLACED: Final = "Replaced: labrpc, labgob and the persister. Your changes to those files don't apply here."
LIMITS: Final = (
    "Not seen: wrong timeouts and most wrong election timer resets, data races, deadlocks with the service, "
    "and a persist() that comes too late. Keep running `go test -race`."
)


@dataclass(slots=True, frozen=True)
class Build:
    """A compiled solution. `layout` says where the adapter found its state (own_raft/mit/adapter/layout.go)."""

    command: tuple[str, ...]
    source: Path
    layout: Mapping[str, Any]

    @property
    def readable_command(self) -> tuple[str, ...]:
        """The command with which the adapter adds the fields of each RPC as text, which only a replay needs."""
        return (*self.command, "readable")

    def summary(self) -> list[str]:
        """Return the lines that say what the tests can and cannot see of this solution."""
        layout = self.layout
        has_log = bool(layout.get("Log"))
        paths = {
            "role": layout.get("Role"),
            "vote": layout.get("Vote"),
            "log": layout.get("Log"),
            "commit index": has_log and layout["Commit"]["Path"],
        }
        found = [f"{name} from rf.{path}" for name, path in paths.items() if path]
        lines = [f"Testing {self.source}", f"Read: {', '.join(['term and leader from GetState', *found])}."]
        if missing := [name for name, path in paths.items() if not path]:
            lines.append(f"Not found in a trial run, so the checks that need it are skipped: {', '.join(missing)}.")
        results = layout.get("Results") or {}
        if unread := [words for name, words in RESULTS.items() if name not in results]:
            lines.append(f"Not found in a trial run, so replies are not checked for it: {', '.join(unread)}.")
        if not layout.get("HasSnapshots"):
            lines.append("Snapshots aren't tested, because Snapshot() didn't take one in a trial run.")
        if unexported := layout.get("Unexported"):
            lines.append(f"Warning: RPCs do not send fields with lower-case names: {', '.join(unexported)}.")
        return [*lines, REPLACED, LIMITS, ""]


def build(folder: Path, on_compile: Callable[[str], None] = lambda _: None) -> Build:
    """Compile the solution in a folder unless it is cached. Raises `LabBuildError`."""
    if os.name == "nt":
        raise LabBuildError("the adapter for 6.5840 needs Linux or macOS; on Windows, use WSL")
    try:
        return _build(folder, on_compile)
    except OSError as error:
        raise LabBuildError(f"cannot build {folder}: {error}") from None


def _build(folder: Path, on_compile: Callable[[str], None]) -> Build:
    solution = Solution.read(folder)
    go = GoInstallation.find()
    files = _workspace(solution, go)
    digest = sha256(repr((go.version, sorted(files.items()))).encode()).hexdigest()[:16]
    cached = earlier_failures.cache_folder().absolute() / "mit" / digest
    program, layout = cached / "raft", cached / "layout.json"
    if not (program.is_file() and layout.is_file()):
        on_compile(f"Building with {go.version}. The first build takes a minute or two, and later ones a few seconds.")
        cached.mkdir(parents=True, exist_ok=True)
        # The results are moved into place, because another run may build or use the same solution.
        with TemporaryDirectory(dir=cached) as temporary:
            built = _compile(files, go, solution, Path(temporary))
            built.with_name(layout.name).write_bytes(_probe(built))
            built.replace(program)
            built.with_name(layout.name).replace(layout)
    cached.touch()
    _prune(cached.parent)
    return Build((str(program), str(layout)), solution.folder, json.loads(layout.read_bytes()))


def _workspace(solution: Solution, go: GoInstallation) -> dict[str, bytes]:
    """Return the files of a Go workspace with two modules: the adapter, and the solution in `lab`."""
    ours = data_folder("own_raft") / "mit"
    package, version = solution.folder.name, "go {}.{}\n".format(*MIN_VERSION)
    texts = {f"_runtime/{name}": text for name, text in go.patched_runtime().items()} | {
        "go.work": f"{version}use .\nuse ./lab\n",
        "go.mod": f"module orbital\n{version}",
        "main.go": MAIN.format(package=f"{solution.module}/{package}"),
    }
    folders = {"adapter": "adapter", "runtime": "_runtime"}
    folders |= {f"course/{name}": f"lab/{name}" for name in ("labrpc", "labgob", "tester1")}
    if not any(path.startswith("raftapi/") for path in solution.files):
        folders["course/raftapi"] = "lab/raftapi"
    files = {f"{to}/{path.name}": path.read_bytes() for at, to in folders.items() for path in (ours / at).glob("*.go")}
    if f"{solution.module}/tester1" not in solution.imports:
        persister = files["lab/tester1/persister.go"].replace(b"package tester", b"package raft")
        files[f"lab/{package}/course_persister.go"] = persister
    files |= {path: text.encode() for path, text in texts.items()}
    return files | {f"lab/{path}": content for path, content in solution.files.items()}


def _compile(files: Mapping[str, bytes], go: GoInstallation, solution: Solution, folder: Path) -> Path:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    overlay = {str(go.root / "src" / "runtime" / path.name): str(path) for path in (folder / "_runtime").iterdir()}
    (folder / "overlay.json").write_text(json.dumps({"Replace": overlay}), encoding="utf-8")
    result = go.run("build", "-trimpath", *NO_DEBUG_DATA, "-overlay=overlay.json", "-o=raft", ".", folder=folder)
    if result.returncode != 0:
        errors = re.sub(r"(?m)^(\s*)(\./)?lab/", lambda match: f"{match[1]}{solution.folder.parent}/", result.stderr)
        raise LabBuildError(f"{solution.folder} does not compile:\n{errors.rstrip()}")
    return folder / "raft"


def _probe(program: Path) -> bytes:
    """Return the last layout that the trial run printed. If it crashes or hangs, the stages will show why."""
    try:
        output = subprocess.run(  # noqa: S603 - the program that the user asked to test
            (program, "probe"), stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, timeout=PROBE_SECONDS, check=False
        ).stdout
    except subprocess.TimeoutExpired as expired:
        output = expired.stdout or b""
    return next((line for line in reversed(output.splitlines()) if line.startswith(b'{"Term"')), b"{}")


def _prune(cache: Path) -> None:
    """Remove all but the builds that were used last."""
    with suppress(OSError):
        for old in sorted(cache.iterdir(), key=lambda path: path.stat().st_mtime)[:-MAX_CACHED]:
            shutil.rmtree(old)
