"""The file that the page *Grade traces* saves."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Mapping
from typing import Final, Literal

from pydantic import BaseModel, ConfigDict, Field

from app.common.errors import as_sentence, message_of
from app.common.file_names import stem_of
from app.common.languages import load_languages
from app.common.wire.course.base import MAX_POINTS
from app.common.wire.course.grades import ExportedFile
from app.teaching.grading.formats.dashboard import zipped
from app.teaching.grading.formats.export_texts import ExportError
from app.teaching.grading.formats.exports import PLATFORMS, Destination, export, people_in
from app.teaching.grading.formats.files import ENDINGS, files_of
from app.teaching.grading.formats.telling import unmarked_notes
from app.teaching.grading.naming import RosterError, read_roster
from app.teaching.grading.submissions import ClassGrades
from app.teaching.grading.texts import Grades
from app.teaching.grading.uploads.texts import UploadTexts
from app.teaching.roster_files.people import Person

Form = Literal["totals-csv", "csv", "canvas-csv", "moodle-csv", "html", "gradescope", "json", "xapi", "table"]
FILE_NAMES: Final[dict[Form, str]] = {
    "totals-csv": "grades.csv",
    "csv": "grades-in-detail.csv",
    "canvas-csv": "grades-for-canvas.csv",
    "moodle-csv": "grades-for-moodle.csv",
    "html": "reports.zip",
    "gradescope": "grades-for-gradescope.zip",
    "json": "grades.json",
    "xapi": "grades.xapi.jsonl",
    "table": "grades.txt",
}


class ExportRequest(BaseModel):
    """A format of `orbital-raft grade`, with the texts of its options' files."""

    model_config = ConfigDict(extra="forbid", strict=True)

    form: Form
    names: bool = True
    roster: str = ""
    gradebook: str | None = None
    assignment: str | None = Field(None, max_length=200)
    maximum: float | None = Field(None, gt=0, le=MAX_POINTS)
    keep_higher: bool = True


def people_of(wanted: ExportRequest) -> tuple[Mapping[str, Person], list[Person]]:
    """Return the request's roster, and the students in its gradebook. Raises RequestError."""
    gradebook = wanted.gradebook if wanted.form in PLATFORMS else None
    try:
        roster = read_roster(wanted.roster) if wanted.roster else {}
        return roster, people_in(wanted.form, gradebook) if gradebook is not None else []
    except (RosterError, ExportError) as error:
        raise ExportError(message_of(error)).as_request_error("bad_export", "body") from None


def file_of(found: ClassGrades, wanted: ExportRequest, language: str) -> ExportedFile:
    """Return the grades in the requested format. Raises RequestError."""
    destination = Destination(wanted.gradebook, wanted.assignment, wanted.maximum, wanted.keep_higher)
    try:
        if wanted.form in PLATFORMS and len({each.assignment.lesson for each in found.book.sheets}) > 1:
            raise ExportError(UploadTexts.one_lesson())
        notes = unmarked_notes(found.book, found.naming)
        if wanted.roster or wanted.gradebook:
            # These may show that a name is another student's, which the page couldn't know.
            refused = (each for each in found.name_doubts if each.is_anothers and not each.counts)
            notes += (Grades.sentences(first=each.describe(found.naming), second=each.reason) for each in refused)
        if wanted.form in ENDINGS:
            content = zipped(files_of(wanted.form, found.book, found.naming))
        else:
            exported = export(wanted.form, found.book, found.naming, destination)
            content, notes = exported.text.encode(), [*notes, *exported.notes]
    except ExportError as error:
        raise error.as_request_error("bad_export", "body") from None
    words = load_languages().words(language)
    title = found.book.sheets[0].assignment.title if found.book.has_puzzle else ""
    stem = stem_of(title) or "orbital-raft"
    name = f"{stem}-{FILE_NAMES[wanted.form]}"
    return {"name": name, "content": b64encode(content).decode(), "notes": [words(as_sentence(each)) for each in notes]}
