"""The chapters: their size, their links, and what `lessons check` says about a mistake."""

import re

import pytest

from app.common.data import data_folder
from app.learning.handbook.chapters import load_chapters
from app.learning.handbook.load import PICTURES
from app.learning.lesson_tools.chapter import check_chapter
from app.learning.lessons import load
from app.learning.lessons.render import plain_html, word_count
from tests.catalogue import built_in_lessons
from tests.lessons.samples import FIGURE, SWITCH, only_lesson, write_chapter, write_lesson

LESSONS = built_in_lessons().working
CHAPTERS = load_chapters(LESSONS, "en")


def test_lessons_1_to_3_have_a_chapter():
    assert [chapter.lesson.number for chapter in CHAPTERS.values()] == [1, 2, 3]


@pytest.mark.parametrize("chapter", CHAPTERS.values(), ids=CHAPTERS)
def test_a_chapter_has_about_3000_words_and_its_figures_are_those_of_steps(chapter):
    parts = [part for section in chapter.all_sections for part in section.parts]
    # A figure with a switch shows one caption at a time.
    shown = " ".join(part.clips[0].html if part.clips else part.html for part in parts)
    assert 2_700 <= word_count(plain_html(shown)) <= 3_700
    assert 8 <= sum(bool(part.clips) for part in parts) <= 12
    clips = [clip for part in parts for clip in part.clips]
    assert len({clip.anchor for clip in clips}) == len(clips)
    places = [clip.step for clip in clips if clip.step]
    for place in places:
        steps = built_in_lessons().lesson(place.lesson).scenario(place.scenario).steps
        assert next(step for step in steps if step.id == place.step).figure
    problems, translations = check_chapter(chapter.lesson, built_in_lessons())
    assert (problems, [report.language for report in translations]) == ([], ["zh-CN"])


@pytest.mark.parametrize("chapter", load_chapters(LESSONS, "zh-CN").values(), ids=CHAPTERS)
def test_the_chinese_chapter_is_complete_and_its_emphasis_is_rendered(chapter):
    assert chapter.is_translated
    # CommonMark does not close an emphasis between a full stop and an ideograph.
    assert "*" not in chapter.text


def test_every_link_to_a_chapter_leads_to_a_section():
    known = {f"{chapter.path}#{section.id}" for chapter in CHAPTERS.values() for section in chapter.all_sections}
    known |= {chapter.path for chapter in CHAPTERS.values()}
    texts = [path.read_text(encoding="utf-8") for path in data_folder("lessons").glob("*/**/*.md")]
    links = {link for text in texts for link in re.findall(r"\]\((/chapter/[^)]*)\)", text)}
    assert len(links) > 10
    assert links - known == set()


def test_a_chapter_is_no_part_of_the_revision(tmp_path):
    plain = only_lesson(load(write_lesson(tmp_path / "plain")))
    lesson = only_lesson(write_chapter(tmp_path / "written"))
    assert list(load_chapters([lesson], "en")) == [lesson.id]
    assert (lesson.revision.id, lesson.files) == (plain.revision.id, plain.files)


def test_a_switch_has_its_sides_in_the_order_of_the_text(tmp_path):
    [chapter] = load_chapters(write_chapter(tmp_path, FIGURE, SWITCH).working, "en").values()
    [(first, second)] = [part.clips for part in chapter.sections[0].parts if part.clips]
    assert (first.side, first.label, first.anchor) == ("without", "Two of four", "figure-half-without")
    assert (second.side, second.label, second.step.scenario) == ("with", "", "first")
    assert "Both pairs elect a leader." in chapter.text


def test_the_browser_has_every_adjustable_picture():
    module = (data_folder("static") / "js/views/pictures/adjustable.js").read_text(encoding="utf-8")
    assert tuple(re.findall(r'^  "?([a-z-]+)"?: .*create', module, re.MULTILINE)) == PICTURES


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ("first/", "frist/", "chapter.md:12:7: found 'frist'"),
        ("STEP", "nowhere", "chapter.md:12:7: found 'nowhere'"),
        ("§5.2", "§15.2", "the source '§15.2' is unknown"),
        ("::: section timers", "Stray.\n\n::: section timers", "chapter.md:6:1: found 'Stray.'"),
        (FIGURE, "::: optional timers\ntitle: More\n\nText.\n:::\n", "found 'optional timers'"),
        (FIGURE, "::: optional more\n\nText.\n:::\n", "an optional without title"),
        ("::: figure", "::: picture", "found 'picture'"),
        ("step: first/STEP", "picture: majority", "chapter.md:12:10: found 'majority'"),
        (FIGURE, SWITCH.replace("run: half", "run: halve"), "found 'halve'"),
        (FIGURE, SWITCH.replace("::: without", "::: with"), "one ::: with and one ::: without"),
        (FIGURE, SWITCH.replace("run: half", "run: half\nstep: first/STEP"), "found 'step'"),
    ],
)
def test_the_check_names_a_mistake(tmp_path, old, new, problem):
    catalogue = write_chapter(tmp_path, old, new)
    problems, _ = check_chapter(only_lesson(catalogue), catalogue)
    assert len(problems) == 1
    assert problem in problems[0]
