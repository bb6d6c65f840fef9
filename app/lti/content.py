"""What a link in a course opens. The platform keeps it with the link, and sends it with every launch."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final
from urllib.parse import parse_qsl, urlsplit

from app.homework.state import MAX_DUE
from app.lessons import Catalogue
from app.lti.launch import Launch

OPEN: Final = "class"
"""What the parameter `opens` says of a link to the class that is going on."""


@dataclass(slots=True, frozen=True)
class Content:
    """Scenarios of a lesson, or the whole lesson where none is named.

    `due` is in seconds since 1970. `is_class`: a class takes it together.
    """

    lesson: str
    scenarios: tuple[str, ...] = ()
    due: int | None = None
    late_per_day: float = 0
    is_class: bool = False

    @property
    def parameters(self) -> dict[str, str]:
        """The content as a platform keeps it: short texts by names in small letters."""
        told = {
            "lesson": self.lesson,
            "scenario": " ".join(self.scenarios),
            "due": str(self.due or ""),
            "late_per_day": f"{self.late_per_day:g}" if self.late_per_day else "",
            "opens": OPEN if self.is_class else "",
        }
        return {name: value for name, value in told.items() if value}

    def title(self, catalogue: Catalogue) -> str:
        """What it is called in the catalogue."""
        lesson = catalogue.lesson(self.lesson)
        return lesson.scenario(self.scenarios[0]).title if len(self.scenarios) == 1 else lesson.title

    def homework(self, title: str, catalogue: Catalogue) -> dict[str, Any]:
        """The settings of such homework."""
        everything = [scenario.id for scenario in catalogue.lesson(self.lesson).scenarios]
        return {
            "title": title,
            "lesson": self.lesson,
            "scenarios": list(self.scenarios) or everything,
            "due": self.due,
            "asks": "name",
            "late_per_day": self.late_per_day,
            "unsigned": 0.0,
        }


def content_of(launch: Launch, catalogue: Catalogue) -> Content | None:
    """What a link opens; None when nobody has chosen it, or when the lesson is gone."""
    query = dict(parse_qsl(urlsplit(launch.target).query))
    return read_content({**query, **launch.custom}, catalogue)


def read_content(parameters: Mapping[str, str], catalogue: Catalogue) -> Content | None:
    """The content that parameters name. What is wrong in them was typed by hand, and counts as not there."""
    try:
        lesson = catalogue.lesson(parameters.get("lesson", ""))
    except KeyError:
        return None
    wanted = parameters.get("scenario", "").replace(",", " ").split()
    scenarios = tuple(scenario.id for scenario in lesson.scenarios if scenario.id in wanted)
    if wanted and not scenarios:
        return None
    due, late = parameters.get("due", ""), parameters.get("late_per_day", "")
    return Content(
        lesson.id,
        scenarios,
        int(due) if due.isascii() and due.isdigit() and 0 < int(due[:20]) <= MAX_DUE else None,
        min(float(late), 100.0) if late.isascii() and late.replace(".", "", 1).isdigit() else 0.0,
        parameters.get("opens") == OPEN,
    )
