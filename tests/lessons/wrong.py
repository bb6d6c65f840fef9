"""A chooser that answers every question wrongly."""

from __future__ import annotations

from itertools import permutations

from app.learning.lesson_tools.rehearsal import play_detours
from app.learning.lesson_tools.trial import Chooser, LessonTrial, solve
from app.learning.lessons import Question, Scenario
from app.learning.lessons.questions.design import Design
from app.learning.lessons.questions.number import Number
from app.learning.lessons.questions.order import Order
from app.learning.lessons.questions.prediction import Prediction


def wrong(scenario: Scenario, number: int, solved: LessonTrial | None = None) -> Chooser:
    """Return a chooser that picks the wrong answer at index `number`, wrapping around if there are fewer.

    `solved` is the scenario's solution with its detours, if the caller has already played it.
    """
    asked = (solved or play_detours(solve(scenario))).progress

    def choose(question: Question) -> str:
        if isinstance(question, Design):
            falling = [option.id for option in question.options if option.id not in question.answer.split(",")]
            return falling[number % len(falling)]
        if isinstance(question, Prediction):
            choices = [option.id for option in question.options]
        elif isinstance(question, Order):
            choices = [",".join(order) for order in permutations(item.id for item in question.items)]
        elif isinstance(question, Number):
            choices = [str(int(question.answer) * factor + 1) for factor in (2, 3)]
        else:
            choices = list(asked.answers.asked[question.id].candidates)
        answer = asked.answer_to(question.id)
        assert answer is not None
        assert answer.came_true is not None
        others = [choice for choice in choices if not question.is_right(choice, answer.came_true)]
        return others[number % len(others)]

    return choose
