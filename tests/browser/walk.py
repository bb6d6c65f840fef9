"""Plays a scenario with the buttons of its lesson panel, and checks the page wherever a learner stops to read."""

from __future__ import annotations

import html
import re
from collections.abc import Callable
from typing import Final, Unpack

from playwright.sync_api import Page

from app.cli.sheets.faults import StepChecker
from app.cli.sheets.pictures import SPARE_INPUTS, QuickReader
from app.cli.sheets.screen import Screen, read_screen
from app.learning.lesson_tools.trial import Chooser
from app.learning.lessons import Question, Scenario
from app.learning.lessons.model import Step
from app.learning.lessons.questions.design import Design
from tests.browser.lab import Lab
from tests.browser.legibility import Frames
from tests.browser.lesson_panel import Wanted, expect_panel, press_control
from tests.browser.step_limits import StepCounts, count_step
from tests.browser.windows import window_faults

JARGON: Final = re.compile(r"commit|vote|elect|majority", re.IGNORECASE)
DRAWN_TEXT: Final = """(stage) => [...stage.querySelectorAll("#headline > *, text")]
  .filter((node) => node.checkVisibility()).map((node) => node.textContent).join(" ")"""
STARTS_BY_ITSELF: Final = re.compile(r' data-do="[^"]*" data-by-itself')
VERDICTS: Final = {True: "You were right", False: "It went differently"}


