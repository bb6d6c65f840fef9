"""The periods in which a member's values differ from the usual by more than noise."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import accumulate, dropwhile, groupby, pairwise
from math import comb, sqrt
from statistics import fmean, median
from typing import Final

from app.lab.offline.metrics.points import Point

BASELINE_VALUES: Final = 5
_MIN_LENGTH_S: Final = 3
"""Every busy host has shorter delays."""
_MIN_DEVIATIONS: Final = 6
"""The standard deviations by which commits must fall. Writes that arrive at random have smaller dips."""
_MIN_ODDS: Final = 1_000
"""The minimum odds against a run of scrapes without a commit happening by chance."""

type Line = Sequence[tuple[Point, float]]
"""Points in order of time, each with a value."""


def find_periods(line: Line, is_marked: Callable[[float], bool]) -> list[Line]:
    """Return each run of marked values."""
    return [list(run) for is_run, run in groupby(line, key=lambda pair: is_marked(pair[1])) if is_run]


def baseline(line: Line) -> float:
    """Return the median of the first values."""
    return typical([line[:BASELINE_VALUES]])


def typical(periods: Sequence[Line]) -> float:
    """Return the median of all values."""
    return median(value for period in periods for _, value in period)


def is_serious(period: Line, metric: str, usual_ms: float) -> bool:
    """Return whether slow operations lost a second in all, and either lasted or each took that long."""
    lost_ms = sum((value - usual_ms) * point.total(f"{metric}_count") for point, value in period)
    return lost_ms >= 1_000 and (_lasts(period) or typical([period]) >= 1_000)


def _lasts(period: Line) -> bool:
    return sum(point.length_s for point, _ in period) >= _MIN_LENGTH_S


def find_dips(line: Line, points: Sequence[Point], step_s: float) -> tuple[float, list[Line]]:
    """Return the usual rate of commits, and the periods below half of it that uneven writes do not explain."""
    if not line:
        return 0, []
    usual, standstills = baseline(line), _find_standstills(points)
    # Unlike the line's values, these rates do not overlap, so their differences show how uneven the writes are.
    rates = [point.added["committed"] / point.length_s for point, _ in line]
    jumps = sorted((after - before) ** 2 / 2 for before, after in pairwise(rates))
    # The largest jumps may be the ends of a dip.
    variance = max(usual / step_s / 2, fmean(jumps[: -max(2, len(jumps) // 10)] or [0]))
    totals = list(accumulate(rates, initial=0.0))
    dips: list[Line] = []
    end = 0
    # A dip lasts until the rate is nearly back, so that noise does not split it.
    for _, group in groupby(line, key=lambda pair: pair[1] < 0.9 * usual):
        run = list(group)
        dip, end = list(dropwhile(lambda pair: pair[1] >= usual / 2, run)), end + len(run)
        start = end - len(dip)
        if not (start and _lasts(dip)) or (rate := typical([dip])) >= usual / 2:
            continue
        is_deep = totals[start] / start - rate > _MIN_DEVIATIONS * sqrt(variance / start + variance / len(dip))
        stands_still = rate == 0 and (is_deep or any(point.time_s in standstills for point, _ in dip))
        # One wrong time explains one low rate.
        if stands_still or (is_deep and len(dip) > 1):
            dips.append(dip)
    return usual, dips


def _find_standstills(points: Sequence[Point]) -> set[float]:
    """Return the times of long runs of scrapes without a commit, after runs in which each had one."""
    measured = (point for point in points if point.added)
    runs = [list(run) for _, run in groupby(measured, key=lambda point: point.added["committed"] > 0)]
    times = set[float]()
    for busy, idle in pairwise(runs):
        # A long step may hide a short pause, so the standstill is measured in the longest one before it.
        steps = round(sum(point.length_s for point in idle) / max(point.length_s for point in busy[-10:]))
        odds = comb(len(busy) + steps, min(len(busy), steps, 10))
        if busy[0].added["committed"] and steps > 2 and odds >= _MIN_ODDS:
            times.update(point.time_s for point in idle)
    return times
