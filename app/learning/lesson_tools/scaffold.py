"""Creation of scenarios from the template in the authoring guide."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from app.common.data import data_folder
from app.learning.lessons.blocks import A_NAME, NAME
from app.learning.lessons.files import FOLDER, numbered
from app.learning.lessons.load import LESSON_FILE, SCENARIO_FILE, SETUP_FILE, SOLUTION_FILE

TEMPLATE: Final = "template"
SCENARIO_FILES: Final = (SCENARIO_FILE, SETUP_FILE, SOLUTION_FILE)

Files = Mapping[str, str]
"""The files of a scenario by name."""


class ScaffoldError(ValueError):
    """An error for a scenario that cannot be created at the requested location."""


@dataclass(slots=True, frozen=True)
class ScenarioFolder:
    """The folder of a new scenario, inside that of its lesson."""

    scenario: Path

    @property
    def lesson(self) -> Path:
        """The folder of the lesson."""
        return self.scenario.parent

    @property
    def slug(self) -> str:
        """The scenario's name in URLs."""
        return _slug(self.scenario)


def place_for(slug: str, lesson: Path | None) -> ScenarioFolder:
    """Return the next numbered folder in a lesson, or in a new lesson under `lessons`. Raises ScaffoldError."""
    if not NAME.fullmatch(slug):
        raise ScaffoldError(f"{slug!r} cannot be used in a URL; expected {A_NAME}, such as a-lost-write")
    lesson = lesson if lesson is not None else _next(Path("lessons"), slug)
    _check_name(lesson)
    twins = [other.name for other in _numbered(lesson) if _slug(other) == slug]
    if twins:
        raise ScaffoldError(f"{lesson / twins[0]} already exists; choose another name")
    return ScenarioFolder(_next(lesson, slug))


def template(slug: str) -> Files:
    """Return the template's files, renamed to `slug`."""
    folder = data_folder("lessons") / TEMPLATE
    files = {name: (folder / name).read_text(encoding="utf-8") for name in SCENARIO_FILES}
    return {**files, SCENARIO_FILE: renamed(files[SCENARIO_FILE], slug)}


def write(place: ScenarioFolder, files: Files) -> list[Path]:
    """Write the files of a scenario, and lesson.md when the lesson is new. Raises ScaffoldError."""
    made: list[Path] = []
    try:
        place.scenario.mkdir(parents=True, exist_ok=True)
        lesson = place.lesson / LESSON_FILE
        if not lesson.exists():
            text = (data_folder("lessons") / TEMPLATE / LESSON_FILE).read_text(encoding="utf-8")
            lesson.write_text(renamed(text, _slug(place.lesson)), encoding="utf-8", newline="\n")
            made.append(lesson)
        for name, text in files.items():
            (place.scenario / name).write_text(text, encoding="utf-8", newline="\n")
            made.append(place.scenario / name)
    except OSError as error:
        raise ScaffoldError(f"cannot write {error.filename}: {error.strerror}") from None
    return made


def renamed(text: str, slug: str) -> str:
    """Replace the ID and title in a file with those for `slug`."""
    text = re.sub(r"^id: .*$", f"id: {slug}", text, count=1, flags=re.MULTILINE)
    return re.sub(r"^title: .*$", f"title: {title_of(slug)}", text, count=1, flags=re.MULTILINE)


def title_of(slug: str) -> str:
    """Convert a slug to a title: "a-lost-write" becomes "A lost write"."""
    words = slug.replace("-", " ")
    return words[:1].upper() + words[1:]


def _check_name(folder: Path) -> None:
    if not FOLDER.fullmatch(folder.resolve().name):
        raise ScaffoldError(f"{folder} is not a lesson folder; expected two digits, - and a name, such as 04-my-lesson")


def _next(folder: Path, slug: str) -> Path:
    """Return the folder with the next free number."""
    taken = [int(place.name[:2]) for place in _numbered(folder)]
    number = max(taken, default=0) + 1
    if number > 99:
        raise ScaffoldError(f"{folder} has no number left below 100")
    return folder / f"{number:02}-{slug}"


def _numbered(folder: Path) -> list[Path]:
    return numbered(folder) if folder.is_dir() else []


def _slug(folder: Path) -> str:
    return folder.resolve().name.partition("-")[2]
