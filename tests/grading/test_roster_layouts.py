"""A known class list, written in any layout, gives the same students or a message, and never others in silence."""

import csv
import io
import unicodedata
from html import escape
from random import Random

import pytest
from openpyxl import Workbook

from app.common.archives import read_archive, write_archive
from app.teaching.roster_files.parser import RosterError, parse_roster, read_roster
from app.teaching.roster_files.table_files import TableFileError, read_table_file

CLASSES = {
    "cp1252": ["Martina|Martin|Peña", "José Luis|García|García", "Iñaki|de la Cruz|", "Ana|Ruiz|Soto"],
    "cp1250": ["Jiří|Novák|", "Tomáš|Dvořák|", "Kateřina|Černá|Malá", "Eva|Svobodová|"],
    "cp1251": ["Иван|Иванов|", "Анна|Петрова|", "Олег|Сидоров|", "Мария|Орлова|Белова"],
    "cp1258": ["Văn An|Nguyễn|", "Thị Hồng|Trần|", "Đức|Phạm|", "Minh|Lê|"],
}
"""The first name and the surnames of each student, by the encoding in which Windows saves them."""
NAME_TITLES = [
    ("Name",),
    ("Nombre completo",),
    ("Who",),
    ("First name", "Last name"),
    ("Nombre", "Apellidos"),
    ("Name", "Cognome"),
    ("Nombre", "Familia"),
    ("Fornavn", "Etternavn"),
    ("Nombre", "Primer apellido", "Segundo apellido"),
    ("Nombres", "APELLIDO PATERNO", "APELLIDO MATERNO"),
    ("Nom", "Cognom 1", "Cognom 2"),
    ("First name", "Last name", "Other surname"),
    ("Nombre", "Ap1", "Ap2"),
]
OTHER_COLUMNS = {"Section": "AABB", "Score": ["7,5", "9", "", "10"], "Joined": ["2026-09-01"] * 4, "": [""] * 4}
STRICT = {
    b"schemas.openxmlformats.org/spreadsheetml/2006/": b"purl.oclc.org/ooxml/spreadsheetml/",
    b"schemas.openxmlformats.org/officeDocument/2006/": b"purl.oclc.org/ooxml/officeDocument/",
    b"schemas.openxmlformats.org/drawingml/2006/": b"purl.oclc.org/ooxml/drawingml/",
    b"<workbook ": b'<workbook conformance="strict" ',
}


def students_of(encoding):
    names = [" ".join(filter(None, each.split("|"))) for each in CLASSES[encoding]]
    return [(name, f"00410{at}", f"st{at}@example.edu") for at, name in enumerate(names)]


def draw_rows(draw, encoding):
    titles = draw.choice(NAME_TITLES)
    parts = [each.split("|") for each in CLASSES[encoding]]
    last = len(titles) - 1
    names = [[*each[:last], " ".join(each[last:]).strip()] for each in parts]
    _, ids, addresses = zip(*students_of(encoding), strict=True)
    written = draw.choice(["{}", "{}", "{}", " {} ", "mailto:{}", "<{}>", "{}, x{}", "{}; x{}"])
    groups = [
        list(zip(titles, *names, strict=True)),
        [(draw.choice(["ID", "Student No.", "Matricola", "Ref"]), *ids)],
        [(draw.choice(["Email", "E-Mail", "Correo", "Contact"]), *(written.format(each, each) for each in addresses))],
        *([(title, *cells)] for title, cells in OTHER_COLUMNS.items() if draw.random() < 0.4),
    ]
    draw.shuffle(groups)
    header, *body = (list(row) for row in zip(*(column for group in groups for column in group), strict=True))
    above = draw.choice([[], [], [["Distributed systems, 2026"]], [["Course: CS 452"], []]])
    body[2:2] = draw.choice([[], [], [[]], [header]])
    return [*above, header, *body, *draw.choice([[], [], [["Total: 4"]]])]


def encode(text, encoding):
    """Encode text as Windows does, which in Vietnam writes most tones as separate characters."""
    if encoding != "cp1258":
        return text.encode(encoding)

    def spell(letter):
        parts = unicodedata.normalize("NFD", letter)
        tones = "".join(each for each in parts if each in "\u0300\u0301\u0303\u0309\u0323")
        return unicodedata.normalize("NFC", parts.replace(tones, "")) + tones

    return b"".join(each.encode(encoding, "ignore") or spell(each).encode(encoding) for each in text)


