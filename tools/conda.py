"""Finding or installing the programs for tests that Debian lacks or has in too old a version."""

from __future__ import annotations

import os
import shutil
import subprocess
from typing import Final

from tools.environment import ROOT, is_offline, tell
from tools.packages import attempt

CACHE: Final = ROOT / ".cache"


def find_go() -> str | None:
    """Return a Go that has testing/synctest: the one in ORBITAL_GO, on PATH, or in the checkout's cache."""
    named = os.environ.get("ORBITAL_GO")
    programs = map(shutil.which, [named] if named else ["go", str(CACHE / "go" / "bin" / "go")])
    return next((program for program in programs if program is not None and _has_synctest(program)), None)


def find_geckodriver() -> str | None:
    """Return Firefox's WebDriver, from PATH or the checkout's cache."""
    return shutil.which("geckodriver") or shutil.which(CACHE / "geckodriver" / "bin" / "geckodriver")


def find_actionlint() -> str | None:
    """Return the checker of GitHub workflows, from PATH or the checkout's cache."""
    return shutil.which("actionlint") or shutil.which(CACHE / "actionlint" / "bin" / "actionlint")


def install_missing() -> None:
    """Install Go, geckodriver and actionlint from conda-forge if micromamba exists. Otherwise tests are skipped."""
    if is_offline() or shutil.which("micromamba") is None:
        return
    if "ORBITAL_GO" not in os.environ and find_go() is None:
        _install("go", "go-nocgo>=1.25,<1.27")
    if find_geckodriver() is None:
        _install("geckodriver", "geckodriver")
    if find_actionlint() is None:
        _install("actionlint", "actionlint")


def _install(name: str, package: str) -> None:
    tell(f"installing {name} from conda-forge into .cache/{name}")
    attempt("micromamba", "create", "-y", "-q", "-p", CACHE / name, "-c", "conda-forge", package)


def _has_synctest(program: str) -> bool:
    # Go 1.24 has the package only as an experiment, which `go list` reports as an error.
    return subprocess.run([program, "list", "testing/synctest"], capture_output=True, check=False).returncode == 0
