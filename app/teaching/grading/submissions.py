"""The steps from replayed traces to grades, which `orbital-raft grade` and the page Grade traces share."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import ProblemResult, Result
from app.learning.judging.rubric import RubricError
from app.teaching.grading.attempts import Outcomes, find_same_keys, score_attempts
from app.teaching.grading.exercises import challenges_for
from app.teaching.grading.lecture import LectureGrading
from app.teaching.grading.naming import Naming
from app.teaching.grading.owners import Owned, owners_of
from app.teaching.grading.sheet import Book, Sheet, book_of
from app.teaching.grading.sources import Inventory, Source
from app.teaching.grading.submitters import Ambiguity, Bundle
from app.teaching.grading.texts import Grades
from app.teaching.grading.weights import with_problem_share
from app.teaching.roster_files.people import Person


@dataclass(slots=True, frozen=True)
class ClassGrades:
    """The students' sheets and names, and what is known about whose each file is."""

    book: Book
    naming: Naming
    owned: Owned
    attempts: Mapping[Source, Outcomes] = field(default_factory=dict)

    @property
    def same_file_notes(self) -> list[str]:
        """A warning about each group of students who handed in copies of one file."""
        return [Grades.same_file("; ".join(map(self.naming.shown, students))) for students in self.owned.same_files]

    @property
    def problem_notes(self) -> list[str]:
        """Warnings about students who have the same generated problems, or none although those count."""
        groups = find_same_keys(self.attempts, self.owned.files)
        notes: list[str] = [Grades.same_keys("; ".join(map(self.naming.shown, students))) for students in groups]
        sheets = (each for each in self.book.sheets if each.problems and not any(one.answered for one in each.problems))
        if self.attempts and (without := dict.fromkeys(self.naming.shown(each.student) for each in sheets)):
            notes.append(Grades.no_attempts("; ".join(without)))
        return notes

    @property
    def ambiguity_notes(self) -> list[str]:
        """A warning about each group of files that may count for the wrong students."""
        return [Grades.ambiguous(reason=each.says, students=self._list(each)) for each in self.owned.ambiguities]

    def students_of(self, bundle: Bundle) -> str:
        """Return the names of the students for whom a bundle counts."""
        students = dict.fromkeys(student for source in bundle.sources for student in self.owned.files[source])
        return ", ".join(map(self.naming.shown, students))

    def _list(self, ambiguity: Ambiguity) -> str:
        """List an ambiguity's students, each with the files that their name doesn't include."""
        files: dict[str, list[str]] = {}
        for bundle in ambiguity.bundles:
            student = self.students_of(bundle)
            labels = (self.naming.file(source.label) for source in bundle.sources)
            files.setdefault(student, []).extend(label for label in labels if label not in student)
        return "; ".join(f"{student} ({', '.join(labels)})" if labels else student for student, labels in files.items())


