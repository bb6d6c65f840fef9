"""The texts of a scenario's page: each step's situation, question and answer, without what operates the lab."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, Final

from app.common.languages import Words
from app.learning.lessons.model import Step
from app.learning.lessons.questions.base import Question
from app.learning.lessons.questions.pick import NOBODY, Pick
from raft_core.phrase import Text, Texts

_TASK: Final = re.compile(r'<div class="task">.*?</div>', re.DOTALL)
_ACTION: Final = re.compile(r'<span class="act"[^>]*>(.*?)</span>', re.DOTALL)
_WHY: Final = re.compile(r'<a href="\?why">.*?</a>', re.DOTALL)
_RECORDING: Final = re.compile(r'<a href="[^":]*\.jsonl">(.*?)</a>', re.DOTALL)


class ScenarioTexts(Texts):
    """The labels of a scenario's page."""

    length = Text("{steps:step|steps} · {minutes} min")
    show_answers = Text("Show answers")
    presenters_notes = Text("Presenter's notes")
    print = Text("Print")
    goal = Text("Goal: {goal}")
    answer = Text("Answer: {answer}")
    entry = Text("entry {index} of {server}")
    any_of = Text("any of these: {picks}")
    show_answer = Text("Show the answer")
    hide_answer = Text("Hide the answer")
    show_conclusion = Text("Show the conclusion")
    hide_conclusion = Text("Hide the conclusion")
    in_the_lab = Text("In the lab:")
    then = Text("Then:")
    for_presenter = Text("For the presenter")
    ungraded = Text("In a lecture, this question earns no points.")
    teach = Text("Teach this scenario")
    uncounted = Text("The homework is closed. Work in the lab no longer counts toward it.")
    open_step = Text("Open this step")
    present = Text("Present from here")
    save_picture = Text("Save picture")
    play = Text("Play this scenario")


@dataclass(slots=True, frozen=True)
class StepTexts:
    """A step as it is read. `situation` and `conclusion` are HTML.

    A step that leaves the way to the learner has `goals` in place of a question. `answer` has several lines for an
    order. The labels of the step's buttons are HTML too. The `later_actions` follow the question, and may give its
    answer away.
    """

    step: Step
    situation: str
    conclusion: str
    goals: list[str]
    question: dict[str, Any] | None
    answer: list[str]
    actions: list[str]
    later_actions: list[str]

    @property
    def is_ungraded(self) -> bool:
        """Whether the step has a question without points."""
        return self.step.question is not None and self.step.question.points == 0


def step_texts(step: Step, asked: dict[str, Any] | None, acts_before_question: int, words: Words) -> StepTexts:
    """Return the texts of a step. `asked` is the document of its question, after a right answer."""
    is_open_ended = step.question is None and bool(step.solution or step.moves or not step.acts)
    goals = [goal.title for goal in step.goals if goal.required and is_open_ended]
    answer = _answer(step.question, asked, words) if step.question is not None and asked is not None else []
    actions = [label for task in _TASK.findall(step.html) for label in _ACTION.findall(task)]
    cut = acts_before_question if step.question is not None else len(actions)
    return StepTexts(step, _prose(step.html), _prose(step.reveal), goals, asked, answer, actions[:cut], actions[cut:])


def resolve_links(html: str, base: str) -> str:
    """Put the base path in front of a lesson's links, which are written for the lab's address."""
    return html.replace('href="?', 'href="/lab?').replace('href="/', f'href="{base}/')


def _prose(html: str) -> str:
    """Remove the tasks, and the links that only work in the lab."""
    return _RECORDING.sub(r"\1", _WHY.sub("", _TASK.sub("", html)))


def _answer(question: Question, asked: dict[str, Any], words: Words) -> list[str]:
    # The outcome of a design only says that it has worked.
    right = question.right_choice if question.is_per_branch else asked["came_true"] or question.answer
    options = {option["id"]: option["says"] for option in asked["options"]}
    if re.fullmatch(r"\d+\.\d+", right):
        # A measured time has microseconds.
        right = f"{round(float(right), 2):g}"
    if isinstance(question, Pick) and right != NOBODY:
        picks = right.split(",")
        if question.of == "entries":
            places = (each.partition(":") for each in picks)
            picks = [words(ScenarioTexts.entry(index=index, server=server)) for server, _, index in places]
        return [picks[0] if len(picks) == 1 else words(ScenarioTexts.any_of(picks=", ".join(picks)))]
    ids = re.split("[,=]", right.partition("/")[0])
    return [options[each] for each in ids] if options.keys() >= set(ids) else [question.describe(right)]
