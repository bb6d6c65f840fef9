"""Warnings about questions that a learner can answer from the position or the length of the options alone."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Final

from app.learning.lessons.model import Lesson, Scenario
from app.learning.lessons.questions.options import MultipleChoice
from app.learning.lessons.render import word_count

Labels = Sequence[tuple[str, str]]
"""The ID and the text of each option, as they are shown."""

HABITS: Final[dict[str, Callable[[Labels], tuple[str, str]]]] = {
    "first": lambda labels: labels[0],
    "second": lambda labels: labels[1],
    "last": lambda labels: labels[-1],
    "longest": lambda labels: max(labels, key=lambda label: len(label[1])),
    "shortest": lambda labels: min(labels, key=lambda label: len(label[1])),
}
"""Ways to choose an option without understanding the question."""
MIN_CHANCE: Final = 0.01
"""A habit is reported if guessing at random would do as well less often than this."""
MIN_EXTRA_WORDS: Final = 5
"""A right option stands out if it has this many words more than every wrong one, and twice as many."""


def choice_questions(scenarios: Sequence[Scenario]) -> list[MultipleChoice]:
    """Return the questions that show a list of options."""
    questions = (question for scenario in scenarios for question in scenario.questions if not question.is_opinion)
    return [question for question in questions if isinstance(question, MultipleChoice) and question.labels()]


def long_answers(scenario: Scenario) -> Iterator[str]:
    """Yield a message for each question whose right option is much longer than the wrong ones."""
    for question in choice_questions([scenario]):
        words = {option.id: word_count(option.says) for option in question.options}
        right = min(words[option] for option in question.right_options)
        wrong = max((count for option, count in words.items() if option not in question.right_options), default=right)
        if right >= max(2 * wrong, wrong + MIN_EXTRA_WORDS):
            yield f"question {question.id}: the right option has {right} words, and no wrong one has more than {wrong}"


def winning_habits(lesson: Lesson) -> Iterator[str]:
    """Yield a message for each habit that answers a lesson's questions much better than guessing does."""
    questions = choice_questions(lesson.scenarios)
    odds = [len(question.right_options) / len(question.options) for question in questions]
    for name, choose in HABITS.items():
        right = sum(choose(question.labels())[0] in question.right_options for question in questions)
        if _chance_of_at_least(right, odds) < MIN_CHANCE:
            yield f"a learner who always picks the {name} option is right in {right} of {len(questions)} questions"


def _chance_of_at_least(successes: int, odds: Sequence[float]) -> float:
    """Return the probability of that many successes or more, in independent trials with the given odds."""
    exactly = [1.0]
    for odd in odds:
        exactly = [same * (1 - odd) + fewer * odd for same, fewer in zip([*exactly, 0], [0, *exactly], strict=True)]
    return sum(exactly[successes:])
