"""Grade downloads for the dashboard: totals, learning platform files and reports."""

from __future__ import annotations

import io
import json
import zipfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from time import localtime
from typing import Any, Final

from app.common.archives import archive_entry
from app.common.languages import ENGLISH_TAG, Words, load_languages
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.compile import assignment_of
from app.learning.judging.results import Result
from app.learning.judging.rubric import read_rubric
from app.learning.lessons import Lesson
from app.teaching.grading.formats.exports import Destination, export
from app.teaching.grading.formats.files import files_of
from app.teaching.grading.formats.marks import sheet_marks
from app.teaching.grading.formats.telling import number, result_says, revision_notes
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book, Sheet
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import Person

TOTALS: Final = "totals"
TOTALS_CSV: Final = "totals-csv"
REPORTS: Final = "reports"
REPORT: Final = "report"
"""The form for one student: a single page for all their lessons, or nothing if there is none."""
MARKS: Final = "marks"


@dataclass(slots=True, frozen=True)
class GradeRequest:
    """The options of a grade export request.

    `points` overrides keys of the rubric. `lesson` is required if there are several. `destination` describes the
    platform. `language` is that of the problems and warnings; files are always in English. `title` names the
    gradebook column. The `absent` students never took part, and are graded as 0. In the form `REPORT`, all lessons
    together are scaled to `total`.
    """

    form: str = "csv"
    names: bool = False
    lesson: str | None = None
    points: Mapping[str, Any] = field(default_factory=dict)
    destination: Destination = field(default_factory=Destination)
    language: str = ENGLISH_TAG
    title: str | None = None
    absent: Mapping[str, Person] = field(default_factory=dict)
    total: float | None = None
    use_saved: bool = True
    """Whether `points` add to the saved weights and dates of a lecture or homework. Otherwise they replace them."""

    @property
    def is_detailed(self) -> bool:
        """Whether the form shows what happened in each run."""
        return self.form in (REPORT, REPORTS)


@dataclass(slots=True, frozen=True)
class Graded:
    """An exported grade file, with warnings about anything that was omitted."""

    content: bytes
    notes: tuple[str, ...] = ()


def assignment_for(
    lesson: Lesson, scenarios: Sequence[str], wanted: GradeRequest, revisions: Iterable[Lesson] = ()
) -> GradedLesson:
    """Return the assignment for some scenarios of a lesson, or for all if none is named. Raises RubricError."""
    rubric = read_rubric({**lesson.rubric, **wanted.points})
    return assignment_of(lesson, replace(rubric, scenarios=tuple(scenarios) or rubric.scenarios), revisions)


def with_empty_sheets(book: Book, assigned: Mapping[str, GradedLesson], students: Iterable[str]) -> Book:
    """Return the book with an empty sheet added for each student and lesson without a submission."""
    known = {(sheet.student, sheet.assignment.lesson) for sheet in book.sheets}
    empty = [
        Sheet(student, assignment, ())
        for assignment in assigned.values()
        for student in students
        if (student, assignment.lesson) not in known
    ]
    sheets = sorted((*book.sheets, *empty), key=lambda sheet: (sheet.student, sheet.assignment.lesson))
    return Book(tuple(sheets), book.loose, book.notes)


def write(book: Book, naming: Naming, wanted: GradeRequest) -> Graded:
    """Export the grades in the requested format. Raises ExportError."""
    words = load_languages().words(wanted.language)
    naming = replace(naming, roster={**naming.roster, **wanted.absent})
    if wanted.form == MARKS:
        return Graded(json.dumps([sheet_marks(sheet) for sheet in book.sheets]).encode())
    if wanted.form == TOTALS:
        return Graded(json.dumps(_totals(book, naming, words)).encode())
    if wanted.form == REPORTS:
        return Graded(zipped(files_of("html", book, naming)))
    if wanted.form == REPORT:
        return Graded(_report(book.sheets, naming, wanted).encode())
    exported = export(wanted.form, book, naming, replace(wanted.destination, title=wanted.title))
    return Graded(exported.text.encode(), tuple(map(words, exported.notes)))


def _report(sheets: Sequence[Sheet], naming: Naming, wanted: GradeRequest) -> str:
    from app.teaching.grading.formats.report import combined_report_page

    # A lesson in which the class was asked nothing has nothing to report.
    sheets = [each for each in sheets if each.possible] or sheets[:1]
    if wanted.total and (possible := sum(each.possible for each in sheets)):
        sheets = [_scaled(each, wanted.total * each.possible / possible) for each in sheets]
    return combined_report_page(sheets, wanted.title or "", naming) if sheets else ""


def _scaled(sheet: Sheet, total: float) -> Sheet:
    assignment = sheet.assignment
    return replace(sheet, assignment=replace(assignment, rubric=replace(assignment.rubric, total=total)))


def _totals(book: Book, naming: Naming, words: Words) -> dict[str, Any]:
    assignments = {sheet.assignment.lesson: sheet.assignment for sheet in book.sheets}
    return {
        "lessons": [
            {"id": lesson, "title": assignment.title, "possible": number(assignment.possible_score)}
            for lesson, assignment in assignments.items()
        ],
        "students": [
            {
                "student": naming.shown(sheet.student),
                "lesson": sheet.assignment.lesson,
                "score": number(sheet.score),
                "possible": number(sheet.possible),
                "id": naming.person(sheet.student).id if naming.with_names else "",
                "listed": naming.person(sheet.student).has_identifier,
                "problems": [words(_problem(result)) for result in sheet.results if result.reason],
            }
            for sheet in book.sheets
        ],
        "same_runs": [[naming.shown(student) for student in students] for students in book.twins],
        "notes": [words(note) for note in revision_notes(book)],
    }


def _problem(result: Result) -> str:
    """Explain why a run does not count in full."""
    return Grades.of_scenario(title=result.title or result.scenario or result.file, says=result_says(result))


def zipped(files: Mapping[str, str]) -> bytes:
    """Return a ZIP archive of texts by path."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as folder:
        for name, text in files.items():
            folder.writestr(archive_entry(name, localtime()[:6], 0o600), text)
    return out.getvalue()
