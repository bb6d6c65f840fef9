"""Lists from unfamiliar systems give the right students after at most one correction in the preview."""

from pathlib import Path

import pytest

from app.teaching.roster_files.parser import RosterError, parse_roster
from app.teaching.roster_files.table_files import read_table_file

ENGLISH = ["Ann Sample", "Bob Example", "Cy Testerson", "Di Placeholder", "Ed Dummy"]


def read(name, sheets=()):
    encoding = {"croatian.csv": "cp1250", "japanese-rishusha.csv": "cp932"}.get(name, "")
    return read_table_file(Path(f"tests/golden/rosters/roster-{name}").read_bytes(), encoding, sheets)


def names(table):
    return [person.name for person in table.students.values()]


def unusual(table):
    return {row.line: row.unusual for row in table.rows if row.unusual}


@pytest.mark.parametrize(
    ("file", "expected", "first_id"),
    [
        ("ilias-mitglieder.csv", ["Erika Musterfrau", "Max Müstermann", "Jörg Beispiel"], "0312001"),
        ("github-classroom.csv", ENGLISH[:4], ""),
        ("peoplesoft-ps.xls", ["Sample,Ann Marie", "Example,Bob", "Testerson,Cy"], "0041001"),
        ("japanese-rishusha.csv", ["山田 太郎", "見本 花子", "例示 一郎"], "24T0001A"),
        ("formatted.xlsx", ["Ada Lovelace", "Ben Stone", "Cy Young"], "S000123"),
        ("croatian.csv", ["Ivan Kovačić", "Ana Perić"], "S0"),
    ],
)
def test_first_guess_is_right(file, expected, first_id):
    table = parse_roster(read(file).text)
    assert (names(table), next(iter(table.students.values())).id) == (expected, first_id)


@pytest.mark.parametrize(
    ("file", "title"), [("github-classroom.csv", "identifier"), ("japanese-rishusha.csv", "学生氏名")]
)
def test_names_that_were_found_by_their_contents_need_confirmation(file, title):
    with pytest.raises(RosterError, match=f"seem to be in the column “{title}”"):
        parse_roster(read(file).text).check()


def test_rows_without_the_usual_identifier_are_pointed_out():
    text = read("google-classroom.csv").text
    table = parse_roster(text)
    assert unusual(table) == dict.fromkeys((2, 3, 4), "“Email Address” is empty, unlike in other rows")
    assert table.notes[-1].startswith("3 rows differ from the rest")
    assert names(parse_roster(text, omit=[2, 3, 4])) == ENGLISH[:3]


def test_rare_role_in_an_unknown_language_is_pointed_out():
    text = "Name,Rooli\nIda Lecturer,Opettaja\n" + "".join(f"{name},Opiskelija\n" for name in ENGLISH)
    assert unusual(parse_roster(text)) == {2: "“Rooli” is “Opettaja”, while most rows have “Opiskelija”"}


def test_any_sheets_can_be_chosen():
    assert read("two-sections.xlsx").sheets == {"Read me": False, "Section A": True, "Section B": False}
    assert names(parse_roster(read("two-sections.xlsx", ["Section B"]).text)) == ENGLISH[3:]
    assert names(parse_roster(read("two-sections.xlsx", ["Section A", "Section B"]).text)) == ENGLISH


def test_hidden_rows_and_formulas_without_a_result_are_named():
    hidden, formula = read("formatted.xlsx").sheet_notes
    assert hidden == "1 hidden row is left out of “Sheet”, starting with row 3"
    assert formula.startswith("1 formula has no stored result in “Sheet”, starting with C5")


@pytest.mark.parametrize(
    ("columns", "name"), [(["last", "last", "first"], "Ana Ruiz Soto"), (["name", "name", "name"], "Ruiz Soto Ana")]
)
def test_columns_with_the_same_use_are_joined(columns, name):
    assert names(parse_roster("A,B,C\nRuiz,Soto,Ana\n", header_line=1, columns=columns)) == [name]


def test_ticks_overrule_a_role_and_remove_a_contradicting_row():
    table = parse_roster("Name,ID,Role\nAda,S1,Student\nGus,S1,Student\nIda,S2,Tutor\n", enrol=[4], omit=[2])
    table.check()
    assert names(table) == ["Gus", "Ida"]
