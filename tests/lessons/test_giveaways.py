"""Neither the position nor the length of an option says whether it is right."""

from dataclasses import replace

import pytest

from app.learning.lesson_tools.giveaways import HABITS, choice_questions, long_answers, winning_habits
from app.learning.lessons import load
from tests.catalogue import built_in_lessons
from tests.lessons.samples import SCENARIO, only_lesson, replaced, write_lesson

LESSONS = built_in_lessons().working
SCENARIOS = [scenario for lesson in LESSONS for scenario in lesson.scenarios]


def shown_ids(question):
    return [option for option, _ in question.labels()]


@pytest.mark.parametrize("habit", HABITS)
def test_no_habit_gets_40_percent_of_the_three_option_questions_right(habit):
    questions = [question for question in choice_questions(SCENARIOS) if len(question.options) == 3]
    right = sum(HABITS[habit](question.labels())[0] in question.right_options for question in questions)
    assert len(questions) > 80
    assert right < 0.4 * len(questions)


def test_a_translation_shows_the_options_in_the_same_order():
    for lesson in LESSONS:
        english, chinese = (choice_questions(each.scenarios) for each in (lesson, lesson.translations["zh-CN"]))
        assert list(map(shown_ids, english)) == list(map(shown_ids, chinese))


def test_the_written_order_matters_only_in_an_ordered_question():
    for question in choice_questions(SCENARIOS):
        backwards = replace(question, options=question.options[::-1])
        assert shown_ids(backwards) == shown_ids(question)[:: -1 if question.is_ordered else 1]


def test_keeping_the_written_order_keeps_the_revision(tmp_path):
    plain = only_lesson(load(write_lesson(tmp_path / "plain")))
    text = replaced(SCENARIO, "answer: stands\n", "answer: stands\nordered: yes\n")
    ordered = only_lesson(load(write_lesson(tmp_path / "ordered", scenario=text)))
    assert ordered.scenarios[0].questions[0].is_ordered
    assert ordered.revision.id == plain.revision.id


@pytest.mark.parametrize(("habit", "is_right_last"), [("first", False), ("last", True)])
def test_the_check_warns_if_one_position_usually_wins(habit, is_right_last):
    def arrange(step):
        if (question := step.question) is None or question.kind != "predict":
            return step
        options = sorted(question.options, key=lambda option: option.id == question.answer, reverse=not is_right_last)
        return replace(step, question=replace(question, options=tuple(options), is_ordered=True))

    lesson = built_in_lessons().lesson("the-raft-algorithm")
    scenarios = tuple(replace(each, steps=tuple(map(arrange, each.steps))) for each in lesson.scenarios)
    assert list(winning_habits(lesson)) == []
    [warning] = winning_habits(replace(lesson, scenarios=scenarios))
    assert f"always picks the {habit} option" in warning


def test_the_check_warns_if_the_right_option_is_much_longer(tmp_path):
    text = replaced(SCENARIO, "It stands\n", "It stands, because it has heard from no leader\n")
    [warning] = long_answers(only_lesson(load(write_lesson(tmp_path, scenario=text))).scenarios[0])
    assert warning == "question what: the right option has 9 words, and no wrong one has more than 2"
