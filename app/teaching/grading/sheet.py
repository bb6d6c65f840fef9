"""Grade sheets, one per student and lesson, and the book that collects them."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import TYPE_CHECKING

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.combine import Combined, combine
from app.learning.judging.copies import MIN_TIMED_ACTIONS
from app.learning.judging.results import JudgedPuzzleRun, ProblemResult, Result
from app.learning.lessons.model import Scenario
from app.teaching.grading.texts import Grades

if TYPE_CHECKING:
    from app.common.wire.understanding import RoundTries


@dataclass(frozen=True)
class Sheet:
    """The graded traces and generated problems of one student for one lesson."""

    student: str
    assignment: GradedLesson
    results: tuple[Result, ...]
    problems: tuple[ProblemResult, ...] = ()
    tries: Mapping[str, Sequence[RoundTries]] = field(default_factory=dict, compare=False)
    """The student's tries at each repair, by scenario ID. Only homework records them, and they earn no points."""
    is_marked_late: bool = False
    """Whether a learning platform has marked a file as late. That costs no points here."""

    @cached_property
    def combined(self) -> Mapping[str, Combined]:
        """The combined results by scenario ID. Scenarios without a trace are omitted."""
        rubric = self.assignment.rubric
        found = {scenario.id: combine(scenario, self.results, rubric) for scenario in self.assignment.scenarios}
        return {scenario: combined for scenario, combined in found.items() if combined is not None}

    def counted(self, scenario: Scenario) -> Result | None:
        """Return the combined result for a scenario, or None if it has no trace."""
        combined = self.combined.get(scenario.id)
        return combined.result if combined is not None else None

    def main_trace(self, scenario: Scenario) -> Result | None:
        """Return the highest-scoring trace of a scenario, or None if it has no trace."""
        combined = self.combined.get(scenario.id)
        return combined.main if combined is not None else None

    @property
    def scenarios(self) -> list[tuple[Scenario, Result | None]]:
        """Each graded scenario with its combined result."""
        return [(scenario, self.counted(scenario)) for scenario in self.assignment.scenarios]

    @property
    def used(self) -> list[Result]:
        """The traces that contribute to the score."""
        return [trace for combined in self.combined.values() for trace in combined.used]

    @property
    def uncounted(self) -> list[Result]:
        """The submitted traces that do not contribute to the score."""
        used = {id(trace) for trace in self.used}
        return [result for result in self.results if id(result) not in used]

    @property
    def scale(self) -> float:
        """The factor that scales lesson points to the rubric's total."""
        return self.assignment.scale

    @property
    def score(self) -> float:
        """The scaled score, after penalties."""
        return (self.trace_points + sum(problem.points for problem in self.problems)) * self.scale

    @property
    def puzzle(self) -> JudgedPuzzleRun | None:
        """The run that counts, if the assignment is a puzzle."""
        return next((each.main.puzzle for each in self.combined.values()), None)

    @property
    def is_unmarked(self) -> bool:
        """Whether the score isn't final, because an explanation is waiting to be marked."""
        return any(each.result.is_unmarked for each in self.combined.values())

    @property
    def penalty(self) -> float:
        """The scaled points that were deducted for late or unsigned work."""
        traces = sum(combined.result.score - combined.points for combined in self.combined.values())
        return (traces + sum(each.earned - each.points for each in self.problems)) * self.scale

    @property
    def trace_points(self) -> float:
        """The points for goals and questions, after penalties and before scaling."""
        return sum(combined.points for combined in self.combined.values())

    @property
    def possible(self) -> float:
        """The maximum score."""
        return self.assignment.possible_score

    @property
    def days_late(self) -> int:
        """The number of days by which the latest contributing work is late."""
        return self.assignment.rubric.days_late(self.created)

    @property
    def created(self) -> int:
        """The Unix time of the latest contributing trace or answer to a problem, or 0 if unknown."""
        return max([*(trace.created for trace in self.used), *(each.earned_s for each in self.problems)], default=0)

    @property
    def unverified(self) -> list[Result]:
        """The traces that are unreadable or failed verification."""
        return [result for result in self.results if result.status in ("not_verified", "unreadable")]

    @property
    def has_unsigned_answers(self) -> bool:
        """Whether some answers to generated problems can't be verified."""
        return any(each.is_unsigned for each in self.problems)

    @property
    def timed_runs(self) -> dict[str, Result]:
        """The runs that another student could only match by copying, by a key that identical runs share."""
        timed = (result for result in self.results if result.verified and result.timed_acts >= MIN_TIMED_ACTIONS)
        puzzles = {each.puzzle.fingerprint: each for each in self.results if each.verified and each.puzzle is not None}
        puzzles.pop("", None)
        return {f"{result.scenario} {result.digest}": result for result in timed} | puzzles


