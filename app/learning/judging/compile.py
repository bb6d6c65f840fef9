"""Builds assignments from lessons and their rubrics."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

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
        is_json = path.suffix.lower() == ".json"
        document = json.loads(text, object_pairs_hook=_mapping_of) if is_json else yaml.load(text, _RubricLoader)  # noqa: S506 - it is a SafeLoader
    except RubricError:
        raise
    except (yaml.YAMLError, TextError, ValueError, RecursionError) as error:
        says = " ".join(str(error).split())
        raise RubricError(f"it cannot be read: {says}") from None
    if not document:
        raise RubricError("it is empty; write lines such as total: 100, or leave it out for the lesson's points")
    rubric = read_rubric(document)
    if rubric.late_per_day and rubric.due_s is None:
        raise RubricError("late_per_day: a late penalty needs a date in the key due")
    return rubric


class _RubricLoader(yaml.SafeLoader):
    """A YAML loader that refuses what YAML would read differently than its author meant."""

    def construct_mapping(self, node: yaml.MappingNode, deep: bool = False) -> dict[Hashable, Any]:
        super().construct_mapping(node, deep)
        for key, value in node.value:
            if value.value == "":
                raise RubricError(f"{key.value}: the value is missing on line {key.start_mark.line + 1}")
            # YAML reads 010 as 8, and 1:30 as 90.
            if value.tag.endswith((":int", ":float")) and re.match(r"0\d+$|.*:", value.value):
                raise RubricError(f"{key.value}: write {value.value} as a plain number, without a leading 0 or a colon")
            if value.tag.endswith(":float") and value.value.endswith(".000"):
                raise RubricError(f"{key.value}: {value.value} is ambiguous; write it without the period")
        return _mapping_of([(self.construct_object(key), self.construct_object(value)) for key, value in node.value])


# `read_rubric` parses dates, and names the key of an impossible one.
_RubricLoader.add_constructor("tag:yaml.org,2002:timestamp", lambda _, node: node.value)


def _mapping_of(pairs: Sequence[tuple[Any, Any]]) -> dict[Hashable, Any]:
    """Return a file's mapping. Raises RubricError for a repeated key, or a value that would count as none."""
    counts = Counter(str(key).lower() for key, _ in pairs)
    for key, value in pairs:
        name = str(key).lower()
        if counts[name] > 1:
            raise RubricError(f"{key}: this key appears {counts[name]} times; keep one")
        if value is False or (value == 0 and name in ("points", "scenarios", "answers")):
            raise RubricError(f"{key}: {str(value).lower()} is not a value for this key")
    return dict(pairs)
