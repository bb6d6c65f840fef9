"""All text that students read is translatable, and the catalogues are consistent with the code."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import pytest
from babel.messages import Catalog
from babel.messages.pofile import read_po

from app.common.languages import Words, load_languages, read_words
from app.common.po import parse_po
from raft_core.phrase import Text, Texts, listed
from tests.catalogue import built_in_lessons
from tools.environment import ROOT
from tools.translations import english, extract, untranslated, update, write_catalog

TEMPLATES: Final = ROOT / "templates"
LANGUAGES: Final = [words for words in load_languages() if words.tag != "en"]
IN_ENGLISH: Final = {TEMPLATES / "lab" / "reference.html", *TEMPLATES.glob("lessons/sheets/*")}
"""The page that is generated from the code, and those that a command writes for the authors of lessons."""

_TAGS: Final = re.compile(r"\{[{%#].*?[}%#]\}|<(?:script|style|svg)\b.*?</(?:script|style|svg)>", re.DOTALL)
_ATTRIBUTE: Final = re.compile(r"""\b(?:aria-label|title|alt|placeholder)="([^"]*[A-Za-z]{2}[^"]*)\"""")
_TEXT: Final = re.compile(r">([^<>]*[A-Za-z]{2}[^<>]*)<")
BRAND: Final = "Orbital Raft"


def test_simplified_chinese_is_available() -> None:
    assert [words.tag for words in LANGUAGES] == ["zh-CN"]


@pytest.mark.parametrize("words", LANGUAGES, ids=lambda words: words.tag)
def test_translations_use_the_fields_of_the_english(words: Words) -> None:
    assert [key for key, (made_from, other) in words.texts.items() if fields(made_from) != fields(other)] == []
    assert [text for text, other in words.browser_texts.items() if not fields(other) <= fields(text)] == []


@pytest.mark.parametrize("path", sorted((ROOT / "locales").glob("*.po")), ids=lambda path: path.stem)
def test_catalogue_is_parsed_as_babel_parses_it(path: Path) -> None:
    with path.open("rb") as file:
        expected = [(each.context or "", each.id, each.string, each.fuzzy) for each in read_po(file)]
    entries = parse_po(path.read_text(encoding="utf-8"))
    assert [(each.context, each.english, each.translation, each.fuzzy) for each in entries][1:] == expected[1:]


@pytest.mark.slow
def test_every_text_in_the_browser_is_extracted() -> None:
    scripts = ROOT / "static" / "js"
    paths = {*scripts.rglob("*.js")} - {scripts / "words" / "translate.js", *scripts.glob("vendor/**/*.js")}
    source = "".join(path.read_text(encoding="utf-8") for path in paths)
    literal = re.compile(r'\b(?:t\(|tc\(\s*"[^".]+",)\s*("(?:[^"\\]|\\.)*"|\'[^\']*\')[,)]')
    texts = [ast.literal_eval(text) for text in literal.findall(source)]
    assert len(texts) == len(re.findall(r"\btc?\(", source))
    assert set(texts) == {message.id for message in extract() if message.locations}


def test_changed_english_becomes_fuzzy_and_is_not_translated(tmp_path: Path) -> None:
    path, old, new = tmp_path / "de.po", Catalog("de", fuzzy=False), Catalog()
    old.add("The room has ended.", "Der Raum ist zu.", context="errors.over")
    old.add("Save the script", "Skript speichern")
    old.add('Say "yes"\n', 'Sag "ja"\n', context="vote")
    write_catalog(path, old)
    new.add("The room has now ended.", context="errors.over")
    new.add("Save this script")
    new.add('Say "yes"\n', context="vote")
    new.add("Quorum")
    assert list(untranslated(update(path, new))) == [
        "fuzzy: 'The room has now ended.' (errors.over)",
        "fuzzy: 'Save this script'",
        "missing: 'Quorum'",
    ]
    words = read_words(path)
    assert (words.texts, words.browser_texts, words.offered) == ({}, {'vote\x04Say "yes"\n': 'Sag "ja"\n'}, True)


def test_new_language_is_not_offered_yet(tmp_path: Path) -> None:
    update(tmp_path / "pt-BR.po", Catalog())
    assert not read_words(tmp_path / "pt-BR.po").offered


def fields(text: str) -> set[str]:
    return set(re.findall(r"\{([\w.]+)", text))


def test_chinese_has_spaces_only_around_latin_words() -> None:
    words = load_languages().words("zh-CN")
    assert words(listed(["S1", "S2"])) == "S1 和 S2"
    assert words(listed(["选举", "写入"])) == "选举和写入"


def test_keys_are_unique() -> None:
    keys = [text.key for text in Texts.all()]
    assert len(keys) > 300
    assert len(keys) == len(set(keys))


@pytest.mark.slow
def test_calls_pass_all_fields_of_a_text() -> None:
    areas = {area.__name__: area for area in Texts.__subclasses__()}
    wrong = []
    for path in sorted([*(ROOT / "raft_core").rglob("*.py"), *(ROOT / "app").rglob("*.py")]):
        for call in calls(path):
            text = vars(areas.get(call.func.value.id, Texts)).get(call.func.attr)
            given = text.fields[:1] if call.args and isinstance(text, Text) else [each.arg for each in call.keywords]
            if isinstance(text, Text) and sorted(given) != sorted(text.fields):
                wrong.append(f"{path.relative_to(ROOT)}:{call.lineno}: {text.key}")
    assert wrong == []


def calls(path: Path) -> Iterator[ast.Call]:
    """Yield the calls of attributes, such as `Found.both_lead(...)`."""
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if (
            isinstance(node, ast.Call)
            and isinstance(node.func, ast.Attribute)
            and isinstance(node.func.value, ast.Name)
        ):
            yield node


@pytest.mark.parametrize(
    "page", sorted({*TEMPLATES.rglob("*.html")} - IN_ENGLISH), ids=lambda path: f"{path.parent.name}/{path.name}"
)
def test_templates_contain_no_literal_text(page: Path) -> None:
    bare = _TAGS.sub("", page.read_text(encoding="utf-8"))
    said = [text.strip() for found in (_ATTRIBUTE, _TEXT) for text in found.findall(bare)]
    assert [text for text in said if text.replace(BRAND, "").strip(" |")] == []


def test_lesson_translations_are_valid() -> None:
    reports = [report for lesson in built_in_lessons().working for report in lesson.reports]
    assert [(report.file, report.problem) for report in reports if report.problem] == []


def test_texts_of_rules_and_variants_are_extracted() -> None:
    texts = english()
    assert texts["rule.may_grant_vote.one_vote.question"] == "Is the vote free?"
    assert texts["variant.forgets_vote.title"] == "Forgets its vote in a crash"
    assert not [key for key, text in texts.items() if text.startswith("diss. ")]


def test_election_scenario_is_translated() -> None:
    lesson = built_in_lessons().spoken("zh-CN").lesson("the-raft-algorithm")
    assert (lesson.title, lesson.scenario("an-election").title) == ("Raft 算法", "领导者选举")
