"""Verifies the claims of a scenario at the moments when a learner reads them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Final, Literal

from app.learning.lesson_tools.figures import false_notes
from app.learning.lessons.conditions import filled, predicate
from app.learning.lessons.error import ScriptError
from app.learning.lessons.model import Claim, Scenario, Step
from app.learning.lessons.progress import Progress
from app.learning.lessons.render import plain_html
from raft_core.script import View
from raft_core.script.predicate import operands

Part = Literal["text", "question", "feedback", "reveal"]


@dataclass(slots=True, frozen=True)
class Passage:
    """A text of a step. `design` is set for feedback that appears only if that design was chosen."""

    part: Part
    text: str
    design: str | None = None

    def contains(self, claim: Claim) -> bool:
        return claim.says in " ".join(self.text.split())


def passages(step: Step) -> Iterator[Passage]:
    """Yield the texts of a step that can make a claim."""
    yield Passage("text", step.text)
    question = step.question
    if question is not None:
        yield Passage("question", question.prompt)
        yield from (Passage("feedback", text, design) for text, design in question.feedback_texts())
    yield Passage("reveal", plain_html(step.reveal))


def misquoted_claims(scenario: Scenario) -> Iterator[str]:
    """Yield a message for each claim whose words are not in its step."""
    for step in scenario.steps:
        for claim in step.claims:
            if not any(passage.contains(claim) for passage in passages(step)):
                yield f"step {step.id}: the claim {claim.says!r} is not in its text, question, feedback or reveal"


class ClaimChecker:
    """Evaluates each claim once, when its passage appears during a run.

    A question and its feedback are read at once. A step's text and reveal are read at the next pause, because the
    action that completed the step may still be playing. In a step with a figure, the notes and the reveal are read
    there.
    """

    def __init__(self, scenario: Scenario) -> None:
        self._scenario: Final = scenario
        self._unread = [
            (at, passage, claim)
            for at, step in enumerate(scenario.steps)
            for claim in step.claims
            for passage in passages(step)
            if passage.contains(claim)
        ]
        self._figures: set[int] = set()
        self.problems: list[str] = []

    @property
    def unread_designs(self) -> list[tuple[int, str]]:
        """The step and ID of each design whose feedback has a claim that was not evaluated yet."""
        return list(dict.fromkeys((at, passage.design) for at, passage, _ in self._unread if passage.design))

    def observe(self, progress: Progress, view: View, is_paused: bool) -> None:
        """Evaluate the claims that have become visible."""
        for at in progress.figures.keys() - self._figures:
            self._figures.add(at)
            self.problems += false_notes(self._scenario, at, progress, view)
        unread = []
        for at, passage, claim in self._unread:
            values = self._values_if_shown(at, passage, progress, is_paused)
            if values is None:
                unread.append((at, passage, claim))
            elif problem := _falsity(claim, values, view):
                where = f"step {self._scenario.steps[at].id}: its {passage.part}"
                self.problems.append(f"{where} says {filled(claim.says, values)!r}, but {problem}")
        self._unread = unread

    def _values_if_shown(
        self, at: int, passage: Passage, progress: Progress, is_paused: bool
    ) -> Mapping[str, str] | None:
        """Return the placeholder values of a passage, or None if the learner is not reading it yet."""
        question = self._scenario.steps[at].question
        asked = progress.asked(question.id) if question is not None else None
        answer = progress.answer_to(question.id) if question is not None else None
        if passage.part == "question":
            return asked.values if asked is not None else None
        if passage.part == "feedback":
            is_shown = answer is not None and answer.came_true is not None and passage.design in (None, answer.choice)
            return answer.told if answer is not None and is_shown else None
        if passage.part == "reveal" and self._scenario.steps[at].figure is not None:
            return progress.known_in(at) if at in progress.figures else None
        if not is_paused or progress.step < at + (passage.part == "reveal"):
            return None
        return {**progress.remembered_in(at), **(answer.told if answer is not None else {})}


def _falsity(claim: Claim, values: Mapping[str, str], view: View) -> str:
    """Return why a claim is false, or "" if it is true."""
    text = filled(claim.holds, values)
    if "{" in text:
        return f"{text!r} uses a value that is not remembered yet"
    try:
        parsed = predicate(text, {})
    except ScriptError as error:
        return f"{text!r} is no predicate: {error}"
    return "" if parsed.holds(view) else f"{text!r} is false: {operands(parsed, view)}"
