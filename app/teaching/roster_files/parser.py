"""Parses rosters written by instructors or exported from Canvas, Moodle, Gradescope or a lecture.

`parse_roster` accounts for every row, so that a preview can show how the file was understood. Callers without a
preview use `RosterTable.check`, which refuses a file that is ambiguous or contradicts itself.
"""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise, zip_longest
from typing import Final

from app.common.errors import message_of
from app.common.texts import Parts
from app.teaching.roster_files.columns import (
    EMAIL,
    NAME_COLUMNS,
    NAME_PARTS,
    NOT_ENROLLED,
    STAFF_ROLE,
    STUDENT_ROLE,
    Column,
    columns_by_title,
    columns_by_value,
    find_fuller_names,
    find_overlooked,
    has_only_surnames,
    kind_of,
    letters_and_digits,
    with_role_and_status,
)
from app.teaching.roster_files.pasted_lists import name_from_address, read_pasted_list, with_tabs
from app.teaching.roster_files.people import Person, changed_identifiers, identifiers_of, is_same_name, merged, plain
from app.teaching.roster_files.suspect_values import UNSPACED, addresses_in, find_suspect_values, is_one_word
from app.teaching.roster_files.unusual_rows import find_unusual_rows
from app.teaching.spreadsheets import Table, TableError, is_markup, read_table
from raft_core.phrase import Text, Texts

MAX_TITLE_ROWS: Final = 20
SAMPLE_ROWS: Final = 200
"""The number of rows from whose values the columns are guessed."""
MAX_COLUMNS: Final = 1_000
_FORMULA: Final = re.compile(r"'(?=[=+\-@]|\d+$)(.*)|=\"(.*)\"")
"""Matches a cell that is escaped, so that a spreadsheet neither evaluates it nor drops its leading zeros."""
_ROUNDED: Final = re.compile(r"\d([.,]\d+)?E\+\d+|\d+[.,]0+", re.IGNORECASE)
_GROUPED: Final = re.compile(r"[1-9]\d{0,2}([ ,.']\d{3})+")
_NO_VALUE: Final = frozenset({"-", "--", "–", "—", "?", "n/a", "#n/a", "na", "none", "null", "nan"})
_NAME_WITH_ID: Final = re.compile(r"(.+) \(([A-Za-z]{0,4}\d{5,})\)")
_REMARK: Final = re.compile(
    r"#.*|.*:.*|```|page \d.*|(total|sum|count|summe|gesamt|合计|总计)\b.*|\d+ \w+", re.IGNORECASE
)
_NOT_ENROLLED_CODES: Final = frozenset({"no", "w", "wd", "wl", "dd", "dw"})
"""Blackboard's availability, and registrars' abbreviations. They count only in a column for the status."""
_TEST_STUDENT: Final = re.compile(r"student, test|test student")
_GENERATED_LOGIN: Final = re.compile(r"[0-9a-f]{40}")


class RosterTexts(Texts):
    """Why a row of a roster is left out or refused, and what a roster leaves unclear."""

    above_header = Text("above the column names")
    no_student = Text("not a student")
    staff = Text("has the role {role}")
    not_enrolled = Text("has the status {status}")
    test_student = Text("Canvas's test student")
    preview_user = Text("Blackboard's preview user")
    unticked = Text("not selected")

    no_students = Text("the file has no students")
    unusual = Text("{count:row differs|rows differ} from the rest, starting with line {line}: {reason}")
    ignored_names = Text("the “{column}” column looks like names, but is ignored")
    ignored_ids = Text("the “{column}” column looks like IDs, but is ignored")
    ignored_addresses = Text("the “{column}” column looks like addresses, but is ignored")
    no_first_names = Text("no column has first names, so the students get only their last names")
    left_out = Text("{count:person is|people are} left out because of their status, such as “{status}”")
    named_after_address = Text("new students without a name get a name based on their address, such as “{name}”")

    in_line = Text("line {line}: {reason}")
    no_name = Text("the name is missing")
    extra_cells = Text("there are more cells than columns; put a name that contains a comma in quotes")
    not_an_email = Text("“{value}” is not an email address; check whether a column has shifted")
    not_a_name = Text("“{value}” is not a name; check whether a column has shifted")
    rounded_id = Text("a spreadsheet has turned the ID into the number {value}; format the column as text")
    shared = Text("{value} is also on line {line}, which has different details for {name}")

    empty = Text("the file is empty")
    markup = Text("this is HTML or XML; open it in a spreadsheet and save it as .xlsx or as CSV")
    too_wide = Text("the file has more than {count} columns")
    no_header = Text("no line names the columns; the first is “{line}”. Start with a line such as Name,ID,Email")
    rows_above_header = Text("line {line} names the columns, but the lines above it look like students. Move it up")
    only_surnames = Text("the students would get only their last names. Name the first-name column “First name”")
    guessed_names = Text("the names seem to be in the column “{column}”. Make it the only column called “Name”")
    no_name_column = Text("no column has the students' names")
    column_twice = Text("two columns are assigned to the same field")