@dataclass(slots=True, frozen=True)
class Book:
    """All grade sheets. `loose` has the files that belong to no sheet, such as those of an unknown lesson.

    `notes` has (student, participant) pairs for students who submitted a run recorded by another participant.
    """

    sheets: tuple[Sheet, ...]
    loose: tuple[tuple[str, Result], ...] = field(default=())
    notes: tuple[tuple[str, str], ...] = ()

    @property
    def results(self) -> list[Result]:
        """The results of all traces."""
        return [*(result for sheet in self.sheets for result in sheet.results), *(result for _, result in self.loose)]

    @property
    def possible(self) -> float:
        """The highest possible score on any sheet. Sheets differ if students worked on different revisions."""
        return max((sheet.possible for sheet in self.sheets), default=0)

    @property
    def has_puzzle(self) -> bool:
        """Whether the assignment is a puzzle."""
        return any(sheet.puzzle is not None for sheet in self.sheets)

    @property
    def has_unchecked_signatures(self) -> bool:
        """Whether a trace was graded without the server's key."""
        return any(result.signature == "unchecked" and result.status != "unreadable" for result in self.results)

    def with_extensions(self, extensions: Mapping[str, int | None]) -> Book:
        """Return the book with each student's own due date, where that is later than the assignment's."""
        sheets = (
            replace(each, assignment=each.assignment.with_extension(extensions.get(each.student)))
            for each in self.sheets
        )
        return replace(self, sheets=tuple(sheets))

    def with_late_marks(self, students: Container[str]) -> Book:
        """Return the book with a learning platform's late mark on these students' sheets."""
        sheets = (replace(each, is_marked_late=True) if each.student in students else each for each in self.sheets)
        return replace(self, sheets=tuple(sheets))

    def with_problems(self, score: Callable[[Sheet], tuple[ProblemResult, ...]]) -> Book:
        """Return the book with the results of generated problems, on the sheets where those have any weight."""
        sheets = (
            replace(each, problems=score(each)) if each.assignment.problem_points else each for each in self.sheets
        )
        return replace(self, sheets=tuple(sheets))

    @property
    def twins(self) -> list[tuple[str, ...]]:
        """Groups of students with identical runs, including manually timed actions, which indicates copying."""
        found: dict[str, dict[str, Result]] = {}
        for sheet in self.sheets:
            for key, result in sheet.timed_runs.items():
                found.setdefault(key, {})[sheet.student] = result
        # A single file submitted by a group is not a copy.
        return sorted({tuple(runs) for runs in found.values() if len({id(run) for run in runs.values()}) > 1})


def sheet_of(student: str, assignment: GradedLesson, results: Sequence[Result]) -> Sheet:
    """Return a student's sheet, in which each scenario is the version that the student worked on.

    Unless the rubric lists the scenarios, those of the student's latest revision count. So a scenario that was added
    to the lesson later is not missing, and one that was removed keeps its points.
    """
    if not assignment.others:
        return Sheet(student, assignment, tuple(results))
    revisions = {each.revision.id: each for each in assignment.revisions}
    judged = [result for result in results if result.revision and result.revision in revisions]
    judged.sort(key=lambda result: (result.verified, result.created), reverse=True)
    base = revisions[judged[0].revision] if judged and not assignment.rubric.scenarios else assignment
    taken: dict[str, list[Scenario]] = {}
    for result in judged:
        if (version := revisions[result.revision].scenario(result.scenario)) is not None:
            taken.setdefault(version.id, []).append(version)

    def points(version: Scenario) -> float:
        combined = combine(version, results, assignment.rubric)
        return combined.points if combined is not None else 0

    scenarios = {scenario.id: scenario for scenario in base.scenarios}
    scenarios |= {scenario: max(versions, key=points) for scenario, versions in taken.items()}
    own = replace(base, scenarios=tuple(scenarios.values()), others=(), problem_points=assignment.problem_points)
    return Sheet(student, own, tuple(results))


def book_of(
    found: Iterable[tuple[str, Result]],
    assignments: Mapping[str, GradedLesson],
    presented: Iterable[Result] = (),
    notes: Iterable[tuple[str, str]] = (),
) -> Book:
    """Group (student, result) pairs into sheets by student and lesson.

    The runs `presented` to a class belong to no student and are listed separately.
    """
    traces = list(found)
    lessons = sorted({result.lesson for _, result in traces if result.lesson in assignments})
    only = lessons[0] if len(lessons) == 1 else next(iter(assignments)) if len(assignments) == 1 else None
    sorted_in: dict[tuple[str, str], list[Result]] = {}
    loose: list[tuple[str, Result]] = []
    for student, result in traces:
        lesson = result.lesson if result.lesson in assignments else only
        if lesson is None:
            loose.append((student, result))
        else:
            sorted_in.setdefault((student, lesson), []).append(result)
    order: Sequence[tuple[str, str]] = sorted(sorted_in)
    sheets = [sheet_of(student, assignments[lesson], sorted_in[student, lesson]) for student, lesson in order]
    reason = Grades.presented()
    loose += [(result.participant, replace(result, status="not_graded", reason=reason)) for result in presented]
    return Book(tuple(sheets), tuple(loose), tuple(dict.fromkeys(notes)))
