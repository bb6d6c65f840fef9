"""The kinds of question, by the name of their container in a lesson."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from app.learning.lessons.questions.base import Question
from app.learning.lessons.questions.design import Design
from app.learning.lessons.questions.form import RuleForm
from app.learning.lessons.questions.number import Number
from app.learning.lessons.questions.order import Order
from app.learning.lessons.questions.pick import Pick
from app.learning.lessons.questions.prediction import Prediction
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.questions.vote import VoteQuestion

KINDS: Final[Mapping[str, type[Question]]] = {
    "predict": Prediction,
    "vote": VoteQuestion,
    "pick": Pick,
    "order": Order,
    "number": Number,
    "design": Design,
    "repair": Repair,
    "form": RuleForm,
}