def as_csv(rows, draw, encoding):
    quoting = draw.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])
    csv.writer(text := io.StringIO(), delimiter=draw.choice(",;\t"), quoting=quoting).writerows(rows)
    return encode(text.getvalue(), draw.choice([encoding, encoding, "utf-8", "utf-8-sig", "utf-16"]))


def as_html(rows, draw, encoding):
    """Write a page that may have a layout, tables inside cells, and cells that span the rows with the same value."""
    wrapper = draw.choice(["{}", "<b>{}</b>&nbsp;", "<table><tr><td>{}</td></tr></table>", "{}<!-- <td>old</td> -->"])
    merges, lines = draw.random() < 0.5, []
    for number, row in enumerate(rows):
        lines.append("<tr>")
        for at, cell in enumerate(row):
            same = [merges and each[at : at + 1] == [cell] for each in rows] + [False]
            if not (number and same[number - 1]):
                height = max(same.index(False, number) - number, 1)
                lines.append(f'<td rowspan="{height}">{wrapper.format(escape(cell))}</td>')
    layout = (
        "<table><tr><td><table><tr><td>Name<td>CS 452<tr><td>Term<td>1</table><tr><td>Menu<td>{}<tr><td>Help</table>"
    )
    page = draw.choice(["{}", "<h1>Class list</h1>{}", layout]).format(f"<table>{''.join(lines)}</table>")
    return encode(page, draw.choice([encoding, "utf-8"]))


def as_workbook(rows, draw, _):
    workbook = Workbook()
    for row in rows:
        workbook.active.append(row)
    workbook.save(content := io.BytesIO())
    files = read_archive(content.getvalue(), 10**6, 100)
    for usual, strict in STRICT.items() if draw.random() < 0.5 else ():
        files = {name: part.replace(usual, strict) for name, part in files.items()}
    return write_archive(files)


def read(content, encoding=""):
    """Return the students, and the messages about them."""
    try:
        table = parse_roster(read_table_file(content, encoding).text)
        table.check()
    except (RosterError, TableFileError) as error:
        return [], [str(error)]
    return [(each.name, each.id, each.email) for each in table.students.values()], table.notes


@pytest.mark.parametrize(("write", "count"), [(as_csv, 200), (as_html, 100), (as_workbook, 30)])
@pytest.mark.slow
def test_any_layout_gives_the_same_students_or_a_message(write, count):
    right = 0
    for seed in range(count):
        draw = Random(seed)  # noqa: S311 - no secret
        encoding = draw.choice(list(CLASSES))
        rows = draw_rows(draw, encoding)
        students, messages = read(write(rows, draw, encoding), encoding)
        right += students == students_of(encoding)
        # A second address always gets a message, which must not excuse another difference.
        messages = [each for each in messages if "several addresses" not in each]
        assert students == students_of(encoding) or messages, (seed, rows)
        titles = {cell for row in rows for cell in row}
        if titles.isdisjoint({"Who", "Familia", "Fornavn", "Other surname", "Ap1", "Ref"}):
            assert students == students_of(encoding), (seed, rows, messages)
    assert right > count / 3


@pytest.mark.parametrize(
    ("row", "says"),
    [
        ("Cy,,cy@example.edu", "the name “Cy” looks incomplete"),
        ("Mary Ann,,cy@example.edu", "the name “Mary Ann” looks incomplete"),
        ("Cy,Wi?niewski,cy@example.edu", "the name “Cy Wi?niewski” looks incomplete"),
        ("Cy,\x1b[0mYoung,cy@example.edu", "the name “Cy \x1b[0mYoung” looks incomplete"),
        ("Cy Young,Young,cy@example.edu", "the name “Cy Young Young” seems to have a repeated part"),
        ("Cy Young,Cy Young,cy@example.edu", "the name “Cy Young Cy Young” seems to have a repeated part"),
        ("Cy,Young,cy@example", "“cy@example” does not look like one complete address"),
        ("Cy,Young,cy@example.ed", "“cy@example.ed” does not look like one complete address"),
        ("Cy,Young,c y@example.edu", "“c y@example.edu” does not look like one complete address"),
        ("Cy,Young,cy@a.educy@a.edu", "“cy@a.educy@a.edu” does not look like one complete address"),
        ('Cy,Young,"cy@example.edu, cy@example.org"', "there are several addresses, and only cy@example.edu is used"),
        ("Cy,Young,cy@example.edu / cy@a.org", "there are several addresses, and only cy@example.edu is used"),
        ("Cy,García García,cy@example.org", ""),
        ("小明,王,Wang <wang@example.edu>", ""),
    ],
)
def test_name_or_address_that_looks_wrong_is_marked(row, says):
    text = f"First name,Last name,Email\nAda,Lovelace,ada@example.edu\nBen,Stone,ben@example.edu\n{row}\n"
    assert [each.unusual for each in parse_roster(text).body] == ["", "", says]


