"""Finding the programs that tests start, and installing them from the distribution where that is possible."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from tools.environment import is_offline, tell

TIMEOUT_SECONDS: Final = 600
PROGRAMS: Final[Mapping[str, str]] = {
    "pg_ctl": "postgresql",
    "nginx": "nginx-light",
    "etcd": "etcd-server",
    "prometheus": "prometheus",
    "curl": "curl",
    "go": "golang-go",
    "firefox-esr": "firefox-esr",
    "WebKitWebDriver": "webkit2gtk-driver",
    "Xvfb": "xvfb",
    "buildah": "buildah",
    "debootstrap": "debootstrap",
}
"""The Debian package of each program that only `make test-all` needs."""
CHINESE_FONT: Final = Path("/usr/share/fonts/truetype/wqy/wqy-microhei.ttc")
"""Without such a font, browser tests would measure Chinese text as narrow boxes."""
ETCD_LIBRARY: Final = Path("/usr/share/gocode/src/go.etcd.io/etcd/raft")
FILES: Final[Mapping[Path, str]] = {CHINESE_FONT: "fonts-wqy-microhei", ETCD_LIBRARY: "golang-etcd-server-dev"}


def find_program(name: str) -> Path | None:
    """Return the path of a program. Distributions often keep servers outside a user's PATH."""
    folders = [*sorted(Path("/usr/lib/postgresql").glob("*/bin"), reverse=True), "/usr/sbin"]
    found = shutil.which(name, path=os.pathsep.join([os.environ.get("PATH", ""), *map(str, folders)]))
    return Path(found).resolve() if found is not None else None


def missing() -> list[str]:
    """Return the packages of the programs and files that are not installed."""
    others = [package for path, package in FILES.items() if may_install() and not path.exists()]
    return [package for program, package in PROGRAMS.items() if find_program(program) is None] + others


def may_install() -> bool:
    """Return whether this user can and may install Debian packages."""
    return not is_offline() and sys.platform == "linux" and os.geteuid() == 0 and shutil.which("apt-get") is not None


def install(*packages: str) -> None:
    """Name Debian packages and then install them, if that is possible. A failure is only printed."""
    if not packages:
        return
    if not may_install():
        tell(f"the tests that need these Debian packages will be skipped: {' '.join(packages)}")
        return
    tell(f"installing these system packages with apt-get (ORBITAL_OFFLINE=1 prevents it): {' '.join(packages)}")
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
