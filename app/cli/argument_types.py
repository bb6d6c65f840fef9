"""The parsers of values that several commands' options take."""

from __future__ import annotations

import argparse
from collections.abc import Callable


def whole_number(lowest: int, highest: int) -> Callable[[str], int]:
    """Return a parser for the integers from `lowest` to `highest`."""

    def parse(text: str) -> int:
        if not (text.isascii() and text.isdigit() and lowest <= int(text) <= highest):
            raise argparse.ArgumentTypeError(f"{text!r} is not a whole number from {lowest} to {highest:,}")
        return int(text)

    return parse


def points_above_zero(text: str) -> float:
    """Parse a maximum number of points. Whether 1.000 is one or a thousand is unclear, so it is refused."""
    from app.teaching.spreadsheets import read_number

    if (points := read_number(text)) is None or not 0 < points <= 10_000:
        raise argparse.ArgumentTypeError(f"{text!r} is not a number of points, such as 20 or 12.5")
    return float(points)


def seconds_above_zero(text: str) -> float:
    """Parse a positive time limit in seconds."""
    try:
        seconds = float(text)
    except ValueError:
        seconds = -1.0
    if not 0 < seconds < 1e7:
        raise argparse.ArgumentTypeError(f"{text!r} is not a number of seconds")
    return seconds
