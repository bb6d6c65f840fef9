"""Command lines as the user's shell writes them: a POSIX shell, or cmd and PowerShell on Windows."""

from __future__ import annotations

import glob
import os
import re
import shlex
import sys
from collections.abc import Iterable
from typing import Final

IS_WINDOWS: Final = sys.platform == "win32"
PROGRAM: Final = "orbital-raft"


def quote(word: str) -> str:
    """Quote an argument if necessary. Windows has no way to protect `%NAME%` and `$name` in both of its shells."""
    if not IS_WINDOWS:
        return shlex.quote(word)
    if re.fullmatch(r"[\w+=:./\\~-]+", word):
        return word
    # Backslashes are special only before a quotation mark.
    escaped = re.sub(r'(\\+)(?="|$)', r"\1\1", word).replace('"', '""')
    return f'"{escaped}"'


def quote_program(path: str) -> str:
    """Quote the absolute path that begins a command. PowerShell takes a leading quotation mark for a mere string."""
    return "\\".join(part and quote(part) for part in path.split("\\")) if IS_WINDOWS else quote(path)


def find_program() -> str:
    """Return the command that starts this installation. After `make run`, it is not on the PATH."""
    # Imported here, because the static site loads this module and needs neither.
    import shutil
    import sysconfig

    own = shutil.which(PROGRAM, path=sysconfig.get_path("scripts"))
    return PROGRAM if own is None or own == shutil.which(PROGRAM) else quote_program(own)


def join(words: Iterable[str]) -> str:
    """Return a command line that the user can paste."""
    return " ".join(map(quote, words))


def split(line: str) -> tuple[str, ...]:
    """Split a command line, keeping the backslashes of Windows paths. Raises ValueError if a quotation is open."""
    words = shlex.shlex(line, posix=True)
    words.whitespace_split, words.commenters = True, ""
    if IS_WINDOWS:
        words.escape = ""
    return tuple(words)


def expand(pattern: str) -> list[str]:
    """Return the paths that match a pattern, or else the pattern. The shells of Windows leave this to the program."""
    if not IS_WINDOWS or os.path.lexists(pattern):
        return [pattern]
    # Only * and ? are wildcards there.
    return sorted(glob.glob(pattern.replace("[", "[[]"))) or [pattern]  # noqa: PTH207 - it may be absolute


def has_screen() -> bool:
    """Return whether a graphical desktop is available."""
    if sys.platform in ("win32", "darwin"):
        return True
    return bool(os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"))
