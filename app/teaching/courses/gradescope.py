"""Parses the CSV file of one assignment's scores, from Gradescope's *Download Grades* or from `grade-projects`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Final

from app.common.errors import RequestError, as_sentence, message_of
from app.common.texts import Errors
from app.common.wire.course.base import MAX_POINTS
from app.teaching.autograders.hand_ins import ID_COLUMN, NOTES_COLUMN, STAGES_COLUMN
from app.teaching.courses.texts import CourseErrors
from app.teaching.roster.upload import MAX_ROWS
from app.teaching.roster_files.parser import RosterError, parse_roster
from app.teaching.roster_files.people import Person, plain
from app.teaching.spreadsheets import TableError, TooManyRowsError, read_table

REQUIRED: Final = ("Total Score", "Max Points")
MAX_CHECKS: Final = 4 * MAX_ROWS


@dataclass(slots=True, frozen=True)
class GradescopeScore:
    """A student's score. `submitted_at` is None if the file has no readable time."""

    person: Person
    points: float
    possible: float
    submitted_at: int | None


@dataclass(slots=True, frozen=True)
class CheckedHandIn:
    """A row that `grade-projects` wrote. Without a `score`, the program could not be tested, and `says` has why."""

    name: str
    id: str
    stages: list[str]
    score: GradescopeScore | None
    says: str


def read_checks(text: str) -> list[CheckedHandIn]:
    """Return the rows of tested hand-ins. A student can have several. Raises RequestError."""
    try:
        table = read_table(text.removeprefix("\ufeff"), MAX_CHECKS)
    except TableError as error:
        raise _bad_file(as_sentence(message_of(error))) from None
    except TooManyRowsError:
        raise _bad_file(Errors.table_too_long(f"{MAX_CHECKS:,}")) from None
    header, found = [plain(title) for title in next(iter(table.rows), ())], []
    if not {plain(each) for each in REQUIRED}.issubset(header):
        raise _bad_file(CourseErrors.not_checked_scores())
    if not {plain(ID_COLUMN), plain(STAGES_COLUMN)}.issubset(header):
        raise RequestError("wrong_kind", CourseErrors.not_checked_scores(), where="text", status=409)
    for row, line in zip(table.rows[1:], table.lines[1:], strict=True):
        cells = dict(zip(header, map(str.strip, row), strict=False))
        name, identity, stages, says = (
            cells.get(plain(each), "") for each in ("Name", ID_COLUMN, STAGES_COLUMN, NOTES_COLUMN)
        )
        score = _score(Person(name), cells, line) if cells.get("total score") else None
        found.append(CheckedHandIn(name, identity, stages.split(), score, says))
    return found


def read_scores(text: str) -> list[GradescopeScore]:
    """Return the scores, without the students who have none. Raises RequestError."""
    try:
        table = parse_roster(text, MAX_ROWS)
        header = [plain(title) for title in table.header]
        for column in REQUIRED:
            if plain(column) not in header:
                raise _bad_file(CourseErrors.not_gradescope_scores(column))
        table.check()
    except RosterError as error:
        raise _bad_file(as_sentence(message_of(error))) from None
    except TooManyRowsError:
        raise _bad_file(Errors.table_too_long(f"{MAX_ROWS:,}")) from None
    students, scores = table.students, dict[int, GradescopeScore]()
    for row in table.body:
        cells, first = dict(zip(header, map(str.strip, row.cells), strict=False)), row.same_as or row.line
        if row.person is not None and cells["total score"]:
            score = _score(students[first], cells, row.line)
            if scores.setdefault(first, score) != score:
                raise _bad_file(CourseErrors.second_score(line=row.line, name=score.person.name))
    return list(scores.values())


def _score(person: Person, row: Mapping[str, str], line: int) -> GradescopeScore:
    try:
        points, possible = (float(row.get(plain(column), "").replace(",", ".")) for column in REQUIRED)
    except ValueError:
        raise _bad_file(CourseErrors.bad_score(line)) from None
    if not (abs(points) <= MAX_POINTS and 0 < possible <= MAX_POINTS):
        raise _bad_file(CourseErrors.bad_score(line))
    return GradescopeScore(person, max(points, 0), possible, _time(row.get("submission time", "")))


def _time(text: str) -> int | None:
    try:
        return int(datetime.strptime(text, "%Y-%m-%d %H:%M:%S %z").timestamp())
    except ValueError:
        return None


def _bad_file(says: str) -> RequestError:
    return RequestError("bad_file", says, where="text", status=422)