@pytest.mark.parametrize(
    ("above", "row", "below"),
    [
        ("| Name | ID | Email |\n|:--|--|--|", "| **{first} {last}** | {id} | [{email}](mailto:{email}) |", ""),
        ("ID     Name     Email", "{id}  {first} {last}   {email}", "Page 1 of 1"),
        ("ID,Name,,Email\n,Last,First,", "{id},{last},{first},{email}", ""),
        ("ID,Name,\n,Last,First", "{id},{last},{first}", ""),
        ("Student,Email", "{first} {last} ({id}),{email}", ""),
        ("Your first name,What is your last name?,Your student ID", "{first},{last},{id}", ""),
        ("Name (Original Name),User Email,Minutes", "{first} {last},{email},45", ""),
        ("N° étudiant;Nom patronymique;Prénom", "{id};{last};{first}", ""),
        ("```\nID,Name", "{id},{first} {last}", "```"),
        ("", "{first} {last}: {email}", ""),
        ("Participants:", "1. {first} {last} – {email}", ""),
        ("# Sign-up", "1. {first} {last} {id}", ""),
        ("<table><tr><th>Name<th>Email", '<tr><td>{first} {last}<td><a href="mailto:{email}"><img></a>', ""),
        ("<table><tr><th>Name<th>Email", '<tr><td><a href="mailto:x@a.org">{first} {last}</a><td>{email}', ""),
    ],
)
def test_lists_from_documents_and_other_systems_are_read(above, row, below):
    people = [("Ada", "Lovelace", "004101", "ada@example.edu"), ("Ben", "Stone", "004102", "ben@example.edu")]
    lines = [row.format(first=first, last=last, id=number, email=email) for first, last, number, email in people]
    table = parse_roster(read_table_file("\n".join([above, *lines, below]).encode()).text)
    assert [(each.name, each.id, each.email) for each in table.students.values()] == [
        (f"{first} {last}", number if "{id}" in row else "", email if "{email}" in row else "")
        for first, last, number, email in people
    ]


def test_aligned_row_that_lacks_a_cell_is_not_guessed():
    assert read(b"ID  Name  Email\n004101  Ada Lovelace  ada@example.edu\nBen Stone  ben@example.edu")[0] == []


def test_name_with_an_id_still_identifies_its_traces():
    assert list(read_roster("Student,Email\nAda Lovelace (004101),ada@example.edu")) == ["Ada Lovelace (004101)"]


def test_prefix_of_a_dutch_surname_is_joined_or_gets_a_note():
    assert read(b"Roepnaam;Tussenvoegsel;Achternaam\nJan;de;Vries")[0] == [("Jan de Vries", "", "")]
    assert "Tussenvoegsel" in read(b"Achternaam;Tussenvoegsel;Roepnaam\nVries;de;Jan")[1][0]


def test_every_unused_column_with_content_is_listed():
    table = parse_roster("Name,Section,,Empty\nAda Lovelace,A,x,\nBen Stone,A,,\n")
    assert table.unused == ["Section", "3"]


def test_second_row_of_a_merged_header_is_no_student():
    page = b"<table><tr><th rowspan=2>Name<th colspan=2>Homework<tr><th>1<th>2<tr><td>Ada Lovelace<td>3<td>4</table>"
    assert read(page)[0] == [("Ada Lovelace", "", "")]


def test_small_page_whose_cells_span_a_huge_table_is_refused():
    with pytest.raises(TableFileError, match="too large"):
        read_table_file(b"<table><tr>" + b"<td colspan=999 rowspan=999>x" * 9 + b"<tr>" * 999)


def test_list_without_first_names_gets_a_note():
    assert "only their last names" in parse_roster("Primer apellido,Segundo apellido\nRuiz,Soto\n").notes[0]


def test_first_name_that_is_also_the_surname_does_not_replace_it():
    people = parse_roster("Nombre,Apellido\nAna,Ruiz\nEva,Soto\nJuan Martín,Martín\n").students.values()
    assert [each.name for each in people] == ["Ana Ruiz", "Eva Soto", "Juan Martín Martín"]
