"""Finding or installing a recent Go for the tests of the 6.5840 adapter. The distribution's is often too old."""

from __future__ import annotations

import os
import shutil
import subprocess
from typing import Final

from tools.environment import ROOT, tell
from tools.packages import attempt

PREFIX: Final = ROOT / ".cache" / "go"


def find() -> str | None:
    """Return a Go that has testing/synctest: the one in ORBITAL_GO, on PATH, or in the checkout's cache."""
    named = os.environ.get("ORBITAL_GO")
    programs = map(shutil.which, [named] if named else ["go", str(PREFIX / "bin" / "go")])
    return next((program for program in programs if program is not None and _has_synctest(program)), None)


def need() -> None:
    """Install Go from conda-forge if none is recent and micromamba exists. Otherwise its tests are skipped."""
    if {"ORBITAL_GO", "ORBITAL_OFFLINE"} & os.environ.keys() or shutil.which("micromamba") is None or find():
        return
    tell("installing Go from conda-forge into .cache/go for the tests")
    attempt("micromamba", "create", "-y", "-q", "-p", PREFIX, "-c", "conda-forge", "go-nocgo>=1.25,<1.27")


def _has_synctest(program: str) -> bool:
    # Go 1.24 has the package only as an experiment, which `go list` reports as an error.
    return subprocess.run([program, "list", "testing/synctest"], capture_output=True, check=False).returncode == 0