@dataclass(slots=True, frozen=True)
class Submissions:
    """The files that were handed in, and one result for each trace in the inventory.

    If the files are the export of a lecture or homework, `lecture` is its grading, and has the same `assignments`.
    `attempts` has the judged attempts at generated problems in the files of saved work.
    """

    inventory: Inventory
    assignments: Mapping[str, GradedLesson]
    lecture: LectureGrading | None = None
    results: Sequence[Result] = ()
    attempts: Mapping[Source, Outcomes] = field(default_factory=dict)

    @property
    def handed_in(self) -> list[str]:
        """The scenarios that have a trace and can count, as LESSON/SCENARIO in the order of the lessons."""
        found = {f"{result.lesson}/{result.scenario}" for result in self.results}
        return [name for name in scenario_names(self.assignments) if name in found]

    def handed_in_by_most(self, joins: Mapping[int, int]) -> list[str]:
        """Return the scenarios that more than half of the students handed in, or else the most common ones."""
        traces, handed_in = owners_of(self.inventory, self.results, {}, joins=joins).traces, self.handed_in
        pairs = {(student, name) for student, each in traces if (name := f"{each.lesson}/{each.scenario}") in handed_in}
        counts = Counter(name for _, name in pairs)
        needed = min(len({student for student, _ in pairs}) // 2 + 1, max(counts.values(), default=0))
        return [name for name in handed_in if counts[name] >= needed]

    @property
    def sources(self) -> dict[str, Source]:
        """The readable traces by their results' `file_digest`."""
        pairs = zip(self.inventory.traces, self.results, strict=True)
        return {result.file_digest: source for source, result in pairs if result.file_digest}

    def only(self, scenarios: Collection[str]) -> Submissions:
        """Return a copy in which only some scenarios count. This replays nothing. Raises RubricError."""
        assignments = restrict(self.assignments, scenarios)
        dropped = set(scenario_names(self.assignments)) - set(scenario_names(assignments))
        results = [
            replace(result, status="not_graded", reason=Grades.not_counted(result.scenario))
            if f"{result.lesson}/{result.scenario}" in dropped
            else result
            for result in self.results
        ]
        return replace(self, assignments=assignments, results=results)

    def most_have_attempts(self, joins: Mapping[int, int]) -> bool:
        """Return whether more than half of the students have answered a generated problem."""
        files = owners_of(self.inventory, self.results, {}, joins=joins).files
        everybody = {student for students in files.values() for student in students}
        return 2 * len({each for file, found in self.attempts.items() if found for each in files[file]}) > len(
            everybody
        )

    def with_problems(self, percent: float) -> Submissions:
        """Return a copy in which generated problems give a percentage of each lesson's points."""
        assignments = {
            lesson: with_problem_share(each, percent, len(challenges_for(each.scenarios)))
            for lesson, each in self.assignments.items()
        }
        return replace(self, assignments=assignments)

    def grades(
        self,
        key: bytes | None,
        roster: Mapping[str, Person],
        gradebook: Sequence[Person] = (),
        *,
        with_names: bool,
        joins: Mapping[int, int] | None = None,
    ) -> ClassGrades:
        """Find each trace's student, and add up the points. `key` makes the pseudonyms unguessable."""
        if (lecture := self.lecture) is not None:
            roster = roster or lecture.namesakes
            results = list(map(lecture.attribute, self.inventory.traces, self.results))
            # An export says itself whose each file is.
            owned = replace(owners_of(self.inventory, results, roster, gradebook), ambiguities=[])
            book = lecture.book(owned)
        else:
            owned = owners_of(self.inventory, self.results, roster, gradebook, joins)
            book = book_of(self._with_lessons(owned.traces), self.assignments, owned.presented, owned.notes)
            book = self._with_attempts(book, owned)
        naming = Naming(with_names, {**roster, **owned.people}, key)
        return ClassGrades(book.with_late_marks(owned.late), naming, owned, self.attempts)

    def _with_attempts(self, book: Book, owned: Owned) -> Book:
        """Add the points for generated problems. No attempt is signed, so they count as much as a file's traces."""
        pairs = zip(self.inventory.traces, self.results, strict=True)
        signed = {source.submitted for source, result in pairs if result.signature in ("valid", "unchecked")}
        files: dict[str, list[Source]] = {}
        for file in self.attempts:
            for student in owned.files[file]:
                files.setdefault(student, []).append(file)

        def score(sheet: Sheet) -> tuple[ProblemResult, ...]:
            own = files.get(sheet.student, [])
            share = (sheet.assignment.rubric.unsigned or 0) / 100 if own and signed.isdisjoint(own) else 1
            return score_attempts(sheet, (self.attempts[file] for file in own), share)

        return book.with_problems(score)

    def _with_lessons(self, traces: Sequence[tuple[str, Result]]) -> list[tuple[str, Result]]:
        """Give each damaged file its student's lesson, or else the class's most common one, so that it gets a row."""
        own = {student: result.lesson for student, result in traces if result.lesson in self.assignments}
        usual = max(self.assignments, key=list(own.values()).count) if own else ""
        return [
            (student, replace(result, lesson=own.get(student, usual)))
            if result.status == "unreadable" and not result.lesson
            else (student, result)
            for student, result in traces
        ]


def scenario_names(assignments: Mapping[str, GradedLesson]) -> list[str]:
    """Return the scenarios of all revisions, as LESSON/SCENARIO."""
    names = (
        f"{lesson}/{scenario.id}"
        for lesson, assignment in assignments.items()
        for revision in assignment.revisions
        for scenario in revision.scenarios
    )
    return list(dict.fromkeys(names))


def restrict(assignments: Mapping[str, GradedLesson], scenarios: Collection[str]) -> dict[str, GradedLesson]:
    """Return the assignments with only some scenarios, each named as SCENARIO or LESSON/SCENARIO.

    A lesson without any of them is left out. Raises RubricError for an unknown name.
    """
    known = {name: name.rpartition("/") for name in scenario_names(assignments)}
    ids = [scenario for _, _, scenario in known.values()]
    if unknown := [name for name in scenarios if name not in known and name not in ids]:
        raise RubricError(f"{unknown[0]!r} is not one of {', '.join(ids)}")
    kept: dict[str, list[str]] = {}
    for name, (lesson, _, scenario) in known.items():
        if name in scenarios or scenario in scenarios:
            kept.setdefault(lesson, []).append(scenario)
    return {lesson: assignments[lesson].with_scenarios(each) for lesson, each in kept.items()}
