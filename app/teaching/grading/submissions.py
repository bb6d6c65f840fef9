"""The steps from replayed traces to grades, which `orbital-raft grade` and the page Grade traces share."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal, NamedTuple

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import Result
from app.teaching.grading.attempts import Outcomes, exercises_by_scenario, find_same_keys, score_attempts
from app.teaching.grading.choices import Choices, scenario_names
from app.teaching.grading.formats.exports import PLATFORMS
from app.teaching.grading.judge import apply_choice
from app.teaching.grading.lecture import LectureGrading
from app.teaching.grading.name_doubts import NameDoubt, find_name_doubts
from app.teaching.grading.naming import Naming
from app.teaching.grading.owners import Owned, owners_of
from app.teaching.grading.puzzles import PuzzleGrader
from app.teaching.grading.sheet import Book, book_of
from app.teaching.grading.sources import Inventory, Source
from app.teaching.grading.submitters import Ambiguity, Bundle, list_files
from app.teaching.grading.texts import Grades
from app.teaching.grading.zip_entries import UNDECODED
from app.teaching.roster_files.people import Person


class OpenChoice(NamedTuple):
    """A field of `Choices` that the instructor has to fill in, and one reason for that. A doubt has an `id`."""

    choice: Literal["layout", "unsigned", "scenarios", "problems", "names"]
    says: str
    id: str = ""

    def prevents(self, form: str) -> bool:
        """Return whether grades can't be written in a format yet.

        Work that nobody handed in changes only the maximum. Most formats show that, but a platform's grade is scaled.
        """
        return self.choice in ("layout", "unsigned", "names") or form in PLATFORMS


@dataclass(slots=True, frozen=True)
class ClassGrades:
    """The students' sheets and names, what is known about whose each file is, and what is yet to be chosen.

    `assignments` are the ones that count. `name_doubts` are the runs of a puzzle that may be another student's.
    """

    book: Book
    naming: Naming
    owned: Owned
    assignments: Mapping[str, GradedLesson]
    attempts: Mapping[Source, Outcomes]
    open_choices: Sequence[OpenChoice]
    name_doubts: Sequence[NameDoubt] = ()

    @property
    def name_error(self) -> str:
        """The refusal if students are known only by a name in an archive that could not be decoded."""
        files = [
            source
            for bundle in self.owned.sorting.bundles
            for source in bundle.sources
            if UNDECODED in source.label and any(UNDECODED in each.person.name for each in bundle.submitters)
        ]
        return Grades.names_not_utf8(list_files(files)) if files else ""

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
        if any(self.attempts.values()) and (
            without := dict.fromkeys(self.naming.shown(each.student) for each in sheets)
        ):
            notes.append(Grades.no_attempts("; ".join(without)))
        return notes

    @property
    def ambiguity_notes(self) -> list[str]:
        """A warning about each group of files that may count for the wrong students."""
        ambiguities = self.owned.sorting.ambiguities
        return [Grades.ambiguous(reason=each.says, students=self._list(each)) for each in ambiguities]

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
    """The files that were handed in, and one result for each trace in the inventory, before its signature is applied.

    If the files are the export of a lecture or homework, `lecture` is its grading, and has the same `assignments`.
    `attempts` has the judged attempts at generated problems in the files of saved work. With a `puzzle`, that is the
    only assignment.
    """

    inventory: Inventory
    assignments: Mapping[str, GradedLesson]
    lecture: LectureGrading | None = None
    results: Sequence[Result] = ()
    attempts: Mapping[Source, Outcomes] = field(default_factory=dict)
    puzzle: PuzzleGrader | None = None

    @property
    def handed_in(self) -> list[str]:
        """The scenarios that have a trace and can count, as LESSON/SCENARIO in the order of the lessons."""
        found = {f"{result.lesson}/{result.scenario}" for result in self.results}
        return [name for name in scenario_names(self.assignments) if name in found]

    @property
    def sources(self) -> dict[str, Source]:
        """The readable traces by their results' `file_digest`."""
        pairs = zip(self.inventory.traces, self.results, strict=True)
        return {result.file_digest: source for source, result in pairs if result.file_digest}

    def grades(
        self,
        choices: Choices,
        key: bytes | None,
        roster: Mapping[str, Person],
        gradebook: Sequence[Person] = (),
        *,
        with_names: bool,
    ) -> ClassGrades:
        """Find each trace's student, and add up the points. This replays nothing. Raises RubricError.

        `key` makes the pseudonyms unguessable.
        """
        if self.puzzle is not None:
            return self._of_puzzle(self.puzzle, choices, Naming(with_names, roster, key), gradebook)
        if self.lecture is not None:
            return self._of_export(self.lecture, choices, Naming(with_names, roster, key), gradebook)
        lessons = {name.rpartition("/")[0] for name in self.handed_in}
        offered = {lesson: each for lesson, each in self.assignments.items() if lesson in lessons or choices.scenarios}
        assignments = choices.apply(offered or self.assignments)
        dropped = set(scenario_names(self.assignments)) - set(scenario_names(assignments))
        results = [
            replace(each, status="not_graded", reason=Grades.not_counted(each.scenario))
            if f"{each.lesson}/{each.scenario}" in dropped
            else each
            for each in self.results
        ]
        if choices.problem_percent >= 100:
            lessons = {lesson for lesson, each in assignments.items() if each.problem_points}
            results = [_without_points(each) if each.lesson in lessons else each for each in results]
        with_problems = {lesson: each for lesson, each in assignments.items() if each.problem_points}
        exercises, names = exercises_by_scenario(with_problems), set(scenario_names(with_problems))
        attempts = {
            file: {series: own for series, own in found.items() if series.scenario in names}
            for file, found in self.attempts.items()
        }
        owned = owners_of(self.inventory, _signed(results, assignments), roster, gradebook, choices)
        files: dict[str, list[Outcomes]] = {}
        for file, found in attempts.items():
            for student in owned.files[file]:
                files.setdefault(student, []).append(found)
        book = book_of(_with_lessons(owned.traces, assignments), assignments, owned.presented, owned.notes)
        book = book.with_problems(lambda sheet: score_attempts(sheet, exercises, files.get(sheet.student, ())))
        counted = replace(self, assignments=assignments, results=results, attempts=attempts)
        open_choices = [OpenChoice("layout", says) for says in owned.sorting.doubts]
        open_choices += [*counted._find_unsigned(key), *counted._find_unused(choices, book)]
        naming = Naming(with_names, {**roster, **owned.people}, key)
        return ClassGrades(book.with_late_marks(owned.late), naming, owned, assignments, attempts, open_choices)

    def _of_puzzle(
        self, puzzle: PuzzleGrader, choices: Choices, naming: Naming, gradebook: Sequence[Person]
    ) -> ClassGrades:
        """Grade a puzzle, whose runs need no signature, but must have their own student's name."""
        results = [puzzle.with_mark(each, choices.marks) for each in self.results]
        owned = owners_of(self.inventory, results, naming.roster, gradebook, choices)
        naming = replace(naming, roster={**naming.roster, **owned.people})
        sources = {id(result): source.submitted for source, result in zip(self.inventory.traces, results, strict=True)}
        doubts = find_name_doubts(owned, sources, [*naming.roster.values(), *gradebook], choices.typed_names)
        refused = {
            id(result): puzzle.with_mark(puzzle.refuse(result, doubt.reason, f"run-{doubt.id}"), choices.marks)
            for doubt in doubts
            for result in doubt.results
            if not doubt.counts
        }
        traces = [(student, refused.get(id(result), result)) for student, result in owned.traces]
        book = book_of(traces, self.assignments).with_late_marks(owned.late)
        open_choices = [OpenChoice("layout", says) for says in owned.sorting.doubts] or [
            OpenChoice("names", each.describe(naming), each.id) for each in doubts if each.counts is None
        ]
        return ClassGrades(book, naming, owned, self.assignments, {}, open_choices, doubts)

    def _of_export(
        self, lecture: LectureGrading, choices: Choices, naming: Naming, gradebook: Sequence[Person]
    ) -> ClassGrades:
        """Grade the export of a lecture or homework, which says itself what counts and whose each file is."""
        results, open_choices = self.results, []
        if lecture.signature != "valid":
            lecture = lecture.with_unsigned(choices.unsigned or 0)
            results = [replace(each, signature=lecture.signature) for each in results]
            if choices.unsigned is None:
                open_choices.append(_ask_about_unsigned(self.inventory.gradings, naming.key))
        results = list(
            map(lecture.attribute, self.inventory.traces, _signed(results, lecture.assignments), strict=True)
        )
        roster = naming.roster or lecture.namesakes
        owned = owners_of(self.inventory, results, roster, gradebook, is_export=True)
        naming = replace(naming, roster={**roster, **owned.people})
        return ClassGrades(lecture.book(owned), naming, owned, lecture.assignments, {}, open_choices)

    def _find_unsigned(self, key: bytes | None) -> Iterator[OpenChoice]:
        """Ask about the work that can't be verified, unless its lesson has a percentage for that."""
        lessons = {lesson for lesson, each in self.assignments.items() if each.rubric.unsigned is None}
        files = [
            source
            for source, result in zip(self.inventory.traces, self.results, strict=True)
            if result.verified and result.lesson in lessons and result.signature not in ("valid", "none")
        ]
        files += [
            file
            for file, found in self.attempts.items()
            for series, own in found.items()
            if series.scenario.rpartition("/")[0] in lessons and not all(each.is_signed for each in own)
        ]
        if files:
            yield _ask_about_unsigned(files, key)

    def _find_unused(self, choices: Choices, book: Book) -> Iterator[OpenChoice]:
        """Ask about the scenarios and problems that count only by default, and that nobody has handed in."""
        if not self.handed_in:
            return
        by_default = [each.assignment for each in book.sheets if not each.assignment.rubric.scenarios]
        unused = {f"{each.lesson}/{one.id}" for each in by_default for one in each.scenarios} - set(self.handed_in)
        if unused and not choices.scenarios:
            yield OpenChoice("scenarios", Grades.unused_scenarios(len(unused)))
        if choices.problems is None and any(each.problems for each in book.sheets) and not any(self.attempts.values()):
            yield OpenChoice("problems", Grades.unused_problems(f"{choices.problem_percent:g}"))


