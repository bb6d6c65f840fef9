"""`make check`: lint, format, types and layers for Python, and lint, format, types and tests for JavaScript.

The test suite also runs each check as a test, so that pytest's summary covers everything.
"""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Mapping
from typing import Final

from tools.environment import ROOT, Environment, executable

# Keep deno offline, with its cache inside the checkout.
OFFLINE: Final = ("--no-remote", "--no-npm", "--no-lock")
DENO: Final[Mapping[str, str]] = {
    "DENO_DIR": str(ROOT / ".cache" / "deno"),
    "DENO_NO_UPDATE_CHECK": "1",
    "NO_COLOR": "1",
}
JAVASCRIPT: Final = ("static/js", "tests/js")

CHECKS: Final[Mapping[str, tuple[str, ...]]] = {
    "lint": ("ruff", "check", "."),
    "format": ("ruff", "format", "--check", "."),
    "types": ("mypy",),
    "layers": ("lint-imports",),
    "frame types": ("python", "-m", "tools.frame_types", "--check"),
    "manual": ("python", "-m", "tools.manual", "--check"),
    "javascript lint": ("deno", "lint", *JAVASCRIPT),
    "javascript format": ("deno", "fmt", "--check"),
    "javascript types": ("deno", "check", *OFFLINE, *JAVASCRIPT),
    "javascript bundles": ("python", "-m", "tools.bundles"),
    "javascript tests": ("deno", "test", "--no-check", "--allow-read", *OFFLINE, "tests/js"),
}


def check(name: str, environment: Environment) -> subprocess.CompletedProcess[str]:
    """Run one check in the checkout, and return its exit code and output."""
    program, *arguments = CHECKS[name]
    return subprocess.run(
        [executable(environment.venv, program), *arguments],
        check=False,
        cwd=ROOT,
        env={**os.environ, **DENO},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
    )


def run_all(environment: Environment) -> int:
    """Run every check, print the output of those that fail, and return their number."""
    failed = 0
    for name in CHECKS:
        result = check(name, environment)
        print(f"{'ok    ' if result.returncode == 0 else 'FAILED'}  {name}", flush=True)
        if result.returncode != 0:
            failed += 1
            sys.stdout.write(result.stdout)
    return failed
