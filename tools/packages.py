"""Finding the programs that tests start, and installing them from the distribution where that is possible."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from tools.environment import tell

TIMEOUT_SECONDS: Final = 600
SERVERS: Final[Mapping[str, str]] = {"pg_ctl": "postgresql", "nginx": "nginx-light", "etcd": "etcd-server"}
"""The Debian package of each server program."""


def find_program(name: str) -> Path | None:
    """Return the path of a server program, which distributions often keep outside a user's PATH."""
    folders = [*sorted(Path("/usr/lib/postgresql").glob("*/bin"), reverse=True), "/usr/sbin"]
    found = shutil.which(name, path=os.pathsep.join([os.environ.get("PATH", ""), *map(str, folders)]))
    return Path(found).resolve() if found is not None else None


def need_servers() -> None:
    """Install the missing server programs if possible. Otherwise their tests are skipped, and the summary says so."""
    missing = [package for program, package in SERVERS.items() if find_program(program) is None]
    if missing and may_install() and "ORBITAL_OFFLINE" not in os.environ:
        tell(f"installing the distribution's {' and '.join(missing)} for the tests")
        install(*missing)


def may_install() -> bool:
    """Return whether this user can install Debian packages."""
    return sys.platform == "linux" and os.geteuid() == 0 and shutil.which("apt-get") is not None


def install(*packages: str) -> None:
    """Install Debian packages. A failure is only printed."""
    apt = ("apt-get", "-qq", "-o", "DPkg::Lock::Timeout=300")
    if attempt(*apt, "update"):
        attempt(*apt, "install", "-y", "--no-install-recommends", *packages)


def attempt(*command: str | Path) -> bool:
    """Run a command and return whether it succeeded. On failure, print the end of its output."""
    # Tests start their own servers, so ask the packages not to start a system service.
    variables = {**os.environ, "DEBIAN_FRONTEND": "noninteractive", "RUNLEVEL": "1", "SYSTEMD_OFFLINE": "1"}
    try:
        ended = subprocess.run(
            command,
            check=False,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            env=variables,
            timeout=TIMEOUT_SECONDS,
        )
    except subprocess.TimeoutExpired:
        tell(f"that took longer than {TIMEOUT_SECONDS} s")
        return False
    if ended.returncode != 0:
        for line in ended.stdout.splitlines()[-3:]:
            tell(f"  {line}")
    return ended.returncode == 0
