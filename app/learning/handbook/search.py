"""The corpus of the handbook's search. The search itself runs in the browser (`static/js/search`)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Final, Literal

import yaml

from app.common.data import data_folder
from app.common.languages import Words
from app.learning.handbook.chapters import Chapter, load_chapters
from app.learning.handbook.load import handbook
from app.learning.handbook.model import Handbook, Section
from app.learning.handbook.wordings import load_wordings
from app.learning.lessons.model import Lesson
from app.learning.lessons.render import plain_html
from raft_core.sim.scenario import EDITION
from raft_core.variant import VARIANTS

MAX_QUERY_LENGTH: Final = 1_000
"""The length of a query, which may be a whole line of a log."""


@dataclass(slots=True, frozen=True)
class SearchEntry:
    """Something that the search finds.

    A result quotes one of the `passages`, each an anchor and a text. `keywords` count almost like the title. `hidden`
    is searched but never quoted, because it could give an answer away. With a `script`, the link opens that in the lab.
    `wordings` are other ways to ask for it, which are not shown either. Entries with the same path give one result.
    """

    kind: Literal["idea", "chapter", "question", "scenario", "variant"]
    title: str
    path: str
    passages: list[tuple[str, str]]
    keywords: str = ""
    hidden: str = ""
    script: str = ""
    wordings: list[str] = field(default_factory=list)


def build_corpus(lessons: Sequence[Lesson], words: Words) -> dict[str, object]:
    """Return the entries in a language, with the search's vocabulary and the known log messages."""
    book = handbook(words.tag)
    folder = data_folder("lessons") / "handbook"
    wordings = load_wordings(folder, words.tag)
    entries = (
        *_ideas(book, wordings["ideas"]),
        *_rules(book, wordings["rules"]),
        *_chapters(load_chapters(lessons, words.tag).values(), wordings["chapters"]),
        *_questions(book, wordings["questions"]),
        *_scenarios(lessons, wordings["scenarios"]),
        *_variants(words),
    )
    vocabulary = yaml.safe_load((folder / "vocabulary.yaml").read_text(encoding="utf-8"))
    return {
        "entries": [asdict(entry) for entry in entries],
        "messages": _log_messages(),
        "edition": EDITION,
        **vocabulary,
    }


def _log_messages() -> list[dict[str, object]]:
    """Return the messages that `import` explains, in English like its reports, with patterns for JavaScript."""
    # The static site's lab starts without this package.
    from raft_core.observe.services.message import load_messages

    return [
        {
            "patterns": [pattern.replace("(?P<", "(?<") for pattern in message.patterns],
            "template": message.template,
            "rating": message.rating,
            "author": message.name_author(),
            "is_error": message.kind == "error",
            "signs": message.signs if message.is_generic else "",
            "needs_message": message.table == "errors",
        }
        for message in load_messages()
    ]


def _ideas(book: Handbook, wordings: Mapping[str, list[str]]) -> Iterator[SearchEntry]:
    for page in book.pages.values():
        passages = [("", page.summary), *(passage for section in page.sections for passage in _passages(section))]
        path, keywords = f"/handbook/{page.id}", " ".join(page.words)
        yield SearchEntry("idea", page.title, path, passages, keywords, wordings=wordings.get(page.id, []))


def _rules(book: Handbook, wordings: Mapping[str, list[str]]) -> Iterator[SearchEntry]:
    """Yield an entry for each rule of Figure 2. As a small part of a long page, a rule would rank too low."""
    for page in book.pages.values():
        for rule in (item for section in page.sections for item in section.items):
            yield SearchEntry(
                "idea", page.title, f"/handbook/{page.id}", _passages(rule), wordings=wordings.get(rule.id, [])
            )


def _chapters(chapters: Iterable[Chapter], wordings: Mapping[str, list[str]]) -> Iterator[SearchEntry]:
    """Yield an entry for each section of the chapters. A caption is not quoted, because it needs its figure."""
    for chapter in chapters:
        for section in chapter.all_sections:
            paragraphs = [text for part in section.parts if part.kind != "figure" for text in _paragraphs(part.html)]
            passages = [("", text) for text in paragraphs or [chapter.summary]]
            path, name = f"{chapter.path}#{section.id}", f"{chapter.lesson.id}/{section.id}"
            yield SearchEntry("chapter", section.title, path, passages, wordings=wordings.get(name, []))


def _questions(book: Handbook, wordings: Mapping[str, list[str]]) -> Iterator[SearchEntry]:
    for question in book.questions.values():
        path, passages = f"/handbook/questions/{question.id}", [("", _plain(question.answer))]
        run = _plain(question.run.text)
        yield SearchEntry(
            "question", question.title, path, passages, hidden=run, wordings=wordings.get(question.id, [])
        )


def _scenarios(lessons: Iterable[Lesson], wordings: Mapping[str, list[str]]) -> Iterator[SearchEntry]:
    for lesson in lessons:
        for scenario in lesson.scenarios:
            path, passages = f"/lab?lesson={lesson.id}&scenario={scenario.id}", [("", scenario.summary)]
            steps = " ".join(f"{step.title} {step.text}" for step in scenario.steps)
            yield SearchEntry(
                "scenario", scenario.title, path, passages, hidden=steps, wordings=wordings.get(scenario.id, [])
            )


def _variants(words: Words) -> Iterator[SearchEntry]:
    for variant in VARIANTS.values():
        servers = " ".join(f"S{number + 1}" for number in range(max(3, variant.smallest_cluster)))
        script = f"cluster {servers} timing=classroom variant={variant.name}\n"
        names = " ".join((variant.name, *variant.ids))
        yield SearchEntry("variant", words(variant.title), "/lab", [("", words(variant.story))], names, script=script)


def _passages(section: Section) -> list[tuple[str, str]]:
    return [(section.id, text) for text in _paragraphs(section.text)]


def _paragraphs(html: str) -> list[str]:
    return [text for paragraph in html.split("</p>") if (text := _plain(paragraph))]


def _plain(html: str) -> str:
    return " ".join(plain_html(html).split())
