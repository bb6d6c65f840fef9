"""The progress displays of long commands."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Iterable
from typing import Final, Self

WIDTH: Final = 30


class ProgressBar:
    """A line on stderr that is redrawn in place, if stderr is a terminal."""

    def __init__(self, unit: str) -> None:
        self._unit = unit
        self._is_drawn = False

    def update(self, done: int, total: int, note: str = "") -> None:
        """Redraw the bar."""
        if sys.stderr.isatty():
            bar = "#" * (WIDTH * done // max(1, total))
            line = f"[{bar:.<{WIDTH}}] {done:,} of {total:,} {self._unit} {note}".rstrip()
            print(f"\r{line}", end="", file=sys.stderr, flush=True)
            self._is_drawn = True

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        """End the line, so that a report or an error starts on its own."""
        if self._is_drawn:
            print(file=sys.stderr)


class ProgressLine:
    """A line on stderr that updates on a terminal. Elsewhere, each update is a new line, unless it `is_quiet`."""

    def __init__(self, *, is_quiet: bool = False) -> None:
        self._rewrites = sys.stderr.isatty()
        self._is_quiet = is_quiet
        self._width = 0

    def show(self, says: str) -> None:
        """Replace the line."""
        self.clear()
        if self._rewrites:
            # A line that has wrapped cannot be erased.
            says = says[: shutil.get_terminal_size().columns - 1]
            self._width = len(says)
            print(says, end="", file=sys.stderr, flush=True)
        elif not self._is_quiet:
            print(says, file=sys.stderr, flush=True)

    def clear(self) -> None:
        """Erase the line with spaces, because the older console of Windows prints escape sequences."""
        if self._width:
            print(f"\r{' ' * self._width}\r", end="", file=sys.stderr, flush=True)
            self._width = 0

    def print(self, lines: Iterable[str]) -> None:
        """Erase the line, and print results to stdout."""
        self.clear()
        for line in lines:
            print(line, flush=True)
