"""CSV parsing with automatic delimiter detection."""

from __future__ import annotations

import pytest

from app.teaching.spreadsheets import TableError, read_table

ROSTER = 'participant,name,id\nada,"Lovelace, Ada",7\nzoe,"Zoë ""Z""\nO\'Neil",8\n'
ROWS = (("participant", "name", "id"), ("ada", "Lovelace, Ada", "7"), ("zoe", 'Zoë "Z"\nO\'Neil', "8"))


@pytest.mark.parametrize("text", [ROSTER, "\n,,\n" + ROSTER + ",,\n\n", "sep=,\n" + ROSTER])
def test_comma_delimited_table_is_parsed(text: str) -> None:
    table = read_table(text)
    assert (table.rows, table.delimiter) == (ROWS, ",")


@pytest.mark.parametrize("delimiter", [";", "\t"])
@pytest.mark.parametrize("quote", ['"', ""])
def test_semicolon_and_tab_delimited_tables_are_parsed(delimiter: str, quote: str) -> None:
    lines = ["participant,name,id", f"ada,{quote}Lovelace; Ada{quote},7"]
    text = "\n".join(lines).replace(",", delimiter).replace("; Ada", ", Ada")
    table = read_table(text)
    assert (table.rows, table.delimiter) == (ROWS[:2], delimiter)


def test_delimiter_is_detected_despite_punctuation_in_cells() -> None:
    assert read_table("name;points\nAda;3,5\nBob;4,5").rows == (("name", "points"), ("Ada", "3,5"), ("Bob", "4,5"))
    assert read_table("name,groups\nAda,a;b\nBob,c;d").rows == (("name", "groups"), ("Ada", "a;b"), ("Bob", "c;d"))


def test_single_column_and_empty_tables_are_parsed() -> None:
    assert read_table("participant\nada\n").rows == (("participant",), ("ada",))
    assert read_table("").rows == ()


def test_rows_have_line_numbers() -> None:
    assert read_table("sep=;\n\na;b\n1;2").lines == (3, 4)
    assert read_table(ROSTER + "bob,Bob,9").lines == (1, 2, 3, 5)


@pytest.mark.parametrize("rest", ["", "bob,Bob\n", "bob,Bob\n" * 20_000])
def test_unclosed_quote_is_reported_with_its_line(rest: str) -> None:
    with pytest.raises(TableError, match=r'^line 3: a " opens a cell, but there is no closing "$'):
        read_table('participant,name\nada,Ada\nzoe,"Zoë\n' + rest)
