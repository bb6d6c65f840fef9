"""Rubrics: points for goals and questions, and late penalties. They come from a file or a lesson's front matter."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timezone, tzinfo
from math import ceil
from typing import Any, Final, Literal
from zoneinfo import ZoneInfo

KEYS: Final = (
    "points",
    "goals",
    "questions",
    "participation",
    "answers",
    "kept_when_wrong",
    "scenarios",
    "total",
    "due",
    "time_zone",
    "grace_minutes",
    "late_per_day",
    "late_at_most",
    "unsigned",
)
DAY_S: Final = 86_400
MAX_POINTS: Final = 10_000
END_OF_DAY: Final = time(23, 59, 59)
UTC: Final = timezone.utc


class RubricError(ValueError):
    """The rubric is invalid. The message explains how to fix it."""


@dataclass(slots=True, frozen=True)
class Rubric:
    """The scoring rules of an assignment.

    `worth` maps SCENARIO/ID to points. It overrides `goals` and `questions`, which override the lesson's own points.
    `participation` is awarded for taking part in a scenario, and `kept_when_wrong` for any answer. `answers` selects
    whether the first or the best answer to a question counts. `total` scales the maximum score.

    After the due date and the grace period, each started day costs `late_per_day` percent of the score, up to
    `late_at_most` percent. `unsigned` is the percentage awarded for a run that the server did not sign, such as one
    from a student's laptop. If it is None, such runs count as unverified. Reports show dates in `time_zone`.
    """

    worth: Mapping[str, float] = field(default_factory=dict)
    kept_when_wrong: float = 0
    scenarios: tuple[str, ...] = ()
    total: float | None = None
    due_s: int | None = None
    grace_minutes: float = 0
    late_per_day: float = 0
    late_at_most: float = 100
    goals: float | None = None
    questions: float | None = None
    participation: float = 0
    answers: Literal["first", "best"] = "first"
    unsigned: float | None = None
    # It changes no points, so `document` leaves it out: an autograder's machine may have no database of zones.
    time_zone: tzinfo = field(default=UTC, compare=False, repr=False)

    def shown_in(self, time_zone: str) -> Rubric:
        """Return the rubric with a course's time zone, or unchanged if that is "". Raises RubricError."""
        return replace(self, time_zone=_time_zone(time_zone)) if time_zone else self

    def points(self, scenario: str, item: str, otherwise: float) -> float:
        """Return the points set for a specific goal or question, or `otherwise` if there are none."""
        return self.worth.get(f"{scenario}/{item}", otherwise)

    def goal_points(self, scenario: str, goal: str, otherwise: float) -> float:
        """Return the points for a goal."""
        return self.points(scenario, goal, otherwise if self.goals is None else self.goals)

    def question_points(self, scenario: str, question: str, otherwise: float) -> float:
        """Return the points for a question."""
        return self.points(scenario, question, otherwise if self.questions is None else self.questions)

    def days_late(self, handed_in_s: int) -> int:
        """Return the number of days late, rounded up, or 0 if the work is on time or undated."""
        if self.due_s is None or handed_in_s <= 0:
            return 0
        late_s = handed_in_s - self.due_s - self.grace_minutes * 60
        return ceil(late_s / DAY_S) if late_s > 0 else 0

    def kept(self, handed_in_s: int) -> float:
        """Return the fraction of the score that remains after the late penalty."""
        lost = min(self.days_late(handed_in_s) * self.late_per_day, self.late_at_most)
        return max(0.0, 1 - lost / 100)

    @property
    def kept_unsigned(self) -> float:
        """The fraction of the score awarded for an unsigned run."""
        return (self.unsigned or 0) / 100

    def check(self, items: Mapping[str, Sequence[str]]) -> None:
        """Raise RubricError if the rubric names a scenario, goal or question that is not in the lesson."""
        for scenario in self.scenarios:
            if scenario not in items:
                raise RubricError(f"scenarios: {scenario!r} is not one of {', '.join(items)}")
        for key in self.worth:
            scenario, _, item = key.partition("/")
            if scenario not in items:
                raise RubricError(
                    f"points: {key!r} does not name a scenario; write SCENARIO/GOAL. The scenarios are {_all(items)}"
                )
            if item not in items[scenario]:
                raise RubricError(f"points: {key!r} is not a goal or question; {scenario} has {_all(items[scenario])}")

    def document(self) -> dict[str, Any]:
        """Serialize the rubric in the format that `read_rubric` accepts."""
        due = datetime.fromtimestamp(self.due_s, UTC).isoformat() if self.due_s is not None else None
        return {
            "points": dict(self.worth),
            "goals": self.goals,
            "questions": self.questions,
            "participation": self.participation,
            "answers": self.answers,
            "kept_when_wrong": self.kept_when_wrong,
            "scenarios": list(self.scenarios),
            "total": self.total,
            "due": due,
            "grace_minutes": self.grace_minutes,
            "late_per_day": self.late_per_day,
            "late_at_most": self.late_at_most,
            "unsigned": self.unsigned,
        }


