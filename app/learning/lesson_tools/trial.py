"""Trial runs of a scenario, idle or with its solution, that track its goals and questions."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Final

from app.learning.lesson_tools.claims import ClaimChecker
from app.learning.lessons.attacks import Attack, play, schedule_of, solution_attack
from app.learning.lessons.designing import WHO, apply_design
from app.learning.lessons.error import Place, ScriptError
from app.learning.lessons.judging import RunPoint
from app.learning.lessons.model import Scenario
from app.learning.lessons.progress import Progress
from app.learning.lessons.questions.base import Question
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.repair_attacks import attack_on
from raft_core.script import Outcome, Script, View
from raft_core.script.parse import parse_for_lesson
from raft_core.script.run import run_silently
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

IDLE_US: Final = 120_000_000
"""The duration of the idle run, which must not meet any goal."""

Chooser = Callable[[Question], str | None]


def right(question: Question) -> str:
    """Return the correct choice."""
    return question.right_choice


def skip(question: Question) -> None:
    """Skip a question."""


@dataclass(slots=True)
class RehearsedQuestion:
    """A question that was asked, with what was visible at that time and when it was decided."""

    question: Question
    position: int
    held_when_asked: list[str]
    held_when_decided: list[str] = field(default_factory=list)


@dataclass(slots=True)
class LessonTrial:
    """A run and its lesson progress. `began` maps each started step to its first position.

    `claims` verifies the texts during the run. If `plays_actions` is set, the caller tells it about pauses.
    `attacks` has the run of each step that the test of a repair has skipped. `acts_before_question` counts, for
    each step, the actions that began before its question was asked.
    """

    session: Session
    branch: Branch
    progress: Progress
    outcome: Outcome | None = None
    asked: dict[str, RehearsedQuestion] = field(default_factory=dict)
    began: dict[int, int] = field(default_factory=lambda: {0: 0})
    claims: ClaimChecker | None = None
    plays_actions: bool = False
    attacks: dict[int, LessonTrial] = field(default_factory=dict)
    acts_before_question: dict[int, int] = field(default_factory=dict)

    def observe(self, refused_by: str, choose: Chooser) -> None:
        """Update the lesson's progress and answer its questions. A chosen design takes effect immediately."""
        view = View(self.session.world(self.branch), self.session.checks(self.branch), refused_by)
        position, time_us = self.branch.last_position, view.world.time_us
        step = self.session.timeline.step(self.branch, position)
        changes = self.progress.observe(view, position, time_us, step)
        moment = RunPoint(view, position, time_us, step)
        for question in changes.questions:
            known = self.asked.get(question.id)
            showing = self.progress.showing(question, moment)
            if known is None:
                self.asked[question.id] = RehearsedQuestion(question, position, showing)
            else:
                known.held_when_decided = showing
        for began in changes.began:
            self.began[began] = position
        if self.claims is not None:
            self.claims.observe(self.progress, view, not self.plays_actions or self.progress.held is not None)
        if self.progress.held is not None:
            self.answer(self.progress.held, choose(self.progress.held), choose)
            if self.progress.scenario.run is not None:
                self.observe(refused_by, choose)

    def answer(self, question: Question, choice: str | None, choose: Chooser) -> None:
        """Answer a question that was asked on this branch."""
        if choice is not None and (repair := self.progress.scenario.repairs.get(question.id)):
            self.test_repair(repair, choice)
            return
        answer = self.progress.answer(question.id, choice)
        asked = self.progress.asked(question.id)
        if question.is_per_branch and asked is not None:
            for _ in apply_design(self.session, self.branch, question, asked.values, answer.choice):
                self.observe("", choose)

    def test_repair(self, repair: Repair, choice: str, attack: Attack | None = None) -> None:
        """Move to a new branch that tests a repair, and play the test to its end. `attack` replaces its script."""
        start = self.progress.began[repair.first_step]
        attacked = LessonTrial(self.session, self.branch, self.progress)
        self.attacks = dict.fromkeys(range(repair.first_step, repair.step), attacked) | self.attacks
        self.branch, self.progress = self.session.fork(self.branch, start), self.progress.fork(start)
        self.progress.answer(repair.id, choice)
        world, own = self.session.world(self.branch), solution_attack(self.progress.scenario, repair)
        played = play(world, attack or attack_on(repair, repair.read(choice), own, world)[1])
        self.session.plan(self.branch, schedule_of(played), WHO)
        for _ in self.session.catch_up(self.branch):
            self.observe("", skip)
        _go_on(self, played[-1].time_us, lambda _: False)


