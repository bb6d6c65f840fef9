"""Loads `chapter.md` beside a lesson: a connected text whose figures come from the scenarios and the handbook.

A chapter is read apart from its lesson, so it is no part of the lesson's revision.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from app.learning.handbook.drawings import DRAWINGS, Drawing
from app.learning.handbook.load import handbook, picture_of
from app.learning.lessons.blocks import Block, Prose
from app.learning.lessons.containers import (
    allow_blocks,
    allow_fields,
    reject_duplicate_names,
    reject_prose,
    require_name,
    required,
    text_of,
)
from app.learning.lessons.error import LessonError, ScriptError, shown, unknown_word
from app.learning.lessons.files import LessonFiles
from app.learning.lessons.load import load_translation, read_document
from app.learning.lessons.model import Lesson, Scenario, TranslationReport
from app.learning.lessons.parse_path import CHAPTER_FILE, OPTIONAL, WORDS_PER_MINUTE, optional_parts
from app.learning.lessons.render import html_of, plain_html, word_count

SIDES: Final = ("with", "without")
"""The containers of a figure that has a switch. A run of the handbook has endings of the same names."""
_KEY_WORD: Final = re.compile(r'<a href="key:([a-z]+)">(.*?)</a>', re.DOTALL)
"""Matches the HTML of `[the voter](key:voter)`, which gives words the colour of a part of a drawing."""


@dataclass(slots=True, frozen=True)
class StepReference:
    """The IDs of the step whose figure a chapter shows, and the title of its scenario."""

    lesson: str
    scenario: str
    step: str
    title: str


@dataclass(slots=True, frozen=True)
class Clip:
    """What a figure plays, with its caption as HTML: a `step`, or the ending `side` of the handbook's `run`.

    In a figure with a switch, `side` is one of `SIDES`, and a `label` replaces the usual name of that side.
    """

    html: str
    step: StepReference | None = None
    run: str = ""
    side: str = ""
    label: str = ""

    @property
    def anchor(self) -> str:
        """The ID of the clip's element, to which the lab links back."""
        return f"figure-{self.step.scenario}-{self.step.step}" if self.step else f"figure-{self.run}-{self.side}"


@dataclass(slots=True, frozen=True)
class ChapterPart:
    """Some paragraphs as HTML. `kind` is `text`, `rule`, or `figure`, whose paragraphs are its captions.

    A figure has one or two `clips`, a `drawing`, or one of the handbook's adjustable pictures.
    """

    kind: str
    html: str
    clips: tuple[Clip, ...] = ()
    drawing: Drawing | None = None
    picture: str | None = None

    @property
    def step(self) -> StepReference | None:
        """The step that a figure shows first."""
        return self.clips[0].step if self.clips else None


@dataclass(slots=True, frozen=True)
class ChapterSection:
    """One argument of a chapter. `id` is its anchor. The `optional` parts follow its text, and start folded."""

    id: str
    title: str
    parts: tuple[ChapterPart, ...]
    optional: tuple[ChapterSection, ...] = ()

    @property
    def text(self) -> str:
        """The paragraphs and captions as plain text, without the optional parts."""
        return plain_html(" ".join(part.html for part in self.parts))

    @property
    def minutes(self) -> int:
        """The estimated reading time, without the optional parts."""
        return max(1, round(word_count(self.text) / WORDS_PER_MINUTE))


@dataclass(slots=True, frozen=True)
class Chapter:
    """A lesson's chapter in one language. `reports` has the state of its translation."""

    lesson: Lesson
    title: str
    summary: str
    sections: tuple[ChapterSection, ...]
    is_translated: bool
    reports: tuple[TranslationReport, ...]

    @property
    def path(self) -> str:
        """The path of the chapter's page."""
        return f"/chapter/{self.lesson.id}"

    @property
    def all_sections(self) -> list[ChapterSection]:
        """The sections, each followed by its optional parts."""
        return [each for section in self.sections for each in (section, *section.optional)]

    @property
    def text(self) -> str:
        """All paragraphs and captions, as plain text."""
        return " ".join(section.text for section in self.all_sections)

    @property
    def works(self) -> dict[str, str]:
        """The sources of the lesson that the chapter cites."""
        text = self.text
        return {name: work for name, work in self.lesson.works.items() if f"[{name}]" in text}

    @property
    def minutes(self) -> int:
        """The estimated reading time, without the optional parts, rounded to five minutes."""
        return 5 * max(1, round(sum(section.minutes for section in self.sections) / 5))


def has_chapter(lesson: Lesson) -> bool:
    """Return whether a lesson's folder has a chapter."""
    return (lesson.folder / CHAPTER_FILE).is_file()


def load_chapters(lessons: Sequence[Lesson], tag: str) -> dict[str, Chapter]:
    """Return the chapters by lesson ID. One with a mistake is left out here, and reported by `lessons check`."""
    chapters = {}
    for lesson in filter(has_chapter, lessons):
        try:
            chapters[lesson.id] = load_chapter(lesson, lessons, tag)
        except ScriptError:
            continue
    return chapters


