"""The steps that a learner has played, opened and skipped in a room, across all its branches."""

from __future__ import annotations

from collections.abc import Hashable, Mapping
from dataclasses import dataclass
from typing import Any, Final

from app.common.wire.server import LatestBranch, StepOpening
from app.learning.lessons import Changes, Progress, Question, Scenario
from app.learning.lessons.answers import Answer
from app.learning.lessons.document import figures_document
from raft_core.trace.record import NOTHING_SKIPPED, Skipped


@dataclass(slots=True, frozen=True)
class Start:
    """The place where the lab's own run reaches a step. With `is_running`, time passes before the next action."""

    branch: str
    position: int
    time_us: int
    is_running: bool


@dataclass(slots=True, frozen=True)
class _Taken:
    """The branch that took a figure, whether the learner was playing, and the number of openings until then."""

    branch: str
    is_own: bool
    opening: int


class VisitedSteps:
    """The learner's way through a scenario. `progress` is the guide's, by branch.

    `latest` is the branch that was last forked or advanced. Looking back at a figure activates another one. `skipping`
    is set while the lab plays the lesson, and `starts` caches the places that it has reached. It has created
    `lab_branches` branches, of which those that are still `unused` can be opened again. `shown_elsewhere` has the
    questions whose outcomes the learner has seen in other rooms, and `locked_elsewhere` the first answers given there.
    """

    def __init__(self, scenario: Scenario, progress: Mapping[str, Progress], main: str) -> None:
        self._scenario: Final = scenario
        self._progress: Final = progress
        self.latest = main
        self.skipping: Skipped | None = None
        self.starts: dict[Hashable, Start] = {}
        self.lab_branches = 0
        self.unused: set[str] = set()
        self.shown_elsewhere: frozenset[str] = frozenset()
        self.locked_elsewhere: dict[str, str] = {}
        self._jumped_over = NOTHING_SKIPPED
        self._unasked: set[str] = set()
        self._openings = 0
        self._opened_step = 0
        # The last opening may have skipped a detour, which leaves no mark on the latest branch.
        self._skipped_by_opening = NOTHING_SKIPPED
        self._taken: dict[int, _Taken] = {}

    def observe(self, branch: str, changes: Changes) -> None:
        """Record that a branch has advanced."""
        self.latest = branch
        self.unused.discard(branch)
        self._unasked.difference_update(question.id for question in (*changes.questions, *changes.asked_again))
        for at in changes.figures:
            if self.skipping is None or at not in self._taken or not self._taken[at].is_own:
                self._taken[at] = _Taken(branch, self.skipping is None, self._openings)

    def fork(self, branch: str) -> None:
        """Record a new branch."""
        self.latest = branch
        self._progress[branch].skip(self.skipping or NOTHING_SKIPPED)
        if self.skipping is not None and branch not in self.unused:
            self.lab_branches += 1
            self.unused.add(branch)

    def begin_skipping(self, branch: str, skipped: Skipped) -> list[Question]:
        """Begin to skip goals and questions, and return the open questions that this closes."""
        self.skipping = skipped
        return self._progress[branch].skip(skipped)

    def end_skipping(self, step: int | None) -> None:
        """Stop skipping, and record the opening of a step unless that is None."""
        if step is not None:
            self._openings, self._opened_step = self._openings + 1, step
            skipped = self.skipping or NOTHING_SKIPPED
            earlier = {goal.id for goal in self._scenario.goals if goal.step < step}
            self._skipped_by_opening = Skipped(skipped.goals & earlier, skipped.questions)
            passed = {question.id for question in self._scenario.questions if question.step < step}
            self._jumped_over |= Skipped(skipped.goals & earlier, skipped.questions & passed)
            here = self._progress[self.latest]
            self._unasked = {each.id for each in self._scenario.questions if not here.asked(each.id)} - passed
        self.skipping = None
        for progress in self._progress.values():
            progress.skip(NOTHING_SKIPPED)

    def is_chosen_by_lab(self, branch: str, question: Question) -> bool:
        """Return whether a design belongs to a skipped step, so that nobody must be asked about it."""
        progress = self._progress[branch]
        return question.is_per_branch and question.id in (progress.skipping | progress.skipped).questions

    def answer(self, branch: str, question: str, choice: str | None, *, is_late: bool) -> Answer:
        """Answer a question. The test of a repair takes over the goals of the attack, even if that was skipped."""
        progress = self._progress[branch]
        if choice is not None and any(each.id == question and each.is_per_branch for each in self._scenario.questions):
            self.unused.discard(branch)
        if self.skipping is not None or question not in self._scenario.repairs:
            return progress.answer(question, choice, is_late=is_late)
        progress.skip(Skipped(self.skipped_anywhere().goals - self.earned_goals({})))
        try:
            return progress.answer(question, choice)
        finally:
            progress.skip(NOTHING_SKIPPED)

    def earned_goals(self, given_until: Mapping[str, int | None]) -> frozenset[str]:
        """Return the goals that the learner has met on any branch, after the position that is given for it."""
        return frozenset(
            goal.id
            for branch, progress in self._progress.items()
            for goal in self._scenario.goals
            if progress.mark(goal.id).is_earned(given_until.get(branch))
        )

    def own_answers(self) -> dict[str, Answer]:
        """Return the learner's answers on all branches. A design that has succeeded replaces the others."""
        answers = [each for progress in self._progress.values() for each in progress.given if not each.is_skipped]
        return {answer.question.id: answer for answer in sorted(answers, key=lambda answer: bool(answer.correct))}

    def skipped_anywhere(self) -> Skipped:
        """Return what any branch has skipped, including what the learner has played since."""
        skipped = self._skipped_by_opening
        for progress in self._progress.values():
            skipped |= progress.skipped
        return skipped

    def skipped_goals(self) -> frozenset[str]:
        """Return the goals that the learner has jumped over, and has not met since."""
        met = {goal for progress in self._progress.values() for goal in progress.skipped.goals}
        required = {goal.id for goal in self._scenario.goals if goal.required}
        return (self._jumped_over.goals & (met | required)) - self.earned_goals({})

    def shown_outcomes(self) -> frozenset[str]:
        """Return the questions that a run has decided, and those that a later step's text may have given away."""
        decided = {
            question.id
            for question in self._scenario.questions
            if any(progress.is_decided(question.id) for progress in self._progress.values())
        }
        return self.shown_elsewhere | self._jumped_over.questions | decided

    def figures(self, branch: str) -> dict[int, tuple[str, dict[str, Any]]]:
        """Return the branch and the document of each figure to show while a branch is active, by step."""
        owners = dict.fromkeys(self._progress[branch].figures, branch)
        owners |= {at: taken.branch for at, taken in self._taken.items() if self._is_shown_elsewhere(at, branch)}
        documents = {
            owner: dict(zip(self._progress[owner].figures, figures_document(self._progress[owner], owner), strict=True))
            for owner in set(owners.values())
        }
        return {at: (owner, documents[owner][at]) for at, owner in sorted(owners.items())}

    def _is_shown_elsewhere(self, at: int, branch: str) -> bool:
        """Return whether a step's figure comes from the branch that took it, and not from the active one."""
        taken, here = self._taken[at], self._progress[branch].figures.get(at)
        if here is self._progress[taken.branch].figures[at] or at >= self._progress[self.latest].step:
            return False
        if at < self._opened_step:
            return here is None or taken.is_own
        is_attack = any(each.first_step <= at < each.step for each in self._scenario.repairs.values())
        is_left = self._scenario.steps[at].is_detour or is_attack or at + 1 < self._progress[self.latest].step
        # A figure from before the last opening belongs to a step that the learner is now playing again.
        return here is None and taken.opening == self._openings and (is_left or branch != self.latest)

    def frame_fields(self, branch: str) -> dict[str, Any]:
        """Return the optional fields of the goals frame."""
        skipped = self._progress[self.latest].skipped | self._skipped_by_opening
        fields: dict[str, Any] = {}
        if skipped:
            done = self._progress[self.latest].step
            fields["skipped"] = [
                step.id
                for at, step in enumerate(self._scenario.steps)
                if (at < done and any(goal.required and goal.id in skipped.goals for goal in step.goals))
                or (step.question is not None and step.question.id in skipped.questions)
            ]
        if self._openings:
            fields["opening"] = StepOpening(number=self._openings, step=self._opened_step)
        fields["unasked"] = [each for each in sorted(self._unasked) if not self._progress[branch].asked(each)]
        if branch != self.latest:
            step = max([self._opened_step, *(at + 1 for at in self.figures(self.latest))])
            fields["latest"] = LatestBranch(branch=self.latest, step=step)
        return fields
