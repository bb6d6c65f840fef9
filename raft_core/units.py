"""Parsing and formatting of durations, ranges and percentages: 150ms, 150ms..300ms, 2.5%."""

import re
from typing import Final

_UNITS: Final = {"us": 1, "ms": 1_000, "s": 1_000_000}
_DURATION: Final = re.compile(r"(\d+(?:\.\d+)?)(us|ms|s)")
_PERCENT: Final = re.compile(r"(\d+(?:\.\d{1,2})?)%")

MAX_DURATION_US: Final = 86_400_000_000


def parse_duration(text: str) -> int:
    """Parse "150ms", "2s" or "400us" into microseconds. Raises ValueError if invalid or longer than a day."""
    found = _DURATION.fullmatch(text.lower())
    if found is None:
        raise ValueError(f"{text!r} is not a duration; write a number with us, ms or s, such as 150ms")
    whole, _, fraction = found[1].partition(".")
    unit = _UNITS[found[2]]
    duration = int(whole) * unit + (int(fraction) * unit // 10 ** len(fraction) if fraction else 0)
    if duration > MAX_DURATION_US:
        raise ValueError(f"{text!r} is more than a day")
    return duration


def format_duration(us: int) -> str:
    """Format microseconds exactly, in the largest unit that fits."""
    if us and us % 1_000_000 == 0:
        return f"{us // 1_000_000}s"
    return f"{us // 1_000}ms" if us and us % 1_000 == 0 else f"{us}us"


def told_duration(us: int) -> str:
    """Format a rounded duration for a sentence, such as 17.81ms or 1.2s."""
    number, unit = (us / 1_000_000, "s") if us >= 1_000_000 else (us / 1_000, "ms")
    return f"{number:.3f}".rstrip("0").rstrip(".") + unit


def parse_range(text: str) -> tuple[int, int]:
    """Parse "150ms..300ms", or a single duration, into (low, high). Raises ValueError if low exceeds high."""
    low, dots, high = text.partition("..")
    first = parse_duration(low)
    last = parse_duration(high) if dots else first
    if last < first:
        raise ValueError(f"{text!r} ends before it begins; write the lower duration first")
    return first, last


def format_range(bounds: tuple[int, int]) -> str:
    """Format a range, or a single duration if both ends are equal."""
    low, high = bounds
    return format_duration(low) if low == high else f"{format_duration(low)}..{format_duration(high)}"


def parse_percent(text: str) -> int:
    """Parse "2.5%" into hundredths of a percent. Raises ValueError if invalid or above 100%."""
    found = _PERCENT.fullmatch(text)
    if found is None:
        raise ValueError(f"{text!r} is not a percentage; write 0% to 100%, such as 2.5%")
    whole, _, fraction = found[1].partition(".")
    hundredths = int(whole) * 100 + int(fraction.ljust(2, "0") or "0")
    if hundredths > 10_000:
        raise ValueError(f"{text!r} is more than 100%")
    return hundredths


def format_percent(hundredths: int) -> str:
    """Format hundredths of a percent."""
    whole, fraction = divmod(hundredths, 100)
    return f"{whole}.{fraction:02}".rstrip("0").rstrip(".") + "%" if fraction else f"{whole}%"


def quoted(word: str) -> str:
    """Quote a word for a script if it is empty or contains a special character."""
    if word and not any(character in word for character in ' \t;#"\\=|()<>!'):
        return word
    return '"' + word.replace("\\", "\\\\").replace('"', '\\"') + '"'