def _ask_about_unsigned(files: Sequence[Source], key: bytes | None) -> OpenChoice:
    return OpenChoice("unsigned", Grades.no_key() if key is None else Grades.unsigned_files(list_files(files)))


def _without_points(result: Result) -> Result:
    """Return a result as it would be if it had been replayed after the problems were given all points."""
    goals = tuple(replace(each, worth=0) for each in result.goals)
    return replace(result, goals=goals, answers=tuple(replace(each, worth=0, earned=0) for each in result.answers))


def _signed(results: Sequence[Result], assignments: Mapping[str, GradedLesson]) -> list[Result]:
    percents = {lesson: each.rubric.unsigned for lesson, each in assignments.items()}
    return [apply_choice(each, percents.get(each.lesson)) for each in results]


def _with_lessons(
    traces: Sequence[tuple[str, Result]], assignments: Mapping[str, GradedLesson]
) -> list[tuple[str, Result]]:
    """Give each damaged file its student's lesson, or else the class's most common one, so that it gets a row."""
    own = {student: result.lesson for student, result in traces if result.lesson in assignments}
    usual = max(assignments, key=list(own.values()).count) if own else ""
    return [
        (student, replace(result, lesson=own.get(student, usual)))
        if result.status == "unreadable" and not result.lesson
        else (student, result)
        for student, result in traces
    ]