class RosterError(ValueError):
    """A roster is unreadable, ambiguous or contradicts itself."""


@dataclass(slots=True)
class RosterRow:
    """A row of a roster. It has a `person`, or else the reason why it is `skipped`.

    A row that repeats a student has the line of their first row in `same_as`. A row with a `problem` must be corrected.
    `leaving_status` is the status of a person who has withdrawn, or is not enrolled yet.
    A skipped row keeps its person in `left_out`. If staff enrol it anyway, `overruled` has the reason to skip it.
    `unusual` says how a student's row differs from the rest.
    If the ID was a part of the name, `name_with_id` has both as written, because traces may use that name.
    """

    line: int
    cells: tuple[str, ...]
    person: Person | None = None
    participant: str = ""
    skipped: str = ""
    same_as: int | None = None
    problem: str = ""
    leaving_status: str = ""
    left_out: Person | None = None
    overruled: str = ""
    unusual: str = ""
    name_with_id: str = ""


@dataclass(slots=True, frozen=True)
class RosterTable:
    """A parsed roster. `header_line` is 0 if no line names the columns.

    If the `columns` are only a guess, `doubt` says why. `problem` says why they cannot be used.
    """

    header: tuple[str, ...]
    header_line: int
    columns: tuple[Column, ...]
    rows: tuple[RosterRow, ...]
    doubt: str = ""
    problem: str = ""

    @property
    def body(self) -> list[RosterRow]:
        """The rows below the header."""
        return [row for row in self.rows if row.line > self.header_line]

    @property
    def titles(self) -> list[str]:
        """The title of each column, or else its number."""
        return [(self.header[at] if self.header else "") or str(at + 1) for at in range(len(self.columns))]

    @property
    def unused(self) -> list[str]:
        """The titles of the columns that are ignored, although they have content."""
        body = self.body
        ignored = (at for at, use in enumerate(self.columns) if not use)
        return [self.titles[at] for at in ignored if any(row.cells[at].strip() for row in body)]

    @property
    def students(self) -> dict[int, Person]:
        """Each student once, by the line of their first row."""
        return {row.line: row.person for row in self.rows if row.person is not None and row.same_as is None}

    @property
    def notes(self) -> list[str]:
        """Warnings about ignored columns, and about people who are left out, have no name or differ from the rest."""
        cells = [row.cells for row in self.body if row.person is not None][:SAMPLE_ROWS]
        names = [person.name for person in self.students.values()]
        has_short_names = 2 * sum(map(is_one_word, names)) > len(names)
        says = {"id": RosterTexts.ignored_ids, "email": RosterTexts.ignored_addresses}
        notes: list[str] = [
            says.get(kind, RosterTexts.ignored_names)(self.titles[at])
            for at, kind in find_overlooked(self.header, self.columns, cells, has_short_names=has_short_names).items()
        ]
        if has_only_surnames(self.columns) and "participant" not in self.columns:
            notes.append(RosterTexts.no_first_names())
        if left_out := [row.leaving_status for row in self.rows if row.leaving_status and row.skipped]:
            notes.append(RosterTexts.left_out(count=len(left_out), status=left_out[0]))
        if unnamed := [each.name for each in self.students.values() if is_named_after_address(each)]:
            notes.append(RosterTexts.named_after_address(unnamed[0]))
        if unusual := [row for row in self.rows if row.unusual]:
            notes.append(RosterTexts.unusual(count=len(unusual), line=unusual[0].line, reason=unusual[0].unusual))
        if not cells and not self.problem:
            notes.append(RosterTexts.no_students())
        return notes

    def check(self) -> None:
        """Raise RosterError if the columns are unclear, or a row has a problem."""
        if self.doubt or self.problem:
            raise RosterError(self.doubt or self.problem)
        for row in self.rows:
            if row.problem:
                raise RosterError(RosterTexts.in_line(line=row.line, reason=row.problem))


