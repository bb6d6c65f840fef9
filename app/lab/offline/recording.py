"""The input for an offline page: a snapshot of a session's branches and related data."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from app.common.languages import ENGLISH, Words
from app.common.wire.server import Goal, Goals, Question, StepFigure
from app.lab.live.answers import is_withheld
from app.lab.live.notes import NOTES
from app.lab.live.puzzle_rules import PUZZLE
from app.lab.live.room import Room
from app.learning.explain.causes import withholds_answers
from app.learning.lessons import AnswerRefused, Answers, Lesson, Progress, Scenario
from app.learning.lessons.document import asked_questions, figures_document, goals_document, question_document
from app.learning.lessons.recorded import RecordedAnswers
from app.learning.lessons.spoilers import Spoilers
from raft_core.analysis.reruns.run import Run
from raft_core.check import Checks
from raft_core.notes import NO_NOTES, Notebook
from raft_core.script import View
from raft_core.sim.scenario import Scenario as Setup
from raft_core.sim.step import Step
from raft_core.sim.timeline import MAIN, Recorded
from raft_core.sim.world import World
from raft_core.trace.read import MAX_NUMBER, Trace
from raft_core.trace.record import Declined
from raft_core.trace.verify import verify

COMPARED_STEPS: Final = 500
"""The number of a room's latest steps that its replay is compared with. Earlier ones are no longer in memory."""


@dataclass(slots=True, frozen=True)
class Difference:
    """The position at which a replay diverges from the recording, with a description."""

    position: int
    says: str


@dataclass(slots=True, frozen=True)
class BranchRecording:
    """A branch's interventions since its fork, and its end position. `steps` has the last original steps, if known."""

    id: str
    name: str
    parent: str | None
    fork_position: int
    records: Sequence[Recorded]
    last_position: int
    now_us: int
    steps: list[Step] | None = None
    replaces_parent: bool = False


@dataclass(slots=True, frozen=True)
class Recording:
    """An immutable recording of a session, which can be sent to a worker process.

    `notices` are the frames that a new viewer receives in addition to the steps. `difference` is a divergence that was
    found before rendering. `words` selects the language. The page carries answers to *Why?* for the `answered`
    branches, and says that they are withheld on any other. None means that it has no use for them.
    """

    setup: Setup
    strands: Sequence[BranchRecording]
    shown: str
    title: str
    room: str
    lesson: tuple[Lesson, Scenario] | None = None
    notices: Sequence[str] = ()
    difference: Difference | None = None
    words: Words = ENGLISH
    answered: Collection[str] | None = None
    notebook: Notebook = NO_NOTES

    @property
    def steps(self) -> int:
        """The total number of steps on all branches."""
        return sum(branch.last_position - branch.fork_position for branch in self.strands)


