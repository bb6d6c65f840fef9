"""The rows that explain a grade, rounded so that they add up to its score."""

from __future__ import annotations

from collections.abc import Sequence

from app.common.wire.course.grades import Reason
from app.teaching.courses.kind import Marks


def break_down(marks: Marks) -> tuple[list[Reason], float]:
    """Return the reasons with two decimals, and the points that were deducted for late or unsigned work."""
    earned = [each["points"] for each in marks.reasons]
    # Rounding what is missing, instead of the maximum, keeps the two numbers of a row with full points equal.
    missing = [each["possible"] - each["points"] for each in marks.reasons]
    # Up to 0.11.0, each reason was rounded before it was stored, so a difference alone isn't a penalty.
    penalty = max(0, round(sum(earned) - marks.points, 2)) if marks.days_late or marks.notes else 0
    total = round(marks.points, 2) + penalty
    rows = zip(marks.reasons, _round(earned, total), _round(missing, round(marks.possible, 2) - total), strict=True)
    return [{**each, "points": has / 100, "possible": (has + lacks) / 100} for each, has, lacks in rows], penalty


def _round(values: Sequence[float], total: float) -> list[int]:
    """Return the values in hundredths. Those closest to halfway are rounded the other way, to reach the total."""
    rounded = [round(value * 100) for value in values]
    excess = sum(rounded) - round(total * 100)
    sign = 1 if excess > 0 else -1
    candidates = (at for at, value in enumerate(values) if value > 0 and rounded[at] >= sign)
    for at in sorted(candidates, key=lambda at: sign * (values[at] * 100 - rounded[at]))[: abs(excess)]:
        rounded[at] -= sign
    return rounded