def read_roster(text: str, max_rows: int | None = None) -> dict[str, Person]:
    """Parse a roster into people keyed by participant, or by name if none is given.

    Raises RosterError, or TooManyRowsError if the table exceeds `max_rows`.
    """
    try:
        table = parse_roster(text, max_rows)
        table.check()
    except RosterError as error:
        raise RosterError(Parts.roster_unreadable(message_of(error))) from None
    students = table.students
    names, seen = Counter(plain(person.name) for person in students.values()), Counter[str]()
    roster: dict[str, Person] = {}
    for row in table.rows:
        if row.participant:
            roster[row.participant] = students[row.same_as or row.line]
        elif (person := students.get(row.line)) is not None:
            name = plain(person.name)
            seen[name] += 1
            suffix = person.id or person.login or person.email or person.canvas_id or seen[name]
            roster[row.name_with_id or (person.name if names[name] == 1 else f"{person.name} ({suffix})")] = person
    return roster


def parse_roster(
    text: str,
    max_rows: int | None = None,
    *,
    header_line: int | None = None,
    columns: Sequence[Column] | None = None,
    enrol: Collection[int] = (),
    omit: Collection[int] = (),
) -> RosterTable:
    """Parse a roster. Its header and columns are detected, unless they are given.

    The lines in `enrol` are students whatever their role or status, and those in `omit` are left out.
    Raises RosterError if it is no table, or TooManyRowsError if it exceeds `max_rows`.
    """
    text = text.removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")
    if (pasted := read_pasted_list(text, max_rows)) and header_line is None:
        header_line, columns = 0, columns or ("name", "email")
    rows, delimiter = _read_rows(text if pasted else with_tabs(text, max_rows), max_rows, pasted)
    header = _find_header(rows) if header_line is None else next((r for r in rows if r.line == header_line), None)
    if header is None and header_line is None:
        header = _find_unknown_header(rows)
    header = _join_header_rows(rows, header, may_move=header_line is None)
    above = [row for row in rows if header is not None and row.line < header.line]
    body = [row for row in rows if header is None or row.line > header.line]
    if header is not None and len(header.cells) == 1:
        # In a single column, a comma is part of the name.
        for row in body:
            row.cells = (delimiter.join(row.cells).rstrip(f"{delimiter} "),)
    width = len(header.cells) if header is not None else max(len(row.cells) for row in rows)
    for row in rows:
        row.cells += ("",) * (width - len(row.cells))
    doubt = ""
    if columns is None:
        columns, doubt = _detect_columns(header, above, body, width)
    assigned: tuple[Column, ...] = tuple(columns[at] if at < len(columns) else "" for at in range(width))
    titles = tuple(cell.strip() for cell in header.cells) if header is not None else ()
    problem = _check_columns(assigned)
    for row in above:
        row.skipped = RosterTexts.above_header()
    table = RosterTable(titles, header.line if header is not None else 0, assigned, (*above, *body), doubt, problem)
    if not problem:
        _read_body(body, assigned, titles)
        _skip_remarks(body)
        _apply_choices(body, set(enrol), set(omit))
        _merge_repeated(body)
        students = {row.line: row.cells for row in body if row.person is not None and row.same_as is None}
        unusual = find_unusual_rows(table.titles, assigned, students)
        people = {line: person for line, person in table.students.items() if not is_named_after_address(person)}
        unusual = find_suspect_values(assigned, students, people) | unusual
        for row in body:
            row.unusual = unusual.get(row.line, "")
    return table


def tidy_name(text: str) -> str:
    """Normalize the spaces, accents and apostrophes of a name, which differ between programs."""
    return " ".join(unicodedata.normalize("NFC", text).split()).replace("’", "'")


def tidy_identifier(text: str) -> str:
    """Return an identifier without wide characters or thousands separators, and "" for a placeholder such as n/a."""
    text = unicodedata.normalize("NFKC", text)
    if _GROUPED.fullmatch(text):
        return re.sub(r"\D", "", text)
    return "" if text.casefold() in _NO_VALUE else text


def is_named_after_address(person: Person) -> bool:
    """Return whether a person's name is only the placeholder that a list of addresses gives, such as `st42`."""
    return " " not in person.name and bool(person.email) and person.name == name_from_address(person.email)


