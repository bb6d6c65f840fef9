"""The reading between a scenario and its problem, and what `lessons check` says about a mistake in `path.md`."""

import pytest

from app.learning.handbook.chapters import load_chapters
from app.learning.lesson_tools.chapter import check_path
from app.learning.lesson_tools.check import unknown_challenge
from app.learning.lessons import load
from app.learning.lessons.document import lesson_document
from app.learning.lessons.model import SectionQuestion
from app.learning.lessons.parse_path import WORDS_PER_MINUTE
from app.learning.lessons.render import plain_html, word_count
from tests.catalogue import built_in_lessons
from tests.lessons.samples import only_lesson, write_chapter

CHAPTERS = load_chapters(built_in_lessons().working, "en")
QUESTION = """::: question timers
answer: timer

Why does S3 stand?

::: option timer
because: It has heard from no leader.

Its timer ran out.
:::

::: option asked
because: Nobody asks a server to stand.

S1 asked it to.
:::
:::
"""
PATH = f"---\nfirst: [timers]\n---\n\n{QUESTION}"


def write_path(folder, old="", new=""):
    """Return a catalogue with one small lesson, whose path has a text replaced."""
    lesson = only_lesson(write_chapter(folder))
    (lesson.folder / "path.md").write_text(PATH.replace(old, new), encoding="utf-8")
    return load(folder)


@pytest.mark.parametrize("chapter", CHAPTERS.values(), ids=CHAPTERS)
def test_every_section_follows_one_core_scenario_and_has_a_question(chapter):
    sections = [section for scenario in chapter.lesson.core for section in scenario.reading]
    assert sorted(each.id for each in sections) == sorted(each.id for each in chapter.sections)
    assert all(each.question for each in sections)
    assert [problem for scenario in chapter.lesson.core for problem in unknown_challenge(scenario)] == []
    # The chapter's own time is rounded to five minutes, and leaves out the questions.
    assert abs(sum(each.minutes - 1 for each in sections) - chapter.minutes) <= 5


@pytest.mark.parametrize("chapter", CHAPTERS.values(), ids=CHAPTERS)
def test_the_chinese_questions_are_complete(chapter):
    problems, (report,) = check_path(chapter.lesson, built_in_lessons())
    assert (problems, report.language, report.missing, report.stale) == ([], "zh-CN", (), ())


def test_lesson_1_needs_at_most_18_minutes_of_reading():
    chapter = CHAPTERS["why-consensus-is-hard"]
    questions = sum(len(scenario.reading) for scenario in chapter.lesson.core)
    assert sum(scenario.reading_minutes for scenario in chapter.lesson.core) <= 18
    # The sections' minutes are rounded, so count the words too. A figure with a switch shows one caption at a time.
    shown = [part.clips[0].html if part.clips else part.html for each in chapter.sections for part in each.parts]
    assert word_count(plain_html(" ".join(shown))) / WORDS_PER_MINUTE + questions <= 18


def test_lesson_1_shows_no_figure_of_a_scenario_before_it_is_played():
    chapter = CHAPTERS["why-consensus-is-hard"]
    sections, unplayed = {each.id: each for each in chapter.sections}, [each.id for each in chapter.lesson.scenarios]
    for scenario in chapter.lesson.core:
        unplayed.remove(scenario.id)
        parts = [part for section in scenario.reading for part in sections[section.id].parts]
        assert [clip.anchor for part in parts for clip in part.clips if clip.step.scenario in unplayed] == []


def test_the_right_option_has_no_fixed_place():
    sections = [section for each in CHAPTERS.values() for scenario in each.lesson.core for section in scenario.reading]
    questions = [each.question for each in sections if isinstance(each.question, SectionQuestion)]
    places = [[option.is_right for option in question.options].index(True) for question in questions]
    assert max(map(places.count, places)) <= len(places) / 2


def test_a_path_adds_the_reading_and_is_no_part_of_the_revision(tmp_path):
    plain, lesson = only_lesson(write_chapter(tmp_path / "plain")), only_lesson(write_path(tmp_path / "written"))
    assert (lesson.revision.id, lesson.files) == (plain.revision.id, plain.files)
    scenario = lesson_document(lesson, lesson.scenarios[0])["scenario"]
    reading = {"title": "Timers", "path": "/chapter/small?after=first#timers", "sections": 1, "minutes": 2}
    assert (scenario["reading"], scenario["onward"]) == (reading, {"kind": "recap", "path": "/recap/small"})


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ("first:", "frist:", "found 'frist'"),
        ("[timers]", "[timres]", "found 'timres'"),
        ("[timers]", "[timers, timers]", "each section once"),
        ("[timers]", "timers", "a list"),
        ("question timers", "question votes", "path.md:5:5: found 'votes'"),
        ("answer: timer", "answer: clock", "path.md:6:9: found 'clock'"),
        ("because: It has heard from no leader.\n", "", "an option without because"),
        ("::: question", "Stray.\n\n::: question", "found 'Stray.'"),
        (QUESTION, "::: question timers\nanswer: a\n\nWhy?\n:::\n", "fewer than two options"),
        (QUESTION, "::: problem timers\ntype: who-votes\nlevel: one\n:::\n", "found 'one'"),
    ],
)
def test_the_check_names_a_mistake_and_the_lesson_works_without_its_reading(tmp_path, old, new, problem):
    catalogue = write_path(tmp_path, old, new)
    (found,), _ = check_path(only_lesson(catalogue), catalogue)
    assert problem in found
    assert only_lesson(catalogue).scenarios[0].reading == ()


def test_the_check_names_an_unknown_problem(tmp_path):
    lesson = only_lesson(write_path(tmp_path, QUESTION, "::: problem timers\ntype: who-votes\nlevel: 9\n:::\n"))
    (found,) = unknown_challenge(lesson.scenarios[0])
    assert found.startswith("path.md: problem timers: there is no level 9")
