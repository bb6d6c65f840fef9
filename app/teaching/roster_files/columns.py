"""Recognizes the columns of a roster by their titles, or else guesses them from their values."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping, Sequence
from typing import Final, Literal

Column = Literal[
    "", "name", "first", "preferred", "last", "id", "login", "email", "canvas_id", "role", "status", "participant"
]
"""The meaning of a column, or "" for one that is ignored. A `preferred` first name replaces `first`, unless empty."""

TITLES: Final[Mapping[Column, str]] = {
    "participant": "participant, pseudonym",
    "name": (
        "name, full name, student name, display name, student, students, names, sortable name, last name first name, "
        "vollständiger Name, nom complet, nombre completo, nome completo, nom, nombre, nome, naam, namn, "
        "imię i nazwisko, ФИО, 姓名, 学生姓名, 氏名, 名前, 성명, 이름, họ và tên, họ tên, nombre y apellidos, "
        "apellidos y nombre, apellidos y nombres, name (original name)"
    ),
    "first": (
        "first name, given name, given names, forename, first, Vorname, prénom, voornaam, förnamn, imię, имя, 名, "
        "名字, legal first name, student first name, forenames, fname, nombres, primer nombre, nombre 1, tên, "
        "roepnaam"
    ),
    "preferred": "preferred first name, chosen first name, lived first name",
    "last": (
        "last name, surname, family name, last, Nachname, Familienname, nom de famille, apellidos, apellido, cognome, "
        "sobrenome, apelido, achternaam, efternamn, nazwisko, фамилия, 姓, 姓氏, 성, legal last name, "
        "student last name, preferred last name, lname, primer apellido, apellido paterno, apellido 1, 1er apellido, "
        "1º apellido, ap paterno, paterno, cognoms, primer cognom, cognom 1, apelidos, primeiro apelido, "
        "first surname, surname 1, last name 1, paternal surname, họ, họ đệm, họ lót, họ và tên đệm, "
        "nom patronymique"
    ),
    "id": (
        "SIS user ID, ID number, SID, student ID, student number, student no, student ID number, SIS ID, "
        "matriculation number, registration number, roll number, roll no, Matrikelnummer, Matrikelnr, ID-Nummer, "
        "numéro d'identification, numéro étudiant, numéro d'étudiant, número de ID, matrícula, matricola, "
        "codice identificativo, número de identificação, studentnummer, numer albumu, 学号, 學號, 学籍番号, 학번, "
        "ID, user ID, OrgDefinedId, EMPLID, Banner ID, university ID, UIN, n° étudiant, code étudiant, nr albumu"
    ),
    "login": (
        "login, SIS login ID, username, login ID, NetID, Anmeldename, Benutzername, nom d'utilisateur, "
        "nombre de usuario, gebruikersnaam, логин, 用户名"
    ),
    "email": (
        "email, email address, student email, emails, email addresses, mail, user email, "
        "E-Mail-Adresse, adresse de courriel, courriel, adresse e-mail, "
        "dirección de correo, correo, correo electrónico, indirizzo email, endereço de email, e-mailadres, e-post, "
        "адрес электронной почты, 邮箱, 电子邮箱, 电子邮件, 电子邮件地址, 電子郵件, メールアドレス, 이메일"
    ),
    "canvas_id": "Canvas ID, Canvas user ID",
    "role": "role, roles, course role, Rolle, Rollen, rol, ruolo, papel, роль, 角色, kind",
    "status": ("status, enrollment status, enrolment status, registration status, availability, statut, estado, 状态"),
}
"""The titles of each column, in order of preference. Case, accents, spaces and punctuation do not matter."""
SECOND_PARTS: Final[Mapping[Column, str]] = {
    "first": "segundo nombre, nombre 2",
    "last": (
        "segundo apellido, apellido materno, apellido 2, 2º apellido, 2do apellido, ap materno, materno, segon cognom, "
        "cognom 2, segundo apelido, second surname, second last name, surname 2, last name 2, maternal surname"
    ),
}
"""The titles of columns that continue a part of the name."""
SURNAME_PREFIXES: Final = frozenset({"tussenvoegsel", "tussenvoegsels", "voorvoegsel", "voorvoegsels"})
"""The titles of the column in which Dutch lists have the start of a surname, such as "van der"."""
NAME_COLUMNS: Final = frozenset({"name", "last", "participant"})
"""A roster needs one of these."""
NAME_PARTS: Final = frozenset({"name", "first", "last"})
"""Several columns can have one of these uses. They are joined from left to right."""
STUDENT_ROLE: Final = re.compile(r"student(?!view)|learner|teilnehmer|mitglied|studierend|[eé]tudiant|estudiante|学生")
STAFF_ROLE: Final = re.compile(
    r"^class|\bta\b|^taenrol|instructor|teacher|assistant|lecturer|professor|tutor|grader|reader|designer|observer|"
    r"manager|admin|staff|studentview|trainer|dozent|lehr|enseignant|profesor|docente|преподаватель|教师|老师|助教"
)
"""Matches the roles of staff. The index of a lecture archive gives its presenter the kind `class`."""
EMAIL: Final = re.compile(r"[^@\s]+@[^@\s].*")
"""Matches a cell that begins with an address. Others may follow."""
NOT_ENROLLED: Final = re.compile(
    r"(?!.*\bfrom wait)(?:[^\s]+ ){0,3}\W*(?:drop(?:ped)?(?![\w-])|withdr[ae]w|wait[ -]?(?:ing )?list|waiting$|"
    r"cancell?ed|inactive|suspended|deleted|(?:not |un|de)(?:enrolled|registered)|"
    r"abgemeldet|warteliste|退课|退选|候补).{0,25}"
)
"""Matches the status of a person who does not take the course, in lower case."""
_NAME_TITLE: Final = re.compile(r"(?<!user)name|nom|naam|navn|nimi|apell?ido|[mp]aterno|名", re.IGNORECASE)
_LONG_ID: Final = re.compile(r"(?!\d{4}-\d\d-\d\d$)#?[A-Za-z]{0,4}-?\d[\w-]{4,}")
_ID: Final = re.compile(r"[A-Za-z]{0,4}-?\d[\w-]*")
_WORDS: Final = re.compile(r"[^\d@]*[^\W\d_][^\d@]*")


def letters_and_digits(text: str) -> str:
    """Return a text's letters and digits in lower case, without accents."""
    return "".join(each for each in unicodedata.normalize("NFKD", text).casefold() if each.isalnum())


