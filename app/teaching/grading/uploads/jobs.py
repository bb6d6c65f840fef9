"""The work on an upload, which runs in worker processes."""

from __future__ import annotations

import json
import pickle
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Annotated, cast

from pydantic import BaseModel, Field

from app.common.errors import RequestError, as_sentence, message_of
from app.common.languages import load_languages
from app.common.wire.course.grades import ExportedFile
from app.common.wire.marking import ExplanationMark
from app.learning.judging.compile import NamedRevisions
from app.learning.judging.results import Result
from app.learning.judging.rubric import RubricError
from app.learning.practice.documents import translate
from app.teaching.grading.choices import Choices, Layout
from app.teaching.grading.formats.replays import has_replay, main_replays, replay_page
from app.teaching.grading.formats.report import report_page
from app.teaching.grading.judge import Grader
from app.teaching.grading.lecture import find_grading
from app.teaching.grading.puzzle_files import find_puzzle, grader_of
from app.teaching.grading.puzzles import PuzzleGrader
from app.teaching.grading.sources import Source, SourceError, take_inventory
from app.teaching.grading.submissions import ClassGrades, Submissions
from app.teaching.grading.uploads.export_file import ExportRequest, file_of, people_of
from app.teaching.grading.uploads.overview import overview_of
from app.teaching.grading.uploads.puzzle_overview import marking_sheet
from app.teaching.grading.uploads.texts import UploadTexts
from app.teaching.grading.work import grade_one, named_revisions


class ChoicesQuery(BaseModel):
    """The `Choices` in a request's query.

    Each `join` decides an ambiguity: `5-2` gives bundle 5 to the student of bundle 2, and `5-5` makes it a student of
    its own. `accept` and `refuse` have the IDs of doubts about the name in a puzzle's run.
    """

    scenario: list[str] = Field(default_factory=list, max_length=200)
    problems: float | None = Field(None, ge=0, le=100)
    unsigned: float | None = Field(None, ge=0, le=100)
    layout: Layout | None = None
    join: list[Annotated[str, Field(pattern=r"^[0-9]{1,6}-[0-9]{1,6}$")]] = Field(
        default_factory=list, max_length=1_000
    )
    accept: list[str] = Field(default_factory=list, max_length=1_000)
    refuse: list[str] = Field(default_factory=list, max_length=1_000)

    @property
    def choices(self) -> Choices:
        """The choices."""
        joins = {int(bundle): int(joined) for bundle, joined in (each.split("-") for each in self.join)}
        typed_names = dict.fromkeys(self.accept, True) | dict.fromkeys(self.refuse, False)
        return Choices(self.scenario, self.problems, self.unsigned, self.layout, joins, typed_names)


@dataclass(slots=True, frozen=True)
class Packed[T]:
    """A pickled value. The server passes it between jobs without spending its own time on the contents."""

    content: bytes

    @staticmethod
    def of(value: T) -> Packed[T]:
        return Packed(pickle.dumps(value))

    def unpack(self) -> T:
        return cast("T", pickle.loads(self.content))  # noqa: S301 - only `of` makes the content


@dataclass(slots=True, frozen=True)
class Replayed:
    """An upload's submissions, and in batches their results, to which no signature has been applied yet.

    A puzzle has `marks` by run, of up to `max_mark` points. `listed` is an export whose roster raised doubts.
    """

    submissions: Packed[Submissions]
    results: Sequence[Packed[list[Result]]]
    notes: Sequence[str]
    key: bytes
    max_mark: float | None = None
    marks: Mapping[str, ExplanationMark] = field(default_factory=dict)
    listed: ExportRequest | None = None

    def unpack(self) -> Submissions:
        """Return the submissions with their results."""
        return replace(self.submissions.unpack(), results=[each for batch in self.results for each in batch.unpack()])


def scan(path: Path, key: bytes, puzzle: PuzzleGrader | None) -> tuple[Submissions, NamedRevisions, list[str]]:
    """Find the traces, the revisions that they need, and any warning.

    Only an export or a puzzle has its assignments already. Unless the `puzzle` is given, it may be among the files.
    """
    inventory, notes = take_inventory([str(path)]), list[str]()
    try:
        puzzle = puzzle or find_puzzle(inventory)
    except SourceError as error:
        notes.append(as_sentence(message_of(error)))
    if puzzle is not None:
        return Submissions(inventory, puzzle.assignments, puzzle=puzzle), {}, []
    try:
        if (lecture := find_grading(inventory, key)) is not None and lecture.assignments:
            return Submissions(inventory, lecture.assignments, lecture), {}, []
    except SourceError as error:
        notes.append(UploadTexts.grading_ignored(file=inventory.gradings[0].name, reason=message_of(error)))
    return Submissions(inventory, {}), named_revisions(inventory.traces), list(notes)


