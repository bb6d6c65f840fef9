"""The progress bar of long commands."""

from __future__ import annotations

import sys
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
