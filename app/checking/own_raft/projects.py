"""The projects that `orbital-raft new` creates, in any release: how each is recognized, built and started."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Final, NamedTuple

from app.checking.own_raft.system import find_program

SOURCE_SUFFIXES: Final = (".py", ".go", ".rs", ".java", ".cpp", ".cc", ".hpp", ".h")
BUILD_FILES: Final = ("Makefile", "Cargo.toml", "go.mod")
OTHER_FOLDERS: Final = ("build", "target", "vendor", "venv", "__pycache__")
MAX_DEPTH: Final = 2
"""The depth of a starter's deepest folder. Looking further up could find, and run, somebody else's project."""
CARGO_METADATA: Final = ("cargo", "metadata", "--no-deps", "--format-version", "1")
_BINARY: Final = "my-raft.exe" if sys.platform == "win32" else "my-raft"
_QUICK_JVM: Final = "-XX:TieredStopAtLevel=1"
"""Turns off the optimizing compiler, which costs a short-lived process more time than it saves."""


class Language(NamedTuple):
    """The patterns of the files that every release's starter has, and the commands that build and start it."""

    markers: tuple[str, ...]
    build: tuple[str, ...]
    run: tuple[str, ...]


LANGUAGES: Final = {
    "python": Language(("my_raft.py",), (), ("python3", "my_raft.py")),
    "cpp": Language(("Makefile", "main.cpp", "protocol*"), ("make", "--silent"), ("./my-raft",)),
    "go": Language(("go.mod", "protocol.go"), ("go", "build", "-o", _BINARY), ("./my-raft",)),
    "java": Language(
        ("Main.java",),
        # With a class path that doesn't exist, javac can't take an earlier class file in place of a source.
        ("javac", f"-J{_QUICK_JVM}", "-d", "build", "-cp", "no-classes", "-sourcepath", ".", "Main.java"),
        ("java", _QUICK_JVM, "-cp", "build", "Main"),
    ),
    "rust": Language(
        ("Cargo.toml", "src/protocol*"),
        ("cargo", "build", "--release", "--quiet", "--target-dir", "target"),
        (),  # Cargo is asked for the program's name.
    ),
}


class BuildError(Exception):
    """A project does not compile. The message is the build tool's output, or says what is missing."""


def find_cargo_binary(folder: Path, metadata: bytes) -> str:
    """Return the name of a Rust project's program, given the output of `CARGO_METADATA`. Raises BuildError.

    It is the binary that `cargo run` would start, or else the one that is named after the package or the starter.
    """
    packages = json.loads(metadata)["packages"]
    own = [each for each in packages if folder.samefile(Path(each["manifest_path"]).parent)]
    # A workspace need not have a package of its own.
    targets = [target for each in own or packages for target in each["targets"]]
    names: list[str] = [target["name"] for target in targets if "bin" in target["kind"]]
    if len(names) == 1:
        return names[0]
    preferred: list[str] = [each.get("default_run") or each["name"] for each in own]
    for name in (*preferred, "my-raft"):
        if name in names:
            return name
    raise BuildError("error: Cargo.toml doesn't say which binary is your Raft. Set default-run in [package].")


@dataclass(slots=True, frozen=True)
class StudentProject:
    """A folder that has grown from a starter."""

    folder: Path
    language: str

    @classmethod
    def at(cls, folder: Path) -> StudentProject | None:
        """Return the project in exactly this folder, if there is one."""
        for name, language in LANGUAGES.items():
            if all(any(folder.glob(marker)) for marker in language.markers):
                return cls(folder, name)
        return None

    @classmethod
    def around(cls, folder: Path) -> StudentProject | None:
        """Return the project that a folder belongs to, if there is one."""
        folder = folder.absolute()
        return next(filter(None, map(cls.at, [folder, *folder.parents][: MAX_DEPTH + 1])), None)

    def find_command(self) -> tuple[str, ...]:
        """Return the command that starts the built program from the project's folder. Raises as `build` does."""
        if command := LANGUAGES[self.language].run:
            return command
        return (f"target/release/{find_cargo_binary(self.folder, self._run(CARGO_METADATA, subprocess.PIPE))}",)

    def build(self) -> None:
        """Build the program. Raises BuildError, or OSError if there is no compiler."""
        if command := LANGUAGES[self.language].build:
            self._run(command, stderr=subprocess.STDOUT)

    def _run(self, command: tuple[str, ...], stderr: int) -> bytes:
        done = subprocess.run(
            [find_program(command[0]) or command[0], *command[1:]],
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=stderr,
            check=False,
        )
        if done.returncode:
            raise BuildError((done.stderr or done.stdout).decode(errors="replace"))
        return done.stdout

    def list_sources(self) -> list[Path]:
        """Return the files that the program is made from."""
        paths = []
        for folder, folders, names in os.walk(self.folder):
            folders[:] = [name for name in folders if name not in OTHER_FOLDERS and not name.startswith(".")]
            wanted = [name for name in names if name.endswith(SOURCE_SUFFIXES) or name in BUILD_FILES]
            paths += [Path(folder, name) for name in wanted if not name.startswith(".")]
        return sorted(paths)
