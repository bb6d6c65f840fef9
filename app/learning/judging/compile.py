"""Builds assignments from lessons and their rubrics."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from pathlib import Path

import yaml

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.rubric import Rubric, RubricError, read_rubric
from app.learning.lessons import Catalogue, Lesson
from app.learning.lessons.history import LessonHistory
from raft_core.text import TextError, text_of

MAX_BYTES = 256 * 1024


def assignment_of(lesson: Lesson, rubric: Rubric | None = None, revisions: Iterable[Lesson] = ()) -> GradedLesson:
    """Return a lesson's assignment, under the given rubric or the one in its front matter. Raises RubricError.

    Traces of the given `revisions` of the lesson count too, each under its own rules.
    """
    known = {each.revision.id: each for each in revisions}
    own = known.pop(lesson.revision.id, lesson).revision
    others = tuple(
        GradedLesson(each.id, lesson.title, each.scenarios, revision=each.revision) for each in known.values()
    )
    found = GradedLesson(lesson.id, lesson.title, lesson.scenarios, revision=own, others=others)
    try:
        return found.with_rubric(rubric if rubric is not None else read_rubric(lesson.rubric))
    except RubricError as error:
        raise RubricError(f"lesson {lesson.id}: {error}") from None


def assignments_of(
    catalogue: Catalogue, only: str | None = None, rubric: Rubric | None = None, history: LessonHistory | None = None
) -> Mapping[str, GradedLesson]:
    """Return the assignments of all lessons, or of `only` one, with every revision in the history.

    Without a history, only the revisions in the package are known. Raises KeyError for an unknown lesson, and
    RubricError.
    """
    history = history if history is not None else LessonHistory(lambda: catalogue)
    broken = {lesson.id for lesson in catalogue.broken}
    found: dict[str, GradedLesson] = {}
    for lesson in [only] if only is not None else history.lesson_ids():
        revisions = history.revisions(lesson)
        if lesson in broken and only is None:
            continue
        # `Catalogue.lesson` raises a descriptive error for an unknown or broken lesson.
        first = revisions[0] if revisions and lesson not in broken else catalogue.lesson(lesson)
        found[lesson] = assignment_of(first, rubric, revisions)
    return found


def rubric_in(path: Path) -> Rubric:
    """Read a rubric from a YAML or JSON file. Raises OSError and RubricError."""
    content = path.read_bytes()
    if len(content) > MAX_BYTES:
        raise RubricError(f"a rubric has at most {MAX_BYTES:,} bytes")
    try:
        # Text that is copied from a web page often has no-break spaces, which YAML does not treat as spaces.
        text = text_of(content).replace("\N{NO-BREAK SPACE}", " ")
        return read_rubric(json.loads(text) if path.suffix.lower() == ".json" else yaml.safe_load(text) or {})
    except (yaml.YAMLError, TextError, json.JSONDecodeError, RecursionError) as error:
        says = " ".join(str(error).split())
        raise RubricError(f"it cannot be read: {says}") from None