def load_chapter(lesson: Lesson, lessons: Sequence[Lesson], tag: str) -> Chapter:
    """Load a lesson's chapter, whose figures may come from any of `lessons`. Raises ScriptError."""
    path, files = lesson.folder / CHAPTER_FILE, LessonFiles(lesson.folder, lesson.folder.parent)
    reports: list[TranslationReport] = []
    translation = load_translation(path, files, tag, reports)
    document = translation or read_document(path, files)
    document.front.allow("title", "summary")
    whole = document.whole
    allow_blocks(whole, ("section",), "a chapter")
    if stray := next((part for part in whole.parts if isinstance(part, Prose)), None):
        raise LessonError(stray.place, shown(stray.text.splitlines()[0]), "::: section and its name")
    reject_duplicate_names([*whole.blocks, *(each for block in whole.blocks for each in optional_parts(block))])
    # If two lessons have a scenario with the same ID, the chapter means that of its own lesson.
    scenarios = {scenario.id: (each, scenario) for each in (*lessons, lesson) for scenario in each.scenarios}
    sections = tuple(_section(block, scenarios) for block in whole.blocks)
    is_translated = tag == "en" or (translation is not None and not (reports[-1].missing or reports[-1].stale))
    title, summary = document.front.text("title"), document.front.text("summary")
    return Chapter(lesson, title, summary, sections, is_translated, tuple(reports))


def _section(block: Block, scenarios: dict[str, tuple[Lesson, Scenario]]) -> ChapterSection:
    require_name(block)
    allow_fields(block, ("title",))
    if block.kind == OPTIONAL:
        allow_blocks(block, ("rule", "figure"), "an optional part")
    else:
        allow_blocks(block, ("rule", "figure", OPTIONAL), "a section")
    optional = optional_parts(block)
    parts = tuple(_parts((part for part in block.parts if part not in optional), scenarios))
    title = required(block, "title").value
    return ChapterSection(block.name, title, parts, tuple(_section(each, scenarios) for each in optional))


def _parts(parts: Iterable[Prose | Block], scenarios: dict[str, tuple[Lesson, Scenario]]) -> Iterator[ChapterPart]:
    for part in parts:
        if isinstance(part, Prose):
            yield ChapterPart("text", _html(part.text))
        elif part.kind == "figure":
            yield _figure(part, scenarios)
        else:
            yield ChapterPart(part.kind, _text_only(part))


def _figure(figure: Block, scenarios: dict[str, tuple[Lesson, Scenario]]) -> ChapterPart:
    allow_fields(figure, ("step", "picture", "drawing"))
    if "drawing" in figure.fields:
        return _drawing(figure)
    if "picture" in figure.fields:
        return ChapterPart("figure", _text_only(figure, "picture"), picture=picture_of(figure))
    if figure.blocks:
        clips = _sides(figure, scenarios)
    else:
        clips = (Clip(_text_only(figure, "step"), _find_step(figure, scenarios)),)
    return ChapterPart("figure", "".join(clip.html for clip in clips), clips)


def _sides(figure: Block, scenarios: dict[str, tuple[Lesson, Scenario]]) -> tuple[Clip, ...]:
    """Return the two clips of a figure with a switch, in the order in which they are written."""
    allow_fields(figure, ())
    allow_blocks(figure, SIDES, "a figure")
    reject_prose(figure, "a caption inside ::: with or ::: without")
    kinds = [side.kind for side in figure.blocks]
    if sorted(kinds) != sorted(SIDES):
        raise LessonError(figure.place, shown(", ".join(kinds)), "one ::: with and one ::: without")
    return tuple(_side(side, scenarios) for side in figure.blocks)


def _side(side: Block, scenarios: dict[str, tuple[Lesson, Scenario]]) -> Clip:
    label = side.fields["title"].value if "title" in side.fields else ""
    run = side.fields.get("run")
    if run is None:
        return Clip(_text_only(side, "title", "step"), _find_step(side, scenarios), side=side.kind, label=label)
    if run.value not in handbook().runs:
        raise unknown_word(run.place, run.value, handbook().runs, "run")
    return Clip(_text_only(side, "title", "run"), run=run.value, side=side.kind, label=label)


def _text_only(block: Block, *fields: str) -> str:
    """Return a container's text as HTML. Raises LessonError if it contains another, or has a field beyond `fields`."""
    allow_fields(block, fields)
    allow_blocks(block, (), f"a {block.kind}")
    return _html(text_of(block))


def _html(markdown: str) -> str:
    return _KEY_WORD.sub(r'<span class="key-word" data-key="\1">\2</span>', html_of(markdown))


def _drawing(figure: Block) -> ChapterPart:
    allow_fields(figure, ("drawing",))
    allow_blocks(figure, (), "a figure")
    field = required(figure, "drawing")
    if field.value not in DRAWINGS:
        raise unknown_word(field.place, field.value, DRAWINGS, "drawing")
    return ChapterPart("figure", _html(text_of(figure)), drawing=DRAWINGS[field.value])


def _find_step(figure: Block, scenarios: dict[str, tuple[Lesson, Scenario]]) -> StepReference:
    """Look up a figure's `step: SCENARIO/STEP`."""
    field = required(figure, "step")
    scenario_id, _, step_id = field.value.partition("/")
    if scenario_id not in scenarios:
        raise unknown_word(field.place, scenario_id, scenarios, "scenario")
    lesson, scenario = scenarios[scenario_id]
    steps = [step.id for step in scenario.steps]
    if step_id not in steps:
        raise unknown_word(field.place, step_id, steps, f"step of {scenario_id}")
    return StepReference(lesson.id, scenario_id, step_id, scenario.title)
