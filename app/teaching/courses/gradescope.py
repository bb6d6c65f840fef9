"""Parses the CSV file of one assignment's scores, from Gradescope's *Download Grades* or from `grade-projects`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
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
from app.teaching.spreadsheets import TableError, TooManyRowsError, decimal_mark, read_number, read_table

REQUIRED: Final = ("Total Score", "Max Points")
TIME: Final = "Submission Time"
MAX_CHECKS: Final = 4 * MAX_ROWS
WITHOUT_SCORE: Final = ("missing", "ungraded")
"""The statuses of rows whose total is not a score, even if it's a number."""


@dataclass(slots=True, frozen=True)
class GradescopeScore:
    """A student's score. `submitted_at` is None if the file has no time."""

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
    mark = _decimal_mark(header, table.rows[1:])
    for row, line in zip(table.rows[1:], table.lines[1:], strict=True):
        cells = dict(zip(header, map(str.strip, row), strict=False))
        name, identity, stages, says = (
            cells.get(plain(each), "") for each in ("Name", ID_COLUMN, STAGES_COLUMN, NOTES_COLUMN)
        )
        score = _score(Person(name), cells, line, mark) if cells.get("total score") else None
        found.append(CheckedHandIn(name, identity, stages.split(), score, says))
    return found


def read_scores(text: str, *, needs_times: bool = False) -> list[GradescopeScore]:
    """Return the scores, without the students who have none. A late penalty `needs_times`. Raises RequestError."""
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
    mark = _decimal_mark(header, (row.cells for row in table.body))
    for row in table.body:
        cells, first = dict(zip(header, map(str.strip, row.cells), strict=False)), row.same_as or row.line
        status = plain(cells.get("status", ""))
        if row.person is not None and status not in WITHOUT_SCORE and (cells["total score"] or status == "graded"):
            score = _score(students[first], cells, row.line, mark)
            if needs_times and score.submitted_at is None:
                raise _bad_file(CourseErrors.no_submission_time(row.line))
            if scores.setdefault(first, score) != score:
                raise _bad_file(CourseErrors.second_score(line=row.line, name=score.person.name))
    return list(scores.values())


def _decimal_mark(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Return the scores' decimal mark, by default Gradescope's. Raises RequestError if a column is repeated."""
    for title in (*REQUIRED, TIME):
        if header.count(plain(title)) > 1:
            raise _bad_file(CourseErrors.repeated_column(title))
    titles = {plain(title) for title in REQUIRED}
    cells = (cell for row in rows for title, cell in zip(header, row, strict=False) if title in titles)
    return decimal_mark(cells) or "."


def _score(person: Person, row: Mapping[str, str], line: int, mark: str) -> GradescopeScore:
    points, possible = (read_number(row.get(plain(column), ""), mark) for column in REQUIRED)
    if points is None or possible is None or not (abs(points) <= MAX_POINTS and 0 < possible <= MAX_POINTS):
        raise _bad_file(CourseErrors.bad_score(line))
    return GradescopeScore(person, max(float(points), 0), float(possible), _time(row.get(plain(TIME), ""), line))


def _time(text: str, line: int) -> int | None:
    """Parse a time with its offset from UTC. A spreadsheet drops that, and may swap the day and the month."""
    if not text:
        return None
    with suppress(ValueError):
        if (moment := datetime.fromisoformat(re.sub(r" (?=[+-]\d)", "", text))).tzinfo is not None:
            return int(moment.timestamp())
    raise _bad_file(CourseErrors.bad_submission_time(line=line, value=text[:60]))


def _bad_file(says: str) -> RequestError:
    return RequestError("bad_file", says, where="text", status=422)
