"""The points for a puzzle: a replay decides those for the goal, and staff those for the explanation."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from app.common.wire.course.grades import MarkingState, Reason
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.kind import Marks
from app.teaching.courses.kinds.puzzle_records import ExplanationMarked, PuzzleHandedIn, PuzzleWork
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.hand_ins import PuzzleResult, judge_hand_in
from raft_core.trace.read import read_trace

EXPLANATION_STATES: Final[Mapping[MarkingState | None, str]] = {
    "waiting": "The explanation is waiting to be marked.",
    "again": "The explanation was handed in again, and is waiting to be marked.",
    "marked": "",
    None: "No explanation was handed in.",
}


@dataclass(slots=True, frozen=True)
class PuzzlePoints:
    """The most points that the goal and the explanation can earn."""

    goal: float
    explanation: float

    @classmethod
    def of(cls, assignment: Assignment) -> PuzzlePoints:
        """Divide an assignment's total by its weights, which default to the puzzle's own points."""
        weights, options = assignment.weights, assignment.options
        goal = weights.get("goals", options["points"])
        explanation = weights.get("explanation", options["explain_points"]) if options["explain"] else 0
        scale = weights["total"] / (goal + explanation) if "total" in weights and goal + explanation else 1
        return cls(goal * scale, explanation * scale)

    @property
    def total(self) -> float:
        """The assignment's maximum."""
        return self.goal + self.explanation

    def scale(self, mark: ExplanationMarked) -> float | None:
        """Return a mark's points as the same percentage of the explanation's current maximum."""
        return mark.points * self.explanation / mark.possible if mark.points is not None and mark.possible else None


def judge_traces(handout: str, hand_ins: Sequence[tuple[str, str]]) -> list[PuzzleResult]:
    """Judge pairs of a variation and a trace. This replays them, so run it in a worker."""
    puzzle = read_puzzle(handout)
    return [judge_hand_in(puzzle, variation, read_trace(text)) for variation, text in hand_ins]


def marking_state(assignment: Assignment, work: PuzzleWork) -> MarkingState | None:
    """Return whether the explanation that counts has its points, or None if there is none to mark."""
    counted, points = work.counted, PuzzlePoints.of(assignment)
    if counted is None or not points.explanation:
        return None
    marked = [each.of for each in work.marks.values() if points.scale(each) is not None]
    if counted.id in marked:
        return "marked"
    return ("again" if marked else "waiting") if counted.has_notes else None


def puzzle_marks(
    assignment: Assignment, student: str, work: PuzzleWork, judged: Sequence[tuple[PuzzleHandedIn, PuzzleResult]]
) -> Marks:
    """Return a student's marks. `judged` has their first solved hand-in, if any, and then the one that counts.

    The goal and the explanation each have the late penalty of their own hand-in.
    """
    lateness, points, (counted, latest) = assignment.lateness(student), PuzzlePoints.of(assignment), judged[-1]
    reached, result = next((pair for pair in judged if pair[1].is_solved), judged[-1])
    parts = [(reached.at, _reason("Goal", points.goal * result.is_solved, points.goal, result.says))]
    state = marking_state(assignment, work)
    if points.explanation:
        at, earned = _best_explanation(assignment, student, work, counted) if state == "marked" else (counted.at, 0)
        parts.append((at, _reason("Explanation", earned, points.explanation, EXPLANATION_STATES[state])))
    fingerprint = (latest if latest.is_solved else result).fingerprint
    is_waiting = state in ("waiting", "again")
    return Marks(
        sum(reason["points"] * lateness.kept(at) for at, reason in parts),
        points.total,
        counted.at,
        max(lateness.days_late(at) for at, _ in (parts if state is not None else parts[:1])),
        reasons=[reason for _, reason in parts],
        timed_runs=[fingerprint] if fingerprint else [],
        is_untested=is_waiting,
    )


def _best_explanation(
    assignment: Assignment, student: str, work: PuzzleWork, counted: PuzzleHandedIn
) -> tuple[int, float]:
    """Return the time and the points of the marked hand-in that counts, or of a less late one that earns more."""
    kept, points = assignment.lateness(student).kept, PuzzlePoints.of(assignment)
    found = [
        (each.at, points.scale(work.marks[each.id]) or 0)
        for each in work.hand_ins
        if each.id in work.marks and (each is counted or kept(each.at) > kept(counted.at))
    ]
    return max(found, key=lambda pair: pair[1] * kept(pair[0]))


def _reason(title: str, points: float, possible: float, says: str) -> Reason:
    return {"group": "", "title": title, "points": points, "possible": possible, "says": str(says)}