def _read_rows(text: str, max_rows: int | None, pasted: Table | None) -> tuple[list[RosterRow], str]:
    if is_markup(text):
        raise RosterError(RosterTexts.markup())
    try:
        table = pasted or read_table(text, max_rows)
    except TableError as error:
        raise RosterError(message_of(error)) from None
    if not table.rows:
        raise RosterError(RosterTexts.empty())
    if max(map(len, table.rows)) > MAX_COLUMNS:
        raise RosterError(RosterTexts.too_wide(MAX_COLUMNS))
    return [RosterRow(line, cells) for line, cells in zip(table.lines, table.rows, strict=True)], table.delimiter


# The header and the columns


def _find_header(rows: Sequence[RosterRow]) -> RosterRow | None:
    """Return the first of the rows with the most known titles."""
    first = rows[:MAX_TITLE_ROWS]

    def known_titles(row: RosterRow) -> int:
        columns = columns_by_title(row.cells)
        known = [at for at, column in enumerate(columns) if column]
        # "Student" is also a role, which the rows of a list without a header would repeat.
        is_value = len(known) == 1 and any(
            other.cells != row.cells and other.cells[known[0] : known[0] + 1] == (row.cells[known[0]],)
            for other in first
        )
        has_address = any(EMAIL.fullmatch(cell.strip()) for cell in row.cells)
        return 0 if is_value or has_address or NAME_COLUMNS.isdisjoint(columns) else len(known)

    best = max(first, key=known_titles)
    return best if known_titles(best) else None


def _find_unknown_header(rows: Sequence[RosterRow]) -> RosterRow | None:
    """Return the fullest row without IDs or addresses that is followed by a row with one."""
    wide = [row for row in rows[:MAX_TITLE_ROWS] if _filled(row) > 1]
    candidates = [
        row
        for at, row in enumerate(wide[:-1])
        if not _has_identifier(row)
        and _has_identifier(wide[at + 1])
        and all(_filled(title) < _filled(row) for title in wide[:at])
    ]
    return max(candidates, key=_filled, default=None)


def _join_header_rows(rows: Sequence[RosterRow], header: RosterRow | None, *, may_move: bool) -> RosterRow | None:
    """Return the header. If it has two rows, with "First" and "Last" below "Name", the lower one gets all titles."""
    for upper, lower in pairwise(rows[:MAX_TITLE_ROWS]):
        if header is lower or (header is upper and may_move):
            over, under = columns_by_title(upper.cells), columns_by_title(lower.cells)
            below_name = under[over.index("name") :] if "name" in over and "last" not in over else []
            if {"first", "last"} <= {*below_name} and not _has_identifier(lower):
                titles = zip_longest(lower.cells, upper.cells, fillvalue="")
                return RosterRow(lower.line, tuple(own.strip() or shared for own, shared in titles))
    return header


def _detect_columns(
    header: RosterRow | None, above: Sequence[RosterRow], body: Sequence[RosterRow], width: int
) -> tuple[list[Column], str]:
    """Return the columns, and the reason to doubt them, if there is one."""
    cells = [row.cells[:width] for row in body]
    sample = cells[:SAMPLE_ROWS]
    columns: list[Column] = columns_by_title(header.cells) if header is not None else [""] * width
    has_titled_names = not NAME_COLUMNS.isdisjoint(columns)
    # Beside titled names, an untitled number could be a telephone number as well as an ID.
    for at, guess in enumerate(columns_by_value(sample)):
        if not columns[at] and guess not in columns and (guess == "email" or not has_titled_names):
            columns[at] = guess
    columns = with_role_and_status(columns, cells)
    if header is None or not has_titled_names:
        is_evident = header is None and {*columns} in ({"name", "email"}, {"name", "id", "email"})
        if is_evident and all(_filled(row) == width for row in body):
            return columns, ""
        if header is not None and "name" in columns and any(columns_by_title(header.cells)):
            return columns, RosterTexts.guessed_names(header.cells[columns.index("name")])
        first = ", ".join(cell.strip() for cell in (header or body[0]).cells if cell.strip())
        return columns, RosterTexts.no_header(first[:200])
    if _has_first_names_as_name(columns, sample):
        columns[columns.index("name")] = "first"
    if (fuller := find_fuller_names(columns, sample)) is not None:
        columns[columns.index("name")], columns[fuller] = "", "name"
        return columns, RosterTexts.guessed_names(header.cells[fuller])
    if has_only_surnames(columns) and "name" in find_overlooked((), columns, sample).values():
        return columns, RosterTexts.only_surnames()
    # Sorting a spreadsheet can move its header down.
    is_sorted = any(_filled(row) >= _filled(header) and not _is_title(row) for row in above)
    return columns, RosterTexts.rows_above_header(header.line) if is_sorted else ""