_TITLES: Final = {
    column: [letters_and_digits(title) for title in titles.split(",")] for column, titles in TITLES.items()
}
_SECOND_PARTS: Final = {
    letters_and_digits(title): use for use, titles in SECOND_PARTS.items() for title in titles.split(",")
}


def columns_by_title(header: Sequence[str]) -> list[Column]:
    """Return what each cell of a header names. If several name the same thing, the preferred title wins."""
    titles = [letters_and_digits(title) for title in header]
    # The titles of a form are its questions.
    if not any(title in _TITLES[column] for column in ("name", "last", "participant") for title in titles):
        titles = [re.sub("^(whatis|whats|(please)?enter)?your", "", title) for title in titles]
    columns: list[Column] = [""] * len(titles)
    # In a Canvas gradebook, `ID` is the Canvas user ID.
    is_canvas = {"sisuserid", "sisloginid"} & {*titles} or titles[:3] == ["student", "id", "section"]
    if is_canvas and "id" in titles:
        columns[titles.index("id")] = "canvas_id"
    for column, names in _TITLES.items():
        at = next((titles.index(name) for name in names if name in titles), None)
        if at is not None and not columns[at] and column not in columns:
            columns[at] = column
    for at, title in enumerate(titles):
        # Parts are joined from left to right, so one that precedes the first stays unused, and gets a note.
        if (use := _SECOND_PARTS.get(title)) and use in columns[:at]:
            columns[at] = use
        elif title in SURNAME_PREFIXES and "last" in columns[at:]:
            columns[at] = "last"
    # If there is a separate name column, `student` is the participant name used in traces.
    if "participant" not in columns and "student" in titles and not columns[titles.index("student")]:
        columns[titles.index("student")] = "participant"
    if "last" not in columns and "preferred" in columns:
        columns[columns.index("preferred")] = ""
    return columns


def with_role_and_status(columns: Sequence[Column], rows: Sequence[Sequence[str]]) -> list[Column]:
    """Return the columns, with those of roles and statuses recognized by their values, whatever their titles."""
    found = list(columns)
    if "role" not in found:
        for at, cells in enumerate(zip(*rows, strict=False)):
            if not found[at] and 2 * sum(map(_is_student_role, cells)) >= len(cells) > len(set(cells)):
                found[at] = "role"
                break
    if (status := _find_status_column(found, rows)) is None:
        return found
    return ["status" if at == status else "" if use == "status" else use for at, use in enumerate(found)]


