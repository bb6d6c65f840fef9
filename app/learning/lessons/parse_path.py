"""Parser for `path.md`, which says which sections of the chapter follow each scenario, and has their questions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from app.learning.lessons.blocks import Block, Prose
from app.learning.lessons.containers import (
    allow_blocks,
    allow_fields,
    is_yes,
    reject_duplicate_names,
    require_name,
    required,
    text_of,
)
from app.learning.lessons.error import LessonError, shown, unknown_word
from app.learning.lessons.model import ProblemSpec, SectionOption, SectionQuestion, SectionToRead
from app.learning.lessons.render import html_of, plain, word_count
from app.learning.lessons.shuffle import shuffled
from app.learning.lessons.translation import Document

PATH_FILE: Final = "path.md"
CHAPTER_FILE: Final = "chapter.md"
OPTIONAL: Final = "optional"
"""The container of a part of a section that the reader may unfold."""
WORDS_PER_MINUTE: Final = 150
"""The speed at which a student follows an argument and looks at its figures."""
QUESTION_MINUTES: Final = 1

Readings = dict[str, tuple[SectionToRead, ...]]
"""The sections that follow each scenario, by the scenario's ID."""


def parse_path(path: Document, chapter: Document, scenarios: Sequence[str]) -> Readings:
    """Return the reading of each scenario that the front matter names. Raises LessonError."""
    front = path.front
    front.allow(*scenarios)
    sections = {block.name: block for block in chapter.whole.blocks}
    seen: list[str] = []
    for scenario, place in front.places.items():
        for name in front.texts(scenario):
            if name not in sections:
                raise unknown_word(place, name, sections, "section of the chapter")
            if name in seen:
                raise LessonError(place, f"{shown(name)} again", "each section once")
            seen.append(name)
    optional = [part.name for name in seen for part in optional_parts(sections[name])]
    questions = dict(_questions(path.whole, seen, optional))
    return {
        scenario: tuple(_section(sections[name], questions) for name in front.texts(scenario))
        for scenario in front.places
    }


def optional_parts(section: Block) -> list[Block]:
    """Return the parts of a section that the reader may unfold."""
    return [block for block in section.blocks if block.kind == OPTIONAL]


def _section(block: Block, questions: Mapping[str, SectionQuestion | ProblemSpec]) -> SectionToRead:
    question = questions.get(block.name)
    # Counting the Markdown is close enough, and spares every command that loads lessons the rendering.
    words = sum(word_count(each.prose) for each in (block, *block.blocks) if each.kind != OPTIONAL)
    minutes = max(1, round(words / WORDS_PER_MINUTE)) + (QUESTION_MINUTES if question else 0)
    optional = tuple(_section(part, questions) for part in optional_parts(block))
    return SectionToRead(block.name, required(block, "title").value, minutes, question, optional)


def _questions(
    whole: Block, sections: Sequence[str], optional: Sequence[str]
) -> Iterator[tuple[str, SectionQuestion | ProblemSpec]]:
    allow_blocks(whole, ("question", "problem"), "a path")
    if stray := next((part for part in whole.parts if isinstance(part, Prose)), None):
        raise LessonError(stray.place, shown(stray.text.splitlines()[0]), "::: question and the name of its section")
    reject_duplicate_names(whole.blocks)
    for block in whole.blocks:
        require_name(block)
        legal = [*sections, *optional] if block.kind == "question" else sections
        if block.name not in legal:
            raise unknown_word(block.place, block.name, legal, "section on the path")
        yield block.name, _question(block) if block.kind == "question" else _problem(block)


def _question(block: Block) -> SectionQuestion:
    allow_fields(block, ("answer", "ordered"))
    allow_blocks(block, ("option",), "a question")
    reject_duplicate_names(block.blocks)
    answer, names = required(block, "answer"), [option.name for option in block.blocks]
    if len(names) < 2:
        raise LessonError(block.place, "a question with fewer than two options", "::: option and its name")
    if answer.value not in names:
        raise unknown_word(answer.place, answer.value, names, "option")
    options = {each.name: _option(each, answer.value) for each in block.blocks}
    order = names if is_yes(block, "ordered") else shuffled(block.name, names)
    return SectionQuestion(html_of(text_of(block)), tuple(options[name] for name in order))


def _option(block: Block, answer: str) -> SectionOption:
    require_name(block)
    allow_fields(block, ("because",))
    allow_blocks(block, (), "an option")
    return SectionOption(plain(text_of(block)), plain(required(block, "because").value), block.name == answer)


def _problem(block: Block) -> ProblemSpec:
    """Parse a practice problem. `lessons check` looks up its type and level."""
    allow_fields(block, ("type", "level"))
    allow_blocks(block, (), "a problem")
    level = required(block, "level")
    if not level.value.isdecimal():
        raise LessonError(level.place, shown(level.value), "the number of a level")
    return ProblemSpec(required(block, "type").value, int(level.value))