def _has_first_names_as_name(columns: Sequence[Column], rows: Sequence[Sequence[str]]) -> bool:
    """Return whether a column such as Nombre has first names, because most of its cells lack the last name."""
    if "name" not in columns or "last" not in columns or {"first", "preferred"} & {*columns}:
        return False
    name, last = columns.index("name"), columns.index("last")
    return 2 * sum(bool(row[last].strip()) and not _contains(row[name], row[last].strip()) for row in rows) > len(rows)


def _check_columns(columns: Sequence[Column]) -> str:
    single = [column for column in columns if column and column not in NAME_PARTS]
    if len(set(single)) < len(single):
        return RosterTexts.column_twice()
    return RosterTexts.no_name_column() if NAME_COLUMNS.isdisjoint(columns) else ""


def _filled(row: RosterRow) -> int:
    return sum(bool(cell.strip()) for cell in row.cells)


def _has_identifier(row: RosterRow) -> bool:
    return any(kind_of([cell]) in ("id", "email") for cell in row.cells)


def _is_title(row: RosterRow) -> bool:
    return bool(re.search(r"[\d:#]", row.cells[0])) and not _has_identifier(row)


# The rows


def _read_body(rows: Sequence[RosterRow], columns: Sequence[Column], titles: Sequence[str]) -> None:
    """Read the rows below the header. A heading such as "Wait List" is the status of all that follow it."""
    heading = ""
    for row in rows:
        if len(columns) > 1 and _filled(row) == 1 and NOT_ENROLLED.fullmatch(plain(row.cells[0])):
            heading, row.skipped = row.cells[0].strip(), RosterTexts.no_student()
            continue
        cells: dict[str, str] = {}
        for use, cell in zip(columns, row.cells, strict=False):
            if use:
                cells[use] = _join_name(cells.get(use, ""), _clean(cell))
        _read_row(row, cells, columns, titles)
        if not row.skipped and (status := _leaving_status(cells) or heading):
            row.leaving_status, row.skipped = status, RosterTexts.not_enrolled(status)


def _leaving_status(cells: Mapping[str, str]) -> str:
    """Return a status such as Withdrawn. Some platforms put it into the column of roles."""
    status = cells.get("status", "").strip("* ")
    if plain(status) in _NOT_ENROLLED_CODES:
        return status
    return next((each for each in (status, cells.get("role", "")) if NOT_ENROLLED.fullmatch(plain(each))), "")


def _apply_choices(rows: Sequence[RosterRow], enrol: set[int], omit: set[int]) -> None:
    """Apply the staff's choice of rows to skip, and remove the people from the skipped rows."""
    for row in rows:
        if row.line in omit:
            row.skipped = row.skipped or RosterTexts.unticked()
        elif row.line in enrol and row.person is not None:
            row.overruled, row.skipped = row.skipped, ""
        if row.skipped:
            row.left_out, row.person, row.participant, row.problem = row.person, None, "", ""


def _read_row(row: RosterRow, cells: dict[str, str], columns: Sequence[Column], titles: Sequence[str]) -> None:
    if "OrgDefinedId" in titles or "End-of-Line Indicator" in titles:
        # Brightspace writes # before each identifier.
        cells = {column: cell.removeprefix("#") for column, cell in cells.items()}
    cells["email"] = addresses_in(cells.get("email", ""))[0]
    identifiers = (tidy_identifier(cells.get(column, "")) for column in ("id", "login", "email", "canvas_id"))
    person = Person(_name(cells), *identifiers)
    # Workday writes the ID after the name, where classmates would see it.
    if person.email and (found := _NAME_WITH_ID.fullmatch(person.name)) and person.id in ("", found[2]):
        row.name_with_id, person = person.name, replace(person, name=found[1], id=found[2])
    is_header = bool(titles) and all(
        plain(cell) == plain(title) for cell, title, use in zip(row.cells, titles, columns, strict=False) if use
    )
    row.skipped = RosterTexts.no_student() if is_header else _reason_to_skip(person, cells)
    if not is_header:
        row.person, row.participant = person, cells.get("participant", "")
        has_extra_cells = any(cell.strip() for cell in row.cells[len(columns) :])
        row.problem = RosterTexts.extra_cells() if has_extra_cells else _problem_of(person)


