"""What one student handed in for one lesson, and what it comes to."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from app.grading.assignment import Assignment
from app.grading.combine import Combined, combine
from app.grading.copies import MIN_TIMED_ACTS
from app.grading.results import Result
from app.lessons.model import Scenario


@dataclass(frozen=True)
class Sheet:
    """The graded traces of one student for one lesson."""

    student: str
    assignment: Assignment
    results: tuple[Result, ...]

    @cached_property
    def combined(self) -> Mapping[str, Combined]:
        """What the student has in each scenario, by its id; scenarios without a trace are missing."""
        rubric = self.assignment.rubric
        found = {scenario.id: combine(scenario, self.results, rubric) for scenario in self.assignment.scenarios}
        return {scenario: combined for scenario, combined in found.items() if combined is not None}

    def counted(self, scenario: Scenario) -> Result | None:
        """What counts in a scenario, from all its traces together; None when there is none."""
        combined = self.combined.get(scenario.id)
        return combined.result if combined is not None else None

    def main_trace(self, scenario: Scenario) -> Result | None:
        """The trace of a scenario that brings the most; None when there is none."""
        combined = self.combined.get(scenario.id)
        return combined.main if combined is not None else None

    @property
    def scenarios(self) -> list[tuple[Scenario, Result | None]]:
        """Every scenario that counts, and what counts for it."""
        return [(scenario, self.counted(scenario)) for scenario in self.assignment.scenarios]

    @property
    def used(self) -> list[Result]:
        """The traces from which anything counts."""
        return [trace for combined in self.combined.values() for trace in combined.used]

    @property
    def uncounted(self) -> list[Result]:
        """Everything else that was handed in."""
        used = {id(trace) for trace in self.used}
        return [result for result in self.results if id(result) not in used]

    @property
    def scale(self) -> float:
        """What a point of the lesson is worth under the rubric."""
        return self.assignment.scale

    @property
    def score(self) -> float:
        """The points, after what lateness takes away."""
        return sum(combined.points for combined in self.combined.values()) * self.scale

    @property
    def possible(self) -> float:
        """The points that can be had."""
        return self.assignment.possible_score

    @property
    def days_late(self) -> int:
        """How late the latest trace is that counts."""
        return max((self.assignment.rubric.days_late(trace.created) for trace in self.used), default=0)

    @property
    def created(self) -> int:
        """When the last trace that counts was handed out, in seconds since 1970; 0 when nobody says."""
        return max((trace.created for trace in self.used), default=0)

    @property
    def unverified(self) -> list[Result]:
        """What does not count because its replay or its signature does not agree, or because it cannot be read."""
        return [result for result in self.results if result.status in ("not_verified", "unreadable")]


@dataclass(slots=True, frozen=True)
class Book:
    """Everything that was graded. `loose` are files of which nobody knows to which lesson they belong.

    `notes` are students who handed in a run that somebody else recorded, each with that participant.
    """

    sheets: tuple[Sheet, ...]
    loose: tuple[tuple[str, Result], ...] = field(default=())
    notes: tuple[tuple[str, str], ...] = ()

    @property
    def results(self) -> list[Result]:
        """Every trace."""
        return [*(result for sheet in self.sheets for result in sheet.results), *(result for _, result in self.loose)]

    @property
    def possible(self) -> float:
        """The highest possible score on any sheet. Sheets differ if students worked on different revisions."""
        return max((sheet.possible for sheet in self.sheets), default=0)

    @property
    def twins(self) -> list[tuple[str, ...]]:
        """Students with the same run, including actions that were timed by hand: one of them has copied it."""
        found: dict[tuple[str, str], dict[str, Result]] = {}
        for sheet in self.sheets:
            for result in sheet.results:
                if result.verified and result.timed_acts >= MIN_TIMED_ACTS:
                    found.setdefault((result.digest, result.scenario), {})[sheet.student] = result
        # A group that hands in one file together has copied nothing.
        return sorted({tuple(runs) for runs in found.values() if len({id(run) for run in runs.values()}) > 1})


def sheet_of(student: str, assignment: Assignment, results: Sequence[Result]) -> Sheet:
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
    return Sheet(student, replace(base, scenarios=tuple(scenarios.values()), others=()), tuple(results))


def book_of(
    found: Iterable[tuple[str, Result]],
    assignments: Mapping[str, Assignment],
    presented: Iterable[Result] = (),
    notes: Iterable[tuple[str, str]] = (),
) -> Book:
    """Sort graded traces, each with whose it is, into sheets by student and lesson.

    What was `presented` to a class is nobody's work, and is listed beside them.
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
    reason = "it is the run that the class was shown"
    loose += [(result.participant, replace(result, status="not_graded", reason=reason)) for result in presented]
    return Book(tuple(sheets), tuple(loose), tuple(dict.fromkeys(notes)))
