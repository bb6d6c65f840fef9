"""Tests for loading a folder of lessons."""

from __future__ import annotations

from pathlib import Path

import pytest

from app.learning.lessons import BrokenLesson, load
from app.learning.lessons.document import catalogue_document
from tests.catalogue import built_in_lessons
from tests.lessons.samples import LESSON, SCENARIO, write_lesson


def write_several(folder: Path) -> Path:
    write_lesson(folder, LESSON.replace("id: small", "id: zulu"), name="03-zulu")
    write_lesson(folder, LESSON.replace("id: small", "id: broken"), SCENARIO.replace("ask:", "task:"), name="02-broken")
    write_lesson(folder, LESSON.replace("id: small", "id: alpha"), name="10-alpha")
    return folder


def test_lessons_are_sorted_by_number(tmp_path: Path) -> None:
    assert [lesson.id for lesson in load(write_several(tmp_path)).lessons] == ["broken", "zulu", "alpha"]


def test_broken_lesson_is_listed_and_does_not_affect_others(tmp_path: Path) -> None:
    catalogue = load(write_several(tmp_path))
    (broken,) = catalogue.broken
    assert [lesson.id for lesson in catalogue.working] == ["zulu", "alpha"]
    assert broken.title == "A small lesson"
    assert broken.reasons[0].startswith("02-broken/01-first/scenario.md:21:1: found 'task'")
    entry = catalogue_document(catalogue)[0]
    assert (entry["broken"], entry["scenarios"]) == ([broken.reasons[0]], [])


def test_every_broken_file_is_reported(tmp_path: Path) -> None:
    write_lesson(tmp_path, "no front matter", "none here either")
    (lesson,) = load(tmp_path).lessons
    assert isinstance(lesson, BrokenLesson)
    assert [reason.partition(":")[0] for reason in lesson.reasons] == [
        "04-small/lesson.md",
        "04-small/01-first/scenario.md",
    ]


def test_a_lesson_without_a_scenario_is_broken(tmp_path: Path) -> None:
    (tmp_path / "01-empty").mkdir()
    (tmp_path / "01-empty" / "lesson.md").write_text(LESSON.replace("id: small", "id: empty"), encoding="utf-8")
    (lesson,) = load(tmp_path).lessons
    assert isinstance(lesson, BrokenLesson)
    assert "no scenario; add a folder such as 01-an-election" in lesson.reasons[0]


def test_duplicate_lesson_id_is_an_error(tmp_path: Path) -> None:
    write_lesson(tmp_path, name="01-small")
    write_lesson(tmp_path, name="02-small")
    catalogue = load(tmp_path)
    assert [lesson.id for lesson in catalogue.working] == ["small"]
    assert "01-small has the id small too" in catalogue.broken[0].reasons[0]


def test_unrelated_files_and_folders_are_ignored(tmp_path: Path) -> None:
    write_lesson(tmp_path)
    (tmp_path / "drafts").mkdir()
    (tmp_path / "README.md").write_text("How to write one.", encoding="utf-8")
    assert [lesson.id for lesson in load(tmp_path).lessons] == ["small"]


def test_lookup_errors_list_the_available_ids(tmp_path: Path) -> None:
    catalogue = load(write_several(tmp_path))
    with pytest.raises(KeyError, match="there is no lesson 'gamma'; lessons are zulu, alpha"):
        catalogue.lesson("gamma")
    with pytest.raises(KeyError, match=r"lesson broken cannot be opened: 02-broken/01-first/scenario\.md:21"):
        catalogue.lesson("broken")
    with pytest.raises(KeyError, match="lesson zulu has no scenario 'last'; its scenarios are first"):
        catalogue.lesson("zulu").scenario("last")


def test_missing_folder_raises(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError, match="there is no folder"):
        load(tmp_path / "nowhere")


def test_all_built_in_lessons_load() -> None:
    catalogue = built_in_lessons()
    assert not catalogue.broken
    assert catalogue.working


def test_folders_may_have_more_than_two_digits(tmp_path: Path) -> None:
    for name in ("100-hundred", "99-many"):
        write_lesson(tmp_path, LESSON.replace("id: small", f"id: {name.partition('-')[2]}"), name=name)
    assert [lesson.id for lesson in load(tmp_path).working] == ["many", "hundred"]
