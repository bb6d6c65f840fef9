"""File and console I/O shared by the commands. File errors are reported as bad input."""

from __future__ import annotations

import sys
from pathlib import Path

from raft_core.text import TextError, printable, text_of


class FileError(Exception):
    """A failure to read or write a file, with a message for the user."""


def read_bytes(name: str, limit: int) -> bytes:
    """Read at most `limit + 1` bytes from a file, or from stdin for "-". Raises FileError."""
    if name == "-":
        return sys.stdin.buffer.read(limit + 1)
    try:
        with Path(name).open("rb") as file:
            return file.read(limit + 1)
    except OSError as error:
        raise FileError(f"cannot read {name}: {error.strerror or error}") from None


def read_text(name: str, limit: int) -> str:
    """Read a file, or stdin for "-", and detect its encoding. Raises FileError."""
    content = read_bytes(name, limit)
    if len(content) > limit:
        raise FileError(f"{name}: it has more than {limit:,} bytes, the limit")
    try:
        return text_of(content)
    except TextError as error:
        raise FileError(f"{name}: {error}") from None


def check_writable(*names: str | None) -> None:
    """Raise FileError if an output path is unusable, so that the command fails before doing any work."""
    for name in names:
        if name is not None:
            path = Path(name)
            if path.is_dir():
                raise FileError(f"cannot write {name}: it is a folder")
            if not path.parent.is_dir():
                raise FileError(f"cannot write {name}: there is no folder {path.parent}")


def write_text(name: str, text: str) -> None:
    """Write a UTF-8 text file. Raises FileError."""
    try:
        Path(name).write_text(text, encoding="utf-8", newline="\n")
    except OSError as error:
        raise FileError(f"cannot write {name}: {error.strerror or error}") from None


def tell(says: str) -> None:
    """Print one line, sanitizing control characters because the text may come from an untrusted file."""
    print(printable(says))


def not_started(program: str, error: OSError) -> str:
    """Return the error message for a program that failed to start, with a hint if the path is a directory."""
    if Path(program).is_dir():
        return f"cannot start {program}: it is a folder. Its README says how to build and start the program in it"
    return f"cannot start {program}: {error.strerror or error}"


def print_error(says: str) -> None:
    """Print a one-line error message to stderr."""
    sys.stdout.flush()
    print(printable(says), file=sys.stderr)


def missing_extra(error: ModuleNotFoundError, extra: str) -> str:
    """Return the error message for a package that belongs to an optional extra."""
    return f"this needs the package {error.name}; install it in the checkout with: pip install '.[{extra}]'"