class Walk:
    """A walk through the scenario at `url`. `at` is the index of the current step.

    `verdicts` says for each answered question whether `choose` was right. `faults` has what `lessons sheets` would
    warn of.
    """

    def __init__(self, page: Page, url: str, scenario: Scenario, choose: Chooser, frames: Frames | None = None) -> None:
        self.page, self.scenario, self.frames = page, scenario, frames
        self.at = 0
        self.counts: list[StepCounts] = []
        self.verdicts: dict[str, bool] = {}
        self.faults: list[str] = []
        self._choose = choose
        self._reader = QuickReader(page)
        self._checker = StepChecker(scenario)
        self.lab = Lab(page)
        self.lab.open(url)

    def take(self, at_figure: Callable[[int], None] = lambda _: None) -> None:
        """Play from the first step to the end of the last. At each figure, call a function with the step's number."""
        for at, step in enumerate(self.scenario.steps):
            self.at = at
            self.expect_step()
            self._weigh()
            self._checker.begin_step(step, read_screen(self.page))
            # Such a step starts by itself.
            if step.playback.begins_us is None and not STARTS_BY_ITSELF.match(step.html.partition('class="act"')[2]):
                self._check_page("start")
            self._play(step)
            self._expect(**self._done(), figure=step.figure is not None)
            self._check_plain_words()
            self._check_page("end")
            if step.figure is not None:
                self._check_screen(step, self._checker.check_figure)
                at_figure(at + 1)
            if step is not self.scenario.steps[-1]:
                self.press("Next")

    def expect_step(self) -> None:
        """Wait until the current step is displayed."""
        self._expect()

    def expect_the_end(self) -> None:
        """Check that the last step is complete, go back and check the previous one, and return."""
        if self.at > 0:
            self.press("Back")
            self.at -= 1
            self.press("Next", **self._done(is_current=False))
            self.at += 1
        self._expect(**self._done())

    def press(self, control: str, **wanted: Unpack[Wanted]) -> None:
        """Wait for a state of the current step, then click a button where it is."""
        press_control(self.page, self._step_name, control, **wanted)

    def _play(self, step: Step) -> None:
        """Do what the panel expects until the step is complete."""
        for _ in range(len(step.acts) + len(step.hints) + SPARE_INPUTS):
            wanted = self._reader.next_input()
            if wanted in ("next", "end"):
                return
            if wanted == "answer":
                assert step.question is not None
                self._answer(step.question)
                continue
            if wanted == "action" and "data-by-itself" in step.html:
                assert f'data-by-itself="">{self.lab.next_action.inner_text().strip()}<' not in step.html
            if wanted == "resume":
                self._expect(**self._verdict())
            self._reader.press(wanted)
        raise AssertionError(f"{self._step_name} cannot be completed with its buttons")

    def _answer(self, question: Question) -> None:
        """Choose the planned answer to a question and lock it in."""
        is_design = isinstance(question, Design)
        self._expect(asks="Choose, and see what happens" if is_design else "before you see it")
        self._check_page("question")
        self._check_screen(self.scenario.steps[self.at], self._checker.check_question)
        choice = self._choose(question)
        self.verdicts[question.id] = choice == question.right_choice
        self._reader.choose(choice)
        assert is_design or self.lab.lesson.locator(".rest .act:visible").count() == 0
        self.press("Choose this design" if is_design else "Lock in answer")
        # The panel is busy until the answer is on disk.
        locked = "Your design is in effect" if is_design else "Your answer is locked"
        self._expect(headings=[locked, *VERDICTS.values()])

    def _weigh(self) -> None:
        """Record the counts of words and controls for the current step."""
        step = f"{self.scenario.id}, {self.scenario.steps[self.at].id}"
        counts = count_step(self.page, step, self._parts, self.scenario.steps[0].layout.shows)
        if any(counts.excess()):
            # The limits are for the step at rest. Waiting for that at every step would double the walk's time.
            self.lab.settle(self.page.locator("body"))
            counts = count_step(self.page, step, self._parts, self.scenario.steps[0].layout.shows)
        self.counts.append(counts)

    # Assertions.

    @property
    def _step_name(self) -> str:
        return f"Step {self.at + 1} of {len(self.scenario.steps)}"

    @property
    def _parts(self) -> set[str]:
        """The parts of the lab that the steps have introduced so far."""
        return {part for step in self.scenario.steps[: self.at + 1] for part in step.layout.shows}

    def _is_introduced(self, part: str) -> bool:
        return not self.scenario.steps[0].layout.shows or part in self._parts

    def _expect(self, **wanted: Unpack[Wanted]) -> None:
        expect_panel(self.page, self._step_name, **wanted)

    def _check_page(self, moment: str) -> None:
        """Check that every text is legible, and that the window has all that the step needs."""
        name, views = f"step {self.at + 1} {moment}", self.scenario.steps[self.at].layout.views
        if self.frames:
            self.frames.check_at_rest(self.page, name)
        subject = "logs" if moment == "question" and views[:1] == ("logs",) else None
        self.faults += [f"{name}: {fault}" for fault in window_faults(self.page, subject)]

    def _check_screen(self, step: Step, check: Callable[[Step, Screen], list[str]]) -> None:
        # A fault counts only if it is still there at rest. Waiting for that at every step would double the walk's time.
        if check(step, read_screen(self.page)):
            self.lab.settle(self.page.locator("body"))
            self.faults += [f"step {step.id}: {fault}" for fault in check(step, read_screen(self.page))]

    def _check_plain_words(self) -> None:
        """Check that the stage uses none of Raft's words until the scenario introduces terms."""
        if not self._is_introduced("terms"):
            assert not JARGON.findall(self.lab.stage.evaluate(DRAWN_TEXT))

    def _verdict(self) -> Wanted:
        question = self.scenario.steps[self.at].question
        is_right = self.verdicts.get(question.id) if question else None
        return {} if is_right is None else {"verdict": VERDICTS[is_right]}

    def _done(self, *, is_current: bool = True) -> Wanted:
        """Return what a completed step shows: its goals and verdict, and its conclusion until the run has moved on."""
        step = self.scenario.steps[self.at]
        verdict = self._verdict()
        # Beginners see no goals, and a conclusion describes the design that holds.
        goals = [goal.title for goal in step.goals if goal.required and self._is_introduced("tools")]
        has_failed = isinstance(step.question, Design) and verdict == {"verdict": VERDICTS[False]}
        conclusion = plain(step.reveal) if is_current and not has_failed else ""
        return {"goals": goals, "conclusion": conclusion, **verdict}


def plain(rendered: str) -> str:
    """Return the plain text of an HTML fragment."""
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", rendered)).split())
