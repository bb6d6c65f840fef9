"""The projects that `orbital-raft new` creates, in any release: how each is recognized, built and started."""

from __future__ import annotations

import os
import re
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
_BINARY: Final = "my-raft.exe" if sys.platform == "win32" else "my-raft"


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
        ("javac", "-d", "build", "-sourcepath", ".", "Main.java"),
        ("java", "-XX:TieredStopAtLevel=1", "-cp", "build", "Main"),
    ),
    "rust": Language(
        ("Cargo.toml", "src/protocol*"),
        ("cargo", "build", "--release", "--quiet", "--target-dir", "target"),
        ("target/release/my-raft",),
    ),
}


class BuildError(Exception):
    """A project does not compile. The message is the compiler's output."""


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

    @property
    def command(self) -> tuple[str, ...]:
        """The command that starts the built program from the project's folder."""
        if self.language == "rust":
            manifest = (self.folder / "Cargo.toml").read_text(encoding="utf-8", errors="replace")
            if names := re.findall(r'^name\s*=\s*"(.+?)"', manifest.partition("[lib]")[0], re.MULTILINE):
                return (f"target/release/{names[-1]}",)
        return LANGUAGES[self.language].run

    def build(self) -> None:
        """Build the program. Raises BuildError, or OSError if there is no compiler."""
        if command := LANGUAGES[self.language].build:
            done = subprocess.run(
                [find_program(command[0]) or command[0], *command[1:]],
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                check=False,
            )
            if done.returncode:
                raise BuildError(done.stdout.decode(errors="replace"))

    def list_sources(self) -> list[Path]:
        """Return the files that the program is made from."""
        paths = []
        for folder, folders, names in os.walk(self.folder):
            folders[:] = [name for name in folders if name not in OTHER_FOLDERS and not name.startswith(".")]
            wanted = [name for name in names if name.endswith(SOURCE_SUFFIXES) or name in BUILD_FILES]
            paths += [Path(folder, name) for name in wanted if not name.startswith(".")]
        return sorted(paths)
