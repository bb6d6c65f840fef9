"""Builds the question and the link to the next page that end each section of a chapter."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import zip_longest
from typing import Any

from app.common.languages import Words
from app.learning.handbook.chapters import Chapter
from app.learning.lessons.model import ProblemSpec, Scenario, SectionQuestion, SectionToRead
from app.learning.lessons.path import Stop, after_reading, lab_path
from app.learning.practice.documents import translate
from app.learning.practice.syllabus import syllabus_document
from raft_core.phrase import Text, Texts


class SectionTexts(Texts):
    """The labels at the end of a section."""

    check = Text("Check your understanding")
    right = Text("Right.")
    wrong = Text("Not quite.")
    show_problem = Text("Show the problem")
    next_section = Text("Next section: {title}")
    solve = Text("Continue to the scenario's problem")
    play = Text("Play “{title}”")
    end_of_reading = Text("This is the end of the reading for “{title}”.")


@dataclass(slots=True, frozen=True)
class SectionEnding:
    """The end of a section in the reading of `scenario`, which is played at `lab`.

    The reading continues with `following`. If that is None, the path continues with `onward`.
    `optional_questions` are those of the section's optional parts, by the parts' IDs.
    """

    scenario: Scenario
    lab: str
    question: SectionQuestion | None
    problem: dict[str, Any] | None
    following: SectionToRead | None
    onward: Stop
    optional_questions: dict[str, SectionQuestion]


def section_endings(chapter: Chapter, words: Words) -> dict[str, SectionEnding]:
    """Return the ending of each section that is on the path, by the section's ID."""
    lesson = chapter.lesson
    tasks = {each["name"]: each["summary"] for each in translate(syllabus_document(), words)["types"]}

    def describe(question: SectionQuestion | ProblemSpec | None) -> dict[str, Any] | None:
        if not isinstance(question, ProblemSpec) or question.type not in tasks:
            return None
        return {"type": question.type, "level": question.level, "task": tasks[question.type]}

    return {
        section.id: SectionEnding(
            scenario,
            lab_path(lesson, scenario),
            section.question if isinstance(section.question, SectionQuestion) else None,
            describe(section.question),
            following,
            after_reading(lesson, scenario),
            {part.id: part.question for part in section.optional if isinstance(part.question, SectionQuestion)},
        )
        for scenario in lesson.scenarios
        for section, following in zip_longest(scenario.reading, scenario.reading[1:])
    }
