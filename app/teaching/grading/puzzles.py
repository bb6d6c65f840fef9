"""Grades the runs of an instructor's puzzle like a lesson with one scenario, whose goals are its goal and explanation.

Autograders include this module, so it needs only the standard library.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from app.common.wire.marking import ExplanationMark
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import GoalResult, JudgedPuzzleRun, MarkedGoal, Result, Signature
from app.learning.lessons.model import Goal, Scenario, Step
from app.teaching.grading.judge import Grader, actions_of
from app.teaching.grading.texts import Grades
from raft_core.practice.puzzles.authored import AuthoredPuzzle, read_puzzle
from raft_core.practice.puzzles.hand_ins import judge_hand_in
from raft_core.trace.read import Trace

PUZZLE: Final = "puzzle"
"""The ID of both the lesson and its scenario."""
HONEST_VERDICTS: Final = ("solved", "not_reached")
"""The verdicts with which a run's explanation can earn points."""
RUN_ID_LENGTH: Final = 12


@dataclass(slots=True, frozen=True)
class PuzzleGrader(Grader):
    """Grades traces against a puzzle. It has only the `handout`, so the author's solution goes no further."""

    handout: str = ""

    @staticmethod
    def of(puzzle: AuthoredPuzzle, *, with_explanation: bool = True) -> PuzzleGrader:
        """Return the grader of a puzzle."""
        points = {"Goal": puzzle.terms.points}
        if with_explanation and puzzle.terms.explain_points:
            points["Explanation"] = puzzle.terms.explain_points
        title = puzzle.title or "Puzzle"
        goals = tuple(
            Goal(name.lower(), name, "eventually", (), worth, name == "Goal", 0, None, ())
            for name, worth in points.items()
        )
        step = Step(PUZZLE, title, "", "", (), goals, None, (), "", "", ())
        scenario = Scenario(PUZZLE, 1, title, "", 0, (), (), {}, (step,), "", "", "", Path())
        return PuzzleGrader({PUZZLE: GradedLesson(PUZZLE, title, (scenario,))}, handout=puzzle.handout)

    @property
    def assignment(self) -> GradedLesson:
        """The puzzle as a lesson."""
        return self.assignments[PUZZLE]

    @property
    def max_mark(self) -> float:
        """The most points for an explanation."""
        return sum(goal.points for goal in self.assignment.scenarios[0].goals[1:])

    @property
    def puzzle(self) -> AuthoredPuzzle:
        """The puzzle, without its solution."""
        return read_puzzle(self.handout)

    def signature_of(self, content: bytes) -> Signature:
        """Ignore the signature. A run that reaches the goal proves as much wherever it was made."""
        return "none"

    def _grade(self, trace: Trace, result: Result) -> Result:
        result = replace(result, lesson=PUZZLE, scenario=PUZZLE, title=self.assignment.title, signature="none")
        result = replace(result, participant="")
        # Everything else in the trace's own `puzzle` line is the student's to edit.
        student = trace.notebook.puzzle.student if trace.notebook.puzzle is not None else ""
        if not student:
            return replace(result, status="not_graded", reason=Grades.not_a_puzzle())
        puzzle = self.puzzle
        judged, terms = judge_hand_in(puzzle, student, trace), puzzle.terms_for(student)
        work = JudgedPuzzleRun(
            student,
            f"run-{result.file_digest[:RUN_ID_LENGTH]}",
            terms.task,
            terms.explain,
            judged.says,
            judged.solved_at if judged.is_solved else None,
            judged.notes,
            judged.fingerprint,
        )
        steps = trace.end["position"]
        moves = tuple(each for each in actions_of(trace, steps) if each.position > trace.notebook.puzzle_start)
        return self._with_goals(
            replace(
                result,
                status="verified" if judged.verdict in HONEST_VERDICTS else "not_verified",
                reason="" if judged.is_solved else judged.says,
                steps=steps,
                actions=moves,
                puzzle=work,
            )
        )

    def with_mark(self, result: Result, marks: Mapping[str, ExplanationMark]) -> Result:
        """Return a result with its run's mark, if that has one."""
        if result.puzzle is None or (mark := marks.get(result.puzzle.run)) is None:
            return result
        work = replace(result.puzzle, mark=mark["points"] if result.verified else None, comment=mark["comment"])
        return self._with_goals(replace(result, puzzle=work))

    def refuse(self, result: Result, reason: str, run: str = "") -> Result:
        """Return a result that earns nothing. A copy gets a `run` of its own, so that marks aren't shared."""
        if result.puzzle is None:
            return result
        work = replace(result.puzzle, run=run or result.puzzle.run, says=reason, solved_at=None, mark=None, comment="")
        return self._with_goals(replace(result, status="not_verified", reason=reason, puzzle=work))

    def _with_goals(self, result: Result) -> Result:
        if (work := result.puzzle) is None:
            return result
        goal, *explanations = self.assignment.scenarios[0].goals
        goals = [GoalResult(goal.id, goal.title, goal.points, work.solved_at is not None, True, says=work.says)]
        # Only an explanation that exists and can earn points waits for a mark.
        points = work.mark if work.mark is not None or (result.verified and work.notes) else 0
        says = " ".join([*work.explanation, *([f"Comment: {work.comment}"] if work.comment else [])]) or "No notes."
        goals += [
            MarkedGoal(each.id, each.title, each.points, bool(points), False, says=says, points=points)
            for each in explanations
        ]
        return replace(result, goals=tuple(goals))
