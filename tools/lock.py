"""The lock files, which pin every archive by hash for all platforms and supported Python versions.

They contain no index URLs, which are left to the installer's configuration.
"""

from __future__ import annotations

import tempfile
import tomllib
from itertools import product
from pathlib import Path
from typing import Final

from tools.environment import LOCKS, ROOT, Environment, certificates, executable, pinned, runs, stop

PYTHON: Final = (ROOT / ".python-version").read_text(encoding="utf-8").strip()
OPTIONS: Final = (
    *("--universal", "--python-version", PYTHON, "--generate-hashes"),
    *("--no-annotate", "--custom-compile-command", "make lock", "--quiet"),
)
PLATFORMS: Final = (
    *("x86_64-manylinux_2_28", "aarch64-manylinux_2_28", "x86_64-pc-windows-msvc"),
    *("x86_64-apple-darwin", "aarch64-apple-darwin"),
)
WITHOUT_WHEEL: Final = "pysyncobj"
"""This is published only as source, but is pure Python."""

SITE_LOCKS: Final = {
    "app/site/build/deno-program.lock": ("deno",),
    "app/site/build/wheels.lock": (
        *("annotated-doc", "annotated-types", "anyio", "fastapi", "idna", "jinja2", "markdown-it-py", "markupsafe"),
        *("mdurl", "opentelemetry-api", "pydantic", "pydantic-core", "pyyaml", "starlette"),
        *("typing-extensions", "typing-inspection"),
    ),
}
"""The packages that the build of the static site downloads. Its lock files are in the wheel, unlike the others."""


def write(environment: Environment, *, upgrade: bool) -> None:
    """Write and check the lock files. Keep versions unless `upgrade` is set or pyproject.toml requires others."""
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
            if not runs([uv, "pip", "compile", *sources, *more[wanted], *OPTIONS, *chosen], **certificates()):
                stop(f"{file} could not be written")
    for file, text in site_locks().items():
        (ROOT / file).write_text(text, encoding="utf-8", newline="\n")
    for file, platform in product(LOCKS.values(), PLATFORMS):
        if not has_wheels(environment, ROOT / file, platform, PYTHON):
            stop(f"{file} lacks a wheel for Python {PYTHON} on {platform}; hold the package back there with a marker")


def has_wheels(environment: Environment, lock: Path, platform: str, python: str) -> bool:
    """Return whether a lock file installs on a platform without a compiler. If not, uv prints the reason."""
    wheels = ("--only-binary", ":all:", "--no-binary", WITHOUT_WHEEL)
    target = ("--python", environment.python, "--python-platform", platform, "--python-version", python)
    with tempfile.TemporaryDirectory() as empty:
        install = (executable(environment.venv, "uv"), "pip", "install", "--quiet", "--dry-run", "--target", empty)
        return runs([*install, *wheels, *target, "--requirement", lock], **certificates())


def site_locks() -> dict[str, str]:
    """Return the content of the static site's lock files, which have the versions of the development environment."""
    lock = (ROOT / LOCKS["development"]).read_text(encoding="utf-8")
    header = "# Written by `make lock`.\n"
    return {file: header + "".join(pinned(name, lock) for name in names) for file, names in SITE_LOCKS.items()}
