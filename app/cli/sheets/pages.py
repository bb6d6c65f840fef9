"""A scenario's sheet, and its pages in HTML and Markdown."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined, select_autoescape

from app.common.data import data_folder
from app.learning.lessons.model import Lesson, Scenario


@dataclass(slots=True, frozen=True)
class Screenshot:
    """A screenshot of a step, which is numbered from 1, with the lines of its lesson panel and of its headline."""

    step: int
    kinds: list[str]
    file: str
    panel: list[str]
    headline: list[str]


@dataclass(slots=True)
class ContactSheet:
    """The screenshots of a scenario. `problem` says why they end early."""

    lesson: Lesson
    scenario: Scenario
    pictures: list[Screenshot] = field(default_factory=list)
    problem: str = ""
    faults: list[tuple[int, str]] = field(default_factory=list)
    """The faults that were found on the screen, each with the number of its step."""

    @property
    def number(self) -> str:
        """The numbers of the lesson and the scenario, as in 2.6."""
        return f"{self.lesson.number}.{self.scenario.number}"

    @property
    def name(self) -> str:
        """The name of its folder, which sorts in the order of the course."""
        return f"{self.lesson.number}.{self.scenario.number:02}-{self.scenario.id}"


def write_pages(sheet: ContactSheet, out: Path) -> None:
    """Write a sheet's pages beside its screenshots, and list it with the other sheets in `out`."""
    loader = FileSystemLoader(data_folder("templates") / "lessons" / "sheets")
    templates = Environment(
        loader=loader, autoescape=select_autoescape(), undefined=StrictUndefined, trim_blocks=True, lstrip_blocks=True
    )
    for kind in ("html", "md"):
        text = templates.get_template(f"sheet.{kind}").render(sheet=sheet)
        (out / sheet.name / f"index.{kind}").write_text(text, encoding="utf-8", newline="\n")
    names = sorted(page.parent.name for page in out.glob("*/index.html"))
    (out / "index.html").write_text(
        templates.get_template("contents.html").render(names=names), encoding="utf-8", newline="\n"
    )
