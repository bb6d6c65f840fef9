"""Builds assignments from lessons and their rubrics."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping
from pathlib import Path

import yaml

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.rubric import Rubric, RubricError, read_rubric
from app.learning.lessons import Catalogue, Lesson
from app.learning.lessons.history import LessonHistory
from raft_core.text import TextError, text_of

MAX_BYTES = 256 * 1024

NamedRevisions = Mapping[str, Collection[str]]
"""The IDs of the revisions that some traces name, by lesson. The traces of early versions have an empty ID."""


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
    catalogue: Catalogue,
    only: str | None = None,
    rubric: Rubric | None = None,
    history: LessonHistory | None = None,
    named: NamedRevisions | None = None,
) -> Mapping[str, GradedLesson]:
    """Return the assignments of all lessons, or of `only` one, with every revision in the history.

    With `named`, they have only the lessons and revisions that those traces need. Without a history, only the revisions
    in the package are known. Raises KeyError for an unknown lesson, and RubricError.
    """
    history = history if history is not None else LessonHistory(lambda: catalogue)
    broken = {lesson.id for lesson in catalogue.broken}
    lessons = [only] if only is not None else [each for each in history.lesson_ids() if each not in broken]
    # The grader's message about a trace of an unknown lesson lists all lessons.
    if named and only is None and set(named) <= set(lessons):
        lessons = [each for each in lessons if each in named]
    found: dict[str, GradedLesson] = {}
    for lesson in lessons:
        revisions = history.revisions(lesson, named.get(lesson, ()) if named is not None else None)
        # `Catalogue.lesson` raises a descriptive error for an unknown or broken lesson.
        first = revisions[0] if revisions and lesson not in broken else catalogue.lesson(lesson)
        try:
            found[lesson] = assignment_of(first, rubric, revisions)
        except RubricError:
            # A rubric may name a goal that only another revision has.
            found[lesson] = assignment_of(first, rubric, history.revisions(lesson))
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
