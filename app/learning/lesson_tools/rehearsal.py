"""A simulated learner who follows a scenario's text at human speed.

The learner pauses for 1 to 15 seconds of real time between actions, and a running cluster keeps running. This finds
tasks that only work with fast reactions.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import takewhile
from random import Random
from typing import Final

from app.learning.lesson_tools.claims import ClaimChecker
from app.learning.lesson_tools.figures import misplaced_figure
from app.learning.lesson_tools.trial import Chooser, LessonTrial, beginning, fork, right, try_design
from app.learning.lessons.acts import NoSuchServerError, StepAction, filled_now, is_no_op
from app.learning.lessons.conditions import predicate
from app.learning.lessons.designing import WHO
from app.learning.lessons.lab_moves import plan_lab_moves
from app.learning.lessons.model import Scenario, Step
from raft_core.script import View, parse_directive
from raft_core.sim.intervention import Intervention, Refusal

SEEDS: Final = 20
MIN_PAUSE_S: Final = 1.0
MAX_PAUSE_S: Final = 15.0
MAX_WAIT_US: Final = 120_000_000
"""The simulated time that a learner waits for a playing action to finish."""
_SECOND: Final = 1_000_000


class _Stuck(Exception):  # noqa: N818 - control flow, not an error
    """The signal that following the text makes no further progress."""


@dataclass(slots=True)
class _Learner:
    trial: LessonTrial
    chance: Random
    choose: Chooser = right
    position: int | None = None
    """The viewed position, if it is in the past."""
    runs: bool = False
    waited: bool = False
    """Whether the cluster kept running during a pause."""
    started_late: bool = False
    rewound: list[LessonTrial] = field(default_factory=list)
    """The trials that the learner has left by acting after a rewind."""

    def take(self, scenario: Scenario) -> None:
        """Follow every step. Raises _Stuck."""
        for at, step in enumerate(scenario.steps):
            self.follow(step, at)
            missing = [goal.id for goal in step.goals if goal.required and not self.trial.progress.mark(goal.id).met]
            if missing:
                raise _Stuck(f"step {step.id}: following its text does not meet {', '.join(missing)}")
            # The test of a repair has left the branch on which the attack before it ended.
            ended = self.trial.attacks.get(at, self.trial)
            problem = misplaced_figure(at, ended.progress, ended.branch.last_position)
            # Like the claims, a figure describes the run of a learner who starts from the set-up.
            if problem and not self.started_late:
                raise _Stuck(problem)
            marks = {goal.id: self.trial.progress.mark(goal.id) for goal in step.goals if goal.missed}
            late = [goal for goal, mark in marks.items() if mark.missed_at is not None]
            if late:
                raise _Stuck(f"step {step.id}: following its text makes it too late for {late[0]}")
        for question in scenario.questions:
            answer = self.trial.progress.answer_to(question.id)
            if answer is None or answer.came_true is None:
                fate = "asked" if answer is None else "decided"
                raise _Stuck(f"question {question.id} is never {fate} if one follows the text")

    def follow(self, step: Step, at: int) -> None:
        """Press the buttons of a step. Raises _Stuck."""
        for number, act in enumerate(step.acts, 1):
            self.pause_to_read(step)
            if step.question is not None and self.trial.progress.asked(step.question.id) is None:
                self.trial.acts_before_question[at] = number
            try:
                self.do(act, at)
            except _Stuck as stuck:
                raise _Stuck(f"step {step.id}: '{act.text}' {stuck}") from None
        if self.runs:
            self.advance(MAX_WAIT_US, partial(self.is_past, at))
        self.read()

    def is_past(self, step: int) -> bool:
        """Return whether a step is complete."""
        return self.trial.progress.step > step

    def read(self) -> None:
        """Verify the claims of the texts that are on the screen."""
        if self.trial.claims is not None:
            self.trial.claims.observe(self.trial.progress, self.view, is_paused=True)

    def pause_to_read(self, step: Step) -> None:
        """Pause for a random time, during which a running cluster continues."""
        self.read()
        real_s = self.chance.uniform(MIN_PAUSE_S, MAX_PAUSE_S)
        if self.runs:
            self.waited = True
            self.advance(round(real_s * step.playback.pace * _SECOND), lambda: False)

    def do(self, act: StepAction, step: int) -> None:
        """Press the button of an action, and wait until it has finished."""
        if act.rewinds:
            self.position, self.runs = self.trial.progress.began[step], False
            return
        if self.position is not None and act.lines:
            self.rewound.append(self.trial)
            self.trial = replace(fork(self.trial, self.position), claims=self.trial.claims, plays_actions=True)
        self.position = None
        for line in act.lines:
            if (plan := plan_lab_moves(self.now(line), self.view, self.trial.branch.now_us)) is not None:
                self.trial.session.plan(self.trial.branch, plan, WHO)
                continue
            action = parse_directive(self.now(line))
            assert isinstance(action, Intervention)  # noqa: S101 - checked when the lesson was read
            done = self.trial.session.intervene(self.trial.branch, action)
            if isinstance(done, Refusal):
                self.trial.observe(done.rule, self.choose)
                if is_no_op(action.directive, done.rule) and not act.tries:
                    continue
                if act.tries and line == act.lines[-1]:
                    return
                raise _Stuck(f"is refused: {done.says}")
            self.trial.observe("", self.choose)
        if act.plays:
            self.play(act)
        if act.to is not None:
            self.repeat_run(act.to)

    def repeat_run(self, end: int) -> None:
        """Play the scenario's fixed run up to a position. Raises _Stuck."""
        session, branch, run = self.trial.session, self.trial.branch, self.trial.progress.scenario.run or {}
        while branch.last_position < end:
            action = run.get(branch.last_position + 1)
            if action is not None:
                step = action.take(session, branch, "")
            else:
                step = session.advance(branch, session.next_due_us(branch))
            self.trial.observe("", self.choose)
            if step is None or self.trial.progress.void_at is not None:
                raise _Stuck(f"can't repeat the run after event {branch.last_position}")

    def play(self, act: StepAction) -> None:
        """Advance time as far as an action specifies."""
        self.runs = not act.until and act.for_us is None
        if act.for_us is not None:
            self.advance(act.for_us, lambda: False)
        elif act.until:
            until = predicate(self.now(act.until), {})
            if not self.advance(MAX_WAIT_US, lambda: until.holds(self.view)):
                raise _Stuck(f"plays for {MAX_WAIT_US // _SECOND} s, but that never happens")

    def advance(self, time_us: int, stop: Callable[[], bool]) -> bool:
        """Advance simulated time. Return whether `stop` ended it early."""
        until_us = self.trial.branch.now_us + time_us
        while not stop():
            if self.trial.session.advance(self.trial.branch, until_us) is None:
                return False
            self.trial.observe("", self.choose)
        return True

    def now(self, text: str) -> str:
        """Replace the names in a line with their current values. Raises _Stuck."""
        try:
            return filled_now(text, self.trial.progress.remembered, self.view)
        except NoSuchServerError as nobody:
            raise _Stuck(f"cannot be done: {nobody}") from None

    @property
    def view(self) -> View:
        """The predicate view of the newest position."""
        return View(self.trial.session.world(self.trial.branch), self.trial.session.checks(self.trial.branch))


