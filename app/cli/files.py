"""File and console I/O shared by the commands. File errors are reported as bad input."""

from __future__ import annotations

import argparse
import errno
import os
import stat
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, TextIO

from app.common import shell
from raft_core.text import TextError, printable, text_of


class FileError(Exception):
    """A failure to read or write a file, with a message for the user."""


class ExpandPatterns(argparse.Action):
    """The action for a list of paths, which may have patterns that the shell has not expanded."""

    def __call__(
        self,
        parser: argparse.ArgumentParser,
        namespace: argparse.Namespace,
        values: Sequence[Any] | None,
        option_string: str | None = None,
    ) -> None:
        paths = [type(value)(path) for value in values or () for path in shell.expand(str(value))]
        setattr(namespace, self.dest, paths)


def configure_output() -> None:
    """Make redirected output the same bytes as a file from `write_text`, whatever the system's encoding is."""
    for stream in (sys.stdout, sys.stderr):
        if hasattr(stream, "reconfigure"):
            if not stream.isatty():
                stream.reconfigure(encoding="utf-8", newline="\n")
            # Escape characters such as ≥ instead of failing if the terminal cannot encode them.
            stream.reconfigure(errors="backslashreplace")


def is_closed_pipe(error: Exception, stream: TextIO) -> bool:
    """Return whether an error means that the reader of a stream, such as `head`, has exited."""
    # Windows reports that as an invalid argument.
    if shell.IS_WINDOWS and isinstance(error, OSError) and error.errno == errno.EINVAL and error.filename is None:
        return getattr(error, "winerror", None) is None and stat.S_ISFIFO(os.fstat(stream.fileno()).st_mode)
    return isinstance(error, BrokenPipeError)


class PipeOutput:
    """A standard stream that discards its output once the reader, such as `head`, has exited.

    The command then runs to its end, so its exit code and its files don't depend on who reads it.
    """

    def __init__(self, stream: TextIO) -> None:
        self.is_discarding = False
        self._stream = stream

    def __getattr__(self, name: str) -> object:
        return getattr(self._stream, name)

    def write(self, text: str) -> int:
        """Write a text, and return its length."""
        with self._discarding_if_closed():
            self._stream.write(text)
        return len(text)

    def flush(self) -> None:
        """Flush the stream."""
        with self._discarding_if_closed():
            self._stream.flush()

    @contextmanager
    def _discarding_if_closed(self) -> Iterator[None]:
        try:
            yield
        except OSError as error:
            if not is_closed_pipe(error, self._stream):
                raise
            self.is_discarding = True
            with Path(os.devnull).open("wb") as nowhere:
                os.dup2(nowhere.fileno(), self._stream.fileno())


def is_output_closed() -> bool:
    """Return whether a write to stdout has found that its reader has exited."""
    return isinstance(sys.stdout, PipeOutput) and sys.stdout.is_discarding


def read_bytes(name: str, limit: int) -> bytes:
    """Read at most `limit + 1` bytes from a file, or from stdin for "-". Raises FileError."""
    if name == "-":
        return sys.stdin.buffer.read(limit + 1)
    try:
        with Path(name).open("rb") as file:
            return file.read(limit + 1)
    except OSError as error:
        raise FileError(f"cannot read {name}: {error.strerror or error}") from None


def read_whole(name: str, limit: int) -> bytes:
    """Read a file, or stdin for "-". Raises FileError, also if it has more than `limit` bytes."""
    content = read_bytes(name, limit)
    if len(content) > limit:
        raise FileError(f"{name}: it has more than {limit:,} bytes, the limit")
    return content


def read_text(name: str, limit: int) -> str:
    """Read a file, or stdin for "-", and detect its encoding. Raises FileError."""
    try:
        return text_of(read_whole(name, limit))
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
    command = shell.join(["pip", "install", f".[{extra}]"])
    return f"this needs the package {error.name}; install it in the checkout with: {command}"
