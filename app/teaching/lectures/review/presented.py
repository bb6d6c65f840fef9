"""The steps and answers that a class has seen. A review must not contain any others."""

from __future__ import annotations

from app.lab.live.guide import Guide
from app.lab.live.room import Room
from app.learning.lessons import Progress, Question
from app.teaching.lectures.state import Round


def list_progress(room: Room, guide: Guide) -> list[Progress]:
    """Return the progress on each branch."""
    return [guide.progress(branch) for branch in room.session.timeline.branches.values()]


def find_presented_steps(taught: Round, room: Room, guide: Guide) -> list[int]:
    """Return the indices of the steps that were on the class's screens, in order.

    A step begins as soon as the one before it ends, so having begun doesn't mean that it was presented. If the lecture
    has no complete record of the presenter's view, the steps in which the run made progress count too.
    """
    steps = guide.scenario.steps
    found = {at for at, step in enumerate(steps) if step.id in taught.presented_steps}
    for poll in taught.polls.values():
        has_votes = any(not vote.alone for vote in poll.all_votes)
        if not poll.own and (poll.revealed or (has_votes and (poll.closed or not taught.presented_steps))):
            found.add(poll.step)
    if taught.presented_steps and taught.was_followed:
        return sorted(found)
    for progress in list_progress(room, guide):
        found.update(at for at in range(len(progress.began)) if _was_played(progress, at))
    # A step that only has text leaves no trace in the run.
    texts = (at for at, step in enumerate(steps) if not step.goals and step.question is None)
    return sorted(found.union([at for at in texts if at + 1 in found and (at == 0 or at - 1 in found)]))


def _was_played(progress: Progress, at: int) -> bool:
    """Return whether the presenter met one of a step's goals after the step before it had ended."""
    marks = (progress.mark(goal.id) for goal in progress.scenario.steps[at].goals)
    return any(mark.is_earned(progress.start_of(at)) for mark in marks)


def is_revealed(progress: Progress, question: Question) -> bool:
    """Return whether a branch has shown a question's right answer. A design that failed doesn't show it."""
    answer = progress.answer_to(question.id)
    if answer is None or answer.came_true is None or answer.is_skipped:
        return False
    return bool(answer.correct) or not question.is_per_branch


def is_finished(progress: Progress, at: int) -> bool:
    """Return whether a branch has reached a step's conclusion, other than by skipping the step."""
    step = progress.scenario.steps[at]
    return (
        (at in progress.figures if step.figure is not None else at < progress.step)
        and not any(progress.mark(goal.id).is_skipped for goal in step.goals if goal.required)
        and (step.question is None or is_revealed(progress, step.question))
    )