def recording_of_room(room: Room, shown: str, words: Words = ENGLISH) -> Recording:
    """Take a snapshot of a room with all its branches."""
    compared = max(1, COMPARED_STEPS // len(room.session.timeline.branches))
    strands = [
        BranchRecording(
            branch.id,
            branch.name,
            branch.parent.id if branch.parent is not None else None,
            branch.fork_position,
            tuple(branch.recorded.values()),
            branch.last_position,
            branch.now_us,
            branch.steps[max(0, len(branch.steps) - compared) :],
            branch.id in room.broadcast.replacements,
        )
        for branch in room.session.timeline.branches.values()
    ]
    notices = {kind: notice.text for kind, notice in room.broadcast.notices.items() if notice.for_newcomers}
    notices.pop(NOTES, None)
    notices.pop(PUZZLE, None)
    if verdict := room.reached_goals.get(shown):
        notices["goal_verdict"] = verdict.encode()
    lesson = None
    if (guide := room.guide) is not None:
        spoilers = Spoilers.find(guide.scenario, guide.visited.shown_outcomes(), guide.farthest_step)
        lesson = guide.lesson, spoilers.remove(guide.scenario, guide.visited.earned_goals({}), words)
        notices["goals"] = _with_titles(guide.goals(room.branch), lesson[1]).encode()
    return Recording(
        room.session.timeline.scenario,
        strands,
        shown,
        room.title,
        room.id,
        lesson,
        list(notices.values()),
        words=words,
        answered=[
            each.id
            for each in room.session.timeline.branches.values()
            if not is_withheld(room, each, each.last_position)
        ],
        notebook=room.session.notebook,
    )


def recording_of_preview(room: Room, run: Run, words: Words) -> Recording:
    """Take a snapshot of a previewed run as the only branch, without the room's lesson."""
    timeline, branch = run.session.timeline, run.branch
    strand = BranchRecording(MAIN, MAIN, None, 0, timeline.recorded(branch), branch.last_position, branch.now_us)
    notebook = run.session.notebook.of(branch)
    return Recording(
        timeline.scenario, [strand], MAIN, room.title, room.id, words=words, answered=[MAIN], notebook=notebook
    )


def _with_titles(frame: Goals, scenario: Scenario) -> Goals:
    """Return a frame in which the goals that are not met have the titles of a scenario without spoilers."""
    titles = {goal.id: goal.title for goal in scenario.goals}
    goals = [goal if goal.met else goal.model_copy(update={"title": titles[goal.id]}) for goal in frame.goals]
    return frame.model_copy(update={"goals": goals})


def recording_of_trace(
    trace: Trace, title: str, lesson: tuple[Lesson, Scenario] | None, until: int = MAX_NUMBER
) -> Recording:
    """Verify a trace by replaying it, and return its recording up to the first difference or the position `until`."""
    learner = _Learner(trace, lesson[1]) if lesson is not None else None
    time_us = 0

    def observe(world: World, checks: Checks, step: Step | None) -> None:
        nonlocal time_us
        time_us = world.time_us if world.position <= until else time_us
        if learner is not None:
            learner.observe(world, checks, step)

    def refuse(world: World, checks: Checks, declined: Declined) -> None:
        if learner is not None:
            learner.observe(world, checks, None, declined.rule)

    verification = verify(trace, observe, refuse, with_metrics=learner is not None)
    difference: Difference | None = None
    if verification.position is not None:
        difference = Difference(verification.position, verification.says)
    last = min(verification.steps, until)
    now_us = trace.end["time_us"] if difference is None and last == verification.steps else time_us
    return Recording(
        trace.scenario,
        [BranchRecording(MAIN, MAIN, None, 0, trace.records, last, now_us)],
        MAIN,
        lesson[1].title if lesson is not None else title,
        trace.header.room,
        (lesson[0], learner.without_spoilers()) if lesson is not None and learner is not None else None,
        learner.notices() if learner is not None else (),
        difference,
        answered=[] if learner is not None and learner.withholds_answers else [MAIN],
        notebook=trace.notebook,
    )


class _Learner:
    """A tracker that reconstructs a student's goals and answers while a trace is replayed."""

    def __init__(self, trace: Trace, scenario: Scenario) -> None:
        self._progress = Progress(scenario, Answers())
        self._progress.skip(trace.skipped)
        self._recorded = RecordedAnswers(trace.answers)
        self.withholds_answers = False

    def observe(self, world: World, checks: Checks, step: Step | None, refused_by: str = "") -> None:
        """Update the lesson's progress and submit the recorded answer if one is due."""
        progress = self._progress
        progress.observe(View(world, checks, refused_by), world.position, world.time_us, step)
        given = self._recorded.due(progress, world.position)
        if given is not None:
            # The lesson may have been edited and no longer offer this answer.
            with suppress(AnswerRefused):
                progress.answer(given.question, given.choice or given.late_choice or None)
            if progress.scenario.run is not None:
                self.observe(world, checks, step, refused_by)
        self.withholds_answers = withholds_answers(progress, world)

    def without_spoilers(self) -> Scenario:
        """Return the scenario without the texts that give away the outcomes which the run has not shown."""
        progress, scenario = self._progress, self._progress.scenario
        decided = [each.id for each in scenario.questions if progress.is_decided(each.id)]
        met = [goal.id for goal in scenario.goals if progress.mark(goal.id).met]
        return Spoilers.find(scenario, decided, progress.step).remove(scenario, met, ENGLISH)

    def notices(self) -> list[str]:
        """Return the frames for the final state of the goals and questions."""
        progress = self._progress
        goals = [Goal.model_validate(goal) for goal in goals_document(progress)]
        asked: list[Question] = []
        for question in asked_questions(progress):
            document = question_document(question, progress)
            # The page already contains the deciding step and its explanation.
            asked.append(Question.model_validate({**document, "branch": None, "decided": None}))
        told = Goals(
            branch=MAIN,
            goals=goals,
            step=progress.step,
            points=progress.points,
            possible_points=progress.possible_points,
            began=progress.began,
            figures=[StepFigure.model_validate(each) for each in figures_document(progress, MAIN)],
        )
        return [frame.encode() for frame in (_with_titles(told, self.without_spoilers()), *asked)]
