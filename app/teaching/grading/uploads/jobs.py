"""The work on an upload, which runs in worker processes."""

from __future__ import annotations

import json
import pickle
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Annotated, Generic, Literal, TypeVar, cast

from pydantic import BaseModel, Field

from app.common.errors import RequestError, as_sentence, message_of
from app.common.languages import load_languages
from app.common.wire.course.grades import ExportedFile
from app.learning.judging.compile import NamedRevisions
from app.learning.judging.results import Result
from app.learning.judging.rubric import RubricError
from app.learning.practice.documents import translate
from app.teaching.grading.formats.replays import has_replay, main_replays, replay_page
from app.teaching.grading.formats.report import report_page
from app.teaching.grading.judge import Grader, apply_signature
from app.teaching.grading.lecture import find_grading
from app.teaching.grading.sources import Source, SourceError, take_inventory
from app.teaching.grading.submissions import Submissions
from app.teaching.grading.uploads.export_file import ExportRequest, file_of, people_of
from app.teaching.grading.uploads.overview import overview_of
from app.teaching.grading.uploads.texts import UploadTexts
from app.teaching.grading.weights import HOMEWORK_WEIGHTS
from app.teaching.grading.work import grade_one, named_revisions

T = TypeVar("T")


class Choices(BaseModel):
    """The scenarios and traces that count. By default, those are the signed traces of what most students handed in.

    `unsigned` is the rubric's key of that name. Ignoring the signatures is like giving the command no key. Each `join`
    decides an ambiguity: `5-2` gives bundle 5 to the student of bundle 2, and `5-5` makes it a student of its own.
    `problems` is the percentage for generated problems. By default it is that of homework, if most students have any.
    """

    scenario: list[str] = Field(default_factory=list, max_length=200)
    unsigned: float | None = Field(None, ge=0, le=100)
    signatures: Literal["check", "ignore"] = "check"
    problems: float | None = Field(None, ge=0, le=100)
    join: list[Annotated[str, Field(pattern=r"^[0-9]{1,6}-[0-9]{1,6}$")]] = Field(
        default_factory=list, max_length=1_000
    )

    @property
    def joins(self) -> dict[int, int]:
        """The decisions by the numbers of their bundles."""
        return {int(bundle): int(joined) for bundle, joined in (each.split("-") for each in self.join)}


@dataclass(slots=True, frozen=True)
class Packed(Generic[T]):
    """A pickled value. The server passes it between jobs without spending its own time on the contents."""

    content: bytes

    @staticmethod
    def of(value: T) -> Packed[T]:
        return Packed(pickle.dumps(value))

    def unpack(self) -> T:
        return cast("T", pickle.loads(self.content))  # noqa: S301 - only `of` makes the content


@dataclass(slots=True, frozen=True)
class Replayed:
    """An upload's submissions, and in batches their results, to which no signature has been applied yet."""

    submissions: Packed[Submissions]
    results: Sequence[Packed[list[Result]]]
    notes: Sequence[str]
    key: bytes

    def unpack(self, choices: Choices) -> Submissions:
        """Return the submissions with all scenarios, and with the chosen consequences of bad signatures."""
        submissions = self.submissions.unpack()
        choices = choices if submissions.lecture is None else Choices()
        results = [result for batch in self.results for result in batch.unpack()]
        if choices.signatures == "ignore":
            return replace(submissions, results=[replace(each, signature="unchecked") for each in results])
        assignments = submissions.assignments
        if choices.unsigned is not None:
            assignments = {lesson: each.with_unsigned(choices.unsigned) for lesson, each in assignments.items()}
        percents = {lesson: each.rubric.unsigned for lesson, each in assignments.items()}
        results = [apply_signature(each, percents.get(each.lesson)) for each in results]
        return replace(submissions, assignments=assignments, results=results)


def scan(path: Path, key: bytes) -> tuple[Submissions, NamedRevisions, list[str]]:
    """Find the traces, the revisions that they need, and any warning. Only an export has its assignments already."""
    inventory, notes = take_inventory([str(path)]), []
    try:
        if (lecture := find_grading(inventory, key)) is not None and lecture.assignments:
            return Submissions(inventory, lecture.assignments, lecture), {}, []
    except SourceError as error:
        notes.append(UploadTexts.grading_ignored(file=inventory.gradings[0].name, reason=message_of(error)))
    return Submissions(inventory, {}), named_revisions(inventory.traces), list(notes)


def replay(grader: Packed[Grader], sources: Sequence[Source]) -> Packed[list[Result]]:
    """Replay some traces."""
    unpacked = grader.unpack()
    return Packed.of([grade_one(unpacked, source) for source in sources])


def grades(
    replayed: Replayed, choices: Choices, language: str, titles: Mapping[str, tuple[str, str]] | None = None
) -> bytes:
    """Return the page's table as JSON. `titles` has the translated titles of each scenario's lesson and of itself."""
    everything = replayed.unpack(choices)
    counted = _counted(everything, choices)
    document = overview_of(
        everything,
        counted,
        counted.grades(replayed.key, {}, with_names=True, joins=choices.joins),
        _problem_percent(everything, choices),
    )
    for column in document["scenarios"]:
        if titles and column["id"] in titles:
            column["lesson"], column["title"] = titles[column["id"]]
    document["notes"] += replayed.notes
    if not choices.scenario and everything.lecture is None:
        left_out = (each for each in document["scenarios"] if each["students"] and not each["counts"])
        document["notes"] += [UploadTexts.not_ticked(title=each["title"], count=each["students"]) for each in left_out]
    return json.dumps(translate(document, load_languages().words(language))).encode()


def report(replayed: Replayed, choices: Choices, number: int) -> str:
    """Return the report of a sheet, with links to its replays."""
    found = _counted(replayed.unpack(choices), choices).grades(replayed.key, {}, with_names=True, joins=choices.joins)
    if not 0 <= number < len(found.book.sheets):
        raise _no_page()
    sheet = found.book.sheets[number]
    links = {scenario: f"../runs/{result.file_digest}" for scenario, result in main_replays(sheet).items()}
    return report_page(sheet, found.naming, links)


def run_page(replayed: Replayed, digest: str) -> str:
    """Return the page that replays the trace with a digest."""
    submissions = replayed.unpack(Choices())
    for source, result in zip(submissions.inventory.traces, submissions.results, strict=True):
        if result.file_digest == digest and has_replay(result):
            return replay_page(source, result)
    raise _no_page()


def exported_file(replayed: Replayed, choices: Choices, wanted: ExportRequest, language: str) -> ExportedFile:
    """Return what the command writes. The formats with a file for each student become an archive."""
    roster, people = people_of(wanted)
    found = _counted(replayed.unpack(choices), choices).grades(
        replayed.key, roster, people, with_names=wanted.names, joins=choices.joins
    )
    return file_of(found, wanted, language)


def _counted(submissions: Submissions, choices: Choices) -> Submissions:
    if submissions.lecture is not None:
        return submissions
    try:
        counted = submissions.only(choices.scenario or submissions.handed_in_by_most(choices.joins))
    except RubricError as error:
        raise RequestError("unknown_scenario", as_sentence(str(error)), where="scenario", status=404) from None
    return counted.with_problems(_problem_percent(submissions, choices))


def _problem_percent(submissions: Submissions, choices: Choices) -> float:
    if choices.problems is not None:
        return choices.problems
    return HOMEWORK_WEIGHTS["problems"] if submissions.attempts and submissions.most_have_attempts(choices.joins) else 0


def _no_page() -> RequestError:
    return RequestError("unknown_page", UploadTexts.no_page(), where="page", status=404)
