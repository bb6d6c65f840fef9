"""A Windows build of Python under Wine, in `.cache/wine`."""

from __future__ import annotations

import os
import platform
import shutil
import subprocess
from pathlib import Path
from typing import Final

from tools import packages
from tools.conda import CACHE
from tools.environment import is_offline, tell

FOLDER: Final = CACHE / "wine"
PYTHON: Final = FOLDER / "python" / "python.exe"
PREFIX: Final = FOLDER / "prefix"
LINKER: Final = "x86_64-w64-mingw32-ld"
PACKAGES: Final = ("wine", "wine64", "binutils-mingw-w64-x86-64")
RANDOM_LIBRARY: Final = "LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n"
"""Wine 8 lacks this function, which every program in Rust imports."""
SITE_CUSTOMIZE: Final = 'import _winapi, sys\ndel _winapi.CopyFile2\nsys.modules["_wmi"] = None\n'
"""Wine 8 also lacks CopyFile2 and a part of WMI. Python has a fallback for each."""


def variables() -> dict[str, str]:
    """Return the environment of a program under Wine, without the host's settings for Python."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "XDG_"))}
    return inherited | {
        "LC_ALL": "C.UTF-8",
        "WINEDEBUG": "-all",
        # With the mount manager, each `stat` takes ten times as long.
        "WINEDLLOVERRIDES": "mountmgr.sys,mscoree,mshtml,winedbg.exe,winemenubuilder.exe=",
        "WINEPATH": f"Z:{PYTHON.parent};Z:{PYTHON.parent}/Library/bin".replace("/", "\\"),
        "WINEPREFIX": str(PREFIX),
    }


def prepare() -> bool:
    """Install Wine and Python if they are missing, and return whether they are ready."""
    if platform.machine() != "x86_64" or platform.system() != "Linux" or is_offline():
        return False
    if not (shutil.which("wine") and shutil.which(LINKER)):
        packages.install(*PACKAGES)
    if not all(map(shutil.which, ("wine", LINKER, "micromamba", "git"))):
        return False
    customization = PYTHON.parent / "Lib" / "sitecustomize.py"
    # This is written last, so an interrupted set-up starts again.
    if not customization.exists():
        tell("installing Python for Windows from conda-forge into .cache/wine")
        shutil.rmtree(FOLDER, ignore_errors=True)
        FOLDER.mkdir(parents=True)
        channel = ("--platform", "win-64", "-c", "conda-forge")
        _run("micromamba", "create", "-y", "-q", "-p", PYTHON.parent, *channel, "python=3.14")
        _run("wine", "winecfg", "-v", "win10")
        _add_random_library()
        customization.write_text(SITE_CUSTOMIZE, encoding="utf-8")
    return True


def shut_down() -> None:
    """End the programs that run in this installation of Wine."""
    subprocess.run(["wineserver", "--kill"], env=variables(), check=False)


def _add_random_library() -> None:
    library = PREFIX / "drive_c" / "windows" / "system32" / "bcryptprimitives.dll"
    if not library.exists():
        (FOLDER / "random.def").write_text(RANDOM_LIBRARY, encoding="utf-8")
        _run("x86_64-w64-mingw32-as", "-o", "empty.o")
        _run(LINKER, "--shared", "-e", "0", "-o", library, "empty.o", "random.def")


def _run(*command: str | Path) -> None:
    subprocess.run(command, cwd=FOLDER, env=variables(), stdin=subprocess.DEVNULL, check=True)