def read_added_puzzle(name: str, text: str) -> PuzzleGrader:
    """Return the grader of a puzzle that is added to an upload. Raises RequestError."""
    try:
        return grader_of(name, text)
    except SourceError as error:
        raise RequestError("bad_puzzle", as_sentence(message_of(error)), where="body.text", status=422) from None


def replay(grader: Packed[Grader], sources: Sequence[Source]) -> Packed[list[Result]]:
    """Replay some traces."""
    unpacked = grader.unpack()
    return Packed.of([grade_one(unpacked, source) for source in sources])


def grades(
    replayed: Replayed, choices: Choices, language: str, titles: Mapping[str, tuple[str, str]] | None = None
) -> bytes:
    """Return the page's table as JSON. `titles` has the translated titles of each scenario's lesson and of itself."""
    submissions = replayed.unpack()
    found = _grade(replayed, submissions, choices)
    # The page first asks for an open layout, which decides what names are needed.
    if not found.owned.sorting.doubts:
        _check_names(found)
    document = overview_of(submissions, found, replace(choices, marks=replayed.marks))
    for column in document["scenarios"]:
        if titles and column["id"] in titles:
            column["lesson"], column["title"] = titles[column["id"]]
    document["notes"] += replayed.notes
    return json.dumps(translate(document, load_languages().words(language))).encode()


def report(replayed: Replayed, choices: Choices, number: int) -> str:
    """Return the report of a sheet, with links to its replays."""
    found = _grade(replayed, replayed.unpack(), choices)
    _check_names(found)
    if not 0 <= number < len(found.book.sheets):
        raise _no_page()
    sheet = found.book.sheets[number]
    links = {scenario: f"../runs/{result.file_digest}" for scenario, result in main_replays(sheet).items()}
    return report_page(sheet, found.naming, links)


def sheet_to_mark(replayed: Replayed, choices: Choices, run: str, language: str) -> bytes:
    """Return the `MarkingSheet` of a puzzle's run as JSON."""
    submissions = replayed.unpack()
    found = _grade(replayed, submissions, choices)
    sheet = next((each for each in found.book.sheets if each.puzzle is not None and each.puzzle.run == run), None)
    if sheet is None:
        raise _no_page()
    document = marking_sheet(sheet, found, submissions.sources, language)
    return json.dumps(translate(document, load_languages().words(language))).encode()


def run_page(replayed: Replayed, digest: str) -> str:
    """Return the page that replays the trace with a digest."""
    submissions = replayed.unpack()
    for source, result in zip(submissions.inventory.traces, submissions.results, strict=True):
        if result.file_digest == digest and has_replay(result):
            return replay_page(source, result)
    raise _no_page()


def exported_file(replayed: Replayed, choices: Choices, wanted: ExportRequest, language: str) -> ExportedFile:
    """Return what the command writes. The formats with a file for each student become an archive."""
    found = _grade(replayed, replayed.unpack(), choices, wanted)
    if needed := next((each for each in found.open_choices if each.prevents(wanted.form)), None):
        raise RequestError("choice_needed", UploadTexts.choose_first(needed.says), where=needed.choice, status=409)
    _check_names(found)
    return file_of(found, wanted, language)


def _grade(
    replayed: Replayed, submissions: Submissions, choices: Choices, wanted: ExportRequest | None = None
) -> ClassGrades:
    listed = wanted or replayed.listed
    roster, gradebook = people_of(listed) if listed is not None else ({}, [])
    choices, with_names = replace(choices, marks=replayed.marks), wanted is None or wanted.names
    try:
        return submissions.grades(choices, replayed.key, roster, gradebook, with_names=with_names)
    except RubricError as error:
        raise RequestError("unknown_scenario", as_sentence(str(error)), where="scenario", status=404) from None


def _check_names(found: ClassGrades) -> None:
    """Raise RequestError if a student is known only by a name that could not be decoded."""
    if error := found.name_error:
        raise RequestError("bad_file", error, where="files", status=422)


def _no_page() -> RequestError:
    return RequestError("unknown_page", UploadTexts.no_page(), where="page", status=404)
