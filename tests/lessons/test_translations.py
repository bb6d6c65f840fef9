"""Tests for the built-in translations, and for the marks on texts that are still in English."""

from __future__ import annotations

import re

import pytest

from app.learning.lesson_tools.wording import wording
from app.learning.lessons import load
from app.learning.lessons.document import catalogue_document, lesson_document
from app.learning.lessons.load import note_translation
from app.learning.lessons.render import IDEOGRAPH, html_of
from app.learning.lessons.words import explained, words
from tests.catalogue import built_in_lessons
from tests.lessons.samples import only_lesson, write_lesson

CHINESE = "zh-CN"
TRANSLATED = ["first-steps", "why-consensus-is-hard", "the-raft-algorithm", "raft-in-practice", "capstone"]


@pytest.mark.parametrize("lesson_id", TRANSLATED)
def test_built_in_translation_is_complete_and_current(lesson_id):
    lesson = built_in_lessons().lesson(lesson_id)
    assert len(lesson.reports) == len(lesson.scenarios) + 1
    assert [report for report in lesson.reports if report.problem or report.missing or report.stale] == []


@pytest.mark.parametrize("lesson_id", TRANSLATED)
def test_built_in_translation_changes_only_the_wording(lesson_id):
    lesson = built_in_lessons().lesson(lesson_id)
    for original, other in zip(lesson.scenarios, lesson.translations[CHINESE].scenarios, strict=True):
        assert other.fingerprint == original.fingerprint
        assert [scripts_of(step) for step in other.steps] == [scripts_of(step) for step in original.steps]
        assert list(wording(other, lesson.works)) == []
        # Markdown does not end bold text between Chinese punctuation and a letter.
        assert [step.id for step in other.steps if "*" in step.html + step.reveal + step.notes] == []


def scripts_of(step):
    return re.findall(r'data-do="[^"]*"(?: data-by-\w+)?', step.html + step.solution + "".join(step.hints))


def translate(folder, text):
    path = write_lesson(folder) / "04-small" / "01-first" / f"scenario.{CHINESE}.md"
    path.write_text(text, encoding="utf-8")
    return path


def test_missing_and_outdated_texts_are_listed_as_english(tmp_path):
    path = translate(tmp_path, "---\ntitle: 第一个场景\nsummary: S3 参选。\n---\n")
    note_translation(path)
    original = path.with_name("scenario.md")
    original.write_text(original.read_text().replace("summary: S3 stands.", "summary: S3 runs."))
    lesson = only_lesson(load(tmp_path).spoken(CHINESE))
    scenario = lesson_document(lesson, lesson.scenarios[0])["scenario"]
    assert (scenario["title"], scenario["language"]) == ("第一个场景", CHINESE)
    assert "title" not in scenario["english"]
    assert {"summary", f"{scenario['steps'][0]['id']}/title"} <= set(scenario["english"])


def test_file_without_a_usable_translation_is_all_english(tmp_path):
    translate(tmp_path, "no front matter")
    (entry,) = catalogue_document(load(tmp_path).spoken(CHINESE))
    assert (entry["english"], entry["scenarios"][0]["english"]) == (["*"], ["*"])


def test_every_word_is_explained_in_chinese():
    assert [word.name for word in words(CHINESE) if not IDEOGRAPH.search(word.says)] == []


def test_chinese_words_are_marked_without_spaces_but_not_in_quotation_marks():
    (text,) = explained([html_of("它的选举计时器到期，领导者发送 AppendEntries。见“日志”。")], CHINESE)  # noqa: RUF001
    assert re.findall(r'">([^<]+)</span>', text) == ["选举计时器", "领导者", "AppendEntries"]


def test_chinese_lesson_explains_its_words_in_chinese():
    lesson = built_in_lessons().spoken(CHINESE).lesson("first-steps")
    first = lesson_document(lesson, lesson.scenarios[0])["scenario"]["steps"][0]
    assert f'data-says="{words(CHINESE)[0].says}">领导者</span>' in first["html"]