def read_rubric(document: object) -> Rubric:
    """Build a rubric from parsed YAML or JSON, raising RubricError if it is invalid."""
    if not isinstance(document, Mapping):
        raise RubricError(f"a rubric consists of lines such as key: value; the keys are {', '.join(KEYS)}")
    document = {key.lower() if isinstance(key, str) else key: value for key, value in document.items()}
    for key in document:
        if key not in KEYS:
            raise RubricError(f"{key!r} is not a key of a rubric; the keys are {', '.join(KEYS)}")
    worth = document.get("points") or {}
    if not isinstance(worth, Mapping) or not all(isinstance(key, str) and "/" in key for key in worth):
        raise RubricError("points: write lines SCENARIO/GOAL: NUMBER or SCENARIO/QUESTION: NUMBER")
    scenarios = document.get("scenarios") or ()
    if not isinstance(scenarios, list | tuple) or not all(isinstance(scenario, str) for scenario in scenarios):
        raise RubricError("scenarios: write a list of scenarios, such as [an-election, split-votes]")
    answers = str(document.get("answers") or "first").lower()
    if answers not in ("first", "best"):
        raise RubricError(f"answers: {answers!r} is not first or best")
    total = document.get("total")
    if total == 0:
        raise RubricError("total: write the total number of points, more than 0")
    zone = _time_zone(document.get("time_zone"))
    return Rubric(
        {key: _number(value, f"points: {key}", MAX_POINTS) for key, value in worth.items()},
        _number(document.get("kept_when_wrong", 0), "kept_when_wrong", MAX_POINTS),
        tuple(scenarios),
        _number_or_none(total, "total", MAX_POINTS),
        _due(document.get("due"), zone),
        _number(document.get("grace_minutes", 0), "grace_minutes", 365 * 24 * 60),
        _number(document.get("late_per_day", 0), "late_per_day", 100),
        _number(document.get("late_at_most", 100), "late_at_most", 100),
        _number_or_none(document.get("goals"), "goals", MAX_POINTS),
        _number_or_none(document.get("questions"), "questions", MAX_POINTS),
        _number(document.get("participation") or 0, "participation", MAX_POINTS),
        "best" if answers == "best" else "first",
        _number_or_none(document.get("unsigned"), "unsigned", 100),
        zone,
    )


def _number_or_none(value: object, key: str, most: float) -> float | None:
    return _number(value, key, most) if value is not None else None


def _number(value: object, key: str, most: float) -> float:
    if isinstance(value, bool) or not isinstance(value, int | float) or not 0 <= value <= most:
        raise RubricError(f"{key}: {value!r} is not a number from 0 to {most:,}")
    return value


def _due(value: object, zone: tzinfo) -> int | None:
    """Parse a due date into a Unix timestamp. A date without a time means the end of that day."""
    if value is None:
        return None
    text = str(value).strip()
    try:
        if isinstance(value, datetime):
            moment = value
        elif isinstance(value, date) or len(text) <= len("2026-11-18"):
            moment = datetime.combine(date.fromisoformat(text), END_OF_DAY)
        else:
            moment = datetime.fromisoformat(text)
    except ValueError:
        raise RubricError(f"due: {value!r} is not a time; write 2026-11-18T23:59+01:00, or only a date") from None
    return int((moment if moment.tzinfo is not None else moment.replace(tzinfo=zone)).timestamp())


def _time_zone(value: object) -> tzinfo:
    if value is None:
        return UTC
    try:
        return ZoneInfo(str(value))
    except (KeyError, ValueError, OSError):
        raise RubricError(f"time_zone: {value!r} is not a time zone; write one such as Europe/Berlin") from None


def _all(names: object) -> str:
    return ", ".join(map(str, names if isinstance(names, Mapping | Sequence) else ())) or "none"
