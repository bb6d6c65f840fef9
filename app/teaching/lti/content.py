"""The content of a link. The platform stores it as custom parameters and sends them with every launch."""

from __future__ import annotations

import re
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, date, datetime, time
from typing import Any, Final
from urllib.parse import parse_qsl, urlsplit

from app.common.texts import Launches
from app.common.wire.course.assignments import KindName
from app.common.wire.course.base import LATEST
from app.learning.lessons import Catalogue
from app.teaching.lti.errors import LaunchError
from app.teaching.lti.launch import Launch
from app.teaching.lti.records import Selection
from app.teaching.roster.names import MAX_TITLE_LENGTH
from raft_core.practice import TYPES
from raft_core.practice.puzzles.authored import read_script
from raft_core.practice.puzzles.goals import PuzzleError
from raft_core.practice.puzzles.ready import ready_puzzles

KINDS: Final[Mapping[str, KindName]] = {
    "": "homework",
    "class": "lecture",
    "practice": "practice",
    "quiz": "quiz",
    "puzzle": "puzzle",
}
"""The kinds of assignment, by the value of the parameter `opens`."""
EXERCISE: Final = re.compile(r"([a-z0-9_-]+):([1-9])(?::([1-9][0-9]?))?")
"""A problem type, its level, and for a quiz the number of problems."""
PERCENT: Final = re.compile(r"([0-9]+\.?[0-9]*|\.[0-9]+) ?%?")
MAX_LINKED_PUZZLE: Final = 6_000
"""The maximum length of the parameter that carries a puzzle's handout."""
EARLIEST: Final = 1_000_000_000
"""The year 2001. A smaller number, such as 20270115, is not meant as a timestamp."""


@dataclass(slots=True, frozen=True)
class Content:
    """An assignment as a link describes it. `options` are those of its kind; homework without `scenarios` has all.

    `course_key` identifies the course in which the content was selected, so that a copy of the link can be recognized.
    """

    kind: KindName
    options: dict[str, Any]
    due: int | None = None
    late_per_day: float = 0
    course_key: str = ""

    @property
    def selection(self) -> Selection:
        """The part that cannot change once students have started."""
        return {"kind": self.kind, "options": self.options}

    @property
    def parameters(self) -> dict[str, str]:
        """The custom parameters from which `parse_content` reads the same content."""
        options = self.options
        values = {
            "lesson": options.get("lesson", ""),
            "scenario": options.get("scenario") or " ".join(options.get("scenarios", ())),
            "exercises": " ".join(":".join(map(str, each.values())) for each in options.get("exercises", ())),
            "puzzle": options.get("ready") or pack_handout(options.get("puzzle", "")),
            "due": str(self.due or ""),
            "late_per_day": f"{self.late_per_day:g}" if self.late_per_day else "",
            "opens": next(name for name, kind in KINDS.items() if kind == self.kind),
            "course_key": self.course_key,
        }
        return {name: value for name, value in values.items() if value}

    def default_title(self, catalogue: Catalogue) -> str:
        """Return the title of the lesson, its only selected scenario, the puzzle, or the first problem type."""
        if self.kind == "puzzle":
            script = read_script(self.options.get("puzzle") or ready_puzzles()[self.options["ready"]])
            return script.title[:MAX_TITLE_LENGTH] or "Puzzle"
        if "exercises" in self.options:
            return str(TYPES[self.options["exercises"][0]["type"]].title)
        lesson = catalogue.lesson(self.options["lesson"])
        scenarios = self.parameters.get("scenario", "").split()
        return lesson.scenario(scenarios[0]).title if len(scenarios) == 1 else lesson.title


def content_of(launch: Launch, catalogue: Catalogue) -> Content | None:
    """Return the content of a launched link, from its custom parameters and its URL. Raises LaunchError."""
    query = dict(parse_qsl(urlsplit(launch.target).query))
    return parse_content({**query, **launch.custom}, catalogue)


