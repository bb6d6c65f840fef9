"""Parses the fields that all questions have, and leaves the others to their kind."""

from __future__ import annotations

from typing import Final

from app.learning.lessons import containers
from app.learning.lessons.blocks import Block
from app.learning.lessons.conditions import Scope, remembered
from app.learning.lessons.questions.base import START, Question
from app.learning.lessons.questions.registry import KINDS
from app.learning.lessons.questions.source import QuestionSource
from app.learning.lessons.render import plain

COMMON_FIELDS: Final = ("ask", "answer", "aim", "source", "points", "remember", "outcome")


def parse_question(block: Block, step: int, outer: Scope) -> Question:
    """Parse a question container. Raises ScriptError."""
    kind = KINDS[block.kind]
    containers.require_name(block)
    containers.allow_fields(block, (*COMMON_FIELDS, *kind.own_fields))
    containers.allow_blocks(block, tuple(kind.inner_fields), f"a {block.kind}")
    containers.reject_duplicate_names(block.blocks)
    own, outcome = (remembered(block.fields.get(key)) for key in ("remember", "outcome"))
    scope = outer.inside(own)
    ask = containers.required(block, "ask")
    prompt = plain(containers.text_of(block))
    scope.text(prompt, block.place)
    common = {
        "id": block.name,
        "step": step,
        "prompt": prompt,
        "ask": START if ask.value == START else outer.predicate(ask),
        "aim": containers.required(block, "aim").value,
        "sources": containers.sources_of(block),
        "points": containers.points_of(block),
        "remember": own,
        "outcome": outcome,
    }
    if containers.is_yes(block, "ordered"):
        common["is_ordered"] = True
    return kind.parse(QuestionSource(block, common, kind.inner_fields, scope, scope.inside(outcome)))
