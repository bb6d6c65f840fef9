"""The lock files, which pin every archive by hash for all platforms and supported Python versions.

They contain no index URLs, which are left to the installer's configuration.
"""

from __future__ import annotations

import tempfile
import tomllib
from pathlib import Path
from typing import Final

from tools.environment import LOCKS, ROOT, Environment, executable, runs, stop

OPTIONS: Final = (
    *("--universal", "--python-version", "3.11", "--generate-hashes"),
    *("--no-annotate", "--custom-compile-command", "make lock", "--quiet"),
)


def write(environment: Environment, *, upgrade: bool) -> None:
    """Write both lock files. Keep pinned versions unless `upgrade` is set or pyproject.toml requires others."""
    backend = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["build-system"]["requires"]
    chosen = ("--upgrade",) if upgrade else ()
    more = {"runtime": (), "development": ("--all-extras", "--constraint", LOCKS["runtime"])}
    with tempfile.TemporaryDirectory() as folder:
        # `make` installs without build isolation, so the build backend is pinned too.
        build = Path(folder) / "build.in"
        build.write_text("\n".join(backend), encoding="utf-8")
        for wanted, file in LOCKS.items():
            sources = ("pyproject.toml", build, "--output-file", file)
            uv = executable(environment.venv, "uv")
            if not runs([uv, "pip", "compile", *sources, *more[wanted], *OPTIONS, *chosen]):
                stop(f"{file} could not be written")