def find_fuller_names(columns: Sequence[Column], rows: Sequence[Sequence[str]]) -> int | None:
    """Return an ignored column with a full name in every row, if the column titled as the name often has none."""
    if NAME_PARTS.intersection(columns) != {"name"} or "participant" in columns:
        return None
    if 4 * sum(not row[columns.index("name")].strip() for row in rows) < len(rows):
        return None
    for at, cells in enumerate(zip(*rows, strict=False)):
        if not columns[at] and kind_of(cells) == "name" and all(len(cell.split()) > 1 for cell in cells):
            return at
    return None


def _is_student_role(cell: str) -> bool:
    return bool(STUDENT_ROLE.search(cell.casefold())) and not re.search(r"[\d@]", cell)


def _find_status_column(columns: Sequence[Column], rows: Sequence[Sequence[str]]) -> int | None:
    """Return the first column with a status such as Withdrawn, whatever its title."""
    free = sorted((at for at, use in enumerate(columns) if use in ("", "status")), key=lambda at: not columns[at])
    values = [set(cells) for cells in zip(*rows, strict=False)] or [set() for _ in columns]
    return next(
        (at for at in free if any(NOT_ENROLLED.fullmatch(each.strip().casefold()) for each in values[at])), None
    )


def find_overlooked(
    titles: Sequence[str], columns: Sequence[Column], rows: Sequence[Sequence[str]], *, has_short_names: bool = False
) -> dict[int, Column]:
    """Return the ignored columns that look like the students' names, IDs or addresses, each with that kind.

    A column of words could be the rest of the names if it is next to them, or if they are single words.
    """
    needs_names = has_only_surnames(columns) or not titles
    found: dict[int, Column] = {}
    for at, (column, cells) in enumerate(zip(columns, zip(*rows, strict=False), strict=False)):
        values, kind = [cell.strip() for cell in cells if cell.strip()], "" if column else kind_of(cells)
        is_beside_names = not NAME_PARTS.isdisjoint(columns[max(at - 1, 0) : at + 2])
        may_be_rest = needs_names or (len(values) > 1 and (has_short_names or is_beside_names))
        if not column and len(set(values)) == len(values) > 0 and all(map(_LONG_ID.fullmatch, values)):
            found[at] = "id"
        elif kind == "email" or (kind == "name" and (may_be_rest or _NAME_TITLE.search(titles[at]))):
            found[at] = kind
        elif not column and values and titles and letters_and_digits(titles[at]) in {*_SECOND_PARTS, *SURNAME_PREFIXES}:
            found[at] = "name"
    return found


def has_only_surnames(columns: Sequence[Column]) -> bool:
    """Return whether the columns would name students by their last name alone."""
    return "last" in columns and {"name", "first", "preferred"}.isdisjoint(columns)


def columns_by_value(rows: Sequence[Sequence[str]]) -> list[Column]:
    """Guess the columns of rows that have the same length."""
    kinds = [kind_of(values) for values in zip(*rows, strict=True)]
    columns: list[Column] = [kind if kinds.index(kind) == at else "" for at, kind in enumerate(kinds)]
    names = [at for at, kind in enumerate(kinds) if kind == "name"]
    if len(names) > 1 and not all(len(row[names[0]].split()) > 1 for row in rows):
        # A space after the delimiter suggests "Lovelace, Ada".
        is_turned = all(row[names[1]].startswith(" ") for row in rows)
        columns[names[0]], columns[names[1]] = ("last", "first") if is_turned else ("first", "last")
    return columns


def kind_of(cells: Sequence[str]) -> Column:
    """Return whether most of the cells are e-mail addresses, IDs or names. Repeated values are none of these."""
    values = [cell.strip() for cell in cells if cell.strip()]
    is_numbering = len(values) > 1 and values == [str(at + 1) for at in range(len(values))]
    if len(set(values)) * 2 <= len(values) or is_numbering:
        return ""
    patterns: Mapping[Column, re.Pattern[str]] = {"email": EMAIL, "id": _ID, "name": _WORDS}
    for column, pattern in patterns.items():
        if sum(bool(pattern.fullmatch(value)) for value in values) * 2 > len(values):
            return column
    return ""
