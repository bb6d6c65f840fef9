"""Parser for the container `figure` and its notes."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from app.learning.lessons.acts import StepAction, examples_of
from app.learning.lessons.blocks import Block, BlockField
from app.learning.lessons.conditions import Scope, filled
from app.learning.lessons.containers import allow_blocks, allow_fields, is_yes, required, text_of
from app.learning.lessons.error import LessonError, Place, ScriptError, shown, within
from app.learning.lessons.figures import Figure, StepNote
from app.learning.lessons.questions.base import Question
from app.learning.lessons.views import NAMED_TARGETS, VIEWS, parse_subjects, parse_views

FIGURE_FIELDS: Final = ("when", "focus", "shows", "subjects", "recap")
NOTE_FIELDS: Final = ("at", "holds")
MAX_LABELLED_MESSAGES: Final = 2

_SERVER: Final = r"(?:S[1-9]|leader)"
_INDEX: Final = r"(?:\d{1,6}|last)"
_PART: Final = r"(?:meter|label|commit|removed|timer|received|log|snapshot)"
_NAMES: Final = (*NAMED_TARGETS, "band", "candidates", "losses", "removed", "timing")
_TARGET: Final = re.compile(
    rf"{_SERVER}(?:[->]{_SERVER}|\.{_PART}|:(?:\d{{1,6}}\.\.)?{_INDEX})?"
    rf"|all:\d{{1,6}}(?:\.\.\d{{1,6}})?|c\d+"
    rf"|(?:{'|'.join(VIEWS)})(?:\.[\w.-]+)?|{'|'.join(_NAMES)}"
)
_EXAMPLES: Final = "S1, S1.meter, S1.label, S1.commit, S1.removed, S1-S2, S1>S2, S1:4, S1:4..last, all:4, c1, a view"
_LEGAL: Final = ", ".join((_EXAMPLES, *_NAMES))


def parse_figure(step: Block, acts: Sequence[StepAction], question: Question | None, scope: Scope) -> Figure | None:
    """Parse a step's figure, if it has one. Raises ScriptError."""
    blocks = [inner for inner in step.blocks if inner.kind == "figure"]
    if not blocks:
        return None
    if len(blocks) > 1:
        raise LessonError(blocks[1].place, "a second figure", "one figure a step; make two steps for two points")
    block = blocks[0]
    allow_fields(block, FIGURE_FIELDS)
    allow_blocks(block, ("note",), "a figure")
    if block.prose:
        raise LessonError(block.place, "a figure with text", "::: note around each of its sentences")
    if question is not None:
        scope = scope.inside((*question.remember, *question.outcome))
    focus = _targets(block.fields["focus"], scope) if "focus" in block.fields else ()
    if sum(">" in target for target in focus) > MAX_LABELLED_MESSAGES and not scope.is_fixed:
        raise LessonError(block.fields["focus"].place, "these messages", f"at most {MAX_LABELLED_MESSAGES}")
    return Figure(
        scope.predicate(block.fields["when"]) if "when" in block.fields else _end_of(acts, scope),
        focus,
        tuple(_note(inner, scope) for inner in block.blocks),
        parse_subjects(block.fields.get("subjects")),
        is_yes(block, "recap"),
        parse_views(block.fields.get("shows")),
    )


def _end_of(acts: Sequence[StepAction], scope: Scope) -> str:
    """Return the predicate at which the last action ends, unless it has none or depends on when it is pressed."""
    until = acts[-1].until if acts else ""
    return "" if "{" in filled(until, scope.examples) else until


def _note(block: Block, scope: Scope) -> StepNote:
    allow_fields(block, NOTE_FIELDS)
    allow_blocks(block, (), "a note")
    if scope.is_fixed and "holds" not in block.fields:
        targets = _targets(block.fields["at"], scope) if "at" in block.fields else ()
        return StepNote(" ".join(text_of(block).split()), targets, "")
    says, holds = " ".join(text_of(block).split()), required(block, "holds")
    _with_examples(says, block.place, scope)
    scope.predicate(BlockField(_with_examples(holds.value, holds.place, scope), holds.place))
    return StepNote(says, _targets(required(block, "at"), scope), holds.value)


def _targets(field: BlockField, scope: Scope) -> tuple[str, ...]:
    targets = tuple(field.value.split())
    for target in targets:
        if not _TARGET.fullmatch(_with_examples(target, field.place, scope)):
            raise LessonError(field.place, shown(target), _LEGAL)
    return targets


def _with_examples(text: str, place: Place, scope: Scope) -> str:
    """Return a text with a sample value for each placeholder. Raises ScriptError for an unknown one."""
    try:
        return filled(text, examples_of(text, scope))
    except ScriptError as error:
        raise within(error, place) from None