def _clean(cell: str) -> str:
    text = tidy_name(cell)
    escaped = _FORMULA.fullmatch(text)
    return escaped[1] or escaped[2] or "" if escaped else text


def _join_name(start: str, end: str) -> str:
    return start + end if UNSPACED.fullmatch(start + end) else f"{start} {end}".strip()


def _name(cells: Mapping[str, str]) -> str:
    name, first, last = (cells.get(column, "") for column in ("name", "first", "last"))
    first = cells.get("preferred") or first
    # Beside a single part of the name, "Name" is the other part: Name and Vorname, or Nombre and Apellidos.
    if name and (bool(first) == bool(last) or _contains(name, first or last)):
        return name
    first, last = first or name, last or name
    if UNSPACED.fullmatch(last + first):
        return last + first
    return f"{first} {last}".strip() or cells.get("participant", "")


def _contains(name: str, part: str) -> bool:
    """Return whether a name already has a part, as whole words: Martina does not contain Martin."""
    if UNSPACED.fullmatch(part):
        return part in name
    return f" {_words(part)} " in f" {_words(name)} "


def _words(name: str) -> str:
    return " ".join(re.findall(r"\w+", plain(name)))


def _reason_to_skip(person: Person, cells: Mapping[str, str]) -> str:
    name, role = plain(person.name), plain(cells.get("role", ""))
    if "points possible" in name or not (letters_and_digits(name) or person.has_identifier):
        return RosterTexts.no_student()
    if STAFF_ROLE.search(role) and not STUDENT_ROLE.search(role):
        return RosterTexts.staff(cells["role"])
    if person.login.endswith("_previewuser"):
        return RosterTexts.preview_user()
    is_test = _TEST_STUDENT.fullmatch(name) or ("test" in name and _GENERATED_LOGIN.fullmatch(person.login))
    return RosterTexts.test_student() if is_test and person.canvas_id and not person.id else ""


def _problem_of(person: Person) -> str:
    if not person.name:
        return RosterTexts.no_name()
    if person.email and "@" not in person.email:
        return RosterTexts.not_an_email(person.email)
    if person.name.isdigit() and person.id and not any(each.isdigit() for each in person.id):
        return RosterTexts.not_a_name(person.name)
    return next(
        (RosterTexts.rounded_id(each) for each in (person.id, person.canvas_id) if _ROUNDED.fullmatch(each)), ""
    )


def _skip_remarks(rows: Sequence[RosterRow]) -> None:
    """Skip totals and comments, in a roster whose students have identifiers."""
    if any(row.person is not None and row.person.has_identifier and not row.skipped for row in rows):
        for row in rows:
            first = next(cell.strip() for cell in (*row.cells, "-") if cell.strip())
            if letters_and_digits(first) in ("total", "totals") or (_filled(row) == 1 and _REMARK.fullmatch(first)):
                row.skipped = RosterTexts.no_student()


def _merge_repeated(rows: Sequence[RosterRow]) -> None:
    """Merge the rows that share an identifier and agree. Rows that share only a name are different students."""
    first_rows: dict[tuple[str, str], RosterRow] = {}
    for row in rows:
        if row.person is None or row.problem:
            continue
        values = {**identifiers_of(row.person), **({"participant": row.participant} if row.participant else {})}
        keys = {(kind, value if kind == "participant" else plain(value)): value for kind, value in values.items()}
        earlier = {first_rows[key].line: (first_rows[key], value) for key, value in keys.items() if key in first_rows}
        for first, value in earlier.values():
            known = first.person or row.person
            # A student who joined twice is two participants, possibly with two names.
            is_alias = bool(row.participant) and first.participant not in ("", row.participant)
            has_other_name = not (is_alias or is_same_name(known, row.person))
            if len(earlier) > 1 or changed_identifiers(known, row.person) or has_other_name:
                row.problem = RosterTexts.shared(value=value, line=first.line, name=known.name)
            else:
                first.person, row.same_as = merged(row.person, known), first.line
        if not row.problem:
            first_rows.update(dict.fromkeys(keys, earlier[row.same_as][0] if row.same_as else row))