def can_be_rehearsed(scenario: Scenario) -> bool:
    """Return whether every step with a required goal has actions in its text."""
    return all(step.acts for step in scenario.steps if any(goal.required for goal in step.goals))


def play_to_end_of(scenario: Scenario, last: int) -> LessonTrial:
    """Follow the text with right answers, up to the end of a step or to an action that fails."""
    return play_branches(scenario, last)[-1]


def play_branches(scenario: Scenario, last: int) -> list[LessonTrial]:
    """Play as `play_to_end_of` does, and return a trial for each branch, in the order in which they were played."""
    learner = _Learner(beginning(scenario), Random(0))  # noqa: S311
    learner.trial.observe("", right)
    with suppress(_Stuck):
        for at, step in enumerate(scenario.steps[: last + 1]):
            learner.follow(step, at)
    return [each for trial in (*learner.rewound, learner.trial) for each in with_attacks(trial)]


def with_attacks(trial: LessonTrial) -> list[LessonTrial]:
    """Return the attacks that a trial has left for the test of a repair, followed by the trial itself."""
    return [*(trial.attacks[at] for at in sorted(trial.attacks)), trial]


def play_detours(trial: LessonTrial, choose: Chooser = right) -> LessonTrial:
    """Play the branches that a step's text abandons with `rewind`, and return the trial.

    A solution is a single branch, so it cannot reach the questions on them. Their answers count on every branch.
    """
    for at, step in enumerate(trial.progress.scenario.steps):
        is_missing = step.question is not None and (step.is_detour or step.question.id not in trial.asked)
        if is_missing and at in trial.began and (step.is_detour or any(act.rewinds for act in step.acts)):
            learner = _Learner(replace(fork(trial, trial.began[at]), asked=trial.asked), Random(0), choose)  # noqa: S311
            # `rehearse` reports an action that fails.
            with suppress(_Stuck):
                for act in takewhile(lambda act: not act.rewinds, step.acts):
                    learner.do(act, at)
    return trial


def false_claims(trial: LessonTrial, claims: ClaimChecker) -> list[str]:
    """Return the false claims of a finished trial, including those about designs that it did not choose."""
    for at, choice in claims.unread_designs:
        question = trial.progress.scenario.steps[at].question
        if question is not None and trial.progress.asked(question.id) is not None:
            try_design(trial, question, choice, claims)
    return claims.problems


def rehearse(scenario: Scenario, seeds: int = SEEDS, ahead_us: int = 0) -> Iterator[str]:
    """Yield the problems of learners who follow the text exactly, each with different pauses.

    `ahead_us` is how long the cluster runs before they start. Claims are verified only if that is 0.
    """
    for seed in range(1, seeds + 1):
        claims = ClaimChecker(scenario)
        trial = replace(beginning(scenario), claims=None if ahead_us else claims, plays_actions=True)
        trial.observe("", right)
        learner = _Learner(trial, Random(seed), started_late=ahead_us > 0)  # noqa: S311 - not used for security
        learner.advance(ahead_us, lambda: False)
        try:
            learner.take(scenario)
        except _Stuck as stuck:
            yield f"{stuck} (learner {seed} of {seeds})"
            return
        if not ahead_us and (false := false_claims(learner.trial, claims)):
            yield from false
            return
        if not learner.waited:
            return  # the cluster was paused during all reading, so every seed gives the same run