def solve(scenario: Scenario, choose: Chooser = right, claims: ClaimChecker | None = None) -> LessonTrial:
    """Run a scenario's solution. Raises ScriptError if the solution is not a valid script."""
    trials: list[LessonTrial] = []

    def observe(session: Session, refused_by: str) -> None:
        if not trials:
            trials.append(LessonTrial(session, session.main, Progress(scenario), claims=claims))
        trials[0].observe(refused_by, choose)

    outcome = run_silently(solution_script(scenario), observe=observe)
    trials[0].outcome = outcome
    return trials[0]


def beginning(scenario: Scenario) -> LessonTrial:
    """Return a new trial that has not run or been observed yet."""
    session = Session(setup_script(scenario).scenario)
    return LessonTrial(session, session.main, Progress(scenario))


def do_nothing(scenario: Scenario, since: LessonTrial | None = None, position: int = 0) -> LessonTrial:
    """Run a scenario without any action, from its start or from a position of another trial."""
    if since is None:
        trial = beginning(scenario)
    else:
        trial = fork(since, position)
        for question in scenario.questions:
            asked = trial.progress.asked(question.id)
            if question.is_per_branch and not question.rewinds and asked is not None and asked.position == position:
                trial.answer(question, None, skip)
    trial.observe("", skip)
    _go_on(trial, trial.branch.now_us + IDLE_US, lambda _: False)
    return trial


def try_design(trial: LessonTrial, question: Question, choice: str, claims: ClaimChecker | None = None) -> LessonTrial:
    """Choose a design at the position where a trial asked for one, and run only its fault."""
    known = trial.progress.asked(question.id)
    if known is None:
        raise ValueError(f"question {question.id} was not asked")
    if repair := trial.progress.scenario.repairs.get(question.id):
        twig = replace(trial, asked={}, began={}, claims=claims)
        twig.test_repair(repair, f"{choice}/attack")
        return twig
    twig = fork(trial, known.position)
    twig.claims = claims
    twig.answer(question, choice, skip)

    def decided(_: Step) -> bool:
        answer = twig.progress.answer_to(question.id)
        return answer is not None and answer.came_true is not None

    _go_on(twig, twig.branch.now_us + 2 * IDLE_US, decided)
    return twig


def fork(trial: LessonTrial, position: int) -> LessonTrial:
    """Return a trial that branches from another at a position."""
    return LessonTrial(trial.session, trial.session.fork(trial.branch, position), trial.progress.fork(position))


def _go_on(trial: LessonTrial, until_us: int, stop: Callable[[Step], bool]) -> None:
    while (step := trial.session.advance(trial.branch, until_us)) is not None:
        trial.observe("", skip)
        if stop(step):
            return


def setup_script(scenario: Scenario) -> Script:
    """Parse a scenario's set-up. Raises ScriptError."""
    return parse_for_lesson(scenario.setup, "setup.raft")


def solution_script(scenario: Scenario) -> Script:
    """Parse the set-up and solution as one script. Raises ScriptError with the line in solution.raft."""
    try:
        return parse_for_lesson(f"{scenario.setup}\n{scenario.solution}", "solution.raft")
    except ScriptError as error:
        raise type(error)(solution_place(scenario, error.place), error.found, error.legal, error.problem) from None


def solution_place(scenario: Scenario, place: Place) -> Place:
    """Convert a location in the combined script to one in solution.raft."""
    return Place("solution.raft", place.line - scenario.setup.count("\n") - 1, place.column)