def parse_content(parameters: Mapping[str, str], catalogue: Catalogue) -> Content | None:
    """Parse a link's parameters. Return None if they name no lesson, scenario, puzzle or problem type that exists.

    Raises LaunchError for a due date or a penalty that can't be read.
    """
    kind = KINDS.get(parameters.get("opens", ""), "homework")
    if kind in ("practice", "quiz"):
        options = _parse_exercises(kind, parameters.get("exercises", ""))
    elif kind == "puzzle":
        options = _parse_puzzle(parameters.get("puzzle", "").strip())
    else:
        options = _parse_lesson(kind, parameters, catalogue)
    if options is None:
        return None
    typed_due, typed_late = (_value_of(parameters, name) for name in ("due", "late_per_day"))
    due, late = parse_time(typed_due), PERCENT.fullmatch(typed_late or "0")
    if typed_due and due is None:
        raise _unreadable("due", typed_due, "2027-01-15T23:59+01:00")
    if late is None:
        raise _unreadable("late_per_day", typed_late, "12.5")
    return Content(kind, options, due, min(float(late[1]), 100.0), parameters.get("course_key", ""))


def _value_of(parameters: Mapping[str, str], name: str) -> str:
    value = parameters.get(name, "").strip()
    # A platform sends the name of a variable for which it has no value.
    return "" if value.startswith("$") else value


def _unreadable(name: str, value: str, example: str) -> LaunchError:
    says = Launches.unreadable_parameter(name=name, value=value[:80])
    return LaunchError("unreadable_parameter", says, 422, advice=Launches.correct_parameter(example))


def parse_time(value: str) -> int | None:
    """Parse a Unix timestamp or an ISO 8601 time, or return None.

    A time without an offset is in UTC, and a date means the end of that day.
    """
    try:
        if value.isascii() and value.isdigit():
            seconds = int(value[:20])
        else:
            is_date = len(value) == len("2027-01-15")
            at = datetime.combine(date.fromisoformat(value), time.max) if is_date else datetime.fromisoformat(value)
            seconds = int(at.replace(tzinfo=at.tzinfo or UTC).timestamp())
    except ValueError:
        return None
    return seconds if EARLIEST <= seconds <= LATEST else None


def _parse_lesson(kind: KindName, parameters: Mapping[str, str], catalogue: Catalogue) -> dict[str, Any] | None:
    try:
        lesson = catalogue.lesson(parameters.get("lesson", ""))
    except KeyError:
        return None
    named = parameters.get("scenario", "").replace(",", " ").split()
    scenarios = [scenario.id for scenario in lesson.scenarios if scenario.id in named]
    if not scenarios:
        return None if named else {"lesson": lesson.id}
    if kind == "lecture":
        return {"lesson": lesson.id, "scenario": scenarios[0]}
    return {"lesson": lesson.id, "scenarios": scenarios}


def pack_handout(handout: str) -> str:
    """Return a puzzle's handout as a parameter. It is on one line, and has nothing that a platform would substitute."""
    return urlsafe_b64encode(handout.encode()).decode().rstrip("=")


def _parse_puzzle(value: str) -> dict[str, Any] | None:
    if value in ready_puzzles():
        return {"ready": value}
    if not 0 < len(value) <= MAX_LINKED_PUZZLE:
        return None
    try:
        handout = urlsafe_b64decode(f"{value}==").decode()
        read_script(handout)
    except ValueError, PuzzleError:
        return None
    return {"puzzle": handout}


def _parse_exercises(kind: KindName, value: str) -> dict[str, Any] | None:
    exercises = []
    for item in value.replace(",", " ").split():
        found = EXERCISE.fullmatch(item)
        if found is None or found[1] not in TYPES or int(found[2]) > len(TYPES[found[1]].levels):
            return None
        count = {"count": int(found[3] or 1)} if kind == "quiz" else {}
        exercises.append({"type": found[1], "level": int(found[2]), **count})
    return {"exercises": exercises} if exercises else None
